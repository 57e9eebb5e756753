/**
 * A few whole runs. `tests/soak/simulation.test.ts` plays more.
 *
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { playScenario } from './scenario.ts'

it.each([1, 3])(
  'the scenario of seed %i breaks no rule (npm run soak -- simulation --seeds 1 --from <seed>)',
  async (seed) => {
    const { violation, cluster } = await playScenario(seed)
    expect(violation?.message).toBeUndefined()
    expect(cluster.journal.writes.filter(({ resource }) => resource === 'pods').length).toBeGreaterThan(0)
  },
)
