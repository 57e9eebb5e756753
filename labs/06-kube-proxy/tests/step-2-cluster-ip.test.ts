import { describe, expect } from 'vitest'
import { mergeRules } from '#kit/contracts/proxy-rules.ts'
import * as clusterIpModule from '#proxy/cluster-ip.ts'
import { endpointChain } from '#proxy/given/chain-names.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { allWalks, type Packet, walkPacket } from '#testing/simulators/packet-walk.ts'
import { createRandom } from '#testing/simulators/random.ts'
import {
  CLIENT_POD,
  CLUSTER_IP,
  config,
  destinations,
  endpoint,
  frame,
  leadsTo,
  masquerading,
  NODE,
  OUTSIDER,
  packet,
  SEP,
  SVC,
  servicePort,
  THREE,
  TWO,
} from './fixtures.ts'

const { balancingRules, clusterIPRules, endpointRules, masqueradeRules } = withFrozenInputs(clusterIpModule)

const source = 'pkg/proxy/iptables/proxier.go'

describe('capturing the cluster IP', () => {
  const captured = () => frame(masquerading, clusterIPRules(servicePort(), SVC, config), leadsTo(SVC, '10.244.1.5'))

  labTest(
    'traffic for the cluster IP enters the chain of the Service port',
    {
      scenario: 'A pod connects to 10.96.5.1:80. No machine has this address.',
      rule: 'A rule in KUBE-SERVICES matches cluster IP, protocol and port, and jumps to the chain.',
      source,
    },
    () => expect(destinations(captured(), packet())).toEqual({ '10.244.1.5:8080': 1000 }),
  )

  labTest(
    'no rule applies to other traffic',
    {
      scenario: 'Pods connect to another port, over another protocol, and to another address.',
      rule: 'Address, protocol and port must all match.',
      source,
    },
    () => {
      expect(destinations(captured(), packet({ port: 81 }))).toEqual({ [`${CLUSTER_IP}:81`]: 1000 })
      expect(destinations(captured(), packet({ protocol: 'udp' }))).toEqual({ [`${CLUSTER_IP}:80`]: 1000 })
      expect(destinations(captured(), packet({ destination: '10.96.5.2' }))).toEqual({ '10.96.5.2:80': 1000 })
    },
  )

  labTest(
    'the rules match the protocol of the Service port',
    {
      scenario: 'A Service uses UDP, as DNS does. A pod sends packets to it over UDP and over TCP.',
      rule: 'The protocol comes from the Service port. It is not always TCP.',
      source,
    },
    () => {
      const dns = servicePort({ protocol: 'UDP' })
      const only = endpoint('10.244.1.5')
      const toEndpoint = { nat: { [SVC]: [`-j ${endpointChain(dns, only)}`] } }
      const rules = frame(masquerading, clusterIPRules(dns, SVC, config), toEndpoint, endpointRules(dns, only))
      expect({
        'over UDP': destinations(rules, packet({ protocol: 'udp' })),
        'over TCP': destinations(rules, packet()),
      }).toEqual({ 'over UDP': { '10.244.1.5:8080': 1000 }, 'over TCP': { [`${CLUSTER_IP}:80`]: 1000 } })
    },
  )

  labTest(
    'an endpoint sees the address of a pod, and no address from outside the cluster',
    {
      scenario: 'A pod, a process on the node, and a machine outside the cluster connect to the cluster IP.',
      rule: 'Traffic that does not come from a pod is masqueraded, so that the reply comes back through this node.',
      source: `${source} (IfNotLocal)`,
    },
    () => {
      const sourceOf = (sent: Packet) => walkPacket(captured(), sent).source
      expect({
        'from a pod': sourceOf(packet()),
        'from outside': sourceOf(packet({ source: OUTSIDER })),
        'from the node': sourceOf(packet({ source: '192.168.7.4', from: 'node' })),
      }).toEqual({ 'from a pod': CLIENT_POD, 'from outside': NODE, 'from the node': NODE })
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
      for (let count = 1; count <= 16; count++) {
        const endpoints = Array.from({ length: count }, (_, i) => endpoint(`10.244.1.${i + 1}`))
        const rules = balancingRules(servicePort(), SVC, endpoints)
        const ends = endpoints.map((each) => leadsTo(endpointChain(servicePort(), each), each.ip))
        const walks = allWalks(
          frame(masquerading, { nat: { 'KUBE-SERVICES': [`-j ${SVC}`] } }, rules, ...ends),
          packet(),
        )
        const share = (probability: number) => probability.toFixed(4)
        expect(walks.map(({ destination, probability }) => `${destination} ${share(probability)}`).sort()).toEqual(
          endpoints.map(({ ip }) => `${ip} ${share(1 / count)}`).sort(),
        )
      }
    },
  )

  labTest(
    'there is one rule for each endpoint, in the order given',
    {
      scenario: 'A Service has three endpoints.',
      rule: 'Equal endpoints must give equal rules, in the same order. Otherwise they are written again and again.',
      source,
    },
    () => {
      const jumps = balancingRules(servicePort(), SVC, THREE).nat?.[SVC]?.map((rule) => rule.split(' ').at(-1))
      expect(jumps).toEqual(THREE.map(({ ip }) => SEP[ip]))
    },
  )
})

