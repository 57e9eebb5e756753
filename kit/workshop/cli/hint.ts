/**
 * `npm run hint [3.2] [FUNCTION] [-- --again]`: shows a hint for a part of a step.
 *
 * The hints are about the function that you name, or else the one that has failed, or else the next one to write. Each
 * call shows one more: a question, the plan in words, and nearly the code. `--again` starts with the first hint again.
 * The hints of a whole component are about the stage that fails. For another stage, name its number.
 * Without a number, the step is that of your last `npm run lab`.
 */

import { parseArgs } from 'node:util'
import { readCatalog } from '#course/catalog.ts'
import { nextHint } from '#course/runner/hints/hints.ts'
import { readLastRun } from '#course/runner/hints/last-run.ts'
import { selectStep } from '#course/runner/session/selection.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

export function main(args: string[]): number {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { again: { type: 'boolean', default: false } },
  })
  const { lab, step } = selectStep(readCatalog(), positionals[0] ?? readLastRun(repositoryRoot)?.step, 'hint')
  const again = values.again || process.env.npm_config_again === 'true'
  console.log(`\n${nextHint(repositoryRoot, lab, step, { again, part: positionals[1] }).join('\n')}`)
  return 0
}
