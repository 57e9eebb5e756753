/**
 * Three members that run your code, and their clients. The judge sees what a client, a disk and a network see, and
 * nothing else.
 */

import { type Member, TICK_MS } from '#etcd/given/small/member.ts'
import type { Change, Listing, Outcome, Store } from '#kit/contracts/small-store.ts'
import { frozenCopy } from '#kit/frozen-copy.ts'
import { EventLoop } from '#simulation/event-loop.ts'
import { about, type FullFinding } from '#simulation/judge/finding.ts'
import type { Judge, SimulatedTime } from '#simulation/judge/judge.ts'
import { Process } from '#simulation/process.ts'
import { MEMBERS, Members } from '#simulation/small/members.ts'
import { RaftMonitor } from './raft-monitor.ts'
import { Recording } from './recording.ts'

export type StartMember = (member: Member) => Store

export type Call =
  | { readonly prefix: string }
  | { readonly key: string; readonly modRevision: number; readonly value: string | undefined }

export interface Request<Answer> {
  /** For the picture. */
  readonly id: string
  readonly member: string
  readonly call: Call
  /** `etcd-2: list("/pods/")` */
  readonly text: string
  state: 'waiting' | 'answered' | 'failed'
  answer?: Answer
  error?: string
  /** How long the client has waited for the answer or the error. */
  tookMs?: number
  endedAtMs?: number
  /** Resolves at the answer or the error. */
  readonly ended: Promise<void>
}

export interface Watch {
  readonly id: string
  readonly text: string
  readonly changes: Change[]
  stop(): void
}

/** In the picture, all members together. */
export const CLUSTER = 'cluster'
/** Each request ends within five seconds. A member may notice that they are over only with one of the next ticks. */
export const DEADLINE_MS = 5_000 + 2 * TICK_MS
/** A member may give up on a request after this time. No scene needs an answer that takes longer. */
export const MIN_TIMEOUT_MS = 1_000

export class EtcdWorld implements SimulatedTime {
  readonly judge: Judge
  readonly loop = new EventLoop()
  readonly members: Members
  readonly monitor: RaftMonitor
  /** No message reaches or leaves these members. */
  readonly cutOff = new Set<string>()
  readonly requests: Request<unknown>[] = []
  readonly watches: Watch[] = []
  /** By member: how wrong its clock is, from its next start on. */
  readonly clockOffsetMs = new Map<string, number>()
  /** Counts the requests that have ended, and the changes that watches have reported. */
  news = 0
  /** There is one only while a lesson draws the scene. */
  readonly recording: Recording | undefined
  readonly #startMember: StartMember
  readonly #running = new Map<string, { readonly process: Process; readonly store: Store }>()

  constructor(judge: Judge, startMember: StartMember, voters: readonly string[] = MEMBERS) {
    this.judge = judge
    this.#startMember = startMember
    this.members = new Members(this.loop, judge.seed, voters)
    this.monitor = new RaftMonitor(judge, this.members)
    this.recording = judge.onMoment && new Recording(judge, this.members)
    const { delayOf } = this.members
    this.members.delayOf = (message) =>
      this.cutOff.has(message.from) || this.cutOff.has(message.to) ? undefined : delayOf(message)
    judge.follow(this)
    judge.describeMoment = (finding) => this.#describeMoment(finding)
  }

  get elapsedMs(): number {
    return this.loop.elapsedMs
  }

  runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    return this.loop.run(timeoutMs, isDone)
  }

  /** Each message about one member begins with its name, or with one of its requests or watches. */
  #describeMoment({ message, about }: FullFinding): string[] {
    const name = /^(?:After [\d.]+ seconds: )?(etcd-\d)/.exec(message)?.[1]
    const request = this.requests.find(({ id }) => id === about?.id)
    const lines = name && this.monitor.logs.get(name)?.lines(request?.endedAtMs)
    return lines ? [[`The last calls of ${name}, without ticks and heartbeats:`, ...lines].join('\n')] : []
  }

  get running(): string[] {
    return MEMBERS.filter((name) => this.#running.has(name))
  }

  processOf(name: string): Process | undefined {
    return this.#running.get(name)?.process
  }

  /** Another world with the same code and the same seed. From now on, the judge follows that one. */
  createTwin(): EtcdWorld {
    return new EtcdWorld(this.judge, this.#startMember, this.members.voters)
  }

  start(...names: readonly string[]): void {
    for (const name of names) {
      const process = new Process(this.loop, this.judge.log, (error) => this.judge.reportUncaught(error))
      process.onEnd(() => this.monitor.logs.get(name)!.addCrash())
      const handed = this.members.handTo(name, process)
      const offsetMs = this.clockOffsetMs.get(name) ?? 0
      const clock = { ...handed.clock, now: () => handed.clock.now() + offsetMs }
      const member = this.monitor.observe(name, { ...handed, clock })
      const start = (seams: Member) => this.judge.start(this.#startMember, seams)
      const store = this.recording ? this.recording.start(name, member, start) : start(member)
      this.#running.set(name, { process, store })
    }
  }

  crash(...names: readonly string[]): void {
    for (const name of names) {
      this.#running.get(name)?.process.kill()
      this.#running.delete(name)
    }
  }

  /** Waits until all members that can be reached follow one of them. */
  async elect(): Promise<{ readonly leader: string; readonly followers: readonly string[] }> {
    const reached = () => [...this.members.raftStatus().values()].filter(({ id }) => !this.cutOff.has(id))
    const leaderOf = () => reached().find(({ id }) => reached().every(({ leader }) => leader === id))?.id
    await this.judge.eventually(
      () => (leaderOf() ? undefined : about(CLUSTER, `there is no leader. ${this.monitor.summary()}`)),
      15_000,
    )
    const leader = leaderOf()!
    return { leader, followers: reached().flatMap(({ id }) => (id === leader ? [] : [id])) }
  }

  /** Sends the request, and does not wait. */
  sendWrite(name: string, key: string, modRevision: number, value: string | undefined): Request<Outcome> {
    const call = { key, modRevision, value }
    return this.#send(name, call, (store) => store.compareAndPut(key, modRevision, value), describeOutcome)
  }

  sendList(name: string, prefix: string): Request<Listing> {
    return this.#send(name, { prefix }, (store) => store.list(prefix), describeListing)
  }

  /** @param predicate the message, without the request at its beginning */
  failFor({ id, text }: Pick<Watch, 'id' | 'text'>, predicate: string): never {
    return this.judge.fail(about(id, `${text} ${predicate}`))
  }

  /** Waits until the request has an answer or an error. */
  async end(request: Request<unknown>): Promise<void> {
    const problem = about(request.id, `${request.text} has neither an answer nor an error. ${this.monitor.summary()}`)
    await this.judge.eventually(() => (request.state === 'waiting' ? problem : undefined), DEADLINE_MS)
  }

  /** The answer to a request that must not fail. */
  async answerTo<Answer>(request: Request<Answer>): Promise<Answer> {
    await this.end(request)
    if (request.state === 'answered') return request.answer!
    const { error, tookMs = 0 } = request
    if (this.members.voters.length === 1) this.failFor(request, `has failed with "${error}".`)
    const isImpatient = tookMs > 0 && tookMs < MIN_TIMEOUT_MS
    return this.failFor(
      request,
      `has failed after ${tookMs} ms with "${error}", although this member can reach a leader. ` +
        (isImpatient ? 'Give Raft at least a second to answer.' : this.monitor.summary()),
    )
  }

  /** A write that must succeed. Returns its revision. */
  async write(name: string, key: string, modRevision: number, value: string | undefined): Promise<number> {
    const truth = modRevision === 0 ? 'the key does not exist' : `its last change has revision ${modRevision}`
    return this.revisionOf(this.sendWrite(name, key, modRevision, value), truth)
  }

  /** @param why is the reason that the write must succeed */
  async revisionOf(request: Request<Outcome>, why: string): Promise<number> {
    const outcome = await this.answerTo(request)
    if (outcome.succeeded) return outcome.revision
    return this.failFor(request, `has not succeeded, although ${why}.`)
  }

  /** A quiet watch leaves the timeline alone. */
  watch(name: string, prefix: string, revision: number, { isQuiet = false } = {}): Watch {
    const text = `${name}: watch(${show(prefix)}, ${revision})`
    const id = `watch ${this.watches.length}`
    const changes: Change[] = []
    if (!isQuiet) this.judge.record(text)
    const stop = this.#running.get(name)!.store.watch(prefix, revision, (reported) => {
      const change = frozenCopy(reported)
      if (!Number.isInteger(change?.revision)) {
        const message = `${text} has reported ${show(change)}. The type Change says what it must report.`
        return this.judge.report(about(id, message))
      }
      changes.push(change)
      this.news++
      if (!isQuiet) this.judge.record(`${text} reports ${describeChange(change)}`)
    })
    if (typeof stop !== 'function') this.judge.fail(`${text} must return a function that stops it.`)
    const watch = { id, text, changes, stop }
    this.watches.push(watch)
    return watch
  }

  #send<Answer>(
    name: string,
    call: Call,
    ask: (store: Store) => Promise<Answer>,
    describe: (answer: Answer) => string | undefined,
  ): Request<Answer> {
    const { process, store } = this.#running.get(name)!
    const id = `request ${this.requests.length}`
    const { promise: ended, resolve: end } = Promise.withResolvers<void>()
    const request: Request<Answer> = {
      id,
      member: name,
      call,
      text: `${name}: ${describeCall(call)}`,
      state: 'waiting',
      ended,
    }
    this.requests.push(request)
    const sentAtMs = this.loop.elapsedMs
    const settle = (result: Partial<Request<Answer>>, text: string) => {
      if (request.state !== 'waiting') return
      Object.assign(request, result, { tookMs: this.loop.elapsedMs - sentAtMs, endedAtMs: this.loop.elapsedMs })
      this.judge.record(`${request.text} → ${text}`)
      this.news++
      end()
    }
    this.judge.record(request.text)
    process.onEnd(() => settle({ state: 'failed', error: 'crashed' }, 'the member has crashed'))
    const answered = (answer: Answer) => {
      const text = describe(answer)
      if (text) settle({ state: 'answered', answer }, text)
      else
        this.judge.report(
          about(id, `${request.text} has answered ${show(answer)}. The type Store says what it must return.`),
        )
    }
    const failed = (error: unknown) => {
      if (error instanceof TypeError || error instanceof ReferenceError) this.judge.log.error(describeCall(call), error)
      settle({ state: 'failed', error: error instanceof Error ? error.message : String(error) }, String(error))
    }
    // In a cluster, a client gets each answer as JSON.
    void (async () => frozenCopy(await ask(store)))().then(answered, failed)
    return request
  }
}

