/** Stage 2: the EndpointSlices of a Service lead to its ready pods. */
import { type EndpointSlice, type Node, objectKey, type Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { SERVICE_LABEL } from './checks.ts'
import { GARBAGE, SLICES } from './sources.ts'
import { type DefineScene, REACTION_MS, referenceTo } from './world.ts'

export function sliceScenes(scene: DefineScene): Scene[] {
  return [
    scene('a Service gets a slice with its pods', SLICES, {
      scenario:
        'A Service has two ports; one targetPort is a number, and one a name. Two pods match its selector. One has ' +
        'other labels, and one is in another namespace.',
      rule:
        'The slices of a Service have the addresses of the pods that it selects in its namespace. Each port has the ' +
        'name and protocol of the Service’s port, and the number of the pod’s.',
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
    scene('a named port can be in any container', SLICES, {
      scenario: 'The targetPort of a Service is a name. Its pod has two containers, and the second one has that port.',
      rule: 'A named targetPort is one of the pod’s spec.containers[].ports. Look for it in all containers.',
      async play(world, judge) {
        const containers = [
          { name: 'sidecar', image: 'demo', ports: [{ name: 'metrics', containerPort: 9090 }] },
          { name: 'web', image: 'demo', ports: [{ name: 'http', containerPort: 8080 }] },
        ]
        world.addService('web', { ports: [{ protocol: 'TCP', port: 80, targetPort: 'http' }] })
        world.create<Pod>(resources.pods, 'a', { metadata: { labels: { app: 'web' } }, spec: { containers } })
        await judge.run(1_000)
        world.start()
        await world.rightSlices()
      },
    }),
    scene('a Service selects the pods with all labels of its selector', SLICES, {
      scenario: 'A selector has two labels. One pod has only the first. The other pod has both, and a third one.',
      rule: 'A pod needs all labels of the selector, and may have more.',
      async play(world, judge) {
        const selector = { app: 'web', tier: 'front' }
        world.addService('web', { selector })
        for (const key of ['a', 'b']) world.addPod(key)
        world.change<Pod>(resources.pods, 'b', ({ metadata }) => {
          metadata.labels = { ...selector, version: '2' }
        })
        await judge.run(1_000)
        world.start()
        await world.rightSlices()
      },
    }),
    scene('only ready pods get traffic', SLICES, {
      scenario:
        'Of three pods, one stops being ready. One is deleted, and needs 45 seconds to end. Then the first one is ' +
        'ready again.',
      rule:
        'An endpoint is ready if its pod is ready and not being deleted. Other pods are left out, or have ' +
        'conditions.ready: false.',
      async play(world, judge) {
        world.addService('web')
        for (const key of ['a', 'b', 'c']) world.addPod(key)
        world.start()
        await judge.run(1_000)
        await world.rightSlices()
        // As in a real pod, Ready is not the only condition.
        const conditions = [
          { type: 'Initialized', status: 'True' },
          { type: 'Ready', status: 'False' },
        ]
        world.change<Pod>(resources.pods, 'a', ({ status }) => Object.assign(status!, { conditions }))
        await world.rightSlices()
        world.delete(resources.pods, 'b', { gracePeriodSeconds: 30 })
        await world.rightSlices()
        world.setStatus('a', 'Running', 'True')
        await world.rightSlices()
      },
    }),
    scene('a pod without an address is in no slice', SLICES, {
      scenario: 'A Service selects two pods. One runs, and one is Pending, and has no status.podIP yet.',
      rule: 'Each endpoint has the address of a pod. Leave out the pods that have none.',
      async play(world, judge) {
        world.addService('web')
        world.addPod('a')
        world.kubelets.areNewPodsPending = true
        world.addPod('b')
        world.start()
        await judge.run(1_000)
        await world.rightSlices()
      },
    }),
    scene('a slice follows the changes of its Service', SLICES, {
      scenario: 'A user changes the targetPort of a Service, and later its selector.',
      rule: 'Compare both the ports and the endpoints of a slice with what they should be.',
      async play(world, judge) {
        world.addService('web')
        world.addPod('a')
        world.addPod('b', 'other')
        world.start()
        await judge.run(1_000)
        await world.rightSlices()
        world.changeService('web', { ports: [{ protocol: 'TCP', port: 80, targetPort: 9090 }] })
        await world.rightSlices()
        world.changeService('web', { selector: { app: 'other' } })
        await world.rightSlices()
        world.changeService('web', { selector: { app: 'nothing' } })
        await world.rightSlices()
      },
    }),
    scene('a slice lives as long as its Service', GARBAGE, {
      scenario:
        'Somebody deletes a slice, and later its Service. Another Service has no selector, and a slice that its ' +
        'user has written.',
      rule:
        'A missing slice is created again, and one whose owner is gone is deleted. A Service without a selector is ' +
        'left alone.',
      async play(world, judge) {
        const labels = { [SERVICE_LABEL]: 'manual' }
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
          REACTION_MS,
        )
        if (world.get(resources.endpointSlices, 'by-hand')?.metadata.resourceVersion === resourceVersion) return
        judge.fail('You have changed or deleted the slice by-hand, which its user has written.')
      },
    }),
    scene('a new Service with an old name gets a slice of its own', GARBAGE, {
      scenario: 'While your controllers are down, a Service is deleted, and a new one gets its name.',
      rule: 'The owner of a slice is identified by its uid, not by its name.',
      async play(world, judge) {
        world.addService('web')
        world.addPod('a')
        world.start()
        await judge.run(1_000)
        await world.rightSlices()
        world.crash()
        world.delete(resources.services, 'web')
        world.addService('web')
        await world.rightSlices()
      },
    }),
    scene('a slice with an owner of another kind stays', GARBAGE, {
      scenario: 'Another controller has written a slice. Its owner is no Service, but a Node.',
      rule: 'An owner that is not among the Services is not gone if it is of another kind.',
      async play(world, judge) {
        const ownerReferences = [referenceTo(world.get<Node>(resources.nodes, 'node-1')!)]
        const slice = { metadata: { ownerReferences }, addressType: 'IPv4', endpoints: [] }
        world.create<EndpointSlice>(resources.endpointSlices, 'foreign', slice)
        world.addService('web')
        world.addPod('a')
        world.start()
        const problem = 'You have deleted the slice foreign. Its owner is the Node node-1, which exists.'
        judge.always(() => (world.get(resources.endpointSlices, 'foreign') ? undefined : problem))
        await judge.run(REACTION_MS)
        await world.rightSlices()
      },
    }),
    scene('at rest, nothing is written for what is empty', SLICES, {
      scenario: 'A ReplicaSet wants no pods, and a Service selects none. Then nothing changes.',
      rule:
        'The API server leaves out most counts of 0 and most empty lists. A field that is missing for this reason is ' +
        'no difference, and hasFields knows that.',
      async play(world, judge) {
        world.addReplicaSet('web', 1)
        world.addService('web')
        world.start()
        await world.rightPods()
        await world.rightSlices()
        world.scale('web', 0)
        await world.rightPods()
        await world.rightStatus('web')
        await world.rightSlices()
        await judge.run(60_000)
        await world.expectRest(60_000)
      },
    }),
    scene('at rest, nothing is written', SLICES, {
      scenario:
        'All is as it should be. Your controllers restart, and their lists have the pods in another order than the ' +
        'events had.',
      rule:
        'Compare before you write, and sort the endpoints first: the order of a cache is an accident. Each write ' +
        'wakes every watcher, and a slice has one on every node.',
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
  ]
}
