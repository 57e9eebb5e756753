/**
 * The queue between "something has changed" and "reconcile it". It contains keys and no events, so a thousand changes
 * of one object cost one reconcile. Several workers share it: each calls `take`, works for a while, and calls `done`.
 *
 * Guarantees, as in client-go:
 *
 * - Fair: keys come out in the order in which they were added.
 * - Stingy: a key that is added several times before it is taken comes out once.
 * - One at a time: no two workers have the same key.
 * - Nothing is lost: after each `add`, a worker starts to process that key. A worker that started earlier may have
 *   missed the change.
 *
 * Time comes in as `nowMs` (milliseconds of any clock, but always the same one), so the queue has no timers.
 * control-loop.ts asks `nextDueMs` when to call again. You may add fields to the class.
 *
 * Source: client-go `util/workqueue` (queue.go, delaying_queue.go).
 */
import { RateLimiter } from './rate-limiter.ts'

export class Workqueue {
  /** The keys that can be taken now, in order. */
  readonly #queue: string[] = []
  /**
   * Keys that need to be processed. Each is in `#queue`, unless it is in `#processing`.
   *
   * @solution-only
   */
  readonly #dirty = new Set<string>()
  /**
   * Keys that workers have now.
   *
   * @solution-only
   */
  readonly #processing = new Set<string>()
  /** Keys that were added for later (`addAfter`), each with the `nowMs` at which it is due. */
  readonly #due = new Map<string, number>()
  readonly #rateLimiter = new RateLimiter()

  /**
   * The object with this key has changed. If the key is waiting already, it keeps its place. A time that was set by
   * `addAfter` stays. This can be called at any moment, also between `take` and `done` of the same key. You can leave
   * that case for later, because its tests wait until you have written `done`.
   *
   * @lab 4.2 Add a key
   */
  add(key: string): void {
    if (this.#dirty.has(key)) return
    this.#dirty.add(key)
    // The worker that has the key may have missed this change, but no other worker may get the key yet. So the key
    // waits for `done`.
    if (!this.#processing.has(key)) this.#queue.push(key)
  }

  /**
   * As `add`, but after `delayMs`; with 0 or less, at once. A key has at most one such time: the earliest that was
   * asked for.
   *
   * Example: at 0 ms, a key gets a delay of 500 ms. At 400 ms, it gets one of 300 ms. It comes out once, at 500 ms.
   *
   * @lab 4.2 Add a key after a delay
   */
  addAfter(key: string, nowMs: number, delayMs: number): void {
    if (delayMs <= 0) {
      this.add(key)
      return
    }
    const dueMs = nowMs + delayMs
    const waitingMs = this.#due.get(key)
    if (waitingMs === undefined || dueMs < waitingMs) this.#due.set(key, dueMs)
  }

  /** After a failure: as `addAfter`, with the delay of the rate limiter. Returns that delay. */
  addRateLimited(key: string, nowMs: number): number {
    const delayMs = this.#rateLimiter.delayMs(key, nowMs)
    this.addAfter(key, nowMs, delayMs)
    return delayMs
  }

  /** After a success: the next failure of this key starts with the shortest delay again. */
  forget(key: string): void {
    this.#rateLimiter.forget(key)
  }

  /**
   * Gives the next key to a worker, which has it until it calls `done`. Undefined if no key can be taken now.
   *
   * Keys whose time has come (`addAfter`) count as added at the start of this call, the earliest first.
   *
   * @lab 4.2 Take the next key
   */
  take(nowMs: number): string | undefined {
    const ripe = [...this.#due].filter(([, dueMs]) => dueMs <= nowMs).sort(([, one], [, other]) => one - other)
    for (const [key] of ripe) {
      this.#due.delete(key)
      this.add(key)
    }
    const key = this.#queue.shift()
    if (key === undefined) return undefined
    // From now on, another `add` of this key must lead to another reconcile.
    this.#dirty.delete(key)
    this.#processing.add(key)
    return key
  }

  /**
   * The worker has finished with this key, with or without success. A key that no worker has is ignored.
   *
   * Example: a worker takes `a`. Then `b`, `a` and `a` are added. Another worker gets `b`, and a third one gets
   * nothing. After `done('a')`, `a` comes out once.
   *
   * @lab 4.2 Finish processing a key
   */
  done(key: string): void {
    if (!this.#processing.delete(key)) return
    if (this.#dirty.has(key)) this.#queue.push(key)
  }

  /** The earliest time of all keys that were added for later; undefined if there are none. */
  nextDueMs(): number | undefined {
    return this.#due.size === 0 ? undefined : Math.min(...this.#due.values())
  }

  /** The number of keys that can be taken now. */
  get length(): number {
    return this.#queue.length
  }
}
