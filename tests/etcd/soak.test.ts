/**
 * @module-tag slow
 * @module-tag own-process
 */
import { describe, expect } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { playOrThrow } from '#pages/raft-trace/play-or-throw.ts'
import { createCore } from '#pages/raft-trace/scenario-test.ts'
import { playScenario } from '#simulators/raft/scenario.ts'
import { soakScenario } from '#simulators/raft/scenarios/soak.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { sample } from '#testing/sampling.ts'

/** In parts, so that none takes long. `npm run soak -- etcd` runs more seeds. */
const PART = 20
const PARTS = 10

describe('all faults together', () => {
  const { title, scenario, rule, source } = soakScenario
  const firstSeeds = seeds(PARTS).map((part) => 1 + (part - 1) * PART)
  const sampledSeeds = sample(firstSeeds, { of: 'ranges of seeds', first: 2 })
  for (const from of sampledSeeds) {
    const about = `${title}: seeds ${from} to ${from + PART - 1}`
    labTest(about, { scenario, rule, source, timeoutMs: 120_000 }, ({ seed, trace }) => {
      for (const number of seeds(PART, from)) {
        seed(number)
        playOrThrow(soakScenario, number, createCore, repositoryRoot, ({ path }) => trace(path))
      }
    })
  }

  labTest(
    'the same seed is the same run, to the last event',
    {
      scenario: 'Ten seeds are played twice each.',
      rule: 'A run depends only on the seed and the code. So each failure can be repeated.',
      source: 'kit/simulators/raft/simulator.ts',
    },
    () => {
      for (const seed of seeds(10)) {
        const [once, again] = [0, 1].map(() => JSON.stringify(playScenario(soakScenario, seed, createCore).trace))
        expect(once === again, `seed ${seed} gives the same trace twice`).toBe(true)
      }
    },
  )
})
