/**
 * The cause of a violation, in a sentence: the earlier event that made it possible.
 *
 * For most mistakes in lab 1, it is one of three: a member voted twice, a member led without a majority, or a leader committed an entry
 * of an older term. Without proof in the trace, there is no cause.
 */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import type { RaftTrace, TraceEvent } from '../raft-trace.ts'
import { clusterAt } from './cluster-at.ts'
import { RULES } from './rules.ts'

export interface TraceCause {
  readonly sentence: string
  /** The time of the first event that belongs to it. */
  readonly fromMs: number
}

export function causeOf(trace: RaftTrace): TraceCause | undefined {
  switch (trace.failure?.rule) {
    case RULES.electionSafety:
    case RULES.oneVote:
      return votedTwice(trace) ?? ledWithoutMajority(trace)
    case RULES.leaderCompleteness:
    case RULES.durability:
    case RULES.stateMachineSafety:
    case RULES.leaderAppendOnly:
    case RULES.logMatching:
      return committedOldEntry(trace) ?? votedTwice(trace) ?? ledWithoutMajority(trace)
    default:
      return undefined
  }
}

interface Vote {
  readonly voter: MemberId
  readonly term: number
  readonly candidate: MemberId
  readonly atMs: number
}

/** Each vote once, from disks and from messages: a faulty member may not write its vote to disk. */
function votesOf({ events }: RaftTrace): Vote[] {
  const votes = events.flatMap((event): Vote[] => {
    if (event.kind === 'persist' && event.votedFor !== null) {
      return [{ voter: event.member, term: event.term, candidate: event.votedFor, atMs: event.atMs }]
    }
    if (event.kind !== 'send' || event.message.type !== 'VoteResponse' || !event.message.granted) return []
    const { from, to, term } = event.message
    return [{ voter: from, term, candidate: to, atMs: event.atMs }]
  })
  const first = new Map<string, Vote>()
  for (const vote of votes) {
    const key = `${vote.voter} ${vote.term} ${vote.candidate}`
    if (!first.has(key)) first.set(key, vote)
  }
  return [...first.values()]
}

/** The newest pair of votes of one member in one term. A pair that elected two leaders comes first. */
function votedTwice(trace: RaftTrace): TraceCause | undefined {
  const votes = votesOf(trace)
  const pairs = votes.flatMap((vote, place) =>
    votes
      .slice(0, place)
      .filter(({ voter, term, candidate }) => {
        return voter === vote.voter && term === vote.term && candidate !== vote.candidate
      })
      .map((before) => ({ before, vote })),
  )
  const leads = ({ candidate, term }: Vote) =>
    trace.events.some((event) => isElection(event) && event.status.id === candidate && event.status.term === term)
  const pair = pairs.findLast(({ before, vote }) => leads(before) && leads(vote)) ?? pairs.at(-1)
  if (!pair) return undefined
  const { before, vote } = pair
  const sentence = `In term ${vote.term}, ${vote.voter} voted for ${before.candidate} at ${before.atMs} ms and for ${vote.candidate} at ${vote.atMs} ms.`
  return { sentence, fromMs: before.atMs }
}

/** The newest leader, if it had too few votes. */
function ledWithoutMajority(trace: RaftTrace): TraceCause | undefined {
  const votes = votesOf(trace)
  const elected = trace.events.findLast(isElection)
  if (!elected) return undefined
  const { id, term, voters } = elected.status
  const own = votes.filter((vote) => vote.candidate === id && vote.term === term && vote.atMs <= elected.atMs)
  const supporters = [...new Set([id, ...own.map(({ voter }) => voter)])].filter((voter) => voters.includes(voter))
  if (supporters.length * 2 > voters.length) return undefined
  const fromMs = own[0]?.atMs ?? elected.atMs
  const sentence = `${id} became leader of term ${term} at ${elected.atMs} ms with ${supporters.length} of ${voters.length} votes (${supporters.join(', ')}). That is no majority.`
  return { sentence, fromMs }
}

function isElection(event: TraceEvent): event is Extract<TraceEvent, { kind: 'state' }> {
  return event.kind === 'state' && event.status.role === 'leader'
}

/** Figure 8 of the paper: a leader commits an entry of an older term because a majority has it. */
function committedOldEntry(trace: RaftTrace): TraceCause | undefined {
  const commits = trace.events.flatMap((event, place) => {
    if (event.kind !== 'send' || event.message.type !== 'AppendRequest') return []
    const { from, term, commitIndex } = event.message
    return [{ place, atMs: event.atMs, leader: from, term, commitIndex }]
  })
  const last = commits.at(-1)
  if (!last) return undefined
  const first = commits.find(({ term, commitIndex }) => term === last.term && commitIndex === last.commitIndex)!
  const members = clusterAt(trace, first.place)
  const entry = (id: MemberId) =>
    members.find((member) => member.id === id)?.disk.entries.find(({ index }) => index === last.commitIndex)
  const entryTerm = entry(last.leader)?.term
  if (entryTerm === undefined || entryTerm >= last.term) return undefined
  const elected = trace.events.find((event) => isElection(event) && event.status.term === last.term)
  const holders = members.filter(({ id }) => entry(id)?.term === entryTerm).map(({ id }) => id)
  const sentence = `At ${first.atMs} ms, ${last.leader} committed entry ${last.commitIndex} because ${holders.join(', ')} have it. But the entry is of term ${entryTerm}, and ${last.leader} leads term ${last.term}.`
  return { sentence, fromMs: elected?.atMs ?? first.atMs }
}
