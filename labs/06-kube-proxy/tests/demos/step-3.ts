import type { FigureDemo } from '#testing/demo.ts'
import { allWalks } from '#testing/simulators/packet-walk.ts'
import { NODE, OUTSIDER, packet } from '../fixtures.ts'
import { PODS, podOf, shopRules } from './shop.ts'

const ADDRESSES = {
  'load balancer': { destination: '203.0.113.7', port: 80 },
  'node port': { destination: NODE, port: 30080 },
}
const CLIENTS = { 'the office': OUTSIDER, 'a stranger': '192.0.2.1' }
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
  play(show) {
    const rules = shopRules(EXPOSED, [PODS['pod b']])
    let firstFault: string | undefined
    for (const { client, address, wanted } of VISITS) {
      const walk = allWalks(rules, packet({ source: CLIENTS[client], ...ADDRESSES[address] }))[0]!
      const end = podOf(walk) ? ARRIVES : `is ${walk.outcome}`
      show({ cells: [client, address, end], harm: end !== wanted })
      if (end !== wanted) firstFault ??= `A packet from ${client} to the ${address} ${end}.`
    }
    return firstFault ?? 'Only the office gets through the load balancer.'
  },
}

export const reply: FigureDemo = {
  about: "A customer connects to the node port of node 1. The shop's pod is on node 2.",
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
