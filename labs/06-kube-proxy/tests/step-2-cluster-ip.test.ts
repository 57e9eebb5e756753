import { describe, expect } from 'vitest'
import { mergeRules } from '#kit/contracts/proxy-rules.ts'
import * as clusterIpModule from '#proxy/cluster-ip.ts'
import { endpointChain } from '#proxy/given/chain-names.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { createRandom } from '#simulators/random.ts'
import { combinations, listsOf } from '#testing/all-inputs.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import {
  config,
  DNS,
  endpoint,
  entering,
  frame,
  leadsTo,
  masquerading,
  OUTSIDER,
  otherConfig,
  packet,
  packetFor,
  SEP,
  SVC,
  SVL,
  servicePort,
  THREE,
  WITH_ALL_SETTINGS,
} from './fixtures.ts'
import { describeService, MASQUERADE_BIT, nodeWith, UNCHANGED } from './packets.ts'

const { balancingRules, clusterIPRules, endpointRules, masqueradeRules } = withFrozenInputs(clusterIpModule)

const source = 'pkg/proxy/iptables/proxier.go'

describe('capturing the cluster IP', () => {
  const captured = (service = servicePort(), chain = SVC, settings = config) =>
    nodeWith(`${describeService(service)}, pods in ${settings.clusterCidr}`, () =>
      frame(masquerading, clusterIPRules(service, chain, settings), leadsTo(chain, '10.244.1.5')),
    )

  labTest(
    'traffic for the cluster IP enters the chain of the Service port',
    {
      scenario: 'A pod connects to 10.96.5.1:80. In this test, the chain leads to 10.244.1.5:8080.',
      rule: 'A packet with the cluster IP, the port and the protocol of the Service enters the chain. A pod keeps its address.',
      source,
    },
    () => {
      captured().expectEnd(packet(), '10.244.1.5:8080')
      noteRule('The traffic enters the chain that the caller names. Here, this is KUBE-SVL-….')
      captured(servicePort(), SVL).expectEnd(packet(), '10.244.1.5:8080')
    },
  )

  labTest(
    'no rule applies to other traffic',
    {
      scenario: 'Clients connect to another port, over another protocol, and to another address.',
      rule: 'Address, protocol and port must all match. Other packets are neither captured nor marked.',
      source,
    },
    () => {
      for (const different of [{ port: 81 }, { protocol: 'udp' }, { destination: '10.96.5.2' }] as const) {
        captured().expectEnd(packet(different), UNCHANGED)
        captured().expectEnd(packet({ ...different, source: OUTSIDER }), UNCHANGED)
      }

      noteRule('Your rules do nothing to a packet for another address, even if another rule leads it into the chain.')
      const node = nodeWith('Another rule leads the packet into the chain', () =>
        frame(masquerading, entering(SVC), clusterIPRules(servicePort(), SVC, config), leadsTo(SVC, '10.244.1.5')),
      )
      node.expectEnd(packet({ source: OUTSIDER, destination: '192.0.2.9' }), '10.244.1.5:8080')
    },
  )

  labTest(
    'the rules match the protocol of the Service port',
    {
      scenario:
        'A Service uses UDP, as DNS does, or SCTP. Clients send packets to it over that protocol, and over TCP.',
      rule: 'Address, port and protocol come from the Service port. The protocol is not always TCP.',
      source,
    },
    () => {
      for (const service of [DNS, servicePort({ protocol: 'SCTP' })]) {
        captured(service).expectEnd(packetFor(service), '10.244.1.5:8080')
        captured(service).expectEnd(packetFor(service, { protocol: 'tcp' }), UNCHANGED)
      }
    },
  )

  labTest(
    'an endpoint sees the address of a pod, and no address from outside the cluster',
    {
      scenario: 'A pod, a process on the node, and a machine outside the cluster connect to the cluster IP.',
      rule: 'An endpoint sees the address of a pod (config.clusterCidr). The replies to all other clients come back through this node.',
      source: `${source} (IfNotLocal)`,
    },
    () => {
      const node = captured()
      node.expectEnd(packet({ source: '10.244.200.9' }), '10.244.1.5:8080')
      node.expectEnd(packet({ source: OUTSIDER }), '10.244.1.5:8080, masqueraded')
      node.expectEnd(packet({ source: '192.168.7.4', from: 'node' }), '10.244.1.5:8080, masqueraded', {
        nodeAddresses: ['192.168.7.4'],
      })
      captured(servicePort(), SVL).expectEnd(packet({ source: OUTSIDER }), '10.244.1.5:8080, masqueraded')
      for (const service of [DNS, servicePort({ protocol: 'SCTP' })]) {
        captured(service).expectEnd(packetFor(service, { source: OUTSIDER }), '10.244.1.5:8080, masqueraded')
      }
      const other = captured(servicePort(), SVC, otherConfig)
      other.expectEnd(packet({ source: '172.20.1.9' }), '10.244.1.5:8080')
      other.expectEnd(packet(), '10.244.1.5:8080, masqueraded')
      const narrow = captured(servicePort(), SVC, { clusterCidr: '10.244.1.0/25' })
      narrow.expectEnd(packet({ source: '10.244.1.127' }), '10.244.1.5:8080')
      narrow.expectEnd(packet({ source: '10.244.1.128' }), '10.244.1.5:8080, masqueraded')
    },
  )
})

