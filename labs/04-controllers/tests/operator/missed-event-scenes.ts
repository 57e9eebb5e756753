/** Stage 8: the operator misses events. */
import { resources } from '#kit/api/resources.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isComplete, isGone } from './checks.ts'
import { type OperatorWorld, type StartOperator, startWorld } from './world.ts'

const SIEVE = 'Sieve, OSDI 2022'
const component = 'operator'

/** The time in which the operator misses events. */
interface Gap {
  begin(world: OperatorWorld): Promise<void>
  end(world: OperatorWorld): Promise<void>
  /** Default: ten seconds. */
  readonly lengthMs?: number
}

const NETWORK_OUTAGE: Gap = {
  async begin(world) {
    await world.fault('the network fails', { type: 'network', component, faults: { lostRequests: 1 } })
    await world.fault("the operator's watches expire", { type: 'break-watches', component, expired: true })
  },
  end: (world) => world.fault('the network works again', { type: 'network', component, faults: {} }),
}

export function missedEventScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'catches up with what happened while it was down',
      scenario:
        'While the operator is down, one Website is changed, one loses its Service, one is deleted, and one is ' +
        'created.',
      rule:
        'After a start, all objects look new, and a deleted one does not show up at all. So the operator decides by ' +
        'the state, and never by the kind of event.',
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
        'The operator keeps running, but cannot reach the API server for ten seconds, and its watches expire. ' +
        'Meanwhile, one Website is changed, one loses its Service, one is deleted, and one is created.',
      rule: 'A watch can end at any time, and its events can be lost. The operator then lists again, and compares.',
      source: SIEVE,
      play: (judge) => missEvents(judge, start, NETWORK_OUTAGE),
    },
    {
      title: 'recovers within a minute after a long outage of the API server',
      scenario:
        'The operator keeps running, but cannot reach the API server for five minutes, and its watches expire. ' +
        'Meanwhile, one Website is changed, one loses its Service, one is deleted, and one is created.',
      rule:
        'Everything is right within 60 seconds after the end of a fault. So the operator never gives up on a list or ' +
        'a watch, and a delay that doubles after each failure has a limit.',
      source: SIEVE,
      play: (judge) => missEvents(judge, start, { ...NETWORK_OUTAGE, lengthMs: 300_000 }),
    },
  ]
}

async function missEvents(judge: Judge, start: StartOperator, gap: Gap): Promise<void> {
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
  await judge.run(gap.lengthMs ?? 10_000)
  await gap.end(world)
  await world.expect(isComplete, changed, damaged, added)
  await world.expect(isGone, deleted)
}
