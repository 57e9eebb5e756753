/** Stage 6: the controllers are killed, or asked to end. */
import { type Node, objectKey, type Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { RULE_OF_SIGNAL, type Scene, SOURCE_OF_SIGNAL } from '#simulation/judge/scenes.ts'
import { isReady } from './checks.ts'
import { NODES, REPLICA_SET, SLICES } from './sources.ts'
import { type DefineScene, REACTION_MS } from './world.ts'

export function crashScenes(scene: DefineScene): Scene[] {
  return [
    scene('a crash after each creation loses nothing', REPLICA_SET, {
      scenario:
        'Your controllers are killed directly after each pod that they create. After each start, the list of pods ' +
        'takes 3 seconds.',
      rule:
        'All that matters is in the API server. After a start, act only when the first lists have come: an empty ' +
        'cache does not mean that there are no pods.',
      async play(world, judge) {
        world.addReplicaSet('web', 3)
        world.server.listDelayMs.set(resources.pods, 3_000)
        world.onChange<Pod>(resources.pods, ({ isYours, before }) => isYours && !before && world.crash())
        world.start()
        await world.rightPods(60_000)
        await world.rightStatus('web')
        await judge.run(10_000)
        world.crash()
        await world.expectRest(10_000)
      },
    }),
    scene('a restart leaves the slices alone', SLICES, {
      scenario: 'A slice is right. Your controllers restart, and the list of pods takes 3 seconds.',
      rule: 'Act only when the first lists have come. Otherwise, each restart takes all pods out of their Services.',
      async play(world, judge) {
        world.addService('web')
        world.addPod('a')
        world.start()
        await judge.run(1_000)
        await world.rightSlices()
        await judge.run(10_000)
        world.server.listDelayMs.set(resources.pods, 3_000)
        world.crash()
        await world.expectRest(10_000)
      },
    }),
    scene('a crash between a dead node and its pods loses nothing', NODES, {
      scenario: 'node-2 dies. Your controllers are killed directly after they have marked it as Unknown.',
      rule: 'A node that is Unknown already may still have pods to delete.',
      async play(world) {
        world.addNode('node-2')
        world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods()
        world.onChange<Node>(resources.nodes, ({ isYours, before }) => isYours && isReady(before) && world.crash())
        world.kubelets.kill('node-2')
        // After the crash, the controllers may wait for the whole silence again.
        await world.evacuated('node-2', 2 * 90_000 + REACTION_MS)
      },
    }),
    scene('they end when their signal aborts', SOURCE_OF_SIGNAL, {
      scenario:
        'Your controllers keep the pods of a ReplicaSet in a Service. Then their signal aborts. A minute later, the ' +
        'ReplicaSet grows, a pod stops being ready, and the node dies.',
      rule: RULE_OF_SIGNAL,
      async play(world) {
        const set = world.addReplicaSet('web', 2)
        world.addService('web')
        world.start()
        await world.rightPods()
        await world.rightSlices()
        await world.expectEnd(() => {
          world.scale('web', 3)
          world.setStatus(objectKey(world.podsOf(set)[0]!), 'Running', 'False')
          world.kubelets.kill('node-1')
        })
      },
    }),
  ]
}
