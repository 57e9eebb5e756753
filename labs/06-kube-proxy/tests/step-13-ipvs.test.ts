/** Step 6.13 ★: Services as virtual servers of IPVS. */
import { describe, expect } from 'vitest'
import { restoreIpvs, type VirtualServer } from '#proxy/given/ipvs/virtual-server.ts'
import { ipvsChanges, virtualServers } from '#proxy/ipvs.ts'
import { expectSameItems, inAnyOrder } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { CLUSTER_IP, endpoint, NODE, servicePort, TWO } from './fixtures.ts'

const source = 'pkg/proxy/ipvs/proxier.go (syncProxyRules)'
const graceful = 'pkg/proxy/ipvs/graceful_termination.go'
const realServers = TWO.map(({ ip }) => ({ address: `${ip}:8080`, weight: 1 }))

/** The order of real servers means nothing, and neither does `connections: 0`. */
function plain({ protocol, address, affinitySeconds, realServers }: VirtualServer): VirtualServer {
  const real = realServers.map(({ address, weight, connections }) => ({
    address,
    weight,
    ...(connections && { connections }),
  }))
  return { protocol, address, affinitySeconds, realServers: inAnyOrder(real) }
}

describe('the virtual servers', () => {
  labTest(
    'are all addresses of a Service port',
    {
      scenario:
        'A UDP Service with session affinity has two external IPs, two addresses of a load balancer, and the node port 30080.',
      rule: "Each address is a virtual server: the cluster IP, the external IPs, the load balancer's addresses, and then the node.",
      source,
    },
    () => {
      const externalIPs = ['192.0.2.9', '192.0.2.10']
      const loadBalancerIPs = ['203.0.113.7', '203.0.113.8']
      const service = servicePort({
        externalIPs,
        loadBalancerIPs,
        nodePort: 30_080,
        protocol: 'UDP',
        affinitySeconds: 600,
      })
      const addresses = [
        ...[CLUSTER_IP, ...externalIPs, ...loadBalancerIPs].map((ip) => `${ip}:80`),
        '192.168.7.4:30080',
      ]
      const servers = virtualServers(deepFreeze([service]), deepFreeze({ [service.name]: TWO }), '192.168.7.4')
      expect(servers.map(({ address }) => address)).toEqual(addresses)
      noteRule(
        'All virtual servers of a Service port have its protocol, its session affinity and the same real servers.',
      )
      expect(servers.map(plain)).toEqual(
        addresses.map((address) => ({ protocol: 'UDP', address, affinitySeconds: 600, realServers })),
      )

      noteRule(
        'The virtual servers have the order of the Service ports. Each real server has the port of its endpoint.',
      )
      const other = servicePort({ name: 'a/a:http', clusterIP: '10.96.0.2', port: 443, nodePort: 30_443 })
      noteInput(
        '10.96.5.1:80 has no node port. 10.96.0.2:443 has the node port 30443, and the endpoint 10.244.1.9:8443',
      )
      const endpoints = deepFreeze({ [other.name]: [endpoint('10.244.1.9', { port: 8443 })], [service.name]: TWO })
      const itsOwn = [{ address: '10.244.1.9:8443', weight: 1 }]
      expect(virtualServers(deepFreeze([servicePort(), other]), endpoints, NODE).map(plain)).toMatchObject([
        { address: `${CLUSTER_IP}:80`, realServers },
        { address: '10.96.0.2:443', realServers: itsOwn },
        { address: `${NODE}:30443`, realServers: itsOwn },
      ])
    },
  )

  labTest(
    'have the endpoints that may get traffic',
    {
      scenario:
        'A UDP Service with session affinity has two ready endpoints, a starting one and a terminating one. Another Service has none.',
      rule: 'Only usable endpoints are real servers. A virtual server without them rejects connections.',
      source,
    },
    () => {
      const dns = servicePort({ protocol: 'UDP', affinitySeconds: 600 })
      const empty = servicePort({ name: 'default/b:http', clusterIP: '10.96.5.2' })
      const starting = endpoint('10.244.1.9', { ready: false, serving: false })
      const leaving = endpoint('10.244.1.8', { ready: false, terminating: true })
      expect(
        virtualServers([dns, empty], deepFreeze({ [dns.name]: [...TWO, starting, leaving] }), NODE).map(plain),
      ).toEqual([
        { protocol: 'UDP', address: `${CLUSTER_IP}:80`, affinitySeconds: 600, realServers },
        { protocol: 'TCP', address: '10.96.5.2:80', affinitySeconds: 0, realServers: [] },
      ])
    },
  )
})

describe('the virtual servers of a Service that is replaced', () => {
  labTest(
    'have the endpoints that still serve, if none is ready',
    {
      scenario: 'The old pod is terminating and still answers. The new pod is starting.',
      rule: 'Which endpoints get traffic does not depend on the proxy mode: it is the rule of step 6.1.',
      source: 'KEP-1669',
    },
    () => {
      const service = servicePort()
      const old = endpoint('10.244.1.5', { ready: false, terminating: true })
      const starting = endpoint('10.244.1.9', { ready: false, serving: false })
      const [server] = virtualServers([service], deepFreeze({ [service.name]: [old, starting] }), NODE)
      expect(server?.realServers).toMatchObject([{ address: '10.244.1.5:8080', weight: 1 }])
    },
  )
})

