/** The last inputs of one member, and what it has saved and sent in answer. A report shows them. */
import type { Entry, Message, Ready } from '#etcd/given/raft/messages.ts'
import type { DiskRecord } from '#etcd/given/small/member.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import { seconds } from '#simulation/judge/timeline.ts'

const SHOWN = 10
const SHOWN_OF_CRASH = 5
const MAX_TEXT_LENGTH = 200

interface Call {
  readonly atMs: number
  describe(): string
}

export class CallLog {
  readonly #judge: Judge
  /** Most scenes pass, so a text is made only for a report. */
  readonly #calls: Call[] = []
  /** By member: up to which index it was last known to have the leader's log. */
  readonly #matchIndexes = new Map<string, number>()
  #unsavedRecords = 0
  /** The calls up to the last crash that has lost a record. Its harm shows much later. */
  #lastLoss: readonly Call[] = []

  constructor(judge: Judge) {
    this.#judge = judge
  }

  add(describe: () => string): void {
    this.#calls.push({ atMs: this.#judge.nowMs, describe })
  }

  addCrash(): void {
    const hasLostRecord = this.#unsavedRecords > 0
    this.#unsavedRecords = 0
    this.add(() => (hasLostRecord ? 'crashes before its disk has that record' : 'crashes'))
    if (hasLostRecord) this.#lastLoss = this.#calls.slice(-SHOWN_OF_CRASH)
  }

  addMessage(verb: 'receives' | 'sends', message: Message): void {
    if (!this.#isNews(message)) return
    const { type, from, to, ...fields } = message
    this.add(() => `${verb} ${type} ${verb === 'sends' ? `to ${to}` : `from ${from}`}: ${describeFields(fields)}`)
  }

  addReady({ hardState, entries, committedEntries, reads }: Ready): void {
    if (!hardState && entries.length + committedEntries.length + reads.length === 0) return
    this.add(() => `gets a Ready: ${describeFields({ hardState, entries, committedEntries, reads })}`)
  }

  addRecord({ hardState, entries }: DiskRecord, saved: Promise<void>): void {
    if (!hardState && entries.length === 0) return
    this.add(() => `begins to save ${describeFields({ hardState, entries })}`)
    this.#unsavedRecords++
    void saved.then(() => {
      this.#unsavedRecords--
      this.add(() => 'has that record on its disk')
    })
  }

  lines(untilMs = Number.POSITIVE_INFINITY): string[] {
    const isInTime = ({ atMs }: Call) => atMs <= untilMs
    const last = this.#calls.filter(isInTime).slice(-SHOWN)
    const earlier = this.#lastLoss.filter((call) => isInTime(call) && !last.includes(call))
    return [...earlier.map(lineOf), ...(earlier.length > 0 ? ['        …'] : []), ...last.map(lineOf)]
  }

  /** Heartbeats, their answers and pre-votes repeat all the time. */
  #isNews(message: Message): boolean {
    if (message.type === 'AppendRequest') return message.entries.length > 0
    if (message.type !== 'AppendResponse') return !message.type.startsWith('PreVote')
    if (!message.accepted || this.#matchIndexes.get(message.from) === message.matchIndex) return false
    this.#matchIndexes.set(message.from, message.matchIndex)
    return true
  }
}

function lineOf({ atMs, describe }: Call): string {
  // The first part of a UUID is enough to recognize it.
  const text = describe().replaceAll(/(?<=[0-9a-f]{8})-[0-9a-f-]{27}/g, '…')
  const shown = text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text
  return `${seconds(atMs).padStart(9)}  ${shown}`
}

/** Fields that only Raft needs. */
const LEFT_OUT = ['prevLogIndex', 'prevLogTerm', 'readRound', 'rejectedIndex', 'conflict', 'leadershipTransfer']

function describeFields(fields: object): string {
  return Object.entries(fields)
    .filter(([name, value]) => value !== undefined && value?.length !== 0 && !LEFT_OUT.includes(name))
    .map(([name, value]) => `${name} ${/entries$/i.test(name) ? describeEntries(value) : JSON.stringify(value)}`)
    .join(', ')
}

function describeEntries(entries: readonly Entry[]): string {
  return `[${entries.map(({ index, data }) => `${index}: ${data || '(empty)'}`).join(', ')}]`
}
