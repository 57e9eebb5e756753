/**
 * The time of a simulated cluster. All that happens is an event in one queue: a timer fires, or a message arrives. The
 * loop takes the next event, and lets all promise callbacks that follow from it run before it takes another.
 *
 * Guarantee: the order of events depends only on their times and on the order in which they were planned. So it is the
 * same on each machine, at each speed, and however a run is divided into pieces.
 *
 * Source: FoundationDB's simulator; TigerBeetle's VOPR.
 */
import type { Timer } from '#kit/contracts/clock.ts'
import { realSetImmediate } from '#kit/real-time.ts'
import { EventQueue } from '#simulators/event-queue.ts'

/** Why the present event happens. An event inherits it from the event that planned it. */
export interface Origin {
  /** The revision of the change that a component is reacting to. */
  readonly cause?: number | undefined
  /** Only inside the API server, and only until it has answered. */
  request?: SentRequest | undefined
}

export interface SentRequest {
  /** A component's name, or "user". */
  readonly by: string
  readonly controller?: string | undefined
  readonly method: string
  readonly path: string
}

export const START_MS = Date.UTC(2026, 0, 1)
/** With more events in one millisecond, some code keeps waking itself, and the time would stand still. */
const MAX_EVENTS_AT_ONCE = 1_000_000
/** After so many events, the real timers and sockets of this process get a turn. */
const EVENTS_PER_TURN = 5_000

export class EventLoop {
  origin: Origin | undefined
  readonly #events = new EventQueue()
  readonly #realWork: Promise<unknown>[] = []
  #nowMs = START_MS
  #count = 0
  /** Of the last event. Each request has a deadline that is cancelled, so there are many. */
  #wasCancelled = false
  #failure: { readonly error: unknown } | undefined

  now(): number {
    return this.#nowMs
  }

  get elapsedMs(): number {
    return this.#nowMs - START_MS
  }

  /** Times are whole milliseconds. */
  plan(delayMs: number, origin: Origin | undefined, callback: () => void): Timer {
    let waiting: (() => void) | undefined = callback
    this.#events.plan(this.#nowMs + (delayMs > 0 ? Math.ceil(delayMs) : 0), () => {
      this.#wasCancelled = !waiting
      this.origin = origin
      waiting?.()
    })
    return {
      cancel() {
        waiting = undefined
      },
    }
  }

  /** No further event runs until this real work has ended. */
  standStillFor(work: Promise<unknown>): void {
    this.#realWork.push(work.catch(() => {}))
  }

  /** Makes `run` throw this error at the end of the present millisecond. */
  fail(error: unknown): void {
    this.#failure ??= { error }
  }

  /**
   * Runs events for `ms`, or until `isDone`. It stops only between two milliseconds, so the time alone says where it
   * has stopped.
   *
   * @returns whether it was done
   */
  async run(ms: number, isDone: () => boolean = () => false): Promise<boolean> {
    const untilMs = this.#nowMs + Math.ceil(ms)
    // From here on, this function runs as a promise callback, which `afterPromises` relies on.
    await undefined
    await afterPromises()
    for (;;) {
      let atOnce = 0
      for (let event = this.#takeDue(); event; event = this.#takeDue()) {
        if (++atOnce > MAX_EVENTS_AT_ONCE)
          throw new Error(`The time stands still at ${this.elapsedMs} ms: a component keeps waking itself.`)
        if (this.#realWork.length > 0) await Promise.all(this.#realWork.splice(0))
        event.run()
        if (this.#wasCancelled) continue
        if (++this.#count % EVENTS_PER_TURN === 0) await afterOtherEvents()
        await afterPromises()
      }
      this.origin = undefined
      this.#throwFailure()
      if (isDone()) return true
      if (this.#nowMs >= untilMs) return false
      this.#nowMs = Math.min(this.#events.nextMs, untilMs)
    }
  }

  #takeDue() {
    return this.#events.takeDue(this.#nowMs)
  }

  #throwFailure(): void {
    const failure = this.#failure
    this.#failure = undefined
    if (failure) throw failure.error
  }
}

export function afterOtherEvents(): Promise<void> {
  return new Promise((resolve) => realSetImmediate(resolve))
}

/**
 * Node runs a tick as soon as no promise callback is left, without a round of its own event loop. A browser has nothing
 * like it.
 */
const afterOwnPromises: () => Promise<void> =
  process.release?.name === 'node' ? () => new Promise((resolve) => process.nextTick(resolve)) : afterOtherEvents

let afterPromises = afterOwnPromises

/** Resolves when no promise callback is left, here or in the process of a component. */
export function runPromiseCallbacks(): Promise<void> {
  return afterPromises()
}

/**
 * For the checker, where a component runs in another process.
 *
 * @param runPromises runs the promise callbacks of that process. It returns false if there were none
 */
export function waitAlsoFor(runPromises: (() => boolean) | undefined): void {
  afterPromises = runPromises
    ? async () => {
        do await afterOwnPromises()
        while (runPromises())
      }
    : afterOwnPromises
}
