/**
 * Membership changes: one member at a time, while the cluster runs.
 *
 * Raft depends on one fact: any two majorities share a member. For majorities of two *different* sets of voters this is
 * guaranteed only if the sets differ by a single member. A change is an entry in the log. The old voters commit it, and
 * each member uses the new set as soon as it applies the entry.
 *
 * Guarantee: the sets of voters with which members count majorities differ by at most one member. So a term never has
 * two leaders.
 * Source: Ongaro's thesis §4, and its correction of July 2015; etcd 3.5 `raft/raft.go` (`pendingConfIndex`),
 * `raft/confchange`.
 */

import type { MemberId, MembershipChange } from '#etcd/given/raft/messages.ts'
import { freshProgress } from '#etcd/given/raft/progress.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import type { ByteString } from '#kit/etcd-api/byte-string.ts'
import { entriesToApply, knowsCommitted } from './commit.ts'
import { becomeFollower } from './election.ts'
import { lastIndex, replaceFrom } from './log.ts'

export interface Members {
  /** Members that vote and count in majorities. */
  readonly voters: readonly MemberId[]
  /** Members that only receive the log. No member is in both lists. */
  readonly learners: readonly MemberId[]
}

/** A learner with nine tenths of the leader's log will soon have the rest. Upstream has the same value. */
export const CAUGHT_UP = 0.9

/**
 * The members after a change:
 *
 * - AddVoter adds a voter, or turns a learner into a voter.
 * - AddLearner adds a learner.
 * - Remove removes a voter or a learner.
 * - Adding a member that is a voter already changes nothing.
 *
 * The others keep their order, and a new member comes last.
 *
 * @written 1.13 Compute the members after a change
 */
export function membersAfter({ voters, learners }: Members, { kind, member }: MembershipChange): Members {
  const without = (ids: readonly MemberId[]) => ids.filter((id) => id !== member)
  if (kind === 'Remove') return { voters: without(voters), learners: without(learners) }
  if (voters.includes(member)) return { voters, learners }
  if (kind === 'AddVoter') return { voters: [...voters, member], learners: without(learners) }
  return { voters, learners: [...without(learners), member] }
}

/**
 * Whether this member may append a change to its log now. Each change must be committed by exactly the voters that
 * resulted from the previous change. `pendingChangeIndex` is the index of that earlier change, or 0. Ordinary commands
 * delay no change.
 *
 * Only a leader appends, and not while it hands over to a `transferee`. As a second protection, a new leader may also
 * wait until it `knowsCommitted`. etcd does not, and the tests accept both.
 *
 * Example: "add d" is committed in this very moment, and a client asks for "add e". Whose answers would we count?
 *
 * @lab 1.13 Decide whether a change may start
 */
export function mayChangeMembers(raft: RaftState): boolean {
  if (raft.role !== 'leader' || raft.transferee !== null) return false
  // Committed is not enough: `voters` changes only when the entry is applied.
  return knowsCommitted(raft) && raft.pendingChangeIndex <= raft.appliedIndex
}

/**
 * Appends a change to our own log, stores its index in `pendingChangeIndex`, and returns true. If no change may start
 * now, does nothing and returns false.
 *
 * @written 1.13 Append a change to the leader's log
 */
export function proposeChange(raft: RaftState, change: MembershipChange, data: ByteString): boolean {
  if (!mayChangeMembers(raft)) return false
  const index = lastIndex(raft.log) + 1
  replaceFrom(raft.log, index, [{ term: raft.term, index, data, change }])
  raft.pendingChangeIndex = index
  return true
}

/**
 * Called for a new leader, before it appends its first entry. Its log may contain an unfinished change of an older
 * leader. The new leader does not search for such a change, but assumes that its last entry is one
 * (`pendingChangeIndex`).
 *
 * @written 1.13 Expect an unfinished change as a new leader
 */
export function expectUnfinishedChange(raft: RaftState): void {
  raft.pendingChangeIndex = lastIndex(raft.log)
}

/**
 * The entry of a change is being applied: from now on, this member uses the new voters and learners. This is called on
 * every member, in any role. Afterwards:
 *
 * - Only a voter leads. A member that stops leading keeps its term, and knows no leader.
 * - A leader has `progress` for exactly its members, and has forgotten nothing about those that stay. `admitMember`
 *   creates the progress of a new member.
 * - If the change allows more entries to be committed, the next `Raft.ready` finds that out and tells all members, even
 *   if no further answer arrives (`progressChanged`, `mustAnnounce`).
 *
 * Example: a and b have entry 9, and the voters c and d are down. Entry 8, which removes d, is applied.
 *
 * @lab 1.13 Apply a change
 */
export function applyChange(raft: RaftState, change: MembershipChange): void {
  const { voters, learners } = membersAfter(raft, change)
  raft.voters = voters
  raft.learners = learners
  if (raft.role !== 'leader') return
  if (!voters.includes(raft.id)) {
    becomeFollower(raft, raft.term, null)
    return
  }
  // A member that is gone cannot take over, so commands need not wait for it any longer.
  if (change.kind === 'Remove' && change.member === raft.transferee) raft.transferee = null
  if (change.kind === 'Remove') delete raft.progress[change.member]
  else if (!raft.progress[change.member]) admitMember(raft, change.member)
  // After a removal, a majority may be smaller.
  raft.progressChanged = true
  raft.mustAnnounce = true
}

/** Creates the leader's progress for a new member. The member's log is unknown until its first answer arrives. */
export function admitMember(raft: RaftState, id: MemberId): void {
  // For check-quorum, the new member's silence counts from now.
  raft.heardAt[id] = raft.leaderTicks
  raft.progress[id] = freshProgress(lastIndex(raft.log) + 1)
}

/**
 * Whether this member may become a candidate. A candidate counts a majority of its `voters`, and must be one of them.
 * It must not start an election while it knows for certain that this list is about to be replaced. Otherwise it may: if
 * all members hold back, the cluster has no leader.
 *
 * The list is replaced when an entry with a `change` is applied, and when a snapshot from the leader is installed.
 *
 * Example: the leader sends "add d" to all members and crashes. Nobody knows whether the entry is committed, and only a
 * new leader can find out.
 *
 * @lab 1.13 Decide who may become a candidate
 */
export function mayCampaign(raft: RaftState): boolean {
  if (raft.receivedSnapshot !== null || !raft.voters.includes(raft.id)) return false
  // A change that is not committed may never take effect.
  return !entriesToApply(raft.log, raft.appliedIndex, raft.commitIndex).some((entry) => entry.change)
}

/**
 * Whether a member has at least nine tenths (`CAUGHT_UP`) of the entries that the leader has on disk: compare the two
 * `matchIndex`. False if the member has no progress. A learner that is promoted too early would delay every commit that
 * needs its answer.
 *
 * @written 1.13 Check whether a learner has caught up
 */
export function hasCaughtUp(raft: RaftState, id: MemberId): boolean {
  const progress = raft.progress[id]
  return progress !== undefined && progress.matchIndex >= CAUGHT_UP * raft.progress[raft.id]!.matchIndex
}
