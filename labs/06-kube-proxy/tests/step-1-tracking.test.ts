import { describe, expect } from 'vitest'
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import type { EndpointsByServicePort, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { endpointsByServicePort, usableEndpoints } from '#proxy/endpoints.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'
import { createRandom } from '#simulators/random.ts'
import { expectSameItems, withoutEmpty } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { endpoint, serviceObject, servicePort, sliceObject } from './fixtures.ts'

const fromServiceport = 'pkg/proxy/serviceport.go'

/** The record of a Service with this spec and status has these fields. */
function expectRecord(spec: Service['spec'], fields: Partial<ServicePortInfo>, status?: Service['status']): void {
  noteInput({ ...spec, status })
  expect(servicePortsOf(serviceObject(spec, status))).toMatchObject([fields])
}

/** An empty list is as good as none. */
function expectEndpoints(slices: readonly EndpointSlice[], expected: EndpointsByServicePort, node = 'node-1'): void {
  const found = withoutEmpty({ ...endpointsByServicePort(deepFreeze(slices), node) }) as EndpointsByServicePort
  expectSameItems(Object.keys(found), Object.keys(expected), 'the Service ports')
  expect(found).toMatchObject(expected)
}

describe('Services', () => {
  labTest(
    'a Service becomes one record for each port',
    {
      scenario: 'A Service of type ClusterIP has the ports http (80), dns (53, UDP) and calls (5060, SCTP).',
      rule: "Each port has its own record, in the Service's order. TCP is the default, and what the Service does not say is 0, false or empty.",
      source: fromServiceport,
    },
    () => {
      const ports = [
        { name: 'http', port: 80, targetPort: 8080 },
        { name: 'dns', port: 53, protocol: 'UDP' },
        { name: 'calls', port: 5060, protocol: 'SCTP' },
      ]
      expect(servicePortsOf(serviceObject({ ports }))).toMatchObject([
        servicePort(),
        servicePort({ name: 'default/a:dns', port: 53, protocol: 'UDP' }),
        servicePort({ name: 'default/a:calls', port: 5060, protocol: 'SCTP' }),
      ])
      noteRule('Each record has the cluster IP of the Service, and the node port of its own port.')
      const open = [
        { name: 'http', port: 80, nodePort: 30080 },
        { name: 'admin', port: 90, nodePort: 30090 },
      ]
      noteInput({ clusterIP: '10.96.7.7', ports: open })
      expect(servicePortsOf(serviceObject({ type: 'NodePort', clusterIP: '10.96.7.7', ports: open }))).toMatchObject([
        { clusterIP: '10.96.7.7', nodePort: 30080 },
        { clusterIP: '10.96.7.7', nodePort: 30090 },
      ])
    },
  )

  labTest(
    'the only port of a Service may have no name',
    {
      scenario: 'A Service has a single port and no name for it.',
      rule: 'The name of such a Service port is "namespace/name", without a colon.',
      source: 'proxy.ServicePortName.String',
    },
    () => {
      expect(servicePortsOf(serviceObject({ ports: [{ port: 80 }] }))).toMatchObject([{ name: 'default/a' }])
    },
  )

  labTest(
    'the name of a Service port contains the namespace',
    {
      scenario: 'Each of two namespaces has a Service "web".',
      rule: 'Names are unique only within a namespace: "team-a/web:http" and "team-b/web:http" are two Service ports.',
      source: 'proxy.ServicePortName.String',
    },
    () => {
      const namesIn = (namespace: string) =>
        servicePortsOf({ ...serviceObject({}), metadata: { namespace, name: 'web' } }).map(({ name }) => name)
      expect({ 'in team-a': namesIn('team-a'), 'in team-b': namesIn('team-b') }).toEqual({
        'in team-a': ['team-a/web:http'],
        'in team-b': ['team-b/web:http'],
      })
    },
  )

  labTest(
    'a Service without a cluster IP needs no rules',
    {
      scenario: 'A Service is headless, has the type ExternalName, or has no address yet.',
      rule: 'Rules capture traffic for a cluster IP. Clients of a headless Service get the addresses of the pods from DNS.',
      source: 'pkg/proxy/util/utils.go ShouldSkipService',
    },
    () => {
      const ports = [{ name: 'http', port: 80 }]
      const specs = [
        { clusterIP: 'None', ports },
        { type: 'ExternalName', externalName: 'example.org', ports },
        { ports },
      ]
      for (const spec of specs) {
        noteInput(spec)
        expect(servicePortsOf(deepFreeze({ metadata: { namespace: 'default', name: 'a' }, spec }))).toEqual([])
      }
    },
  )

  labTest(
    'the record has all addresses at which clients outside reach the Service',
    {
      scenario: 'Services have external IPs, source ranges, a port for health checks, or addresses of a load balancer.',
      rule: 'The record has all externalIPs and source ranges of the Service, and its healthCheckNodePort.',
      source: 'KEP-1860, pkg/proxy/serviceport.go',
    },
    () => {
      const type = 'LoadBalancer'
      const externalIPs = ['192.0.2.9', '192.0.2.10']
      expectRecord({ externalIPs }, { externalIPs })
      const sourceRanges = ['198.51.100.0/24', '192.0.2.0/25']
      expectRecord({ type, loadBalancerSourceRanges: sourceRanges }, { sourceRanges })
      expectRecord({ type, externalTrafficPolicy: 'Local', healthCheckNodePort: 32000 }, { healthCheckNodePort: 32000 })

      noteRule('loadBalancerIPs has the ip of each ingress, unless its ipMode is Proxy. A hostname is no address.')
      const rows = [
        [
          [{ ip: '203.0.113.7' }, { ip: '203.0.113.8', ipMode: 'VIP' }],
          ['203.0.113.7', '203.0.113.8'],
        ],
        [[{ ip: '203.0.113.7', ipMode: 'Proxy' }, { ip: '203.0.113.8' }], ['203.0.113.8']],
        [[{ hostname: 'lb.example.org' }, { hostname: 'lb.example.com', ip: '203.0.113.8' }], ['203.0.113.8']],
      ] as const
      for (const [ingress, loadBalancerIPs] of rows) {
        expectRecord({ type }, { loadBalancerIPs }, { loadBalancer: { ingress: [...ingress] } })
      }
      expectRecord({ type }, { loadBalancerIPs: [], sourceRanges: [] }, { loadBalancer: {} })
    },
  )

  labTest(
    'load balancer fields count only for type LoadBalancer',
    {
      scenario:
        'A Service had the type LoadBalancer. Now it has the type NodePort, but its status still has the old address.',
      rule: 'Load balancer addresses and source ranges count only for type LoadBalancer.',
      source: fromServiceport,
    },
    () => {
      const service = serviceObject(
        { type: 'NodePort', loadBalancerSourceRanges: ['198.51.100.0/24'] },
        { loadBalancer: { ingress: [{ ip: '203.0.113.7' }] } },
      )
      expect(servicePortsOf(service)).toMatchObject([{ loadBalancerIPs: [], sourceRanges: [] }])
    },
  )

  labTest(
    'session affinity lasts three hours if the Service does not say how long',
    {
      scenario: 'Services have affinity by client IP, with and without a timeout, or no affinity.',
      rule: 'sessionAffinity ClientIP means its timeoutSeconds, or else 10800 seconds. Any other sessionAffinity means 0.',
      source: 'core/v1 DefaultClientIPServiceAffinitySeconds',
    },
    () => {
      const sessionAffinityConfig = { clientIP: { timeoutSeconds: 600 } }
      expectRecord({ sessionAffinity: 'ClientIP' }, { affinitySeconds: 10_800 })
      expectRecord(
        { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: {} } },
        { affinitySeconds: 10_800 },
      )
      expectRecord({ sessionAffinity: 'ClientIP', sessionAffinityConfig }, { affinitySeconds: 600 })
      expectRecord({ sessionAffinity: 'None', sessionAffinityConfig }, { affinitySeconds: 0 })
    },
  )

  labTest(
    'the external traffic policy counts only if clients outside can reach the Service',
    {
      scenario: 'Services of each type have traffic policies.',
      rule: 'externalTrafficPolicy counts only for the types NodePort and LoadBalancer, and with external IPs.',
      source: fromServiceport,
    },
    () => {
      const local = { externalTrafficPolicy: 'Local' }
      const ports = [{ name: 'http', port: 80, nodePort: 30080 }]
      expectRecord(local, { externalPolicyLocal: false })
      expectRecord({ ...local, type: 'ClusterIP', externalIPs: [] }, { externalPolicyLocal: false })
      expectRecord({ ...local, type: 'NodePort', ports }, { externalPolicyLocal: true })
      expectRecord({ ...local, type: 'LoadBalancer' }, { externalPolicyLocal: true })
      expectRecord({ ...local, externalIPs: ['192.0.2.9'] }, { externalPolicyLocal: true })

      noteRule('Each policy has its own field, which is true only for the value Local.')
      const expected = (externalPolicyLocal: boolean, internalPolicyLocal: boolean) => ({
        externalPolicyLocal,
        internalPolicyLocal,
      })
      const open = { type: 'NodePort', ports }
      expectRecord(open, expected(false, false))
      expectRecord({ internalTrafficPolicy: 'Local' }, expected(false, true))
      expectRecord({ ...open, externalTrafficPolicy: 'Cluster', internalTrafficPolicy: 'Local' }, expected(false, true))
      expectRecord({ ...open, ...local, internalTrafficPolicy: 'Cluster' }, expected(true, false))
      expectRecord({ ...open, ...local, internalTrafficPolicy: 'Local' }, expected(true, true))
    },
  )
})

