/**
 * Random numbers from a seed, so that every random test can be replayed: same seed, same run.
 */
import { randomNumbers } from '#kit/random-numbers.ts'

export interface Random {
  readonly seed: number
  /** In [0, 1). */
  next(): number
  /** An integer in [0, bound). */
  below(bound: number): number
  /** True with this probability. */
  chance(probability: number): boolean
  pick<T>(items: readonly T[]): T
}

/**
 * Is combined with every seed of a run. The checker chooses a new one for each run, so that no submission can know the inputs. A learner's
 * run has none, and is the same every time. `RUN_SEED=… npm run lab 3.1` repeats a graded run.
 */
const runSeed = Number(process.env.RUN_SEED ?? 0)

export function createRandom(seed: number, salt = runSeed): Random {
  const next = randomNumbers(seed ^ salt)
  const below = (bound: number) => Math.floor(next() * bound)
  return {
    seed,
    next,
    below,
    chance: (probability) => next() < probability,
    pick(items) {
      if (items.length === 0) throw new RangeError('pick() from an empty list')
      return items[below(items.length)]!
    },
  }
}

/** The share of seeds that the checker tries, where a seed takes it much longer than it takes a learner. */
const seedShare = Number(process.env.SEED_SHARE ?? 1)

/** The seeds of a random test. The same seed always gives the same run. */
export function seeds(count: number, from = 1): number[] {
  return Array.from({ length: Math.ceil(count * seedShare) }, (_, offset) => from + offset)
}
