/** Scenes about dead nodes that only the lessons use. One is about the Node, and one about its pods. */
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isReady } from '../../tests/small/checks.ts'
import { NODES } from '../../tests/small/sources.ts'
import type { DefineScene } from '../../tests/small/world.ts'
import { addWithPods } from './replica-set-scenes.ts'

export function nodeScenes(scene: DefineScene): Scene[] {
  return [
    scene('a silent node is marked', NODES, {
      scenario: 'Two nodes send a heartbeat every 10 seconds. Then node-2 loses its power.',
      rule: 'After 30 to 90 seconds without a heartbeat, the condition Ready becomes Unknown. It is written only once.',
      async play(world, judge) {
        world.addNode('node-2')
        world.start()
        await judge.run(12_000)
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
        await judge.run(2_000)
        await world.expectRest(6_000)
      },
    }),
    scene('the pods of a silent node run somewhere else', NODES, {
      scenario: 'A ReplicaSet has one pod on each of two nodes. Then node-2 loses its power.',
      rule: 'The active pods of a dead node are deleted, after the node has been marked.',
      async play(world, judge) {
        world.addNode('node-2')
        addWithPods(world, 'web', 2)
        world.onChange(resources.pods, ({ isYours, after }) => {
          const node = world.get<Node>(resources.nodes, 'node-2')
          if (!isYours || !after?.metadata.deletionTimestamp || !isReady(node)) return
          judge.report('You have deleted a pod while node-2 is still Ready. The new pod could land there again.')
        })
        world.start()
        await judge.run(2_000)
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
        await world.rightPods()
        await judge.run(3_000)
      },
    }),
  ]
}