describe('balancing connections', () => {
  labTest(
    'each endpoint gets the same share of the connections',
    {
      scenario: 'A Service has 1, 2, 3, … 16 endpoints.',
      rule: 'With n endpoints, each gets 1/n of the connections, and no connection gets past the last rule.',
      source: `${source} (writeServiceToEndpointRules)`,
    },
    () => {
      const expectEqualShares = (count: number, service = servicePort(), chain = SVC) => {
        const endpoints = Array.from({ length: count }, (_, i) => endpoint(`10.244.1.${i + 1}`))
        const ends = endpoints.map((each) => leadsTo(endpointChain(service, each), each.ip))
        const node = nodeWith(`${describeService(service)}, endpoints: ${count}, chain: ${chain}`, () =>
          frame(entering(chain), balancingRules(service, chain, endpoints), ...ends),
        )
        node.expectEnd(
          packetFor(service),
          endpoints.map(({ ip }) => `${ip}:8080`),
        )
      }
      for (let count = 1; count <= 16; count++) expectEqualShares(count)
      noteRule('The rules are in the chain that the caller names, and apply to all packets that enter it.')
      expectEqualShares(2, DNS, SVL)
      const ends = THREE.map(({ ip }) => leadsTo(SEP[ip]!, ip))
      const node = nodeWith('Three endpoints', () =>
        frame(entering(SVC), balancingRules(servicePort(), SVC, THREE), ...ends),
      )
      node.expectEnd(
        packet({ source: OUTSIDER, destination: '192.0.2.9', port: 30080 }),
        THREE.map(({ ip }) => `${ip}:8080`),
      )
    },
  )

  labTest(
    'a connection passes the chain of its endpoint',
    {
      scenario: 'A Service has three terminating endpoints. In this test, their chains lead to port 9000.',
      rule: "Each endpoint that the caller passes gets its share, and the endpoint's own chain decides what happens then.",
      source,
    },
    () => {
      const endpoints = THREE.map(({ ip }) => endpoint(ip, { ready: false, terminating: true }))
      const ends = endpoints.map(({ ip }) => leadsTo(SEP[ip]!, ip, 9000))
      const node = nodeWith('Three terminating endpoints', () =>
        frame(entering(SVC), balancingRules(servicePort(), SVC, endpoints), ...ends),
      )
      node.expectEnd(
        packet(),
        endpoints.map(({ ip }) => `${ip}:9000`),
      )
    },
  )
})

