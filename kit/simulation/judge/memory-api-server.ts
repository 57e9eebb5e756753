/** The test double of `kit/simulators` without sockets. Each message takes a millisecond of simulated time. */
import type { ApiObject } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { type Status, StatusError } from '#kit/api/status-error.ts'
import { type ApiCall, createRestClient } from '#kit/client/rest-client.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import { Channel } from '#kubelet/given/fake-runtime/channel.ts'
import { parseTarget, type SeenRequest } from '#simulators/api-server/answer.ts'
import { storeName } from '#simulators/api-server/store.ts'
import { TestDouble } from '#simulators/api-server/test-double.ts'
import { follow } from '#simulators/api-server/watch.ts'
import { describeValue } from '#testing/by-meaning.ts'
import { queryOf } from './fake-api-server.ts'
import type { TestWorld } from './test-world.ts'

type WatchEvent = { readonly type: string; readonly object: unknown }

const LATENCY_MS = 1
/** No test needs a tenth of this. */
const MAX_WRITES = 2_000
/** These writes go on all the time, and would fill the timeline. */
const ROUTINE = /\/(leases|events)\b/
const MAX_DESCRIPTION = 300

export class MemoryApiServer extends TestDouble {
  readonly #world: TestWorld
  readonly #watches = new Set<Channel<WatchEvent | Error>>()

  constructor(world: TestWorld) {
    super(world.clock, world.entropy)
    this.#world = world
  }

  client(): ApiClient {
    return createRestClient({
      call: (call) => this.#call(call),
      watch: (call, signal) => this.#watch(call, signal),
      close() {},
    })
  }

  /** Breaks every watch, as a crash of the server would; the objects stay. */
  dropConnections(): void {
    for (const watch of this.#watches) watch.push(new ConnectionError('the connection was closed'))
  }

  override until<T = ApiObject>(resource: Resource, key: string, satisfies: (object: T) => boolean): Promise<T> {
    const describe = () => {
      const found = this.find(resource, key)
      const now = found
        ? `Its status is ${describeValue(found.status).slice(0, MAX_DESCRIPTION)}`
        : 'It does not exist.'
      return `the ${resource.kind} ${key} to be as the rule says. ${now}`
    }
    return this.#world.waitFor(describe, super.until(resource, key, satisfies))
  }

  override untilList<T = ApiObject>(resource: Resource, satisfies: (objects: readonly T[]) => boolean) {
    const names = () => this.store.list(storeName(resource)).map(({ metadata }) => metadata.name)
    const describe = () =>
      `the ${resource.plural} to be as the rule says. There are ${names().length}: ${names().join(', ').slice(0, MAX_DESCRIPTION)}`
    return this.#world.waitFor(describe, super.untilList(resource, satisfies))
  }

  /** Resolves when nothing but heartbeats and Events has been written for this long. */
  async quiet(ms = 2_000): Promise<void> {
    const count = () => this.writes.filter(({ path }) => !ROUTINE.test(path)).length
    const rest = async () => {
      for (let before = -1; before !== count(); await this.#world.pass(ms)) before = count()
    }
    await this.#world.waitFor(() => 'the writes to end.', rest())
  }

  protected override receive(request: SeenRequest): void {
    const { judge } = this.#world
    if (request.method !== 'GET' && !ROUTINE.test(request.path)) judge.record(`${request.method} ${request.path}`)
    if (this.writes.length === MAX_WRITES) judge.report(`There were ${MAX_WRITES} writes, and they do not end.`)
    super.receive(request)
  }

  async #call<T>(call: ApiCall): Promise<T> {
    const request = { method: call.method, path: call.path.split('?')[0]!, body: throughJson(call.body) }
    await this.#world.pass(LATENCY_MS)
    try {
      this.receive(request)
      return throughJson(this.answer(request, queryOf(call), call.contentType)) as T
    } catch (error) {
      const refusal =
        error instanceof StatusError ? error : new StatusError(500, 'InternalError', (error as Error).message)
      throw StatusError.from(throughJson(refusal.toStatus()) as Status)
    } finally {
      await this.#world.pass(LATENCY_MS)
    }
  }

  async *#watch(call: ApiCall, signal: AbortSignal): AsyncIterable<WatchEvent> {
    await this.#world.pass(LATENCY_MS)
    this.receive({ method: call.method, path: call.path, body: undefined })
    const channel = new Channel<WatchEvent | Error>()
    const later = (action: () => void) => this.#world.clock.setTimer(LATENCY_MS, action)
    const unsubscribe = follow(this.store, parseTarget(call.path), queryOf(call), (type, object) => {
      const event = { type, object: throughJson(object) }
      later(() => channel.push(event))
    })
    const end = () => channel.end()
    if (!unsubscribe || signal.aborted) later(end)
    signal.addEventListener('abort', end)
    this.#watches.add(channel)
    try {
      for await (const event of channel) {
        if (event instanceof Error) throw event
        yield event
      }
    } finally {
      unsubscribe?.()
      this.#watches.delete(channel)
      signal.removeEventListener('abort', end)
    }
  }
}

function throughJson(value: unknown): unknown {
  return value === undefined ? undefined : JSON.parse(JSON.stringify(value))
}
