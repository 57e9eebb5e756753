/** The service controller with a cloud provider, in simulated time. */
import { describe, expect, it } from 'vitest'
import { planBalancer } from '#controllers/given/cloud/balancer-spec.ts'
import { addressOf, FINALIZER, PROVIDER_ANNOTATION } from '#controllers/given/cloud/finalizer.ts'
import type { CoreEvent, Node, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime, type TestWorld } from '#simulation/judge/test-world.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { MemoryCloud, startManager } from './testing/memory-cloud.ts'

/** Longer than a resync, and the slowest calls after it. */
const SETTLE_MS = 25_000
const HTTP = { port: 80, nodePort: 30_080 }
const DNS = { port: 53, protocol: 'UDP', nodePort: 30_053 }

function node(address: string, labels = {}): Node {
  return { metadata: { name: `node-${address}`, labels }, status: { addresses: [{ type: 'InternalIP', address }] } }
}

function createStage(world: TestWorld, seed: number) {
  const server = new MemoryApiServer(world)
  const client = server.client()
  const random = createRandom(seed)
  const cloud = new MemoryCloud(world, random)
  const at = (name: string) => ({ namespace: 'default', name })
  return {
    world,
    server,
    random,
    cloud,
    start: (onCall?: (name: string) => void) => startManager(world, server, cloud, onCall),
    settle: () => world.pass(SETTLE_MS),
    create: (name: string, spec = {}, metadata = {}) =>
      client.create<Service>(resources.services, {
        metadata: { ...at(name), ...metadata },
        spec: { type: 'LoadBalancer', ports: [HTTP], ...spec },
      }),
    get: (name: string) => client.get<Service>(resources.services, at(name)),
    list: async () => (await client.list<Service>(resources.services)).items,
    patch: (name: string, patch: object, subresource?: string) =>
      client.patch(resources.services, { ...at(name), subresource }, 'application/merge-patch+json', patch),
    remove: (name: string) => client.delete(resources.services, at(name)),
    async addNode(address: string) {
      const created = await client.create(resources.nodes, node(address))
      await client.update(resources.nodes, { ...created, status: node(address).status }, 'status')
    },
    async events(name: string) {
      const { items } = await client.list<CoreEvent>(resources.coreEvents)
      return items
        .filter(({ involvedObject }) => involvedObject.name === name)
        .map(({ reason, count }) => (count === 1 ? reason : `${reason} x${count}`))
    },
  }
}

function inCloud(play: (stage: ReturnType<typeof createStage>) => Promise<void>, seed = 1): Promise<void> {
  return inSimulatedTime(async (world) => {
    const stage = createStage(world, seed)
    await stage.addNode('10.0.0.1')
    await play(stage)
  })
}

