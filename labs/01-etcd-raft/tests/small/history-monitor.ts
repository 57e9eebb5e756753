/**
 * Checks that one history explains all that the clients of the random stage are told.
 *
 * The history is what the members report to a watch of all keys. Such a watch can lag behind the answers, so an answer is
 * judged as soon as the history has come far enough.
 *
 * Source: Herlihy and Wing, "Linearizability".
 */
import type { Change, KeyValue, Listing, Outcome } from '#kit/contracts/small-store.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import { describeChange, describeItems, type EtcdWorld, type Request, type Watch } from './world.ts'

interface Sent<Answer> {
  readonly request: Request<Answer>
  readonly sentMs: number
  /** The newest revision that was confirmed when the request was sent. */
  readonly knownRevision: number
}

interface Write extends Sent<Outcome> {
  readonly key: string
  readonly modRevision: number
  readonly value: string | undefined
}

interface Read extends Sent<Listing> {
  readonly prefix: string
}

export interface JudgedWatch {
  readonly watch: Watch
  readonly member: string
  readonly prefix: string
  /** Of its last change that was judged, or else the one after which it has begun. */
  revision: number
  judgedCount: number
  /** How many changes it had reported when it was stopped. */
  finalCount?: number
}

export class HistoryMonitor {
  readonly history: Change[] = []
  /** The watches that are open, or have changes that are not judged yet. */
  readonly watches = new Set<JudgedWatch>()
  readonly #world: EtcdWorld
  readonly #writes: Write[] = []
  readonly #unjudgedWrites = new Set<Write>()
  readonly #unjudgedReads = new Set<Read>()
  #judgedNews = -1

  constructor(world: EtcdWorld) {
    this.#world = world
  }

  get lastRevision(): number {
    return this.history.at(-1)?.revision ?? 0
  }

