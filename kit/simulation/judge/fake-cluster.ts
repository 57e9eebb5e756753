/**
 * A world for one small component: an API server, the simulation's network, and nothing else. The scene plays the user
 * and all other components, by writing directly into the store. So a fake cluster starts in a millisecond, and loads no
 * other component.
 */
import { IDENTITIES } from '#cluster/components/component-list.ts'
import { type ApiObject, type Stored, splitKey } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { type HistoryEntry, storeName } from '#simulators/api-server/store.ts'
import type { Random } from '#simulators/random.ts'
import { EventLoop } from '../event-loop.ts'
import type { Write } from '../journal.ts'
import { copy, Link } from '../network.ts'
import { Process } from '../process.ts'
import { seededEntropy, seededRandom } from '../seeded-entropy.ts'
import { describeChange } from './describe-change.ts'
import { describeDroppedFields, describeLastWrite, describeObjects } from './describe-moment.ts'
import { asSentWrite, FakeApiServer, type SeenRequest, sentenceOf } from './fake-api-server.ts'
import { FakeConnection, isWrite, type MishapOf, type Refusal } from './fake-connection.ts'
import { about, type FullFinding } from './finding.ts'
import type { Judge, SimulatedTime } from './judge.ts'
import { lastWriteAbout } from './last-write.ts'
import { YOU } from './messages.ts'
import { Sight } from './sight.ts'
import type { ToldObjects } from './told-objects.ts'
import { ValidatingStore } from './validating-store.ts'

/**
 * One life of the learner's component. Its other seams must answer through `process`, so that a crash silences them.
 */
export type Launch = (context: Context, process: Process) => unknown

export interface Change<T> {
  readonly isYours: boolean
  readonly before: Stored<T> | undefined
  readonly after: Stored<T> | undefined
}

/** More calls than this in 10 seconds come from a loop without a pause. */
const MAX_CALLS = 1_500
const DOWN_MS = 1_000
/** After its signal has aborted, a component has this time to finish what it has begun. */
const STOP_MS = 60_000
/** A loop that only reads does no harm after the abort. With this delay, it stays below `MAX_CALLS` without a pause. */
const DELAY_AFTER_STOP_MS = 200

export class FakeCluster implements SimulatedTime {
  readonly judge: Judge
  readonly server: FakeApiServer
  /** For the scene. Its timers outlive the learner's component. */
  readonly clock: Clock
  readonly random: Random
  readonly sight: Sight
  readonly #connection: FakeConnection
  readonly #loop = new EventLoop()
  readonly #store: ValidatingStore
  readonly #link: Link
  readonly #launch: Launch
  #process: Process | undefined
  #stopping = new AbortController()
  #isReachable = true
  #calls = { sinceMs: 0, count: 0 }

  constructor(judge: Judge, launch: Launch) {
    const process = new Process(this.#loop, judge.log)
    this.judge = judge
    this.clock = process.clock
    this.random = seededRandom(judge.seed, 'scene')
    this.sight = new Sight(judge)
    this.#launch = launch
    this.#store = new ValidatingStore(this.clock, seededEntropy(judge.seed, 'names'))
    this.server = new FakeApiServer(process, this.#store, judge)
    this.#link = new Link({
      loop: this.#loop,
      name: 'you',
      identity: IDENTITIES.admin,
      random: seededRandom(judge.seed, 'network'),
      server: () => (this.#isReachable ? this.server : undefined),
    })
    this.#connection = new FakeConnection(judge, this.#link, process, () => this.countCall())
    this.server.observer = this.#connection
    this.#store.subscribe((entry) => this.#record(entry))
    judge.follow(this)
  }

  get elapsedMs(): number {
    return this.#loop.elapsedMs
  }

  /** All requests of the learner's code so far. */
  get requests(): readonly SeenRequest[] {
    return this.#connection.requests
  }

  /** What the learner's component has been told by the API server. */
  get told(): ToldObjects {
    return this.#connection.told
  }

  get isRunning(): boolean {
    return this.#process !== undefined
  }

  get openWatches(): number {
    return this.#connection.openWatches.size
  }

  /** If the last write of the learner's code was refused. */
  get refusal(): Refusal | undefined {
    return this.#connection.refusal
  }

  runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    return this.#loop.run(timeoutMs, isDone)
  }

