/** Tells where a test is written, so that a report can link to it. */
import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import type { SourceLine } from '../outcomes/outcome.ts'
import { lineOfTest } from './test-titles.ts'

const RELATIVE_IMPORT = /^(?:import|\}) .*from '(\.[^']+\.ts)'$/gm

/**
 * Returns a function that tells where a test of this file begins. The test file of a whole component only imports its
 * scenes, so their titles are looked for in the imported files.
 *
 * @param root with `/`, as all paths here
 */
export function findPlaces(root: string, path: string): (title: string) => SourceLine {
  const text = readIfThere(path)
  let imported: Map<string, string> | undefined
  const place = (file: string, line: number) => ({ file: file.slice(root.length + 1), line, column: 1 })

  return (title) => {
    const line = lineOfTest(text, title)
    if (line > 1) return place(path, line)
    const name = title.slice(title.indexOf(': ') + 2)
    imported ??= withImports(path)
    for (const [file, source] of imported) {
      const quoted = [`'${name}'`, `"${name}"`].find((each) => source.includes(each))
      if (quoted) return place(file, source.slice(0, source.indexOf(quoted)).split('\n').length)
    }
    return place(path, 1)
  }
}

/** By path: the texts of a file, and of all that it imports with relative paths, directly or not. */
function withImports(path: string): Map<string, string> {
  const texts = new Map([[path, readIfThere(path)]])
  for (const [file, text] of texts) {
    for (const [, specifier] of text.matchAll(RELATIVE_IMPORT)) {
      const next = posix.join(posix.dirname(file), specifier!)
      if (!texts.has(next)) texts.set(next, readIfThere(next))
    }
  }
  return texts
}

/** The checker's hidden tests are not on the disk. */
function readIfThere(path: string): string {
  return existsSync(path) ? readFileSync(path, 'utf8') : ''
}
