/** Stage 7: what the operator knows is seconds old. */
import { WEBSITES } from '#controllers/given/operator/website.ts'
import { resources } from '#kit/api/resources.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { find, hasNoRecord, isComplete, isGone, staysUnchanged } from './checks.ts'
import { type OperatorWorld, type StartOperator, startWorld, TIMEOUT_MS } from './world.ts'

const SHOP = 'default/shop'
const SIEVE = 'Sieve, OSDI 2022'
const LAG_MS = 3_000
const component = 'operator'

export function staleScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'does no harm with a cache that is three seconds old',
      scenario:
        'All watch events arrive three seconds late, also those of its own writes. A Website is created, gets a ' +
        'finalizer from another controller, is changed twice, and is deleted.',
      rule:
        'What a cache shows may have changed since. A write that depends on it names its resourceVersion, and what ' +
        'cannot be checked like this is asked for.',
      source: SIEVE,
      async play(judge) {
        const world = await startLagging(judge, start)
        await world.create(SHOP, 'open')
        await judge.run(1_000)
        await world.setOtherFinalizer(SHOP, true)
        await world.expect(isComplete, SHOP)
        await world.change(SHOP, { spec: { html: 'sale' } })
        await judge.run(1_000)
        await world.change(SHOP, { spec: { html: 'sold out', replicas: 0 } })
        await world.delete(SHOP, resources.services)
        await world.expect(isComplete, SHOP)
        await world.delete(SHOP)
        await world.expect(hasNoRecord, SHOP)
        await world.setOtherFinalizer(SHOP, false)
        await world.expect(isGone, SHOP)
      },
    },
    {
      title: 'is not misled by a Website that is gone, or that is another one now',
      scenario:
        'All watch events arrive three seconds late. One Website is deleted before the operator sees it. Another ' +
        'one is deleted, and at once created again.',
      rule:
        'A Website in the cache may not exist any more. If a write to it fails, the reconcile ends. A new object ' +
        'with an old name has a new uid, and needs new children.',
      source: SIEVE,
      async play(judge) {
        const world = await startLagging(judge, start)
        await world.create('default/brief', 'open')
        await judge.run(1_000)
        await world.delete('default/brief')
        await world.create(SHOP, 'open')
        await world.expect(isComplete, SHOP)
        await world.expect(isGone, 'default/brief')
        await world.delete(SHOP)
        await judge.eventually(() => find(world, WEBSITES, SHOP) && isGone(world, SHOP), TIMEOUT_MS)
        await world.create(SHOP, 'under new management')
        await world.expect(isComplete, SHOP)
      },
    },
    {
      title: 'does not repair a child that is no longer its own',
      scenario:
        'All watch events arrive three seconds late. A user edits the ConfigMap, and a second later removes its ' +
        'owner reference.',
      rule: 'A cache can show an owner that a child no longer has. So a repair names the resourceVersion of the cache.',
      source: SIEVE,
      async play(judge) {
        const world = await startLagging(judge, start)
        await world.create(SHOP, 'open')
        await world.expect(isComplete, SHOP)
        const data = { 'index.html': 'private notes' }
        await world.change(SHOP, { data }, resources.configMaps)
        await judge.run(1_000)
        await world.change(SHOP, { metadata: { ownerReferences: null }, data }, resources.configMaps)
        judge.always(staysUnchanged(world, resources.configMaps, SHOP))
        await judge.run(15_000)
      },
    },
  ]
}

async function startLagging(judge: Judge, start: StartOperator): Promise<OperatorWorld> {
  const world = await startWorld(judge, start)
  await world.fault('from now on, watch events reach the operator 3 s late', {
    type: 'network',
    component,
    faults: { watchLagMs: LAG_MS },
  })
  return world
}
