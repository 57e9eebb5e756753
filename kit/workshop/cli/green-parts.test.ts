/** Learners write a step part by part: no test may call right code wrong because another part is missing. */

import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { isStepChosen, labsToCheck } from '#testing/chosen-step.ts'
import { sample } from '#testing/sampling.ts'
import type { BegunResult } from '../gate/begun-steps.ts'
import { runForResults } from '../gate/command-line.ts'

const all = labsToCheck(readCatalog()).flatMap(({ steps }) => steps.map(({ id }) => id))
const chosen = sample('cli/green-parts', all)

it('a part that is right passes while others are missing', { timeout: 0 }, async () => {
  const { results, stderr } = await runForResults<BegunResult>('green', '--parts', ...chosen)
  expect(results.length, stderr).toBeGreaterThan(isStepChosen() ? 0 : 2 * chosen.length)
  expect(results.flatMap(({ step, part, problems }) => problems.map((each) => `${step} ${part}: ${each}`))).toEqual([])
})
