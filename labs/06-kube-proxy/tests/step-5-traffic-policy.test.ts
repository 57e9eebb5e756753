import { describe, expect } from 'vitest'
import type { ChosenEndpoints, EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { buildRules } from '#proxy/given/rules.ts'
import * as policyModule from '#proxy/traffic-policy.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import {
  CLIENT_POD,
  config,
  DNS,
  endpoint,
  entering,
  frame,
  leadsTo,
  masquerading,
  NODE,
  OUTSIDER,
  otherConfig,
  packet,
  packetFor,
  servicePort,
  TWO,
} from './fixtures.ts'
import { describeService, nodeWith, onlyIn, UNCHANGED } from './packets.ts'

const { chooseEndpoints, dropRules, localPolicyRules } = withFrozenInputs(policyModule)

const source = 'pkg/proxy/iptables/proxier.go'
const topology = 'pkg/proxy/topology.go (CategorizeEndpoints)'
const here = endpoint('10.244.1.5')
const there = endpoint('10.244.2.7')
const external = servicePort({ nodePort: 30080, externalPolicyLocal: true })
const internal = servicePort({ internalPolicyLocal: true })
const both = servicePort({ ...external, internalPolicyLocal: true })
const fromOutside = packet({ source: OUTSIDER, destination: NODE, port: 30080 })

function describeEndpoints(endpoints: readonly EndpointInfo[]): string {
  const described = endpoints.map(({ ip, isLocal, ready, serving, terminating }) => {
    const state = ready ? 'ready' : terminating && serving ? 'terminating and serving' : 'not ready'
    return `${ip} (${isLocal ? 'local, ' : ''}${state})`
  })
  return `Endpoints: ${described.join(', ') || 'none'}`
}

function expectChoice(
  service: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  expected: Partial<ChosenEndpoints>,
): void {
  noteInput(`${describeService(service)}. ${describeEndpoints(endpoints)}`)
  const chosen = chooseEndpoints(service, endpoints)
  const addresses = (list: unknown) => (Array.isArray(list) ? list.map((each) => each?.ip) : list)
  for (const field of Object.keys(expected) as (keyof ChosenEndpoints)[]) {
    expect({ [field]: addresses(chosen[field]) }).toEqual({ [field]: addresses(expected[field]) })
  }
  expect(chosen).toMatchObject(expected)
}

describe('choosing endpoints', () => {
  labTest(
    'with an external policy Local, a node needs all endpoints, and a list of its own ones',
    {
      scenario: 'externalTrafficPolicy is Local. One endpoint is on this node, and one is on another node.',
      rule: 'Traffic from outside uses the local endpoints. Traffic from pods uses all endpoints.',
      source: topology,
    },
    () => {
      const expected = { cluster: TWO, local: [here], reachable: TWO, anywhere: true }
      expectChoice(external, TWO, expected)
      expectChoice(servicePort({ externalPolicyLocal: true, externalIPs: ['192.0.2.9'] }), TWO, expected)
      noteRule('All lists keep the order given, and have each endpoint once.')
      const mixed = [endpoint('10.244.1.9'), there, here]
      expectChoice(external, mixed, { cluster: mixed, local: [mixed[0]!, here], reachable: mixed })
      noteRule('Two endpoints may have the same address, and differ in their port and their readiness.')
      const stopped = endpoint('10.244.1.5', { port: 9090, ready: false, serving: false })
      expectChoice(external, [here, stopped], { reachable: [here] })
    },
  )

  labTest(
    'with an internal policy Local, a node needs only its own endpoints',
    {
      scenario: 'internalTrafficPolicy is Local, and clients outside cannot reach the Service.',
      rule: 'No traffic may leave the node, so endpoints on other nodes need no chain here.',
      source: topology,
    },
    () => {
      expectChoice(internal, TWO, { cluster: [], local: [here], reachable: [here], anywhere: true })
      noteRule('usesClusterEndpoints says whether the list cluster is needed. With a node port, it is.')
      for (const service of [servicePort({ ...internal, nodePort: 30080 }), both]) {
        expectChoice(service, TWO, { cluster: TWO, local: [here], reachable: TWO, anywhere: true })
      }
    },
  )

  labTest(
    'without a Local policy, all endpoints are treated alike',
    {
      scenario: 'Both policies are Cluster.',
      rule: 'Then it makes no difference on which node an endpoint is, and the list local is empty.',
      source: topology,
    },
    () => {
      for (const service of [servicePort(), servicePort({ nodePort: 30080 })]) {
        expectChoice(service, TWO, { cluster: TWO, local: [], reachable: TWO, anywhere: true })
      }
      noteRule(
        'usesLocalEndpoints says whether the list local is needed. Without an external address, the external policy needs none.',
      )
      expectChoice(servicePort({ externalPolicyLocal: true }), TWO, { local: [] })
    },
  )

  labTest(
    'a node without a ready endpoint uses its terminating one',
    {
      scenario: 'The only endpoint on this node is terminating and still serves. Another node has a ready endpoint.',
      rule: 'Traffic is not lost while an endpoint within its reach still serves. Traffic that can reach a ready endpoint avoids the terminating one.',
      source: 'KEP-1669',
    },
    () => {
      const draining = endpoint('10.244.1.5', { ready: false, terminating: true })
      const drainingThere = endpoint('10.244.2.8', { ready: false, terminating: true })
      expectChoice(external, [draining, there], { cluster: [there], local: [draining], anywhere: true })
      noteRule('reachable has the endpoints of cluster and local, and no others, in the order given.')
      expectChoice(external, [draining, there, drainingThere], { reachable: [draining, there] })
      expectChoice(external, [there, draining], { reachable: [there, draining] })
      noteRule('Terminating endpoints get traffic only if their list would be empty otherwise.')
      expectChoice(external, [drainingThere], { cluster: [drainingThere], local: [], reachable: [drainingThere] })
      const ready = endpoint('10.244.1.6')
      expectChoice(external, [draining, ready], { cluster: [ready], local: [ready], reachable: [ready] })
    },
  )

  labTest(
    'anywhere says whether any node has an endpoint',
    {
      scenario: 'Only another node has an endpoint, or no node has one that may get traffic.',
      rule: 'anywhere is true if any endpoint may get traffic, on whichever node, and even if no list needs it.',
      source: topology,
    },
    () => {
      expectChoice(internal, [there], { cluster: [], local: [], reachable: [], anywhere: true })
      expectChoice(internal, [endpoint('10.244.2.7', { ready: false, terminating: true })], { anywhere: true })
      expectChoice(internal, [], { anywhere: false })
      expectChoice(internal, [endpoint('10.244.2.7', { ready: false, serving: false })], { anywhere: false })
      expectChoice(external, [endpoint('10.244.1.5', { ready: false })], { anywhere: false })
    },
  )
})

