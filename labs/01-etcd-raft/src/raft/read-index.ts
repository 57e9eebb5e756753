/**
 * Linearizable reads without writing to the log.
 *
 * A leader may have been replaced without knowing it, so it must not simply answer from its own store. The functions
 * here decide when a read is safe, and how much of the log it must see. They use no clock and no disk.
 *
 * Guarantee: a read sees every write that was confirmed before the read began.
 * Source: Ongaro's thesis §6.4; Raft §8; etcd 3.5 `raft/read_only.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { MemberId, ReadIndexResponse } from '#etcd/given/raft/messages.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import { knowsCommitted } from './commit.ts'

/**
 * A read arrives at the leader. `from` is the member whose client asks: this member or a follower.
 *
 * The read waits in `pendingReads` until `releaseReads` can prove that it is safe. That must take only one round trip
 * from now, also in an idle cluster (`mustAnnounce`). Your tool is `raft.readRound`: every append request carries its
 * value at the moment of sending, and the answer repeats it.
 *
 * The read's `index` covers every write that may have been confirmed by now, and no more. A leader that cannot name
 * this index yet puts the read into `earlyReads` instead.
 *
 * Example: b answers a heartbeat, and the answer is delayed. b and c elect a new leader, which confirms a write. Now a
 * read arrives here, and then the answer of b. The read must go on waiting.
 *
 * @lab 1.9 Let a read wait for its proof
 */
export function beginRead(raft: RaftState, context: string, from: MemberId): void {
  throw new NotImplemented(
    '1.9',
    'beginRead',
    'Let a read wait for its proof',
    'labs/01-etcd-raft/src/raft/read-index.ts',
  )
}

/**
 * An answer of `from` has arrived, and it repeats `round`. Keeps `readRound` in that member's progress up to date.
 * Answers may arrive late, twice and in any order.
 *
 * @lab 1.9 Store which round a follower has answered
 */
export function noteReadRound(raft: RaftState, from: MemberId, round: number): void {
  throw new NotImplemented(
    '1.9',
    'noteReadRound',
    'Store which round a follower has answered',
    'labs/01-etcd-raft/src/raft/read-index.ts',
  )
}

/**
 * Releases every pending read for which it is now certain that no other leader had been elected when the read arrived.
 * The member whose client asks gets the read's `context` and `index`, once: this member in `confirmedReads`, and a
 * follower in a `ReadIndexResponse`. The other reads stay in `pendingReads`, in order.
 *
 * While reads are pending, given code calls this function after each answer, and before it sends requests.
 *
 * Example: a leads the voters a, b and c. One answer of b can release several reads, and c is not needed. If a is the
 * only voter, a read needs no answer at all. As everywhere in Raft, exactly half is not enough.
 *
 * @lab 1.9 Release the reads that are safe
 */
export function releaseReads(raft: RaftState): void {
  throw new NotImplemented(
    '1.9',
    'releaseReads',
    'Release the reads that are safe',
    'labs/01-etcd-raft/src/raft/read-index.ts',
  )
}

/** Reads that arrived too early start their round when the leader knows the latest commit index. */
export function beginEarlyReads(raft: RaftState): void {
  if (raft.earlyReads.length === 0 || !knowsCommitted(raft)) return
  const early = raft.earlyReads
  raft.earlyReads = []
  for (const { context, from } of early) beginRead(raft, context, from)
}

export function handleReadIndexResponse(raft: RaftState, response: ReadIndexResponse): void {
  raft.confirmedReads.push({ context: response.context, index: response.index })
}
