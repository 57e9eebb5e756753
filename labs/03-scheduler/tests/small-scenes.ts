/** The scenes of step 3.13. In all of them, every binding is checked when it happens: see `small-world.ts`. */
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SeenRequest } from '#simulation/judge/fake-api-server.ts'
import {
  RULE_OF_ADMISSION,
  RULE_OF_SIGNAL,
  SOURCE_OF_ADMISSION,
  SOURCE_OF_SIGNAL,
  type Stages,
  scenesIn,
} from '#simulation/judge/scenes.ts'
import { playRandomStage } from './small-random.ts'
import { type Scheduler, SchedulerWorld } from './small-world.ts'

const ONE_CPU = [{ cpu: '1' }]
const isBinding = ({ subresource }: SeenRequest) => subresource === 'binding'
const SCHEDULER = 'Kubernetes documentation "Kubernetes Scheduler"'
const WATCH = 'Kubernetes documentation "API Concepts" (Efficient detection of changes)'
const UIDS = 'Kubernetes documentation "Object Names and IDs" (UIDs)'
const ASSUME = 'kube-scheduler backend/cache/interface.go (AssumePod)'

export function stagesOf(scheduler: Scheduler): Stages {
  const scene = scenesIn((judge) => new SchedulerWorld(judge, scheduler))
  return {
    'it works': [
      scene('a pod gets a node', SCHEDULER, {
        scenario: 'There is one node, and one pod without a node. Then your scheduler starts.',
        rule: 'A scheduler creates a Binding for each pod that has no spec.nodeName.',
        async play(world) {
          world.addNode('node-1')
          world.addPod('web')
          world.start()
          await world.allBound()
        },
      }),
      scene('pods that come later get a node, in every namespace', SCHEDULER, {
        scenario: 'Your scheduler runs. Two pods with the same name are created, in two namespaces.',
        rule: 'A scheduler does not end by itself. It serves all namespaces.',
        async play(world, judge) {
          world.addNode('node-1')
          world.start()
          await judge.run(5_000)
          world.addPod('web')
          world.addPod('shop/web')
          await world.allBound()
        },
      }),
      scene('a pod with the fields of admission gets a node', SOURCE_OF_ADMISSION, {
        scenario: 'A user creates a plain pod in the normal cluster.',
        rule: `${RULE_OF_ADMISSION} None of them keeps the pod from a node.`,
        async play(world) {
          world.admitPods()
          world.addNode('node-1')
          world.addPod('web')
          world.start()
          await world.allBound()
        },
      }),
      scene('it ends when its signal aborts', SOURCE_OF_SIGNAL, {
        scenario: 'Your scheduler has bound a pod. Then its signal aborts. A minute later, another pod is created.',
        rule: RULE_OF_SIGNAL,
        async play(world) {
          world.addNode('node-1')
          world.addPod('web')
          world.start()
          await world.allBound()
          await world.expectEnd(() => world.addPod('late'))
        },
      }),
    ],

    'choosing a node': [
      scene('a node must be ready, schedulable, and match the nodeSelector', SCHEDULER, {
        scenario: 'Of five nodes, only node-3 can take the pods. One more pod is for another scheduler.',
        rule:
          'A node takes a pod if it is Ready, is not unschedulable, and has the labels of the nodeSelector. ' +
          'Only pods of the default-scheduler are yours.',
        async play(world, judge) {
          const metadata = { labels: { disk: 'ssd' } }
          world.addNode('node-1', {}, { metadata, status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } })
          world.addNode('node-2', {}, { metadata, spec: { unschedulable: true } })
          world.addNode('node-3', {}, { metadata })
          world.addNode('node-4')
          world.create(resources.nodes, 'node-5', { metadata })
          for (const name of ['a', 'b', 'c', 'd']) world.addPod(name, ONE_CPU, { nodeSelector: { disk: 'ssd' } })
          world.addPod('foreign', [{}], { schedulerName: 'another-scheduler' })
          world.start()
          await world.allBound()
          await judge.run(5_000)
        },
      }),
      scene('a node needs the condition Ready, and every label of the nodeSelector', SCHEDULER, {
        scenario:
          'A pod asks for two labels. node-1 has only one of them. node-2 has both, but has not reported the ' +
          'condition Ready yet. Later it does.',
        rule: 'A node without the condition Ready is not ready. A node must have all labels of the nodeSelector.',
        async play(world, judge) {
          const labels = { disk: 'ssd', zone: 'a' }
          const conditions = [{ type: 'MemoryPressure', status: 'False' }]
          world.addNode('node-1', {}, { metadata: { labels: { ...labels, zone: 'b' } } })
          world.addNode('node-2', {}, { metadata: { labels }, status: { conditions } })
          world.addPod('web', ONE_CPU, { nodeSelector: labels })
          world.start()
          await judge.run(15_000)
          world.change<Node>(resources.nodes, 'node-2', ({ status }) => {
            status!.conditions = [{ type: 'Ready', status: 'True' }]
          })
          await world.allBound()
        },
      }),
      scene('other conditions and other labels of a node do not matter', SCHEDULER, {
        scenario:
          'node-1 is not ready, and another of its conditions is True. Later, node-2 comes. It has two labels. One ' +
          'pod asks for one of them, and one pod for none.',
        rule: 'Only the condition Ready says whether a node works. A node may have more labels than a pod asks for.',
        async play(world, judge) {
          const conditions = [
            { type: 'DiskPressure', status: 'True' },
            { type: 'Ready', status: 'False' },
          ]
          world.addNode('node-1', {}, { status: { conditions } })
          world.addPod('any')
          world.addPod('picky', [{}], { nodeSelector: { disk: 'ssd' } })
          world.start()
          await judge.run(15_000)
          world.addNode('node-2', {}, { metadata: { labels: { disk: 'ssd', zone: 'a' } } })
          await world.allBound()
        },
      }),
      scene('the requests of all pods on a node fit into its allocatable', SCHEDULER, {
        scenario:
          'Three nodes are short of cpu, of memory, and of places for pods. Each has a pod already. ' +
          'More pods wait than fit.',
        rule:
          'On a node, the cpu and memory requests of all containers of all pods, and the number of pods, stay ' +
          'within status.allocatable. Pods that you have just bound count, too. An exact fit is allowed.',
        async play(world, judge) {
          const half = { cpu: '500m', memory: '512Mi' }
          const nodes = { 'node-1': { cpu: '3' }, 'node-2': { memory: '2Gi' }, 'node-3': { pods: '2' } }
          for (const [nodeName, allocatable] of Object.entries(nodes)) {
            world.addNode(nodeName, allocatable)
            world.addPod(`old-on-${nodeName}`, [half, half], { nodeName })
          }
          for (let n = 1; n <= 6; n++) world.addPod(`new-${n}`, [half, half])
          world.start()
          await world.allBound()
          await judge.run(5_000)
        },
      }),
      scene('every pod on a node takes room', SCHEDULER, {
        scenario:
          'A node allows three pods. It has one of another namespace, and one of another scheduler. Two pods ' +
          'without requests wait.',
        rule:
          'All pods on a node count, whatever their namespace and their scheduler are. A pod without requests ' +
          'still takes one of the node’s places.',
        async play(world, judge) {
          world.addNode('node-1', { pods: '3' })
          world.addPod('shop/web', [{}], { nodeName: 'node-1' })
          world.addPod('foreign', [{}], { nodeName: 'node-1', schedulerName: 'another-scheduler' })
          for (const name of ['a', 'b']) world.addPod(name)
          world.start()
          await world.allBound()
          await judge.run(15_000)
        },
      }),
      scene('a pod waits until there is room', SCHEDULER, {
        scenario:
          'The node is full, and three pods wait. One old pod succeeds. ' +
          'Another is deleted, and needs 20 seconds to end. Then a node is added.',
        rule:
          'A pod that fits nowhere is tried again. ' +
          'A pod takes its room when you bind it, and frees it when it has Succeeded or Failed, or is gone; ' +
          'not when its deletion begins.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '2' })
          for (const name of ['job', 'old']) world.addPod(name, ONE_CPU, { nodeName: 'node-1' })
          for (const name of ['a', 'b', 'c']) world.addPod(name, ONE_CPU)
          world.start()
          await judge.run(5_000)
          world.change<Pod>(resources.pods, 'job', (pod) => Object.assign(pod, { status: { phase: 'Succeeded' } }))
          await world.allBound()
          world.delete(resources.pods, 'old', { gracePeriodSeconds: 20 })
          await judge.run(20_000)
          world.removePod('old')
          await world.allBound()
          world.addNode('node-2')
          await world.allBound()
        },
      }),
      scene('a pod that has failed frees its room', SCHEDULER, {
        scenario: 'The only node is full, and a pod waits. Then the pod on the node fails.',
        rule: 'A pod with the phase Failed has ended, as one that has Succeeded. Its requests no longer count.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1' })
          world.addPod('job', ONE_CPU, { nodeName: 'node-1' })
          world.addPod('web', ONE_CPU)
          world.start()
          await judge.run(5_000)
          world.change<Pod>(resources.pods, 'job', (pod) => Object.assign(pod, { status: { phase: 'Failed' } }))
          await world.allBound()
        },
      }),
      scene('a pod that runs keeps its room', SCHEDULER, {
        scenario:
          'The only node is full, and a pod waits. Then the pod on the node gets the phase Running. Later, a node is added.',
        rule: 'A pod takes its room while it is Pending, and while it is Running.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1' })
          world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
          world.addPod('web', ONE_CPU)
          world.start()
          await judge.run(5_000)
          world.change<Pod>(resources.pods, 'old', (pod) => Object.assign(pod, { status: { phase: 'Running' } }))
          await judge.run(30_000)
          world.addNode('node-2')
          await world.allBound()
        },
      }),
      scene('any change of a node can let a pod in', SCHEDULER, {
        scenario:
          'Three pods wait. The only node becomes schedulable, then it gets a label, and then it gets more cpu. ' +
          'Each change lets one pod in.',
        rule: 'A pod that fits nowhere is tried again, whatever it is that has changed.',
        async play(world, judge) {
          const changes: ((node: Node) => void)[] = [
            (node) => Object.assign(node, { spec: { unschedulable: false } }),
            (node) => Object.assign(node.metadata!, { labels: { disk: 'ssd' } }),
            (node) => Object.assign(node.status!.allocatable!, { cpu: '4' }),
          ]
          world.addNode('node-1', { cpu: '1' }, { spec: { unschedulable: true } })
          world.addPod('any')
          world.addPod('picky', [{}], { nodeSelector: { disk: 'ssd' } })
          world.addPod('large', [{ cpu: '2' }])
          world.start()
          for (const change of changes) {
            await judge.run(5_000)
            world.withoutDefaults(() => world.change<Node>(resources.nodes, 'node-1', change))
            await world.allBound()
          }
        },
      }),
      scene('a pod that fits nowhere gets no Binding', SCHEDULER, {
        scenario: 'A pod requests more cpu than the only node has. Later, a larger node is added.',
        rule: 'If no node fits, the scheduler sends no Binding. The pod waits, and nothing is written meanwhile.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1' })
          world.addPod('large', [{ cpu: '2' }])
          world.start()
          await judge.run(30_000)
          const binding = world.requests.find(isBinding)
          const message = 'The pod large fits nowhere, but you have sent a Binding for it.'
          if (binding) judge.fail(world.aboutPod('large', message), binding.caller)
          await world.expectRest(30_000)
          world.addNode('node-2')
          await world.allBound()
        },
      }),
      scene('pods and nodes as a cluster has them', SCHEDULER, {
        scenario:
          'A node reports its memory in Ki, as a kubelet does. It has room for one of two pods, which request only ' +
          'memory. The other pod gets a condition that says why it waits. Then the first pod is deleted.',
        rule: 'Amounts have many units: requestedBy and allocatableOf know them all. A pod waits until it has a node.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1900m', memory: '2035412Ki', 'ephemeral-storage': '61202244Ki' })
          world.addPod('a', [{ memory: '1Gi' }])
          world.start()
          await world.allBound()
          world.addPod('b', [{ memory: '1Gi' }])
          await judge.run(2_000)
          world.change<Pod>(resources.pods, 'b', ({ status }) => {
            status!.conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }]
          })
          await judge.run(2_000)
          world.removePod('a')
          await world.allBound()
        },
      }),
      scene('nodes change and leave', SCHEDULER, {
        scenario:
          'While your scheduler runs, node-1 is deleted, node-2 fails, and node-3 becomes ready. ' +
          'Then pods are created.',
        rule: 'A pod is bound only to a node that exists and is ready now.',
        async play(world, judge) {
          for (const name of ['node-1', 'node-2', 'node-3']) world.addNode(name)
          world.setReady('node-3', 'Unknown')
          world.start()
          await judge.run(5_000)
          world.delete(resources.nodes, 'node-1')
          world.setReady('node-2', 'False')
          world.setReady('node-3', 'True')
          await judge.run(30_000)
          for (const name of ['a', 'b', 'c']) world.addPod(name)
          await world.allBound()
        },
      }),
    ],

    'list and watch': [
      scene('it watches, and does not poll', WATCH, {
        scenario: 'Nothing happens for two minutes. Then a pod is created.',
        rule:
          'List once, and then watch. At rest, a scheduler writes nothing and lists rarely, and yet it binds a ' +
          'new pod within 10 seconds.',
        async play(world, judge) {
          world.addNode('node-1')
          world.addPod('web')
          world.start()
          await world.allBound()
          await judge.run(5_000)
          const before = world.requests.length
          await world.expectRest(120_000)
          const lists = world.requests.slice(before).filter(({ verb }) => verb === 'list').length
          if (lists > 10) judge.fail(`You have sent ${lists} lists in two quiet minutes. At most 10 are allowed.`)
          world.addPod('late')
          await world.allBound(10_000)
        },
      }),
      scene('nothing falls between the list and the watch', WATCH, {
        scenario:
          'A pod waits for a full node. Directly after your first list of pods, the pod that ' +
          'fills the node is deleted.',
        rule: 'A watch begins at the resourceVersion of the list. Then it has every change that the list lacks.',
        async play(world) {
          world.addNode('node-1', { cpu: '1' })
          world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
          world.addPod('web', ONE_CPU)
          world.server.onServed = ({ resource }) => {
            if (resource === resources.pods && world.get(resources.pods, 'old')) world.removePod('old')
          }
          world.start()
          await world.judge.run(1_000)
          const hasListed = () => (world.get(resources.pods, 'old') ? 'You have not listed the pods.' : undefined)
          await world.judge.eventually(hasListed, 30_000)
          await world.allBound()
        },
      }),
      scene('a BOOKMARK is no object', WATCH, {
        scenario: 'Each of your watches gets an event of the type BOOKMARK. Then a pod is created.',
        rule: 'A BOOKMARK has no change. Its object has a resourceVersion, and no name, spec or status.',
        async play(world, judge) {
          world.addNode('node-1')
          world.start()
          await judge.run(5_000)
          world.sendBookmarks()
          await judge.run(5_000)
          world.addPod('web')
          await world.allBound()
        },
      }),
      scene('a watch that ends is opened again', WATCH, {
        scenario:
          'The API server ends your watches without an error, as it does every few minutes. ' +
          'Then a node and a pod are created.',
        rule: 'Every watch ends sooner or later. The client opens a new one.',
        async play(world, judge) {
          world.start()
          await judge.run(5_000)
          world.endWatches()
          await judge.run(100)
          world.addNode('node-1')
          world.addPod('web')
          await world.allBound()
        },
      }),
      scene('a watch that breaks is opened again', WATCH, {
        scenario: 'Your watches throw a ConnectionError, as after a crash of the API server. Then a pod is created.',
        rule: 'The loop over a watch can throw at any time. Catch the error, and open a new watch.',
        async play(world, judge) {
          world.addNode('node-1')
          world.start()
          await judge.run(5_000)
          world.cutWatches()
          await judge.run(100)
          world.addPod('web')
          await world.allBound()
        },
      }),
      scene('it survives an outage, and forgets what was deleted meanwhile', WATCH, {
        scenario:
          'The API server does not answer when you start, and later again for 20 seconds. ' +
          'Meanwhile, the pod that fills the only node is deleted.',
        rule:
          'After an error, pause and try again. After Expired, list again: ' +
          'the new list replaces the cache, because no event tells what was deleted.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1' })
          world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
          world.addPod('web', ONE_CPU)
          let reconnect = world.disconnect()
          world.start()
          await judge.run(3_000)
          reconnect()
          await judge.run(15_000)
          reconnect = world.disconnect()
          world.removePod('old')
          await judge.run(20_000)
          reconnect()
          await world.allBound(60_000)
        },
      }),
      scene('it forgets a node that was deleted during an outage', WATCH, {
        scenario:
          'The API server does not answer for 20 seconds. Meanwhile, the only node is deleted. Later, a pod is ' +
          'created, and then a new node.',
        rule: 'A new list replaces the cache of nodes, too. A pod is bound only to a node that exists.',
        async play(world, judge) {
          world.addNode('node-1')
          world.start()
          await judge.run(5_000)
          const reconnect = world.disconnect()
          world.delete(resources.nodes, 'node-1')
          await judge.run(20_000)
          reconnect()
          await judge.run(60_000)
          world.addPod('web')
          await judge.run(15_000)
          world.addNode('node-2')
          await world.allBound()
        },
      }),
    ],

    'a cache that lags': [
      scene('its own bindings count before the watch shows them', ASSUME, {
        scenario:
          'A node has room for two pods. Four pods are created, one each second. ' +
          'Watch events of pods are 10 seconds late.',
        rule: 'A pod takes its room from the moment of the binding, not from the moment of its event.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '2' })
          world.start()
          await judge.run(2_000)
          world.lag(resources.pods, 10_000)
          for (const name of ['d', 'c', 'b', 'a']) {
            world.addPod(name, ONE_CPU)
            await judge.run(1_000)
          }
          await world.allBound()
          await judge.run(25_000)
          for (const { metadata, spec } of world.list<Pod>(resources.pods))
            if (spec?.nodeName) world.removePod(metadata.name)
          await world.allBound(60_000)
        },
      }),
      scene('a binding counts in every later pass', ASSUME, {
        scenario:
          'A node has 2 cpu, and a pod with 1. A pod with 2 waits. Watch events of pods are 10 seconds late. A pod ' +
          'with 1 cpu is created, and three seconds later the pod on the node is deleted.',
        rule: 'A binding takes its room until the cache shows it, however many passes and seconds that takes.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '2' })
          world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
          world.addPod('large', [{ cpu: '2' }])
          world.start()
          await judge.run(2_000)
          judge.note('large needs both CPUs of node-1, and waits')
          world.lag(resources.pods, 10_000)
          world.addPod('small', ONE_CPU)
          await judge.run(3_000)
          world.removePod('old')
          await world.allBound(60_000)
          await judge.run(25_000)
          if (!world.get<Pod>(resources.pods, 'large')?.spec?.nodeName)
            judge.note('large still waits: small has one CPU')
        },
      }),
      scene('a new pod does not inherit the binding of an old one', UIDS, {
        scenario:
          'You bind a pod. Before its event arrives, the API server stops answering. Meanwhile, the pod is deleted, ' +
          'and a new one gets its name.',
        rule: 'Remember a binding by the uid of its pod. A new pod with the same name still needs a node.',
        async play(world, judge) {
          world.addNode('node-1')
          world.addPod('web')
          world.lag(resources.pods, 10_000)
          world.start()
          await world.allBound()
          await judge.run(1_000)
          const reconnect = world.disconnect()
          world.removePod('web')
          world.addPod('web')
          await judge.run(5_000)
          reconnect()
          await world.allBound(60_000)
        },
      }),
      scene('a new pod with an old name is another pod', UIDS, {
        scenario:
          'A pod for zone a is deleted, and a pod for zone b gets its name. ' +
          'Watch events are late, so you still see the first one.',
        rule:
          'A decision is about one pod. The Binding has its metadata.uid, so the API server refuses it ' +
          'for another pod of that name.',
        async play(world, judge) {
          for (const zone of ['a', 'b']) world.addNode(`node-${zone}`, {}, { metadata: { labels: { zone } } })
          world.start()
          await judge.run(2_000)
          world.lag(resources.pods, 10_000)
          world.addPod('web', ONE_CPU, { nodeSelector: { zone: 'a' } })
          await judge.run(5_000)
          world.removePod('web')
          world.addPod('web', ONE_CPU, { nodeSelector: { zone: 'b' } })
          await world.allBound(60_000)
        },
      }),
    ],

    'requests that fail': [
      scene('a pod whose binding is refused does not stop the others', SCHEDULER, {
        scenario: 'The API server refuses every binding of the first pod.',
        rule: 'A failure with one pod never stops the others. That pod is tried again, after a pause.',
        async play(world, judge) {
          world.addNode('node-1')
          for (const name of ['a', 'b', 'c']) world.addPod(name)
          world.server.refuses = (request) => isBinding(request) && request.name === 'a'
          world.start()
          await world.allBound(30_000, 'a')
          await judge.run(10_000)
          judge.note('the API server accepts the binding now')
          world.server.refuses = () => false
          await world.allBound(60_000)
        },
      }),
      scene('a binding that is lost is sent again', ASSUME, {
        scenario: 'Your first binding never reaches the API server. You get a ConnectionError, and no event follows.',
        rule: 'After a ConnectionError, the write may not have happened. The pod must still get a node.',
        async play(world) {
          world.addNode('node-1', { cpu: '1' })
          world.addPod('web', ONE_CPU)
          world.lose('request', isBinding)
          world.start()
          await world.allBound(60_000)
        },
      }),
      scene('a binding whose answer is lost keeps its room', ASSUME, {
        scenario:
          'A node has room for one of two pods. Your first binding is stored, but you get a ConnectionError. ' +
          'Watch events of pods are 10 seconds late.',
        rule:
          'After a ConnectionError, the write may have happened. The room stays taken until you know. ' +
          'A Conflict for a second try does not free it either.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1' })
          for (const name of ['a', 'b']) world.addPod(name, ONE_CPU)
          world.lag(resources.pods, 10_000)
          world.lose('answer', isBinding)
          world.start()
          await world.allBound()
          await judge.run(30_000)
        },
      }),
      scene('a refusal of the second try does not free the room', ASSUME, {
        scenario:
          'A node has room for one of two pods. Your first binding is stored, but you get a ConnectionError. ' +
          'The API server refuses further bindings of this pod. Watch events of pods are 10 seconds late.',
        rule: 'A refusal says that this request has done nothing. An earlier request without an answer may still have bound the pod.',
        async play(world, judge) {
          world.addNode('node-1', { cpu: '1' })
          for (const name of ['a', 'b']) world.addPod(name, ONE_CPU)
          world.lag(resources.pods, 10_000)
          world.lose('answer', isBinding)
          world.server.refuses = (request) =>
            isBinding(request) && Boolean(world.get<Pod>(resources.pods, request.name!)?.spec?.nodeName)
          world.start()
          await world.allBound()
          await judge.run(30_000)
        },
      }),
      scene('a pod whose bindings get no answer does not stop the others', SCHEDULER, {
        scenario:
          'Three pods wait. For a long time, every binding of the pod b is lost, and you get a ConnectionError.',
        rule: 'A failure with one pod never stops the others. Go on with them, and try that pod again later.',
        async play(world, judge) {
          let isLosing = true
          world.addNode('node-1')
          for (const name of ['a', 'b', 'c']) world.addPod(name)
          // Each loss happens once.
          for (let loss = 0; loss < 1_000; loss++) {
            world.lose('request', (request) => isLosing && isBinding(request) && request.name === 'b')
          }
          world.start()
          await world.allBound(30_000, 'b')
          judge.note('the bindings of b arrive now')
          isLosing = false
          await world.allBound(60_000)
        },
      }),
    ],

    'all at once': [
      scene('random faults and changes', ASSUME, {
        scenario:
          'Pods come and go on nodes that are nearly full, and the nodes change. The seed chooses a few kinds of ' +
          'fault, which may last for minutes.',
        rule:
          'Each binding is right for the node as you can have seen it when you send the request. No node is ever ' +
          'overfull. Within 30 seconds after a fault, no pod waits that fits.',
        seeds: 84,
        isPlanned: true,
        play: playRandomStage,
      }),
    ],
  }
}
