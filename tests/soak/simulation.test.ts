/**
 * Whole simulated clusters: the solutions break no rule.
 *
 * @module-tag slow
 * @module-tag early
 */

import { expect, it } from 'vitest'
import { addCounts, type WriteCounts } from '#simulation/rules/write-counts.ts'
import { playScenario } from '#simulation/workloads/scenario.ts'
import { sample } from '#testing/sampling.ts'
import { describeFailure } from './simulation.ts'

const SEEDS = Array.from({ length: 200 }, (_, index) => 1 + index)
/** Over all seeds, each rule must judge at least so many writes, and this share of those that it applies to. */
const MIN_JUDGED = 5
const MIN_SHARE = 0.1

let counts: WriteCounts = {}
let played = 0

const sampledSeeds = sample(SEEDS, { of: 'seeds', first: 3 })

it.each(sampledSeeds)('the solutions break no rule with seed %i', async (seed) => {
  const run = await playScenario(seed)
  counts = addCounts(counts, run.counts)
  played++
  expect(run.violation && describeFailure(run, run.violation, [])).toBeUndefined()
})

it('no rule judges next to nothing', ({ skip }) => {
  skip(played < SEEDS.length, 'only some seeds were played')
  const idle = Object.entries(counts).filter(
    ([, { judged, excused }]) => judged < Math.max(MIN_JUDGED, MIN_SHARE * (judged + excused)),
  )
  expect(Object.fromEntries(idle)).toEqual({})
})
