/**
 * Steers a run into the situation that a scenario is about, so that no mistake depends on a lucky seed.
 *
 * These functions only lose, delay and repeat messages, and change the speed of clocks, or they make up a message that a
 * right Raft could have sent. So they work with every design.
 */
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import { TICK_MS } from '../../raft/options.ts'
import type { RaftStage } from '../../raft/stage.ts'
import type { Packet } from '../../raft/world.ts'
import { ELECTION_TIMEOUT_MS } from './story.ts'

/** A member with such a clock reaches each term before the others do. */
const FAST_CLOCK = 3
const ELECTION_LIMIT_MS = 50 * ELECTION_TIMEOUT_MS

/** From now on, these messages do not arrive, but are added to the returned list. It replaces the choice before. */
export function holdBack({ cluster }: RaftStage, isHeld: (message: Message) => boolean): Packet[] {
  const held: Packet[] = []
  cluster.intercept = (packet) => isHeld(packet.message) && held.push(packet) > 0
  return held
}

export function holdAll(stage: RaftStage): Packet[] {
  return holdBack(stage, () => true)
}

export function holdNothing({ cluster }: RaftStage): void {
  cluster.intercept = undefined
}

/** Only the messages between these members arrive. */
export function keepOnly(stage: RaftStage, ...ids: readonly MemberId[]): void {
  holdBack(stage, ({ from, to }) => !ids.includes(from) || !ids.includes(to))
}

/** Until the next choice of what is held back, the messages that do arrive are added to the returned list. */
export function overhear({ cluster }: RaftStage): Packet[] {
  const { intercept } = cluster
  const heard: Packet[] = []
  cluster.intercept = (packet) => {
    const isHeld = intercept?.(packet) ?? false
    if (!isHeld) heard.push(packet)
    return isHeld
  }
  return heard
}

export function deliver({ cluster }: RaftStage, packets: readonly Packet[]): void {
  for (const packet of [...packets]) cluster.deliver(packet)
}

/**
 * Lets this member win the next election, and returns before any other has heard of that. Its log must be up to date.
 * Afterwards, all messages are held back.
 */
export function elect(stage: RaftStage, id: MemberId): void {
  const { cluster } = stage
  const { term } = cluster.status(id)!
  const hasWon = () => cluster.status(id)!.role === 'leader' && cluster.status(id)!.term > term
  holdBack(stage, ({ type, from }) => type !== 'VoteResponse' && (type !== 'VoteRequest' || from !== id))
  cluster.setClockSpeed(id, FAST_CLOCK)
  stage.check(stage.waitFor(hasWon, ELECTION_LIMIT_MS), `${id} wins no election, although it is the only candidate.`)
  cluster.setClockSpeed(id, 1)
  holdAll(stage)
}

/** Waits until the member begins its next election, and returns that term. */
export function nextElection(stage: RaftStage, id: MemberId): number {
  const status = () => stage.cluster.status(id)!
  const { term } = status()
  const hasBegun = stage.waitFor(() => status().role === 'candidate' && status().term > term, ELECTION_LIMIT_MS)
  stage.check(hasBegun, `${id} hears nobody, and begins no election.`)
  return status().term
}

/** The messages arrive again and again, for longer than any election timeout. */
export function repeat(stage: RaftStage, packets: readonly Packet[]): void {
  for (let ms = 0; ms < 3 * ELECTION_TIMEOUT_MS; ms += 3 * TICK_MS) {
    deliver(stage, packets)
    stage.cluster.run(3 * TICK_MS)
  }
}

type Envelope = Pick<Message, 'from' | 'to' | 'term'>

/** By default, the candidate's log is as up to date as any in its term. */
export function voteRequest(envelope: Envelope, log = { lastLogIndex: 1_000, lastLogTerm: envelope.term }): Packet {
  return { message: { type: 'VoteRequest', ...envelope, ...log, leadershipTransfer: false } }
}

export function voteResponse(envelope: Envelope, granted: boolean): Packet {
  return { message: { type: 'VoteResponse', ...envelope, granted } }
}

export function heartbeat(envelope: Envelope): Packet {
  const fields = { prevLogIndex: 0, prevLogTerm: 0, entries: [], commitIndex: 0, readRound: 0 }
  return { message: { type: 'AppendRequest', ...envelope, ...fields } }
}

/** Without `matchIndex`, it is a refusal. */
export function appendResponse(envelope: Envelope, matchIndex?: number): Packet {
  const unused = { rejectedIndex: 0, conflict: { index: 0, term: 0 }, readRound: 0 }
  const result = { accepted: matchIndex !== undefined, matchIndex: matchIndex ?? 0 }
  return { message: { type: 'AppendResponse', ...envelope, ...result, ...unused } }
}

/** Its snapshot covers the committed entries up to this index. */
export function installSnapshot({ cluster, ids }: RaftStage, envelope: Envelope, index: number): Packet {
  const covered = cluster.judge.committed.slice(0, index)
  const metadata = { index, term: covered.at(-1)!.term, voters: ids, learners: [] }
  const content = covered.map(({ data }) => data).filter((data) => data !== '')
  return { message: { type: 'InstallSnapshot', ...envelope, snapshot: metadata }, content: { metadata, content } }
}

/** Each member but the leader asks all others for their votes in the leader's term. */
export function rivalRequests(stage: RaftStage, leader: MemberId, term: number): Packet[] {
  return stage.others(leader).flatMap((from) => stage.others(from).map((to) => voteRequest({ from, to, term })))
}
