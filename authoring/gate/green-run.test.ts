/**
 * Every step can be done at any time.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import { ONE_STEP_OF_EACH_LAB, sample } from '#testing/sampling.ts'
import { runForResults } from './command-line.ts'
import type { SolvedStep } from './solved-steps.ts'

const all = labsToCheck(readCatalog()).flatMap(({ steps }) => steps.map(({ id }) => id))
const chosen = sample(all, { of: 'steps', only: ONE_STEP_OF_EACH_LAB })

it('all steps pass while others are not written', { timeout: 0 }, async () => {
  const { results, stderr } = await runForResults<SolvedStep>('green', ...chosen)
  expect(results.length, stderr).toBe(chosen.length)
  expect(results.filter(({ problems }) => problems.length > 0)).toEqual([])
})