describe('endpoints of this node that are not ready', () => {
  labTest(
    'an endpoint of this node that is not ready gets no traffic',
    {
      scenario: 'externalTrafficPolicy is Local. One endpoint on this node is ready, and one is still starting.',
      rule: 'The policy says on which node an endpoint must be. It must also be ready.',
      source: topology,
    },
    () => {
      const starting = endpoint('10.244.1.6', { ready: false })
      expectChoice(external, [here, starting], { cluster: [here], local: [here], reachable: [here], anywhere: true })
      expectChoice(external, [starting, there], { cluster: [there], local: [], reachable: [there], anywhere: true })
    },
  )
})

describe('external traffic with the policy Local', () => {
  const LOCAL = '10.244.1.5:8080'
  const ANY = '10.244.2.7:8080'
  /** The node has two addresses, and uses the second one. */
  const fromNode = { ...fromOutside, source: '192.168.7.5', from: 'node' } as const
  const ofNode = { nodeAddresses: [NODE, fromNode.source] }
  const nodeOf = (hasLocalEndpoints = true, service = external, settings = config) =>
    nodeWith(
      `KUBE-SVC leads to ${ANY}${hasLocalEndpoints ? `, KUBE-SVL to ${LOCAL}` : ''}. Pods: ${settings.clusterCidr}`,
      () =>
        frame(
          masquerading,
          entering(serviceChain('EXT', service)),
          localPolicyRules(service, settings, hasLocalEndpoints),
          leadsTo(serviceChain('SVC', service), '10.244.2.7'),
          hasLocalEndpoints ? leadsTo(serviceChain('SVL', service), '10.244.1.5') : {},
        ),
    )

  labTest(
    'traffic from outside goes to an endpoint of this node, which sees the client',
    {
      scenario: 'A client outside connects to the node port, or to an external IP.',
      rule: "A client outside reaches an endpoint on this node, which sees the client's address.",
      source,
    },
    () => {
      nodeOf().expectEnd(fromOutside, LOCAL)
      const dns = servicePort({ ...DNS, externalPolicyLocal: true, externalIPs: ['192.0.2.9'] })
      nodeOf(true, dns).expectEnd(packetFor(dns, { source: OUTSIDER, destination: '192.0.2.9' }), LOCAL)
    },
  )

  labTest(
    'the external policy does not apply to pods',
    {
      scenario: 'A pod connects to the node port.',
      rule: "A pod (config.clusterCidr) reaches any endpoint, which sees the pod's address.",
      source,
    },
    () => {
      nodeOf().expectEnd({ ...fromOutside, source: CLIENT_POD }, ANY)
      nodeOf(true, both).expectEnd({ ...fromOutside, source: CLIENT_POD }, ANY)
      nodeOf(true, external, otherConfig).expectEnd({ ...fromOutside, source: '172.20.1.9' }, ANY)
    },
  )

  labTest(
    'the external policy does not apply to the node itself',
    {
      scenario: 'A process on the node connects to the node port.',
      rule: 'The node reaches any endpoint and gets its replies, even if other nodes cannot reach its source address.',
      source,
    },
    () => nodeOf().expectEnd(fromNode, `${ANY}, masqueraded`, ofNode),
  )

  labTest(
    'without an endpoint on this node, traffic from outside keeps its destination',
    {
      scenario: 'There is no endpoint on this node, so the chain KUBE-SVL does not exist.',
      rule: 'No rule may jump to a chain that does not exist. Packets from outside stay as they are.',
      source,
    },
    () => {
      const node = nodeOf(false)
      node.expectEnd(fromOutside, UNCHANGED)
      noteRule(
        'Without local endpoints, traffic from pods and from the node itself still goes to KUBE-SVC. Only that of the node is masqueraded.',
      )
      node.expectEnd({ ...fromOutside, source: CLIENT_POD }, ANY)
      node.expectEnd(fromNode, `${ANY}, masqueraded`, ofNode)
    },
  )
})

