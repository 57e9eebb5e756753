/**
 * When to sync: soon after a change, again after a failure, and every 30 seconds in any case.
 *
 * Guarantee: never two syncs at once. Changes that come close together are answered by one sync.
 *
 * Source: kubernetes `pkg/util/async/bounded_frequency_runner.go`.
 */
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'

/** Changes are collected for so long: a rolling update is many small changes. */
const COLLECT_MS = 50
const AGAIN_MS = 3_000
export const FULL_SYNC_MS = 30_000
/** After a failure the pause doubles from the first to the last. A node that is down stays down for a while. */
const RETRY_FIRST_MS = 1_000
const RETRY_LAST_MS = 30_000

export class SyncRunner {
  readonly #clock: Clock
  readonly #log: Log
  /** Undefined before `start` and after `stop`. */
  #sync: (() => Promise<void>) | undefined
  #timer: Timer | undefined
  /** When the timer fires. */
  #dueMs = Number.POSITIVE_INFINITY
  #retryMs = RETRY_FIRST_MS
  #running = Promise.resolve()

  constructor(clock: Clock, log: Log) {
    this.#clock = clock
    this.#log = log
  }

  /** The first sync begins at once. Changes that were reported before are part of it. */
  start(sync: () => Promise<void>): void {
    this.#sync = sync
    this.#runWithin(0)
  }

  changed(): void {
    this.#runWithin(COLLECT_MS)
  }

  /** For a sync that must look at the kernel again, although nothing changes in the cluster. */
  again(): void {
    this.#runWithin(AGAIN_MS)
  }

  /** Resolves when the sync under way has ended. */
  async stop(): Promise<void> {
    this.#sync = undefined
    this.#timer?.cancel()
    await this.#running
  }

  /** Makes sure that a sync begins at most this long from now. */
  #runWithin(delayMs: number): void {
    const dueMs = this.#clock.now() + delayMs
    if (!this.#sync || dueMs >= this.#dueMs) return
    this.#timer?.cancel()
    this.#dueMs = dueMs
    this.#timer = this.#clock.setTimer(delayMs, () => {
      this.#dueMs = Number.POSITIVE_INFINITY
      this.#running = this.#running.then(() => this.#run())
    })
  }

  async #run(): Promise<void> {
    try {
      await this.#sync?.()
      this.#retryMs = RETRY_FIRST_MS
      this.#runWithin(FULL_SYNC_MS)
    } catch (error) {
      this.#log.error('rules not applied', error)
      this.#runWithin(this.#retryMs)
      this.#retryMs = Math.min(this.#retryMs * 2, RETRY_LAST_MS)
    }
  }
}
