/**
 * Lease reads: the leader answers reads without a round of heartbeats. Off by default, because this trusts clocks.
 *
 * With check-quorum, a member that has heard from the leader votes for nobody else for an election timeout. So there
 * are times at which the leader knows that nobody can have replaced it. Such a time is its lease.
 *
 * This is correct only if all clocks run at about the same speed and no member is paused. A leader whose clock is too
 * slow still trusts its lease when the others have already elected a new leader, and answers with old data.
 * Source: Ongaro's thesis §6.4.1; etcd 3.5 `raft/raft.go` (`ReadOnlyLeaseBased`).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import { type RaftState, send } from '#etcd/given/raft/state.ts'
import { knowsCommitted } from './commit.ts'
import { beginRead } from './read-index.ts'

/**
 * Whether it is certain that no other leader can have been elected by now. These are the facts:
 *
 * - A member that receives a request of ours promises to vote for nobody else for `timing.electionTicks` ticks. Its
 *   ticks are not in step with ours, so rely on one tick less. With 10 ticks, a promise made at tick 12 still holds at
 *   tick 20, but not at tick 21.
 * - Requests and answers may be delayed for any length of time.
 * - `readRound` in a member's progress is the newest round that it has answered. `leaseRounds` says when the rounds of
 *   recent heartbeats were sent, in `leaderTicks`. Reads start rounds, too, but those rounds are not in `leaseRounds`.
 * - A `TimeoutNow` (step 1.12) frees all members from their promises for the rest of our term: `hasSentTimeoutNow`.
 *
 * Example: a heartbeat leaves at tick 5, and all answers arrive at tick 20. There is no lease. Thesis §6.4.1.
 *
 * @lab 1.11 Check whether the lease is valid
 */
export function holdsLease(raft: RaftState): boolean {
  throw new NotImplemented(
    '1.11',
    'holdsLease',
    'Check whether the lease is valid',
    'labs/01-etcd-raft/src/raft/lease-reads.ts',
  )
}

/** The leader handles a read: with its lease if it is valid, otherwise with a round of heartbeats. */
export function takeRead(raft: RaftState, context: string, from: MemberId): void {
  const isSure = raft.features.leaseReads && knowsCommitted(raft) && holdsLease(raft)
  if (!isSure) beginRead(raft, context, from)
  else if (from === raft.id) raft.confirmedReads.push({ context, index: raft.commitIndex })
  else send(raft, { type: 'ReadIndexResponse', to: from, context, index: raft.commitIndex })
}

/** Every heartbeat starts a new round, so that its answers renew the lease. */
export function beginLeaseRound(raft: RaftState): void {
  const { leaderTicks, timing, progress, id } = raft
  raft.readRound += 1
  progress[id]!.readRound = raft.readRound
  const recent = raft.leaseRounds.filter(({ sentAt }) => leaderTicks - sentAt < timing.electionTicks)
  raft.leaseRounds = [...recent, { round: raft.readRound, sentAt: leaderTicks }]
}

/**
 * Whether this member must ignore vote requests because it has just restarted. It no longer knows whether it heard from
 * a leader, and a leader may still count on it for its lease. So it waits until such a lease has ended.
 */
export function abstains(raft: RaftState, message: Message): boolean {
  if (raft.abstainTicks === 0) return false
  return message.type === 'PreVoteRequest' || (message.type === 'VoteRequest' && !message.leadershipTransfer)
}
