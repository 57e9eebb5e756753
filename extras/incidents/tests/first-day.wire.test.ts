/**
 * An incident on a learner's first day, with the real command. `tests/commands/first-day.wire.test.ts` says where it runs.
 *
 * @module-tag slow
 * @module-tag not-sampled
 * @module-tag own-process
 */

import { it, onTestFinished } from 'vitest'
import { beginFirstDay } from '#authoring/gate/first-day.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf, seedFor } from '../start.ts'

const { start } = beginFirstDay()

it('solves an incident', { timeout: 600_000 }, async () => {
  const incident = INCIDENTS.find(({ id }) => id === 'pending-pods')!
  const seed = seedFor(incident, 'taint')
  const [repair] = Object.values(scenarioOf(incident, seed).scenario.repairs)
  await start('incident', `${INCIDENTS.indexOf(incident) + 1}`, '--seed', `${seed}`).endsWith(0)
  onTestFinished(async () => void (await start('incident', 'stop').endsWith(0)))
  await start('incident', 'check').endsWith(1)
  await start('incident', 'run', repair!).endsWith(0)
  await start('incident', 'check').endsWith(0)
})
