/**
 * Saved moves name pods, and their generated names depend on the victims that preemption has picked before. These names
 * are those of release df58f901.
 *
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { INCIDENTS } from '../list.ts'
import { start } from '../start.ts'

it('the second outage of nightly-outage leaves the same pods pending', { timeout: 120_000 }, async () => {
  const { cluster } = await start(INCIDENTS.find(({ id }) => id === 'nightly-outage')!, 1, { rules: 2 })
  await cluster.run(190_000)
  const pending = cluster.list<Pod>(resources.pods).filter(({ spec }) => !spec?.nodeName)
  expect(pending.map(({ metadata }) => metadata.name.slice(-5)).sort()).toEqual(['6cv92', 'jwhh7', 's7mvw'])
})
