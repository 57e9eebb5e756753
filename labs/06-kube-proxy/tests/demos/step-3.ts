import { describeError } from '#kit/contracts/log.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { checkRules } from '#proxy/given/iptables-checks.ts'
import { allWalks } from '#simulators/packet-walk.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { NODE, OUTSIDER, packet } from '../fixtures.ts'
import { PODS, podOf, shopRules } from './shop.ts'

const ADDRESSES = {
  'load balancer': { destination: '203.0.113.7', port: 80 },
  'second address': { destination: '203.0.113.8', port: 80 },
  'external IP': { destination: '203.0.113.9', port: 80 },
  'node port': { destination: NODE, port: 30080 },
}
const CLIENTS = { 'the office': OUTSIDER, 'the second office': '192.0.2.200', 'a stranger': '192.0.2.1' }
const EXPOSED = {
  nodePort: ADDRESSES['node port'].port,
  loadBalancerIPs: [ADDRESSES['load balancer'].destination],
  sourceRanges: ['198.51.100.0/24'],
}
const ARRIVES = 'reaches the shop'
const DROPPED = 'is dropped'
const VISITS = [
  { client: 'the office', address: 'load balancer', wanted: ARRIVES },
  { client: 'a stranger', address: 'load balancer', wanted: DROPPED },
  { client: 'a stranger', address: 'node port', wanted: ARRIVES },
] as const

export const demo: FigureDemo = {
  about: "Only the office may use the shop's load balancer. The node port is open to everybody.",
  lanes: ['client', 'connects to', 'the packet'],
  tests: ['only clients in the source ranges', 'only load balancer addresses lead', 'source ranges apply only to'],
  play: (show) => visit(show, shopRules(EXPOSED, [PODS['pod b']]), VISITS),
}

export const reply: FigureDemo = {
  about:
    "A customer on the internet connects to the node port of node 1. The shop's pod is on node 2. " +
    "(Your own machine cannot show this, because the kit's nodes always masquerade it.)",
  lanes: ['customer', 'node 1', 'pod on node 2'],
  tests: ['a client outside gets the replies of an endpoint on any node', 'lead to the same chain'],
  play(show) {
    const sent = packet({ source: OUTSIDER, ...ADDRESSES['node port'] })
    const walk = allWalks(shopRules(EXPOSED, [PODS['pod b']]), sent)[0]!
    show({ who: 'customer', to: 'node 1', text: `to port ${sent.port}`, harm: !podOf(walk) })
    if (!podOf(walk)) return 'The customer does not reach the shop.'
    show({ who: 'node 1', to: 'pod on node 2', text: walk.masqueraded ? 'from node 1' : 'from the customer' })
    // The simulator follows only the first packet. The demo assumes that the reply goes straight to its source.
    if (!walk.masqueraded) {
      show({ who: 'pod on node 2', to: 'customer', text: 'reply from the pod', harm: true })
      return 'The customer discards a reply from an unknown address, and times out.'
    }
    show({ who: 'pod on node 2', to: 'node 1', text: 'reply' })
    show({ who: 'node 1', to: 'customer', text: 'reply from node 1' })
    return "The customer gets a reply. The pod has seen only the node's address."
  },
}

export const sharedAddress: FigureDemo = {
  about:
    "Only the office may use the shop's port 80/TCP. The same address has other ports, which are open to everybody.",
  lanes: ['a stranger connects to', 'the packet'],
  tests: ['source ranges apply only to', 'only clients in the source ranges'],
  play(show) {
    const rules = shopRules(EXPOSED, [PODS['pod b']])
    const blocked: string[] = []
    for (const [port, protocol] of [
      [443, 'tcp'],
      [80, 'udp'],
    ] as const) {
      const sent = packet({ ...ADDRESSES['load balancer'], source: CLIENTS['a stranger'], port, protocol })
      const name = `${port}/${protocol.toUpperCase()}`
      const harm = allWalks(rules, sent)[0]!.outcome === 'dropped'
      show({ cells: [name, harm ? DROPPED : 'is not dropped'], harm })
      if (harm) blocked.push(name)
    }
    if (blocked.length === 0) return "The shop's firewall drops nothing on the other ports."
    return `The shop's firewall also locks customers out of ${blocked.join(' and ')}.`
  },
}

export const secondRange: FigureDemo = {
  ...demo,
  about: 'Your company opens a second office, so the Service gets a second source range.',
  play(show) {
    const sourceRanges = [...EXPOSED.sourceRanges, '192.0.2.128/25']
    return visit(
      show,
      shopRules({ ...EXPOSED, sourceRanges }, [PODS['pod b']]),
      [
        { client: 'the office', address: 'load balancer', wanted: ARRIVES },
        { client: 'the second office', address: 'load balancer', wanted: ARRIVES },
        { client: 'a stranger', address: 'load balancer', wanted: DROPPED },
      ],
      'Only the two offices get through the load balancer.',
    )
  },
}

export const secondAddress: FigureDemo = {
  about: "Only the office may use the load balancer's two addresses. The shop's external IP is open to everybody.",
  lanes: ['client', 'connects to', 'the packet'],
  tests: ['only clients in the source ranges', 'only load balancer addresses lead', 'source ranges apply only to'],
  play(show) {
    const loadBalancerIPs = [...EXPOSED.loadBalancerIPs, ADDRESSES['second address'].destination]
    const externalIPs = [ADDRESSES['external IP'].destination]
    return visit(show, shopRules({ ...EXPOSED, loadBalancerIPs, externalIPs }, [PODS['pod b']]), [
      { client: 'the office', address: 'second address', wanted: ARRIVES },
      { client: 'a stranger', address: 'second address', wanted: DROPPED },
      { client: 'a stranger', address: 'external IP', wanted: ARRIVES },
    ])
  },
}

interface Visit {
  readonly client: keyof typeof CLIENTS
  readonly address: keyof typeof ADDRESSES
  readonly wanted: string
}

/** Shows a row for each visit, and returns the outcome. */
function visit(
  show: Show,
  rules: Rules,
  visits: readonly Visit[],
  success = 'Only the office gets through the load balancer.',
): string {
  try {
    checkRules(rules)
  } catch (error) {
    show({ text: `Refused: ${describeError(error)}`, harm: true })
    return 'The rules are refused, so nobody reaches the shop.'
  }
  let firstFault: string | undefined
  for (const { client, address, wanted } of visits) {
    const walk = allWalks(rules, packet({ source: CLIENTS[client], ...ADDRESSES[address] }))[0]!
    const end = podOf(walk) ? ARRIVES : `is ${walk.outcome}`
    show({ cells: [client, address, end], harm: end !== wanted })
    if (end !== wanted) firstFault ??= `A packet from ${client} to the ${address} ${end}.`
  }
  return firstFault ?? success
}
