import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { refuseForeignData } from '#etcd/given/server/foreign-data.ts'
import { writeBoltFile } from '#kit/etcd-api/bolt-file.ts'
import { writeSnapshotFile } from '#kit/etcd-api/snapshot-file.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { checkSnapshotFile } from './snapshot-members.ts'

const folder = mkdtempSync(join(tmpdir(), 'snapshot-members-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function snapshotWith(key: string, value: string): Promise<Buffer> {
  const kv = { key, value, createRevision: 2, modRevision: 2, version: 1, lease: '0' }
  const rest = { leases: [], alarms: [], members: [], removedMembers: [], appliedIndex: 1, term: 1 }
  const versions = [{ key, revision: 2, kv }] as never
  return Buffer.concat(await writeSnapshotFile({ revision: 2, compactRevision: -1, versions, ...rest }))
}

function check(bytes: Buffer | string): () => void {
  writeFileSync(join(folder, 'file'), bytes)
  return () => checkSnapshotFile(join(folder, 'file'))
}

it('refuses a damaged snapshot', async () => {
  const whole = await snapshotWith('/registry/pods/default/a', '{"kind":"Pod"}')
  expect(check(whole)).not.toThrow()
  expect(check(whole.subarray(0, -5))).toThrow('damaged')
  expect(check(whole.subarray(0, 8192))).toThrow('is missing')
  whole.write('X', whole.indexOf('Pod'))
  expect(check(whole)).toThrow('damaged')
})

it('refuses a foreign file', async () => {
  expect(check('')).toThrow('no bbolt file')
  expect(check('kind: Pod')).toThrow('no bbolt file')
  expect(check(Buffer.concat(await writeBoltFile(new Map([['containers', []]]))))).toThrow('not from etcd')
  expect(check(await snapshotWith('hello', 'world'))).toThrow('no objects of Kubernetes')
  expect(check(await snapshotWith('/registry/pods/default/a', 'k8s\0\n'))).toThrow('protobuf')
})

it.each([
  [['member/snap/db'], 'format of the real etcd'],
  [['member/snap/db', 'wal/1.wal'], 'format of the real etcd'],
  [['backup.db'], 'it has backup.db'],
  [['cluster.json', 'snap/1.snap'], 'has no log'],
])("does not take a member's folder with %j for an empty one", (paths, message) => {
  const member = mkdtempSync(join(folder, 'member-'))
  writeFiles(
    member,
    paths.map((path) => [path, ''] as const),
  )
  expect(() => refuseForeignData(member)).toThrow(message)
})

it('lets a member start again that was killed before it had a log', () => {
  const member = mkdtempSync(join(folder, 'member-'))
  const paths = ['cluster.json', 'writer-1', 'wal/1.wal.tmp', 'wal/reserve', '.DS_Store']
  writeFiles(
    member,
    paths.map((path) => [path, ''] as const),
  )
  expect(() => refuseForeignData(member)).not.toThrow()
})
