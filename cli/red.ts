/**
 * `npm run red -- [3 | 3.2] [--json]`: does every step fail on the stubs as it should?
 *
 * For those who write labs; `npm test` runs it as well.
 */

import { parseArgs } from 'node:util'
import { runBegunSteps } from '#authoring/gate/begun-steps.ts'
import { readCatalog } from '#course/catalog.ts'
import { stepFilter } from '#course/runner/session/selection.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { json: { type: 'boolean', default: false } },
  })
  const labs = readCatalog()
  let isRight = true
  let checked = 0
  await runBegunSteps(repositoryRoot, labs, stepFilter(labs, positionals), false, (result) => {
    const { step, tests, failed, problems } = result
    checked++
    isRight &&= problems.length === 0
    const verdict = problems.length === 0 ? 'as it should' : problems.join('\n      ')
    console.log(values.json ? JSON.stringify(result) : `${step.padEnd(5)} ${failed} of ${tests} tests fail: ${verdict}`)
  })
  if (checked === 0) console.error('Nothing was checked: no such step has tests of this kind.')
  return isRight && checked > 0 ? 0 : 1
}
