/** Stage 4: each Website has one DNS record, which goes before the Website does. */
import { hostOf } from '#controllers/given/operator/website.ts'
import { splitKey } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { hasNoRecord, hasRecord, isComplete, isGone } from './checks.ts'
import { type StartOperator, startWorld, TIMEOUT_MS } from './world.ts'

const SHOP = 'default/shop'
const BLOG = 'default/blog'
const FINALIZERS = 'Kubernetes documentation, "Finalizers"'

export function finalizerScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'keeps one DNS record for each Website, until the Website is deleted',
      scenario:
        'Two Websites are created. The Service of one is deleted, and comes back with another address. Then this ' +
        'Website is deleted.',
      rule:
        'Each Website has exactly one record, with its Service’s cluster IP. The record is gone before the Website ' +
        'is.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        for (const key of [SHOP, BLOG]) await world.create(key, 'open')
        await world.expect(isComplete, SHOP, BLOG)
        await world.delete(SHOP, resources.services)
        await world.expect(isComplete, SHOP)
        await world.delete(SHOP)
        await world.expect(isGone, SHOP)
        await world.expect(hasRecord, BLOG)
      },
    },
    {
      title: 'waits for a provider that is down, and leaves other finalizers alone',
      scenario:
        'While the DNS provider is down, one Website is deleted and one is created. A third one has a finalizer of ' +
        'another controller, and is deleted later.',
      rule:
        'A call that fails is tried again, although no event asks for it. The operator removes only its own ' +
        'finalizer, and only when the record is gone.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        for (const key of [SHOP, BLOG]) await world.create(key, 'open')
        await world.expect(isComplete, SHOP, BLOG)
        world.dns.isDown = true
        judge.note('the DNS provider is down')
        await world.delete(SHOP)
        await world.create('default/news', 'open')
        await judge.run(5_000)
        world.dns.isDown = false
        judge.note('the DNS provider is back')
        await world.expect(isGone, SHOP)
        await world.expect(isComplete, 'default/news')
        await world.setOtherFinalizer(BLOG, true)
        await world.delete(BLOG)
        await world.expect(hasNoRecord, BLOG)
        await world.setOtherFinalizer(BLOG, false)
        await world.expect(isGone, BLOG)
      },
    },
    {
      title: 'recovers within a minute after a long outage of the provider',
      scenario:
        'The DNS provider is down for 200 seconds. At the start of that time, one Website is deleted and one is created.',
      rule:
        'Everything is right within 60 seconds after the end of a fault. A delay that doubles after each failure needs ' +
        'a limit. The given reconcile loop waits for up to 1,000 seconds, unless you call enqueueAfter.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        await world.create(SHOP, 'open', 0)
        await world.expect(isComplete, SHOP)
        world.dns.isDown = true
        judge.note('the DNS provider is down')
        await world.delete(SHOP)
        await world.create(BLOG, 'open', 0)
        await judge.run(200_000)
        world.dns.isDown = false
        judge.note('the DNS provider is back')
        await world.expect((observed, key) => (key === SHOP ? isGone : isComplete)(observed, key), SHOP, BLOG)
      },
    },
    {
      title: 'expects that each call of the provider can fail',
      scenario:
        'The provider creates the record of a Website, but its answer is lost. Later, the Website is deleted, and ' +
        'the provider refuses the first deletion of the record.',
      rule: 'After a call that has failed, ask the provider what exists. The call may or may not have had its effect.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        world.dns.faults.set('create', 'loses its answer')
        await world.create(SHOP, 'open', 0)
        await world.expect(isComplete, SHOP)
        world.dns.faults.set('delete', 'is refused')
        await world.delete(SHOP)
        await world.expect(isGone, SHOP)
      },
    },
    {
      title: 'deletes all records that are too many',
      scenario:
        'The provider has old records for the host of a new Website. Before the Website is deleted, there are such ' +
        'records again.',
      rule:
        'A host can have any number of records. The operator keeps only the right one, and none when the Website is ' +
        'deleted.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        const addOldRecords = () => {
          const host = hostOf({ metadata: splitKey(SHOP) })
          judge.note(`somebody adds two DNS records for ${host}`)
          for (const address of ['192.0.2.1', '192.0.2.2']) world.dns.add(host, address)
        }
        addOldRecords()
        await world.create(SHOP, 'open')
        await world.expect(isComplete, SHOP)
        await world.fault('the operator stops', { type: 'stop', component: 'operator' })
        addOldRecords()
        await world.delete(SHOP)
        await world.fault('the operator starts again', { type: 'start', component: 'operator' })
        await world.expect(isGone, SHOP)
      },
    },
    {
      title: 'deletes the record of a Website that cannot be built',
      scenario:
        'The Website "my.site" has a name that no Service may have, so it gets no record from the operator. Somebody else ' +
        'has created one for its host. Then the Website is deleted.',
      rule:
        'No record outlives its Website, whoever has created the record. So a Website needs the finalizer even if ' +
        'its children cannot be created.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        const key = 'default/my.site'
        const host = hostOf({ metadata: splitKey(key) })
        judge.note(`somebody adds a DNS record for ${host}`)
        world.dns.add(host, '192.0.2.1')
        await world.create(key, 'open', 0)
        await judge.run(TIMEOUT_MS)
        await world.delete(key)
        await world.expect(isGone, key)
      },
    },
    {
      title: 'deletes a second record with the right address',
      scenario: 'While the operator is down, somebody adds a record that equals the one of a Website.',
      rule: 'A host has exactly one record. Of two equal records, one is too many.',
      source: FINALIZERS,
      async play(judge) {
        const world = await startWorld(judge, start)
        await world.create(SHOP, 'open')
        await world.expect(isComplete, SHOP)
        await world.fault('the operator stops', { type: 'stop', component: 'operator' })
        const { host, address } = world.dns.recordsOf(hostOf({ metadata: splitKey(SHOP) }))[0]!
        judge.note(`somebody adds a second DNS record ${host} → ${address}`)
        world.dns.add(host, address)
        await world.fault('the operator starts again', { type: 'start', component: 'operator' })
        await world.expect(hasRecord, SHOP)
      },
    },
  ]
}
