/** The checker knows an edition's packed solution when a student hands it in. */
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { findMinified } from '../../checker/judge/minified.ts'
import { packSolution } from './pack-solutions.ts'

it.each(readCatalog().filter(({ number }) => number % 3 === 0))(
  'in each step of lab $number, and never in the readable solution',
  async ({ name, steps }) => {
    const bundle = (await packSolution(root, name)).get('bundle.mjs')!
    const packed = brotliDecompressSync(Buffer.from(/Buffer\.from\('([^']+)'/.exec(bundle)![1]!, 'base64'))
    const parts = JSON.parse(String(packed)) as Record<string, string>
    // Only the functions, as a student would print them: without the bundler's lines around them.
    const functionsOf = (path: string) => parts[path]!.replace(/^.*?module\.exports=\w+\(\w+\);/s, '')
    const missed = steps.filter(
      ({ files }) => findMinified(new Map(files.map((path) => [path, functionsOf(path)]))).length === 0,
    )
    expect(missed.map(({ id }) => id)).toEqual([])
    expect(findMinified(readFiles(join(root, 'solutions', name), true))).toEqual([])
  },
)

it('also after it was formatted and renamed', () => {
  const formatted = 'export function f(endpoint) {\n  const { ready = !0, terminating = !1 } = endpoint\n}'
  expect(findMinified(new Map([['a.ts', formatted]]))).toEqual([expect.stringContaining('a.ts:2 is minified')])
  expect(findMinified(new Map([['a.ts', 'export const nothing = void 0']]))).toEqual([])
})
