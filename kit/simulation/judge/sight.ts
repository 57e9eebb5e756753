/**
 * What a component can have seen. Its cache may be old because events take time, and because a fault has kept them
 * away. A rule excuses a write that was right for some state since then.
 */
import type { Judge } from './judge.ts'

interface Period {
  readonly fromMs: number
  untilMs: number
}

export class Sight {
  /** How long a component may need to notice a change, if no fault is in the way. */
  delayMs = 0
  readonly #judge: Judge
  readonly #blindPeriods: Period[] = []
  readonly #startsMs: number[] = []

  constructor(judge: Judge) {
    this.#judge = judge
  }

  /** The component may learn nothing new until the returned function is called. */
  blind(): () => void {
    const period = { fromMs: this.#judge.nowMs, untilMs: Number.POSITIVE_INFINITY }
    this.#blindPeriods.push(period)
    return () => {
      period.untilMs = this.#judge.nowMs
    }
  }

  noteStart(): void {
    this.#startsMs.push(this.#judge.nowMs)
  }

  /** When the process has started that ran at this time. It knows nothing of what was before. */
  startBefore(atMs: number): number {
    return this.#startsMs.findLast((startMs) => startMs <= atMs) ?? 0
  }

  /** The time of the oldest state on which a request of this time may rest. */
  oldestViewMs(sentMs: number): number {
    let oldestMs = sentMs - this.delayMs
    for (const { fromMs, untilMs } of this.#blindPeriods.toSorted((a, b) => b.untilMs - a.untilMs)) {
      if (fromMs <= sentMs && untilMs >= oldestMs) oldestMs = Math.min(oldestMs, fromMs - this.delayMs)
    }
    return Math.max(oldestMs, this.startBefore(sentMs))
  }
}