  /** Starts the learner's component. */
  start(): void {
    const process = new Process(this.#loop, this.judge.log, (error) => this.judge.reportUncaught(error))
    this.#stopping = new AbortController()
    const { signal } = this.#stopping
    this.#process = process
    this.sight.noteStart()
    this.judge.record('your component starts')
    const context = { client: this.#connection.clientFor(process), clock: process.clock, log: this.judge.log, signal }
    process.plan(0, undefined, () => void this.#launch(context, process))
  }

  /**
   * Aborts the component's signal. A cluster would now end the process. Here it runs on, and fails the scene if it still
   * changes anything after `STOP_MS`.
   *
   * @param giveWork causes what a running component would react to
   */
  async expectEnd(giveWork: () => void): Promise<void> {
    const { judge } = this
    judge.note('your signal aborts')
    judge.hasAborted = true
    this.#link.faults = { delayMs: DELAY_AFTER_STOP_MS }
    this.#stopping.abort()
    await judge.run(STOP_MS)
    judge.activity.writes.clear()
    giveWork()
    await judge.runUntil(() => judge.activity.writes.size > 0, 2 * STOP_MS)
    for (const [name, { lastCaller }] of judge.activity.writes) {
      judge.fail(about(YOU, `Your signal aborted over a minute ago, but your code still calls ${name}.`), lastCaller)
    }
  }

  /** As `kill -9`. */
  kill(): void {
    this.judge.note('your component is killed')
    this.#process?.kill()
    this.#process = undefined
  }

  /** Kills it, and starts it again a second later. */
  crash(): void {
    if (!this.#process) return
    this.kill()
    this.clock.setTimer(DOWN_MS, () => this.start())
  }

  list<T>(resource: Resource): Stored<T>[] {
    return this.#store.list(storeName(resource)) as Stored<T>[]
  }

  /** @param key "name", or "namespace/name" outside the namespace default */
  get<T>(resource: Resource, key: string): Stored<T> | undefined {
    const { namespace, name } = refOf(resource, key)
    return this.list<T>(resource).find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  }

  /** It is empty if there is no such object. */
  uidOf(resource: Resource, key: string): string {
    return this.get(resource, key)?.metadata.uid ?? ''
  }

  create<T>(resource: Resource, key: string, object: T): Stored<T> {
    const { namespace, name } = refOf(resource, key)
    const { metadata, ...rest } = object as ApiObject
    const typed = { apiVersion: apiVersionOf(resource), kind: resource.kind, metadata: { ...metadata, name }, ...rest }
    return this.#store.create(storeName(resource), copy(typed), namespace) as Stored<T>
  }

  /** From now on, a new pod gets the fields that admission adds in the big cluster. */
  admitPods(): void {
    this.#store.admitsPods = true
  }

  /** The scene's writes in `write` are stored as they are. For rules about fields that are missing or empty. */
  withoutDefaults<Result>(write: () => Result): Result {
    this.#store.skipsDefaults = true
    const result = write()
    this.#store.skipsDefaults = false
    return result
  }

  /** `edit` changes a copy of the object, also its status. */
  change<T>(resource: Resource, key: string, edit: (object: Stored<T>) => void): void {
    const { namespace, name } = refOf(resource, key)
    const object = copy(this.#store.get(storeName(resource), namespace, name))
    edit(object as Stored<T>)
    const { metadata } = this.#store.update(storeName(resource), namespace, name, object, '')
    if (object.status) this.#store.update(storeName(resource), namespace, name, { ...object, metadata }, 'status')
  }

  /** A pod with a node is only marked, unless `gracePeriodSeconds` is 0. */
  delete(resource: Resource, key: string, options: DeleteOptions = {}): void {
    const { namespace, name } = refOf(resource, key)
    this.#store.delete(storeName(resource), namespace, name, options)
  }

  /** The listener is called when the component sends a request, which may arrive much later, or never. */
  onSend(listener: FakeConnection['onSend']): void {
    this.#connection.onSend = listener
  }

  /** The listener sees the store as it is after the change. Returns a function that removes it. */
  onChange<T>(resource: Resource, listener: (change: Change<T>) => void): () => void {
    return this.#store.subscribe(({ resource: changed, type, object, previous }) => {
      if (changed !== storeName(resource)) return
      const after = type === 'DELETED' ? undefined : object
      listener({ isYours: this.#store.isServing, before: previous, after } as Change<T>)
    })
  }

  lag(resource: Resource, ms: number): void {
    this.judge.note(`from now on, watch events of ${resource.plural} are ${ms / 1000} s late`)
    this.server.watchLagMs.set(resource, ms)
  }

  /** Loses the next request that matches, or only its answer. */
  lose(part: 'request' | 'answer', matches: (request: SeenRequest) => boolean): void {
    const end = this.addMishaps((request) => {
      if (request.verb === 'watch' || !matches(request)) return undefined
      end()
      return { type: `lost ${part}` }
    })
  }

  /** Requests go wrong as `mishapOf` says, until the returned function is called. */
  addMishaps(mishapOf: MishapOf): () => void {
    this.#connection.mishaps.add(mishapOf)
    return () => this.#connection.mishaps.delete(mishapOf)
  }

  /** Each message takes up to so much longer. */
  slowDown(delayMs: number): void {
    this.#link.faults = { delayMs }
  }

  /** Each watch gets a BOOKMARK: an event without a change, which only says how far the watch has come. */
  sendBookmarks(): void {
    this.judge.note('the API server sends a BOOKMARK on each watch')
    this.server.sendBookmarks()
  }

  /** Ends all watches without an error. */
  endWatches(): void {
    this.judge.note('the API server ends all watches')
    this.#link.breakWatches()
  }

  /** Ends all watches with a ConnectionError, as a crash of the API server does. */
  cutWatches(): void {
    this.judge.note('the connections of all watches break')
    this.#connection.cutWatches()
  }

  /**
   * Every request fails, until the returned function is called. By then, the API server has forgotten its history: old
   * watches are Expired.
   */
  disconnect(): () => void {
    this.judge.note('your component cannot reach the API server')
    this.#isReachable = false
    this.#link.breakWatches()
    return () => {
      this.judge.note('the API server answers again; it has forgotten its old events')
      this.#isReachable = true
      this.#store.compact()
    }
  }

  /** Lets time pass in which nothing changes. Fails if the learner's code writes, except to these kinds. */
  async expectRest(ms: number, except: readonly Resource[] = []): Promise<void> {
    this.judge.note('nothing changes any more')
    let checked = this.requests.length
    const end = this.judge.always(() => {
      const fresh = this.requests.slice(checked)
      checked = this.requests.length
      const write = fresh.find((request) => isWrite(request) && !except.includes(request.resource!))
      if (!write) return undefined
      // The report shows this write, although it has not arrived yet.
      const call = this.#connection.calls[this.requests.indexOf(write)]!
      this.server.presentWrite = { ...asSentWrite(call, this.elapsedMs), stored: this.#storedPartOf(write) }
      this.judge.record(`you send a request to ${sentenceOf(write)}`)
      this.judge.report(`Nothing has changed, but you send a request to ${sentenceOf(write)}.`, write.caller)
      return undefined
    })
    await this.judge.run(ms)
    end()
  }

  /** Counts a call of the learner's code that takes time. */
  countCall(): void {
    if (this.elapsedMs >= this.#calls.sinceMs + 10_000) this.#calls = { sinceMs: this.elapsedMs, count: 0 }
    if (++this.#calls.count <= MAX_CALLS) return
    this.judge.report(
      `Your code has made ${MAX_CALLS} calls within 10 seconds. Is there a loop without a pause?`,
      this.judge.caller(),
    )
  }

  /** For `judge.describeMoment`: the objects of these kinds, and the write that the finding is about. */
  protected describeMoment(finding: FullFinding, kinds: readonly Resource[]): string[] {
    const stored = kinds.flatMap((kind) => this.list<ApiObject>(kind))
    const told = kinds.flatMap((kind) => this.told.list<ApiObject>(kind))
    const lastWrite = this.server.presentWrite ?? lastWriteAbout(finding, this.server.writes)
    const { droppedFields } = this.#store
    return [
      ...(droppedFields.size > 0 ? [describeDroppedFields(droppedFields)] : []),
      ...(stored.length + told.length > 0 ? [describeObjects(finding, stored, told, this.told.lastGets())] : []),
      ...(lastWrite ? [describeLastWrite(lastWrite)] : []),
    ]
  }

  /** The timeline's sentence for a write. A world can shorten those that its component often makes. */
  protected describe(write: Write): string {
    return describeChange(write)
  }

  /** What an update would replace. */
  #storedPartOf({ verb, resource, namespace, name = '', subresource }: SeenRequest): unknown {
    if (verb !== 'update' || !resource) return undefined
    const object = this.get<ApiObject>(resource, namespace ? `${namespace}/${name}` : name)
    if (!object) return undefined
    const { apiVersion, kind, metadata, status, ...content } = object
    return subresource === 'status' ? { status } : content
  }

  #record({ resource, type, object, previous: before, revision }: HistoryEntry): void {
    const by = this.#store.isServing ? 'you' : 'the scene'
    // The heartbeats of other nodes would hide everything else.
    if (resource === storeName(resources.leases) && by !== 'you') return
    const after = type === 'DELETED' ? undefined : object
    const verb = after ? (before ? 'update' : 'create') : 'delete'
    const { name } = object.metadata
    const write = { revision, atMs: this.elapsedMs, by, verb, resource, name, before, after } as const
    this.judge.record(this.describe(write))
  }
}

function refOf({ namespaced }: Resource, key: string): { namespace: string | undefined; name: string } {
  const { namespace = namespaced ? 'default' : undefined, name } = splitKey(key)
  return { namespace, name }
}
