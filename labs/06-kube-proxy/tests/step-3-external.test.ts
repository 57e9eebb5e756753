import { describe, expect } from 'vitest'
import * as externalModule from '#proxy/external.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { type Packet, walkPacket } from '#testing/simulators/packet-walk.ts'
import {
  CLUSTER_IP,
  config,
  destinations,
  EXT,
  FW,
  frame,
  leadsTo,
  masquerading,
  NODE,
  OUTSIDER,
  packet,
  SVC,
  servicePort,
  TWO,
} from './fixtures.ts'

const { clusterPolicyRules, externalCaptureRules, firewallRules, rejectRules } = withFrozenInputs(externalModule)

const source = 'pkg/proxy/iptables/proxier.go'
const LOAD_BALANCER = '203.0.113.7'
const EXTERNAL = '192.0.2.9'
/** Reachable in every way. */
const everyWayIn = servicePort({ nodePort: 30080, externalIPs: [EXTERNAL], loadBalancerIPs: [LOAD_BALANCER] })
const fromOutside = (destination: string, port: number) => packet({ source: OUTSIDER, destination, port })

describe('capturing traffic from outside', () => {
  const rules = () => frame(masquerading, externalCaptureRules(everyWayIn), leadsTo(EXT, '10.244.1.5'))

  labTest(
    'node port, external IP and load balancer address lead to the same chain',
    {
      scenario:
        'Clients outside connect to the node port of the node, to an external IP and to a load balancer address.',
      rule: 'All traffic from outside enters the chain KUBE-EXT of the Service port.',
      source,
    },
    () => {
      const arrived = { '10.244.1.5:8080': 1000 }
      expect({
        'by the node port': destinations(rules(), fromOutside(NODE, 30080)),
        'by the external IP': destinations(rules(), fromOutside(EXTERNAL, 80)),
        'by the load balancer': destinations(rules(), fromOutside(LOAD_BALANCER, 80)),
      }).toEqual({ 'by the node port': arrived, 'by the external IP': arrived, 'by the load balancer': arrived })
    },
  )

  labTest(
    'no rule applies to other traffic from outside',
    {
      scenario: 'Packets to the node port at the address of another machine, to port 80 of the node, and over UDP.',
      rule: "A node port works only at the node's own addresses. External addresses work only with the Service's port.",
      source,
    },
    () => {
      expect(destinations(rules(), fromOutside('10.244.2.7', 30080))).toEqual({ '10.244.2.7:30080': 1000 })
      expect(destinations(rules(), fromOutside(NODE, 80))).toEqual({ [`${NODE}:80`]: 1000 })
      expect(destinations(rules(), fromOutside(EXTERNAL, 30080))).toEqual({ [`${EXTERNAL}:30080`]: 1000 })
      const udp = { ...fromOutside(NODE, 30080), protocol: 'udp' as const }
      expect(destinations(rules(), udp)).toEqual({ [`${NODE}:30080`]: 1000 })
    },
  )

  labTest(
    'traffic from outside is captured with the protocol of the Service port',
    {
      scenario: 'A Service uses UDP. Clients use its node port and its external IP, over UDP.',
      rule: 'The protocol comes from the Service port. It is not always TCP.',
      source,
    },
    () => {
      const service = servicePort({ ...everyWayIn, protocol: 'UDP' })
      const chain = leadsTo(serviceChain('EXT', service), '10.244.1.5')
      const udpRules = frame(masquerading, externalCaptureRules(service), chain)
      const over = (sent: Packet) => destinations(udpRules, { ...sent, protocol: 'udp' })
      expect({ 'node port': over(fromOutside(NODE, 30080)), 'external IP': over(fromOutside(EXTERNAL, 80)) }).toEqual({
        'node port': { '10.244.1.5:8080': 1000 },
        'external IP': { '10.244.1.5:8080': 1000 },
      })
    },
  )

  labTest(
    'a Service without a node port has no rule for one',
    {
      scenario: 'A Service has an external IP and no node port.',
      rule: 'nodePort 0 means that there is no node port.',
      source,
    },
    () => {
      const nat = externalCaptureRules(servicePort({ externalIPs: [EXTERNAL] })).nat ?? {}
      const count = (chain: string) => nat[chain]?.length ?? 0
      expect({
        'rules in KUBE-NODEPORTS': count('KUBE-NODEPORTS'),
        'rules in KUBE-SERVICES': count('KUBE-SERVICES'),
      }).toEqual({ 'rules in KUBE-NODEPORTS': 0, 'rules in KUBE-SERVICES': 1 })
    },
  )
})

