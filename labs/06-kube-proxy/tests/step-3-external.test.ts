import { describe } from 'vitest'
import type { ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
import * as externalModule from '#proxy/external.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { combinations } from '#testing/all-inputs.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import {
  CLIENT_POD,
  config,
  DNS,
  entering,
  frame,
  leadsTo,
  masquerading,
  NODE,
  OUTSIDER,
  packet,
  packetFor,
  servicePort,
  TWO,
  WITH_ALL_SETTINGS,
} from './fixtures.ts'
import { describeService, nodeWith, onlyIn, UNCHANGED } from './packets.ts'

const { clusterPolicyRules, externalCaptureRules, firewallRules, rejectRules } = withFrozenInputs(externalModule)

const source = 'pkg/proxy/iptables/proxier.go'
const LOAD_BALANCER = '203.0.113.7'
const EXTERNAL = '192.0.2.9'
const ARRIVES = '10.244.1.5:8080'
/** Reachable in every way. */
const everyWayIn = servicePort({ nodePort: 30080, externalIPs: [EXTERNAL], loadBalancerIPs: [LOAD_BALANCER] })
const SERVICES = [
  everyWayIn,
  servicePort({ externalIPs: [EXTERNAL, '192.0.2.10'] }),
  servicePort({ loadBalancerIPs: [LOAD_BALANCER, '203.0.113.8'] }),
  servicePort({ ...DNS, nodePort: 30053, externalIPs: [EXTERNAL], loadBalancerIPs: [LOAD_BALANCER] }),
  servicePort({ ...WITH_ALL_SETTINGS, sourceRanges: [] }),
]
const fromOutside = (destination: string, port: number) => packet({ source: OUTSIDER, destination, port })

/** A packet from outside to each address of the Service port, but the cluster IP. */
function packetsFromOutside(service: ServicePortInfo) {
  const { externalIPs, loadBalancerIPs, nodePort } = service
  const toAddresses = [...externalIPs, ...loadBalancerIPs].map((destination) => ({ destination }))
  const toNode = nodePort === 0 ? [] : [{ destination: NODE, port: nodePort }]
  return [...toAddresses, ...toNode].map((to) => packetFor(service, { source: OUTSIDER, ...to }))
}

describe('capturing traffic from outside', () => {
  /** KUBE-EXT leads to 10.244.1.5, and KUBE-FW to 10.244.9.9. */
  const captured = (service = everyWayIn) =>
    nodeWith(service, () =>
      frame(
        masquerading,
        externalCaptureRules(service),
        leadsTo(serviceChain('EXT', service), '10.244.1.5'),
        leadsTo(serviceChain('FW', service), '10.244.9.9'),
      ),
    )

  labTest(
    'node port, external IP and load balancer address lead to the same chain',
    {
      scenario:
        'Clients outside connect to node ports, external IPs and load balancer addresses. In this test, KUBE-EXT leads to 10.244.1.5:8080.',
      rule: "Traffic to each of these addresses enters the chain KUBE-EXT, if it has the Service port's protocol. The capturing rules do not mark it.",
      source,
    },
    () => {
      for (const service of SERVICES) {
        const node = captured(service)
        for (const sent of packetsFromOutside(service)) node.expectEnd(sent, ARRIVES)
      }
    },
  )

  labTest(
    'no rule applies to other traffic from outside',
    {
      scenario: 'Packets go to other addresses or ports than those of the Service, or use another protocol.',
      rule: "A node port works only at the node's own addresses. External addresses work only with the Service's port.",
      source,
    },
    () => {
      const node = captured()
      node.expectEnd(fromOutside('10.244.2.7', 30080), UNCHANGED)
      node.expectEnd(fromOutside(NODE, 80), UNCHANGED)
      node.expectEnd(fromOutside(EXTERNAL, 30080), UNCHANGED)
      node.expectEnd(fromOutside(LOAD_BALANCER, 30080), UNCHANGED)
      noteRule('The rules match only the protocol of the Service port.')
      for (const sent of packetsFromOutside(everyWayIn)) node.expectEnd({ ...sent, protocol: 'udp' }, UNCHANGED)
      noteRule('The cluster IP is no external address. Step 6.2 captures its traffic.')
      node.expectEnd(packet(), UNCHANGED)
      noteRule('The port for health checks is not the node port. kube-proxy itself answers there.')
      const healthCheck = { destination: NODE, port: WITH_ALL_SETTINGS.healthCheckNodePort }
      captured(servicePort({ ...WITH_ALL_SETTINGS, protocol: 'TCP' })).expectEnd(packet(healthCheck), UNCHANGED)
      noteRule('nodePort 0 means that there is no node port, and no rule for it.')
      captured(servicePort({ externalIPs: [EXTERNAL] })).expectEnd(fromOutside(NODE, 0), UNCHANGED)
    },
  )

  labTest(
    'only load balancer addresses lead to the chain with the source ranges',
    {
      scenario:
        'A Service has source ranges. In this test, KUBE-FW leads to 10.244.9.9:8080, and KUBE-EXT to 10.244.1.5:8080.',
      rule: 'If isFirewalled(service), each load balancer address leads to KUBE-FW. External IPs and the node port still lead to KUBE-EXT.',
      source,
    },
    () => {
      for (const open of SERVICES) {
        const service = servicePort({ ...open, sourceRanges: ['192.0.2.0/25'] })
        const node = captured(service)
        for (const sent of packetsFromOutside(service)) {
          node.expectEnd(sent, service.loadBalancerIPs.includes(sent.destination) ? '10.244.9.9:8080' : ARRIVES)
        }
      }
    },
  )
})

