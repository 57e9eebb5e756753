/**
 * The members A, B and C of the core's figures. The demo decides which message arrives, and when.
 *
 * They run without the checks of `given/raft/invariants.ts`, which would stop a member before its mistake does harm.
 */
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import { receive } from '#etcd/given/raft/dispatch.ts'
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import { hasWork, noteDone, takeReady } from '#etcd/given/raft/ready.ts'
import { standForElection } from '#etcd/given/raft/stand-for-election.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import { becomeLeader } from '#etcd/raft/election.ts'
import { appendAsLeader } from '#etcd/raft/replication.ts'
import type { Item } from '#testing/demo.ts'

export const IDS = ['A', 'B', 'C']
const MAX_TURNS = 20

interface Situation {
  readonly term?: number
  readonly leader?: MemberId
  /** What follows the committed entry v1, with which all logs begin: `1:x 2:y` is x of term 1, and y of term 2. */
  readonly logs?: Readonly<Record<MemberId, string>>
  readonly messageBytes?: number
  /** More voters, which no message ever reaches. */
  readonly absent?: readonly MemberId[]
}

export class ThreeMembers {
  readonly #members = new Map<MemberId, RaftState>()
  /** For each read that was released, by its context: the last command that it is certain to see. */
  readonly answers = new Map<string, string>()
  /** No message reaches or leaves this member. */
  away: MemberId | undefined

  constructor({ term = 1, leader, logs = {}, messageBytes, absent = [] }: Situation = {}) {
    const voters = [...IDS, ...absent]
    for (const [seed, id] of IDS.entries()) {
      const words = ['1:v1', ...(logs[id]?.split(' ') ?? [])].map((word) => word.split(':'))
      const entries = words.map(([written, data = ''], at) => ({ index: at + 1, term: Number(written), data }))
      const hardState = { term, votedFor: leader ?? null, commitIndex: 1 }
      this.#members.set(id, createRaftState({ id, voters, seed, hardState, entries, messageBytes }))
    }
    if (leader) becomeLeader(this.get(leader))
  }

  get(id: MemberId): RaftState {
    return this.#members.get(id)!
  }

  leads(id: MemberId): boolean {
    return this.get(id).role === 'leader'
  }

  has(id: MemberId, command: string): boolean {
    return this.get(id).log.entries.some(({ data }) => data === command)
  }

  hasCommitted(id: MemberId, command: string): boolean {
    const { log, commitIndex } = this.get(id)
    return log.entries.some(({ data, index }) => data === command && index <= commitIndex)
  }

  /** The logs for a figure, from the index `first` on. A dash is an empty entry. */
  logs(ids: readonly MemberId[] = IDS, first = 1): Record<MemberId, Item[]> {
    const itemsOf = (id: MemberId) => {
      const entries = this.get(id).log.entries.slice(first - 1)
      return entries.map(({ data, term }) => ({ text: data || '–', note: `t${term}`, off: id === this.away }))
    }
    return Object.fromEntries(ids.map((id) => [id, itemsOf(id)]))
  }

  write(leader: MemberId, command: string): void {
    appendAsLeader(this.get(leader), [command])
  }

  /** Only the messages of the election arrive. A member that was away needs one try to learn the current term. */
  campaign(id: MemberId): boolean {
    for (let tries = 0; tries < 2; tries++) {
      standForElection(this.get(id), false)
      this.settle(({ type }) => type.startsWith('Vote'))
      if (this.leads(id)) return true
    }
    return false
  }

  heartbeat(leader: MemberId, arrives?: (message: Message) => boolean): Message[] {
    this.get(leader).mustAnnounce = true
    return this.settle(arrives)
  }

  deliver(messages: readonly Message[]): void {
    for (const message of messages) receive(this.get(message.to), message)
  }

  /** Lets the members work until they are idle. Returns the messages that `arrives` has held back. */
  settle(arrives: (message: Message) => boolean = () => true): Message[] {
    const held: Message[] = []
    for (let turn = 0; turn < MAX_TURNS; turn++) {
      for (const message of [...this.#members.values()].filter(hasWork).flatMap((raft) => this.#work(raft))) {
        if (message.from === this.away || message.to === this.away || !IDS.includes(message.to)) continue
        if (arrives(message)) this.deliver([message])
        else held.push(message)
      }
    }
    return held
  }

  #work(raft: RaftState): readonly Message[] {
    const ready = takeReady(raft)
    noteDone(raft, ready)
    for (const read of ready.reads) {
      const seen = raft.log.entries.findLast(({ index, data }) => index <= read.index && data !== '')
      this.answers.set(read.context, seen?.data ?? 'nothing')
    }
    return ready.messages
  }
}
