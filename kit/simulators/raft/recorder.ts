/**
 * Records the events of a simulation for a trace.
 *
 * With all events, a trace can be read from the beginning. Thousands of runs keep only the last few hundred events, which costs almost no
 * time. A seed always gives the same run, so a failed one is repeated with all events.
 */
import type { MemberId, RaftStatus } from '#etcd/given/raft/messages.ts'
import type { RaftTrace, TraceEvent, TraceFailure } from '../raft-trace.ts'
import { messagesOf, sentenceOf } from './sentences.ts'

/** An event without its time. */
export type TraceDraft = TraceEvent extends infer One ? (One extends TraceEvent ? Omit<One, 'atMs'> : never) : never

/** Enough for the report of a failure. */
export const LAST_FEW = 200

export class TraceRecorder {
  #events: TraceEvent[] = []
  readonly #keep: number
  readonly #nowMs: () => number
  readonly #known = new Map<MemberId, RaftStatus>()
  #failure: TraceFailure | undefined
  #messages = 0

  /** @param keep how many events; `Infinity` for all */
  constructor(keep: number, nowMs: () => number) {
    this.#keep = keep
    this.#nowMs = nowMs
  }

  get events(): readonly TraceEvent[] {
    return this.#events
  }

  get failure(): TraceFailure | undefined {
    return this.#failure
  }

  /** Adds the time to `draft` and keeps the object: copies would take a tenth of the time of a run. */
  note(draft: TraceDraft): void {
    this.#events.push(Object.assign(draft, { atMs: this.#nowMs() }) as TraceEvent)
    if (this.#events.length > 2 * this.#keep) this.#events = this.#events.slice(-this.#keep)
  }

  /** Records the state of a member if it has changed. */
  noteState(status: RaftStatus): void {
    const known = this.#known.get(status.id)
    if (known && isSame(known, status)) return
    this.#known.set(status.id, status)
    this.note({ kind: 'state', member: status.id, status })
  }

  /** The state of a stopped member is unknown. */
  forget(id: MemberId): void {
    this.#known.delete(id)
  }

  /** The id of the next message. */
  nextMessage(): number {
    return ++this.#messages
  }

  /** The last event broke `rule`. Only the first failure counts. */
  fail(rule: string, message: string): void {
    this.#failure ??= { event: Math.max(0, this.#events.length - 1), rule, message }
  }

  /** The last events, a line each. */
  lastLines(count: number): string[] {
    const messages = messagesOf({ events: this.#events })
    const roles = new Map<MemberId, string>()
    const lines: string[] = []
    for (const event of this.#events.slice(-20 * count)) {
      if (event.kind === 'send' || event.kind === 'persist' || event.kind === 'apply') continue
      if (event.kind === 'state') {
        const before = roles.get(event.member)
        const now = `${event.status.role} ${event.status.term}`
        roles.set(event.member, now)
        if (before === undefined || before === now) continue
      }
      lines.push(`${String(event.atMs).padStart(6)} ms  ${sentenceOf(event, messages)}`)
    }
    return lines.slice(-count)
  }

  trace(about: Pick<RaftTrace, 'title' | 'seed' | 'replay' | 'members'>): RaftTrace {
    return { ...about, events: this.#events, failure: this.#failure }
  }
}

function isSame(one: RaftStatus, other: RaftStatus): boolean {
  return (
    one.role === other.role &&
    one.term === other.term &&
    one.leader === other.leader &&
    one.commitIndex === other.commitIndex &&
    one.appliedIndex === other.appliedIndex &&
    one.lastIndex === other.lastIndex &&
    one.compactedIndex === other.compactedIndex &&
    isSameList(one.voters, other.voters) &&
    isSameList(one.learners, other.learners)
  )
}

function isSameList(one: readonly MemberId[], other: readonly MemberId[]): boolean {
  return one === other || one.join() === other.join()
}