describe('external traffic with the policy Cluster', () => {
  labTest(
    'traffic from outside is masqueraded, then goes to any endpoint',
    {
      scenario: 'The connection of a client outside enters the chain KUBE-EXT. The chosen endpoint is on another node.',
      rule: "The endpoint must reply through this node. So it must see this node's address as the source.",
      source,
    },
    () => {
      const enter = { nat: { 'KUBE-SERVICES': [`-j ${EXT}`] } }
      const rules = frame(masquerading, enter, clusterPolicyRules(everyWayIn), leadsTo(SVC, '10.244.2.7'))
      expect(walkPacket(rules, fromOutside(NODE, 30080))).toMatchObject({
        destination: '10.244.2.7',
        masqueraded: true,
        source: NODE,
      })
    },
  )
})

describe('source ranges', () => {
  const guarded = servicePort({
    nodePort: 30080,
    loadBalancerIPs: [LOAD_BALANCER],
    sourceRanges: ['198.51.100.0/24', '192.0.2.0/25'],
  })
  const rules = (service = guarded) =>
    frame(masquerading, externalCaptureRules(service), firewallRules(service, config), leadsTo(EXT, '10.244.1.5'))
  const from = (source: string) => packet({ source, destination: LOAD_BALANCER })

  labTest(
    'only clients in the source ranges reach the load balancer address',
    {
      scenario:
        'There are two source ranges. Clients in the first, in the second and in none of them connect to the load balancer address.',
      rule: 'KUBE-FW lets clients in the ranges go on. In table filter, packets that still go to the load balancer address are dropped.',
      source,
    },
    () => {
      const expected = {
        'from 198.51.100.7': { '10.244.1.5:8080': 1000 },
        'from 192.0.2.127': { '10.244.1.5:8080': 1000 },
        'from 192.0.2.128': { dropped: 1000 },
        'from 10.244.1.99': { dropped: 1000 },
      }
      const answers = Object.keys(expected).map((client) => [client, destinations(rules(), from(client.slice(5)))])
      expect(Object.fromEntries(answers)).toEqual(expected)
    },
  )

  labTest(
    'source ranges apply only to load balancer addresses',
    {
      scenario: 'A client outside of all ranges uses the node port, and another port of the load balancer address.',
      rule: 'loadBalancerSourceRanges does not restrict node ports, and no rule applies to other ports of the address.',
      source,
    },
    () => {
      expect(destinations(rules(), { ...from('192.0.2.200'), destination: NODE, port: 30080 })).toEqual({
        '10.244.1.5:8080': 1000,
      })
      expect(destinations(rules(), { ...from('192.0.2.200'), port: 81 })).toEqual({ [`${LOAD_BALANCER}:81`]: 1000 })
    },
  )

  labTest(
    'source ranges do not restrict external IPs',
    {
      scenario:
        'A Service has an external IP, a load balancer address and source ranges. A client outside of all ranges uses the external IP.',
      rule: 'loadBalancerSourceRanges is only for the addresses of the load balancer. External IPs lead to KUBE-EXT directly.',
      source,
    },
    () => {
      const service = servicePort({ ...guarded, externalIPs: [EXTERNAL] })
      expect(destinations(rules(service), { ...from('203.0.113.99'), destination: EXTERNAL })).toEqual({
        '10.244.1.5:8080': 1000,
      })
    },
  )

  labTest(
    'the node itself needs an address in one of the source ranges, too',
    {
      scenario:
        'The node has the load balancer address as one of its own, and connects to it, with this address as the source. Its main address is in the first range, in the second, or in none.',
      rule: 'If the address of the node (config.nodeIp) is in any of the ranges, packets from the load balancer address may go on.',
      source,
    },
    () => {
      const behind = (service: typeof guarded) =>
        frame(
          masquerading,
          { nat: { 'KUBE-SERVICES': [`-d ${LOAD_BALANCER}/32 -j ${FW}`] } },
          firewallRules(service, config),
          leadsTo(EXT, '10.244.1.5'),
        )
      const answer = (...sourceRanges: string[]) =>
        destinations(behind(servicePort({ loadBalancerIPs: [LOAD_BALANCER], sourceRanges })), from(LOAD_BALANCER))
      expect({
        'node in the first range': answer('10.244.0.0/24', '192.0.2.0/25'),
        'node in the second range': answer('192.0.2.0/25', '10.244.0.0/24'),
        'node in no range': answer('192.0.2.0/25'),
      }).toEqual({
        'node in the first range': { '10.244.1.5:8080': 1000 },
        'node in the second range': { '10.244.1.5:8080': 1000 },
        'node in no range': { dropped: 1000 },
      })
    },
  )
})

