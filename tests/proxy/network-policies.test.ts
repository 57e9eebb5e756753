/** NetworkPolicies from the API server to the rules of a node, with a network stack in memory. */
import { beforeEach, describe, expect, it } from 'vitest'
import type { NetworkPolicy, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { withoutRanges } from '#proxy/given/policies/cidr.ts'
import { podInfoOf, portRanges } from '#proxy/given/policies/pod-info.ts'
import { startKubeProxy } from '#proxy/given/proxier.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { walkPacket } from '#simulators/packet-walk.ts'
import { createPartialCluster, MERGE } from '../partial-cluster.ts'

const pod = (name: string, podIP: string, nodeName = 'node-1'): Pod => ({
  metadata: { namespace: 'default', name, labels: { app: name } },
  spec: { nodeName, containers: [{ name: 'main', image: 'img', ports: [{ name: 'http', containerPort: 8080 }] }] },
  status: { phase: 'Running', podIP },
})

describe('a node', () => {
  let cluster: SimulatedCluster
  const stack = new MemoryIptables()
  beforeEach(async () => {
    const config = { clusterCidr: '10.244.0.0/16' }
    cluster = await createPartialCluster({
      'kube-proxy': (context) => startKubeProxy({ ...context, nodeName: 'node-1', config, applier: stack }),
    })
    await addPod(pod('db', '10.244.1.5'))
    await addPod(pod('web', '10.244.2.7', 'node-2'))
  })

  async function addPod(one: Pod): Promise<void> {
    const { metadata } = await cluster.client.create(resources.pods, one)
    await cluster.client.patch(resources.pods, { ...metadata, subresource: 'status' }, MERGE, { status: one.status })
  }
  /** After the proxy has had time for a sync. */
  async function connect(source: string, destination: string): Promise<string> {
    await cluster.run(2_000)
    expect(stack.rules.filter.FORWARD).toBeDefined()
    return walkPacket(stack.rules, { source, destination, protocol: 'tcp', port: 8080 }).outcome
  }
  const chains = () => Object.keys(stack.rules.filter).filter((chain) => /^KUBE-(IN|OUT)-/.test(chain))

  it('rejects what no policy allows to its own pods, and forgets deleted policies', async () => {
    const { client } = cluster
    expect(await connect('10.244.2.7', '10.244.1.5')).toBe('forwarded')
    await client.create<NetworkPolicy>(resources.networkPolicies, {
      metadata: { namespace: 'default', name: 'closed' },
      spec: { podSelector: {}, policyTypes: ['Ingress'] },
    })
    expect(await connect('10.244.2.7', '10.244.1.5')).toBe('rejected')
    expect(chains(), 'the other node looks after its pod').toHaveLength(1)

    await client.create<NetworkPolicy>(resources.networkPolicies, {
      metadata: { namespace: 'default', name: 'open-for-web' },
      spec: {
        podSelector: {},
        policyTypes: ['Ingress'],
        ingress: [{ from: [{ podSelector: { matchLabels: { app: 'web' } } }] }],
      },
    })
    expect(await connect('10.244.2.7', '10.244.1.5')).toBe('forwarded')
    expect(await connect('10.244.2.8', '10.244.1.5')).toBe('rejected')
    await addPod({
      ...pod('web-2', '10.244.2.8', 'node-2'),
      metadata: { namespace: 'default', name: 'web-2', labels: { app: 'web' } },
    })
    expect(await connect('10.244.2.8', '10.244.1.5')).toBe('forwarded')

    for (const name of ['closed', 'open-for-web'])
      await client.delete(resources.networkPolicies, { namespace: 'default', name })
    expect(await connect('192.0.2.1', '10.244.1.5')).toBe('forwarded')
    expect(chains()).toEqual([])
  })

  it.each([
    ['all pods', [{ podSelector: {} }]],
    ['a range', [{ ipBlock: { cidr: '10.244.2.0/24' } }]],
    ['everybody', []],
  ])('opens a named port in egress to %s only where the port has this name', async (_, to) => {
    const unnamed = pod('admin', '10.244.2.9', 'node-2')
    await addPod({ ...unnamed, spec: { ...unnamed.spec, containers: [{ name: 'main', image: 'img' }] } })
    await cluster.client.create<NetworkPolicy>(resources.networkPolicies, {
      metadata: { namespace: 'default', name: 'only-http' },
      spec: { podSelector: {}, policyTypes: ['Egress'], egress: [{ to, ports: [{ port: 'http' }] }] },
    })
    expect(await connect('10.244.1.5', '10.244.2.7')).toBe('forwarded')
    expect(await connect('10.244.1.5', '10.244.2.9')).toBe('rejected')
    expect(await connect('10.244.1.5', '192.0.2.1')).toBe('rejected')
  })
})

it('cuts exceptions out of a range', () => {
  expect(withoutRanges('10.0.0.0/8', ['10.128.0.0/9'])).toEqual(['10.0.0.0/9'])
  expect(withoutRanges('192.0.2.0/29', ['192.0.2.2/32'])).toEqual(['192.0.2.0/31', '192.0.2.3/32', '192.0.2.4/30'])
  expect(withoutRanges('192.0.2.9/24', ['10.0.0.0/8', '192.0.2.0/24'])).toEqual([])
  expect(withoutRanges('0.0.0.0/0', ['2001:db8::/32'])).toEqual(['0.0.0.0/0'])
  expect(withoutRanges('2001:db8::/31', ['2001:db9:8000::/33', '10.0.0.0/8'])).toEqual([
    '2001:db8::/032',
    '2001:db9::/33',
  ])
  expect(withoutRanges('fd00::4/127', ['fd00::5/128'])).toEqual(['fd00::4/32'])
})

it('knows the named ports of sidecars, but not those of other init containers', () => {
  const web = pod('web', '10.244.1.5')
  const initContainers = [
    { name: 'setup', ports: [{ name: 'setup', containerPort: 1 }] },
    { name: 'proxy', restartPolicy: 'Always', ports: [{ name: 'metrics', containerPort: 9090 }] },
  ]
  const info = podInfoOf({ ...web, spec: { ...web.spec!, initContainers } })!
  expect(portRanges([{ port: 'metrics' }, { port: 'setup' }], [info])).toEqual([
    { protocol: 'TCP', first: 9090, last: 9090 },
  ])
})

it('knows pods with an address of their own, and their ports', () => {
  const { spec, status, metadata } = pod('web', '10.244.1.5')
  const web = podInfoOf({ metadata, spec, status })!
  expect(web).toMatchObject({ namespace: 'default', ip: '10.244.1.5', ports: [{ name: 'http', number: 8080 }] })
  expect(podInfoOf({ metadata, spec: { ...spec!, hostNetwork: true }, status })).toBeUndefined()
  expect(podInfoOf({ metadata, spec, status: { ...status, phase: 'Succeeded' } })).toBeUndefined()
  expect(podInfoOf({ metadata, spec })).toBeUndefined()
  expect(portRanges([{ port: 'http' }, { port: 'none' }], [web])).toEqual([
    { protocol: 'TCP', first: 8080, last: 8080 },
  ])
  expect(portRanges([{ protocol: 'UDP' }], [web])).toEqual([{ protocol: 'UDP', first: 0, last: 65_535 }])
  expect(portRanges([], [web])).toBeUndefined()
})
