/** Scenes about choosing a node. Each shows one thing, with fewer pods and nodes than those of step 3.13. */

import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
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
      scenario: 'A pod is created in a cluster without nodes. A node is added, and later replaced. Then shop comes.',
      rule: 'If there is no node for a pod, send no binding. A later pass tries again.',
      async play(world, judge) {
        world.addPod('web')
        world.start()
        await judge.run(3_000)
        const [binding] = world.bindingsOf('web')
        if (binding) judge.fail('There is no node, but you have sent a binding for web.', binding.caller)
        world.addNode('worker')
        await world.allBound(SOON_MS)
        world.removePod('web')
        world.delete(resources.nodes, 'worker')
        world.addNode('spare')
        await judge.run(3_000)
        world.addPod('shop')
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
      scenario:
        'node-1 is not ready, but other conditions are True. Three new nodes have no condition Ready yet. ' +
        'Later, node-1 is ready.',
      rule: 'Only the condition Ready counts, and only if it is True. If no node is ready, the pod waits.',
      async play(world, judge) {
        const conditions = [
          { type: 'DiskPressure', status: 'True' },
          { type: 'Ready', status: 'False' },
          { type: 'MemoryPressure', status: 'True' },
        ]
        world.addNode('node-1', {}, { status: { conditions } })
        world.create(resources.nodes, 'node-2', {})
        world.create(resources.nodes, 'node-3', { status: {} })
        world.addNode('node-4', {}, { status: { conditions: [{ type: 'MemoryPressure', status: 'False' }] } })
        world.addPod('web')
        world.start()
        await judge.run(3_000)
        world.setReady('node-1', 'True')
        await world.allBound(SOON_MS)
      },
    }),
    scene('a node takes pods again when its cordon is lifted', SCHEDULER, {
      scenario:
        'The only node is cordoned, and has no labels. batch is for another scheduler, picky needs a label, and web ' +
        'needs none. Then spec.unschedulable becomes false.',
      rule: 'A node is cordoned only while unschedulable is true. A pod that you skip holds up no other.',
      async play(world, judge) {
        world.addNode('node-1', {}, { spec: { unschedulable: true } })
        world.addPod('batch', [{}], { schedulerName: 'batch-scheduler' })
        world.addPod('picky', [{}], { nodeSelector: { disk: 'ssd' } })
        world.addPod('web')
        world.start()
        await judge.run(3_000)
        world.liftCordon('node-1')
        await world.allBound(SOON_MS)
        await judge.run(2_000)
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
    scene('some room is not enough room', SCHEDULER, {
      scenario: 'Half of the only node is taken. One pod needs more CPU than is left, one more memory, and one fits.',
      rule: 'Add the requests of the new pod to those of the pods on the node, and compare these sums.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '2', memory: '2Gi' })
        world.addPod('old', [{ cpu: '1', memory: '1Gi' }], { nodeName: 'node-1' })
        world.addPod('busy', [{ cpu: '1500m' }])
        world.addPod('large', [{ memory: '1536Mi' }])
        world.addPod('small')
        world.start()
        await world.allBound(SOON_MS)
        await judge.run(2_000)
      },
    }),
    scene('a pod frees its room when it has ended', SCHEDULER, {
      scenario: 'The node is full, and two pods wait. old is deleted, and needs five seconds. Then job succeeds.',
      rule: 'A pod frees its room when it has Succeeded or Failed, or is gone; not when its deletion begins.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '2', pods: '2' })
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
        world.finishPod('job')
        await world.allBound(SOON_MS)
      },
    }),
    scene('a pod that is being deleted gets no node', SCHEDULER, {
      scenario: 'A pod is deleted before it has a node. Its object stays for a while. Another pod waits, too.',
      rule: 'Send no binding for a pod that has a metadata.deletionTimestamp.',
      async play(world, judge) {
        world.addNode('node-1')
        // Without a finalizer, a pod that has no node is gone at once.
        const metadata = { finalizers: ['example.com/backup'] }
        const spec = { schedulerName: 'default-scheduler', containers: [{ name: 'web', image: 'demo' }] }
        world.create<Pod>(resources.pods, 'web', { metadata, spec })
        world.delete(resources.pods, 'web')
        world.addPod('wiki')
        world.start()
        judge.always(() => {
          const [binding] = world.bindingsOf('web')
          const message = 'The pod web is being deleted, but you send a binding for it.'
          if (binding) judge.report(world.aboutPod('web', message), binding.caller)
          return undefined
        })
        await world.allBound(SOON_MS, 'web')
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
        const names = world.list<Node>(resources.nodes).map(({ metadata }) => metadata.name)
        const counts = names.map((name) => pods.filter(({ spec }) => spec?.nodeName === name).length)
        if (counts.every((count) => count === 2)) return
        const fullest = names[counts.indexOf(Math.max(...counts))]!
        judge.fail(about(fullest, `The nodes have ${counts.join(', ')} pods. Each should have 2.`))
      },
    }),
    scene('the emptiest node is too small', SCHEDULER, {
      scenario:
        'node-1 has two pods of another scheduler. node-2 has one pod, and two that have ended. node-3 is empty, ' +
        'but too small for web.',
      rule: 'Filter first, and score what is left. Each pod on a node counts, until it has ended.',
      async play(world, judge) {
        for (const name of ['node-1', 'node-2']) world.addNode(name)
        world.addNode('node-3', { cpu: '500m' })
        for (const name of ['a', 'b']) world.addPod(name, ONE_CPU, { nodeName: 'node-1', schedulerName: 'batch' })
        for (const name of ['c', 'job-1', 'job-2']) world.addPod(name, ONE_CPU, { nodeName: 'node-2' })
        for (const name of ['job-1', 'job-2']) world.finishPod(name)
        world.addPod('web', ONE_CPU)
        world.start()
        await world.allBound(SOON_MS)
        if (world.nodeOf('web') === 'node-2') return
        const message = 'You have bound web to node-1, which had two pods. On node-2, only one pod has not ended.'
        judge.fail(world.aboutPod('web', message), world.bindingsOf('web')[0]?.caller)
      },
    }),
  ]
}