export function show(value: unknown): string {
  return JSON.stringify(value) ?? 'undefined'
}

function describeCall(call: Call): string {
  if ('prefix' in call) return `list(${show(call.prefix)})`
  return `compareAndPut(${show(call.key)}, ${call.modRevision}, ${show(call.value)})`
}

/** Undefined if it is no outcome. */
function describeOutcome(outcome: Outcome | undefined): string | undefined {
  if (outcome?.succeeded === false) return 'not succeeded'
  const isValid = outcome?.succeeded === true && Number.isInteger(outcome.revision) && outcome.revision > 0
  return isValid ? `succeeded, revision ${outcome.revision}` : undefined
}

function describeListing(listing: Listing | undefined): string | undefined {
  if (!Number.isInteger(listing?.revision) || !Array.isArray(listing?.items)) return undefined
  if (listing.items.some((item) => typeof item?.modRevision === 'string')) return undefined
  return `${describeItems(listing.items)} at revision ${listing.revision}`
}

export function describeItems(items: Listing['items']): string {
  const texts = items.map((item) => `${item?.key} = ${show(item?.value)} (modRevision ${item?.modRevision})`)
  return `[${texts.sort().join(', ')}]`
}

export function describeChange(change: Change | undefined): string {
  return `revision ${change?.revision}: ${change?.key} from ${show(change?.previous)} to ${show(change?.value)}`
}
