/** Step 6.7 ★: UDP flows that lead to an endpoint which is gone. */
import { describe, expect } from 'vitest'
import { staleFlows } from '#proxy/stale-flows.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { config, endpoint, NODE, servicePort } from './fixtures.ts'
import { dns, expectStale, flow, GONE, HERE } from './flows.ts'

const source = 'pkg/proxy/conntrack/cleanup.go (CleanStaleEntries)'

describe('a UDP flow to a Service', () => {
  labTest(
    'is stale if its endpoint is gone',
    {
      scenario:
        'One client was sent to 10.244.1.5, and another one to 10.244.1.6. Now 10.244.1.6 belongs to another Service.',
      rule: 'No client stays with an address that does not answer for its Service port. Other clients keep their endpoints.',
      source,
    },
    () => {
      expectStale(false, [flow()])
      expectStale(true, [flow({ replySource: GONE })])

      noteRule('The result has all stale flows, in the order given.')
      const stale = [
        flow({ replySource: GONE, sourcePort: 3 }),
        flow({ destination: '10.96.0.99' }),
        flow({ replySource: GONE, sourcePort: 1 }),
      ]
      noteInput('Two flows of other kinds that stay, then three stale ones')
      const flows = deepFreeze([flow({ protocol: 'TCP' }), flow(), ...stale])
      expect(staleFlows(flows, [dns], { [dns.name]: [endpoint(HERE)] }, config)).toEqual(stale)
    },
  )

  labTest(
    'stays with an endpoint that still answers',
    {
      scenario:
        '10.244.1.1 is terminating and serving, and .2 is ready and serving. .3 and .4 are neither ready nor serving.',
      rule: 'An endpoint answers if it is serving. A terminating one keeps its clients, as with TCP.',
      source,
    },
    () => {
      const endpoints = [
        endpoint('10.244.1.1', { ready: false, terminating: true }),
        endpoint('10.244.1.2'),
        endpoint('10.244.1.3', { ready: false, serving: false }),
        endpoint('10.244.1.4', { ready: false, serving: false, terminating: true }),
      ]
      const flows = endpoints.map(({ ip }) => flow({ replySource: ip }))
      expectStale(false, flows.slice(0, 2), endpoints)
      expectStale(true, flows.slice(2), endpoints)
      noteInput('10.244.1.5 is serving, but neither ready nor terminating')
      expect(staleFlows([flow()], [dns], { [dns.name]: [endpoint(HERE, { ready: false })] }, config)).toEqual([])
    },
  )

  labTest(
    'is stale if the Service has no endpoints',
    {
      scenario: 'The last endpoint of the Service is deleted. In another case, the Service never had any.',
      rule: 'Then no flow reaches an endpoint. Soon another pod may get the address of the deleted one.',
      source,
    },
    () => {
      expectStale(true, [flow(), flow({ replySource: dns.clusterIP })], [])
      noteInput('endpoints has no entry for the Service port')
      expect(staleFlows([flow()], [dns], {}, config)).toHaveLength(1)
    },
  )

  labTest(
    'is stale if it began before there were rules',
    {
      scenario:
        'A client was faster than kube-proxy: its packets still go to the cluster IP itself, which is the address of no machine.',
      rule: 'No client stays with an address that does not answer for its Service port.',
      source,
    },
    () => {
      expectStale(true, [flow({ replySource: dns.clusterIP })])
    },
  )

  labTest(
    'may use any address of the Service',
    {
      scenario:
        'Clients use the external IPs, the addresses of the load balancer, and the node port 30053. The only endpoint is 10.244.1.5.',
      rule: 'All addresses of a Service lead to the same endpoints, so the same rule applies.',
      source,
    },
    () => {
      const externalIPs = ['192.0.2.1', '192.0.2.2']
      const loadBalancerIPs = ['203.0.113.7', '203.0.113.8']
      const services = [{ ...dns, externalIPs, loadBalancerIPs, nodePort: 30_053 }]
      const addresses = [...externalIPs, ...loadBalancerIPs].map((destination) => ({ destination }))
      for (const to of [...addresses, { destination: NODE, port: 30_053 }]) {
        expectStale(false, [flow(to)], [endpoint(HERE)], services)
        expectStale(
          true,
          [flow({ ...to, replySource: GONE }), flow({ ...to, replySource: to.destination })],
          [endpoint(HERE)],
          services,
        )
      }
      noteRule("A load balancer's address may be that of the node. Clients use it with the Service's port.")
      const atNode = [{ ...dns, loadBalancerIPs: [NODE], nodePort: 30_053 }]
      expectStale(false, [flow({ destination: NODE })], [endpoint(HERE)], atNode)
      expectStale(true, [flow({ destination: NODE, replySource: GONE })], [endpoint(HERE)], atNode)
    },
  )

  labTest(
    'belongs to the Service with its port',
    {
      scenario: 'Two Services share an external IP. One has port 53 and no endpoints, and the other one port 5060.',
      rule: 'Address and port together say which Service it is.',
      source,
    },
    () => {
      const shared = { externalIPs: ['192.0.2.1'] }
      const empty = { ...dns, ...shared, name: 'default/empty', clusterIP: '10.96.0.12' }
      const phone = { ...dns, ...shared, clusterIP: '10.96.0.11', port: 5060 }
      const flows = [flow({ destination: '192.0.2.1', port: 5060 })]
      expectStale(false, flows, [endpoint(HERE)], [empty, phone])
      expectStale(true, [flow({ destination: '192.0.2.1' })], [endpoint(HERE)], [phone, empty])
    },
  )

  labTest(
    'has nothing to do with the TCP port of the same number',
    {
      scenario: 'The name server answers at port 53 over UDP and over TCP. Only the endpoint for TCP is gone.',
      rule: 'Each Service port has its own endpoints, and a UDP flow belongs to the one for UDP.',
      source,
    },
    () => {
      const tcp = { ...dns, name: 'kube-system/dns:dns-tcp', protocol: 'TCP' } as const
      for (const services of [
        [tcp, dns],
        [dns, tcp],
      ])
        expectStale(false, [flow()], [endpoint(HERE)], services)
    },
  )

  labTest(
    'is stale if the Service is deleted',
    {
      scenario: 'A client sends to a cluster IP that no Service has any more. A pod still gets its packets.',
      rule: 'A UDP flow is stale if it leads to a pod through a Service port that was deleted.',
      source: 'iptables(8): the table nat sees only packets that create a new connection',
    },
    () => {
      expectStale(true, [flow({ destination: '10.96.0.99' })])
      expectStale(true, [flow()], [], [])
      noteRule('The UDP port was deleted, even if a TCP port with the same address, number and endpoint is left.')
      expectStale(true, [flow()], [endpoint(HERE)], [{ ...dns, protocol: 'TCP' }])
    },
  )
})

