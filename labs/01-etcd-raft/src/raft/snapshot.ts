/**
 * Snapshots in memory: deleting the beginning of the log, and replacing the log of a follower that is too far behind.
 *
 * A snapshot is a copy of the store after the entry at `index`. A member that has it needs no entry up to there, so it
 * deletes them from its log. It keeps the index and term of the last deleted one, because the next append request will
 * be checked against them. A follower that needs a deleted entry gets the snapshot instead.
 *
 * Raft never sees the content of a snapshot. It decides when to send one and what happens to the log. Given code stores
 * and transfers the content.
 * Guarantee: only applied entries are deleted, and no committed entry is undone.
 * Source: Raft §7; etcd 3.5 `raft/raft.go` (`handleSnapshot`, `restore`).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { AppendRequest, InstallSnapshot, MemberId, SnapshotMetadata } from '#etcd/given/raft/messages.ts'
import { awaitSnapshot } from '#etcd/given/raft/progress.ts'
import { type RaftState, send } from '#etcd/given/raft/state.ts'
import { emptyLog, type RaftLog } from './log.ts'

/** The metadata for a snapshot of the store as it is now. */
export function describeSnapshot({ appliedIndex, appliedTerm, voters, learners }: RaftState): SnapshotMetadata {
  return { index: appliedIndex, term: appliedTerm, voters, learners }
}

/**
 * A new log without the entries up to `index`. It stores the index and term of the last deleted entry. If these entries
 * are deleted already, it returns `log` itself. Must not change `log`. Raft §7.
 *
 * @lab 1.5 Delete the beginning of a log
 */
export function forgetUpTo(log: RaftLog, index: number): RaftLog {
  throw new NotImplemented(
    '1.5',
    'forgetUpTo',
    'Delete the beginning of a log',
    'labs/01-etcd-raft/src/raft/snapshot.ts',
  )
}

/**
 * `snapshot` is on disk now. Store it in `raft.snapshot`, unless a newer one is there: followers may need it. Then
 * delete the entries up to `compactIndex` from the log (`forgetUpTo`), but never an entry that the snapshot does not
 * cover or that we have not applied. Raft §7.
 *
 * @lab 1.5 Delete the entries that a snapshot covers
 */
export function compactLog(raft: RaftState, snapshot: SnapshotMetadata, compactIndex: number): void {
  throw new NotImplemented(
    '1.5',
    'compactLog',
    'Delete the entries that a snapshot covers',
    'labs/01-etcd-raft/src/raft/snapshot.ts',
  )
}

/** Whether our log no longer has the next entry that this follower needs, or the entry before it. */
export function needsSnapshot(raft: RaftState, to: MemberId): boolean {
  return raft.progress[to]!.nextIndex <= raft.log.compactedIndex
}

/** Sends our newest snapshot in place of entries that we have deleted. No entries follow until the snapshot is answered. Raft §7. */
export function sendSnapshot(raft: RaftState, to: MemberId): void {
  const snapshot = raft.snapshot!
  send(raft, { type: 'InstallSnapshot', to, snapshot })
  awaitSnapshot(raft.progress[to]!, snapshot.index)
}

/**
 * A delayed append request may contain entries that we have already deleted. Returns the same request without these
 * entries. "The entry before" is now the last entry that we have deleted. This is safe: deleted entries were committed,
 * so the leader has the same ones. Raft §7.
 *
 * @lab 1.5 Drop entries that a snapshot covers from a request
 */
export function withoutCovered(log: RaftLog, request: AppendRequest): AppendRequest {
  throw new NotImplemented(
    '1.5',
    'withoutCovered',
    'Drop entries that a snapshot covers from a request',
    'labs/01-etcd-raft/src/raft/snapshot.ts',
  )
}

/**
 * Handles a snapshot from the leader. Afterwards, we have everything that the snapshot covers, and know that it is
 * committed. The leader is alive, so `electionElapsed` is 0.
 *
 * A snapshot may be late, or not needed at all. The commit index never decreases, and the log keeps every entry that
 * the leader may also have. `replaceLog` throws away the log and the store, so it is only for a member that cannot
 * reach the snapshot's state by applying its own entries. Otherwise, only the commit index may change.
 *
 * Always answer with an accepted `AppendResponse` whose `matchIndex` is our commit index. Its other numbers are 0.
 *
 * Example: we have confirmed entries 1 to 9 to the leader, and know that 4 are committed. Now its snapshot up to entry
 * 6 arrives. Raft §7.
 *
 * @lab 1.5 Handle a snapshot from the leader
 */
export function handleInstallSnapshot(raft: RaftState, request: InstallSnapshot): void {
  throw new NotImplemented(
    '1.5',
    'handleInstallSnapshot',
    'Handle a snapshot from the leader',
    'labs/01-etcd-raft/src/raft/snapshot.ts',
  )
}

/**
 * Replaces our log by an empty one that begins after the snapshot. All that the snapshot covers is committed, and on
 * our disk already. The next `Raft.ready` returns the snapshot. `appliedIndex` and the members do not change until the
 * snapshot has replaced the store. Raft §7.
 *
 * @written 1.5 Replace the log by a snapshot
 */
export function replaceLog(raft: RaftState, snapshot: SnapshotMetadata): void {
  raft.log = emptyLog(snapshot.index, snapshot.term)
  raft.commitIndex = snapshot.index
  raft.stableIndex = snapshot.index
  raft.receivedSnapshot = snapshot
}