describe('the chain of an endpoint', () => {
  const chainOf = (service = servicePort(), target = endpoint('10.244.1.5'), extraMatch?: string) =>
    nodeWith(`${describeService(service)}, endpoint ${target.ip}:${target.port}`, () =>
      frame(masquerading, entering(endpointChain(service, target)), endpointRules(service, target, extraMatch)),
    )

  labTest(
    'DNAT replaces the destination by the address and port of the endpoint',
    {
      scenario: 'A connection to port 80 of the Service enters the chain of an endpoint.',
      rule: 'The new destination is the address and the port of the endpoint. The source address stays as it is.',
      source,
    },
    () => {
      chainOf().expectEnd(packet(), '10.244.1.5:8080')
      chainOf().expectEnd(packet({ source: '10.244.1.4' }), '10.244.1.5:8080')
      chainOf(servicePort(), endpoint('10.244.2.7', { port: 9090 })).expectEnd(packet(), '10.244.2.7:9090')
      noteRule('The chain sends every packet of its protocol to the endpoint, also one that came to a node port.')
      chainOf().expectEnd(packet({ source: OUTSIDER, destination: '192.0.2.9', port: 30080 }), '10.244.1.5:8080')
    },
  )

  labTest(
    'a pod can reach itself through its Service',
    {
      scenario: 'A pod connects to its own Service, and is chosen as the endpoint.',
      rule: 'An endpoint never gets a packet from its own address: it would reply without the node, and the connection would not open.',
      source: `${source} (hairpin)`,
    },
    () => {
      chainOf().expectEnd(packet({ source: '10.244.1.5' }), '10.244.1.5:8080, masqueraded')
      chainOf(DNS, endpoint('10.244.2.7')).expectEnd(
        packetFor(DNS, { source: '10.244.2.7' }),
        '10.244.2.7:8080, masqueraded',
      )
    },
  )

  labTest(
    'the chain of an endpoint changes only packets of its protocol',
    {
      scenario: 'Packets of several protocols enter the chain of an endpoint.',
      rule: 'Packets with the protocol of the Service port get a new destination, and all others keep theirs.',
      source,
    },
    () => {
      chainOf().expectEnd(packet({ protocol: 'udp' }), UNCHANGED)
      for (const service of [DNS, servicePort({ protocol: 'SCTP' })]) {
        chainOf(service).expectEnd(packetFor(service), '10.244.1.5:8080')
        chainOf(service).expectEnd(packetFor(service, { protocol: 'tcp' }), UNCHANGED)
      }
    },
  )

  labTest(
    'extraMatch becomes part of the DNAT rule',
    {
      scenario: 'extraMatch is "-m mark --mark 0x7/0xf".',
      rule: 'The match is added to the DNAT rule, and to no other rule.',
      source,
    },
    () => {
      for (const service of [servicePort(), DNS, WITH_ALL_SETTINGS]) {
        const node = chainOf(service, endpoint('10.244.1.5'), '-m mark --mark 0x7/0xf')
        const sent = packetFor(service)
        node.expectEnd({ ...sent, mark: 7 }, '10.244.1.5:8080')
        node.expectEnd(sent, UNCHANGED)
        node.expectEnd({ ...sent, mark: 7, protocol: service === DNS ? 'tcp' : 'udp' }, UNCHANGED)
        node.expectEnd({ ...sent, mark: 7, source: '10.244.1.5' }, '10.244.1.5:8080, masqueraded')
        node.expectEnd({ ...sent, source: '10.244.1.5' }, `${sent.destination}:${sent.port}, masqueraded`)
      }
    },
  )
})

