/**
 * The type errors that can make a run fail. Types are removed before the code runs, so most errors cannot: a missing
 * annotation, a value that is "possibly undefined", a type that is not imported.
 */
import { ts } from '@ts-morph/common'
import type { Diagnostic } from './remark.ts'

/** TypeScript's codes for code that does something else than its author meant. */
const CODES = new Set([
  // A name, an import or a field does not exist.
  2304, 2305, 2307, 2339, 2353, 2551, 2552, 2561, 2724, 18004,
  // A value was imported with `import type`, which is removed with the types.
  1361,
  // A value is of another kind than is needed.
  2322, 2345, 2349, 2362, 2363, 2365, 2488, 2495, 2504, 2739, 2740, 2741, 2769,
  // A comparison or a condition always has the same result.
  2367, 2678, 2774, 2839,
  // Arguments are missing or too many, a result is missing, or a variable is constant or not yet set.
  1345, 2448, 2554, 2555, 2588,
])
/** A comparison, or a `case`, can never be true. */
const NO_OVERLAP = 2367
const CASE_WITHOUT_OVERLAP = 2678
/** A function has a result by its type, and no `return` at all. */
const NO_RETURN = 2355
/** A function has a result by its type, and a path without `return`. */
const PATH_WITHOUT_RETURN = 2366
/** Only some paths return a value. That is right if the function's type allows `undefined`. */
const MIXED_PATHS = 7030
/** TypeScript knows too little about a value, because an annotation is missing. */
const VAGUE_TYPE = /[Tt]ype '(\{\}|never|never\[\]|unknown|object|(Stored<)?ApiObject.*?)'/
/** The value is right whenever it is there, it is only read, or it comes from Node, whose types may be missing. */
const ONLY_STRICTNESS = /[Tt]ype '(undefined|null)' is not assignable|'readonly'|'node:/
const MAY_BE_CAUSE = 'TypeScript finds an error that may be the cause:'

interface TypeProblem {
  readonly text: string
  readonly at: number
}

/** A missing `return` comes first, because the failure that it causes shows nothing that the learner has written. */
export function typeErrorsThatMatter(program: ts.Program, file: ts.SourceFile): TypeProblem[] {
  const diagnostics = program.getSemanticDiagnostics(file)
  const others = diagnostics.flatMap(({ code, start = 0, messageText }) => {
    const message = ts.flattenDiagnosticMessageText(messageText, '\n')
    if (!CODES.has(code) || VAGUE_TYPE.test(message) || ONLY_STRICTNESS.test(message) || isInType(file, start))
      return []
    if (isAboutUndeclaredField(file, message)) return []
    const why = explain(message) || validStrings(program, file, start, code)
    return { text: `${MAY_BE_CAUSE} ${message.split('\n', 1)[0]}${why}`, at: start }
  })
  return [...diagnostics.flatMap((diagnostic) => missingReturn(file, diagnostic)), ...others]
}

/** The errors that `typeErrorsThatMatter` leaves out, although they can explain a TypeError about `undefined`. */
export function errorsAboutUndefined(program: ts.Program, path: string): Omit<Diagnostic, 'file'>[] {
  const file = program.getSourceFile(path)!
  return program.getSemanticDiagnostics(file).flatMap(({ start = 0, messageText }) => {
    const message = ts.flattenDiagnosticMessageText(messageText, '\n')
    const isPassedOn = /[Tt]ype 'undefined' is not assignable/.test(message)
    if (!isPassedOn && !/possibly .*'undefined'/.test(message)) return []
    return {
      text: `${MAY_BE_CAUSE} ${message.split('\n', 1)[0]}`,
      line: file.getLineAndCharacterOfPosition(start).line + 1,
      undefinedValue: isPassedOn ? 'passed on' : 'used',
    }
  })
}

/** In JavaScript, an assignment creates a field. That is only a mistake if the author has meant the one with a `#`. */
function isAboutUndeclaredField({ text }: ts.SourceFile, message: string): boolean {
  const name = /^Property '(\w+)' does not exist on type '[^']+'\.$/.exec(message)?.[1]
  if (!name || text.includes(`#${name}`)) return false
  return new RegExp(`this\\.${name}\\s*(\\?\\?|\\|\\|)?=(?!=)`).test(text)
}

function explain(message: string): string {
  if (/[Tt]ype '(Promise<)?void\b/.test(message)) return ' `void` is the result of a function without a `return`.'
  const name = /^'(\w+)' cannot be used as a value because it was imported using 'import type'/.exec(message)?.[1]
  return name ? ` Import \`${name}\` in a line of its own, without the word \`type\`.` : ''
}

/** TypeScript names only the type that a string was compared with, and the learner needs its values. */
function validStrings(program: ts.Program, file: ts.SourceFile, at: number, code: number): string {
  if (code !== NO_OVERLAP && code !== CASE_WITHOUT_OVERLAP) return ''
  const types = comparedAt(file, at).map((node) => program.getTypeChecker().getTypeAtLocation(node))
  const values = types.flatMap((type) => (type.isUnion() ? type.types : [])).filter((type) => type.isStringLiteral())
  return values.length > 0 ? ` The possible values are ${values.map(({ value }) => `'${value}'`).join(', ')}.` : ''
}

/** Both sides of the innermost comparison, or the subject of the innermost `switch`. */
function comparedAt(node: ts.Node, at: number): ts.Expression[] {
  const inner = node.forEachChild((child) => (child.pos <= at && at < child.end ? comparedAt(child, at) : undefined))
  if (inner?.length) return inner
  if (ts.isBinaryExpression(node)) return [node.left, node.right]
  return ts.isSwitchStatement(node) ? [node.expression] : []
}

function missingReturn(file: ts.SourceFile, { code, start = 0 }: ts.Diagnostic): TypeProblem[] {
  if (code !== NO_RETURN && code !== PATH_WITHOUT_RETURN && code !== MIXED_PATHS) return []
  const around = functionAt(file, start)
  if (!around || (code === MIXED_PATHS && around.type)) return []
  const name = ts.getNameOfDeclaration(around)?.getText(file)
  const what = code === NO_RETURN ? 'has no `return`, so' : 'can end without a `return` of a value. Then'
  return [{ text: `${name ? `\`${name}\`` : 'The function in this line'} ${what} its result is undefined.`, at: start }]
}

/** The innermost one. TypeScript marks a function that is assigned to a variable at the variable's name. */
function functionAt(node: ts.Node, at: number): ts.SignatureDeclaration | undefined {
  const inner = node.forEachChild((child) => (child.pos <= at && at < child.end ? functionAt(child, at) : undefined))
  const own = ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node) ? node.initializer : node
  return inner ?? (own && ts.isFunctionLike(own) && !ts.isTypeNode(own) ? own : undefined)
}

function isInType(node: ts.Node, at: number): boolean {
  if (ts.isTypeNode(node) || ts.isTypeOnlyImportDeclaration(node)) return true
  return node.forEachChild((child) => child.pos <= at && at < child.end && isInType(child, at)) ?? false
}
