import { describe, expect } from 'vitest'
import { endpointsByServicePort, usableEndpoints } from '#proxy/endpoints.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { createRandom } from '#testing/simulators/random.ts'
import { endpoint, serviceObject, servicePort, sliceObject } from './fixtures.ts'

const fromServiceport = 'pkg/proxy/serviceport.go'

describe('Services', () => {
  labTest(
    'a Service becomes one record for each port',
    {
      scenario: 'A Service of type ClusterIP has the ports http (80) and dns (53, UDP).',
      rule: 'Each port of a Service has its own rules. The port name is part of the name of the record, and TCP is the default.',
      source: fromServiceport,
    },
    () => {
      const ports = [
        { name: 'http', port: 80 },
        { name: 'dns', port: 53, protocol: 'UDP' },
      ]
      expect(servicePortsOf(serviceObject({ ports }))).toEqual([
        servicePort(),
        servicePort({ name: 'default/a:dns', port: 53, protocol: 'UDP' }),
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
      expect(servicePortsOf(serviceObject({ ports: [{ port: 80 }] }))).toEqual([servicePort({ name: 'default/a' })])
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
      scenario: 'Three Services: a headless one, one of type ExternalName, and one that has no address yet.',
      rule: 'Rules capture traffic for a cluster IP. Clients of a headless Service get the addresses of the pods from DNS.',
      source: 'pkg/proxy/util/utils.go ShouldSkipService',
    },
    () => {
      const { clusterIP, ...spec } = serviceObject({}).spec!
      expect({
        headless: servicePortsOf(serviceObject({ clusterIP: 'None' })),
        ExternalName: servicePortsOf(serviceObject({ type: 'ExternalName', externalName: 'example.org' })),
        'no address yet': servicePortsOf({ metadata: { name: 'a' }, spec }),
      }).toEqual({ headless: [], ExternalName: [], 'no address yet': [] })
    },
  )

  labTest(
    'the record has all addresses at which clients outside reach the Service',
    {
      scenario:
        'A Service of type LoadBalancer has a node port, external IPs, source ranges and three ingress addresses.',
      rule: 'No packet has an ingress with ipMode Proxy, or with only a hostname, as its destination. So they are left out.',
      source: 'KEP-1860, pkg/proxy/serviceport.go',
    },
    () => {
      const service = serviceObject(
        {
          type: 'LoadBalancer',
          ports: [{ name: 'http', port: 80, nodePort: 30080 }],
          externalIPs: ['192.0.2.9'],
          loadBalancerSourceRanges: ['198.51.100.0/24'],
          externalTrafficPolicy: 'Local',
          healthCheckNodePort: 32000,
        },
        // The types are a little older than `ipMode`.
        { loadBalancer: { ingress: [{ ip: '203.0.113.7' }, proxied('203.0.113.8'), { hostname: 'lb.example.org' }] } },
      )
      expect(servicePortsOf(service)).toEqual([
        servicePort({
          nodePort: 30080,
          externalIPs: ['192.0.2.9'],
          loadBalancerIPs: ['203.0.113.7'],
          sourceRanges: ['198.51.100.0/24'],
          healthCheckNodePort: 32000,
          externalPolicyLocal: true,
        }),
      ])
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
      expect(servicePortsOf(service)).toEqual([servicePort()])
    },
  )

  labTest(
    'session affinity lasts three hours if the Service does not say how long',
    {
      scenario: 'Three Services: without affinity, with affinity by client IP, and the same with 600 seconds.',
      rule: 'sessionAffinity ClientIP without a timeout means 10800 seconds. Any other sessionAffinity means no affinity.',
      source: 'core/v1 DefaultClientIPServiceAffinitySeconds',
    },
    () => {
      const affinityOf = (spec: object) => servicePortsOf(serviceObject(spec))[0]?.affinitySeconds
      const sessionAffinityConfig = { clientIP: { timeoutSeconds: 600 } }
      expect({
        'None, though with 600 s': affinityOf({ sessionAffinity: 'None', sessionAffinityConfig }),
        ClientIP: affinityOf({ sessionAffinity: 'ClientIP' }),
        'ClientIP with 600 s': affinityOf({ sessionAffinity: 'ClientIP', sessionAffinityConfig }),
      }).toEqual({ 'None, though with 600 s': 0, ClientIP: 10_800, 'ClientIP with 600 s': 600 })
    },
  )

  labTest(
    'the external traffic policy counts only if clients outside can reach the Service',
    {
      scenario: 'Services with Local policies. One of them has no external address.',
      rule: 'externalTrafficPolicy counts only for the types NodePort and LoadBalancer, and with external IPs. internalTrafficPolicy always counts.',
      source: fromServiceport,
    },
    () => {
      const localOf = (spec: object) => {
        const [port] = servicePortsOf(serviceObject(spec))
        return { external: port?.externalPolicyLocal, internal: port?.internalPolicyLocal }
      }
      const external = { externalTrafficPolicy: 'Local' }
      expect({
        'no policy': localOf({}),
        'external, no external address': localOf(external),
        'external, NodePort': localOf({ ...external, type: 'NodePort' }),
        'external, external IP': localOf({ ...external, externalIPs: ['192.0.2.9'] }),
        internal: localOf({ internalTrafficPolicy: 'Local' }),
      }).toEqual({
        'no policy': { external: false, internal: false },
        'external, no external address': { external: false, internal: false },
        'external, NodePort': { external: true, internal: false },
        'external, external IP': { external: true, internal: false },
        internal: { external: false, internal: true },
      })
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
      scenario: 'Service "a" has two slices; one endpoint is on this node, one is not ready.',
      rule: 'The name of the Service is in the label of the slice. An endpoint is local if its nodeName is the name of this node.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const slices = [
        sliceObject('a-1', [{ addresses: ['10.244.1.5'], nodeName: 'node-1', conditions: { ready: true } }]),
        sliceObject('a-2', [
          { addresses: ['10.244.2.7'], nodeName: 'node-2', conditions: { ready: false, serving: false } },
        ]),
      ]
      expect(endpointsByServicePort(deepFreeze(slices), 'node-1')).toEqual({
        'default/a:http': [endpoint('10.244.1.5'), endpoint('10.244.2.7', { ready: false, serving: false })],
      })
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
      const labels = { 'kubernetes.io/service-name': 'web' }
      const sliceIn = (namespace: string, ip: string) =>
        sliceObject('web-1', [{ addresses: [ip], nodeName: 'node-1' }], {
          metadata: { namespace, name: 'web-1', labels },
        })
      expect(
        endpointsByServicePort([sliceIn('team-a', '10.244.1.5'), sliceIn('team-b', '10.244.1.6')], 'node-1'),
      ).toEqual({
        'team-a/web:http': [endpoint('10.244.1.5')],
        'team-b/web:http': [endpoint('10.244.1.6')],
      })
    },
  )

  labTest(
    'a slice with two ports gives endpoints for both',
    {
      scenario: 'A slice has the ports http (8080) and admin (9090), one port without a number, and one endpoint.',
      rule: 'Each port of a slice gives its own list of endpoints. A port without a number gives none.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const ports = [{ name: 'http', port: 8080 }, { name: 'admin', port: 9090 }, { name: 'any' }]
      const slice = sliceObject('a-1', [{ addresses: ['10.244.1.5'], nodeName: 'node-1' }], { ports })
      expect(endpointsByServicePort([slice], 'node-1')).toEqual({
        'default/a:http': [endpoint('10.244.1.5')],
        'default/a:admin': [endpoint('10.244.1.5', { port: 9090 })],
      })
    },
  )

  labTest(
    'the conditions of an endpoint may be missing',
    {
      scenario: 'One endpoint has no conditions. Another one has ready and terminating, but not serving.',
      rule: 'A missing ready or serving means true, and a missing terminating means false.',
      source: 'discovery/v1 EndpointConditions',
    },
    () => {
      const slice = sliceObject('a-1', [
        { addresses: ['10.244.1.5'], nodeName: 'node-1' },
        { addresses: ['10.244.2.7'], conditions: { ready: false, terminating: true } },
      ])
      expect(endpointsByServicePort([slice], 'node-1')['default/a:http']).toEqual([
        endpoint('10.244.1.5'),
        endpoint('10.244.2.7', { ready: false, terminating: true }),
      ])
    },
  )

  labTest(
    'slices with IPv6 addresses, or without a Service, are ignored',
    {
      scenario: 'One slice has IPv6 addresses, one belongs to no Service.',
      rule: 'These rules are for IPv4. A slice without the label kubernetes.io/service-name belongs to no Service.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    () => {
      const slices = [
        sliceObject('a-6', [{ addresses: ['fd00::5'] }], { addressType: 'IPv6' }),
        sliceObject('x', [{ addresses: ['10.244.1.5'] }], { metadata: { namespace: 'default', name: 'x' } }),
      ]
      expect(endpointsByServicePort(deepFreeze(slices), 'node-1')).toEqual({})
    },
  )

  labTest(
    'the order of the slices makes no difference',
    {
      scenario: 'Twelve endpoints are spread over two slices at random. One of them is in both.',
      rule: 'Equal endpoints must give equal rules. So sort them by the text "ip:port", and count each one once. Compare the texts with <, because localeCompare depends on the language.',
      source: 'pkg/proxy/endpointslicecache.go',
    },
    (context) => {
      const random = createRandom(20260)
      context.seed(random.seed)
      const ips = Array.from({ length: 12 }, (_, i) => `10.244.1.${i + 1}`)
      for (let round = 0; round < 20; round++) {
        const shuffled = [...ips].sort(() => random.next() - 0.5)
        const cut = random.below(11) + 1
        const slices = [shuffled.slice(0, cut), shuffled.slice(cut - 1)].map((part, i) =>
          sliceObject(
            `a-${i}`,
            part.map((ip) => ({ addresses: [ip], nodeName: 'node-1' })),
          ),
        )
        const found = endpointsByServicePort(deepFreeze(slices), 'node-1')['default/a:http']?.map(({ ip }) => ip)
        expect(found).toEqual([...ips].sort((a, b) => (`${a}:8080` < `${b}:8080` ? -1 : 1)))
      }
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
    () => expect(usableEndpoints(deepFreeze([ready, unready, draining]))).toEqual([ready]),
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
      expect(usableEndpoints(deepFreeze([unready, gone]))).toEqual([])
    },
  )
})

function proxied(ip: string): { ip: string } {
  return { ip, ipMode: 'Proxy' } as { ip: string }
}