describe('with a cloud provider', () => {
  it("follows a Service from its creation to the change of its type, with upstream's Events", () =>
    inCloud(async ({ cloud, start, settle, create, get, patch, addNode, events }) => {
      start()
      await create('shop')
      await settle()
      expect(await get('shop')).toMatchObject({
        metadata: { finalizers: [FINALIZER] },
        status: { loadBalancer: { ingress: [{ ip: '203.0.113.1', ipMode: 'Proxy' }] } },
      })
      await addNode('10.0.0.2')
      await settle()
      expect(cloud.balancers).toMatchObject([{ spec: { listeners: [HTTP], nodes: ['10.0.0.1', '10.0.0.2'] } }])
      await patch('shop', { spec: { type: 'NodePort' } })
      await settle()
      expect(cloud.balancers).toEqual([])
      const { metadata, status } = await get('shop')
      expect([metadata.finalizers ?? [], metadata.annotations ?? {}, status?.loadBalancer]).toEqual([[], {}, {}])
      expect(await events('shop')).toEqual(
        ['Ensuring', 'Ensured', 'Updated', 'Deleting', 'Deleted'].map((verb) => `${verb}LoadBalancer`),
      )
    }))

  it('finds the load balancer of a Service whose finalizer was removed while no controller ran', () =>
    inCloud(async ({ cloud, start, settle, create, patch, remove }) => {
      const first = start()
      for (const name of ['deleted', 'changed']) await create(name)
      await settle()
      first.kill()
      for (const name of ['deleted', 'changed']) await patch(name, { metadata: { finalizers: [], annotations: null } })
      await remove('deleted')
      await patch('changed', { status: { loadBalancer: null } }, 'status')
      await patch('changed', { spec: { type: 'NodePort' } })
      expect(cloud.balancers).toHaveLength(2)
      start()
      await settle()
      expect(cloud.balancers).toEqual([])
    }))

  it('repairs a lost load balancer, a forged status, and a removed finalizer', () =>
    inCloud(async ({ cloud, start, settle, create, get, patch }) => {
      start()
      await create('shop')
      await settle()
      cloud.balancers = []
      await settle()
      expect(cloud.balancers).toHaveLength(1)
      await patch('shop', { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1', ipMode: 'Proxy' }] } } }, 'status')
      await patch('shop', { metadata: { finalizers: [] } })
      await settle()
      expect(addressOf(await get('shop'))).toBe('203.0.113.1')
      expect((await get('shop')).metadata.finalizers).toEqual([FINALIZER])
    }))

  it('reports a lasting problem once, and serves a Service when the quota has room again', () =>
    inCloud(async ({ cloud, start, settle, create, get, remove, events }) => {
      cloud.quota = 1
      start()
      await create('first')
      await settle()
      await create('second')
      await create('dns', { ports: [DNS] })
      await settle()
      expect(await events('second')).toEqual(['EnsuringLoadBalancer', 'SyncLoadBalancerFailed'])
      expect(await events('dns')).toEqual(['UnsupportedByLoadBalancer'])
      await remove('first')
      await settle()
      expect(addressOf(await get('second'))).toBe('203.0.113.1')
      expect(addressOf(await get('dns'))).toBeUndefined()
    }))

  it.each(seeds(5))('gives the quota to the same Service after a new start of the cluster (seed %i)', (seed) =>
    inCloud(async ({ cloud, start, settle, create }) => {
      cloud.quota = 1
      const first = start()
      const served = await create('z')
      await settle()
      await create('a')
      await settle()
      first.kill()
      await settle()
      cloud.balancers = []
      start()
      await settle()
      expect(cloud.balancers).toMatchObject([{ uid: served.metadata.uid }])
    }, seed),
  )

  it('leaves the Service of another controller alone', () =>
    inCloud(async ({ cloud, start, settle, create, get, patch }) => {
      await create('other', { loadBalancerClass: 'example.com/other' }, { finalizers: [FINALIZER] })
      await patch('other', { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1', ipMode: 'Proxy' }] } } }, 'status')
      const before = await get('other')
      start()
      await settle()
      expect([await get('other'), cloud.balancers]).toEqual([before, []])
    }))
})

describe('after a start without the provider', () => {
  it("its Services lose their finalizer and their address, and those of other providers don't", () =>
    inCloud(async ({ world, server, start, settle, create, list, remove }) => {
      const first = start()
      const kept = await create('kept')
      await create('deleted')
      await settle()
      first.kill()
      await create('foreign', {}, { finalizers: [FINALIZER] })
      await create('copy', {}, { finalizers: [FINALIZER], annotations: { [PROVIDER_ANNOTATION]: kept.metadata.uid } })
      for (const name of ['deleted', 'foreign']) await remove(name)
      startManager(world, server, undefined)
      await settle()
      const left = (await list()).map((each) => [each.metadata.name, each.metadata.finalizers ?? [], addressOf(each)])
      expect(left).toEqual([
        ['copy', [FINALIZER], undefined],
        ['foreign', [FINALIZER], undefined],
        ['kept', [], undefined],
      ])
    }))
})

describe('a controller that is killed', () => {
  /** @returns the call in which it was killed, or undefined if it has made fewer calls */
  async function killAtCall(fatalCall: number, seed: number): Promise<string | undefined> {
    let killedIn: string | undefined
    await inCloud(async ({ world, server, random, cloud, start, settle, create, list, patch, remove }) => {
      const where = `seed ${seed}, killed at call ${fatalCall}`
      const problems: string[] = []
      const isGuarded = (uid: string) =>
        server.store
          .list('services')
          .some(({ metadata }) => metadata?.uid === uid && metadata.finalizers?.includes(FINALIZER))
      // The last request of the killed controller may arrive after its successor has looked. Only a resync finds that.
      const check = (uid: string) => isGuarded(uid) || killedIn === 'ensure' || problems.push(`${uid} has no finalizer`)
      cloud.onCreate = check
      server.store.subscribe(() => cloud.balancers.map(({ uid }) => check(uid)))
      cloud.failureRate = 0.2
      let calls = 0
      const first = start((name) => {
        if (++calls !== fatalCall) return
        killedIn = name
        first.kill()
        world.clock.setTimer(random.next() * 5_000, () => start())
      })
      const moves = [
        () => create('shop'),
        () => create('blog'),
        () => create('brief'),
        () => remove('brief'),
        () => patch('shop', { spec: { ports: [{ port: 81, nodePort: 30_081 }] } }),
        () => patch('blog', { spec: { type: 'NodePort' } }),
        () => create('late'),
      ]
      for (const move of moves) await move().then(() => world.pass(random.next() * 8_000))
      cloud.failureRate = 0
      await settle()
      const services = (await list()).map((each) => [each.metadata.name, addressOf(each), each.metadata.uid])
      const served = services.filter(([, address]) => address).map(([, ...rest]) => rest)
      expect(problems, where).toEqual([])
      expect(cloud.balancers.map(({ address, uid }) => [address, uid]).sort(), where).toEqual(served.sort())
      expect(
        services.map(([name, address]) => `${name} ${Boolean(address)}`),
        where,
      ).toEqual(['blog false', 'late true', 'shop true'])
      expect(cloud.balancers.map(({ spec }) => spec.listeners[0]?.port).sort(), where).toEqual([80, 81])
    }, seed)
    return killedIn
  }

  it.each(seeds(3))('at any call leaves one load balancer for each Service, and no other (seed %i)', async (seed) => {
    const fatalCalls: (string | undefined)[] = []
    do fatalCalls.push(await killAtCall(fatalCalls.length + 1, seed))
    while (fatalCalls.at(-1))
    expect(fatalCalls).toEqual(expect.arrayContaining(['get', 'ensure', 'delete', 'list', 'update']))
  })
})

describe('the plan of a load balancer', () => {
  const plan = (spec: object, annotations = {}, nodes: Node[] = []) =>
    planBalancer({ metadata: { annotations }, spec: { type: 'LoadBalancer', ports: [HTTP], ...spec } }, nodes)
  const annotated = (ranges: string) => ({ 'service.beta.kubernetes.io/load-balancer-source-ranges': ranges })
  const manyPorts = Array.from({ length: 1_000 }, (_, index) => ({ port: 8000 + index, nodePort: 30_000 + index }))

  it.each([
    ['UDP beside TCP', { ports: [DNS, HTTP] }, 1, 'does not serve 53/UDP: it supports only TCP'],
    ['only UDP', { ports: [DNS] }, undefined, 'only TCP'],
    ['no node port', { ports: [{ port: 80 }] }, undefined, 'allocateLoadBalancerNodePorts'],
    ['1,000 ports', { ports: manyPorts }, 10, '8019/TCP and 980 more: it has at most 10 ports'],
    ['dual stack', { ipFamilies: ['IPv6', 'IPv4'] }, 1, 'only IPv4'],
    ['only IPv6', { ipFamilies: ['IPv6'] }, undefined, 'only IPv4'],
    ['an address of its own', { loadBalancerIP: '10.244.0.1' }, 1, 'has no effect'],
    ['a wrong source range', { loadBalancerSourceRanges: ['10.0.0.0/8', 'all'] }, undefined, 'not a CIDR'],
  ])('warns of %s', (_, spec, listeners, warning) => {
    expect(plan(spec).spec?.listeners.length).toBe(listeners)
    expect(plan(spec).warnings).toEqual([expect.stringContaining(warning)])
  })

  it('takes the source ranges from the field, or else from the annotation', () => {
    const rangesOf = (...args: Parameters<typeof plan>) => plan(...args).spec?.sourceRanges
    expect(rangesOf({})).toEqual(['0.0.0.0/0'])
    expect(rangesOf({}, annotated('10.1.2.3/16, 192.0.2.0/24'))).toEqual(['10.1.0.0/16', '192.0.2.0/24'])
    expect(rangesOf({ loadBalancerSourceRanges: [' 10.0.0.0/8'] }, annotated('0.0.0.0/0'))).toEqual(['10.0.0.0/8'])
    expect(rangesOf({ loadBalancerSourceRanges: ['fd00::/8'] })).toEqual([])
  })

  it("checks kube-proxy's port or the Service's own, and leaves out excluded nodes", () => {
    const excluded = node('10.0.0.3', { 'node.kubernetes.io/exclude-from-external-load-balancers': '' })
    const nodes = [node('10.0.0.2'), node('fd00::1'), excluded, node('10.0.0.1')]
    expect(plan({}, {}, nodes).spec).toMatchObject({ healthCheckPort: 10_256, nodes: ['10.0.0.1', '10.0.0.2'] })
    expect(plan({ healthCheckNodePort: 31_000 }).spec?.healthCheckPort).toBe(31_000)
  })
})
