/**
 * What this version promises to those who began with a release.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { generateStubTree, labNames } from '../stubs/stub-tree.ts'
import { readExports } from './homes.ts'
import { migrateLab } from './migrate-lab.ts'
import { partsToWrite, readReleasedStubs } from './released-stubs.ts'
import { RELEASES } from './releases.ts'

const exports = readExports(root)

it('follows an export out of a given file that only a release had', () => {
  const mine = new Map([['own.ts', "import { countBefore } from '../given/mvcc/count-before'"]])
  const { files } = migrateLab({ lab: '01-etcd-raft', mine, released: new Map(), stubs: new Map(), exports })
  expect(files.get('own.ts')).toContain('#etcd/given/mvcc/sorted-keys.ts')
})

const begun = labNames(root).flatMap((lab) => {
  const { files: stubs, tasks } = generateStubTree(root, lab)
  return RELEASES.map((release) => ({ lab, release, stubs, tasks }))
})

describe.each(begun)('a learner who began $lab with $release', ({ lab, release, stubs, tasks }) => {
  const released = readReleasedStubs(lab, release)

  it('has each part with the same name in this version', () => {
    const parts = new Set(tasks.map(({ step, symbol }) => `${step} ${symbol}`))
    expect(partsToWrite(released).filter((part) => !parts.has(part))).toEqual([])
  })

  it('can have files of this version, which do not change', () => {
    const folder = join(root, 'solutions', lab)
    const solved = listFiles(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')] as const)
    for (const mine of [new Map(solved), stubs]) {
      const { files, notes, changedGiven } = migrateLab({ lab, mine, released, stubs, exports })
      expect(notes).toEqual([])
      expect(changedGiven.size).toBe(0)
      for (const [path, text] of mine) expect(files.get(path), path).toBe(text)
    }
  })
})