describe('a node without endpoints of its own', () => {
  labTest(
    'a node without an endpoint drops traffic that must stay on it',
    {
      scenario: 'Services with a Local policy have endpoints, but none on this node.',
      rule: 'Use DROP and not REJECT. A client or load balancer that gets no answer tries another node.',
      source,
    },
    () => {
      const nodeOf = (chain: string, service: ServicePortInfo) =>
        nodeWith(service, () => frame(onlyIn(chain, dropRules(service))))
      noteRule(
        'With the internal policy Local, a rule in KUBE-SERVICES of table filter drops packets to the cluster IP.',
      )
      for (const service of [internal, both, servicePort({ ...DNS, internalPolicyLocal: true })]) {
        nodeOf('KUBE-SERVICES', service).expectEnd(packetFor(service), 'dropped')
      }
      noteRule(
        'With the external policy Local, rules in KUBE-EXTERNAL-SERVICES of table filter drop packets to all externalDestinations.',
      )
      const everyWayIn = servicePort({ ...external, externalIPs: ['192.0.2.9'], loadBalancerIPs: ['203.0.113.7'] })
      for (const service of [external, both, everyWayIn]) {
        const node = nodeOf('KUBE-EXTERNAL-SERVICES', service)
        node.expectEnd(fromOutside, 'dropped')
        for (const destination of [...service.externalIPs, ...service.loadBalancerIPs]) {
          node.expectEnd(packet({ source: OUTSIDER, destination }), 'dropped')
        }
      }
    },
  )

  labTest(
    'each policy drops only its own traffic',
    {
      scenario: 'One Service has only the external policy Local. Another Service has only the internal policy Local.',
      rule: 'The internal policy applies to the cluster IP, and the external policy to all other addresses.',
      source,
    },
    () => {
      const nodeOf = (service: ServicePortInfo) => nodeWith(service, () => frame(dropRules(service)))
      nodeOf(external).expectEnd(packet(), UNCHANGED)
      nodeOf(servicePort({ ...internal, nodePort: 30080 })).expectEnd(fromOutside, UNCHANGED)
      noteRule('Drop only packets with an address, the port and the protocol of the Service port.')
      const others = [
        packet({ port: 81 }),
        packet({ protocol: 'udp' }),
        packet({ destination: '10.96.5.2' }),
        { ...fromOutside, destination: '10.244.0.12' },
      ]
      for (const sent of others) nodeOf(both).expectEnd(sent, UNCHANGED)
    },
  )
})

describe('all rules of a node', () => {
  const nodeOf = (service: ServicePortInfo, endpoints = TWO) =>
    nodeWith(`${describeService(service)}. ${describeEndpoints(endpoints)}`, () =>
      buildRules([service], { [service.name]: endpoints }, config),
    )

  labTest(
    'with an external policy Local, only traffic from outside stays on its node',
    {
      scenario: 'externalTrafficPolicy is Local. One endpoint is on this node, and one is on another node.',
      rule: 'Traffic from outside reaches only the local endpoint, and is not masqueraded. Traffic from pods is balanced over both.',
      source: 'KEP-2086, pkg/proxy/iptables/proxier.go',
    },
    () => {
      nodeOf(external).expectEnd(fromOutside, '10.244.1.5:8080')
      nodeOf(both).expectEnd(fromOutside, '10.244.1.5:8080')
      nodeOf(external).expectEnd(packet(), ['10.244.1.5:8080', '10.244.2.7:8080'])
      noteRule('Traffic is dropped if only other nodes have endpoints, and rejected if no node has one.')
      nodeOf(external, [there]).expectEnd(fromOutside, 'dropped')
      nodeOf(external, []).expectEnd(fromOutside, 'rejected')
    },
  )

  labTest(
    'with an internal policy Local, traffic from pods stays on its node',
    {
      scenario: 'internalTrafficPolicy is Local, as for a log collector that runs on every node.',
      rule: 'A pod reaches only endpoints on its own node.',
      source: 'KEP-2086',
    },
    () => {
      nodeOf(internal).expectEnd(packet(), '10.244.1.5:8080')
      noteRule('Traffic is dropped if only other nodes have endpoints, and rejected if no node has one.')
      nodeOf(internal, [there]).expectEnd(packet(), 'dropped')
      nodeOf(internal, []).expectEnd(packet(), 'rejected')
    },
  )
})
