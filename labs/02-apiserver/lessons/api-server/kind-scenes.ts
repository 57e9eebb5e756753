/** Scenes of the lessons about the rules that only pods and Services have. */
import type { Item } from '#apiserver/given/small/api.ts'
import type { Pod, Service } from '#kit/api/objects.ts'
import { bind, create, patch, pod, service, update, withSpec } from '../../tests/small/requests.ts'
import type { ApiServerWorld, ServerScene } from '../../tests/small/world.ts'
import { act, race, stored, succeed } from './steps.ts'

const nodeOfWeb = (world: ApiServerWorld) => stored<Pod>(world, 'pods/web')?.spec?.nodeName
const specOfService = (world: ApiServerWorld, name: string) => stored<Service>(world, `services/specs/${name}`)?.spec

export const KIND_SCENES: readonly ServerScene[] = [
  {
    title: 'a pod stays on its node',
    scenario: 'The pod web is on node-1. Ben sends a patch that sets its spec.nodeName to node-2.',
    rule: 'No update or patch changes the spec of a pod.',
    source: 'kubernetes pod/strategy.go',
    async play(world) {
      await succeed(world, 'the pod web runs on node-1', create('pods', pod('web', {}, { nodeName: 'node-1' })))
      const ben = await act(world, 'Ben wants to move web', patch('pods/web', { spec: { nodeName: 'node-2' } }), 'B')
      if (nodeOfWeb(world) === 'node-2') {
        world.failFor(ben, 'The pod web has moved to node-2, while its containers may still run on node-1.')
      }
      await world.expectRefusal(ben, 'Invalid', "it changes a pod's spec")
    },
  },
  {
    title: 'a copy of a running pod begins anew',
    scenario: 'Ana creates web from the copy of a pod that runs. Then she sends it again, with other containers.',
    rule: "A new pod has the status { phase: 'Pending' }, and nothing else in it. Its whole spec is fixed.",
    source: 'kubernetes pod/strategy.go',
    async play(world) {
      const copy = { ...pod('web'), status: { phase: 'Running', podIP: '10.244.1.2' } }
      const web = await succeed(world, 'Ana creates web from a copy', create('pods', copy))
      world.expectSame('the status in the store', stored<Pod>(world, 'pods/web')?.status, { phase: 'Pending' })
      const changed = withSpec(web, { containers: [{ name: 'other', image: 'redis' }] })
      await world.expectRefusal(update('pods/web', changed), 'Invalid', "it changes a pod's spec")
    },
  },
  {
    title: 'a pod gets its node once',
    scenario: 'A scheduler binds the pod web to node-1. Later, another one binds it to node-2.',
    rule: 'A binding sets the node of a pod that has none.',
    source: 'kubernetes pod/storage/storage.go, BindingREST',
    async play(world) {
      await succeed(world, 'Ana creates the pod web', create('pods', pod('web')))
      const first = await act(world, 'a scheduler chooses node-1', bind('web', 'node-1'))
      await world.answerTo(first)
      if (nodeOfWeb(world) !== 'node-1') {
        const advice = first.write ? '' : ' Nothing was written. Does your edit change the old object itself?'
        world.failFor(first, `The binding was confirmed, but web is not on node-1 in the store.${advice}`)
      }
      const second = await act(world, 'another scheduler chooses node-2', bind('web', 'node-2'), 'B')
      await world.expectRefusal(second, 'Conflict', 'the pod has a node')
    },
  },
  {
    title: 'two bindings race for one pod',
    scenario: 'Ana and Ben each bind web, through A and B. The write of B reaches the store first.',
    rule: 'The pod must have no node in the very version that the binding replaces.',
    source: 'kubernetes pod/storage/storage.go, BindingREST',
    async play(world) {
      await succeed(world, 'Ana creates the pod web', create('pods', pod('web')))
      const { ana } = await race(world, bind('web', 'node-1'), bind('web', 'node-2'))
      await world.expectRefusal(ana, 'Conflict', 'Ben has bound the pod to node-2')
    },
  },
  {
    title: 'a Service gets an address, and keeps it',
    scenario: 'Ana creates the Service web, and sends it again with another port. Ben creates a headless Service.',
    rule: 'The server chooses the cluster IP once. A headless Service keeps "None".',
    source: 'Service ClusterIP allocation',
    async play(world) {
      const creation = await act(world, 'Ana creates the Service web', create('services', service('web')))
      await world.answerTo(creation)
      const address = specOfService(world, 'web')?.clusterIP
      if (typeof address !== 'string') {
        world.failFor(creation, 'The Service web has no address in spec.clusterIP, so nobody can reach it.')
      }
      await succeed(world, 'Ana sends her manifest, with port 8080', update('services/web', service('web', 8080)))
      world.expectSame('spec.clusterIP after the update', specOfService(world, 'web')?.clusterIP, address)
      world.expectSame('the port after the update', specOfService(world, 'web')?.ports?.[0]?.port, 8080)
      const headless = withSpec(service('db') as Item, { clusterIP: 'None' })
      await succeed(world, 'Ben creates the headless Service db', create('services', headless), 'B')
      world.expectSame('spec.clusterIP of the headless Service', specOfService(world, 'db')?.clusterIP, 'None')
    },
  },
  {
    title: 'two Services race for one address',
    scenario: 'Ana and Ben each create a Service, through A and B. Both servers first draw the address 10.96.1.1.',
    rule: 'Each Service gets a cluster IP that no other one has. One write to the store must decide who gets it.',
    source: 'KEP-1880',
    async play(world) {
      world.clusterIps.push('10.96.1.1', '10.96.1.1')
      const { ana } = await race(world, create('services', service('web')), create('services', service('db')))
      await world.answerTo(ana)
      const [web, db] = ['web', 'db'].map((name) => specOfService(world, name)?.clusterIP)
      if (typeof web !== 'string' || typeof db !== 'string') {
        world.judge.fail('A Service in the store has no address in spec.clusterIP, so nobody can reach it.')
      }
      if (web === db) world.failFor(ana, `Both Services have the address ${web}.`)
    },
  },
]
