/** Scenes about ReplicaSets that only the lessons use. Each shows one thing, and ends soon. */

import type { ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isReady } from '../../../../labs/04-controllers/tests/small/checks.ts'
import { EXPECTATIONS, REPLICA_SET } from '../../../../labs/04-controllers/tests/small/sources.ts'
import { type DefineScene, type LessonWorld, SOON_MS } from './lesson-world.ts'

/** A controller may list now and then, to be sure. One that lists in each pass does it more often than this. */
const MAX_LISTS_AT_REST = 2

export function replicaSetScenes(scene: DefineScene): Scene[] {
  return [
    scene('three pods, and no more', REPLICA_SET, {
      scenario: 'The ReplicaSet web wants three pods, and has none. Then your controller starts.',
      rule: 'Count the pods that a ReplicaSet has, and create only those that are missing.',
      async play(world, judge) {
        world.addReplicaSet('web', 3)
        await judge.run(1_000)
        world.start()
        await watchForSurplus(world, 12, 3_000)
        await world.rightPods(SOON_MS)
      },
    }),
    scene('a ReplicaSet counts only its own pods', REPLICA_SET, {
      scenario:
        'The ReplicaSet web wants three pods, and has one. One more pod has no owner, and one is left from an ' +
        'earlier web. Another ReplicaSet, shop, has two pods, and wants one.',
      rule: 'A pod belongs to the ReplicaSet whose uid is in its owner reference.',
      async play(world, judge) {
        world.addWithPods('shop', 2)
        world.scale('shop', 1)
        world.addPod('single')
        world.addPod('old', 'web', world.addReplicaSet('web', 1))
        world.delete(resources.replicaSets, 'web')
        world.addPod('web-1', 'web', world.addReplicaSet('web', 3))
        await judge.run(1_000)
        world.start()
        await world.rightPods(SOON_MS, 'default/shop')
        await judge.run(2_000)
      },
    }),
    scene('a pod that is not ready is still active', REPLICA_SET, {
      scenario: 'The only pod of a ReplicaSet runs, but its program has stopped answering.',
      rule: 'A pod is active until it has ended, or is being deleted. Nothing else matters.',
      async play(world, judge) {
        world.addWithPods('web', 1)
        await judge.run(1_000)
        world.setStatus('web-1', 'Running', 'False')
        world.start()
        await judge.run(3_000)
      },
    }),
    scene('a pod that has failed is replaced', REPLICA_SET, {
      scenario: 'A ReplicaSet has its three pods. One is removed, and one fails. Later, somebody deletes the third.',
      rule: 'Only active pods count: those that have not ended, and are not being deleted.',
      async play(world, judge) {
        world.addWithPods('web', 3)
        await judge.run(1_000)
        world.start()
        await judge.run(2_000)
        judge.note('web-1 is removed')
        world.delete(resources.pods, 'web-1', { gracePeriodSeconds: 0 })
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        judge.note('web-2 fails')
        world.setStatus('web-2', 'Failed', 'False')
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        judge.note('somebody deletes web-3, which needs some time to shut down')
        world.delete(resources.pods, 'web-3', { gracePeriodSeconds: 30 })
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
      },
    }),
    scene('surplus pods are deleted, and the ready ones stay', REPLICA_SET, {
      scenario:
        'A ReplicaSet is scaled from three pods to five. Then web-2 stops being ready, and it is scaled to two.',
      rule: 'Delete as many pods as there are too many. Those that are not ready go first.',
      async play(world, judge) {
        const set = world.addWithPods('web', 3)
        await judge.run(1_000)
        world.start()
        await judge.run(1_000)
        judge.note('somebody changes replicas from 3 to 5')
        world.scale('web', 5)
        await world.rightPods(SOON_MS)
        await judge.run(1_000)
        world.setStatus('web-2', 'Running', 'False')
        await judge.run(2_000)
        judge.note('somebody changes replicas from 5 to 2')
        world.scale('web', 2)
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        if (world.podsOf(set).every(isReady)) return
        judge.fail('You have deleted a pod that was ready, and kept web-2, which is not.')
      },
    }),
    scene('only the surplus is deleted', REPLICA_SET, {
      scenario: 'A ReplicaSet has four pods, and only web-1 is ready. Then it wants three.',
      rule: 'Delete only as many pods as there are too many, even if more of them are not ready.',
      async play(world, judge) {
        const set = world.addWithPods('web', 4)
        await judge.run(1_000)
        for (const name of ['web-2', 'web-3', 'web-4']) world.setStatus(name, 'Running', 'False')
        world.start()
        await judge.run(2_000)
        judge.note('somebody changes replicas from 4 to 3')
        world.scale('web', 3)
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        if (!world.podsOf(set).some(isReady)) judge.fail('You have deleted web-1, the only pod that was ready.')
      },
    }),
    scene('a pod that has not started is not ready', REPLICA_SET, {
      scenario: 'A ReplicaSet has three pods. web-2 is still Pending, and has no conditions. Then it wants two.',
      rule: 'A pod is ready only if its condition Ready is True. All others go first.',
      async play(world, judge) {
        const set = world.addReplicaSet('web', 3)
        for (const name of ['web-1', 'web-2', 'web-3']) {
          world.kubelets.areNewPodsPending = name === 'web-2'
          world.addPod(name, 'web', set)
        }
        await judge.run(1_000)
        world.scale('web', 2)
        world.start()
        await judge.eventually(() => {
          const message = 'web wants two pods, and you have kept web-2, which is not ready.'
          return world.podsOf(set).every(isReady) ? undefined : about(world.uidOf(resources.pods, 'web-2'), message)
        }, SOON_MS)
      },
    }),
    scene('a pod that waits is not replaced', REPLICA_SET, {
      scenario: 'The cluster is full, so new pods stay Pending. A ReplicaSet is scaled from three pods to four.',
      rule: 'A pod is active from its creation on, also while it waits for a node.',
      async play(world) {
        await scaleUpInFullCluster(world)
        await watchForSurplus(world, 9, 3_000)
        await world.rightStatus('web')
      },
    }),
    scene('the status counts a pod that waits', REPLICA_SET, {
      scenario: 'The cluster is full, so new pods stay Pending. A ReplicaSet is scaled from three pods to four.',
      rule: 'Write the status whenever one of its numbers is wrong. Here, only status.replicas changes.',
      async play(world, judge) {
        await scaleUpInFullCluster(world)
        await judge.run(6_000)
        await world.rightStatus('web')
      },
    }),
    scene('the status tells how many pods are ready', REPLICA_SET, {
      scenario: 'A ReplicaSet has three pods. One stops being ready. Then nothing changes any more.',
      rule: 'status.replicas and status.readyReplicas count the active pods. A status that is right is not written.',
      async play(world, judge) {
        world.addWithPods('web', 3)
        world.start()
        await judge.run(2_000)
        judge.note('web-3 stops being ready')
        world.setStatus('web-3', 'Running', 'False')
        await world.rightStatus('web')
        await judge.run(2_000)
        await world.expectRest(5_000)
      },
    }),
    scene('each ReplicaSet has a status of its own', REPLICA_SET, {
      scenario:
        'There are two ReplicaSets, and the status of shop lacks readyReplicas. A pod of web fails. Then web is ' +
        'scaled up while new pods are refused.',
      rule: 'A status counts the active pods of its own ReplicaSet, and not those that it wants.',
      async play(world, judge) {
        world.addWithPods('shop', 1)
        const web = world.addWithPods('web', 2)
        world.change<ReplicaSet>(resources.replicaSets, 'shop', (set) =>
          Object.assign(set, { status: { replicas: 1 } }),
        )
        await judge.run(1_000)
        world.start()
        world.setStatus('web-1', 'Failed', 'False')
        await world.rightPods(SOON_MS)
        await judge.run(2_000)
        for (const name of ['shop', 'web']) await world.rightStatus(name)
        world.server.refuses = ({ verb }) => verb === 'create'
        world.scale('web', 3)
        await judge.run(3_000)
        if (world.get<ReplicaSet>(resources.replicaSets, 'web')?.status?.replicas !== 3) return
        const message = 'The status of web has replicas 3, but its third pod was refused.'
        judge.fail(about(`${web.metadata.uid}/status`, message))
      },
    }),
    scene('late events cause no extra pods', EXPECTATIONS, {
      scenario: 'A ReplicaSet wants two pods, and has none. The events of pods are 10 seconds late.',
      rule: 'If the count in the cache is wrong, ask the API server before you act. If it is right, do not ask.',
      async play(world, judge) {
        world.lag(resources.pods, 10_000)
        world.start()
        await judge.run(1_000)
        world.addReplicaSet('web', 2)
        await watchForSurplus(world, 10, 12_000)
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
    scene('late events cause no extra deletions', EXPECTATIONS, {
      scenario:
        'The events of pods are 10 seconds late. Somebody deletes one of three pods, and scales their ReplicaSet to two.',
      rule: 'A cache can also show too many pods. Ask the API server before you delete one.',
      async play(world, judge) {
        world.addWithPods('web', 3)
        await judge.run(1_000)
        world.start()
        await judge.run(2_000)
        world.lag(resources.pods, 10_000)
        world.delete(resources.pods, 'web-2', { gracePeriodSeconds: 30 })
        world.scale('web', 2)
        await judge.run(12_000)
      },
    }),
    scene('after an error, only a fresh count helps', EXPECTATIONS, {
      scenario:
        'A ReplicaSet in the namespace shop wants one pod. The answer to your creation is lost. Later, lists are ' +
        'refused. The events of pods are 10 seconds late.',
      rule: 'Create a pod only if a list of its namespace has just shown that it is missing. An error ends the sync.',
      async play(world, judge) {
        world.lag(resources.pods, 10_000)
        world.start()
        await judge.run(1_000)
        world.lose('answer', ({ verb }) => verb === 'create')
        world.addReplicaSet('shop/web', 1)
        await judge.run(4_000)
        judge.note('the API server refuses to list pods')
        world.server.refuses = ({ verb, resource }) => verb === 'list' && resource === resources.pods
        await judge.run(4_000)
      },
    }),
    scene('a creation can arrive after its error', EXPECTATIONS, {
      scenario: 'Your request for the only pod of a ReplicaSet fails. It reaches the API server 8 seconds later.',
      rule: 'You cannot stop a request that is on its way. Keep counting, and delete the pod that is too many.',
      async play(world, judge) {
        world.past.beginExcusing()
        world.addReplicaSet('web', 1)
        const end = world.addMishaps(({ verb }) => {
          if (verb !== 'create') return undefined
          end()
          return { type: 'late request', lateMs: 8_000 }
        })
        world.start()
        await judge.run(9_000)
        await world.rightPods(SOON_MS)
      },
    }),
  ]
}

async function scaleUpInFullCluster(world: LessonWorld): Promise<void> {
  world.addWithPods('web', 3)
  await world.judge.run(1_000)
  world.start()
  await world.rightStatus('web')
  await world.judge.run(1_000)
  world.kubelets.areNewPodsPending = true
  world.judge.note('the cluster is full, and somebody changes replicas from 3 to 4')
  world.scale('web', 4)
}

/** Lets time pass. One pod too many fails the scene, but it goes on until there are `limit`, to show them coming. */
async function watchForSurplus(world: LessonWorld, limit: number, ms: number): Promise<void> {
  const startMs = world.elapsedMs
  const first = await world.runDespiteWrongWrites(ms, () => {
    const count = world.list(resources.pods).length
    if (count < limit) return
    const { metadata, spec } = world.get<ReplicaSet>(resources.replicaSets, 'web')!
    const seconds = ((world.elapsedMs - startMs) / 1000).toFixed(1)
    world.judge.report(
      about(metadata.uid, `web wants ${spec!.replicas} pods, and has ${count} after ${seconds} seconds.`),
    )
  })
  if (first) world.judge.fail(first.problem, first.caller)
}
