/** Scenes about ReplicaSets that only the lessons use. Each shows one thing, and ends soon. */
import type { Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Caller } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isReady } from '../../tests/small/checks.ts'
import { EXPECTATIONS, REPLICA_SET } from '../../tests/small/sources.ts'
import type { ControllersWorld, DefineScene } from '../../tests/small/world.ts'

const SOON_MS = 10_000
/** A controller may list now and then, to be sure. One that lists in each pass does it more often than this. */
const MAX_LISTS_AT_REST = 2

export function replicaSetScenes(scene: DefineScene): Scene[] {
  return [
    scene('three pods, and no more', REPLICA_SET, {
      scenario: 'The ReplicaSet web wants three pods, and has none. Then your controller starts.',
      rule: 'Count the pods that a ReplicaSet has, and create only those that are missing.',
      async play(world, judge) {
        const set = world.addReplicaSet('web', 3)
        await judge.run(1_000)
        world.start()
        await watchForSurplus(world, set, 24, 3_000)
        await world.rightPods(SOON_MS)
      },
    }),
    scene('a ReplicaSet counts only its own pods', REPLICA_SET, {
      scenario: 'The ReplicaSet web wants three pods, and has one. Another ReplicaSet, shop, has two pods.',
      rule: 'A pod belongs to the ReplicaSet whose uid is in its owner reference.',
      async play(world, judge) {
        addWithPods(world, 'shop', 2)
        world.addPod('web-1', 'web', world.addReplicaSet('web', 3))
        await judge.run(1_000)
        world.start()
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
      },
    }),
    scene('a pod that has failed is replaced', REPLICA_SET, {
      scenario: 'A ReplicaSet has its three pods. One fails. Later, somebody deletes another one.',
      rule: 'Only active pods count: those that have not ended, and are not being deleted.',
      async play(world, judge) {
        addWithPods(world, 'web', 3)
        world.start()
        await judge.run(2_000)
        judge.note('web-1 fails')
        world.setStatus('web-1', 'Failed', 'False')
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        judge.note('somebody deletes web-2, which needs some time to shut down')
        world.delete(resources.pods, 'web-2', { gracePeriodSeconds: 30 })
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
      },
    }),
    scene('surplus pods are deleted, and the ready ones stay', REPLICA_SET, {
      scenario: 'A ReplicaSet has four pods, and web-2 is not ready. Then it wants only two.',
      rule: 'Delete as many pods as there are too many. Those that are not ready go first.',
      async play(world, judge) {
        const set = addWithPods(world, 'web', 4)
        await judge.run(1_000)
        world.setStatus('web-2', 'Running', 'False')
        world.start()
        await judge.run(2_000)
        judge.note('somebody changes replicas from 4 to 2')
        world.scale('web', 2)
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        if (world.podsOf(set).every(isReady)) return
        judge.fail('You have deleted two pods that were ready, and kept web-2, which is not.')
      },
    }),
    scene('the status tells how many pods are ready', REPLICA_SET, {
      scenario: 'A ReplicaSet has three pods. One stops being ready. Then nothing changes any more.',
      rule: 'status.replicas and status.readyReplicas count the active pods. A status that is right is not written.',
      async play(world, judge) {
        addWithPods(world, 'web', 3)
        world.start()
        await judge.run(2_000)
        judge.note('web-3 stops being ready')
        world.setStatus('web-3', 'Running', 'False')
        await world.rightStatus('web')
        await judge.run(2_000)
        await world.expectRest(5_000)
      },
    }),
    scene('late events cause no extra pods', EXPECTATIONS, {
      scenario: 'A ReplicaSet wants two pods, and has none. The events of pods are 10 seconds late.',
      rule: 'If the count in the cache is wrong, ask the API server before you act. If it is right, do not ask.',
      async play(world, judge) {
        world.lag(resources.pods, 10_000)
        world.start()
        await judge.run(1_000)
        await watchForSurplus(world, world.addReplicaSet('web', 2), 10, 12_000)
        await world.rightPods(SOON_MS)
        const before = world.requests.length
        await world.expectRest(6_000)
        const lists = world.requests
          .slice(before)
          .filter(({ verb, resource }) => verb === 'list' && resource === resources.pods)
        if (lists.length <= MAX_LISTS_AT_REST) return
        judge.fail(
          `Your cache is right now, but you have listed the pods ${lists.length} more times.`,
          lists[0]!.caller,
        )
      },
    }),
  ]
}

/** The pods are named web-1, web-2, and so on. */
export function addWithPods(world: ControllersWorld, name: string, replicas: number): Stored<ReplicaSet> {
  const set = world.addReplicaSet(name, replicas, name)
  for (let number = 1; number <= replicas; number++) world.addPod(`${name}-${number}`, name, set)
  return set
}

/** Lets time pass. One pod too many fails the scene, but it goes on until there are `limit`, to show them coming. */
async function watchForSurplus(world: ControllersWorld, set: Stored<ReplicaSet>, limit: number, ms: number) {
  const { judge, onWrongWrite } = world
  const startMs = world.elapsedMs
  let first: { problem: string; caller: Caller } | undefined
  world.onWrongWrite = (problem) => {
    first ??= { problem, caller: world.requests.findLast(({ verb }) => verb === 'create')?.caller }
    const count = world.list<Pod>(resources.pods).length
    if (count < limit) return
    const seconds = ((world.elapsedMs - startMs) / 1000).toFixed(1)
    judge.report(
      `${set.metadata.name} wants ${set.spec!.replicas} pods. You have created ${count} in ${seconds} seconds.`,
    )
  }
  await judge.run(ms)
  if (first) judge.fail(first.problem, first.caller)
  world.onWrongWrite = onWrongWrite
}
