/**
 * The loop around InformerStore: it connects to the API server, passes lists and events to the store, and passes the
 * deltas to the subscribers. Given.
 *
 * All controllers of a process share one informer per kind, so the API server has only one watch for each.
 *
 * Source: client-go `tools/cache/shared_informer.go`.
 */

import { type Delta, type IndexPaths, InformerStore } from '#controllers/informer-store.ts'
import type { Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { traceEvent } from '#kit/client/trace-event.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import { describeError, type Log, logIfBug } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { deepFreeze } from '#kit/deep-freeze.ts'

/** The pause before the next try. It doubles after each failure, and starts again after a success. */
const RETRY_FIRST_MS = 100
const RETRY_LAST_MS = 5_000

export interface InformerOptions {
  readonly client: ApiClient
  readonly resource: Resource
  readonly indexes: IndexPaths
  readonly clock: Clock
  readonly log: Log
  /** Saves the time for freezing each object. For controllers whose tests show that they change none. */
  readonly skipsFreezing?: boolean
}

/** The informer's interface for controllers: its store and its deltas. All readers share its objects, so they are frozen. */
export interface Informer<T> {
  /** Resolves when the first list is in the cache and its deltas have been delivered. */
  readonly synced: Promise<void>
  get(key: string): Stored<T> | undefined
  list(): readonly Stored<T>[]
  byIndex(index: string, value: string): readonly Stored<T>[]
  /**
   * Calls the listener for each delta from now on. Objects that are in the cache already are delivered at once, as
   * `added`.
   */
  subscribe(listener: (delta: Delta<T>) => void): void
  stop(): void
}

export function startInformer<T>(options: InformerOptions): Informer<T> {
  const { client, resource, clock, log } = options
  const store = new InformerStore<T>(options.indexes)
  const listeners: ((delta: Delta<T>) => void)[] = []
  const protect = <Value>(value: Value) => (options.skipsFreezing ? value : deepFreeze(value))
  const stopping = new AbortController()
  let markSynced = () => {}
  const synced = new Promise<void>((resolve) => {
    markSynced = resolve
  })

  /** If a listener throws, the others still get the delta, and the informer continues. */
  function tell(delta: Delta<T>): void {
    for (const listener of listeners) notify(listener, delta)
  }

  function notify(listener: (delta: Delta<T>) => void, delta: Delta<T>): void {
    try {
      listener(delta)
    } catch (error) {
      log.error(`a listener for ${resource.plural}`, error)
    }
  }

  /** Sends the next request of the store. Returns whether the server answered with anything. */
  async function nextRequest(): Promise<boolean> {
    const next = store.nextRequest()
    if (next.request === 'list') {
      const list = await client.list<T>(resource)
      for (const delta of store.replace(protect(list))) tell(delta)
      markSynced()
      return true
    }
    let fruitful = false
    const { resourceVersion } = next
    for await (const event of client.watch<T>(resource, { resourceVersion }, stopping.signal)) {
      fruitful = true
      traceEvent(resource, event)
      for (const delta of store.apply(protect(event))) tell(delta)
    }
    return fruitful
  }

  async function run(): Promise<void> {
    let retryMs = RETRY_FIRST_MS
    while (!stopping.signal.aborted) {
      try {
        if (await nextRequest()) {
          retryMs = RETRY_FIRST_MS
          continue
        }
      } catch (error) {
        if (stopping.signal.aborted) return
        if (isNotImplemented(error)) throw error
        logIfBug(log, `informer for ${resource.plural}`, error)
        if (retryMs === RETRY_FIRST_MS)
          log.warn(`informer for ${resource.plural}: ${describeError(error)}; trying again`)
        store.interrupted(error instanceof StatusError ? error.reason : 'ConnectionLost')
      }
      await pause(clock, retryMs, stopping.signal)
      retryMs = Math.min(retryMs * 2, RETRY_LAST_MS)
    }
  }

  run().catch((error) => log.error(`informer for ${resource.plural}`, error))
  return {
    synced,
    get: (key) => store.get(key),
    list: () => store.list(),
    byIndex: (index, value) => store.byIndex(index, value),
    subscribe(listener) {
      listeners.push(listener)
      for (const object of store.list()) notify(listener, { type: 'added', object })
    },
    stop: () => stopping.abort(),
  }
}
