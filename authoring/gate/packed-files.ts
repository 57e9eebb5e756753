/**
 * The files of the package, as `files` in package.json lists them. npm takes seconds for the same list; `package.wire.test.ts` compares
 * the two.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '#kit/system/file-tree.ts'

/** npm packs them in any case. */
const ALWAYS = ['LICENSE', 'README.md', 'package.json']
const SIGNS: Readonly<Record<string, string>> = {
  '.': '\\.',
  '**/': '(.*/)?',
  '*': '[^/]*',
  '{': '(',
  ',': '|',
  '}': ')',
}

export function packedFiles(root: string): string[] {
  const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { files: readonly string[] }
  const leftOut = files.filter((pattern) => pattern.startsWith('!')).map((pattern) => expressionOf(pattern.slice(1)))
  const wanted = new Set([...ALWAYS, ...files])
  return readdirSync(root, { withFileTypes: true })
    .filter(({ name }) => wanted.has(name))
    .flatMap((entry) =>
      entry.isFile() ? [entry.name] : listFiles(join(root, entry.name), true).map((path) => `${entry.name}/${path}`),
    )
    .filter((path) => !leftOut.some((pattern) => pattern.test(path)))
    .sort()
}

/** Matches the files that a pattern names, and all files of the folders that it names. */
function expressionOf(pattern: string): RegExp {
  return new RegExp(`^${pattern.replace(/\*\*\/|[.*{},]/g, (sign) => SIGNS[sign]!)}(/|$)`)
}
