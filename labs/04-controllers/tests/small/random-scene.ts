/** Stage 7: the planner chooses the faults. The changes are in `changes.ts`, and the deadlines in `debts.ts`. */
import { resources } from '#kit/api/resources.ts'
import { apiFaults, beginOutage } from '#simulation/judge/api-faults.ts'
import { type Fault, playFaults } from '#simulation/judge/random-stage.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { changesOf, MORTAL_NODES } from './changes.ts'
import { debtsOf, EVACUATION_MS } from './debts.ts'
import { CONTROLLERS } from './sources.ts'
import { type ControllersWorld, type DefineScene, REACTION_MS } from './world.ts'

const { endpointSlices, leases, nodes, pods, replicaSets, services } = resources

export function randomScene(scene: DefineScene): Scene {
  return scene('the rules hold under random faults', CONTROLLERS, {
    scenario:
      'Users change ReplicaSets, Services and pods. Nodes die and return, and their clocks jump. Meanwhile, events ' +
      'are late, requests fail or arrive late, the API server is away, and your controllers crash.',
    rule:
      'No write breaks an invariant, judged by what you can have seen. After a change or the end of a fault, you act ' +
      'within 30 seconds. After an outage, each node gets its full time again.',
    seeds: 26,
    isPlanned: true,
    async play(world, judge) {
      if (world.random.chance(0.5)) world.admitPods()
      for (const name of MORTAL_NODES) {
        // So each node sends its heartbeats at other moments.
        await judge.run(world.random.below(10_000))
        world.addNode(name)
      }
      world.past.beginExcusing()
      world.kubelets.reportsReadyAgain = true
      world.addReplicaSet('web', 3)
      world.addService('web')
      world.start()
      await playFaults(judge, {
        faults: faultsOf(world),
        changes: changesOf(world),
        beatMs: 1_000,
        restMs: REACTION_MS,
        debts: () => debtsOf(world),
      })
      for (const name of world.kubelets.deaths.keys()) await world.evacuated(name, EVACUATION_MS)
      await judge.run(REACTION_MS)
      await world.expectRest(10_000)
    },
  })
}

function faultsOf(world: ControllersWorld): Record<string, Fault> {
  const use = {
    reads: [pods, replicaSets, services, endpointSlices, nodes, leases],
    writes: [pods, replicaSets, endpointSlices, nodes],
  }
  const ofApi = apiFaults(world, use)
  return {
    ...ofApi,
    // These two can cost healthy nodes their pods, so they get a second turn.
    'lag of heartbeats': apiFaults(world, { ...use, watches: [leases] }).lag!,
    ...outagesOf(world, ofApi.outage!),
    'dead node': {
      longestMs: 5 * 60_000,
      hindersNothing: true,
      begin(random) {
        const name = random.pick(MORTAL_NODES)
        if (!world.kubelets.isAlive(name)) return undefined
        world.kubelets.kill(name)
        return { text: `${name} is dead`, end: () => world.kubelets.revive(name) }
      },
    },
  }
}

/** The two never overlap. Otherwise, the end of one would leave only the kubelets cut off. */
function outagesOf(world: ControllersWorld, outage: Fault): Record<string, Fault> {
  const outageForAll: Fault = {
    ...outage,
    begin(random) {
      const { text, end: endOutage } = beginOutage(world, random)
      const endings = [endOutage, world.kubelets.cutOff(), world.sight.blind()]
      return {
        text: `the API server ${text}, and the kubelets are hit, too`,
        end() {
          for (const end of endings) end()
        },
      }
    },
  }
  let busyUntilMs = -1
  const alone = (fault: Fault): Fault => ({
    ...fault,
    begin(random, lengthMs) {
      if (world.elapsedMs <= busyUntilMs) return undefined
      busyUntilMs = world.elapsedMs + lengthMs
      return fault.begin(random, lengthMs)
    },
  })
  return { outage: alone(outage), 'outage for all': alone(outageForAll) }
}
