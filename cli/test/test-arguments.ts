/** Reads the arguments of `npm test`. Flags that are not the kit's own go to Vitest. */
import { type CliOptions, parseCLI } from 'vitest/node'
import { UsageError } from '#course/terminal/usage-error.ts'
import { OWN_FLAGS } from '../launch/test-flags.mjs'

export interface TestArguments {
  readonly isQuick: boolean
  readonly isSampled: boolean
  readonly isAll: boolean
  readonly isSlow: boolean
  /** No word or flag narrows the run to some files or tests. */
  readonly isWhole: boolean
  /** A test file runs if its path contains one of these words. */
  readonly filter: string[]
  readonly options: CliOptions
}

export function parseTestArguments(args: readonly string[]): TestArguments {
  const isQuick = args.includes('--quick')
  const isSampled = args.includes('--sampled')
  const isAll = args.includes('--all')
  const isSlow = args.includes('--slow')
  if (isSampled && isAll) throw new UsageError('Choose one of --all and --sampled.')
  const forVitest = args.filter((arg) => !OWN_FLAGS.includes(arg))
  const isWhole = !isQuick && forVitest.length === 0
  if (isSlow && !isWhole) {
    throw new UsageError('--slow runs all slow tests. To run some, leave it out and name them: npm test -- first-day')
  }
  return { isQuick, isSampled, isAll, isSlow, isWhole, ...parseCLI(['vitest', 'run', ...forVitest]) }
}
