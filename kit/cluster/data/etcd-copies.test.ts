import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { copyEtcdData, restoreEtcdData } from './etcd-copies.ts'

let data: string
beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'etcd-copies-'))
})
afterEach(() => rmSync(data, { recursive: true }))

const day = (number: number) => Date.UTC(2030, 0, number)
const write = (files: Record<string, string>) => writeFiles(data, Object.entries(files))
const present = () => Object.fromEntries([...readFiles(data)].filter(([path]) => !path.startsWith('etcd-copies/')))

it('makes no copy of a new cluster', () => {
  expect(copyEtcdData(data)).toBeUndefined()
  expect(restoreEtcdData(data)).toEqual({ copies: [] })
})

it('never brings back the mark of a writer that has lost the data', () => {
  write({ 'etcd-1/wal': 'a', 'etcd-1/writer-first': '' })
  copyEtcdData(data, day(1))
  write({ 'etcd-1/wal': 'b', 'etcd-1/writer-second': '' })
  const { setAside } = restoreEtcdData(data, undefined, day(2))
  expect(Object.keys(present())).toEqual(['etcd-1/wal'])
  restoreEtcdData(data, setAside, day(3))
  expect(Object.keys(present())).toEqual(['etcd-1/wal'])
})

it('keeps the oldest copy, the two newest, and all data that was set aside', () => {
  write({ 'etcd-1/wal': 'a' })
  copyEtcdData(data, day(1))
  restoreEtcdData(data, undefined, day(2))
  for (const number of [3, 4, 5, 5]) copyEtcdData(data, day(number))
  expect(readdirSync(join(data, 'etcd-copies')).sort()).toEqual([
    '2030-01-01-000000',
    '2030-01-02-000000-set-aside',
    '2030-01-05-000000',
    '2030-01-05-000001',
  ])
})

it('restores all members, leaves volumes alone, and can be undone', () => {
  write({ 'etcd-1/wal/1': 'good', 'etcd-2/wal/1': 'good' })
  copyEtcdData(data, day(1))
  write({ 'etcd-1/wal/1': 'bad', 'etcd-2/wal/2': 'bad', 'volumes/pvc-1/file': 'new' })
  const damaged = present()
  const { setAside } = restoreEtcdData(data)
  expect(present()).toEqual({ 'etcd-1/wal/1': 'good', 'etcd-2/wal/1': 'good', 'volumes/pvc-1/file': 'new' })
  restoreEtcdData(data, setAside)
  expect(present()).toEqual(damaged)
})

it('changes nothing if the name is not that of a copy', () => {
  write({ 'etcd-1/wal': 'a' })
  const copy = copyEtcdData(data)
  expect(restoreEtcdData(data, '..')).toEqual({ copies: [copy] })
  expect(present()).toEqual({ 'etcd-1/wal': 'a' })
})
