/**
 * A closed-loop load: each client sends its next operation when the last one has been answered. So the load shows the highest rate of
 * the server, and the waiting time of a client.
 */
import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { BenchContext } from './benchmark.ts'
import type { Measured } from './figures.ts'

/** One operation of client number `client`. Rejects when it failed: then nothing was measured. */
export type Operate = (client: number) => Promise<unknown>

export interface Load {
  /** "put" */
  readonly what: string
  readonly clients: number
  readonly operate: Operate
  /** Measures until so many are done, from the first one on. Left out: for a fixed time, after a warm-up. */
  readonly operations?: number
}

export interface Server {
  /** The real program, such as "etcd 3.4.23"; undefined: ours. */
  readonly by: string | undefined
  /** Added to each name, such as " on our etcd". */
  readonly where: string
  /** Processor time so far. */
  cpuSeconds(): number
}

const WARM_UP_MS = 400
const TIMEOUT_MS = 120_000

export async function measureRate(context: BenchContext, server: Server, load: Load): Promise<void> {
  const { clients, operate, operations } = load
  const { signal, quick } = context
  const what = `${load.what}, ${clients.toLocaleString('en')} client${clients === 1 ? '' : 's'}${server.where}`
  await context.row(`${what} (${server.by ?? 'ours'})`, async () => {
    if (!operations) await runLoad({ clients, operate, maxMs: WARM_UP_MS }, signal)
    const latenciesMs: number[] = []
    const rate = await rateOf(server, async () => {
      const maxMs = operations ? TIMEOUT_MS : quick ? 500 : 2_000
      latenciesMs.push(...(await runLoad({ clients, operate, operations, maxMs }, signal)))
      return latenciesMs.length
    })
    latenciesMs.sort((a, b) => a - b)
    const percentile = (share: number) => latenciesMs[Math.ceil(share * latenciesMs.length) - 1]!
    const { by } = server
    context.measured({ what, unit: 'per second', by, ...rate, p50Ms: percentile(0.5), p99Ms: percentile(0.99) })
  })
}

/** @param run returns the number of operations */
async function rateOf({ cpuSeconds }: Server, run: () => Promise<number>): Promise<Measured> {
  const startMs = performance.now()
  const startCpu = cpuSeconds()
  const operations = await run()
  const value = operations / ((performance.now() - startMs) / 1000)
  return { value, cpuMicros: ((cpuSeconds() - startCpu) / operations) * 1e6 }
}

/** Returns the latencies in milliseconds. */
export async function runLoad(
  load: { clients: number; operate: Operate; operations?: number | undefined; maxMs: number },
  signal: AbortSignal,
): Promise<number[]> {
  const { clients, operate, operations = Number.POSITIVE_INFINITY, maxMs } = load
  const latenciesMs: number[] = []
  const endMs = performance.now() + maxMs
  let begun = 0
  const client = async (number: number) => {
    while (begun < operations && performance.now() < endMs) {
      signal.throwIfAborted()
      begun++
      const sentMs = performance.now()
      await operate(number)
      latenciesMs.push(performance.now() - sentMs)
    }
  }
  await Promise.all(Array.from({ length: clients }, (_, number) => client(number)))
  if (latenciesMs.length === 0) throw new Error('not one operation ended, so nothing was measured')
  return latenciesMs
}

export interface FanOut {
  readonly watchers: number
  readonly updates: number
  /** Opens a watch, until the signal. */
  watch(watcher: number, onEvents: (count: number) => void, signal: AbortSignal): Promise<void>
  readonly update: Operate
}

/** Enough to keep the server busy: the watchers are measured, not the latency of one writer. */
const WRITERS = 8
/** A thousand TLS handshakes at once would only time each other out. */
const OPENED_AT_ONCE = 50

/** Many watchers of the same keys. Each must see every update; the clock stops when the last one has. */
export async function measureFanOut(context: BenchContext, server: Server, fanOut: FanOut): Promise<void> {
  const { watchers, updates, watch, update } = fanOut
  const what = `events to ${watchers.toLocaleString('en')} watchers${server.where}`
  const { by } = server
  await context.row(`${what} (${by ?? 'ours'})`, async () => {
    const ending = new AbortController()
    setMaxListeners(0, ending.signal)
    context.cleanup(() => ending.abort())
    let missing = watchers * updates
    let seeLast = () => {}
    const last = new Promise<void>((resolve) => {
      seeLast = resolve
    })
    const onEvents = (count: number) => {
      missing -= count
      if (missing <= 0) seeLast()
    }
    for (let from = 0; from < watchers; from += OPENED_AT_ONCE) {
      const count = Math.min(OPENED_AT_ONCE, watchers - from)
      await Promise.all(Array.from({ length: count }, (_, at) => watch(from + at, onEvents, ending.signal)))
    }
    const measured = await rateOf(server, async () => {
      await runLoad({ clients: WRITERS, operate: update, operations: updates, maxMs: TIMEOUT_MS }, context.signal)
      const late = sleep(TIMEOUT_MS, true, { ref: false, signal: context.signal })
      if (await Promise.race([last, late])) throw new Error(`${missing} events did not arrive`)
      return watchers * updates
    })
    ending.abort()
    context.measured({ what, unit: 'per second', by, ...measured })
  })
}