describe('a Service without endpoints', () => {
  const rules = (service = everyWayIn) => frame(masquerading, rejectRules(service))

  labTest(
    'a Service without endpoints rejects connections to all of its addresses',
    {
      scenario:
        'A Service has no endpoint on any node. Clients inside and outside the cluster connect to all of its addresses.',
      rule: 'Reject the connection, so that the client knows at once. Without an answer, it would wait for its timeout.',
      source,
    },
    () => {
      const rejected = { rejected: 1000 }
      expect({
        'a pod, the cluster IP': destinations(rules(), packet()),
        'the node, the cluster IP': destinations(rules(), packet({ from: 'node', source: NODE })),
        'outside, the node port': destinations(rules(), fromOutside(NODE, 30080)),
        'outside, the external IP': destinations(rules(), fromOutside(EXTERNAL, 80)),
        'outside, the load balancer': destinations(rules(), fromOutside(LOAD_BALANCER, 80)),
      }).toEqual({
        'a pod, the cluster IP': rejected,
        'the node, the cluster IP': rejected,
        'outside, the node port': rejected,
        'outside, the external IP': rejected,
        'outside, the load balancer': rejected,
      })
    },
  )

  labTest(
    'a Service without endpoints rejects nothing else',
    {
      scenario: 'The node forwards packets to port 30080 of another machine, and to another port of the cluster IP.',
      rule: "A node port works only at this node's own addresses.",
      source,
    },
    () => {
      expect(destinations(rules(), fromOutside('10.244.0.12', 30080))).toEqual({ '10.244.0.12:30080': 1000 })
      expect(destinations(rules(), packet({ port: 81 }))).toEqual({ [`${CLUSTER_IP}:81`]: 1000 })
    },
  )

  labTest(
    'a UDP Service without endpoints rejects its packets, too',
    {
      scenario: 'A UDP Service has no endpoint on any node. A pod sends it a packet.',
      rule: 'REJECT must work for every protocol. The kernel accepts --reject-with tcp-reset only in rules for TCP, and refuses the whole text otherwise.',
      source,
    },
    () => {
      const udp = rules(servicePort({ ...everyWayIn, protocol: 'UDP' }))
      expect(destinations(udp, packet({ protocol: 'udp' }))).toEqual({ rejected: 1000 })
      expect(destinations(udp, { ...fromOutside(NODE, 30080), protocol: 'udp' })).toEqual({ rejected: 1000 })
    },
  )
})

describe('all rules of a node', () => {
  labTest(
    'traffic from outside is balanced like traffic from pods',
    {
      scenario:
        'A LoadBalancer Service has endpoints on two nodes. Clients use the node port and the load balancer address.',
      rule: 'With externalTrafficPolicy Cluster, the same chain chooses the endpoint.',
      source,
    },
    () => {
      const rules = buildRules([everyWayIn], { [everyWayIn.name]: TWO }, config)
      for (const sent of [fromOutside(NODE, 30080), fromOutside(LOAD_BALANCER, 80)]) {
        expect(destinations(rules, sent)).toEqual({ '10.244.1.5:8080': 500, '10.244.2.7:8080': 500 })
      }
      expect(destinations(buildRules([everyWayIn], {}, config), fromOutside(NODE, 30080))).toEqual({ rejected: 1000 })
    },
  )
})
