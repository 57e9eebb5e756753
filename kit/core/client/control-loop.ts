/**
 * The loop of a small component: keep a cache of some objects, and whenever one has changed, compare what is with what
 * should be. An event only says "look again". So a missed event, a failed request and a restart all have the same cure:
 * the next pass.
 *
 * The small scheduler of lab 3 has such a loop of its own. The small components of labs 4 to 6 may use this one.
 */
import type { Stored } from '../api/objects.ts'
import type { Resource } from '../api/resources.ts'
import { hasReason } from '../api/status-error.ts'
import type { ListOptions } from '../contracts/api-client.ts'
import { pause } from '../contracts/clock.ts'
import type { Context } from '../contracts/component-context.ts'
import { withUncountedWatches } from '../contracts/component-end.ts'
import { describeError, noteFailure } from '../contracts/log.ts'
import { deepFreeze } from '../deep-freeze.ts'
import { startListWatch } from './list-watch.ts'

export interface ControlLoop {
  /**
   * Lists and watches. Resolves after the first list, with a function that returns the cached objects. Do not change
   * them: they are frozen. The cache lags behind the API server, also behind your own writes, and each cache lags by
   * another time.
   */
  cache<T>(resource: Resource, selection?: ListOptions): Promise<() => Stored<T>[]>
  /**
   * Calls `pass` now, after each change in a cache, and once a second, until the signal aborts. Two passes never
   * overlap.
   */
  run(pass: () => Promise<void>): Promise<void>
  /** Does the work, and logs a failure instead of throwing it. Returns whether the work has succeeded. */
  attempt(what: string, work: () => Promise<unknown>): Promise<boolean>
}

const RESYNC_MS = 1_000
/** Changes that come within this time share a pass. */
const BATCH_MS = 20
/** The same failure is logged only once in this time. */
const QUIET_MS = 60_000

export function createControlLoop({ client, clock, log, signal }: Context): ControlLoop {
  let changed = new AbortController()
  const wake = () => changed.abort()
  let logged = { sinceMs: 0, lines: new Set<string>() }

  async function cache<T>(resource: Resource, selection: ListOptions = {}): Promise<() => Stored<T>[]> {
    const handlers = { added: wake, updated: wake, deleted: wake }
    // Without `run`, a cache only fills itself.
    const watcher = withUncountedWatches(client)
    const copy = startListWatch<T>({ client: watcher, clock, log, resource, handlers, ...selection })
    signal.addEventListener('abort', () => copy.stop())
    await copy.synced
    return () => copy.list().map(deepFreeze)
  }

  async function run(pass: () => Promise<void>): Promise<void> {
    while (!signal.aborted) {
      // Before the pass, so that a change during the pass is not missed.
      changed = new AbortController()
      await attempt('a pass', pass)
      await pause(clock, RESYNC_MS, changed.signal)
      await pause(clock, BATCH_MS, signal)
    }
  }

  async function attempt(what: string, work: () => Promise<unknown>): Promise<boolean> {
    try {
      await work()
      return true
    } catch (error) {
      // These only say that the cache lags.
      if (signal.aborted || hasReason(error, 'Conflict', 'AlreadyExists')) return false
      if (clock.now() > logged.sinceMs + QUIET_MS) logged = { sinceMs: clock.now(), lines: new Set() }
      const line = `${what}: ${describeError(error)}`
      if (logged.lines.has(line)) noteFailure(what, error)
      else log.error(what, error)
      logged.lines.add(line)
      return false
    }
  }

  return { cache, run, attempt }
}
