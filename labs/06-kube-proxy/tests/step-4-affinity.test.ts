import { describe, expect } from 'vitest'
import * as affinityModule from '#proxy/affinity.ts'
import { endpointChain } from '#proxy/given/chain-names.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { type RecentClients, walkPacket } from '#simulators/packet-walk.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
import {
  CLIENT_POD,
  config,
  DNS,
  endpoint,
  entering,
  frame,
  leadsTo,
  NODE,
  OUTSIDER,
  packet,
  packetFor,
  SEP,
  SVC,
  SVL,
  servicePort,
  THREE,
  TWO,
  WITH_ALL_SETTINGS,
} from './fixtures.ts'
import { describeService, nodeWith, UNCHANGED } from './packets.ts'

const { affinityRules, rememberClient } = withFrozenInputs(affinityModule)

const source = 'pkg/proxy/iptables/proxier.go (writeServiceToEndpointRules)'
const sticky = servicePort({ affinitySeconds: 600 })
const first = SEP['10.244.1.5']!
const second = SEP['10.244.2.7']!

describe('remembering a client', () => {
  labTest(
    'the match writes the client into the list',
    {
      scenario: 'A client is sent to an endpoint for the first time. The DNAT rule of the endpoint contains the match.',
      rule: "The match matches every packet. Afterwards the client's address is in the list that the caller names.",
      source,
    },
    () => {
      for (const list of [first, second]) {
        const recent: RecentClients = new Map()
        const rule = () => `-p udp ${rememberClient(list)} -j DNAT --to-destination 10.244.1.5:8080`
        const { rules } = nodeWith(`The list ${list}`, () => frame({ nat: { 'KUBE-SERVICES': [rule()] } }))
        const walk = walkPacket(rules, packet({ protocol: 'udp' }), { recent, nowSeconds: 100 })
        expect(walk).toMatchObject({ destination: '10.244.1.5', port: 8080 })
        expect(recent).toEqual(new Map([[list, new Map([[CLIENT_POD, 100]])]]))
      }
    },
  )
})

