import type { Flow, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { staleFlows } from '#proxy/stale-flows.ts'
import { walkPacket } from '#simulators/packet-walk.ts'
import type { Demo } from '#testing/demo.ts'
import { CLIENT_POD, config, DNS, endpoint, packetFor } from '../fixtures.ts'

const query = { protocol: 'UDP', source: CLIENT_POD, sourcePort: 40_000, destination: DNS.clusterIP, port: 53 } as const
const STAGES: readonly { story: string; services: ServicePortInfo[]; pod: string }[] = [
  { story: 'The name server is the pod 10.244.1.5.', services: [DNS], pod: '10.244.1.5' },
  { story: 'The pod 10.244.1.6 replaces it.', services: [DNS], pod: '10.244.1.6' },
  { story: 'The Service is deleted.', services: [], pod: '10.244.1.6' },
]

export const demo: Demo = {
  about: 'A client keeps asking the name server 10.96.0.10 from the same port, so the kernel never forgets its flow.',
  play(tell) {
    let flow: Flow | undefined
    for (const { story, services, pod } of STAGES) {
      const endpoints = { [DNS.name]: [endpoint(pod)] }
      tell(story)
      if (flow) {
        tell(`  The rules are new, but a packet still goes to ${flow.replySource}.`)
        if (staleFlows([flow], services, endpoints, config).length > 0) flow = undefined
        tell(flow ? '  Your code keeps the flow.' : '  Your code deletes the flow.')
      }
      const { destination } = walkPacket(buildRules(services, endpoints, config), packetFor(DNS))
      flow ??= { ...query, replySource: destination }
      tell(`  The next packet goes to ${flow.replySource === DNS.clusterIP ? 'no pod' : flow.replySource}.`)
    }
  },
}
