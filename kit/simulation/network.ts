/**
 * The way from a component to the API server and back. Each message takes a few milliseconds and travels as JSON. A
 * fault makes messages late, loses them, or repeats them.
 *
 * Guarantee: the events of one watch arrive in order and without gaps, as on a TCP connection. A watch can only lag or
 * end.
 */
import { expired } from '#apiserver/given/errors.ts'
import type { Identity } from '#cluster/components/component-list.ts'
import { type Status, StatusError } from '#kit/api/status-error.ts'
import { type ApiCall, createRestClient, type Transport } from '#kit/client/rest-client.ts'
import { withRetries } from '#kit/client/retry.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import { Channel } from '#kubelet/given/fake-runtime/channel.ts'
import type { Random } from '#simulators/random.ts'
import type { Answer, ApiServer } from './api-server.ts'
import type { EventLoop, Origin } from './event-loop.ts'
import type { NetworkFaults } from './moves.ts'
import type { Process } from './process.ts'
import { nameInBody, type Refusals } from './refusals.ts'

const MAX_LATENCY_MS = 4
/** After this time, a client gives up on a message that was lost. */
const TIMEOUT_MS = 5_000

export interface LinkOptions {
  readonly loop: EventLoop
  readonly name: string
  readonly identity: Identity
  /** Without it, messages take no time. */
  readonly random?: Random
  /** It is told of every answer. */
  readonly refusals?: Refusals
  /** Undefined while none is serving. */
  server(): ApiServer | undefined
}

/** The connection of one component. Its faults stay when the component restarts. */
export class Link {
  faults: NetworkFaults = {}
  isCut = false
  readonly #options: LinkOptions
  /** For each open watch, how to end it. */
  readonly #watches = new Set<(last?: WatchStreamEvent) => void>()

  constructor(options: LinkOptions) {
    this.#options = options
  }