describe('a flow that is not stale', () => {
  labTest(
    'uses TCP: its connections end by themselves',
    {
      scenario:
        'A connection to a TCP Service whose endpoint is gone; and a TCP connection to the port of the UDP Service.',
      rule: 'Only UDP flows can be stale.',
      source,
    },
    () => {
      const web = servicePort()
      const connection = flow({ protocol: 'TCP', destination: web.clusterIP, port: web.port, replySource: GONE })
      const others = [
        flow({ protocol: 'TCP' }),
        flow({ protocol: 'SCTP' }),
        flow({ protocol: 'TCP', destination: '10.96.0.99' }),
      ]
      expectStale(false, [connection, ...others], [], [web, dns])
    },
  )

  labTest(
    'belongs to other programs',
    {
      scenario:
        'A pod asks a name server outside the cluster. Another client uses port 5353 of the node, which leads to a pod.',
      rule: 'A flow that no Service has ever led to a pod stays. So does one to a port of the node that is no node port.',
      source,
    },
    () => {
      const outside = flow({ destination: '192.0.2.53', replySource: '192.0.2.53' })
      const portOfNode = flow({ destination: NODE, port: 5353 })
      expectStale(false, [outside, portOfNode, flow({ destination: NODE, replySource: GONE })])
      noteRule('At the node, only the node port of a UDP Service counts.')
      const services = [{ ...dns, nodePort: 30_053 }, servicePort({ nodePort: 30_080 })]
      expectStale(false, [portOfNode, flow({ destination: NODE, port: 30_080 })], [], services)
    },
  )
})