  get confirmedRevision(): number {
    return Math.max(0, ...this.#writes.map(revisionOf))
  }

  /** It is 0 if the key does not exist. */
  modRevisionOf(key: string, atRevision = this.lastRevision): number {
    const change = this.history.findLast((each) => each.key === key && each.revision <= atRevision)
    return change?.value === undefined ? 0 : change.revision
  }

  write(member: string, key: string, modRevision: number, value: string | undefined): Request<Outcome> {
    const moment = { sentMs: this.#world.elapsedMs, knownRevision: this.confirmedRevision }
    const request = this.#world.sendWrite(member, key, modRevision, value)
    const write = { ...moment, request, key, modRevision, value }
    this.#writes.push(write)
    this.#unjudgedWrites.add(write)
    return request
  }

  list(member: string, prefix: string): Request<Listing> {
    const moment = { sentMs: this.#world.elapsedMs, knownRevision: this.confirmedRevision }
    const request = this.#world.sendList(member, prefix)
    this.#unjudgedReads.add({ ...moment, request, prefix })
    return request
  }

  watch(member: string, prefix: string, revision: number): JudgedWatch {
    // After each restart, a watch from the beginning would fill the timeline.
    const watch = this.#world.watch(member, prefix, revision, { isQuiet: revision === 0 })
    const judged = { watch, member, prefix, revision, judgedCount: 0 }
    this.watches.add(judged)
    return judged
  }

  /** The change of the history that the watch must report next. */
  nextChangeOf({ prefix, revision }: JudgedWatch): Change | undefined {
    return this.history.find((change) => change.revision > revision && change.key.startsWith(prefix))
  }

  /** For `judge.always`. */
  check(): Finding | undefined {
    if (this.#judgedNews === this.#world.news) return undefined
    this.#judgedNews = this.#world.news
    // These watches come first, because they extend the history.
    const watches = [...this.watches].toSorted((a, b) => Number(isWhole(b)) - Number(isWhole(a)))
    return (
      firstOf(watches, (watch) => this.#problemOfWatch(watch)) ??
      firstOf(this.#unjudgedReads, (read) => this.#problemOfRead(read)) ??
      firstOf(this.#unjudgedWrites, (write) => this.#problemOfWrite(write)) ??
      this.#problemOfHistory()
    )
  }

  #problemOfWatch(judged: JudgedWatch): Finding | undefined {
    const { id, text, changes } = judged.watch
    for (const change of changes.slice(judged.judgedCount)) {
      const problem = (rest: string) => about(id, `${text} has reported ${describeChange(change)}. ${rest}`)
      if (judged.judgedCount === judged.finalCount) return problem('The watch was stopped before.')
      if (change.revision <= judged.revision) return problem(`It must go on after revision ${judged.revision}.`)
      if (!this.nextChangeOf(judged) && change.revision > this.lastRevision) {
        if (!isWhole(judged)) return undefined
        this.history.push(change)
      }
      const next = this.nextChangeOf(judged)
      if (!next) return problem('The history has no such change.')
      if (describeChange(change) !== describeChange(next)) return problem(`Another watch had ${describeChange(next)}.`)
      judged.revision = change.revision
      judged.judgedCount++
    }
    return undefined
  }

  #problemOfRead(read: Read): Finding | undefined {
    const { request, prefix, knownRevision } = read
    if (request.state === 'failed') this.#unjudgedReads.delete(read)
    if (!request.answer) return undefined
    const { revision, items } = request.answer
    const got = describeItems(items)
    const problem = (rest: string) =>
      about(request.id, `${request.text} has answered ${got} at revision ${revision}. ${rest}`)
    if (revision < knownRevision) return problem(`Before it began, revision ${knownRevision} was confirmed.`)
    if (revision > this.lastRevision) return undefined
    this.#unjudgedReads.delete(read)
    const wanted = describeItems(this.#itemsAt(revision).filter(({ key }) => key.startsWith(prefix)))
    return got === wanted ? undefined : problem(`The history has ${wanted} there.`)
  }

  #problemOfWrite(write: Write): Finding | undefined {
    const { request, knownRevision } = write
    if (request.state === 'failed') this.#unjudgedWrites.delete(write)
    if (!request.answer) return undefined
    if (!request.answer.succeeded) return this.#problemOfRefusal(write)
    const { revision } = request.answer
    const problem = (rest: string) =>
      about(request.id, `${request.text} was confirmed with revision ${revision}. ${rest}`)
    if (revision <= knownRevision) return problem(`Before it began, revision ${knownRevision} was confirmed.`)
    const rival = this.#writes.find((other) => other !== write && revisionOf(other) === revision)
    if (rival) return problem(`So was ${rival.request.text}.`)
    if (revision > this.lastRevision) return undefined
    this.#unjudgedWrites.delete(write)
    const change = this.history.find((each) => each.revision === revision)
    if (!change) return problem('The history does not have this revision.')
    return this.#canCause(write, change) ? undefined : problem(`The history has ${this.#describeInFull(change)}.`)
  }

  /** The key must have had another revision at some moment between the request and its answer. */
  #problemOfRefusal(write: Write): Finding | undefined {
    const { request, key, modRevision, knownRevision } = write
    const isLater = ({ sentMs }: Write) => sentMs > request.endedAtMs!
    const isInHistory = (other: Write) => revisionOf(other) > 0 && revisionOf(other) <= this.lastRevision
    if (!this.#writes.some((other) => isLater(other) && isInHistory(other))) return undefined
    this.#unjudgedWrites.delete(write)
    if (this.modRevisionOf(key, knownRevision) !== modRevision) return undefined
    const next = this.history.find((change) => change.key === key && change.revision > knownRevision)
    if (next && this.#writes.some((other) => !isLater(other) && this.#canCause(other, next))) return undefined
    const truth = modRevision === 0 ? 'did not exist' : 'had this revision'
    return about(request.id, `${request.text} has not succeeded, although the key ${truth} all the time.`)
  }

  /** Each change needs a write of its own. One that has failed may take effect at any later time. */
  #problemOfHistory(): Finding | undefined {
    const confirmed = new Set(this.#writes.map(revisionOf))
    const unused = new Set(this.#writes.filter(({ request }) => !request.answer))
    const values = new Map<string, string | undefined>()
    for (const change of this.history) {
      if (change.previous !== values.get(change.key)) {
        return `The history has ${describeChange(change)}, but the key had another value before.`
      }
      values.set(change.key, change.value)
      if (confirmed.has(change.revision)) continue
      const cause = unused.values().find((write) => this.#canCause(write, change))
      if (cause) {
        unused.delete(cause)
        continue
      }
      const fitting = this.#writes.findLast((write) => this.#canCause(write, change))
      return `The history has ${this.#describeInFull(change)}. ${whyNotCausedBy(fitting)}`
    }
    return undefined
  }

  #canCause({ key, value, modRevision }: Write, change: Change): boolean {
    return key === change.key && value === change.value && modRevision === this.modRevisionOf(key, change.revision - 1)
  }

  #describeInFull(change: Change): string {
    return `${describeChange(change)}, when the key had the modRevision ${this.modRevisionOf(change.key, change.revision - 1)}`
  }

  #itemsAt(until: number): KeyValue[] {
    const keys = new Map<string, KeyValue>()
    for (const { key, value, revision } of this.history.filter(({ revision }) => revision <= until)) {
      if (value === undefined) keys.delete(key)
      else keys.set(key, { key, value, modRevision: revision })
    }
    return [...keys.values()]
  }
}

/** It is 0 for a write that is not confirmed. */
function revisionOf({ request: { answer } }: Write): number {
  return answer?.succeeded ? answer.revision : 0
}

function whyNotCausedBy(write: Write | undefined): string {
  if (!write) return 'No client has asked for that.'
  const { text, answer } = write.request
  if (answer?.succeeded === false) return `But ${text} was answered with "not succeeded".`
  return `But ${text} has already taken effect at another revision.`
}

function isWhole({ prefix }: JudgedWatch): boolean {
  return prefix === ''
}

function firstOf<Item>(items: Iterable<Item>, problemOf: (item: Item) => Finding | undefined): Finding | undefined {
  return Iterator.from(items).map(problemOf).find(Boolean)
}
