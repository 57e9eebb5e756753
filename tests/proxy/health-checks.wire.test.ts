/** A node's answers to a load balancer's health checks, with a network stack in memory. */
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { ProxyHealth } from '#proxy/given/health/answers.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { startKubeProxy } from '#proxy/given/proxier.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { createPartialCluster } from '../partial-cluster.ts'

let cluster: SimulatedCluster
let proxy: RunningComponent
let stack: MemoryIptables

beforeEach(async () => {
  stack = new MemoryIptables()
  const options = { nodeName: 'node-1', config: { clusterCidr: '10.244.0.0/16' }, healthAddress: '127.0.0.1' }
  cluster = await createPartialCluster({
    async 'kube-proxy'(context) {
      proxy = await startKubeProxy({ ...context, ...options, applier: stack })
    },
  })
})
// Its health servers listen on real ports.
afterEach(() => proxy.stop())

/** Lets a second pass, and then follows the rules of the node, as a packet to this port does. */
async function ask(port: number, path = '/'): Promise<Response | undefined> {
  await cluster.run(1_000)
  const rules = stack.rules.nat['KUBE-NODEPORTS'] ?? []
  const [, target] =
    /DNAT --to-destination (\S+)/.exec(rules.filter((rule) => rule.includes(`--dport ${port} `)).at(-1) ?? '') ?? []
  return target ? fetch(`http://${target}${path}`) : undefined
}

it('answers 200 where the Service has ready endpoints, else 503', async () => {
  const { client } = cluster
  const metadata = { namespace: 'default', name: 'web' }
  await client.create<Service>(resources.services, {
    metadata,
    spec: {
      type: 'LoadBalancer',
      externalTrafficPolicy: 'Local',
      clusterIP: '10.96.5.1',
      healthCheckNodePort: 32_000,
      ports: [{ name: 'http', port: 80 }],
    },
  })
  await expect.poll(async () => (await ask(32_000))?.status).toBe(503)

  await client.create<EndpointSlice>(resources.endpointSlices, {
    metadata: { ...metadata, labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080 }],
    endpoints: [
      { addresses: ['10.244.1.5'], nodeName: 'node-1' },
      { addresses: ['10.244.1.6'], nodeName: 'node-1', conditions: { ready: false } },
      { addresses: ['10.244.2.7'], nodeName: 'node-2' },
    ],
  })
  await expect.poll(async () => (await ask(32_000))?.status).toBe(200)
  const answer = await ask(32_000)
  expect(answer?.headers.get('X-Load-Balancing-Endpoint-Weight')).toBe('1')
  expect(await answer?.json()).toEqual({ service: metadata, localEndpoints: 1, serviceProxyHealthy: true })

  await client.delete(resources.services, metadata)
  await expect.poll(() => ask(32_000)).toBeUndefined()
})

it('answers /healthz and /livez for itself', async () => {
  await expect.poll(async () => (await ask(10_256, '/healthz'))?.status).toBe(200)
  expect(await (await ask(10_256, '/healthz'))?.json()).toMatchObject({ nodeEligible: true })
  const livez = await ask(10_256, '/livez')
  expect([livez?.status, Object.keys((await livez?.json()) as object)]).toEqual([200, ['lastUpdated', 'currentTime']])
  expect((await ask(10_256, '/other'))?.status).toBe(404)
})

it('is unhealthy if a change waits too long for its rules, or if the node is about to leave', () => {
  const clock = new VirtualClock()
  const health = new ProxyHealth(clock)
  const leaving = { spec: { taints: [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }] } }
  expect([health.healthz(undefined).code, health.healthz(leaving).code, health.livez().code]).toEqual([200, 503, 200])
  health.changed()
  clock.advance(59_999)
  expect(health.isHealthy()).toBe(true)
  clock.advance(1)
  expect([health.healthz(undefined).code, health.livez().code]).toEqual([503, 503])
  health.updated()
  expect(health.isHealthy()).toBe(true)
})