describe('sending a known client back', () => {
  /** The chain has only the affinity rules, so a new client keeps its destination. */
  const nodeOf = (input: string, service = sticky, chain = SVC, endpoints = THREE) => {
    const ends = endpoints.map((each) => leadsTo(endpointChain(service, each), each.ip))
    return nodeWith(`${describeService(service)}. ${input}`, () =>
      frame(entering(chain), { nat: { [chain]: [] } }, affinityRules(service, chain, endpoints), ...ends),
    )
  }
  /** The client was last seen in this list so many seconds ago. */
  const seen = (list: string, secondsAgo: number, client = CLIENT_POD) => ({
    recent: new Map([[list, new Map([[client, 0]])]]),
    nowSeconds: secondsAgo,
  })

  labTest(
    'a client comes back to its endpoint',
    {
      scenario: 'A Service has three endpoints. A minute ago, the client was sent to one of them.',
      rule: 'A client whose last connection is less than affinitySeconds ago reaches the same endpoint again.',
      source,
    },
    () => {
      for (const service of [sticky, servicePort({ ...DNS, affinitySeconds: 600 }), WITH_ALL_SETTINGS]) {
        for (const each of THREE) {
          const node = nodeOf(`60 s ago, the client was sent to ${each.ip}`, service)
          node.expectEnd(packetFor(service), `${each.ip}:8080`, seen(endpointChain(service, each), 60))
        }
      }
      noteRule('The caller has chosen the endpoints. Each of them keeps its clients, also one that is terminating.')
      const leaving = [endpoint('10.244.2.7', { ready: false, terminating: true })]
      const lastPod = nodeOf('60 s ago, the client was sent to 10.244.2.7, which is terminating', sticky, SVC, leaving)
      lastPod.expectEnd(packet(), '10.244.2.7:8080', seen(second, 60))
      noteRule('The rules apply to all packets that enter the chain, also to those that came to a node port.')
      const toNodePort = packet({ source: OUTSIDER, destination: '192.0.2.9', port: 30080 })
      nodeOf('60 s ago, the client was sent to 10.244.2.7').expectEnd(
        toNodePort,
        '10.244.2.7:8080',
        seen(second, 60, OUTSIDER),
      )
    },
  )

  labTest(
    'a new client gets past the rules',
    {
      scenario: 'Only another client has connected before, or nobody has. In this test, the chain has only your rules.',
      rule: 'No affinity rule applies to a new client, so that later rules can choose an endpoint at random.',
      source,
    },
    () => {
      nodeOf('60 s ago, 10.244.1.100 was sent to 10.244.2.7').expectEnd(
        packet(),
        UNCHANGED,
        seen(second, 60, '10.244.1.100'),
      )
      nodeOf('Nobody has connected yet').expectEnd(packet(), UNCHANGED)
    },
  )

  labTest(
    'the rules are in the chain that the caller names',
    {
      scenario: 'The caller passes the chain KUBE-SVL-… in the place of KUBE-SVC-…. A known client enters it.',
      rule: 'A known client reaches its endpoint from whichever chain the caller names.',
      source,
    },
    () => {
      nodeOf('60 s ago, the client was sent to 10.244.2.7', sticky, SVL).expectEnd(
        packet(),
        '10.244.2.7:8080',
        seen(second, 60),
      )
    },
  )

  labTest(
    'affinity ends after affinitySeconds without a connection',
    {
      scenario: 'The client was last sent to 10.244.2.7. In this test, the chain has only your rules.',
      rule: 'A client keeps its endpoint for the affinitySeconds of the Service. After that time, no rule applies to it.',
      source: 'core/v1 ClientIPConfig.timeoutSeconds',
    },
    () => {
      for (const affinitySeconds of [600, 30, 1, 10_800, 86_400]) {
        const expectAfter = (seconds: number, end: string) =>
          nodeOf(`Last seen ${seconds} s ago`, servicePort({ affinitySeconds })).expectEnd(
            packet(),
            end,
            seen(second, seconds),
          )
        expectAfter(affinitySeconds, '10.244.2.7:8080')
        expectAfter(affinitySeconds + 1, UNCHANGED)
      }
    },
  )

  labTest(
    'a new client belongs to no endpoint yet',
    {
      scenario: 'A new client passes all affinity rules, and no endpoint is chosen.',
      rule: 'A client is remembered only when it is sent to an endpoint.',
      source,
    },
    () => {
      const recent: RecentClients = new Map()
      walkPacket(nodeOf('Nobody has connected yet').rules, packet(), { recent, nowSeconds: 5 })
      expect(recent).toEqual(new Map())
    },
  )
})