describe('EndpointSlices', () => {
  labTest(
    'the result is a plain object',
    {
      scenario: 'given/rules.ts looks up the endpoints of "default/a:http", with brackets.',
      rule: "The result is `{ 'default/a:http': […] }`. In a Map, brackets find nothing.",
      source: 'kit/core/contracts/proxy.ts EndpointsByServicePort',
    },
    () => {
      const slice = sliceObject('a-1', [{ addresses: ['10.244.1.5'], nodeName: 'node-1' }])
      const result = endpointsByServicePort([slice], 'node-1')
      expect({ 'kind of result': Object.prototype.toString.call(result) }).toEqual({
        'kind of result': '[object Object]',
      })
      expect({ 'its keys': Object.keys(result) }).toEqual({ 'its keys': ['default/a:http'] })
    },
  )

  labTest(
    'the endpoints of all slices of a Service port are in one list',
    {
      scenario: 'Service "a" has two slices. One endpoint is on this node, node-1, and the other one on node-2.',
      rule: 'The name of the Service is in the label of the slice. An endpoint is local if its nodeName is the name of this node.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const slices = [
        sliceObject('a-1', [{ addresses: ['10.244.1.5'], nodeName: 'node-1' }]),
        sliceObject('a-2', [{ addresses: ['10.244.2.7'], nodeName: 'node-2' }]),
      ]
      expectEndpoints(slices, { 'default/a:http': [endpoint('10.244.1.5'), endpoint('10.244.2.7')] })
      noteInput('The same slices, on node-2')
      const onNode2 = [endpoint('10.244.1.5', { isLocal: false }), endpoint('10.244.2.7', { isLocal: true })]
      expectEndpoints(slices, { 'default/a:http': onNode2 }, 'node-2')

      noteRule('Only the first address of an endpoint counts.')
      const twoAddresses = { addresses: ['10.244.2.8', '10.244.2.7'] }
      noteInput(twoAddresses)
      expectEndpoints([sliceObject('a-1', [twoAddresses])], { 'default/a:http': [endpoint('10.244.2.8')] })
    },
  )

  labTest(
    'Services of two namespaces are different Services',
    {
      scenario: 'team-a/web has an endpoint, and team-b/web has another one. Their slices have the same label.',
      rule: "The label contains only the Service's name. The Service's namespace is that of the slice.",
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const sliceOf = (namespace: string, service: string, ip: string) => {
        const metadata = { namespace, name: `${service}-1`, labels: { 'kubernetes.io/service-name': service } }
        return sliceObject(metadata.name, [{ addresses: [ip] }], { metadata })
      }
      const web = sliceOf('team-a', 'web', '10.244.2.5')
      expectEndpoints([web, sliceOf('team-b', 'web', '10.244.2.6')], {
        'team-a/web:http': [endpoint('10.244.2.5')],
        'team-b/web:http': [endpoint('10.244.2.6')],
      })
      noteRule('An endpoint counts once for each Service port. It may belong to several.')
      noteInput('team-a/web and team-a/shop have the same endpoint')
      expectEndpoints([web, sliceOf('team-a', 'shop', '10.244.2.5')], {
        'team-a/web:http': [endpoint('10.244.2.5')],
        'team-a/shop:http': [endpoint('10.244.2.5')],
      })
    },
  )

  labTest(
    'a slice with two ports gives endpoints for both',
    {
      scenario: 'A slice has a port without a number, the ports http (8080) and dns (5353), and one endpoint.',
      rule: 'Each port of a slice gives its own list of endpoints. A port without a number gives none.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const pods = [{ addresses: ['10.244.2.7'] }]
      const ports = [{ name: 'any' }, { name: 'http', port: 8080 }, { name: 'dns', port: 5353, protocol: 'UDP' }]
      expectEndpoints([sliceObject('a-1', pods, { ports })], {
        'default/a:http': [endpoint('10.244.2.7')],
        'default/a:dns': [endpoint('10.244.2.7', { port: 5353 })],
      })
      noteRule('A port without a name belongs to the Service port "namespace/name".')
      for (const port of [{ port: 8080 }, { name: '', port: 8080 }]) {
        noteInput({ ports: [port] })
        expectEndpoints([sliceObject('a-1', pods, { ports: [port] })], { 'default/a': [endpoint('10.244.2.7')] })
      }
      noteRule('A slice without ports gives no endpoints.')
      noteInput('A slice without the field ports')
      const { ports: _ports, ...withoutPorts } = sliceObject('a-1', pods)
      expectEndpoints([withoutPorts], {})
    },
  )

  labTest(
    'the conditions of an endpoint may be missing',
    {
      scenario: 'An endpoint has no conditions, or only some of them.',
      rule: 'The record has the conditions of the endpoint. A missing ready or serving means true, and a missing terminating means false.',
      source: 'discovery/v1 EndpointConditions',
    },
    () => {
      const rows = [
        undefined,
        {},
        { ready: false },
        { serving: false },
        { terminating: true },
        { ready: false, serving: false, terminating: false },
      ]
      for (const conditions of rows) {
        noteInput({ conditions })
        const slice = sliceObject('a-1', [{ addresses: ['10.244.2.7'], ...(conditions && { conditions }) }])
        expectEndpoints([slice], { 'default/a:http': [endpoint('10.244.2.7', conditions)] })
      }
    },
  )

  labTest(
    'slices with IPv6 addresses, or without a Service, are ignored',
    {
      scenario:
        'The first slice has no IPv4 addresses, or belongs to no Service. The second has the endpoint 10.244.2.7.',
      rule: 'Ignore a slice with another addressType than IPv4, or without the label kubernetes.io/service-name. The other slices still count.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const metadata = { namespace: 'default', name: 'x' }
      const rows: [Partial<EndpointSlice>, string][] = [
        [{ addressType: 'IPv6' }, 'fd00::5'],
        [{ addressType: 'FQDN' }, 'web.example.org'],
        [{ metadata }, '10.244.1.5'],
        [{ metadata: { ...metadata, labels: { app: 'a' } } }, '10.244.1.5'],
      ]
      for (const [different, address] of rows) {
        noteInput(different)
        const slices = [
          sliceObject('x', [{ addresses: [address] }], different),
          sliceObject('a-1', [{ addresses: ['10.244.2.7'] }]),
        ]
        expectEndpoints(slices, { 'default/a:http': [endpoint('10.244.2.7')] })
      }
    },
  )

  labTest(
    'the order of the slices makes no difference',
    {
      scenario: 'Five endpoints are spread over two slices at random. One of them is in both.',
      rule: 'Each "ip:port" gets the same share of the connections, and the list is sorted by this text.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    (context) => {
      const random = createRandom(20260)
      context.seed(random.seed)
      // In the order of their texts, whether `<` or `localeCompare` compares them.
      const ips = ['10.244.1.10', '10.244.1.11', '10.244.1.2', '10.244.1.9', '10.244.2.3']
      const listOf = (slices: EndpointSlice[]) =>
        endpointsByServicePort(deepFreeze(slices), 'node-1')['default/a:http']?.map(({ ip, port }) => `${ip}:${port}`)
      for (let round = 0; round < 20; round++) {
        const shuffled = [...ips].sort(() => random.next() - 0.5)
        const cut = random.below(4) + 1
        const parts = [shuffled.slice(0, cut), shuffled.slice(cut - 1)]
        noteInput({ slices: parts })
        const slices = parts.map((part, i) =>
          sliceObject(
            `a-${i}`,
            part.map((ip) => ({ addresses: [ip] })),
          ),
        )
        expect(listOf(slices)).toEqual(ips.map((ip) => `${ip}:8080`))
      }

      noteRule('The same address with another port is another endpoint. The list is sorted by the text "ip:port".')
      noteInput('Three slices have 10.244.1.5, with the ports 9090, 10250 and 8080')
      const slices = [9090, 10250, 8080].map((port) =>
        sliceObject(`a-${port}`, [{ addresses: ['10.244.1.5'] }], { ports: [{ name: 'http', port }] }),
      )
      expect(listOf(slices)).toEqual(['10.244.1.5:10250', '10.244.1.5:8080', '10.244.1.5:9090'])

      noteRule('An endpoint that is in two slices counts once, even if they disagree about its conditions.')
      noteInput('10.244.1.5 is ready in one slice, and not ready in the other')
      const both = [true, false].map((ready) =>
        sliceObject(`a-${ready}`, [{ addresses: ['10.244.1.5'], conditions: { ready } }]),
      )
      expect(listOf(both)).toEqual(['10.244.1.5:8080'])
    },
  )
})

