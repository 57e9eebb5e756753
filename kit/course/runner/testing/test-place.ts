/** Tells where a test is written, so that a report or a page can link to it. */
import { resolveImport } from '#loading/resolve-import.ts'
import type { SourceLine } from '../outcomes/outcome.ts'
import { lineOfTest } from './test-titles.ts'

const RELATIVE_IMPORT = /^(?:import|\}) .*from '(\.[^']+\.ts)'$/gm

/** Returns undefined for a file that is missing. The checker's hidden tests, for example, are not on the disk. */
type Read = (path: string) => string | undefined

/**
 * Returns a function that tells where a test of this file begins. The test file of a whole component only imports its
 * scenes, so their titles are looked for in the imported files.
 *
 * @param path from the root, as all paths here
 */
export function findPlaces(path: string, read: Read): (title: string) => SourceLine {
  const text = read(path) ?? ''
  let imported: Map<string, string> | undefined
  const place = (file: string, line: number) => ({ file, line, column: 1 })

  return (title) => {
    const line = lineOfTest(text, title)
    if (line > 1) return place(path, line)
    const name = title.slice(title.indexOf(': ') + 2)
    imported ??= withImports(path, read)
    for (const [file, source] of imported) {
      const quoted = [`'${name}'`, `"${name}"`].find((each) => source.includes(each))
      if (quoted) return place(file, source.slice(0, source.indexOf(quoted)).split('\n').length)
    }
    return place(path, 1)
  }
}

/** By path: the texts of a file, and of all that it imports with relative paths, directly or not. */
function withImports(path: string, read: Read): Map<string, string> {
  const texts = new Map([[path, read(path) ?? '']])
  for (const [file, text] of texts) {
    for (const [, specifier] of text.matchAll(RELATIVE_IMPORT)) {
      const next = resolveImport(specifier!, file, {})
      if (!texts.has(next)) texts.set(next, read(next) ?? '')
    }
  }
  return texts
}