describe('masquerading', () => {
  /** In this test, packets from outside go through KUBE-MARK-MASQ. */
  const marking = { nat: { 'KUBE-SERVICES': [`-s ${OUTSIDER} -j KUBE-MARK-MASQ`] } }
  const node = () => nodeWith(`Packets from ${OUTSIDER} are marked`, () => frame(marking, masqueradeRules()))
  const hex = (mark: number) => `0x${mark.toString(16)}`

  labTest(
    'marked packets are masqueraded, and no others',
    {
      scenario: 'One packet went through KUBE-MARK-MASQ, and another one did not.',
      rule: 'KUBE-MARK-MASQ sets the bit 0x4000 of the mark, and KUBE-POSTROUTING masquerades packets that have it.',
      source,
    },
    () => {
      for (const kind of combinations({ from: ['network', 'node'], protocol: ['tcp', 'udp', 'sctp'] })) {
        expect(node().walks(packet({ ...kind, source: OUTSIDER }))).toMatchObject([{ masqueraded: true }])
        node().expectEnd(packet(kind), UNCHANGED)
      }
    },
  )

  labTest(
    'masquerading changes only one bit of the mark, and clears it afterwards',
    {
      scenario: 'Packets arrive with a mark. Other programs have set some of its bits.',
      rule: 'KUBE-MARK-MASQ sets the bit 0x4000, also if it is set already: a packet may come here twice. All other bits stay.',
      source,
    },
    () => {
      const marks = [0x1, 0x4001, 0xffff_bfff]
      const onlyMarking = nodeWith('Only KUBE-MARK-MASQ', () =>
        frame(marking, { nat: { 'KUBE-MARK-MASQ': masqueradeRules().nat?.['KUBE-MARK-MASQ'] ?? [] } }),
      )
      for (const mark of marks) {
        const [walk] = onlyMarking.walks(packet({ source: OUTSIDER, mark }))
        expect(hex(walk!.mark), 'the mark afterwards').toBe(hex((mark | MASQUERADE_BIT) >>> 0))
      }

      noteRule(
        'KUBE-POSTROUTING masquerades a packet only if it has the bit 0x4000, and clears this bit. All other bits stay.',
      )
      const onlyPostrouting = nodeWith('Only KUBE-POSTROUTING', () => frame(masqueradeRules()))
      for (const mark of [...marks, 0xffff_ffff]) {
        const [walk] = onlyPostrouting.walks(packet({ mark }))
        expect({ masqueraded: walk!.masqueraded, mark: hex(walk!.mark) }).toEqual({
          masqueraded: (mark & MASQUERADE_BIT) !== 0,
          mark: hex((mark & ~MASQUERADE_BIT) >>> 0),
        })
      }
    },
  )

  labTest(
    'unmarked packets reach the rules of other programs',
    {
      scenario: 'Behind the jump to KUBE-POSTROUTING, another program has a masquerading rule of its own.',
      rule: 'A packet without the bit stays as it is, and the rules of other programs still see it.',
      source,
    },
    () => {
      const later = { nat: { POSTROUTING: ['-d 192.0.2.0/24 -j MASQUERADE'] } }
      nodeWith('The later rule masquerades packets to 192.0.2.0/24', () => mergeRules(node().rules, later)).expectEnd(
        packet({ destination: '192.0.2.9' }),
        '192.0.2.9:80, masqueraded',
      )

      noteRule('KUBE-MARK-MASQ only marks. The packet comes back, and the next rule applies to it.')
      const marked = nodeWith('After KUBE-MARK-MASQ, a rule leads to 10.244.1.5:8080', () =>
        frame(marking, leadsTo('KUBE-SERVICES', '10.244.1.5'), masqueradeRules()),
      )
      marked.expectEnd(packet({ source: OUTSIDER }), '10.244.1.5:8080, masqueraded')
    },
  )
})

