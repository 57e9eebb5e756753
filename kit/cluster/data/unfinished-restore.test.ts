/**
 * A restore may be killed after any of its renames.
 *
 * @module-tag own-process
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { copyEtcdData, finishRestore, restoreEtcdData } from './etcd-copies.ts'

const renames = vi.hoisted(() => ({ untilKill: Number.POSITIVE_INFINITY }))

vi.mock('#kit/system/files.mjs', async (original) => {
  const files = await original<typeof import('#kit/system/files.mjs')>()
  function renameSync(from: string, to: string): void {
    files.renameSync(from, to)
    if (--renames.untilKill === 0) throw new Error('killed')
  }
  return { ...files, renameSync }
})

const members = (text: string) => ['etcd-1', 'etcd-2', 'etcd-3'].map((name) => [`${name}/wal`, text] as const)

it.each([1, 2, 3, 4, 5, 6, 7, 8])('is finished after a kill at rename %i, and keeps the old data', (count) => {
  const data = mkdtempSync(join(tmpdir(), 'unfinished-restore-'))
  onTestFinished(() => rmSync(data, { recursive: true }))
  const present = () => [...readFiles(data)].filter(([path]) => !path.startsWith('etcd-copies/')).sort()
  writeFiles(data, members('restored'))
  copyEtcdData(data)
  writeFiles(data, members('old'))

  renames.untilKill = count
  expect(() => restoreEtcdData(data, undefined, Date.UTC(2030, 0, 1))).toThrow('killed')

  expect(finishRestore(data)).toBe(true)
  expect(present()).toEqual(members('restored'))
  expect(finishRestore(data)).toBe(false)
  restoreEtcdData(data, '2030-01-01-000000-set-aside')
  expect(present()).toEqual(members('old'))
})
