/** The options of `npm run lab` that try a whole component with new random numbers: `--seeds`, `--seed` and `--history`. */
import { randomInt } from 'node:crypto'
import type { Lab, Step } from '#course/catalog.ts'
import { hasPassed } from '#course/runner/outcomes/outcome.ts'
import { runChosenTests } from '#course/runner/session/chosen-tests.ts'
import { runWithSeeds, useRunSeed } from '#course/runner/session/other-seeds.ts'
import { createLabRunner } from '#course/runner/testing/run-labs.ts'
import { UsageError, wholeNumber } from '#terminal/usage-error.ts'

export interface RandomFlags {
  readonly seeds?: string | undefined
  readonly seed?: string | undefined
  readonly history: boolean
  /** Those of `-t`. */
  readonly words: string | undefined
  readonly hasOtherFlags: boolean
}

export const MAX_SEED = 2 ** 31 - 1
export const MAX_RUNS = 10_000
const HISTORY_USAGE = '--history needs step 1.15, and takes no other option than --seed: npm run lab 1.15 -- --history'
const SEEDS_USAGE =
  '--seeds and --seed need one step with an empty file, and no other option, except that --seed works with -t. ' +
  'For instance: npm run lab 1.15 -- --seeds 20'

/** Returns the exit code. */
export async function runRandomly(
  root: string,
  selection: { readonly lab: Lab; readonly step?: Step | undefined } | undefined,
  { history, words, hasOtherFlags, ...texts }: RandomFlags,
): Promise<number> {
  const count = texts.seeds === undefined ? undefined : wholeNumber('--seeds', texts.seeds, 1, MAX_RUNS)
  const seed = texts.seed === undefined ? undefined : wholeNumber('--seed', texts.seed, 0, MAX_SEED)
  const nextSeed = () => seed ?? randomInt(1, MAX_SEED)
  const { lab, step } = selection ?? {}
  if (!lab || !step?.whole || hasOtherFlags) throw new UsageError(history ? HISTORY_USAGE : SEEDS_USAGE)

  if (history) {
    if (step.small || count !== undefined || words !== undefined) throw new UsageError(HISTORY_USAGE)
    // Only this option needs a client of etcd.
    return (await import('./history.ts')).checkHistory(root, lab, step, nextSeed())
  }
  if (count !== undefined && (seed !== undefined || words !== undefined)) throw new UsageError(SEEDS_USAGE)
  if (words === undefined) {
    return (await runWithSeeds(root, lab, step, Array.from({ length: count ?? 1 }, nextSeed))) ? 0 : 1
  }
  useRunSeed(nextSeed())
  const runner = await createLabRunner([{ lab, steps: [step] }], { watchesLoops: true })
  const [outcome] = await runChosenTests(runner, words, { root, lab, steps: [step], print: true })
  await runner.close()
  if (!outcome) return 2
  return hasPassed(outcome) ? 0 : 1
}
