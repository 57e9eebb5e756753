/** The solution of step 4.19 does more than its tests demand: `hasFields` alone misses this change. */
import { expect, it } from 'vitest'
import { startOperator } from '#controllers/operator.ts'
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { Judge } from '#simulation/judge/judge.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { find, isComplete } from '../../labs/04-controllers/tests/operator/checks.ts'
import { startWorld } from '../../labs/04-controllers/tests/operator/world.ts'

const SHOP = 'default/shop'

it('removes a label that somebody has added to the selector of the Service', async () => {
  onlyForOurSolution(4, 'that an operator removes labels from a selector')
  const judge = Judge.ofSeed(1)
  await judge.oversee(async () => {
    const world = await startWorld(judge, startOperator)
    await world.create(SHOP, 'open')
    await world.expect(isComplete, SHOP)
    await world.change(SHOP, { spec: { selector: { track: 'canary' } } }, resources.services)
    await world.expect(isComplete, SHOP)
    expect(find<Service>(world, resources.services, SHOP)?.spec?.selector).toEqual({ website: 'shop' })
  })
})
