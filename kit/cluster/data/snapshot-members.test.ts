import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync, zstdCompressSync } from 'node:zlib'
import { afterAll, expect, it } from 'vitest'
import { refuseForeignData } from '#etcd/given/server/foreign-data.ts'
import { Storage } from '#etcd/given/server/storage.ts'
import { systemDisk } from '#etcd/given/wal/disk.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { writeBoltFile } from '#kit/etcd-api/bolt-file.ts'
import { encodeVersions, revisionKey } from '#kit/etcd-api/key-bucket.ts'
import { readSnapshotFile, writeSnapshotFile } from '#kit/etcd-api/snapshot-file.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { checkSnapshotFile, writeMembers } from './snapshot-members.ts'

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

it('refuses a huge foreign file without reading it', () => {
  const checkFile = check('foreign')
  // Node cannot read a file of this size whole. It has no content, so it takes no room on the disk.
  truncateSync(join(folder, 'file'), 2 ** 31)
  expect(checkFile).toThrow('no bbolt file')
})

it('names the format of a packed snapshot', async () => {
  const whole = await snapshotWith('/registry/pods/default/a', '{}')
  const tarHeader = Buffer.alloc(512)
  tarHeader.write('ustar', 257)
  expect(check(gzipSync(whole))).toThrow('packed with gzip. Unpack it')
  expect(check(zstdCompressSync(whole))).toThrow('packed with zstd')
  expect(check(Buffer.concat([tarHeader, whole]))).toThrow('packed with tar')
  expect(check(Buffer.from('504b03041400', 'hex'))).toThrow('packed with zip')
  expect(check(Buffer.from('fd377a585a000004', 'hex'))).toThrow('packed with xz')
  expect(check('BZh91AY&SY')).toThrow('packed with bzip2')
})

const NOW_MS = Date.UTC(2030, 0)
const put = (key: string, revision: number) => ({
  key,
  revision,
  kv: { key, value: '{}', createRevision: 2, modRevision: revision, version: 1, lease: '0' },
})

/** The key "a" was written twice, and "b" was deleted. With `bump`, this is the database that etcdutl has restored. */
async function database(bump?: number): Promise<Buffer> {
  const keys = await encodeVersions([put('a', 2), put('b', 3), put('a', 4), { key: 'b', revision: 5 }])
  const bumps = bump === undefined ? [] : [revisionKey(bump, 0)]
  const buckets = new Map([
    ['key', [...keys, ...bumps.map((key) => ({ key, value: Buffer.alloc(0) }))]],
    ['meta', bumps.map((value) => ({ key: Buffer.from('scheduledCompactRev'), value }))],
  ])
  return Buffer.concat(await writeBoltFile(buckets))
}

/** What a member finds on its disk after a restore. */
async function restoredStore(bytes: Buffer, nowMs: number) {
  const data = mkdtempSync(join(folder, 'data-'))
  writeFileSync(join(data, 'file'), bytes)
  await writeMembers(join(data, 'file'), [{ name: 'etcd-1', peerPort: 2380 }], data, nowMs)
  const { storage, found } = await Storage.open({
    disk: systemDisk,
    dataDirectory: join(data, 'etcd-1'),
    log: silentLog,
  })
  await storage.wal.close()
  const { revision, compactRevision } = found.snapshot!.head
  const { versions } = found.snapshot!.store.contents()
  return { revision, compactRevision, versions: [...versions].map(({ key, revision }) => `${key} ${revision}`) }
}

it('begins at a revision from the time of day, with the newest values and no history', async () => {
  const revision = NOW_MS * 1000
  expect(await restoredStore(await database(), NOW_MS)).toEqual({
    revision,
    compactRevision: revision,
    versions: ['a 4'],
  })
  expect((await restoredStore(await database(), NOW_MS + 1000)).revision).toBe(revision + 1_000_000)
})

it("begins above the file's revision if that is ahead of the clock", async () => {
  const ahead = NOW_MS * 2000
  expect(await restoredStore(await database(ahead), NOW_MS)).toMatchObject({
    revision: ahead + 1,
    compactRevision: ahead + 1,
  })
  expect(check(await database(2 ** 53))).toThrow('cannot count that far')
})

it('does not take the entry of --bump-revision for a key', async () => {
  const { revision, versions } = readSnapshotFile(await database(1_000_000_005))
  expect(revision).toBe(1_000_000_005)
  expect(versions.map(({ key }) => key)).toEqual(['a'])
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
