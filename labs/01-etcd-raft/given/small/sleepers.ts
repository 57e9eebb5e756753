/**
 * One place where all code of a member waits: `while (!isDone()) await sleep()`.
 *
 * Whoever has changed something calls `wakeAll`. Then each sleeper checks its condition again, and sleeps on if it is
 * still false. So a call too many does no harm. Source: Go's `sync.Cond`.
 */

export interface Sleepers {
  /** Resolves at the next call of `wakeAll`. */
  sleep(): Promise<void>
  wakeAll(): void
}

export function createSleepers(): Sleepers {
  const sleepers: (() => void)[] = []
  return {
    sleep: () => new Promise((wake) => sleepers.push(wake)),
    wakeAll() {
      for (const wake of sleepers.splice(0)) wake()
    },
  }
}
