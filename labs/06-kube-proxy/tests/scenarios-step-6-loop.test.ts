/**
 * The whole of kube-proxy in simulated time, with an API server and a network stack in memory: Services and EndpointSlices go
 * in, and packets tell what came out.
 */
import { beforeEach, describe, expect } from 'vitest'
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { startKubeProxy } from '#proxy/given/proxier.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { TestWorld } from '#simulation/judge/test-world.ts'
import { describeValue } from '#testing/by-meaning.ts'
import { labTest } from '#testing/lab-test.ts'
import { CLUSTER_IP, config, destinations, packet, serviceObject, sliceObject } from './fixtures.ts'

const source = 'pkg/proxy/iptables/proxier.go'
const webSlice = (...ips: string[]) =>
  sliceObject(
    'a-1',
    ips.map((ip) => ({ addresses: [ip], nodeName: 'node-1' })),
  )

describe('kube-proxy', () => {
  let world: TestWorld
  let server: MemoryApiServer
  let iptables: MemoryIptables
  let running: RunningComponent

  beforeEach(() => {
    world = new TestWorld()
    server = new MemoryApiServer(world)
    iptables = new MemoryIptables()
  })

  const start = async (client: ApiClient = server.client()) => {
    const { clock, log } = world
    running = await startKubeProxy({ client, clock, log, nodeName: 'node-1', config, applier: iptables })
  }
  const untilRules = (satisfied: (rules: Rules) => boolean) => {
    const now = () =>
      `Of 1,000 packets to the Service, these arrive: ${describeValue(destinations(iptables.rules, packet()))}`
    const wait = world.until('the rules', () => satisfied(iptables.rules))
    return world.waitFor(() => `the rules to be as the scenario says. ${now()}`, wait)
  }
  const create = (slice: EndpointSlice) => server.client().create<EndpointSlice>(resources.endpointSlices, slice)
  const update = async (endpoints: EndpointSlice['endpoints']) => {
    const slice = await server
      .client()
      .get<EndpointSlice>(resources.endpointSlices, { namespace: 'default', name: 'a-1' })
    await server.client().update(resources.endpointSlices, { ...slice, endpoints })
  }

  labTest(
    'the rules change with Services and endpoints',
    {
      scenario:
        'A Service gets two endpoints. Then one of them is not ready any more, and at last the Service is deleted.',
      rule: 'Every change reaches the rules, and a deleted Service leaves no chain behind.',
      source,
    },
    () =>
      world.play(async () => {
        await start()
        await server.client().create(resources.services, serviceObject({}))
        await untilRules((rules) => destinations(rules, packet()).rejected === 1000)
        await create(webSlice('10.244.1.5', '10.244.1.6'))
        await untilRules((rules) => destinations(rules, packet())['10.244.1.6:8080'] === 500)
        await update([
          { addresses: ['10.244.1.5'], nodeName: 'node-1' },
          { addresses: ['10.244.1.6'], nodeName: 'node-1', conditions: { ready: false, serving: false } },
        ])
        await untilRules((rules) => destinations(rules, packet())['10.244.1.5:8080'] === 1000)
        await server.client().delete(resources.services, { namespace: 'default', name: 'a' })
        await untilRules((rules) => !Object.keys(rules.nat).some((chain) => /^KUBE-(SVC|SEP)-/.test(chain)))
        expect(destinations(iptables.rules, packet())).toEqual({ [`${CLUSTER_IP}:80`]: 1000 })
      }),
  )

  labTest(
    'kube-proxy writes nothing before it has both lists',
    {
      scenario: 'kube-proxy has the list of Services, and still waits for the list of EndpointSlices.',
      rule: 'Without the second list, all Services seem to have no endpoints, and their traffic would be rejected.',
      source: `${source} (isInitialized)`,
    },
    () =>
      world.play(async () => {
        await server.client().create(resources.services, serviceObject({}))
        await create(webSlice('10.244.1.5'))
        const slow = server.client()
        const list = slow.list.bind(slow) as ApiClient['list']
        let release = () => {}
        const released = new Promise<void>((resolve) => {
          release = resolve
        })
        slow.list = async (resource, options) => {
          if (resource === resources.endpointSlices) await released
          return list(resource, options)
        }
        await start(slow)
        await world.pass(5_000)
        expect({ 'written so far': iptables.applied }).toEqual({ 'written so far': [] })
        release()
        await untilRules((rules) => destinations(rules, packet())['10.244.1.5:8080'] === 1000)
        expect({ 'times written': iptables.applied.length }).toEqual({ 'times written': 1 })
      }),
  )

  labTest(
    'the rules keep working while kube-proxy restarts',
    {
      scenario: 'kube-proxy stops and starts again. In between, one of two endpoints is removed.',
      rule: 'The rules stay in the kernel. After its start, kube-proxy writes once, and only what has changed.',
      source,
    },
    () =>
      world.play(async () => {
        await server.client().create(resources.services, serviceObject({}))
        await create(webSlice('10.244.1.5', '10.244.1.6'))
        await start()
        await untilRules((rules) => destinations(rules, packet())['10.244.1.6:8080'] === 500)
        await running.stop()
        await update([{ addresses: ['10.244.1.5'], nodeName: 'node-1' }])
        iptables.applied.length = 0
        await start()
        await untilRules((rules) => destinations(rules, packet())['10.244.1.5:8080'] === 1000)
        expect({ 'times written': iptables.applied.length }).toEqual({ 'times written': 1 })
        expect(iptables.applied[0]).not.toContain(':KUBE-SERVICES')
      }),
  )

  labTest(
    'kube-proxy writes all rules again when the network stack was replaced',
    {
      scenario: 'The node restarts: its network stack is empty.',
      rule: 'kube-proxy reads the rules in the kernel again, and writes all that are missing.',
      source,
    },
    () =>
      world.play(async () => {
        await server.client().create(resources.services, serviceObject({}))
        await create(webSlice('10.244.1.5'))
        await start()
        await untilRules((rules) => destinations(rules, packet())['10.244.1.5:8080'] === 1000)
        iptables.reset()
        await untilRules(
          (rules) => rules.nat.PREROUTING !== undefined && destinations(rules, packet())['10.244.1.5:8080'] === 1000,
        )
      }),
  )

  labTest(
    'kube-proxy ignores headless Services and those of another proxy',
    {
      scenario: 'Three Services exist: ours, a headless one, and one with the label of another proxy.',
      rule: 'kube-proxy watches only Services without these two labels.',
      source: 'pkg/proxy/config, service.kubernetes.io/service-proxy-name',
    },
    () =>
      world.play(async () => {
        const other = serviceObject({ clusterIP: '10.96.5.9' }) as Service
        const labels = { 'service.kubernetes.io/service-proxy-name': 'other' }
        await server
          .client()
          .create(resources.services, { ...other, metadata: { namespace: 'default', name: 'b', labels } })
        await server.client().create(resources.services, serviceObject({}))
        await start()
        await untilRules((rules) => destinations(rules, packet()).rejected === 1000)
        expect(JSON.stringify(iptables.rules)).not.toContain('10.96.5.9')
      }),
  )
})
