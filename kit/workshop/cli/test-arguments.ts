/** Reads the arguments of `npm test`. Flags that are not the kit's own go to Vitest. */
import { type CliOptions, parseCLI } from 'vitest/node'
import { UsageError } from '#course/terminal/usage-error.ts'
import { OWN_FLAGS } from './test-flags.mjs'

export interface TestArguments {
  readonly isQuick: boolean
  readonly isSampled: boolean
  readonly isAll: boolean
  /** A test file runs if its path contains one of these words. */
  readonly filter: string[]
  readonly options: CliOptions
}

export function parseTestArguments(args: readonly string[]): TestArguments {
  const isQuick = args.includes('--quick')
  const isSampled = args.includes('--sampled')
  const isAll = args.includes('--all')
  if (isSampled && isAll) throw new UsageError('Choose one of --all and --sampled.')
  const forVitest = args.filter((arg) => !OWN_FLAGS.includes(arg))
  return { isQuick, isSampled, isAll, ...parseCLI(['vitest', 'run', ...forVitest]) }
}
