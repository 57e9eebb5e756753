/**
 * The tests of every step catch all of its mutants.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */

import { beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { type Mutant, readMutants } from '#course/mutants.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { isStepChosen, labsToCheck } from '#testing/chosen-step.ts'
import { runForResults } from './command-line.ts'

interface MutantResult {
  readonly step: string
  readonly name: string
  readonly verdict: string
  readonly detail: string
}

const labs = labsToCheck(readCatalog())
const { mutants } = readMutants(root, labs)
const nameOf = ({ step, name }: Mutant) => `${step.id}/${name}`
const ofStep = (id: string) => mutants.filter((mutant) => mutant.step.id === id)
const chosen = labs.flatMap(({ steps }) => steps).flatMap(({ id }) => ofStep(id))

describe('the mutants', () => {
  let run: { results: MutantResult[]; stderr: string }

  beforeAll(async () => {
    run = await runForResults('mutants', ...(isStepChosen() ? chosen.map(nameOf) : []))
  }, 0)

  it('all have a result', () => {
    expect(run.results.length, run.stderr).toBe(chosen.length)
  })

  it('of a whole component are caught by the scenario that is made for them', () => {
    const elsewhere = chosen.filter(({ step, name, caughtBy }) => {
      const result = run.results.find((each) => each.step === step.id && each.name === name)
      const needsScenario = step.id === '1.15' || (step.whole === true && caughtBy !== undefined)
      return needsScenario && !result?.detail.includes(caughtBy!)
    })
    expect(elsewhere.map(nameOf)).toEqual([])
  })

  for (const lab of labs) {
    it.each(lab.steps.map(({ id, title }) => ({ id, title })))('of step $id ($title) are caught', ({ id }) => {
      const names = ofStep(id).map((mutant) => mutant.name)
      expect(names.length, `step ${id} needs two mutants`).toBeGreaterThanOrEqual(2)
      expect(new Set(names).size, 'their names are unique').toBe(names.length)
      const verdicts = run.results.filter((each) => each.step === id)
      const escaped = verdicts.filter((each) => each.verdict !== 'caught')
      expect(escaped.map((each) => `${each.name} ${each.verdict}: ${each.detail}`)).toEqual([])
      expect(verdicts).toHaveLength(names.length)
    })
  }
})
