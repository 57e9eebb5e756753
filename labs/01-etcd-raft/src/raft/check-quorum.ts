/**
 * Check-quorum: a leader without answers from a majority steps down, and a member that hears from a leader ignores
 * candidates.
 *
 * The first rule ends the leadership of a member that can send but not receive: it commits nothing, but keeps the
 * others from electing a new leader. The second rule protects a working leader from members that cannot hear it.
 * Source: Ongaro's thesis §6.2 (stepping down), §4.2.3 (disruptive servers); etcd 3.5 `raft/raft.go` (`checkQuorum`).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { MemberId, PreVoteRequest, VoteRequest } from '#etcd/given/raft/messages.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'

/**
 * Whether there is a leader that works, as far as we can tell. It may be this member. While this is true, we help no
 * candidate.
 *
 * A leader counts as working until it has been silent long enough that the election timeout of some follower may have
 * expired. Each follower has its own random timeout, of at least `timing.electionTicks` ticks.
 *
 * Example: the leader crashes, and b asks for votes after 10 ticks. Our own timeout is 17 ticks, but b must not have to
 * wait for it. Nor must it wait for a member that has just started. Thesis §4.2.3.
 *
 * @lab 1.11 Check whether we hear from a leader
 */
export function hearsFromLeader(raft: RaftState): boolean {
  throw new NotImplemented(
    '1.11',
    'hearsFromLeader',
    'Check whether we hear from a leader',
    'labs/01-etcd-raft/src/raft/check-quorum.ts',
  )
}

/**
 * Whether to ignore a request: no answer, and its term is not adopted. We ignore a request only if its term is newer
 * than ours and we hear from a leader. Then:
 *
 * - A VoteRequest is ignored if the feature `checkQuorum` is on, unless the leader itself wants the election
 *   (`leadershipTransfer`).
 * - A PreVoteRequest is ignored if the feature `preVote` is on.
 *
 * Thesis §4.2.3.
 *
 * @written 1.11 Ignore requests that would disturb a working leader
 */
export function isDisturbance(raft: RaftState, request: VoteRequest | PreVoteRequest): boolean {
  if (request.term <= raft.term || !hearsFromLeader(raft)) return false
  if (request.type === 'PreVoteRequest') return raft.features.preVote
  return raft.features.checkQuorum && !request.leadershipTransfer
}

/**
 * Whether this leader must step down. It must if the members that it has recently been in touch with are too few to
 * commit an entry. "Recently" means less than `timing.electionTicks` ticks ago. `leaderTicks` is the current tick, and
 * `heardAt` has the tick of each member's last answer. A member that has never answered counts as tick 0.
 *
 * Example: a leads a, b and c. b answers all the time, and c has been down for an hour. Then a remains the leader.
 * Thesis §6.2.
 *
 * @lab 1.11 Notice that no majority answers
 */
export function hasLostQuorum(raft: RaftState): boolean {
  throw new NotImplemented(
    '1.11',
    'hasLostQuorum',
    'Notice that no majority answers',
    'labs/01-etcd-raft/src/raft/check-quorum.ts',
  )
}

/** A member has answered the leader. */
export function noteAnswer(raft: RaftState, from: MemberId): void {
  raft.heardAt[from] = raft.leaderTicks
}