describe('endpoints that may get traffic', () => {
  const ready = endpoint('10.244.1.5')
  const unready = endpoint('10.244.1.6', { ready: false, serving: false })
  const draining = endpoint('10.244.2.7', { ready: false, terminating: true })
  const gone = endpoint('10.244.2.8', { ready: false, serving: false, terminating: true })

  labTest(
    'new connections go to ready endpoints',
    {
      scenario: 'One endpoint is ready, one is not, and one is terminating but still serves.',
      rule: 'While any endpoint is ready, new connections go only to ready endpoints.',
      source: 'KEP-1669',
    },
    () => {
      expect(usableEndpoints(deepFreeze([ready, unready, draining]))).toEqual([ready])
      noteRule('All ready endpoints get traffic, in the order given. The condition ready alone decides.')
      const first = endpoint('10.244.2.9', { serving: false })
      noteInput('10.244.2.9 is ready and not serving, 10.244.2.7 is terminating, 10.244.1.5 is ready')
      expect(usableEndpoints(deepFreeze([first, draining, ready]))).toEqual([first, ready])
    },
  )

  labTest(
    'a ready endpoint gets traffic even while it is terminating',
    {
      scenario: 'A Service has publishNotReadyAddresses: true, and one of its two pods is being deleted.',
      rule: 'Such a Service has only ready endpoints, and its clients want to reach all of them. The condition ready decides.',
      source: 'core/v1 ServiceSpec.publishNotReadyAddresses',
    },
    () => {
      const leaving = endpoint('10.244.2.9', { terminating: true })
      expect(usableEndpoints(deepFreeze([ready, leaving, draining]))).toEqual([ready, leaving])
    },
  )

  labTest(
    'terminating endpoints get traffic when there is no ready one',
    {
      scenario:
        'No endpoint is ready. One is starting, one is terminating and still serves, and one is terminating and no longer serves.',
      rule: 'Only then, endpoints that are terminating and serving get traffic. An endpoint that is starting never does.',
      source: 'KEP-1669',
    },
    () => {
      const starting = endpoint('10.244.1.9', { ready: false, serving: true })
      expect(usableEndpoints(deepFreeze([unready, draining, gone, starting]))).toEqual([draining])
      noteInput('One endpoint is not ready, and one is terminating and not serving')
      expect(usableEndpoints(deepFreeze([unready, gone]))).toEqual([])
      noteInput('No endpoints')
      expect(usableEndpoints(deepFreeze([]))).toEqual([])
      noteRule('If none is ready, all endpoints that are terminating and serving get traffic, in the order given.')
      noteInput('10.244.2.7 and 10.244.1.4 are terminating and serving')
      const both = [draining, endpoint('10.244.1.4', { ready: false, terminating: true })]
      expect(usableEndpoints(deepFreeze(both))).toEqual(both)
    },
  )
})
