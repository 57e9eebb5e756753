/**
 * Snapshots on disk: which snapshot to start from, which records come after it, and which files may be deleted.
 *
 * The file of a snapshot is written first, and then its snapshot record in the write-ahead log. So if there is a
 * record, the file was complete and on disk. A file without a record may be the leftover of a crash, and is ignored.
 * Source: etcd 3.5 `server/wal/wal.go` (`ValidSnapshotEntries`, `ReleaseLockTo`), `server/etcdserver/api/snap`
 * (`LoadNewestAvailable`).
 */
import type { Entry, HardState, SnapshotMetadata } from '#etcd/given/raft/messages.ts'
import type { Restored, WalRecord } from './replay.ts'

/**
 * The snapshots that the member may start from, newest first: the files in `found` that have a snapshot record with the
 * same index and term. Must not change `found`.
 *
 * @lab 1.5 Choose the snapshot to start from
 */
export function usableSnapshots<Id extends Pick<SnapshotMetadata, 'index' | 'term'>>(
  found: readonly Id[],
  records: readonly WalRecord[],
): readonly Id[] {
  const marks = records.flatMap(({ snapshot }) => snapshot ?? [])
  return found
    .filter(({ index, term }) => marks.some((mark) => mark.index === index && mark.term === term))
    .sort((a, b) => b.index - a.index)
}

/**
 * Like `replay`, for a member that starts from `snapshot`: the last hard state that was written, and the entries after
 * `snapshot.index`. They must be exactly those that the member had before it stopped. If some are lost, throws an
 * `Error`. Entries up to `snapshot.index` may be missing. If such an entry is present, it still replaces all entries
 * from its index on.
 *
 * A record may have a `snapshot`, of one of two kinds. Either the member took the snapshot itself, and kept its log. Or
 * a leader sent the snapshot because the member's log lacked the snapshot's last entry, and the snapshot replaced the
 * whole log (`replaceLog`). The record does not say which, but the records before it do: it is the member's own snapshot
 * only if the log at that point has the snapshot's last entry, with the same term. If that entry is missing, the
 * snapshot has replaced the log. Snapshots before `snapshot.index` no longer matter.
 *
 * Examples, where S(6, 4) is the record of a snapshot up to entry 6 of term 4:
 *
 *     records                              starts from    result
 *     entries 1 to 9 of term 2, S(6, 2)    S(6, 2)        entries 7 to 9
 *     entries 1 to 9 of term 2, S(6, 2)    index 0        entries 1 to 9
 *     entries 1 to 9 of term 2, S(6, 4)    S(6, 4)        no entries
 *     entries 1 to 9 of term 2, S(6, 4)    index 0        an Error
 *     entries 7 to 9 of term 2, S(6, 4)    S(6, 4)        no entries
 *
 * @lab 1.5 Rebuild the log after a snapshot
 */
export function replayAfter(
  snapshot: Pick<SnapshotMetadata, 'index' | 'term'>,
  records: readonly WalRecord[],
): Restored {
  let hardState: HardState | undefined
  let termAtSnapshot: number | undefined
  const entries: Entry[] = []
  const termAt = (index: number) =>
    index === snapshot.index ? termAtSnapshot : entries[index - snapshot.index - 1]?.term
  for (const record of records) {
    hardState = record.hardState ?? hardState
    const mark = record.snapshot
    // The log so far lacks the snapshot's last entry. So a leader sent the snapshot, and it replaced the log.
    if (mark && mark.index >= snapshot.index && termAt(mark.index) !== mark.term) {
      if (mark.index > snapshot.index) throw new Error(`all up to entry ${mark.index} is in a snapshot that is missing`)
      entries.length = 0
    }
    for (const entry of record.entries) {
      const next = snapshot.index + entries.length + 1
      if (entry.index > next) throw new Error(`entry ${next} is missing before ${entry.index}`)
      entries.length = Math.max(0, entry.index - snapshot.index - 1)
      if (entry.index > snapshot.index) entries.push(entry)
      else termAtSnapshot = entry.index === snapshot.index ? entry.term : undefined
    }
  }
  return { hardState, entries }
}

/**
 * The segments that may be deleted when `snapshotIndex` is the oldest snapshot that is still needed. `segments` are in
 * order, oldest first. Keep the last segment whose `firstIndex` is at most `snapshotIndex`, because entry
 * `snapshotIndex` may be in it. Return all segments before that one.
 *
 * @lab 1.5 Find the segments that may be deleted
 */
export function obsoleteSegments<Segment extends { readonly firstIndex: number }>(
  segments: readonly Segment[],
  snapshotIndex: number,
): readonly Segment[] {
  const needed = segments.findLastIndex(({ firstIndex }) => firstIndex <= snapshotIndex)
  return segments.slice(0, Math.max(0, needed))
}

export interface SnapshotPolicy {
  /** A snapshot is due when this many entries have been applied since the last one. */
  readonly snapshotCount: number
  /**
   * This many entries before a snapshot stay in memory, for followers that are a little behind. Sending them a snapshot
   * would take longer.
   */
  readonly catchUpEntries: number
}

/**
 * Whether to take a snapshot now: yes, if at least `snapshotCount` entries were applied since the last one. Returns
 * undefined if not. Otherwise returns up to which index the log in memory may be deleted afterwards: `catchUpEntries`
 * before `appliedIndex`, but never below 0.
 *
 * @written 1.5 Decide when a snapshot is due
 */
export function dueSnapshot(
  appliedIndex: number,
  lastSnapshotIndex: number,
  policy: SnapshotPolicy,
): { readonly compactIndex: number } | undefined {
  if (appliedIndex - lastSnapshotIndex < policy.snapshotCount) return undefined
  return { compactIndex: Math.max(0, appliedIndex - policy.catchUpEntries) }
}
