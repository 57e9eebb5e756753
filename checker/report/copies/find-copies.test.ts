/**
 * Copied code is found by its structure. The submissions are made from a real lab's solution.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { copiesPage } from '../copies-page.ts'
import type { Author } from './compare-code.ts'
import { findCopies, SOLUTION } from './find-copies.ts'
import { groupCopies } from './group-copies.ts'
import { OWN } from './own-code.fixture.ts'

const lab = readCatalog().find((each) => each.number === 3)!
const stubs = generateStubTree(root, lab.name).files
const paths = [...stubs.keys()].filter((path) => path.endsWith('.ts'))
const solved = new Map(paths.map((path) => [path, readFileSync(join(root, 'solutions', lab.name, path), 'utf8')]))

const author = (name: string, files: ReadonlyMap<string, string>): Author => ({
  name,
  labs: new Map([[lab.name, files]]),
})
const renamed = [...solved].map(([path, text]) => {
  const other = text.replace(/\b(pod|node|nodes|pods|name|reasons|key)\b/g, 'my_$1').replace(/\/\*\*[\s\S]*?\*\//g, '')
  return [path, other.replaceAll('\n', '\n\n')] as const
})
const pairs = async (...authors: Author[]) =>
  (await findCopies(root, [lab], authors)).map(({ names }) => names.join(' and '))

describe('code that is alike', () => {
  it('is found under other names and in another format', async () => {
    const copies = await findCopies(root, [lab], [author('ann', new Map(renamed))])
    expect(copies.map(({ names }) => names)).toEqual([['ann', SOLUTION]])
    const [first] = copies
    expect(first?.share).toBeGreaterThan(0.9)
    expect(first?.functions[0]?.[0]).toContain('my_')
  })

  it('is found after it moved to other places and files', async () => {
    const parts = renamed.flatMap(([, text]) => text.replace(/^import [^']*'[^']*'$/gm, '').split(/\n(?=export )/))
    const halves = [parts.filter((_, at) => at % 2 === 0), parts.filter((_, at) => at % 2 === 1)]
    const moved = new Map(halves.map((half, at) => [`part-${at}.ts`, half.reverse().join('\n')]))
    const [first] = await findCopies(root, [lab], [author('ann', moved)])
    expect(first?.share).toBeGreaterThan(0.9)
  })

  it('is found between students', async () => {
    const own = new Map([['own.ts', OWN]])
    expect(await pairs(author('ann', own), author('bob', new Map([['x.ts', OWN.replaceAll('total', 'sum')]])))).toEqual(
      ['ann and bob'],
    )
  })

  it('is one finding if most of a class shares it', async () => {
    const authors = [...'abcdefghij'].map((name, at) => author(name, at < 8 ? new Map([['own.ts', OWN]]) : stubs))
    const copies = await findCopies(root, [lab], authors)
    expect(copies.map(({ names, isCommon }) => isCommon && names[0])).toEqual([...'abcdefgh'])
    expect(copiesPage([], copies)).toMatch(/Lab 3: most of the class shares the same code.*a · b/s)
  })

  it('is one group for seven equal submissions', async () => {
    const names = [...'abcdefg']
    const copies = await findCopies(
      root,
      [lab],
      names.map((name) => author(name, new Map([['own.ts', OWN]]))),
    )
    expect(copies).toHaveLength(21)
    expect(groupCopies(copies).map((group) => [group.names.toSorted(), group.pairs.length])).toEqual([[names, 6]])
  })

  it('is no longer searched for after Ctrl-C', async () => {
    const interrupt = new AbortController()
    setImmediate(() => interrupt.abort())
    await expect(findCopies(root, [lab], [author('ann', solved)], { signal: interrupt.signal })).rejects.toThrow(
      'aborted',
    )
  })

  it('is not what was given', async () => {
    expect(await pairs(author('ann', stubs), author('bob', stubs))).toEqual([])
  })
})
