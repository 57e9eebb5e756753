import { describe, expect } from 'vitest'
import { buildRules } from '#proxy/given/rules.ts'
import { chooseEndpoints, dropRules, localPolicyRules } from '#proxy/traffic-policy.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { walkPacket } from '#testing/simulators/packet-walk.ts'
import {
  CLUSTER_IP,
  config,
  destinations,
  EXT,
  endpoint,
  frame,
  leadsTo,
  masquerading,
  NODE,
  OUTSIDER,
  packet,
  SVC,
  SVL,
  servicePort,
  TWO,
} from './fixtures.ts'

const source = 'pkg/proxy/iptables/proxier.go'
const topology = 'pkg/proxy/topology.go (CategorizeEndpoints)'
const here = endpoint('10.244.1.5')
const there = endpoint('10.244.2.7')
const external = servicePort({ nodePort: 30080, externalPolicyLocal: true })
const internal = servicePort({ internalPolicyLocal: true })
const fromOutside = packet({ source: OUTSIDER, destination: NODE, port: 30080 })

describe('choosing endpoints', () => {
  labTest(
    'with an external policy Local, a node needs all endpoints, and a list of its own ones',
    {
      scenario: 'externalTrafficPolicy is Local. One endpoint is on this node, and one is on another node.',
      rule: 'Traffic from outside uses the local endpoints. Traffic from pods uses all endpoints.',
      source: topology,
    },
    () => {
      expect(chooseEndpoints(external, TWO)).toEqual({ cluster: TWO, local: [here], reachable: TWO, anywhere: true })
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
      expect(chooseEndpoints(internal, TWO)).toEqual({ cluster: [], local: [here], reachable: [here], anywhere: true })
    },
  )

  labTest(
    'without a Local policy, all endpoints are treated alike',
    {
      scenario: 'Both policies are Cluster.',
      rule: 'Then it makes no difference on which node an endpoint is.',
      source: topology,
    },
    () => {
      expect(chooseEndpoints(servicePort({ nodePort: 30080 }), TWO)).toEqual({
        cluster: TWO,
        local: [],
        reachable: TWO,
        anywhere: true,
      })
    },
  )

  labTest(
    'a node without a ready endpoint uses its terminating one',
    {
      scenario: 'The only endpoint on this node is terminating and still serves. Another node has a ready endpoint.',
      rule: 'Traffic that must stay on this node goes to the terminating endpoint. All other traffic goes to the ready one.',
      source: 'KEP-1669',
    },
    () => {
      const draining = endpoint('10.244.1.5', { ready: false, terminating: true })
      expect(chooseEndpoints(external, [draining, there])).toEqual({
        cluster: [there],
        local: [draining],
        reachable: [draining, there],
        anywhere: true,
      })
    },
  )

  labTest(
    'anywhere says whether any node has an endpoint',
    {
      scenario: 'First, only another node has an endpoint. Then no node has one.',
      rule: 'In the first case traffic is dropped, and in the second it is rejected.',
      source: topology,
    },
    () => {
      expect(chooseEndpoints(internal, [there])).toEqual({ cluster: [], local: [], reachable: [], anywhere: true })
      expect(chooseEndpoints(internal, [])).toMatchObject({ anywhere: false })
      expect(chooseEndpoints(internal, [endpoint('10.244.2.7', { ready: false })])).toMatchObject({ anywhere: false })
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
      expect(chooseEndpoints(external, deepFreeze([here, starting]))).toEqual({
        cluster: [here],
        local: [here],
        reachable: [here],
        anywhere: true,
      })
      expect(chooseEndpoints(external, deepFreeze([starting, there]))).toEqual({
        cluster: [there],
        local: [],
        reachable: [there],
        anywhere: true,
      })
    },
  )
})

