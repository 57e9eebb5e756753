/** Stage 4: the planner chooses the faults. The changes are in `changes.ts`, and the deadlines in `debts.ts`. */
import type { ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { apiFaults } from '#simulation/judge/api-faults.ts'
import { isWrite } from '#simulation/judge/fake-connection.ts'
import { type Fault, playFaults } from '#simulation/judge/random-stage.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { changesOf, WORKING_IMAGES } from './changes.ts'
import { debtsOf, LARGEST_ROLLOUT_MS } from './debts.ts'
import { imageOf } from './replica-sets.ts'
import { type DefineScene, type DeploymentsWorld, REACTION_MS } from './world.ts'

const KINDS = [resources.deployments, resources.replicaSets]

export function randomScene(scene: DefineScene): Scene {
  return scene('the rules hold under random faults', 'Kubernetes documentation "Deployments"', {
    scenario:
      'Users release, roll back, scale and replace Deployments. Meanwhile, pods stop being ready, events are late, ' +
      'requests fail or arrive late, the API server is away, and your controller crashes.',
    rule:
      'No write breaks an invariant, judged by what you can have seen. A write that arrives late undoes no later one. ' +
      'Your deadlines count from the change, or from the end of the fault.',
    seeds: 18,
    isPlanned: true,
    async play(world, judge) {
      await world.startWithWeb()
      world.past.beginExcusing()
      await playFaults(judge, {
        faults: faultsOf(world),
        changes: changesOf(world),
        beatMs: 1_000,
        restMs: REACTION_MS,
        debts: () => debtsOf(world),
      })
      await world.until(() => debtsOf(world)[0]?.finding, LARGEST_ROLLOUT_MS)
      // A wrong write is reported a moment later.
      await judge.run(2_000)
    },
  })
}

function faultsOf(world: DeploymentsWorld): Record<string, Fault> {
  const faults = {
    ...podFaults(world),
    'overtaken writes': overtakenWrites(world),
    ...apiFaults(world, { reads: KINDS, writes: KINDS }),
  }
  return Object.fromEntries(Object.entries(faults).map(([name, fault]) => [name, withRelease(world, fault)]))
}

/** A fault does little while there is nothing to do. So most of them begin together with a release. */
function withRelease(world: DeploymentsWorld, fault: Fault): Fault {
  return {
    ...fault,
    begin(random, lengthMs) {
      const begun = fault.begin(random, lengthMs)
      if (!begun || random.chance(0.2)) return begun
      const image = random.pick(WORKING_IMAGES.filter((each) => each !== imageOf(world.deployment())))
      world.setImage(image)
      return { ...begun, text: `${begun.text} (as this begins, web gets the image ${image})` }
    },
  }
}

/** A write is held up, the next attempt gets through, and the rollout goes on before the first one arrives. */
function overtakenWrites(world: DeploymentsWorld): Fault {
  return {
    begin(random) {
      const lateMs = random.pick([6_000, 12_000, 20_000])
      let count = 0
      const end = world.addMishaps((request) => {
        if (!isWrite(request) || request.resource !== resources.replicaSets) return undefined
        return count++ % 2 === 0 ? { type: 'late request', lateMs } : undefined
      })
      world.clock.setTimer(10_000, end)
      return { text: `for 10 s, every other write of a ReplicaSet fails, and arrives ${lateMs / 1000} s later` }
    },
  }
}

function podFaults(world: DeploymentsWorld): Record<string, Fault> {
  const { replicaSets } = world
  return {
    'pod is not ready': {
      longestMs: 3 * 60_000,
      begin(random) {
        const sets = world.list<ReplicaSet>(resources.replicaSets).filter(({ status }) => status?.readyReplicas)
        if (sets.length === 0) return undefined
        const set = random.pick(sets)
        world.noteSurprise(set)
        return { text: `a pod of ${imageOf(set)} is not ready`, end: replicaSets.spoilPodOf(set.metadata.uid) }
      },
    },
    'no new pods': {
      longestMs: 3 * 60_000,
      begin() {
        replicaSets.areNewPodsRefused = true
        return { text: 'no ReplicaSet gets a new pod', end: () => replicaSets.acceptNewPods() }
      },
    },
  }
}
