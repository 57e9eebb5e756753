/**
 * Finds slips by reading a learner's code with TypeScript. A run often cannot tell them: code that forgets an `await`
 * may pass for seven more lessons.
 *
 * Guarantee: no checkpoint, solution or other design of the kit gets a note.
 */
import { ts } from '@ts-morph/common'
import type { Remark } from '../lesson.ts'
import { describeInvisible, INVISIBLE } from './invisible.ts'
import { typeErrorsThatMatter } from './type-errors.ts'

type Rule = (node: ts.Node, checker: ts.TypeChecker) => string | undefined

const RULES: readonly Rule[] = [
  droppedPromise,
  promiseAsValue,
  asyncCallback,
  realTime,
  statusAsBoolean,
  invisibleInString,
]
const MAX_SLIPS = 3
const MAX_TYPE_ERRORS = 2
/** These methods of arrays do not wait for their callback. */
const IMPATIENT = /^(forEach|filter|find|findLast|findIndex|some|every|sort|toSorted)$/

/** @param hasFailed whether the code has failed its lesson. Only then can an error of types be the cause of something */
export function findSlips(program: ts.Program, path: string, hasFailed: boolean): Remark[] {
  const file = program.getSourceFile(path)
  if (!file || program.getSyntacticDiagnostics(file).length > 0) return []
  const checker = program.getTypeChecker()
  const slips: Remark[] = []
  const remark = (text: string, at: number) => ({ text, lines: [file.getLineAndCharacterOfPosition(at).line + 1] })
  const visit = (node: ts.Node): void => {
    for (const rule of RULES) {
      const text = rule(node, checker)
      if (text) slips.push(remark(text, node.getStart()))
    }
    node.forEachChild(visit)
  }
  visit(file)
  // A promise that is used as a value causes errors of types wherever it goes. The slip has said all.
  const isExplained = (text: string) => slips.length > 0 && text.includes('Promise<')
  const errors = (hasFailed ? typeErrorsThatMatter(program, file) : [])
    .filter(({ text }) => !isExplained(text))
    .map(({ text, at }) => remark(text, at))
  const all = [...slips.slice(0, MAX_SLIPS), ...errors.slice(0, MAX_TYPE_ERRORS)]
  // One slip often causes an error of types in its line.
  return all.filter((each, at) => all.findIndex(({ lines }) => lines[0] === each.lines[0]) === at)
}

/** `bind(pod, node)` as a statement of its own. */
function droppedPromise(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isExpressionStatement(node)) return undefined
  const call =
    ts.isBinaryExpression(node.expression) && isAnd(node.expression) ? node.expression.right : node.expression
  if (!ts.isCallExpression(call)) return undefined
  // Whoever says what happens next has thought of the promise.
  if (/^(then|catch|finally)$/.test(methodOf(call))) return undefined
  const type = checker.getTypeAtLocation(call)
  if (methodOf(call) === 'map' && isPromise(type.getNumberIndexType())) {
    return 'Nothing waits for the promises that `map` makes here. Write `await Promise.all(…)` around it.'
  }
  if (!isPromise(type)) return undefined
  return (
    `An \`await\` is missing before \`${nameOf(call)}\`. Without it, the next line runs before the work is done, and ` +
    'no `try` catches its error. If it should run in the background, write `void` before it.'
  )
}

/** `if (isBound(pod))`, or `const list = client.list(…)` and then `list.items`. */
function promiseAsValue(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isCallExpression(node) || !isPromise(checker.getTypeAtLocation(node))) return undefined
  const { parent } = node
  let isUsed = isUsedAsValue(node)
  if (ts.isVariableDeclaration(parent)) {
    const { name } = parent
    isUsed = !ts.isIdentifier(name) || (!parent.type && usesOf(name, checker).some(isUsedAsValue))
  }
  if (!isUsed) return undefined
  return `An \`await\` is missing before \`${nameOf(node)}\`. Without it, you get a promise, and not the result.`
}

function asyncCallback(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isCallExpression(node) || !IMPATIENT.test(methodOf(node)) || !node.arguments[0]) return undefined
  const [callback] = checker.getTypeAtLocation(node.arguments[0]).getCallSignatures()
  if (!isPromise(callback?.getReturnType())) return undefined
  return (
    `\`${methodOf(node)}\` does not wait for an async function: the calls all start at once, and no \`try\` around ` +
    'it catches their errors. Write a loop `for (const item of items)`, with `await` in it.'
  )
}

