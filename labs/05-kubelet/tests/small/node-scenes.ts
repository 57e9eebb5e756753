/** Stage 1: the kubelet registers its Node, and sends heartbeats. */
import type { Scene } from '#simulation/judge/scenes.ts'
import { NODES } from './sources.ts'
import type { DefineScene } from './world.ts'

export function nodeScenes(scene: DefineScene): Scene[] {
  return [
    scene('it registers its Node', NODES, {
      scenario: 'Your kubelet starts on a new machine.',
      rule:
        'A kubelet creates its Node. The status has the condition Ready, what is allocatable, and the machine’s ' +
        'InternalIP.',
      async play(world) {
        world.start()
        await world.registered()
      },
    }),
    scene('it sends heartbeats', NODES, {
      scenario: 'Your kubelet runs for a minute.',
      rule: 'A kubelet renews the Lease with its node’s name in the namespace kube-node-lease, about every 10 seconds.',
      async play(world, judge) {
        world.start()
        world.expectHeartbeats()
        await judge.run(60_000)
      },
    }),
  ]
}
