/**
 * A file of the kit as the body of a function, for the linker. Types are removed, not checked. Lines stay where they are.
 * `compile-own-code.ts` does the same for a learner's file.
 */
import { transform } from 'sucrase'

/** How sucrase begins a dynamic import. */
const DYNAMIC_IMPORT = 'Promise.resolve().then(() => _interopRequireWildcard('

/** Throws a SyntaxError that names the line and the column. @param path as the error names the file */
export function compileModule(source: string, path: string): string {
  // It becomes an expression in brackets, which would call what the line before ends with.
  const separated = source.replace(/^export (?:const|let) [{[]/gm, ';$&')
  const { code } = transform(separated, {
    transforms: ['typescript', 'imports'],
    disableESTransforms: true,
    filePath: path,
  })
  return code
    .replaceAll('import.meta', '$meta')
    .replaceAll(DYNAMIC_IMPORT, 'require.later(() => _interopRequireWildcard(')
}