function realTime(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return undefined
  const name = node.expression.getText().replace(/^(globalThis|window|self)\./, '')
  const isTimer = /^(set(Timeout|Interval|Immediate)|AbortSignal\.timeout)$/.test(name)
  const isClock = /^(Date|performance)\.now$/.test(name) || (name === 'Date' && !node.arguments?.length)
  if (!isTimer && !isClock) return undefined
  const declaration = checker.getSymbolAtLocation(node.expression)?.valueDeclaration
  if (declaration?.getSourceFile() === node.getSourceFile()) return undefined
  const { text } = node.getSourceFile()
  const lead = `\`${name}\` uses real time, but the time in a scene is simulated: a minute passes in an instant.`
  // Each chapter hands over its time in its own way.
  if (text.includes('startApiServer'))
    return `${lead} An API server needs no timer, and takes the time from \`timestamp()\`.`
  if (isClock) return `${lead} Take the time from \`clock.now()\`.`
  const timer = /\bpause\b/.test(text) ? '`await pause(clock, ms, signal)`' : '`clock.setTimer(ms, callback)`'
  return `${lead} So this timer never fires in time. Use ${timer}${name === 'setInterval' ? ', again and again' : ''}.`
}

/** TypeScript finds this, too, but only where the types are written. */
function statusAsBoolean(node: ts.Node): string | undefined {
  if (!ts.isBinaryExpression(node) || !/^[=!]==?$/.test(node.operatorToken.getText())) return undefined
  if (!/\bstatus$/.test(node.left.getText()) || !/^(true|false|'true'|"true")$/.test(node.right.getText()))
    return undefined
  return `The \`status\` of a condition is one of the strings 'True', 'False' and 'Unknown'. It is never ${node.right.getText()}.`
}

function invisibleInString(node: ts.Node): string | undefined {
  const [character] = (ts.isStringLiteralLike(node) && INVISIBLE.exec(node.getText())) || []
  return character && `A string in this line has ${describeInvisible(character)}.`
}

function isUsedAsValue(node: ts.Node): boolean {
  const { parent } = node
  if (ts.isPropertyAccessExpression(parent)) return !/^(then|catch|finally)$/.test(parent.name.text)
  if (ts.isCallExpression(parent) || ts.isIfStatement(parent) || ts.isWhileStatement(parent)) {
    return parent.expression === node
  }
  if (ts.isConditionalExpression(parent)) return parent.condition === node
  if (ts.isParenthesizedExpression(parent)) return isUsedAsValue(parent)
  if (ts.isBinaryExpression(parent)) {
    const operator = parent.operatorToken.getText()
    // The right side of `a && b` is the result. It may well be awaited.
    if (/^(&&|\|\||\?\?)$/.test(operator)) return parent.left === node || isUsedAsValue(parent)
    return !/^(\?\?|\|\||&&)?=$|^,$/.test(operator)
  }
  return (
    ts.isPrefixUnaryExpression(parent) ||
    ts.isSpreadAssignment(parent) ||
    ts.isTemplateSpan(parent) ||
    ts.isForOfStatement(parent)
  )
}

function usesOf(name: ts.Identifier, checker: ts.TypeChecker): ts.Node[] {
  const symbol = checker.getSymbolAtLocation(name)
  const uses: ts.Node[] = []
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node) && node.text === name.text && checker.getSymbolAtLocation(node) === symbol)
      uses.push(node)
    node.forEachChild(visit)
  }
  visit(name.getSourceFile())
  return uses
}

function isPromise(type: ts.Type | undefined): boolean {
  return type?.getSymbol()?.name === 'Promise'
}

function isAnd({ operatorToken }: ts.BinaryExpression): boolean {
  return operatorToken.kind === ts.SyntaxKind.AmpersandAmpersandToken
}

/** "forEach", for `pods.forEach(…)`. */
function methodOf({ expression }: ts.CallExpression): string {
  return ts.isPropertyAccessExpression(expression) ? expression.name.text : ''
}

/** "client.list(…)" */
function nameOf({ expression }: ts.CallExpression): string {
  return `${expression.getText().replace(/\s+/g, '')}(…)`
}
