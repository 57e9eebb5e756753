/** If the node refuses the rules of a Service, all other Services still work. */
import { beforeEach, expect, it } from 'vitest'
import type { CoreEvent, EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { startKubeProxy } from '#proxy/given/proxier.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { createPartialCluster } from '../partial-cluster.ts'

/** Longer than the proxy waits after a failed sync. */
const SYNC_MS = 5_000

let cluster: SimulatedCluster
let stack: MemoryIptables

beforeEach(async () => {
  stack = new MemoryIptables()
  const config = { clusterCidr: '10.244.0.0/16' }
  cluster = await createPartialCluster({
    'kube-proxy': (context) => startKubeProxy({ ...context, nodeName: 'node-1', config, applier: stack }),
  })
})

async function createService(name: string, clusterIP: string, spec: Partial<NonNullable<Service['spec']>> = {}) {
  const metadata = { namespace: 'default', name }
  await cluster.client.create<Service>(resources.services, {
    metadata,
    spec: { type: 'ClusterIP', clusterIP, ports: [{ port: 80 }], ...spec },
  })
  const { protocol = 'TCP' } = spec.ports?.[0] ?? {}
  await cluster.client.create<EndpointSlice>(resources.endpointSlices, {
    metadata: { ...metadata, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ port: 8080, protocol }],
    endpoints: [{ addresses: [`10.244.1.${clusterIP.split('.')[3]}`] }],
  })
}

const rules = () => JSON.stringify(stack.rules)
const events = () => cluster.list<CoreEvent>(resources.coreEvents)

it.each([
  ['SCTP where the module for it is missing', '-m sctp', { ports: [{ port: 80, protocol: 'SCTP' }] }],
  ['session affinity where the kernel has no xt_recent', '-m recent', { sessionAffinity: 'ClientIP' }],
])('%s', async (_, match, spec) => {
  stack.refuses = (rule) => rule.includes(match)
  await createService('before', '10.96.5.1')
  await createService('refused', '10.96.5.2', spec)
  await cluster.run(SYNC_MS)
  expect(rules()).toContain('--to-destination 10.244.1.1:8080')
  const [event] = events()
  expect(event).toMatchObject({
    type: 'Warning',
    reason: 'RulesRefused',
    involvedObject: { kind: 'Service', namespace: 'default', name: 'refused' },
    source: { component: 'kube-proxy', host: 'node-1' },
  })
  expect(event?.message).toContain('Node node-1 does not forward port 80')

  // Others are updated as ever, and nothing is left of the search.
  await createService('after', '10.96.5.3')
  await cluster.run(SYNC_MS)
  expect(rules()).toContain('--to-destination 10.244.1.3:8080')
  expect(rules()).not.toContain('10.96.5.2')
  expect(rules()).not.toContain('TRIAL')

  // The node comes back with another kernel.
  stack.refuses = () => false
  stack.reset()
  await cluster.run(SYNC_MS)
  expect(rules()).toContain('--to-destination 10.244.1.2:8080')
})

it('if the node cannot be reached, no Service is reported as the cause', async () => {
  await createService('web', '10.96.5.1')
  const restores: string[] = []
  const restore = stack.restore.bind(stack)
  stack.restore = async (text) => {
    restores.push(text)
    throw new Error('the container is paused')
  }
  await cluster.run(SYNC_MS)
  expect(restores.length).toBeGreaterThan(1)
  stack.restore = restore
  await cluster.run(SYNC_MS)
  expect(rules()).toContain('--to-destination 10.244.1.1:8080')
  expect(events()).toEqual([])
})
