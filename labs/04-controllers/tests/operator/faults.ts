/** The last stages: the three faults that break real operators. Source: Sun and others, "Automatic Reliability Testing for Cluster Management Controllers" (Sieve, OSDI 2022). */
import { WEBSITES } from '#controllers/given/operator/website.ts'
import { resources } from '#kit/api/resources.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { find, hasNoRecord, isComplete, isGone } from './checks.ts'
import { startWorld } from './features.ts'
import { type OperatorWorld, type StartOperator, TIMEOUT_MS } from './world.ts'

const SHOP = 'default/shop'
const SIEVE = 'Sieve, OSDI 2022'
const LAG_MS = 3_000
/** The life of a Website takes about 15 writes. */
const MAX_CRASH_POINTS = 100
const component = 'operator'

export function faultStages(start: StartOperator): Record<string, Scene[]> {
  return {
    'A crash between two writes': [
      {
        title: 'finishes its work, after whichever write it crashes',
        scenario:
          'A Website is created, changed, loses its Service, and is deleted. The operator crashes after its first write. With the next Website, it crashes after its second write, and so on.',
        rule: 'A write can have happened although the operator never heard of it. The next start finds out what exists, and does only the rest.',
        source: SIEVE,
        async play(judge) {
          const world = await startWorld(judge, start)
          await atEachCrashPoint(judge, world, async (key) => {
            await world.create(key, 'open', 0)
            await world.expect(isComplete, key)
            await world.change(key, { spec: { html: 'sale', replicas: 1 } })
            await world.expect(isComplete, key)
            await world.delete(key, resources.services)
            await world.expect(isComplete, key)
            await world.delete(key)
            await world.expect(isGone, key)
          })
        },
      },
      {
        title: 'leaves nothing behind if the Website is deleted during the crash',
        scenario:
          'The operator crashes while it builds a new Website, after each of its writes in turn. Before it is back, the user deletes the Website.',
        rule: 'Nothing is created outside the cluster before the Website has the finalizer. Otherwise the Website can vanish, and nobody remembers its record.',
        source: SIEVE,
        async play(judge) {
          const world = await startWorld(judge, start)
          await atEachCrashPoint(judge, world, async (key) => {
            await world.create(key, 'open', 0)
            await judge.eventually(() => (world.crashAfterWrite ? isComplete(world, key) : undefined), TIMEOUT_MS)
            await world.delete(key)
            await world.expect(isGone, key)
          })
        },
      },
    ],

    'A stale view': [
      {
        title: 'does no harm with a copy that is three seconds old',
        scenario:
          'All watch events arrive three seconds late, also those of its own writes. A Website is created, gets a finalizer from another controller, is changed twice, and is deleted.',
        rule: 'What a copy shows may have changed since. A write that depends on it names its resourceVersion, and what cannot be checked like this is asked for.',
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
          'All watch events arrive three seconds late. One Website is deleted before the operator sees it. Another one is deleted, and at once created again.',
        rule: 'A Website in the copy may not exist any more. If a write to it fails, the reconcile ends. A new object with an old name has a new uid, and needs new children.',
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
    ],

    'A missed event': [
      {
        title: 'catches up with what happened while it was down',
        scenario:
          'While the operator is down, one Website is changed, one loses its Service, one is deleted, and one is created.',
        rule: 'After a start, all objects look new, and a deleted one does not show up at all. So the operator decides by the state, and never by the kind of event.',
        source: SIEVE,
        play: (judge) =>
          missEvents(judge, start, {
            begin: (world) => world.fault('the operator stops', { type: 'stop', component }),
            end: (world) => world.fault('the operator starts again', { type: 'start', component }),
          }),
      },
      {
        title: 'catches up after its watches have expired',
        scenario:
          'The operator keeps running, but cannot reach the API server for ten seconds, and its watches expire. Meanwhile, one Website is changed, one loses its Service, one is deleted, and one is created.',
        rule: 'A watch can end at any time, and its events can be lost. The operator then lists again, and compares.',
        source: SIEVE,
        play: (judge) =>
          missEvents(judge, start, {
            async begin(world) {
              await world.fault('the network fails', { type: 'network', component, faults: { lostRequests: 1 } })
              await world.fault("the operator's watches expire", { type: 'break-watches', component, expired: true })
            },
            end: (world) => world.fault('the network works again', { type: 'network', component, faults: {} }),
          }),
      },
    ],
  }
}

/** Plays again with a later crash each time, until the operator is done before its crash is due. */
async function atEachCrashPoint(
  judge: Judge,
  world: OperatorWorld,
  play: (key: string) => Promise<void>,
): Promise<void> {
  for (let point = 1; point <= MAX_CRASH_POINTS; point++) {
    judge.note(`this time, the operator will crash after its write number ${point}`)
    world.crashAfterWrite = world.writes.length + point
    await play(`default/site-${point}`)
    if (world.crashAfterWrite !== undefined) return
  }
  judge.fail(`The operator needs more than ${MAX_CRASH_POINTS} writes for one Website.`)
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

async function missEvents(
  judge: Judge,
  start: StartOperator,
  gap: Record<'begin' | 'end', (world: OperatorWorld) => Promise<void>>,
): Promise<void> {
  const world = await startWorld(judge, start)
  const changed = 'default/changed'
  const damaged = 'default/damaged'
  const deleted = 'default/deleted'
  const added = 'default/added'
  for (const key of [changed, damaged, deleted]) await world.create(key, 'open', 0)
  await world.expect(isComplete, changed, damaged, deleted)
  await gap.begin(world)
  await world.change(changed, { spec: { html: 'sale' } })
  await world.delete(damaged, resources.services)
  await world.delete(deleted)
  await world.create(added, 'open', 0)
  await judge.run(10_000)
  await gap.end(world)
  await world.expect(isComplete, changed, damaged, added)
  await world.expect(isGone, deleted)
}
