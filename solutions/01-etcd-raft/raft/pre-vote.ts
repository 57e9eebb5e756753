/**
 * Pre-vote: a member asks whether it could win before it becomes a candidate.
 *
 * A disconnected member would increase its term once per election timeout. When it comes back, its high term would
 * force a healthy leader to step down. So it first asks: "Would you vote for me in the next term?" This question
 * starts no new term and uses no vote. Only if a majority says yes does the member become a candidate.
 *
 * Safety does not depend on pre-vote: a wrong yes leads to an election, and elections are safe. Pre-vote avoids
 * elections that are not needed.
 * Source: Ongaro's thesis §9.6; etcd 3.5 `raft/raft.go` (`campaignPreElection`).
 */
import type { PreVoteRequest, PreVoteResponse } from '#etcd/given/raft/messages.ts'
import { standForElection } from '#etcd/given/raft/stand-for-election.ts'
import { otherVoters, type RaftState, send } from '#etcd/given/raft/state.ts'
import { hearsFromLeader } from './check-quorum.ts'
import { becomeFollower, isUpToDate, type LogEnd, resetRole, tallyVotes } from './election.ts'
import { lastIndex, lastTerm } from './log.ts'

/**
 * Becomes a pre-candidate, which knows no leader and has only its own yes. The term and `votedFor` stay. Thesis §9.6.
 *
 * @written 1.11 Become a pre-candidate
 */
export function becomePreCandidate(raft: RaftState): void {
  raft.role = 'pre-candidate'
  raft.leader = null
  resetRole(raft)
  raft.votes = { [raft.id]: true }
}

/** What a member must know about itself to answer a pre-vote request. */
export interface AskedMember extends LogEnd {
  readonly hearsFromLeader: boolean
}

/**
 * Whether the member that asks should start an election, as far as we can tell. It should not if it would replace a
 * leader that works, or if we would refuse it our vote in that election. Thesis §9.6.
 *
 * @lab 1.11 Answer a pre-vote request
 */
export function decidePreVote(asked: AskedMember, request: LogEnd): boolean {
  return !asked.hearsFromLeader && isUpToDate(request, asked)
}

/**
 * Starts the election if a majority agrees, and becomes a follower in the same term if that is no longer possible.
 *
 * @written 1.11 Start the election if a majority agrees
 */
export function concludePreVote(raft: RaftState): void {
  const outcome = tallyVotes(raft.votes, raft.voters)
  if (outcome === 'won') standForElection(raft, false)
  if (outcome === 'lost') becomeFollower(raft, raft.term, null)
}

/** Sends a pre-vote request to all other voters. In a cluster of one member, its own yes is already a majority. */
export function askBeforeStanding(raft: RaftState): void {
  becomePreCandidate(raft)
  const logEnd = { lastLogIndex: lastIndex(raft.log), lastLogTerm: lastTerm(raft.log) }
  for (const to of otherVoters(raft)) send(raft, { type: 'PreVoteRequest', to, ...logEnd })
  concludePreVote(raft)
}

/** A member that does not use pre-vote always says yes: the election itself will decide. */
export function handlePreVoteRequest(raft: RaftState, request: PreVoteRequest): void {
  const { log, features } = raft
  const granted =
    !features.preVote ||
    decidePreVote(
      { hearsFromLeader: hearsFromLeader(raft), lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) },
      request,
    )
  send(raft, { type: 'PreVoteResponse', to: request.from, granted })
}

export function handlePreVoteResponse(raft: RaftState, response: PreVoteResponse): void {
  if (raft.role !== 'pre-candidate') return
  raft.votes[response.from] = response.granted
  concludePreVote(raft)
}