describe('the chain of an endpoint', () => {
  const rules = (extraMatch?: string) => {
    const chain = endpointRules(servicePort(), endpoint('10.244.1.5'), extraMatch)
    return frame(masquerading, { nat: { 'KUBE-SERVICES': [`-j ${SEP['10.244.1.5']}`] } }, chain)
  }

  labTest(
    'DNAT replaces the destination by the address and port of the endpoint',
    {
      scenario: 'A connection to port 80 of the Service enters the chain of the endpoint 10.244.1.5:8080.',
      rule: 'The destination is now 10.244.1.5:8080. The source address stays as it is.',
      source,
    },
    () => {
      const walk = walkPacket(rules(), packet())
      expect(walk).toMatchObject({ destination: '10.244.1.5', port: 8080, masqueraded: false })
    },
  )

  labTest(
    'a pod that is sent to itself is masqueraded',
    {
      scenario: 'The pod 10.244.1.5 connects to its own Service, and is chosen as the endpoint.',
      rule: 'Otherwise the pod would answer itself directly, and the connection would wait for a reply from the cluster IP.',
      source: `${source} (hairpin)`,
    },
    () => {
      const walk = walkPacket(rules(), packet({ source: '10.244.1.5' }))
      expect(walk).toMatchObject({ destination: '10.244.1.5', masqueraded: true, source: NODE })
    },
  )

  labTest(
    'the chain of an endpoint changes only packets of its protocol',
    {
      scenario: 'A UDP packet enters the endpoint chain of a TCP Service.',
      rule: 'The DNAT rule must match the protocol: the kernel accepts a new port only together with a protocol.',
      source,
    },
    () => expect(destinations(rules(), packet({ protocol: 'udp' }))).toEqual({ [`${CLUSTER_IP}:80`]: 1000 }),
  )

  labTest(
    'extraMatch becomes part of the DNAT rule',
    {
      scenario: 'extraMatch is "-m mark --mark 0x7".',
      rule: 'The match belongs into the DNAT rule, and into no other rule.',
      source,
    },
    () => {
      const chain = rules('-m mark --mark 0x7')
      expect({
        'destination with mark 0x7': walkPacket(chain, packet({ mark: 7 })).destination,
        'destination without': walkPacket(chain, packet()).destination,
        'hairpin without is masqueraded': walkPacket(chain, packet({ source: '10.244.1.5' })).masqueraded,
      }).toEqual({
        'destination with mark 0x7': '10.244.1.5',
        'destination without': CLUSTER_IP,
        'hairpin without is masqueraded': true,
      })
    },
  )
})

describe('masquerading', () => {
  const marked = () => frame({ nat: { 'KUBE-SERVICES': ['-s 198.51.100.0/24 -j KUBE-MARK-MASQ'] } }, masqueradeRules())

  labTest(
    'marked packets are masqueraded, and no others',
    {
      scenario: 'One packet went through KUBE-MARK-MASQ, and another one did not.',
      rule: 'KUBE-MARK-MASQ sets the bit 0x4000 of the mark, and KUBE-POSTROUTING masquerades packets that have it.',
      source,
    },
    () => {
      expect(walkPacket(marked(), packet({ source: OUTSIDER }))).toMatchObject({ masqueraded: true, source: NODE })
      expect(walkPacket(marked(), packet())).toMatchObject({ masqueraded: false })
    },
  )

  labTest(
    'masquerading changes only one bit of the mark, and clears it afterwards',
    {
      scenario: 'Packets arrive with the mark 0x1. Another program has set it.',
      rule: 'Only the bit 0x4000 is set and cleared. All other bits stay.',
      source,
    },
    () => {
      expect(walkPacket(marked(), packet({ source: OUTSIDER, mark: 1 }))).toMatchObject({ masqueraded: true, mark: 1 })
      expect(walkPacket(marked(), packet({ mark: 1 }))).toMatchObject({ masqueraded: false, mark: 1 })
    },
  )

  labTest(
    'unmarked packets reach the rules of other programs',
    {
      scenario: 'Behind the jump to KUBE-POSTROUTING, another program has a masquerading rule of its own.',
      rule: 'KUBE-POSTROUTING returns to its caller for packets without the mark. ACCEPT would end the whole table for them.',
      source,
    },
    () => {
      const rules = mergeRules(marked(), { nat: { POSTROUTING: ['-d 192.0.2.0/24 -j MASQUERADE'] } })
      expect(walkPacket(rules, packet({ destination: '192.0.2.9' }))).toMatchObject({ masqueraded: true, source: NODE })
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
        const rules = buildRules(services, endpoints, config)
        for (const service of services) {
          const ready = endpoints[service.name]!.filter((each) => each.ready)
          const protocol = service.protocol === 'TCP' ? 'tcp' : 'udp'
          const sent = packet({ destination: service.clusterIP, port: service.port, protocol })
          const walks = allWalks(rules, sent)
          const line = (ip: string, port: number, share: number) => `${ip}:${port} ${share.toFixed(4)}`
          expect({
            round,
            service: service.name,
            shares: walks.map((walk) => line(walk.destination, walk.port, walk.probability)).sort(),
          }).toEqual({
            round,
            service: service.name,
            shares: ready.map(({ ip, port }) => line(ip, port, 1 / ready.length)).sort(),
          })
        }
        expect(destinations(rules, packet({ destination: '10.244.2.10', port: 80 }))).toEqual({
          '10.244.2.10:80': 1000,
        })
      }
    },
  )

  labTest(
    'two Services with the same endpoint have different chains for it',
    {
      scenario: 'Two Services have the same endpoint.',
      rule: 'The name of an endpoint chain depends on the Service port and the endpoint.',
      source: `${source} (servicePortEndpointChainName)`,
    },
    () => {
      const other = servicePort({ name: 'default/b:http', clusterIP: '10.96.5.2' })
      const both = mergeRules(endpointRules(servicePort(), TWO[0]!), endpointRules(other, TWO[0]!))
      const sizes = Object.values(both.nat).map((rules) => rules.length)
      expect({ 'rules in each chain': sizes }).toEqual({ 'rules in each chain': [2, 2] })
    },
  )
})
