/**
 * The files that a step's tests may load. A step that loads no work of another step needs no second run, which would
 * take seconds. Each string that looks like an import counts, so the answer errs on the safe side.
 */
import { specifiersIn, withEnding } from '#loading/import-endings.ts'
import { type ImportPatterns, resolveImport } from '#loading/resolve-import.ts'
import { isCodeFile, solutionFile } from '#loading/whose-file.ts'

/**
 * All paths are from the root. A file of the learner's is listed under the path of its solution.
 *
 * @param read may throw if there is no such file
 */
export function filesLoadedBy(tests: readonly string[], read: (path: string) => string): Set<string> {
  const { imports } = JSON.parse(read('package.json')) as { imports: ImportPatterns }
  const textOf = (path: string) => (isCodeFile(path) ? orEmpty(() => read(path)) : '')
  const ownFile = (path: string) => path.replace(/^solutions\/([^/]+)\//, 'labs/$1/src/')
  const loaded = new Set(tests)
  // The set grows while it is read.
  for (const path of loaded) {
    // Our code may stand in for some parts of a learner's file, so the imports of both count.
    for (const importer of new Set([path, ownFile(path)])) {
      const targetOf = (specifier: string) => orEmpty(() => resolveImport(specifier, importer, imports))
      for (const specifier of specifiersIn(textOf(importer))) {
        const target = targetOf(withEnding(specifier, (each) => textOf(ownFile(targetOf(each))) !== ''))
        // The kit's core imports no code of a lab.
        if (isCodeFile(target) && !target.startsWith('kit/core/')) loaded.add(solutionFile(target))
      }
    }
  }
  return loaded
}

function orEmpty(find: () => string): string {
  try {
    return find()
  } catch {
    return ''
  }
}
