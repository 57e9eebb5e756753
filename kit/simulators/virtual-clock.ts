/**
 * A clock that a test advances. Timers fire in the order of their due times, and timers of the same time in the order of creation.
 */
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import { realSetImmediate } from '#kit/real-time.ts'
import { EventQueue } from './event-queue.ts'

export class VirtualClock implements Clock {
  #nowMs: number
  readonly #timers = new EventQueue()

  constructor(startMs = Date.UTC(2026, 0, 1)) {
    this.#nowMs = startMs
  }

  now(): number {
    return this.#nowMs
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    let isCancelled = false
    this.#timers.plan(this.#nowMs + Math.max(0, delayMs), () => {
      if (!isCancelled) callback()
    })
    return {
      cancel() {
        isCancelled = true
      },
    }
  }

  /** Advances the time, and fires each timer at its own due time. */
  advance(ms: number): void {
    const untilMs = this.#nowMs + ms
    while (this.#fireNext(untilMs));
    this.#nowMs = untilMs
  }

  /** As `advance`, but runs promise callbacks between two timers. */
  async advanceAsync(ms: number): Promise<void> {
    const untilMs = this.#nowMs + ms
    do await flushPromises()
    while (this.#fireNext(untilMs))
    this.#nowMs = untilMs
  }

  #fireNext(untilMs: number): boolean {
    const timer = this.#timers.takeDue(untilMs)
    if (!timer) return false
    this.#nowMs = timer.atMs
    timer.run()
    return true
  }
}

/** Runs all pending promise callbacks. */
async function flushPromises(): Promise<void> {
  await new Promise<void>((resolve) => realSetImmediate(resolve))
}
