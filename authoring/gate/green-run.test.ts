/** Every step can be done at any time. */

import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import { sample } from '#testing/sampling.ts'
import { runForResults } from './command-line.ts'
import type { SolvedStep } from './solved-steps.ts'

const all = labsToCheck(readCatalog()).flatMap(({ steps }) => steps.map(({ id }) => id))
const chosen = sample('gate/green-run', all)

it('all steps pass while others are not written', { timeout: 0 }, async () => {
  const { results, stderr } = await runForResults<SolvedStep>('green', ...chosen)
  expect(results.length, stderr).toBe(chosen.length)
  expect(results.filter(({ problems }) => problems.length > 0)).toEqual([])
})
