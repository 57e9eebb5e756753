/** Scenes of the lessons about the rules that only pods and Services have. */

import type { Item } from '#apiserver/given/small/api.ts'
import type { Pod, PodSpec, Service } from '#kit/api/objects.ts'
import { about } from '#simulation/judge/finding.ts'
import {
  bind,
  create,
  label,
  patch,
  pod,
  remove,
  replicaSet,
  service,
  specOf,
  update,
  withSpec,
} from '../../../../labs/02-apiserver/tests/small/requests.ts'
import type { ApiServerWorld, ServerScene } from '../../../../labs/02-apiserver/tests/small/world.ts'
import { act, expectObject, parse, race, stored, succeed, withMetadata } from './steps.ts'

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
    scenario: 'Ana creates web from the copy of a pod that runs. Then she creates a ReplicaSet.',
    rule: "A new pod has the status { phase: 'Pending' }, and nothing else in it. Other kinds have no phase.",
    source: 'kubernetes pod/strategy.go',
    async play(world) {
      const copy = { ...pod('web', {}, { nodeName: 'node-1' }), status: { phase: 'Running', podIP: '10.244.1.2' } }
      await succeed(world, 'Ana creates web from a copy', create('pods', copy))
      world.expectSame('the status in the store', stored<Pod>(world, 'pods/web')?.status, { phase: 'Pending' })
      const ana = await act(world, 'Ana creates a ReplicaSet', create('replicasets', replicaSet('web', 1)))
      const { status } = await world.answerTo(ana)
      if (Object(status).phase) world.failFor(ana, 'The ReplicaSet has got a status.phase, which only pods have.')
    },
  },
  {
    title: 'the whole spec of a pod is fixed',
    scenario: 'Ana sends her pod again, with the fields of its spec in another order. Then she tries three changes.',
    rule: 'Each change of the spec is invalid, also a field that is left out. Another order is no change.',
    source: 'kubernetes pod/strategy.go',
    async play(world) {
      const manifest = (spec: Partial<PodSpec>) => pod('web', {}, spec)
      const spec = { nodeName: 'node-1', priority: 1 }
      await succeed(world, 'Ana creates the pod web', create('pods', manifest(spec)))
      await succeed(world, 'the pod runs', patch('pods/web/status', { status: { phase: 'Running' } }))
      const reordered = manifest({ priority: 1, nodeName: 'node-1' })
      await succeed(world, 'Ana sends the same spec, in another order', update('pods/web', reordered))
      const changes = {
        'it changes the image': { ...spec, containers: [{ name: 'main', image: 'redis' }] },
        'it changes the priority': { ...spec, priority: 2 },
        'it removes the node': { priority: 1 },
      }
      for (const [why, changed] of Object.entries(changes)) {
        await world.expectRefusal(update('pods/web', manifest(changed)), 'Invalid', why)
      }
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
    title: 'a binding meets a new label',
    scenario: "Ana binds web, based on its version. Ben adds a label during A's first read. She binds it without one.",
    rule: 'The preconditions of a binding hold for the version that it replaces. It changes only the node.',
    source: 'kubernetes pod/storage/storage.go, BindingREST',
    async play(world) {
      const { resourceVersion } = (await succeed(world, 'Ana creates web', create('pods', pod('web')))).metadata
      const binding = bind('web', 'node-1', { resourceVersion })
      const { ana, ben } = await race(world, binding, label('pods/web', { by: 'ben' }), 'read')
      await world.expectRefusal(ana, 'Conflict', 'Ben has changed the pod since that version')
      await succeed(world, 'Ana binds web without a precondition', bind('web', 'node-1'))
      const bound = withSpec(await world.answerTo(ben), { nodeName: 'node-1' })
      expectObject(world, 'the stored pod', stored(world, 'pods/web'), bound)
    },
  },
  {
    title: 'a deletion only adds its mark',
    scenario: 'A pod on a node has ended, and has the grace period 0. Ana deletes it with the periods 2, 60 and 1.',
    rule: 'The period of the request wins. The mark has that period and the present time, and stays as it is.',
    source: 'Pod Lifecycle, Termination of Pods',
    async play(world) {
      const sent = pod('web', { labels: { app: 'web' } }, { nodeName: 'node-1', terminationGracePeriodSeconds: 0 })
      await succeed(world, 'the pod web runs on node-1', create('pods', sent))
      const web = await succeed(world, 'it ends', patch('pods/web/status', { status: { phase: 'Succeeded' } }))
      await world.judge.run(4_000)
      const marked = withMetadata(web, { deletionTimestamp: '2026-01-01T00:00:05Z', deletionGracePeriodSeconds: 2 })
      for (const gracePeriodSeconds of [2, 60, 1]) {
        const ana = await act(world, 'Ana deletes web', remove('pods/web', { gracePeriodSeconds }))
        await world.answerTo(ana)
        if (!stored(world, 'pods/web'))
          world.failFor(ana, `The pod web is gone, although it has a node, and the period is ${gracePeriodSeconds}.`)
        expectObject(world, 'the stored pod', stored(world, 'pods/web'), marked)
      }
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
    title: 'the server sets only the address of a Service',
    scenario:
      'Ana creates two Services, and a ReplicaSet. ' +
      'She sends each Service again, with a label and a status, and no selector.',
    rule: 'Only Services get an address, and each draws its own. All else is as for other kinds.',
    source: 'Service ClusterIP allocation',
    async play(world) {
      const addresses = new Set<unknown>()
      for (const [name, type] of Object.entries({ web: 'ClusterIP', db: 'NodePort' })) {
        const manifest = withSpec(service(name) as Item, { type })
        const ana = await act(world, `Ana creates the Service ${name}`, create('services', manifest))
        const created = await world.answerTo(ana)
        const { clusterIP, ports } = specOf(created)
        if (!clusterIP) world.failFor(ana, `The Service ${name} has no address in spec.clusterIP.`)
        if (!ports) world.failFor(ana, `The Service ${name} has lost its spec.ports.`)
        if (addresses.has(clusterIP)) world.failFor(ana, `Both Services have the address ${clusterIP}.`)
        addresses.add(clusterIP)
        const edit = (old: Item) => withMetadata(withSpec(old, { selector: undefined }), { labels: { by: 'ana' } })
        const sent = { ...edit(manifest), status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } }
        const updated = await succeed(world, 'Ana sends her new manifest', update(`services/${name}`, sent))
        expectObject(world, 'the updated Service', updated, edit(created))
      }
      const ana = await act(world, 'Ana creates a ReplicaSet', create('replicasets', replicaSet('web', 1)))
      if (specOf(await world.answerTo(ana)).clusterIP) world.failFor(ana, 'The ReplicaSet has got a spec.clusterIP.')
    },
  },
  {
    title: 'no patch changes a cluster IP',
    scenario:
      "The Service web has an address, and db is headless. Patches set 'None', set an address, and remove the field.",
    rule: 'The field clusterIP stays as it was at the creation, whatever it has, and whatever is sent.',
    source: 'Service ClusterIP allocation',
    async play(world) {
      for (const [name, first] of Object.entries({ web: undefined, db: 'None' })) {
        const manifest = withSpec(service(name) as Item, { clusterIP: first })
        await succeed(world, `Ana creates the Service ${name}`, create('services', manifest))
        const before = specOfService(world, name)?.clusterIP
        for (const clusterIP of ['None', '10.96.1.1', null]) {
          const ana = await act(world, `Ana patches ${name}`, patch(`services/${name}`, { spec: { clusterIP } }))
          const after = specOfService(world, name)?.clusterIP
          if (after !== before) world.failFor(ana, `The cluster IP of ${name} has changed from ${before} to ${after}.`)
        }
      }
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
        world.failFor(ana, 'A Service in the store has no address in spec.clusterIP, so nobody can reach it.')
      }
      if (web === db) world.failFor(ana, `Both Services have the address ${web}.`)
    },
  },
  {
    title: 'a taken address is drawn again and again',
    scenario:
      'The Service web has 10.96.1.1. For a Service in another namespace, B draws that address ten times. ' +
      'A third Service draws it once, and the answer to its first write is lost.',
    rule: 'At no moment does the store have two Services with one address. Keys under /registry/ are only for objects.',
    source: 'KEP-1880',
    async play(world) {
      const taken = '10.96.1.1'
      world.judge.always(() => {
        const objects = [...world.store.keys.values()].filter(({ key }) => key.startsWith('/registry/'))
        const { id } = world.requests.at(-1) ?? { id: '' }
        const stray = objects.find(({ value }) => parse<Service>(value)?.kind !== 'Service')
        if (stray) return about(id, `The key ${stray.key} has no object, but lies under /registry/.`)
        const owners = objects.filter(({ value }) => parse<Service>(value)?.spec?.clusterIP === taken)
        return owners.length > 1 ? about(id, `The store has two Services with the address ${taken}.`) : undefined
      })
      world.clusterIps.push(...Array<string>(11).fill(taken))
      await succeed(world, 'Ana creates the Service web', create('services', service('web')))
      const db = withMetadata(service('db'), { namespace: 'shop' })
      await succeed(world, 'Ben creates the Service db, in the namespace shop', create('services', db), 'B')
      world.clusterIps.push(taken)
      world.nextWrite.B = 'loses its answer'
      await act(world, 'Ben creates a third Service, and an answer is lost', create('services', service('cart')), 'B')
    },
  },
]