describe('external traffic with the policy Cluster', () => {
  labTest(
    'a client outside gets the replies of an endpoint on any node',
    {
      scenario: 'The connection of a client outside enters the chain KUBE-EXT. The chosen endpoint is on another node.',
      rule: 'KUBE-SVC chooses the endpoint, and its replies come back through this node.',
      source,
    },
    () => {
      for (const each of SERVICES) {
        const service = servicePort({ ...each, externalPolicyLocal: false, healthCheckNodePort: 0 })
        const anyEndpoint = leadsTo(serviceChain('SVC', service), '10.244.2.7')
        const node = nodeWith(service, () =>
          frame(masquerading, entering(serviceChain('EXT', service)), clusterPolicyRules(service), anyEndpoint),
        )
        for (const sent of packetsFromOutside(service)) node.expectEnd(sent, '10.244.2.7:8080, masqueraded')
      }
    },
  )
})

describe('source ranges', () => {
  const RANGES = ['198.51.100.0/24', '192.0.2.0/25']
  const loadBalancerIPs = [LOAD_BALANCER, '203.0.113.8']
  /** Packets to the load balancer's addresses and port enter KUBE-FW, and KUBE-EXT leads to 10.244.1.5. */
  function guarded(sourceRanges = RANGES, plain = servicePort(), settings: ProxyConfig = config) {
    const service = servicePort({ ...plain, loadBalancerIPs, sourceRanges })
    const toPort = `-p ${service.protocol} --dport ${service.port}`
    const captured = loadBalancerIPs.map((ip) => `-d ${ip} ${toPort} -j ${serviceChain('FW', service)}`)
    return nodeWith(`${describeService(service)}, nodeIp ${settings.nodeIp}`, () => {
      const rules = firewallRules(service, settings)
      const allowed = leadsTo(serviceChain('EXT', service), '10.244.1.5')
      return frame(
        masquerading,
        { nat: { 'KUBE-SERVICES': captured } },
        { ...rules, ...onlyIn('KUBE-PROXY-FIREWALL', rules) },
        allowed,
      )
    })
  }
  const from = (source: string, destination = LOAD_BALANCER) => packet({ source, destination })

  labTest(
    'only clients in the source ranges reach the load balancer address',
    {
      scenario:
        'There are two source ranges. Clients in the first, in the second and in none of them connect to the load balancer address.',
      rule: 'Only clients in the source ranges may use the addresses of the load balancer.',
      source,
    },
    () => {
      for (const service of [servicePort(), DNS, WITH_ALL_SETTINGS]) {
        const node = guarded(RANGES, service)
        for (const destination of loadBalancerIPs) {
          noteRule('A client in any of the ranges reaches KUBE-EXT, at each address of the load balancer.')
          for (const source of [OUTSIDER, '192.0.2.127'])
            node.expectEnd(packetFor(service, { source, destination }), ARRIVES)
          noteRule('The packets of a client in none of the ranges are dropped, at each address of the load balancer.')
          for (const source of ['192.0.2.128', CLIENT_POD, NODE])
            node.expectEnd(packetFor(service, { source, destination }), 'dropped')
        }
      }
    },
  )

  labTest(
    'source ranges apply only to load balancer addresses, and only with the port and protocol of the Service',
    {
      scenario: 'A client outside of all ranges uses the node port, an external IP, another port, or another protocol.',
      rule: "The ranges apply only to a load balancer address, with the Service's port and protocol.",
      source,
    },
    () => {
      const node = guarded(RANGES, everyWayIn)
      for (const different of [
        { destination: NODE, port: 30080 },
        { destination: EXTERNAL },
        { port: 81 },
        { protocol: 'udp' },
      ] as const) {
        node.expectEnd({ ...from('192.0.2.200'), ...different }, UNCHANGED)
      }
    },
  )

  labTest(
    'the node itself needs an address in one of the source ranges, too',
    {
      scenario:
        'The node has a load balancer address as one of its own, and connects to it, with this address as the source.',
      rule: 'Packets from each load balancer address may go on only if config.nodeIp is in any of the ranges.',
      source,
    },
    () => {
      const withNode = ['10.244.0.0/24', '192.0.2.0/25']
      const ofNode = { nodeAddresses: [NODE, ...loadBalancerIPs] }
      const toItself = (address: string) => ({ ...from(address, address), from: 'node' }) as const
      for (const sent of loadBalancerIPs.map(toItself)) {
        guarded(withNode).expectEnd(sent, ARRIVES, ofNode)
        guarded(withNode.toReversed()).expectEnd(sent, ARRIVES, ofNode)
        guarded(['192.0.2.0/25']).expectEnd(sent, 'dropped', ofNode)
      }
      noteRule('If config has no nodeIp, the node is in no range.')
      const withoutNodeIp = guarded(withNode, servicePort(), { clusterCidr: config.clusterCidr })
      withoutNodeIp.expectEnd(toItself(LOAD_BALANCER), 'dropped', ofNode)
      noteRule('That the node is in a range does not let other clients pass.')
      guarded(withNode).expectEnd(from(OUTSIDER), 'dropped')
    },
  )
})

