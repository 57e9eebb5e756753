/**
 * Everything that a member has on its disk: the newest snapshot, and the write-ahead log after it.
 *
 * Guarantee: a restarted member has the same data as before, up to the last acknowledged entry. If that is not
 * possible, it refuses to start, and the message says what is damaged.
 * Source: etcd `server/etcdserver/storage.go`, `bootstrap.go`.
 */

import { type Restored, replay, type WalRecord } from '#etcd/wal/replay.ts'
import { replayAfter, usableSnapshots } from '#etcd/wal/replay-after.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { MvccStore } from '../mvcc/store.ts'
import type { SnapshotMetadata } from '../raft/messages.ts'
import { type MachineContents, type SnapshotHead, storedVersions } from '../snapshot/content.ts'
import { SnapshotDirectory, type SnapshotId } from '../snapshot/snapshot-directory.ts'
import { SnapshotDamage } from '../snapshot/snapshot-file.ts'
import { systemDisk } from '../wal/disk.ts'
import { openWal, type WalFile, type WalOptions } from '../wal/wal-file.ts'

export interface StorageOptions extends WalOptions {
  readonly dataDirectory: string
  readonly log: Log
}

export interface OpenedStorage {
  readonly storage: Storage
  readonly found: Found
}

/** The content of a snapshot, for the state machine. */
export interface LoadedSnapshot {
  readonly head: SnapshotHead
  readonly store: MvccStore
}

export interface Found {
  /** Missing if there was no snapshot, or if the log still has everything. */
  readonly snapshot?: LoadedSnapshot
  /** The entries after the snapshot. */
  readonly restored: Restored
}

export class Storage {
  readonly wal: WalFile
  readonly snapshots: SnapshotDirectory
  constructor(wal: WalFile, snapshots: SnapshotDirectory) {
    this.wal = wal
    this.snapshots = snapshots
  }

  static async open(options: StorageOptions): Promise<OpenedStorage> {
    const disk = options.disk ?? systemDisk
    const snapshots = await SnapshotDirectory.open(disk, options.dataDirectory)
    const { wal, records } = await openWal(options.dataDirectory, options)
    try {
      return { storage: new Storage(wal, snapshots), found: await restore(snapshots, records, options) }
    } catch (error) {
      await wal.close()
      throw error
    }
  }

  /** First the file, then its record in the log: if there is a record, the file must exist. */
  async save(metadata: SnapshotMetadata, contents: MachineContents): Promise<void> {
    await this.snapshots.save(metadata, contents)
    try {
      await this.wal.append({ snapshot: metadata, entries: [] })
    } catch (error) {
      await this.snapshots.remove(metadata)
      throw error
    }
  }

  /** A snapshot from a leader replaces everything before it. `persist` writes its record. */
  async install<Mark extends { readonly snapshot: SnapshotMetadata }>(
    mark: Mark,
    persist: (mark: Mark) => Promise<void>,
  ): Promise<LoadedSnapshot> {
    await this.snapshots.accept(mark.snapshot)
    await persist(mark)
    return load(this.snapshots, mark.snapshot)
  }

  /** Deletes old snapshots, and the log before the oldest snapshot that is kept. */
  async removeOld(): Promise<void> {
    await this.wal.release(await this.snapshots.removeOld())
  }
}

async function restore(
  snapshots: SnapshotDirectory,
  records: readonly WalRecord[],
  { log }: StorageOptions,
): Promise<Found> {
  const marks = records.flatMap(({ snapshot }) => snapshot ?? [])
  if (marks.length === 0) return { restored: whole(() => replay(records), []) }
  await snapshots.removeUnmarked(marks)
  const broken: string[] = []
  for (const id of usableSnapshots(snapshots.found, records)) {
    try {
      const snapshot = await load(snapshots, id)
      return { snapshot, restored: whole(() => replayAfter(id, records), broken) }
    } catch (error) {
      if (!(error instanceof SnapshotDamage)) throw error
      broken.push(snapshots.name(id))
      log.warn(`${error.message}; trying the snapshot before it`)
      await snapshots.setAside(id)
    }
  }
  return { restored: whole(() => replayAfter({ index: 0, term: 0 }, records), broken) }
}

/** The message names the missing part and the solution. */
function whole(replayed: () => Restored, broken: readonly string[]): Restored {
  try {
    return replayed()
  } catch (error) {
    if (isNotImplemented(error)) throw error
    const cause = broken.length === 0 ? '' : `the snapshot ${broken.join(' and ')} is damaged, and without it `
    throw new Error(
      `${cause}the log is not whole: ${describeError(error)}. ` +
        'The member does not start, because it would lack entries that it has acknowledged. ' +
        'Remove it from the cluster, delete its data directory and add it again, or restore the directory from a copy.',
      { cause: error },
    )
  }
}

async function load(snapshots: SnapshotDirectory, id: SnapshotId): Promise<LoadedSnapshot> {
  const store = new MvccStore()
  let head: SnapshotHead | undefined
  for await (const block of snapshots.blocks(id)) {
    head ??= block.head
    if (block.versions) store.add(storedVersions(block.versions), head?.compactRevision ?? -1)
  }
  if (head?.index !== id.index || head.term !== id.term) {
    throw new SnapshotDamage(`${snapshots.name(id)} holds a snapshot that does not match its name`)
  }
  return { head, store }
}