describe('all rules of a node', () => {
  labTest(
    'each Service port reaches all of its endpoints, and no others',
    {
      scenario:
        'Random Services with random endpoints. Some Services have the same address and port, but another protocol.',
      rule: 'A connection to a cluster IP reaches the ready endpoints of that Service port, each with the same probability.',
      source,
    },
    (context) => {
      const random = createRandom(6202)
      context.seed(random.seed)
      for (let round = 0; round < 25; round++) {
        const services = Array.from({ length: 1 + random.below(6) }, (_, i) =>
          servicePort({
            name: `default/s${i}:p`,
            clusterIP: `10.96.5.${1 + random.below(3)}`,
            port: 80 + i,
            protocol: random.pick(['TCP', 'UDP']),
          }),
        )
        const endpoints = Object.fromEntries(
          services.map(({ name }) => [
            name,
            Array.from({ length: 1 + random.below(5) }, (_, i) =>
              endpoint(`10.244.${1 + random.below(2)}.${10 + i}`, {
                port: 8000 + random.below(3),
                ready: i === 0 || random.chance(0.6),
              }),
            ),
          ]),
        )
        const node = nodeWith(`${services.length} Service ports`, () => buildRules(services, endpoints, config))
        for (const service of services) {
          const ready = endpoints[service.name]!.filter((each) => each.ready)
          node.expectEnd(
            packetFor(service),
            ready.map(({ ip, port }) => `${ip}:${port}`),
          )
        }
        node.expectEnd(packet({ destination: '10.244.2.10' }), UNCHANGED)
      }
    },
  )
})

labTest(
  'the rules for a cluster IP are right for each kind of packet',
  {
    scenario:
      'Pods and other clients send packets to any address and port. In this test, the chain leads to 10.244.1.5:8080.',
    rule: 'Only a packet with the address, the port and the protocol of the Service is captured, and marked unless a pod has sent it.',
    source,
  },
  () => {
    for (const { service, isLedIn } of combinations({
      isLedIn: [false, true],
      service: [servicePort(), DNS, WITH_ALL_SETTINGS],
    })) {
      const node = nodeWith(
        describeService(service) + (isLedIn ? '. A later rule leads all packets into the chain' : ''),
        () =>
          frame(
            masquerading,
            clusterIPRules(service, SVC, config),
            isLedIn ? entering(SVC) : {},
            leadsTo(SVC, '10.244.1.5'),
          ),
      )
      const right = packetFor(service)
      for (const sent of combinations({
        source: [right.source, '10.245.0.1'],
        destination: [right.destination, '10.96.5.2', ...service.externalIPs, ...service.loadBalancerIPs],
        protocol: ['tcp', 'udp', 'sctp'],
        port: [right.port, 8080],
      })) {
        const isForService =
          sent.destination === right.destination && sent.port === right.port && sent.protocol === right.protocol
        const arrival =
          isForService && sent.source !== right.source ? '10.244.1.5:8080, masqueraded' : '10.244.1.5:8080'
        node.expectEnd(sent, isForService || isLedIn ? arrival : UNCHANGED)
      }
    }
  },
)

labTest(
  'each endpoint gets its share, whatever kind of endpoint the others are',
  {
    scenario:
      'Endpoints are on this node or another one, ready or terminating. Two of them differ only in their ports.',
    rule: 'All endpoints get equal shares, whichever address the client has used. Only a packet from the endpoint itself is masqueraded.',
    source,
  },
  () => {
    const kinds = [
      endpoint('10.244.1.5'),
      endpoint('10.244.1.5', { port: 80 }),
      endpoint('10.244.2.7', { ready: false, terminating: true }),
    ]
    for (const { service, endpoints } of combinations({
      service: [servicePort({ nodePort: 30080 }), WITH_ALL_SETTINGS],
      endpoints: listsOf(kinds, 3).filter((list) => new Set(list).size === list.length),
    })) {
      const about = endpoints.map(({ ip, port, ready }) => `${ip}:${port}${ready ? '' : ' (terminating)'}`)
      const node = nodeWith(`${describeService(service)}. Endpoints ${about.join(', ')}`, () =>
        frame(
          masquerading,
          entering(SVC),
          balancingRules(service, SVC, endpoints),
          ...endpoints.map((each) => endpointRules(service, each)),
        ),
      )
      for (const { client, to } of combinations({
        client: [OUTSIDER, '10.244.1.5', '10.244.2.7'],
        to: [{}, { destination: '192.0.2.9', port: 30080 }],
      })) {
        node.expectEnd(
          packetFor(service, { source: client, ...to }),
          endpoints.map(({ ip, port }) => `${ip}:${port}${ip === client ? ', masqueraded' : ''}`),
        )
      }
    }
  },
)