describe('external traffic with the policy Local', () => {
  const rules = (hasLocalEndpoints = true) =>
    frame(
      masquerading,
      { nat: { 'KUBE-SERVICES': [`-p tcp -m tcp --dport 30080 -j ${EXT}`] } },
      localPolicyRules(external, config, hasLocalEndpoints),
      leadsTo(SVC, '10.244.2.7'),
      leadsTo(SVL, '10.244.1.5'),
    )

  labTest(
    'traffic from outside goes to an endpoint of this node, which sees the client',
    {
      scenario: 'A client outside connects to the node port.',
      rule: 'Traffic that stays on the node is not masqueraded: the reply comes back through this node anyway.',
      source,
    },
    () => {
      expect(walkPacket(rules(), fromOutside)).toMatchObject({
        destination: '10.244.1.5',
        source: OUTSIDER,
        masqueraded: false,
      })
    },
  )

  labTest(
    'the external policy does not apply to pods',
    {
      scenario: 'A pod connects to the node port.',
      rule: 'Traffic from a pod goes to any endpoint, and is not masqueraded.',
      source,
    },
    () => {
      const walk = walkPacket(rules(), { ...fromOutside, source: '10.244.1.99' })
      expect(walk).toMatchObject({ destination: '10.244.2.7', masqueraded: false })
    },
  )

  labTest(
    'the external policy does not apply to the node itself',
    {
      scenario: 'A process on the node connects to the node port.',
      rule: 'Its traffic goes to any endpoint, and is masqueraded: its source may be an address that other nodes cannot reach.',
      source,
    },
    () => {
      const sent = { ...fromOutside, source: '192.168.7.4', from: 'node' as const }
      const walk = walkPacket(rules(), sent, { nodeAddresses: ['192.168.7.4', NODE] })
      expect(walk).toMatchObject({ destination: '10.244.2.7', masqueraded: true })
    },
  )

  labTest(
    'without an endpoint on this node, traffic from outside keeps its destination',
    {
      scenario: 'There is no endpoint on this node, so the chain KUBE-SVL does not exist.',
      rule: 'No rule may jump to a chain that does not exist. Traffic from pods and from the node itself goes to any endpoint, as before.',
      source,
    },
    () => {
      expect(destinations(rules(false), fromOutside)).toEqual({ [`${NODE}:30080`]: 1000 })
      expect(destinations(rules(false), { ...fromOutside, source: '10.244.1.99' })).toEqual({ '10.244.2.7:8080': 1000 })
      const chains = Object.values(localPolicyRules(external, config, false).nat ?? {})
      expect({ 'jumps to the missing chain': chains.flat().filter((rule) => rule.includes(SVL)) }).toEqual({
        'jumps to the missing chain': [],
      })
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
      const everyWayIn = { ...external, externalIPs: ['192.0.2.9'], loadBalancerIPs: ['203.0.113.7'] }
      const rules = frame(dropRules(everyWayIn))
      expect(destinations(rules, fromOutside)).toEqual({ dropped: 1000 })
      for (const destination of ['192.0.2.9', '203.0.113.7']) {
        expect(destinations(rules, packet({ source: OUTSIDER, destination }))).toEqual({ dropped: 1000 })
      }
      expect(destinations(frame(dropRules(internal)), packet())).toEqual({ dropped: 1000 })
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
      expect(destinations(frame(dropRules(external)), packet())).toEqual({ [`${CLUSTER_IP}:80`]: 1000 })
      const onlyInside = servicePort({ internalPolicyLocal: true, nodePort: 30080 })
      expect(destinations(frame(dropRules(onlyInside)), fromOutside)).toEqual({ [`${NODE}:30080`]: 1000 })
    },
  )
})

describe('all rules of a node', () => {
  const rulesFor = (service: typeof external, endpoints = TWO) =>
    buildRules([service], { [service.name]: endpoints }, config)

  labTest(
    'with an external policy Local, only traffic from outside stays on its node',
    {
      scenario: 'externalTrafficPolicy is Local. One endpoint is on this node, and one is on another node.',
      rule: 'Traffic from outside reaches only the local endpoint. Traffic from pods is balanced over both.',
      source: 'KEP-2086, pkg/proxy/iptables/proxier.go',
    },
    () => {
      expect({
        'from outside, one here and one there': destinations(rulesFor(external), fromOutside),
        'from a pod, one here and one there': destinations(rulesFor(external), packet()),
        'from outside, one there': destinations(rulesFor(external, [there]), fromOutside),
        'from outside, none': destinations(rulesFor(external, []), fromOutside),
      }).toEqual({
        'from outside, one here and one there': { '10.244.1.5:8080': 1000 },
        'from a pod, one here and one there': { '10.244.1.5:8080': 500, '10.244.2.7:8080': 500 },
        'from outside, one there': { dropped: 1000 },
        'from outside, none': { rejected: 1000 },
      })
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
      expect({
        'one here and one there': destinations(rulesFor(internal), packet()),
        'one there': destinations(rulesFor(internal, [there]), packet()),
        none: destinations(rulesFor(internal, []), packet()),
      }).toEqual({
        'one here and one there': { '10.244.1.5:8080': 1000 },
        'one there': { dropped: 1000 },
        none: { rejected: 1000 },
      })
    },
  )
})
