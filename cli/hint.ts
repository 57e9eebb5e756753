/**
 * `npm run hint [3.2] [FUNCTION] [-- --again]`: shows a hint for one function of a step.
 *
 * If you do not name a function, the hints are about the one that made a test fail, or else about the next one to
 * write. Each time you run the command, you get one more hint: first a question, then a plan, and finally something
 * close to the code. `--again` starts with the first hint again.
 *
 * The tests of a small component come in numbered groups, called stages, and its hints are about the stage that fails.
 * To ask about another stage, add its number: `npm run hint 3.13 2`.
 *
 * If you do not name a step, the command uses the one from your last `npm run lab`.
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
