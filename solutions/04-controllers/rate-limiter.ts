/**
 * How long a key waits after a failure before it is processed again. There are two limits, and the longer delay counts:
 *
 * - For each key: 5 ms, doubled with each failure in a row, up to 1,000 s. So one broken object does not delay the
 *   others.
 * - For all keys together: a bucket of 100 tokens that gets 10 new tokens per second. So thousands of failures at once
 *   do not become thousands of retries at once.
 *
 * Source: client-go `util/workqueue/default_rate_limiters.go` (DefaultTypedControllerRateLimiter),
 * golang.org/x/time/rate.
 */
const FIRST_DELAY_MS = 5
const LONGEST_DELAY_MS = 1_000_000
const BUCKET_SIZE = 100
const REFILL_PER_SECOND = 10

export class TokenBucket {
  /** The tokens at the time `#countedAtMs`. */
  #tokens = BUCKET_SIZE
  /** In milliseconds; undefined before the first call. */
  #countedAtMs: number | undefined

  /**
   * Promises the caller one token, and returns how many milliseconds it must wait for it. Nobody is refused, nobody
   * asks a second time, and no two callers get the same token. The bucket begins full. It fills continuously, but never
   * above its size.
   *
   * Example: of 103 callers at the same moment, the first 100 wait 0 ms, and the others 100, 200 and 300 ms. One more,
   * who comes 50 ms later, waits 350 ms.
   *
   * @lab 4.2 Take a token from the bucket
   */
  reserveMs(nowMs: number): number {
    // No timer fills the bucket: each call adds what has come since the last one.
    const elapsedMs = Math.max(0, nowMs - (this.#countedAtMs ?? nowMs))
    this.#countedAtMs = nowMs
    this.#tokens = Math.min(BUCKET_SIZE, this.#tokens + (elapsedMs / 1000) * REFILL_PER_SECOND) - 1
    // Below zero, the count is the caller's place in line: at -3, it waits for three new tokens.
    return this.#tokens >= 0 ? 0 : (-this.#tokens / REFILL_PER_SECOND) * 1000
  }
}

export class RateLimiter {
  /** Failures in a row, by key. */
  readonly #failures = new Map<string, number>()
  readonly #bucket = new TokenBucket()

  /**
   * Counts one more failure of this key, and returns the delay until its next try in milliseconds: the longer one of
   * the key's own delay and the bucket's.
   *
   * @lab 4.2 Calculate the delay after a failure
   */
  delayMs(key: string, nowMs: number): number {
    const failures = this.#failures.get(key) ?? 0
    this.#failures.set(key, failures + 1)
    const ownMs = Math.min(FIRST_DELAY_MS * 2 ** failures, LONGEST_DELAY_MS)
    return Math.max(ownMs, this.#bucket.reserveMs(nowMs))
  }

  /** The key was processed successfully: its failures no longer count. The bucket stays as it is. */
  forget(key: string): void {
    this.#failures.delete(key)
  }
}
