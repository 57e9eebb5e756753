/**
 * Starts a new cluster with the data of another one: from a file of `etcdctl snapshot save`, written by our members or
 * by the real etcd.
 *
 * The file becomes the first snapshot of the member, with the index 1. So each initial member must get the same file.
 * The snapshot contains keys with their history, leases with their full time, and alarms. It does not contain the
 * members: the new cluster has its own.
 * Source: etcd `etcdutl snapshot restore` (`etcdutl/snapshot/v3_snapshot.go`).
 */
import { readFile } from 'node:fs/promises'
import type { Log } from '#kit/contracts/log.ts'
import { bumpRevision, readSnapshotFile } from '#kit/etcd-api/snapshot-file.ts'
import type { MachineContents } from '../snapshot/content.ts'
import type { Disk } from '../wal/disk.ts'
import type { ClusterConfiguration } from './cluster.ts'
import { Membership } from './membership.ts'
import { Storage } from './storage.ts'

export interface InitialSnapshot {
  readonly file: string
  /**
   * The member begins at this revision, or just above the file's if that is higher, and all earlier revisions count as
   * compacted. Default: it begins at the file's revision, with the file's history.
   */
  readonly bumpTo?: number
  readonly cluster: ClusterConfiguration
  readonly disk: Disk
  readonly dataDirectory: string
  readonly log: Log
}

const FIRST = { index: 1, term: 1 } as const

/**
 * Writes the file's content into an empty data directory. If the directory is not empty, the member has started before,
 * and nothing is changed.
 */
export async function beginWithSnapshot(snapshot: InitialSnapshot): Promise<void> {
  const { file, cluster, disk, dataDirectory, log } = snapshot
  if (!cluster.founders.some(({ id }) => id === cluster.self.id)) {
    throw new Error('--initial-snapshot is for members of a new cluster: one that joins gets its data from the others')
  }
  const { storage, found } = await Storage.open({ disk, dataDirectory, log })
  try {
    const { hardState, entries } = found.restored
    if (found.snapshot || hardState || entries.length > 0) return
    const contents = await readContents(snapshot)
    const voters = cluster.founders.map(({ id }) => id)
    await storage.save({ ...FIRST, voters, learners: [] }, contents)
    await storage.wal.append({ hardState: { term: FIRST.term, votedFor: null, commitIndex: FIRST.index }, entries: [] })
    log.info(`begins with the snapshot ${file}, at revision ${contents.store.revision}`)
  } finally {
    await storage.wal.close()
  }
}

async function readContents({ file, bumpTo, cluster }: InitialSnapshot): Promise<MachineContents> {
  try {
    const saved = readSnapshotFile(await readFile(file))
    const contents = bumpTo === undefined ? saved : bumpRevision(saved, bumpTo)
    const { revision, compactRevision, versions, leases, alarms } = contents
    const { members, removed } = new Membership(cluster.founders).contents()
    return { store: { revision, compactRevision, versions }, leases, alarms, members, removedMembers: removed }
  } catch (error) {
    throw new Error(`--initial-snapshot ${file}: ${error instanceof Error ? error.message : error}`)
  }
}
