/**
 * Learners write a step part by part: no test may call right code wrong because another part is missing.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { expect, it } from 'vitest'
import type { BegunResult } from '#authoring/gate/begun-steps.ts'
import { runForResults } from '#authoring/gate/command-line.ts'
import { readCatalog } from '#course/catalog.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import { ONE_STEP_OF_EACH_LAB, sample } from '#testing/sampling.ts'

const all = labsToCheck(readCatalog()).flatMap((lab) => lab.steps.map((step) => ({ lab, step })))
const chosen = sample(all, { of: 'steps', only: ONE_STEP_OF_EACH_LAB }, ({ step }) => step.id)

it('a part that is right passes while others are missing', { timeout: 0 }, async () => {
  const ids = chosen.map(({ step }) => step.id)
  const { results, stderr } = await runForResults<BegunResult>('green', '--parts', ...ids)
  // The tests run after each part but the last.
  const parts = chosen.flatMap(({ lab, step }) => readParts(repositoryRoot, lab, step).slice(0, -1))
  expect(parts).not.toEqual([])
  expect(results.length, stderr).toBe(parts.length)
  expect(results.flatMap(({ step, part, problems }) => problems.map((each) => `${step} ${part}: ${each}`))).toEqual([])
})
