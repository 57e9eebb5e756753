/** Whole simulated clusters: the solutions break no rule. */
import { expect, it } from 'vitest'
import { playScenario } from '#simulation/workloads/scenario.ts'
import { describeFailure } from './simulation.ts'

const SEEDS = Array.from({ length: 200 }, (_, index) => 1 + index)

it.each(SEEDS)('the solutions break no rule with seed %i', async (seed) => {
  const run = await playScenario(seed)
  expect(run.violation && describeFailure(run, run.violation, [])).toBeUndefined()
})
