/**
 * Makes sure that a run never waits in silence. A problem is printed when it first appears. While no pod works, a line
 * says so every minute. After a quarter of an hour, the run ends with the last problem as its reason.
 */
import type { Clock, Timer } from '#kit/contracts/clock.ts'

const MINUTE_MS = 60_000
/** Enough to start a new node and pull the image, and for the longest pause of a Job between two pods. */
const GIVE_UP_AFTER_MINUTES = 15

export interface WatchdogOptions {
  readonly clock: Clock
  readonly progress: (message: string) => void
  /** Whether anything needs a pod now. */
  readonly isWaiting: () => boolean
  readonly giveUp: (reason: Error) => void
}

export class Watchdog {
  readonly #options: WatchdogOptions
  readonly #printed = new Set<string>()
  #lastProblem: string | undefined
  #sawWork = false
  #idleMinutes = 0
  #timer: Timer

  constructor(options: WatchdogOptions) {
    this.#options = options
    this.#timer = options.clock.setTimer(MINUTE_MS, () => this.#check())
  }

  /** A pod is judging. */
  sawWork(): void {
    this.#sawWork = true
  }

  /** @param kind of several problems of one kind, only the first is printed */
  report(problem: string, kind = problem): void {
    this.#lastProblem = problem
    if (!this.#printed.has(kind)) this.#options.progress(problem)
    this.#printed.add(kind)
  }

  stop(): void {
    this.#timer.cancel()
  }

  #check(): void {
    const { clock, progress, isWaiting, giveUp } = this.#options
    this.#timer = clock.setTimer(MINUTE_MS, () => this.#check())
    this.#idleMinutes = this.#sawWork || !isWaiting() ? 0 : this.#idleMinutes + 1
    this.#sawWork = false
    if (this.#idleMinutes === 0) return
    const problem = this.#lastProblem ? `The last problem: ${this.#lastProblem}` : 'The cluster reports no problem.'
    const message = `No pod has judged anything for ${this.#idleMinutes} min. ${problem}`
    if (this.#idleMinutes < GIVE_UP_AFTER_MINUTES) progress(message)
    else giveUp(new Error(message))
  }
}
