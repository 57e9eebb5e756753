/** Scenes that only the lessons use. Each shows one thing, with fewer pods and nodes than those of step 3.13. */
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { type Scheduler, SchedulerWorld } from '../../tests/small-world.ts'

const ONE_CPU = [{ cpu: '1' }]
const SOURCE = 'Kubernetes documentation "Kubernetes Scheduler"'
const PROMPTLY_MS = 200

export function lessonScenes(scheduler: Scheduler): Scene[] {
  const scene = scenesIn((judge) => new SchedulerWorld(judge, scheduler))
  return [
    scene('the first pod gets a node', SOURCE, {
      scenario: 'There is one node, and one pod without a node. Then your scheduler starts.',
      rule: 'A scheduler binds each pod that has no node.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        await judge.run(1_000)
        world.start()
        await judge.run(10_000)
        if (world.get<Pod>(resources.pods, 'web')?.spec?.nodeName) return
        judge.fail('The pod web still has no node. Nobody has bound it.')
      },
    }),
    scene('pods keep coming', SOURCE, {
      scenario: 'One pod is there when your scheduler starts. Two more are created later.',
      rule: 'A scheduler never ends, and it leaves alone the pods that have a node.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        world.start()
        for (const name of ['shop', 'mail']) {
          await judge.run(4_500)
          world.addPod(name)
          await world.allBound(10_000)
        }
        await judge.run(2_000)
      },
    }),
    scene('a dead node gets no pod', SOURCE, {
      scenario:
        'node-1 is dead when a pod is created. Later, node-1 is back and node-2 dies, and a second pod is created.',
      rule: 'A pod is bound only to a node whose condition Ready has the status True.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addNode('node-2')
        world.setReady('node-1', 'Unknown')
        world.addPod('web')
        await judge.run(1_000)
        world.start()
        await world.allBound(10_000)
        await judge.run(2_000)
        world.setReady('node-1', 'True')
        world.setReady('node-2', 'False')
        await judge.run(10_000)
        world.addPod('shop')
        await world.allBound(10_000)
      },
    }),
    scene('a full node gets no more pods', SOURCE, {
      scenario:
        'Two nodes have two processors each. Five pods come, one after the other, and each requests one processor.',
      rule: 'The pods on a node never request more than the node has. An exact fit is allowed.',
      async play(world, judge) {
        for (const name of ['node-1', 'node-2']) world.addNode(name, { cpu: '2' })
        world.start()
        for (const name of ['a', 'b', 'c', 'd', 'e']) {
          await judge.run(2_500)
          world.addPod(name, ONE_CPU)
          await world.allBound(10_000)
        }
        await judge.run(5_000)
      },
    }),
    scene('pods are spread over the nodes', SOURCE, {
      scenario: 'There are three equal nodes, and node-1 has two pods. Four small pods come, one after the other.',
      rule: 'Of the nodes where a pod fits, choose the one with the fewest pods.',
      async play(world, judge) {
        for (const name of ['node-1', 'node-2', 'node-3']) world.addNode(name)
        for (const name of ['a', 'b']) world.addPod(name, [{ cpu: '500m' }], { nodeName: 'node-1' })
        world.start()
        for (const name of ['c', 'd', 'e', 'f']) {
          await judge.run(2_500)
          world.addPod(name, [{ cpu: '500m' }])
          await world.allBound(10_000)
        }
        const pods = world.list<Pod>(resources.pods)
        const counts = world
          .list<Node>(resources.nodes)
          .map(({ metadata }) => pods.filter(({ spec }) => spec?.nodeName === metadata.name).length)
        if (counts.some((count) => count !== 2))
          judge.fail(`The nodes have ${counts.join(', ')} pods. Each should have 2.`)
      },
    }),
    scene('a new pod is bound at once', SOURCE, {
      scenario: 'Four pods are created at odd moments. Their events reach you within a few milliseconds.',
      rule: `A change starts the next pass. A new pod has a node after ${PROMPTLY_MS} milliseconds at most.`,
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        for (const name of ['a', 'b', 'c', 'd']) {
          await judge.run(2_300)
          const createdMs = world.elapsedMs
          world.addPod(name)
          await world.allBound(10_000)
          const waitedMs = world.elapsedMs - createdMs
          if (waitedMs > PROMPTLY_MS)
            judge.fail(`The pod ${name} has waited for ${waitedMs} ms, although you knew of it.`)
        }
      },
    }),
  ]
}
