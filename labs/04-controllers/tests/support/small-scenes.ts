/** The scenes of step 4.18. In all of them, every pod that is created or deleted is checked at once: see `small-world.ts`. */
import { type EndpointSlice, type Node, objectKey, type Pod, type ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SeenRequest } from '#simulation/judge/fake-api-server.ts'
import { type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { type Controllers, ControllersWorld, isActive, isReady } from './small-world.ts'

const createsPod = ({ verb, resource }: SeenRequest) => verb === 'create' && resource === resources.pods
const REPLICA_SET = 'Kubernetes documentation "ReplicaSet"'
const SLICES = 'Kubernetes documentation "EndpointSlices"'
const GARBAGE = 'Kubernetes documentation "Garbage Collection"'
const NODES = 'Kubernetes documentation "Nodes" (Node heartbeats, Node controller)'
const EXPECTATIONS = 'kube-controller-manager controller_utils.go (ControllerExpectations)'

export function stagesOf(controllers: Controllers): Stages {
  const scene = scenesIn((judge) => new ControllersWorld(judge, controllers))
  return {
    ReplicaSets: [
      scene('a ReplicaSet gets its pods', REPLICA_SET, {
        scenario:
          'One ReplicaSet exists when your controllers start. A second one with the same name comes later, in another namespace.',
        rule: 'A ReplicaSet has spec.replicas pods. They are in its namespace, have the labels and the spec of its template, and name it as their controlling owner.',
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
        rule: 'A pod belongs to the ReplicaSet whose uid is in its owner reference. Missing pods are created, and surplus ones deleted.',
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
        scenario: 'One pod is deleted, and needs 15 seconds to end. Another one fails.',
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
      scene('its status counts the pods', REPLICA_SET, {
        scenario: 'A ReplicaSet has three pods. One of them stops being ready.',
        rule: 'status.replicas is the number of active pods, and status.readyReplicas that of the ready ones. Status is written to the subresource "status".',
        async play(world, judge) {
          const set = world.addReplicaSet('web', 3)
          world.start()
          await world.rightPods()
          world.setStatus(objectKey(world.podsOf(set)[0]!), 'Running', 'False')
          await judge.eventually(() => {
            const { replicas, readyReplicas } = world.get<ReplicaSet>(resources.replicaSets, 'web')!.status ?? {}
            if (replicas === 3 && readyReplicas === 2) return undefined
            return `The status has replicas ${replicas} and readyReplicas ${readyReplicas}. There are 3 pods, and 2 are ready.`
          }, 10_000)
        },
      }),
      scene('the pods of a deleted ReplicaSet are deleted', GARBAGE, {
        scenario:
          'While your controllers are down, a ReplicaSet is deleted, and a new one gets its name. Another pod has never had an owner.',
        rule: 'A pod is garbage if its owner is gone. The owner is identified by its uid, not by its name. A pod without an owner stays.',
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
            10_000,
          )
        },
      }),
    ],

    EndpointSlices: [
      scene('a Service gets a slice with its pods', SLICES, {
        scenario:
          'A Service has two ports; one targetPort is a number, and one a name. Two pods match its selector. One has other labels, and one is in another namespace.',
        rule: 'The slices of a Service have the addresses of the pods that it selects in its namespace. Each port has the name and protocol of the Service’s port, and the number of the pod’s.',
        async play(world, judge) {
          const ports = [
            { name: 'web', protocol: 'TCP', port: 80, targetPort: 'http' },
            { name: 'dns', protocol: 'UDP', port: 53, targetPort: 5353 },
          ]
          world.addService('web', { ports })
          for (const key of ['a', 'b', 'shop/c']) world.addPod(key)
          world.addPod('d', 'other')
          world.start()
          await judge.run(1_000)
          await world.rightSlices()
        },
      }),
      scene('only ready pods get traffic', SLICES, {
        scenario:
          'Of three pods, one stops being ready. One is deleted, and needs 15 seconds to end. Then the first one is ready again.',
        rule: 'An endpoint is ready if its pod is ready and not being deleted. Other pods are left out, or have conditions.ready: false.',
        async play(world, judge) {
          world.addService('web')
          for (const key of ['a', 'b', 'c']) world.addPod(key)
          world.start()
          await judge.run(1_000)
          await world.rightSlices()
          world.setStatus('a', 'Running', 'False')
          await world.rightSlices()
          world.delete(resources.pods, 'b', { gracePeriodSeconds: 30 })
          await world.rightSlices()
          world.setStatus('a', 'Running', 'True')
          await world.rightSlices()
        },
      }),
      scene('a slice lives as long as its Service', GARBAGE, {
        scenario:
          'Somebody deletes a slice, and later its Service. Another Service has no selector, and a slice that its user has written.',
        rule: 'A missing slice is created again, and one whose owner is gone is deleted. A Service without a selector is left alone.',
        async play(world, judge) {
          const labels = { 'kubernetes.io/service-name': 'manual' }
          const manual = { metadata: { labels }, addressType: 'IPv4', endpoints: [{ addresses: ['192.0.2.1'] }] }
          const { resourceVersion } = world.create<EndpointSlice>(resources.endpointSlices, 'by-hand', manual).metadata
          const yours = () => world.list(resources.endpointSlices).filter(({ metadata }) => metadata.name !== 'by-hand')
          world.addService('manual', { selector: undefined })
          world.addService('web')
          world.addPod('a')
          world.start()
          await judge.run(1_000)
          await world.rightSlices()
          for (const slice of yours()) world.delete(resources.endpointSlices, objectKey(slice))
          await world.rightSlices()
          world.delete(resources.services, 'web')
          await judge.eventually(
            () => yours().map((slice) => `The slice ${objectKey(slice)} belongs to no Service with a selector.`)[0],
            10_000,
          )
          if (world.get(resources.endpointSlices, 'by-hand')?.metadata.resourceVersion === resourceVersion) return
          judge.fail('You have changed or deleted the slice by-hand, which its user has written.')
        },
      }),
      scene('at rest, nothing is written', SLICES, {
        scenario:
          'All is as it should be. Your controllers restart, and their lists have the pods in another order than the events had.',
        rule: 'Compare before you write, and sort the endpoints first: the order of a cache is an accident. Each write wakes every watcher, and a slice has one on every node.',
        async play(world, judge) {
          world.addService('web')
          world.start()
          await judge.run(1_000)
          for (const key of ['z', 'y']) world.addPod(key, 'web')
          world.addReplicaSet('other', 2, 'other')
          await world.rightPods()
          await judge.run(10_000)
          world.crash()
          await world.expectRest(60_000)
        },
      }),
    ],

    'dead nodes': [
      scene('the pods of a dead node are replaced', NODES, {
        scenario: 'Each kubelet renews its Lease every 10 seconds. Then node-2 stops doing so.',
        rule: 'After 30 to 90 seconds without a heartbeat, the node’s condition Ready becomes Unknown, and its pods are deleted in the usual, graceful way.',
        async play(world, judge) {
          world.addNode('node-2')
          world.addReplicaSet('web', 4)
          world.addService('web')
          world.start()
          await world.rightPods()
          await judge.run(45_000)
          world.killNode('node-2')
          await judge.eventually(() => {
            if (isReady(world.get<Node>(resources.nodes, 'node-2'))) return 'node-2 is still Ready.'
            const stranded = world
              .list<Pod>(resources.pods)
              .find((pod) => pod.spec?.nodeName === 'node-2' && isActive(pod))
            return stranded && `The pod ${objectKey(stranded)} is on the dead node-2, and is not being deleted.`
          }, 90_000)
          await world.rightPods()
          await world.rightSlices()
        },
      }),
      scene('a node with a wrong clock is alive', NODES, {
        scenario: 'node-2 renews its Lease every 10 seconds, but its clock is an hour behind.',
        rule: 'A heartbeat is a change of spec.renewTime. Never compare that time with your own clock.',
        async play(world, judge) {
          world.addNode('node-2', -3_600_000)
          world.addReplicaSet('web', 2)
          world.start()
          await judge.run(100_000)
          await world.rightPods()
        },
      }),
      scene('controllers that hear nothing do not blame the nodes', NODES, {
        scenario:
          'Your controllers cannot reach the API server for two minutes. The kubelets can, and renew their Leases.',
        rule: 'A node is dead only if the API server shows no new heartbeat. An old cache shows nothing.',
        async play(world, judge) {
          world.addReplicaSet('web', 2)
          world.start()
          await world.rightPods()
          await judge.run(10_000)
          const reconnect = world.disconnect()
          await judge.run(120_000)
          world.server.listDelayMs.set(resources.leases, 6_000)
          reconnect()
          await judge.run(30_000)
        },
      }),
    ],

    'a cache that lags': [
      scene('pods are not created twice', EXPECTATIONS, {
        scenario: 'A ReplicaSet wants 3 pods, later 5, and then 2. Watch events of pods are 10 seconds late.',
        rule: 'A ReplicaSet never gets more pods than it wants, and never loses more. Your own writes count before the cache shows them.',
        async play(world, judge) {
          world.addReplicaSet('web', 3)
          world.lag(resources.pods, 10_000)
          world.start()
          for (const replicas of [3, 5, 2]) {
            world.scale('web', replicas)
            await world.rightPods(30_000)
            await judge.run(3_000)
          }
          await judge.run(20_000)
        },
      }),
      scene('an owner that is new is not gone', GARBAGE, {
        scenario:
          'A ReplicaSet and its pod are created together. Watch events of ReplicaSets are 10 seconds late, so you see the pod first.',
        rule: 'Each cache lags by another time. Before you delete a pod because its owner is missing, ask the API server.',
        async play(world, judge) {
          world.start()
          await judge.run(2_000)
          world.lag(resources.replicaSets, 10_000)
          world.addPod('web-1', 'web', world.addReplicaSet('web', 1))
          await judge.run(20_000)
        },
      }),
    ],

    'requests that fail': [
      scene('one ReplicaSet that fails does not stop the others', REPLICA_SET, {
        scenario: 'The API server refuses every pod in the namespace "broke".',
        rule: 'A failure with one object never stops the others. That object is tried again, after a pause.',
        async play(world, judge) {
          world.server.refuses = (request) => createsPod(request) && request.namespace === 'broke'
          world.addReplicaSet('broke/web', 1)
          world.addReplicaSet('web', 2)
          world.addService('web')
          world.start()
          await world.rightPods(10_000, 'broke/web')
          await world.rightSlices()
          await judge.run(5_000)
          judge.note('the API server accepts the pods now')
          world.server.refuses = () => false
          await world.rightPods(60_000)
        },
      }),
      scene('a creation without an answer may or may not have happened', EXPECTATIONS, {
        scenario:
          'One request for a pod is lost. Another is stored, but its answer is lost. Both give a ConnectionError. Watch events of pods are 10 seconds late.',
        rule: 'After a ConnectionError, find out what is stored before you create another pod.',
        async play(world, judge) {
          world.addReplicaSet('web', 3)
          world.lag(resources.pods, 10_000)
          world.lose('request', createsPod)
          world.lose('answer', createsPod)
          world.start()
          await world.rightPods(60_000)
          await judge.run(20_000)
        },
      }),
    ],

    crashes: [
      scene('a crash after each creation loses nothing', REPLICA_SET, {
        scenario:
          'Your controllers are killed directly after each pod that they create. After each start, the list of pods takes 3 seconds.',
        rule: 'All that matters is in the API server. After a start, act only when the first lists have come: an empty cache does not mean that there are no pods.',
        async play(world, judge) {
          world.addReplicaSet('web', 3)
          world.addService('web')
          world.server.listDelayMs.set(resources.pods, 3_000)
          world.onChange<Pod>(resources.pods, ({ isYours, before }) => isYours && !before && world.crash())
          world.start()
          await world.rightPods(60_000)
          await world.rightSlices(30_000)
          await judge.run(10_000)
          world.crash()
          await world.expectRest(10_000)
        },
      }),
      scene('crashes, lags and a bad network', EXPECTATIONS, {
        scenario:
          'Pods of two ReplicaSets are deleted or fail at random. Messages are late or lost, watches end, and your controllers are killed after some writes.',
        rule: 'No ReplicaSet ever gets too many pods. When the faults are over, pods and slices are right.',
        seeds: 4,
        async play(world, judge) {
          const { random } = world
          const sets = [world.addReplicaSet('web', 3), world.addReplicaSet('shop/web', 2)]
          for (const key of ['web', 'shop/web']) world.addService(key)
          world.onChange<Pod>(resources.pods, ({ isYours }) => isYours && random.chance(0.2) && world.crash())
          world.disturb({ delayMs: 100, watchLagMs: 2_000, lostRequests: 0.05, lostAnswers: 0.1 })
          world.start()
          for (let round = 0; round < 12; round++) {
            await judge.run(random.below(6_000))
            const running = world.podsOf(random.pick(sets)).filter(isReady)
            if (running.length === 0) continue
            const key = objectKey(random.pick(running))
            if (random.chance(0.5)) world.delete(resources.pods, key, { gracePeriodSeconds: 30 })
            else world.setStatus(key, 'Failed', 'False')
            if (random.chance(0.1)) world.endWatches()
          }
          world.disturb({})
          await world.rightPods(120_000)
          await world.rightSlices(60_000)
        },
      }),
    ],
  }
}
