/**
 * Leader election: terms, votes and the election timeout.
 *
 * Guarantees: a term has at most one leader (Election Safety), and a leader has every committed entry (Leader
 * Completeness). Both hold although messages are lost, late or repeated.
 * Source: Raft §5.2, §5.4.1; etcd 3.5 `raft/raft.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { MemberId, VoteRequest } from '#etcd/given/raft/messages.ts'
import { freshProgress } from '#etcd/given/raft/progress.ts'
import { drawElectionTimeout, everyMember, type RaftState } from '#etcd/given/raft/state.ts'
import { lastIndex } from './log.ts'

/** The last entry of a log. It is all that is needed to compare how up to date two logs are. */
export interface LogEnd {
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}

/**
 * Whether the log of `candidate` is at least as up to date as the log of `voter`. The log with the higher last term is
 * more up to date. If the last terms are equal, the longer log is. Two equal logs are up to date with each other. Raft
 * §5.4.1.
 *
 * @lab 1.1 Compare how up to date two logs are
 */
export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  throw new NotImplemented(
    '1.1',
    'isUpToDate',
    'Compare how up to date two logs are',
    'labs/01-etcd-raft/src/raft/election.ts',
  )
}

/** What a member must know about itself to answer a vote request. */
export interface Voter extends LogEnd {
  readonly term: number
  /** Who has got our vote in `term`. */
  readonly votedFor: MemberId | null
}

/**
 * Whether to grant the vote. Every member decides alone, with this function. Two things must never happen: that two
 * candidates win the same term, and that the winner lacks a committed entry. A term that is older than ours is over,
 * and gets no vote. In all other cases, say yes whenever it is safe: a cluster without a leader stands still.
 *
 * Example: b asks in term 4, and we say yes. The answer is lost, and b asks again. Then c asks in term 4, and later in
 * term 5. Only one of these four requests must be refused, if all logs are equal. Raft §5.2, §5.4.1.
 *
 * @lab 1.1 Grant or refuse a vote
 */
export function decideVote(voter: Voter, request: Pick<VoteRequest, 'from' | 'term' | keyof LogEnd>): boolean {
  throw new NotImplemented('1.1', 'decideVote', 'Grant or refuse a vote', 'labs/01-etcd-raft/src/raft/election.ts')
}

/**
 * The result of an election so far: `won` with votes from a majority of all voters (not only of those that have
 * answered), `lost` when so many have refused that a majority is no longer possible, otherwise `pending`. Raft §5.2.
 *
 * @lab 1.1 Count the votes
 */
export function tallyVotes(
  votes: Readonly<Record<MemberId, boolean>>,
  voters: readonly MemberId[],
): 'won' | 'lost' | 'pending' {
  throw new NotImplemented('1.1', 'tallyVotes', 'Count the votes', 'labs/01-etcd-raft/src/raft/election.ts')
}

/**
 * Becomes a follower in `term`, which is ours or a newer one. `leader` is null while it is not known. Every change of
 * role needs `resetRole`. Afterwards, `decideVote` must still see the correct term and vote of this member. Raft §5.1.
 *
 * Example: a is a candidate in term 4, hears that b has won, and becomes a follower. Then a late request of c for term
 * 4 arrives. In another run, a becomes a follower because it hears of term 5, and c asks in term 5.
 *
 * @lab 1.1 Become a follower
 */
export function becomeFollower(raft: RaftState, term: number, leader: MemberId | null): void {
  throw new NotImplemented('1.1', 'becomeFollower', 'Become a follower', 'labs/01-etcd-raft/src/raft/election.ts')
}

/**
 * Becomes a candidate in the next term, in which nobody leads yet. A candidate votes for itself, and that vote counts
 * and is binding like any other. Given code then asks the others, adds their answers to `votes`, and calls
 * `tallyVotes`. Raft §5.2.
 *
 * @lab 1.1 Become a candidate
 */
export function becomeCandidate(raft: RaftState): void {
  throw new NotImplemented('1.1', 'becomeCandidate', 'Become a candidate', 'labs/01-etcd-raft/src/raft/election.ts')
}

/**
 * Becomes the leader. Every member that receives the log gets a `progress` of its own, for step 1.2. Its `nextIndex` is
 * a guess: a new leader assumes that everybody has its whole log. Its `matchIndex` is a fact: 0 for the others, and for
 * ourselves the last entry on our disk. Raft figure 2, "Volatile state on leaders".
 *
 * @written 1.1 Become the leader
 */
export function becomeLeader(raft: RaftState): void {
  raft.role = 'leader'
  raft.leader = raft.id
  resetRole(raft)
  const nextIndex = lastIndex(raft.log) + 1
  for (const id of everyMember(raft)) raft.progress[id] = freshProgress(nextIndex)
  raft.progress[raft.id]!.matchIndex = raft.stableIndex
}

/**
 * Every change of role needs this: it clears everything that belongs to a role, and starts a new election timeout.
 * Upstream calls it `reset`.
 */
export function resetRole(raft: RaftState): void {
  raft.votes = {}
  raft.progress = {}
  raft.pendingReads = []
  raft.earlyReads = []
  raft.readRound = 0
  raft.mustAnnounce = false
  raft.progressChanged = false
  raft.leaderTicks = 0
  raft.heardAt = {}
  raft.leaseRounds = []
  raft.transferee = null
  raft.transferElapsed = 0
  raft.hasSentTimeoutNow = false
  raft.heartbeatElapsed = 0
  raft.electionElapsed = 0
  raft.electionTimeout = drawElectionTimeout(raft)
}

/**
 * One tick has passed without a message from the leader. After `electionTimeout` ticks, an election starts. Raft §5.2.
 *
 * @written 1.1 Start an election after a timeout
 */
export function tickElection(raft: RaftState): void {
  raft.electionElapsed += 1
  if (raft.electionElapsed >= raft.electionTimeout) campaign(raft)
}

/** Asks for an election. `Raft.tick` starts it right afterwards and sends the vote requests (`given/raft/stand-for-election.ts`). */
export function campaign(raft: RaftState): void {
  raft.mustCampaign = true
}

/**
 * Answers every vote request with a `VoteResponse`. The request is of our own term: given code refuses older ones, and
 * for a newer one it has already called `becomeFollower`. More requests may follow.
 *
 * Setting `electionElapsed` to 0 puts off our own election by a whole timeout. If we grant the vote, the candidate must
 * get this time to win. But no candidate may keep the cluster without a leader.
 *
 * Example: only a and b are running, and a has the better log. A request of b arrives one tick before a's timeout is
 * over, in the term that a has already. The cluster needs a leader as soon as possible.
 *
 * @lab 1.1 Answer a vote request
 */
export function handleVoteRequest(raft: RaftState, request: VoteRequest): void {
  throw new NotImplemented(
    '1.1',
    'handleVoteRequest',
    'Answer a vote request',
    'labs/01-etcd-raft/src/raft/election.ts',
  )
}
