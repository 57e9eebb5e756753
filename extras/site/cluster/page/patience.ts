/**
 * When a card of the tour has waited so long that it offers a fresh cluster, even if it knows no reason. It counts the
 * cluster's time, because a slow computer, a pause or a lower speed do not mean that anything is wrong.
 */
import type { Wait } from './tour-cards.ts'

/** A wait that speeds up the time expects to be long, and gets so many times more. */
const PATIENCE_MS = 15_000

export class Patience {
  isOver = false
  #waiting: { readonly sinceMs: number; readonly speed: number } | undefined

  /** @param nowMs by the cluster's clock */
  follow(wait: Wait | undefined, nowMs: number): void {
    const speed = wait && (wait.speed ?? 1)
    if (speed !== this.#waiting?.speed) this.#waiting = speed ? { sinceMs: nowMs, speed } : undefined
    this.isOver = this.#waiting !== undefined && nowMs - this.#waiting.sinceMs > PATIENCE_MS * this.#waiting.speed
  }

  reset(): void {
    this.follow(undefined, 0)
  }
}
