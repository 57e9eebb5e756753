/**
 * The commit index: up to which entry the log can never change again. Committed entries may be applied, and their
 * clients answered.
 *
 * Guarantees: every future leader has every committed entry, and a committed entry stays committed. From this follows
 * State Machine Safety: no two members apply different entries at the same index.
 * Source: Raft §5.3, §5.4.2; etcd 3.5 `raft/raft.go` (`maybeCommit`).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { coversEarlierLeaders } from '#etcd/given/raft/earlier-leaders.ts'
import type { Entry } from '#etcd/given/raft/messages.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import { entriesBetween, type RaftLog } from './log.ts'

/**
 * The highest number that a majority has reached. `reached` has one number for each voter, in any order. Example: for
 * 7, 3, 5 it is 5, because two of the three have reached 5. For 7, 3, 5, 1 it is 3, because a majority of four is
 * three. Must not change `reached`.
 *
 * @lab 1.3 Find the number that a majority has reached
 */
export function quorumIndex(reached: readonly number[]): number {
  throw new NotImplemented(
    '1.3',
    'quorumIndex',
    'Find the number that a majority has reached',
    'labs/01-etcd-raft/src/raft/commit.ts',
  )
}

/**
 * The leader's new commit index. Clients are told "done" for all entries up to it, so no later leader may overwrite one
 * of them, whichever members crash. The commit index rises as soon as that is certain, and it never decreases.
 *
 * Example: the leader of term 4 has the commit index 1, and its four entries have the terms 1 2 2 4.
 *
 *     matchIndexes 4, 3, 0  → 1   (the guide shows how an entry on a majority can still be lost)
 *     matchIndexes 4, 4, 0  → 4
 *
 * Find one short and cautious rule, like the one in the Raft paper. That rule makes no exception for an entry that all
 * voters have, or for terms that follow each other without a gap. Raft §5.4.2.
 *
 * @param matchIndexes for each voter, also the leader: up to this index, it has the leader's entries on its disk
 *
 * @lab 1.3 Decide which entries can no longer be lost
 */
export function leaderCommitIndex(
  leader: { readonly log: RaftLog; readonly term: number; readonly commitIndex: number },
  matchIndexes: readonly number[],
): number {
  throw new NotImplemented(
    '1.3',
    'leaderCommitIndex',
    'Decide which entries can no longer be lost',
    'labs/01-etcd-raft/src/raft/commit.ts',
  )
}

/**
 * A follower's new commit index, after it has accepted a message of the leader. It covers every entry of our log that
 * is now known to be committed, and no other. Messages may arrive late and in any order. Raft §5.3.
 *
 * Example: our log has 8 entries, of which 7 and 8 came from an earlier leader. The leader has committed 9.
 *
 * @param commitIndex ours, before the message
 * @param leaderCommit the leader's, when it sent the message
 * @param lastConfirmed the message proves that our log is equal to the leader's up to this index
 *
 * @lab 1.3 Follow the leader's commit index
 */
export function followerCommitIndex(commitIndex: number, leaderCommit: number, lastConfirmed: number): number {
  throw new NotImplemented(
    '1.3',
    'followerCommitIndex',
    "Follow the leader's commit index",
    'labs/01-etcd-raft/src/raft/commit.ts',
  )
}

/**
 * The entries that are committed but not yet applied, in order.
 *
 * @written 1.3 Find the entries to apply
 */
export function entriesToApply(log: RaftLog, appliedIndex: number, commitIndex: number): Entry[] {
  return entriesBetween(log, appliedIndex + 1, commitIndex)
}

/** Computes the commit index again after a `matchIndex` has changed. Followers learn about a new one immediately. */
export function advanceCommit(raft: RaftState): void {
  raft.progressChanged = false
  const matchIndexes = raft.voters.map((id) => raft.progress[id]!.matchIndex)
  const commitIndex = leaderCommitIndex(raft, matchIndexes)
  if (commitIndex === raft.commitIndex) return
  raft.commitIndex = commitIndex
  raft.mustAnnounce = true
}

/** For steps 1.9 and 1.13: whether the leader's commit index is certain to cover all that earlier leaders have committed. */
export function knowsCommitted(raft: RaftState): boolean {
  return coversEarlierLeaders(raft)
}