function describeTable(servers: readonly VirtualServer[]): string {
  const described = servers.map(({ protocol, address, affinitySeconds, realServers }) => {
    const real = realServers.map(
      (each) =>
        `${each.address}${each.weight === 0 ? ' weight 0' : ''}${each.connections ? ` (${each.connections} open)` : ''}`,
    )
    return `${protocol} ${address}${affinitySeconds ? ` for ${affinitySeconds} s` : ''} → ${real.join(', ') || 'nobody'}`
  })
  return `[${described.join('; ')}]`
}

describe('the changes', () => {
  const server = (different: Partial<VirtualServer> = {}): VirtualServer =>
    deepFreeze({ protocol: 'TCP', address: `${CLUSTER_IP}:80`, affinitySeconds: 0, realServers, ...different })
  const [first, second] = realServers as [(typeof realServers)[0], (typeof realServers)[0]]
  const third = { address: '10.244.1.5:9090', weight: 1 }
  function changes(present: readonly VirtualServer[], wanted: readonly VirtualServer[]): string {
    noteInput(`From ${describeTable(present)} to ${describeTable(wanted)}`)
    return ipvsChanges(deepFreeze(present), deepFreeze(wanted))
  }
  function expectResult(present: readonly VirtualServer[], wanted: readonly VirtualServer[], expected = wanted): void {
    expectSameItems(restoreIpvs(present, changes(present, wanted)).map(plain), expected.map(plain))
  }
  const commandCount = (text: string) => text.split('\n').filter((line) => line.trim() !== '').length

  labTest(
    'turn any table into any other one',
    {
      scenario: 'Virtual servers and real servers come and go, and session affinity changes. No connection is open.',
      rule: 'ipvsadm accepts each command, and the result is the wanted table.',
      source: 'ipvsadm(8)',
    },
    () => {
      const udp = server({ protocol: 'UDP', realServers: [first] })
      const sctp = server({ protocol: 'SCTP', realServers: [] })
      const otherPort = server({ address: `${CLUSTER_IP}:443`, realServers: [third] })
      const rows = [
        [
          'A virtual server is its protocol, its address and its port together.',
          [[], [server()], [server(), udp], [sctp, otherPort], [udp]],
        ],
        [
          'A real server is its address and its port. One that is not wanted is deleted if its `connections` are 0 or missing.',
          [[], [first, second], [third], [second, third]].map((realServers) => [udp, server({ realServers })]),
        ],
        [
          'Afterwards, each virtual server has the wanted session affinity.',
          [[], [server()], [server({ affinitySeconds: 600 })], [server({ affinitySeconds: 1, realServers: [third] })]],
        ],
      ] as const
      for (const [rule, tables] of rows) {
        noteRule(rule)
        for (const present of tables) for (const wanted of tables) expectResult(present, wanted)
      }
    },
  )

  labTest(
    'name only what is different',
    {
      scenario: 'Nothing has changed. Then a Service gets a second endpoint, or session affinity.',
      rule: 'Without a difference, the text is empty. Open connections, and the order of real servers, are no difference.',
      source,
    },
    () => {
      const sticky = server({ affinitySeconds: 600 })
      expect(changes([server()], [server()])).toBe('')
      expect(changes([sticky], [structuredClone(sticky)])).toBe('')
      expect(changes([server({ realServers: [{ ...second, connections: 3 }, first] })], [server()])).toBe('')
      noteRule('Each command changes something, and nothing that is wanted is deleted.')
      expect(commandCount(changes([server({ realServers: [first] })], [server()])), 'commands').toBe(1)
      expect(commandCount(changes([server()], [sticky])), 'commands').toBe(1)
    },
  )

  labTest(
    'do not cut open connections',
    {
      scenario: 'An endpoint with open connections is gone. Later, the connections have ended.',
      rule: 'A real server that is not wanted gets no new connections, and keeps its open ones. Without any, it leaves the table.',
      source: graceful,
    },
    () => {
      const withSecond = (weight: number, connections: number, different?: Partial<VirtualServer>) => [
        server({ realServers: [first, { ...second, weight, connections }], ...different }),
      ]
      const wanted = [server({ realServers: [first] })]
      for (const connections of [3, 1]) expectResult(withSecond(1, connections), wanted, withSecond(0, connections))
      expectResult(withSecond(0, 3), wanted, withSecond(0, 3))
      expectResult(withSecond(0, 0), wanted)
      expectResult(withSecond(1, 0), wanted)
      noteRule('Each command changes something.')
      expect(changes(withSecond(0, 3), wanted)).toBe('')
      noteRule('A change of session affinity keeps the virtual server, with its real servers and their connections.')
      const sticky = { affinitySeconds: 600 }
      expectResult(withSecond(1, 3), [server(sticky)], withSecond(1, 3, sticky))
      noteRule('Only TCP is drained. A real server of UDP or SCTP that is not wanted goes at once.')
      for (const protocol of ['UDP', 'SCTP'] as const) {
        expectResult(withSecond(1, 3, { protocol }), [server({ protocol, realServers: [first] })])
      }
      noteRule('A virtual server that is not wanted is deleted, even if it has open connections.')
      expectResult(withSecond(1, 3), [])
    },
  )

  labTest(
    'let an endpoint come back',
    {
      scenario: 'An endpoint was gone, and still has connections. Now it is ready again.',
      rule: 'New connections go where the wanted table says, and no open connection is cut.',
      source: graceful,
    },
    () => {
      const draining = [server({ realServers: [first, { ...second, weight: 0, connections: 3 }] })]
      expectResult(draining, [server()], [server({ realServers: [first, { ...second, connections: 3 }] })])
      expectResult([server({ realServers: [first, { ...second, weight: 0 }] })], [server()])
    },
  )
})
