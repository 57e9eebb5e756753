/** The random stage of step 6.14. */
import { playFaults } from '#simulation/judge/random-stage.ts'
import { CHANGE_MS, type ProxyWorld } from '../small-world.ts'
import { proxyChanges, setFirstObjects } from './changes.ts'
import { proxyFaults } from './faults.ts'
import { RECOVERY_MS, RouteMonitor } from './route-monitor.ts'

const BEAT_MS = 1_000

export async function playRandomRun(world: ProxyWorld): Promise<void> {
  const { judge } = world
  judge.always(world.addForeignRules())
  setFirstObjects(world)
  const monitor = new RouteMonitor(world)
  const isRight = () => monitor.debts()[0]?.finding
  // For clients, a node that has no rules yet is like one that has lost them.
  monitor.noteLostRules()
  monitor.excuse(CHANGE_MS)()
  judge.always(() => monitor.check())
  world.start()
  await world.expect([isRight])
  await judge.run(5_000)
  const firstCount = world.ruleCount

  const changes = proxyChanges(world)
  await playFaults(judge, {
    faults: proxyFaults(world, monitor, changes.pods!),
    changes,
    beatMs: BEAT_MS,
    restMs: RECOVERY_MS,
    debts: () => monitor.debts(),
  })

  judge.note('all Services and slices are again as at the beginning')
  setFirstObjects(world)
  await world.expect([isRight, world.hasAtMost(firstCount)])
}
