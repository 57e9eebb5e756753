/** Stage 1: a ReplicaSet gets its pods and its status, and its pods go with it. */
import { type Node, objectKey, type ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { RULE_OF_ADMISSION, type Scene, SOURCE_OF_ADMISSION } from '#simulation/judge/scenes.ts'
import { GARBAGE, REPLICA_SET } from './sources.ts'
import { type DefineScene, REACTION_MS } from './world.ts'

export function replicaSetScenes(scene: DefineScene): Scene[] {
  return [
    scene('a ReplicaSet gets its pods', REPLICA_SET, {
      scenario: 'A ReplicaSet wants three pods, and has none.',
      rule:
        'A ReplicaSet has spec.replicas pods, and no more. They have the labels and the spec of its template, and ' +
        'name it as their controlling owner.',
      async play(world, judge) {
        world.addReplicaSet('web', 3)
        world.start()
        await world.rightPods()
        await judge.run(5_000)
      },
    }),
    scene('a ReplicaSet that comes later gets its pods, in its namespace', REPLICA_SET, {
      scenario:
        'One ReplicaSet exists when your controllers start. A second one with the same name comes later, in another ' +
        'namespace.',
      rule: 'Look at the ReplicaSets again and again. A pod is in the namespace of its ReplicaSet.',
      async play(world) {
        world.addReplicaSet('web', 3)
        world.start()
        await world.rightPods()
        world.addReplicaSet('shop/web', 2)
        await world.rightPods()
      },
    }),
    scene('it scales up and down, and counts only its own pods', REPLICA_SET, {
      scenario: 'Two ReplicaSets have the same labels. One is scaled from 2 to 4, to 1, and to 0.',
      rule:
        'A pod belongs to the ReplicaSet whose uid is in its owner reference. Missing pods are created, and surplus ' +
        'ones deleted.',
      async play(world) {
        world.addReplicaSet('twin', 1)
        world.addReplicaSet('web', 2)
        world.start()
        for (const replicas of [2, 4, 1, 0]) {
          world.scale('web', replicas)
          await world.rightPods()
        }
      },
    }),
    scene('a pod that ends is replaced at once', REPLICA_SET, {
      scenario: 'One pod is deleted, and needs 45 seconds to end. Another one fails.',
      rule: 'Only active pods count: those without a deletionTimestamp that have neither Succeeded nor Failed.',
      async play(world) {
        const set = world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods()
        world.delete(resources.pods, objectKey(world.podsOf(set)[0]!), { gracePeriodSeconds: 30 })
        await world.rightPods()
        world.setStatus(objectKey(world.podsOf(set)[0]!), 'Failed', 'False')
        await world.rightPods()
      },
    }),
    scene('a pod that has succeeded is replaced, too', REPLICA_SET, {
      scenario: 'The only pod of a ReplicaSet gets the phase Succeeded.',
      rule: 'A pod that has Succeeded is not active: it never runs again.',
      async play(world) {
        const set = world.addReplicaSet('web', 1)
        world.start()
        await world.rightPods()
        world.setStatus(objectKey(world.podsOf(set)[0]!), 'Succeeded', 'False')
        await world.rightPods()
      },
    }),
    scene('a pod counts although it has more than its template', SOURCE_OF_ADMISSION, {
      scenario: 'In the normal cluster, a ReplicaSet wants two pods, and later three. Its template has one toleration.',
      rule: `${RULE_OF_ADMISSION} So a pod differs from its template. Know the pods of a ReplicaSet by their owner.`,
      async play(world, judge) {
        world.admitPods()
        world.addReplicaSet('web', 2)
        world.change<ReplicaSet>(resources.replicaSets, 'web', ({ spec }) => {
          spec!.template!.spec!.tolerations = [{ key: 'spare', operator: 'Exists' }]
        })
        world.start()
        await world.rightPods()
        world.scale('web', 3)
        await world.rightPods()
        await judge.run(5_000)
      },
    }),
    scene('a pod gets the annotations of its template', REPLICA_SET, {
      scenario: 'The template of a ReplicaSet has the annotation prometheus.io/scrape.',
      rule: 'A pod gets the labels, the annotations and the spec of the template. Other programs read its annotations.',
      async play(world) {
        world.addReplicaSet('web', 1)
        world.change<ReplicaSet>(resources.replicaSets, 'web', ({ spec }) => {
          spec!.template!.metadata!.annotations = { 'prometheus.io/scrape': 'true' }
        })
        world.start()
        await world.rightPods()
      },
    }),
    scene('its status counts the pods', REPLICA_SET, {
      scenario:
        'A ReplicaSet has three pods. One of them stops being ready. Then the ReplicaSet is scaled to 0, and its ' +
        'pods need 45 seconds to end.',
      rule:
        'status.replicas is the number of active pods, and status.readyReplicas that of the ready ones among them. ' +
        'Status is written to the subresource "status".',
      async play(world) {
        const set = world.addReplicaSet('web', 3)
        world.start()
        await world.rightPods()
        await world.rightStatus('web')
        world.setStatus(objectKey(world.podsOf(set)[0]!), 'Running', 'False')
        await world.rightStatus('web')
        world.scale('web', 0)
        await world.rightPods()
        await world.rightStatus('web')
      },
    }),
    scene('the pods of a deleted ReplicaSet are deleted', GARBAGE, {
      scenario:
        'While your controllers are down, a ReplicaSet is deleted, and a new one gets its name. Another pod has ' +
        'never had an owner.',
      rule:
        'A pod is garbage if its owner is gone. The owner is identified by its uid, not by its name. A pod without ' +
        'an owner stays.',
      async play(world, judge) {
        const old = world.addReplicaSet('web', 2)
        world.addPod('single', 'other')
        world.start()
        await world.rightPods()
        world.crash()
        world.delete(resources.replicaSets, 'web')
        world.addReplicaSet('web', 1)
        await world.rightPods()
        const left = () => world.podsOf(old).map(objectKey).join(', ')
        await judge.eventually(
          () => (left() ? `The deleted ReplicaSet still has the pods ${left()}.` : undefined),
          REACTION_MS,
        )
      },
    }),
    scene('a pod that has ended goes with its ReplicaSet, too', GARBAGE, {
      scenario: 'The pod of a ReplicaSet fails, and is replaced. Then the ReplicaSet is deleted.',
      rule: 'A pod whose owner is gone is deleted, whatever its phase is. Otherwise, its object would stay forever.',
      async play(world, judge) {
        const set = world.addReplicaSet('web', 1)
        world.start()
        await world.rightPods()
        const key = objectKey(world.podsOf(set)[0]!)
        world.setStatus(key, 'Failed', 'False')
        await world.rightPods()
        world.delete(resources.replicaSets, 'web')
        await judge.eventually(() => {
          const pod = world.get(resources.pods, key)
          return pod && !pod.metadata.deletionTimestamp ? `The deleted ReplicaSet still has the pod ${key}.` : undefined
        }, REACTION_MS)
      },
    }),
    scene('a pod with an owner of another kind stays', GARBAGE, {
      scenario:
        'The owner of a pod is no ReplicaSet, but a Node. In a real cluster, Jobs and DaemonSets own pods, too.',
      rule:
        'An owner that is not among the ReplicaSets is not gone if it is of another kind. Look at the kind in the ' +
        'owner reference.',
      async play(world, judge) {
        world.addPod('agent', 'agent', world.get<Node>(resources.nodes, 'node-1'))
        world.addReplicaSet('web', 1)
        world.start()
        await world.rightPods()
        await judge.run(REACTION_MS)
      },
    }),
  ]
}