describe('a Service without endpoints', () => {
  labTest(
    'a Service without endpoints rejects connections to all of its addresses',
    {
      scenario:
        'A Service has no endpoint on any node. Clients inside and outside the cluster connect to all of its addresses.',
      rule: 'Reject the connection, so that the client knows at once. Without an answer, it would wait for its timeout.',
      source,
    },
    () => {
      for (const service of SERVICES) {
        const nodeOf = (chain: string) => nodeWith(service, () => frame(onlyIn(chain, rejectRules(service))))
        noteRule(
          'A rule in KUBE-SERVICES of table filter rejects packets to the cluster IP, whatever the protocol of the Service port.',
        )
        nodeOf('KUBE-SERVICES').expectEnd(packetFor(service), 'rejected')
        nodeOf('KUBE-SERVICES').expectEnd(packetFor(service, { from: 'node', source: NODE }), 'rejected')
        noteRule('Rules in KUBE-EXTERNAL-SERVICES of table filter reject packets to all externalDestinations.')
        const node = nodeOf('KUBE-EXTERNAL-SERVICES')
        for (const sent of packetsFromOutside(service)) node.expectEnd(sent, 'rejected')
      }
    },
  )

  labTest(
    'a Service without endpoints rejects nothing else',
    {
      scenario:
        'Packets go to port 30080 of another machine, or to other addresses, ports or protocols than those of the Service.',
      rule: "A node port works only at this node's own addresses.",
      source,
    },
    () => {
      const node = nodeWith(everyWayIn, () => frame(masquerading, rejectRules(everyWayIn)))
      node.expectEnd(fromOutside('10.244.0.12', 30080), UNCHANGED)
      noteRule('Reject only packets with an address, the port and the protocol of the Service port.')
      node.expectEnd(packet({ destination: '10.96.5.2' }), UNCHANGED)
      for (const sent of [packet(), ...packetsFromOutside(everyWayIn)]) {
        node.expectEnd({ ...sent, port: 81 }, UNCHANGED)
        node.expectEnd({ ...sent, protocol: 'udp' }, UNCHANGED)
      }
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
      const node = nodeWith(everyWayIn, () => buildRules([everyWayIn], { [everyWayIn.name]: TWO }, config))
      const both = TWO.map(({ ip }) => `${ip}:8080, masqueraded`)
      for (const sent of packetsFromOutside(everyWayIn)) node.expectEnd(sent, both)
    },
  )
})

