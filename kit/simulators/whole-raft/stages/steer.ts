/**
 * Steers a run into the situation that a scenario is about, so that no mistake depends on a lucky seed.
 *
 * These functions only lose, delay and repeat messages, change the speed of clocks and choose the moment of a snapshot, or
 * they make up a message that a right Raft could have sent. So they work with every design.
 */
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import type { StoredSnapshot } from '../../raft/disk.ts'
import { TICK_MS } from '../../raft/options.ts'
import type { RaftStage } from '../../raft/stage.ts'
import type { Packet } from '../../raft/world.ts'
import { commit, ELECTION_TIMEOUT_MS, proposeMany, settledLeader } from './story.ts'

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

/** Afterwards, all messages are held back. Those that are still on their way get lost, or they could repair its log. */
export function reconnectSilently(stage: RaftStage, id: MemberId): void {
  holdAll(stage)
  stage.cluster.run(TICK_MS)
  stage.reconnect(id)
}

/** From now on, each message takes this long. */
export function delayAll({ cluster }: RaftStage, delayMs: number): void {
  cluster.intercept = (packet) => {
    cluster.plan(delayMs, () => cluster.deliver(packet))
    return true
  }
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

/** The ticks of a clock are uneven. This gives a member one more at once, so that a scenario can count them. */
export function tickNow({ cluster }: RaftStage, id: MemberId): void {
  cluster.watched(() => cluster.members.get(id)!.input((core) => core.tick()))
}

/** Makes a member the follower of b, in a term of which no other member has heard. */
export function follow(stage: RaftStage, id: MemberId): void {
  deliver(stage, [heartbeat({ from: 'b', to: id, term: nextElection(stage, id) + 1 })])
}

/**
 * Leaves a former leader with ten entries that were never committed, where its successor has committed others. Both logs
 * are equal up to `sharedIndex`. Afterwards, all messages are held back.
 */
export function splitLogs(stage: RaftStage) {
  const { cluster } = stage
  commit(stage, 'first')
  commit(stage, 'second')
  const sharedIndex = cluster.judge.committed.length
  const old = settledLeader(stage)
  stage.disconnect(old)
  proposeMany(stage, old, 'lost', 10)
  proposeMany(stage, settledLeader(stage), 'kept', 5)
  commit(stage, 'committed')
  reconnectSilently(stage, old)
  // The former leader has begun elections, so the successor needs a later term than that.
  const successor = stage.others(old)[0]!
  elect(stage, successor)
  const toOld = { from: successor, to: old, term: cluster.status(successor)!.term }
  return { old, sharedIndex, toOld }
}

/**
 * Candidates with shorter, longer, older and newer logs ask b for its vote, each in a new term, and each twice. Then an
 * outdated one asks again and again. At last, a candidate with only the committed entries asks a, which has one more.
 */
export function askWithEachLog(stage: RaftStage): void {
  commit(stage, 'first')
  elect(stage, 'a')
  holdNothing(stage)
  commit(stage, 'second')
  holdAll(stage)
  stage.propose('a', 'alone')
  const { index, term } = stage.cluster.judge.committed.at(-1)!
  const request = (lastLogIndex: number, lastLogTerm: number) =>
    voteRequest({ from: 'c', to: 'b', term: nextElection(stage, 'b') + 1 }, { lastLogIndex, lastLogTerm })
  for (const termStep of [-1, 0, 1]) {
    for (const indexStep of [-1, 0, 1]) {
      const packet = request(index + indexStep, term + termStep)
      deliver(stage, [packet, packet])
    }
  }
  repeat(stage, [request(index - 1, term)])
  const toA = { from: 'c', to: 'a', term: nextElection(stage, 'a') + 1 }
  deliver(stage, [voteRequest(toA, { lastLogIndex: index, lastLogTerm: term })])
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

export function heartbeat(envelope: Envelope, previous = { prevLogIndex: 0, prevLogTerm: 0 }): Packet {
  const fields = { ...previous, entries: [], commitIndex: 0, readRound: 0 }
  return { message: { type: 'AppendRequest', ...envelope, ...fields } }
}

/** It has `count` of the committed entries, and the commit index of its sender. */
export function appendRequest({ cluster }: RaftStage, envelope: Envelope, prevLogIndex: number, count: number): Packet {
  const { committed } = cluster.judge
  const prevLogTerm = committed[prevLogIndex - 1]?.term ?? 0
  const entries = committed.slice(prevLogIndex, prevLogIndex + count)
  const { commitIndex } = cluster.status(envelope.from)!
  return {
    message: { type: 'AppendRequest', ...envelope, prevLogIndex, prevLogTerm, entries, commitIndex, readRound: 0 },
  }
}

/** Without `matchIndex`, it is a refusal. */
export function appendResponse(envelope: Envelope, matchIndex?: number): Packet {
  const unused = { rejectedIndex: 0, conflict: { index: 0, term: 0 }, readRound: 0 }
  const result = { accepted: matchIndex !== undefined, matchIndex: matchIndex ?? 0 }
  return { message: { type: 'AppendResponse', ...envelope, ...result, ...unused } }
}

/** Its snapshot covers the committed entries up to this index. */
export function installSnapshot(stage: RaftStage, envelope: Envelope, index: number): Packet {
  const content = snapshotAt(stage, index)
  return { message: { type: 'InstallSnapshot', ...envelope, snapshot: content.metadata }, content }
}

/** The host of this member saves a snapshot now. The member must have applied the entries up to this index. */
export function compact(stage: RaftStage, id: MemberId, index: number): void {
  const { cluster } = stage
  const member = cluster.members.get(id)!
  const snapshot = snapshotAt(stage, index)
  member.disk.compact(snapshot, index)
  const { term, votedFor } = member.disk.hardState!
  const log = { from: index + 1, entries: member.disk.entriesAfter(index), snapshot: snapshot.metadata }
  cluster.recorder.note({ kind: 'persist', member: id, term, votedFor, ...log })
  cluster.watched(() => member.input((core) => core.compact(snapshot.metadata, index)))
}

function snapshotAt({ cluster, ids }: RaftStage, index: number): StoredSnapshot {
  const covered = cluster.judge.committed.slice(0, index)
  const metadata = { index, term: covered.at(-1)!.term, voters: ids, learners: [] }
  return { metadata, content: covered.map(({ data }) => data).filter((data) => data !== '') }
}

/** Each member but the leader asks all others for their votes in the leader's term. */
export function rivalRequests(stage: RaftStage, leader: MemberId, term: number): Packet[] {
  return stage.others(leader).flatMap((from) => stage.others(from).map((to) => voteRequest({ from, to, term })))
}