  clientFor(process: Process, controller?: string): ApiClient {
    const transport: Transport = {
      call: async <T>(call: ApiCall) => bodyOf(await this.send(process, call, controller)) as T,
      watch: (call, signal) => this.watch(process, call, signal),
      close() {},
    }
    return createRestClient(
      withRetries(transport, { clock: process.clock, random: () => this.#options.random?.next() ?? 0 }),
    )
  }

  /** @param isExpired the server says that it has forgotten the position, so the client must list again */
  breakWatches(isExpired = false): void {
    const object = { ...expired('too old resource version').toStatus() }
    for (const end of [...this.#watches]) end(isExpired ? { type: 'ERROR', object } : undefined)
  }

  /** Rejects with a ConnectionError if there is no answer. */
  send(process: Process, call: ApiCall, controller?: string): Promise<Answer> {
    const { loop, refusals } = this.#options
    const { origin } = loop
    const sent = copy(call)
    const name = nameInBody(call)
    const request = { by: this.#options.name, controller, method: call.method, path: call.path }
    return new Promise((resolve, reject) => {
      const fail = (why: string, delayMs: number) =>
        process.plan(delayMs, origin, () => reject(new ConnectionError(`${call.method} ${call.path}: ${why}`)))
      const reply = (answer: Answer | undefined) => {
        if (!answer) return fail('the API server does not run', this.#latency())
        refusals?.note({ name, ...request }, answer)
        const isLost = this.isCut || this.#happens(this.faults.lostAnswers) || process.state === 'down'
        if (!isLost) return process.plan(this.#latency(), origin, () => resolve(answer))
        if (answer.kind === 'watch') answer.stop()
        return fail('no answer', TIMEOUT_MS)
      }
      const transmit = (message: ApiCall, then: (answer: Answer | undefined) => void) =>
        loop.plan(this.#latency(), undefined, () => this.#arrive(message, { cause: origin?.cause, request }, then))

      if (this.isCut || this.#happens(this.faults.lostRequests)) fail('no answer', TIMEOUT_MS)
      // As a proxy does that has missed the first answer: the client gets the second one.
      else if (call.method !== 'GET' && this.#happens(this.faults.repeatedRequests))
        transmit(copy(sent), () => transmit(sent, reply))
      else transmit(sent, reply)
    })
  }

  async *watch(process: Process, call: ApiCall, signal: AbortSignal): AsyncIterable<WatchStreamEvent> {
    const answer = await this.send(process, call)
    if (answer.kind !== 'watch') return void bodyOf(answer)
    const { loop, server } = this.#options
    const arrived = new Channel<WatchStreamEvent>()
    const underWay: (WatchStreamEvent | undefined)[] = []
    let lastArrivalMs = 0
    let isOpen = true

    /** Undefined is the end of the watch. */
    const transmit = (event: WatchStreamEvent | undefined) => {
      underWay.push(event)
      lastArrivalMs = Math.max(lastArrivalMs, loop.now() + this.#latency() + (this.faults.watchLagMs ?? 0))
      process.plan(lastArrivalMs - loop.now(), undefined, () => {
        const next = underWay.shift()
        if (!next) return arrived.end()
        if (next.type !== 'BOOKMARK')
          loop.origin = { cause: Number(next.object.metadata?.resourceVersion) || undefined }
        arrived.push(copy(next))
      })
    }
    const end = (last?: WatchStreamEvent) => {
      if (!isOpen) return
      isOpen = false
      this.#watches.delete(end)
      for (const withdraw of withdrawals) withdraw?.()
      answer.stop()
      if (last) transmit(last)
      transmit(undefined)
    }
    const abort = () => arrived.end()
    const withdrawals = [process.onEnd(end), server()?.process.onEnd(end)]
    this.#watches.add(end)
    signal.addEventListener('abort', abort)
    if (signal.aborted || this.isCut || !server()) end()
    const forward = async () => {
      for await (const event of answer.events) if (isOpen) transmit(event)
    }
    void forward().then(
      () => end(),
      () => end(),
    )
    try {
      for await (const event of arrived) if (!signal.aborted) yield event
    } finally {
      signal.removeEventListener('abort', abort)
      end()
    }
  }

  /** Calls `then` once: with the answer, or without one if the server is gone before it has answered. */
  #arrive(call: ApiCall, origin: Origin, then: (answer: Answer | undefined) => void): void {
    const server = this.#options.server()
    if (!server) {
      then(undefined)
      return
    }
    const withdraw = server.process.onEnd(() => then(undefined))
    server.process.plan(0, origin, async () => {
      const answer = await server.serve(call, this.#options.identity, this.#options.name)
      origin.request = undefined
      withdraw()
      if (server.process.state !== 'down') then(answer)
    })
  }

  #latency(): number {
    const { random } = this.#options
    return random ? 1 + random.below(MAX_LATENCY_MS + (this.faults.delayMs ?? 0)) : 0
  }

  #happens(share = 0): boolean {
    return share > 0 && (this.#options.random?.chance(share) ?? false)
  }
}

/** Throws a StatusError for a refusal. */
function bodyOf(answer: Answer): unknown {
  if (answer.kind === 'watch') throw new TypeError('A watch is opened with `watch`.')
  if (answer.code >= 400) throw StatusError.from(answer.object as unknown as Status)
  return copy(answer.object)
}

/**
 * What is left of a value after a way through JSON, made faster. Neither side can change what the other one has, except
 * for the sets in `managedFields`. They are half of an object, and no component looks into them.
 */
export function copy<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((item) => copy(item) ?? null) as T
  // An assignment to `__proto__` would not make a field.
  if ('toJSON' in value || Object.hasOwn(value, '__proto__')) return JSON.parse(JSON.stringify(value))
  // A spread copies all fields at once, which is much faster than to add one after the other.
  const copied = { ...value }
  for (const key in copied) {
    const field = copied[key]
    if (field === undefined) delete copied[key]
    else if (typeof field === 'object' && key !== 'fieldsV1') copied[key] = copy(field)
  }
  return copied
}