describe('all rules of a node', () => {
  labTest(
    'a client comes back to the endpoint that was first chosen for it',
    {
      scenario: 'Two clients connect to a Service with affinity, and each gets another endpoint. Both connect again.',
      rule: 'A client keeps its endpoint until it has not connected for affinitySeconds. The time counts from its last connection, and not from its first.',
      source,
    },
    () => {
      const { rules } = nodeWith(sticky, () => buildRules([sticky], { [sticky.name]: TWO }, config))
      const recent: RecentClients = new Map()
      const connect = (client: string, dice: boolean, nowSeconds: number) =>
        walkPacket(rules, packet({ source: client }), { recent, nowSeconds, choose: () => dice }).destination
      const clients = [
        { client: '10.244.1.50', dice: true },
        { client: '10.244.1.51', dice: false },
      ].map((each) => ({ ...each, firstEndpoint: connect(each.client, each.dice, 0) }))
      noteInput('Two new clients connect, and chance decides differently for them')
      expect(clients.map(({ firstEndpoint }) => firstEndpoint).sort()).toEqual(TWO.map(({ ip }) => ip))
      let lastSeconds = 0
      for (const nowSeconds of [300, 850, 1400]) {
        for (const { client, dice, firstEndpoint } of clients) {
          noteInput(
            `affinitySeconds 600. ${client} was sent to ${firstEndpoint} at 0 s, and last connected at ${lastSeconds} s. ` +
              `It connects at ${nowSeconds} s, and chance would pick the other endpoint`,
          )
          expect(connect(client, !dice, nowSeconds)).toBe(firstEndpoint)
        }
        lastSeconds = nowSeconds
      }
      noteRule('A client that was not seen in the last affinitySeconds is a new client.')
      noteInput('10.244.1.50 comes back after 700 s, and chance picks the other endpoint')
      expect(connect('10.244.1.50', false, 2100)).toBe(clients[1]!.firstEndpoint)

      noteRule('A pod can reach itself through its Service, also as a known client.')
      const alone = nodeWith('The only endpoint is 10.244.1.5, and it has connected to its Service before', () =>
        buildRules([sticky], { [sticky.name]: [endpoint('10.244.1.5')] }, config),
      )
      const toItself = packet({ source: '10.244.1.5' })
      walkPacket(alone.rules, toItself, { recent, nowSeconds: 3000, choose: () => true })
      alone.expectEnd(toItself, '10.244.1.5:8080, masqueraded', { recent, nowSeconds: 3060 })
    },
  )

  labTest(
    'a Service without affinity has no lists',
    {
      scenario: 'A Service without affinity.',
      rule: 'Lists need memory in the kernel, so only Services with affinity have them.',
      source,
    },
    () => {
      const recent: RecentClients = new Map()
      const plain = servicePort()
      const rules = buildRules(
        [plain, { ...sticky, name: 'default/b:http', clusterIP: '10.96.5.2' }],
        { [plain.name]: TWO, 'default/b:http': TWO },
        config,
      )
      walkPacket(rules, packet(), { recent, choose: () => true })
      expect(recent).toEqual(new Map())
    },
  )
})

labTest(
  'in any sequence of connections, each client keeps its endpoint for as long as it keeps coming',
  {
    scenario:
      'A Service with 600 s of affinity has three endpoints. Two of them differ only in their ports. The clients are a pod, an endpoint, the node, and a machine outside.',
    rule: 'A client reaches the endpoint of its previous connection, unless that is more than affinitySeconds ago. Then chance decides.',
    source,
  },
  (context) => {
    const endpoints = [...TWO, endpoint('10.244.2.7', { port: 9090 })]
    // The mark of a packet stands in for chance: it is the number of an endpoint.
    const chains = endpoints.map((each) => endpointChain(sticky, each))
    const byChance = { nat: { [SVC]: chains.map((chain, index) => `-m mark --mark 0x${index}/0xf -j ${chain}`) } }
    const addresses = endpoints.map(({ ip, port }) => `${ip}:${port}`)
    const { rules } = nodeWith(sticky, () => {
      const ends = chains.map((chain, index) => ({
        nat: { [chain]: [`-p tcp ${rememberClient(chain)} -j DNAT --to-destination ${addresses[index]}`] },
      }))
      return frame(entering(SVC), affinityRules(sticky, SVC, endpoints), byChance, ...ends)
    })
    checkSequences(context, {
      count: 15,
      length: 20,
      draw: (random) => ({
        client: random.pick([CLIENT_POD, '10.244.1.5', NODE, OUTSIDER]),
        afterSeconds: random.pick([1, 1, 100, 250, 400, 700]),
        mark: random.below(3),
      }),
      play(connections, tell) {
        const recent: RecentClients = new Map()
        const lastOf = new Map<string, { address: string; seconds: number }>()
        let nowSeconds = 0
        for (const { client, afterSeconds, mark } of connections) {
          nowSeconds += afterSeconds
          tell(`${client} connects at ${nowSeconds} s, and chance would pick ${addresses[mark]}`)
          const last = lastOf.get(client)
          const address = last && nowSeconds - last.seconds <= 600 ? last.address : addresses[mark]!
          const { destination, port } = walkPacket(rules, packet({ source: client, mark }), { recent, nowSeconds })
          expectEqual(`${destination}:${port}`, address, 'the endpoint of the last connection')
          lastOf.set(client, { address, seconds: nowSeconds })
        }
      },
    })
  },
)
