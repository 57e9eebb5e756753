/** Mistakes with promises. A rule looks at one node of the code, and returns a note if that node has its mistake. */
import { ts } from '@ts-morph/common'

export const PROMISE_RULES = [droppedPromise, promiseAsValue, asyncCallback]

/** These methods of arrays do not wait for their callback. */
const IMPATIENT = /^(forEach|filter|find|findLast|findIndex|some|every|sort|toSorted)$/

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
  let isUsed = isUsedAsValue(node, checker)
  if (ts.isVariableDeclaration(parent)) {
    const { name } = parent
    isUsed =
      !ts.isIdentifier(name) || (!parent.type && usesOf(name, checker).some((use) => isUsedAsValue(use, checker)))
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

function isUsedAsValue(node: ts.Node, checker: ts.TypeChecker): boolean {
  const { parent } = node
  if (ts.isPropertyAccessExpression(parent)) return !/^(then|catch|finally)$/.test(parent.name.text)
  if (ts.isCallExpression(parent) && parent.expression !== node) {
    const wanted = checker.getContextualType(node as ts.Expression)
    return wanted !== undefined && !checker.isTypeAssignableTo(checker.getTypeAtLocation(node), wanted)
  }
  if (ts.isCallExpression(parent) || ts.isIfStatement(parent) || ts.isWhileStatement(parent)) {
    return parent.expression === node
  }
  if (ts.isConditionalExpression(parent)) return parent.condition === node
  if (ts.isParenthesizedExpression(parent)) return isUsedAsValue(parent, checker)
  if (ts.isBinaryExpression(parent)) {
    const operator = parent.operatorToken.getText()
    // The right side of `a && b` is the result. It may well be awaited.
    if (/^(&&|\|\||\?\?)$/.test(operator)) return parent.left === node || isUsedAsValue(parent, checker)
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
export function methodOf({ expression }: ts.CallExpression): string {
  return ts.isPropertyAccessExpression(expression) ? expression.name.text : ''
}

/** "client.list(…)" */
function nameOf({ expression }: ts.CallExpression): string {
  return `${expression.getText().replace(/\s+/g, '')}(…)`
}
