/** Scenes about choosing a node. Each shows one thing, with fewer pods and nodes than those of step 3.13. */
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { type DefineScene, ONE_CPU, SCHEDULER, SOON_MS } from './lesson-world.ts'

export function choiceScenes(scene: DefineScene): Scene[] {
  return [
    scene('a pod gets a node that exists', SCHEDULER, {
      scenario: 'node-1 is replaced by node-2. Then a pod is created.',
      rule: 'A pod is bound only to a node that exists now.',
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        await judge.run(2_000)
        judge.note('node-1 is replaced by node-2')
        world.delete(resources.nodes, 'node-1')
        world.addNode('node-2')
        await judge.run(3_000)
        world.addPod('web')
        await world.allBound(SOON_MS)
      },
    }),
    scene('without a node, a pod waits', SCHEDULER, {
      scenario: 'A pod is created in a cluster without nodes. Later, a node is added.',
      rule: 'If there is no node for a pod, send no binding. A later pass tries again.',
      async play(world, judge) {
        world.addPod('web')
        world.start()
        await judge.run(3_000)
        const [binding] = world.bindingsOf('web')
        if (binding) judge.fail('There is no node, but you have sent a binding for web.', binding.caller)
        world.addNode('worker')
        await world.allBound(SOON_MS)
      },
    }),
    scene('a dead node gets no pod', SCHEDULER, {
      scenario: 'node-2 is dead when web is created. Later, node-2 is back and node-1 is dead, and shop is created.',
      rule: 'A pod is bound only to a node whose condition Ready has the status True.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addNode('node-2')
        world.setReady('node-2', 'False')
        world.addPod('web')
        await judge.run(1_000)
        world.start()
        await world.allBound(SOON_MS)
        await judge.run(2_000)
        world.setReady('node-2', 'True')
        world.setReady('node-1', 'Unknown')
        await judge.run(3_000)
        world.addPod('shop')
        await world.allBound(SOON_MS)
      },
    }),
    scene('a pod waits until a node is ready', SCHEDULER, {
      scenario: 'node-1 is not ready, but another condition is True. node-2 has no status yet. Later, node-1 is ready.',
      rule: 'Only the condition Ready counts, and only if it is True. If no node is ready, the pod waits.',
      async play(world, judge) {
        const conditions = [
          { type: 'DiskPressure', status: 'True' },
          { type: 'Ready', status: 'False' },
        ]
        world.addNode('node-1', {}, { status: { conditions } })
        world.create(resources.nodes, 'node-2', {})
        world.addPod('web')
        world.start()
        await judge.run(3_000)
        world.setReady('node-1', 'True')
        await world.allBound(SOON_MS)
      },
    }),
    scene('a full node gets no more pods', SCHEDULER, {
      scenario: 'Two nodes have two CPUs each. Five pods come, one after the other, and each requests one CPU.',
      rule: 'The pods on a node never request more than the node has. An exact fit is allowed.',
      async play(world, judge) {
        for (const name of ['node-1', 'node-2']) world.addNode(name, { cpu: '2' })
        world.start()
        for (const name of ['a', 'b', 'c', 'd', 'e']) {
          await judge.run(2_500)
          world.addPod(name, ONE_CPU)
          await world.allBound(SOON_MS)
        }
        await judge.run(5_000)
      },
    }),
    scene('a pod frees its room when it has ended', SCHEDULER, {
      scenario: 'The node is full, and two pods wait. old is deleted, and needs five seconds. Then job succeeds.',
      rule: 'A pod frees its room when it has Succeeded or Failed, or is gone; not when its deletion begins.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '2' })
        for (const name of ['job', 'old']) world.addPod(name, ONE_CPU, { nodeName: 'node-1' })
        for (const name of ['a', 'b']) world.addPod(name, ONE_CPU)
        world.start()
        await judge.run(2_000)
        judge.note('somebody deletes old, which needs five seconds to shut down')
        world.delete(resources.pods, 'old', { gracePeriodSeconds: 5 })
        await judge.run(5_000)
        judge.note('old has shut down, and its object is gone')
        world.removePod('old')
        await world.allBound(SOON_MS)
        await judge.run(2_000)
        judge.note('job has finished its work')
        world.change<Pod>(resources.pods, 'job', (pod) => Object.assign(pod, { status: { phase: 'Succeeded' } }))
        await world.allBound(SOON_MS)
      },
    }),
    scene('a pod that is being deleted gets no node', SCHEDULER, {
      scenario: 'A pod is deleted before it has a node. Its object stays for a while.',
      rule: 'Send no binding for a pod that has a metadata.deletionTimestamp.',
      async play(world, judge) {
        world.addNode('node-1')
        // Without a finalizer, a pod that has no node is gone at once.
        const metadata = { finalizers: ['example.com/backup'] }
        const spec = { schedulerName: 'default-scheduler', containers: [{ name: 'web', image: 'demo' }] }
        world.create<Pod>(resources.pods, 'web', { metadata, spec })
        world.delete(resources.pods, 'web')
        world.start()
        judge.always(() => {
          const [binding] = world.bindingsOf('web')
          if (binding) judge.report('The pod web is being deleted, but you send a binding for it.', binding.caller)
          return undefined
        })
        await judge.run(3_000)
      },
    }),
    scene('pods are spread over the nodes', SCHEDULER, {
      scenario: 'There are three equal nodes, and node-2 has two pods. Four small pods come, one after the other.',
      rule: 'Of the nodes where a pod fits, choose the emptiest.',
      async play(world, judge) {
        for (const name of ['node-1', 'node-2', 'node-3']) world.addNode(name)
        for (const name of ['a', 'b']) world.addPod(name, [{ cpu: '500m' }], { nodeName: 'node-2' })
        world.start()
        for (const name of ['c', 'd', 'e', 'f']) {
          await judge.run(2_500)
          world.addPod(name, [{ cpu: '500m' }])
          await world.allBound(SOON_MS)
        }
        const pods = world.list<Pod>(resources.pods)
        const counts = world
          .list<Node>(resources.nodes)
          .map(({ metadata }) => pods.filter(({ spec }) => spec?.nodeName === metadata.name).length)
        if (counts.every((count) => count === 2)) return
        judge.fail(`The nodes have ${counts.join(', ')} pods. Each should have 2.`)
      },
    }),
  ]
}
