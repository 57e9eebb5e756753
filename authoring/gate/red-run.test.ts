/**
 * Every step fails on the stubs, and names the parts to write.
 *
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import type { BegunResult } from './begun-steps.ts'
import { runForResults } from './command-line.ts'

const labs = labsToCheck(readCatalog())

describe('on the stubs', () => {
  let run: { results: BegunResult[]; stderr: string }

  beforeAll(async () => {
    run = await runForResults('red', ...labs.flatMap(({ steps }) => steps.map(({ id }) => id)))
  }, 0)

  for (const lab of labs) {
    it.each(lab.steps.map(({ id, title }) => ({ id, title })))(
      'step $id ($title) fails, and names the step and each of its parts',
      ({ id }) => {
        const step = run.results.find((each) => each.step === id)
        expect(step?.problems ?? [`did not run: ${run.stderr}`]).toEqual([])
        expect(step?.failed).toBeGreaterThan(0)
      },
    )
  }
})