labTest(
  'each combination of node port, addresses and source ranges lets the right packets in',
  {
    scenario:
      'A UDP Service is reachable in some of the three ways. In this test, KUBE-EXT leads to 10.244.1.5:8080. The node is in the range 10.244.0.0/24.',
    rule: 'Each address of the Service leads to KUBE-EXT, for every client. Only the load balancer drops clients that are in none of its ranges.',
    source,
  },
  () => {
    const ways = combinations({
      nodePort: [0, 30053],
      externalIPs: [[], [EXTERNAL]],
      loadBalancerIPs: [[], [LOAD_BALANCER]],
      sourceRanges: [[], [`${OUTSIDER}/32`, '10.244.0.0/24']],
    })
    for (const service of ways.map((way) => servicePort({ ...DNS, ...way }))) {
      const isGuarded = externalModule.isFirewalled(service)
      const node = nodeWith(service, () =>
        frame(
          masquerading,
          externalCaptureRules(service),
          isGuarded ? firewallRules(service, config) : {},
          leadsTo(serviceChain('EXT', service), '10.244.1.5'),
        ),
      )
      const open = packetsFromOutside(service)
      for (const to of combinations({ destination: [NODE, EXTERNAL, LOAD_BALANCER], port: [53, 30053] })) {
        const isOpen = open.some(({ destination, port }) => destination === to.destination && port === to.port)
        node.expectEnd(packet({ ...to, source: OUTSIDER, protocol: 'tcp' }), UNCHANGED)
        node.expectEnd(packetFor(service, { ...to, source: OUTSIDER }), isOpen ? ARRIVES : UNCHANGED)
        if (!isOpen) continue
        for (const stranger of ['198.51.100.8', CLIENT_POD, EXTERNAL]) {
          node.expectEnd(
            packetFor(service, { ...to, source: stranger }),
            isGuarded && to.destination === LOAD_BALANCER ? 'dropped' : ARRIVES,
          )
        }
      }
    }
  },
)

labTest(
  'the rules of one Service do not decide about the packets of another one',
  {
    scenario:
      'Two Services have node ports, and share the address of a load balancer. Each admits one client. In this test, KUBE-EXT leads to 10.244.1.5, with the port of its Service.',
    rule: 'All Services share KUBE-SERVICES, KUBE-NODEPORTS and KUBE-PROXY-FIREWALL. A packet for another Service must reach the later rules there.',
    source,
  },
  () => {
    const clients = [OUTSIDER, '192.0.2.200']
    const services = clients.map((client, index) =>
      servicePort({
        ...everyWayIn,
        name: `default/s${index}:http`,
        port: 80 + index,
        nodePort: 30080 + index,
        sourceRanges: [`${client}/32`],
      }),
    )
    const rulesOf = (service: ServicePortInfo) => [
      externalCaptureRules(service),
      firewallRules(service, config),
      leadsTo(serviceChain('EXT', service), '10.244.1.5', service.port),
    ]
    const about = services.map(({ port, sourceRanges }) => `Port ${port} admits ${sourceRanges}`).join('. ')
    const node = nodeWith(about, () => frame(masquerading, ...services.flatMap(rulesOf)))
    for (const { service, client } of combinations({ service: services, client: clients })) {
      for (const sent of packetsFromOutside(service)) {
        const isRefused = sent.destination === LOAD_BALANCER && !service.sourceRanges.includes(`${client}/32`)
        node.expectEnd({ ...sent, source: client }, isRefused ? 'dropped' : `10.244.1.5:${service.port}`)
      }
    }
  },
)
