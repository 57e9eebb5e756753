/**
 * A small component runs until it is stopped. If it throws, its process ends, and its log says why.
 *
 * Its function may return and leave its loops running. As in Node, the process then lives for as long as the component
 * waits for something: a timer, an answer, or the events of a watch.
 */
import type { ApiClient } from './api-client.ts'
import { type Clock, pause } from './clock.ts'
import type { Context } from './component-context.ts'
import type { Log } from './log.ts'
import { withoutManagedFields } from './without-managed-fields.ts'

/** A component that has returned is ended after it has waited for nothing for this long. */
const IDLE_MS = 1_000

/** By the function that counts its calls: the function that does the work. */
const originals = new WeakMap<object, unknown>()

/**
 * Rejects if the component throws, or if it has returned and nothing of it runs any more.
 *
 * @param seams what else the component is handed, such as a kubelet's machine
 */
export async function runComponent<Seams extends unknown[]>(
  component: (context: Context, ...seams: Seams) => Promise<void>,
  context: Context,
  ...seams: Seams
): Promise<void> {
  const { client, clock, log, signal } = context
  const waits = new Waits(clock)
  const counted = { ...context, client: waits.countCalls(withoutManagedFields(client)), clock: waits.countTimers() }
  await component(counted, ...(seams.map((seam) => waits.countCalls(seam)) as Seams))
  await pause(clock, IDLE_MS, signal)
  if (!signal.aborted && !waits.isIdle) log.info('its function has returned, but its timers or watches still run')
  while (!signal.aborted && !waits.isIdle) await pause(clock, IDLE_MS, signal)
  if (signal.aborted) return
  throw new Error('its function has returned. A component needs a loop that runs until its signal aborts.')
}

/** For a cache that does nothing by itself: the watches of this client keep no component alive. */
export function withUncountedWatches(client: ApiClient): ApiClient {
  const watch = originals.get(client.watch) as ApiClient['watch'] | undefined
  return watch ? { ...client, watch } : client
}

/** Writes where the error was thrown into the log, if it is known. */
export function logStack(log: Log, error: unknown): void {
  if (error instanceof Error && error.stack) log.warn(error.stack)
}

/** Counts what a component is waiting for. */
class Waits {
  readonly #clock: Clock
  readonly #open = new Set<symbol>()
  #lastEndMs = Number.NEGATIVE_INFINITY

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get isIdle(): boolean {
    return this.#open.size === 0 && this.#clock.now() - this.#lastEndMs >= IDLE_MS
  }

  /** A copy of the clock. */
  countTimers(): Clock {
    return {
      ...this.#clock,
      setTimer: (delayMs, callback) => {
        const end = this.#begin()
        const timer = this.#clock.setTimer(delayMs, () => {
          end()
          return callback()
        })
        return {
          cancel() {
            end()
            timer.cancel()
          },
        }
      },
    }
  }

  /** A copy of a function, or of a plain object with functions. */
  countCalls<Seam>(seam: Seam): Seam {
    if (typeof seam === 'function') {
      const counting = (...args: unknown[]) => this.#countResult(seam(...args))
      originals.set(counting, seam)
      return counting as Seam
    }
    if (typeof seam !== 'object' || seam === null || Object.getPrototypeOf(seam) !== Object.prototype) return seam
    return Object.fromEntries(Object.entries(seam).map(([name, member]) => [name, this.countCalls(member)])) as Seam
  }

  #countResult(result: unknown): unknown {
    if (result instanceof Promise) return result.finally(this.#begin())
    const isWatch = typeof result === 'object' && result !== null && Symbol.asyncIterator in result
    return isWatch ? this.#countEvents(result as AsyncIterable<unknown>) : result
  }

  async *#countEvents(events: AsyncIterable<unknown>): AsyncIterable<unknown> {
    const end = this.#begin()
    try {
      yield* events
    } finally {
      end()
    }
  }

  /** Returns a function that ends the wait. */
  #begin(): () => void {
    const wait = Symbol()
    this.#open.add(wait)
    return () => {
      if (this.#open.delete(wait)) this.#lastEndMs = this.#clock.now()
    }
  }
}
