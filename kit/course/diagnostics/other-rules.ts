/** Mistakes that are valid code, and do something else than they seem to. The rules are like those for promises. */
import { ts } from '@ts-morph/common'
import { describeRealTime, REAL_CLOCKS, usesRealTime } from '#kit/real-time.ts'
import { describeInvisible, INVISIBLE } from './invisible.ts'
import { methodOf } from './promise-rules.ts'

export const OTHER_RULES = [realTime, wrongWord, forIn, withoutEffect, withoutResult, assignmentAsCondition, oddString]

/** The callbacks of these methods answer a question. */
const ASKING = /^(filter|find|findLast|findIndex|some|every|sort|toSorted)$/
const COMPARISON = /^([=!]==?|[<>]=?)$/
/** The files of a lab that are no whole component. Some of them talk to Docker, in real time. */
const WITHOUT_SCENES = /labs\/[^/]+\/src\/(?!small-|operator\.|whole-raft\.)/
/** The values of the API's fields, by the field's name. */
const WORDS = new Map([
  ['status', ['True', 'False', 'Unknown']],
  ['type', ['Ready', 'ADDED', 'MODIFIED', 'DELETED', 'BOOKMARK']],
  ['phase', ['Pending', 'Running', 'Succeeded', 'Failed']],
  ['restartPolicy', ['Always', 'OnFailure', 'Never']],
])

function realTime(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return undefined
  if (WITHOUT_SCENES.test(node.getSourceFile().fileName)) return undefined
  const path = pathOf(node.expression, checker)
  if (path === undefined || !usesRealTime(path, node.arguments?.length ?? 0)) return undefined
  const { text } = node.getSourceFile()
  const lead = `${describeRealTime(path)} uses real time, but the time in a scene is simulated: a minute passes in an instant.`
  // Each chapter hands over its time in its own way.
  if (text.includes('startApiServer'))
    return `${lead} An API server needs no timer, and takes the time from \`timestamp()\`.`
  if (text.includes('createRaft')) return `${lead} Count the calls of \`tick\` instead.`
  if (REAL_CLOCKS.includes(path)) return `${lead} Take the time from \`clock.now()\`.`
  const timer = /\bpause\b/.test(text) ? '`await pause(clock, ms, signal)`' : '`clock.setTimer(ms, callback)`'
  return `${lead} So this timer never fires in time. Use ${timer}${path.endsWith('setInterval') ? ', again and again' : ''}.`
}

/** As `real-time.ts` writes it. Undefined if the expression begins with something of the learner's own. */
function pathOf(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (ts.isPropertyAccessExpression(node)) {
    const owner = pathOf(node.expression, checker)
    return owner && `${owner}.${node.name.text}`.replace(/^(globalThis|window|self)\./, '')
  }
  if (!ts.isIdentifier(node)) return undefined
  const declaration = checker.getSymbolAtLocation(node)?.declarations?.[0]
  if (declaration?.getSourceFile() !== node.getSourceFile()) return node.text
  const specifier = ts.findAncestor(declaration, ts.isImportDeclaration)?.moduleSpecifier
  if (!specifier || !ts.isStringLiteral(specifier)) return undefined
  const module = `node:${specifier.text.replace(/^node:/, '')}`
  const path = ts.isImportSpecifier(declaration)
    ? `${module}.${(declaration.propertyName ?? declaration.name).text}`
    : module
  // These are the global objects under another name.
  return path.replace(/^node:(perf_hooks\.|(?=process))/, '')
}

/** `status === true`, or `phase === 'running'`. To TypeScript, these fields can be any string. */
function wrongWord(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isBinaryExpression(node) || !COMPARISON.test(node.operatorToken.getText())) return undefined
  // A union of the learner's own may have any words.
  const { types = [] } = checker.getTypeAtLocation(node.left) as Partial<ts.UnionType>
  if (types.some((type) => type.isStringLiteral() || type.flags & ts.TypeFlags.BooleanLiteral)) return undefined
  const field = node.left.getText().split('.').at(-1)!
  const written = node.right.getText()
  if (!ts.isStringLiteralLike(node.right) && !/^(true|false)$/.test(written)) return undefined
  const value = written.replace(/['"`]/g, '')
  const word = WORDS.get(field)?.find((each) => each !== value && each.toLowerCase() === value.toLowerCase())
  return (
    word &&
    `In Kubernetes, this \`${field}\` is the string '${word}', in exactly these letters. It is never ${written}.`
  )
}

function forIn(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isForInStatement(node) || !checker.isArrayLikeType(checker.getTypeAtLocation(node.expression)))
    return undefined
  return "`for … in` goes through the positions of an array, as strings: '0', '1' and so on. `for … of` gives its items."
}

/** `ready === 'True'` without a `return`, or `await pass` without brackets. */
function withoutEffect(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isExpressionStatement(node)) return undefined
  let value = node.expression
  if (ts.isAwaitExpression(value) || ts.isVoidExpression(value)) value = value.expression
  if (ts.isBinaryExpression(value) && COMPARISON.test(value.operatorToken.getText())) {
    return 'This line compares, and does nothing with the result. Is a `return` missing, or did you mean `=`?'
  }
  const isName = ts.isIdentifier(value) || ts.isPropertyAccessExpression(value)
  if (!isName || checker.getTypeAtLocation(value).getCallSignatures().length === 0) return undefined
  return `This line names the function \`${value.getText()}\`, but does not call it. A call needs \`()\`.`
}

/** `pods.filter((pod) => { isReady(pod) })` */
function withoutResult(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isCallExpression(node) || !ASKING.test(methodOf(node)) || !node.arguments[0]) return undefined
  const [callback] = checker.getTypeAtLocation(node.arguments[0]).getCallSignatures()
  if (callback?.getReturnType() !== checker.getVoidType()) return undefined
  return `The function that you give to \`${methodOf(node)}\` returns nothing. With \`{ }\` around its body, it needs a \`return\`.`
}

function assignmentAsCondition(node: ts.Node): string | undefined {
  if (!ts.isBinaryExpression(node) || node.operatorToken.getText() !== '=') return undefined
  const { parent } = node
  const isAnswer =
    ts.isArrowFunction(parent) && ts.isCallExpression(parent.parent) && ASKING.test(methodOf(parent.parent))
  return isAnswer || ts.isIfStatement(parent) ? 'A single `=` assigns a value. To compare, write `===`.' : undefined
}

function oddString(node: ts.Node): string | undefined {
  if (ts.isStringLiteral(node) && /\$\{\w/.test(node.text)) {
    return 'Only a string between backticks fills in values. Between quotes, a dollar sign and braces stay as they are.'
  }
  const [character] = (ts.isStringLiteralLike(node) && INVISIBLE.exec(node.getText())) || []
  return character && `A string in this line has ${describeInvisible(character)}.`
}
