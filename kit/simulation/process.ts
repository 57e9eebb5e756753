/**
 * One life of a component, from its start to its crash. Whatever wakes its code goes through here: timers, answers,
 * watch events.
 *
 * So a crash needs no help from the component. It is never woken again, and cleans nothing up, as after `kill -9`. A
 * paused process is woken late, and finds that the time has moved on, as after `kill -STOP`.
 */
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { EventLoop, Origin } from './event-loop.ts'

export class Process {
  readonly clock: Clock
  readonly log: Log
  readonly #loop: EventLoop
  readonly #onEnd = new Set<() => void>()
  readonly #onError: (error: unknown) => void
  #state: 'running' | 'paused' | 'down' = 'running'
  /** What was due during the pause. */
  #held: (() => void)[] = []

  /** @param onError gets what a timer or a listener has thrown */
  constructor(loop: EventLoop, log: Log, onError = (error: unknown) => log.error('unexpected', error)) {
    this.#onError = onError
    this.#loop = loop
    this.log = log
    this.clock = {
      now: () => loop.now(),
      // As in Node, a timer takes at least 1 ms. Otherwise, code that polls for an answer would stop the time.
      setTimer: (delayMs, callback) => this.plan(Math.max(1, delayMs), loop.origin, callback),
      defer: (callback) => void this.plan(0, loop.origin, callback),
      standStillFor: (work) => {
        loop.standStillFor(work)
        return this.sleep(0)
      },
    }
  }

  get state(): 'running' | 'paused' | 'down' {
    return this.#state
  }

  /** Calls `callback` after this delay, if the process still exists, and as soon as it is not paused. */
  plan(delayMs: number, origin: Origin | undefined, callback: () => unknown): Timer {
    let waiting: (() => unknown) | undefined = callback
    const fire = () => {
      if (!waiting || this.#state === 'down') return
      if (this.#state === 'paused') return void this.#held.push(() => this.#loop.plan(0, origin, fire))
      try {
        const result = waiting()
        if (result instanceof Promise) result.catch(this.#onError)
      } catch (error) {
        this.#onError(error)
      }
    }
    const timer = this.#loop.plan(delayMs, origin, fire)
    return {
      cancel() {
        timer.cancel()
        waiting = undefined
      },
    }
  }

  sleep(ms: number, origin = this.#loop.origin): Promise<void> {
    return new Promise((resolve) => this.plan(ms, origin, resolve))
  }

  /** The outcome of work outside the process, such as a call to the runtime. It arrives only while the process runs. */
  async receive<T>(work: Promise<T>): Promise<T> {
    const { origin } = this.#loop
    try {
      return await work
    } finally {
      if (this.#state !== 'running' || this.#loop.origin !== origin) {
        await new Promise<void>((resolve) => this.plan(0, origin, resolve))
      }
    }
  }

  /**
   * For what the operating system does when a process ends: it closes the connections. Returns a function that
   * withdraws the call.
   */
  onEnd(close: () => void): () => void {
    this.#onEnd.add(close)
    return () => this.#onEnd.delete(close)
  }

  pause(): void {
    if (this.#state === 'running') this.#state = 'paused'
  }

  resume(): void {
    if (this.#state !== 'paused') return
    this.#state = 'running'
    for (const planAgain of this.#held.splice(0)) planAgain()
  }

  kill(): void {
    this.#state = 'down'
    this.#held = []
    for (const close of [...this.#onEnd]) close()
    this.#onEnd.clear()
  }
}
