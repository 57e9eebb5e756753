/** Stage 4: what the controllers know is old. */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { SERVICE_LABEL } from './checks.ts'
import { EXPECTATIONS, GARBAGE, NODES } from './sources.ts'
import { type DefineScene, REACTION_MS, referenceTo } from './world.ts'

export function lagScenes(scene: DefineScene): Scene[] {
  return [
    scene('pods are not created twice', EXPECTATIONS, {
      scenario: 'A ReplicaSet wants 3 pods, later 5, and then 2. Watch events of pods are 10 seconds late.',
      rule:
        'A ReplicaSet never gets more pods than it wants, and never loses more. Your own writes count before the ' +
        'cache shows them.',
      async play(world, judge) {
        world.addReplicaSet('web', 3)
        world.lag(resources.pods, 10_000)
        world.start()
        for (const replicas of [3, 5, 2]) {
          world.scale('web', replicas)
          await world.rightPods(10_000 + REACTION_MS)
          await judge.run(3_000)
        }
        await judge.run(20_000)
      },
    }),
    scene('an owner that is new is not gone', GARBAGE, {
      scenario:
        'A ReplicaSet and its pod are created together. Watch events of ReplicaSets are 10 seconds late, so you see ' +
        'the pod first.',
      rule:
        'Each cache lags by another time. ' +
        'Before you delete a pod because its owner is missing, ask the API server.',
      async play(world, judge) {
        world.start()
        await judge.run(2_000)
        world.lag(resources.replicaSets, 10_000)
        world.addPod('web-1', 'web', world.addReplicaSet('web', 1))
        await judge.run(20_000)
        await world.rightStatus('web')
      },
    }),
    scene('a new pod with an old name is not deleted', GARBAGE, {
      scenario:
        'The owner of the pod web-1 is gone. While your request to delete the pod is on its way, a user replaces it ' +
        'with a new pod of the same name.',
      rule: 'What you have read may be old when your request arrives. Send the uid as a precondition of each deletion.',
      async play(world, judge) {
        world.addPod('web-1', 'web', world.addReplicaSet('web', 1))
        world.delete(resources.replicaSets, 'web')
        const replace = () => {
          judge.note('a user replaces web-1 with a new pod that has no owner')
          world.delete(resources.pods, 'web-1', { gracePeriodSeconds: 0 })
          world.addPod('web-1')
        }
        world.start()
        const stays = 'The pod web-1 has lost its owner, and stays.'
        await world.replaceBeforeDeletion(resources.pods, replace, stays, REACTION_MS)
        await judge.run(5_000)
      },
    }),
    scene('a new slice with an old name is not deleted', GARBAGE, {
      scenario:
        'The Service of the slice web is gone. While your request to delete the slice is on its way, a user ' +
        'replaces it with a new slice of the same name.',
      rule: 'Send the uid as a precondition of each deletion, whatever the kind is.',
      async play(world, judge) {
        const slice = { addressType: 'IPv4', endpoints: [] }
        world.addService('web')
        const ownerReferences = [referenceTo(world.get<Service>(resources.services, 'web')!)]
        const metadata = { labels: { [SERVICE_LABEL]: 'web' }, ownerReferences }
        world.create(resources.endpointSlices, 'web', { ...slice, metadata })
        world.delete(resources.services, 'web')
        const replace = () => {
          judge.note('a user replaces the slice web with a new one that has no owner')
          world.delete(resources.endpointSlices, 'web')
          world.create(resources.endpointSlices, 'web', slice)
        }
        const problem = 'You have deleted the new slice web, which has no owner.'
        judge.always(() => (world.get(resources.endpointSlices, 'web') ? undefined : problem))
        world.start()
        const stays = 'The slice web has lost its owner, and stays.'
        await world.replaceBeforeDeletion(resources.endpointSlices, replace, stays, REACTION_MS)
        await judge.run(2_000)
      },
    }),
    scene('a pod that has moved to another node is not deleted', NODES, {
      scenario:
        'The pod web-1 is on a dead node. While your request to delete the pod is on its way, a user replaces it ' +
        'with a new pod of the same name, which will run on another node.',
      rule: 'Send the uid as a precondition of each deletion, also for the pods of a dead node.',
      async play(world, judge) {
        const set = world.addReplicaSet('web', 1)
        world.addPod('web-1', 'web', set)
        await judge.run(1_000)
        world.addNode('node-2')
        world.kubelets.kill('node-1')
        const replace = () => {
          judge.note('a user replaces web-1 with a new pod')
          world.delete(resources.pods, 'web-1', { gracePeriodSeconds: 0 })
          world.addPod('web-1', 'web', set)
        }
        world.start()
        const stays = 'The pod web-1 is on the dead node-1, and is not being deleted.'
        await world.replaceBeforeDeletion(resources.pods, replace, stays, 90_000 + REACTION_MS)
        await judge.run(2_000)
      },
    }),
  ]
}
