/** Stage 6: the operator crashes between two writes. */
import { resources } from '#kit/api/resources.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isComplete, isGone } from './checks.ts'
import { type OperatorWorld, type StartOperator, startWorld, TIMEOUT_MS } from './world.ts'

const SIEVE = 'Sieve, OSDI 2022'
/** The life of a Website takes about 15 writes. */
const MAX_CRASH_POINTS = 100

export function crashScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'finishes its work, after whichever write it crashes',
      scenario:
        'A Website is created, changed, loses its Service, and is deleted. The operator crashes after its first ' +
        'write. With the next Website, it crashes after its second write, and so on.',
      rule:
        'A write can have happened although the operator never heard of it. The next start finds out what exists, ' +
        'and does only the rest.',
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
        'The operator crashes while it builds a new Website, after each of its writes in turn. Before it is back, ' +
        'the user deletes the Website.',
      rule:
        'Nothing is created outside the cluster before the Website has the finalizer. Otherwise the Website can ' +
        'vanish, and nobody remembers its record.',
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
  ]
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
