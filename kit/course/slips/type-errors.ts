/**
 * The type errors that can make a run fail. Types are removed before the code runs, so most errors cannot: a missing
 * annotation, a value that is "possibly undefined", a type that is not imported.
 */
import { ts } from '@ts-morph/common'

/** TypeScript's codes for code that does something else than its author meant. */
const CODES = new Set([
  // A name, an import or a field does not exist.
  2304, 2305, 2307, 2339, 2353, 2551, 2552, 2561, 2724, 18004,
  // A value is of another kind than is needed.
  2322, 2345, 2349, 2362, 2363, 2365, 2488, 2495, 2504, 2739, 2740, 2741, 2769,
  // A comparison or a condition always has the same result.
  2367, 2678, 2774, 2839,
  // Arguments are missing or too many, a result is missing, or a variable is constant or not yet set.
  2355, 2448, 2554, 2555, 2588,
])
/** TypeScript knows too little about a value, because an annotation is missing. */
const VAGUE_TYPE = /[Tt]ype '(\{\}|never|never\[\]|unknown|object|(Stored<)?ApiObject.*?)'/
/** The value is right whenever it is there, it is only read, or it comes from Node, whose types may be missing. */
const ONLY_STRICTNESS = /[Tt]ype '(undefined|null)' is not assignable|'readonly'|'node:/

export function typeErrorsThatMatter(program: ts.Program, file: ts.SourceFile): { text: string; at: number }[] {
  return program.getSemanticDiagnostics(file).flatMap(({ code, start = 0, messageText }) => {
    const message = ts.flattenDiagnosticMessageText(messageText, '\n')
    if (!CODES.has(code) || VAGUE_TYPE.test(message) || ONLY_STRICTNESS.test(message) || isInType(file, start))
      return []
    return { text: `TypeScript finds an error that may be the cause: ${message.split('\n', 1)[0]}`, at: start }
  })
}

function isInType(node: ts.Node, at: number): boolean {
  if (ts.isTypeNode(node) || ts.isTypeOnlyImportDeclaration(node)) return true
  return node.forEachChild((child) => child.pos <= at && at < child.end && isInType(child, at)) ?? false
}
