/** kube-proxy deletes stale UDP flows when Services or endpoints have changed, and lives without `conntrack`. */
import { expect, it } from 'vitest'
import { silentLog } from '#kit/contracts/log.ts'
import type { EndpointInfo, Flow, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { FlowCleaner, NoConntrack, parseFlows } from '#proxy/given/flow-cleaner.ts'

const LINES = [
  'udp      17 25 src=10.244.1.99 dst=10.96.0.10 sport=40000 dport=53 src=10.244.1.5 dst=10.244.1.99 sport=5353 dport=40000 mark=0 use=1',
  'udp      17 9 src=10.244.1.98 dst=192.0.2.53 sport=41000 dport=53 [UNREPLIED] src=192.0.2.53 dst=10.244.0.11 sport=53 dport=41000 use=1',
  '',
]
const service = {
  name: 'kube-system/dns',
  clusterIP: '10.96.0.10',
  port: 53,
  protocol: 'UDP',
  nodePort: 0,
  externalIPs: [],
  loadBalancerIPs: [],
  sourceRanges: [],
  healthCheckNodePort: 0,
  affinitySeconds: 0,
  externalPolicyLocal: false,
  internalPolicyLocal: false,
} as const satisfies ServicePortInfo
const endpoint = (ip: string): EndpointInfo => ({
  ip,
  port: 5353,
  ready: true,
  serving: true,
  terminating: false,
  isLocal: true,
})

function cleaner(list: () => Promise<string>) {
  const deleted: Flow[] = []
  const warnings: string[] = []
  const table = { list, delete: async (flows: readonly Flow[]) => void deleted.push(...flows) }
  const log = { ...silentLog, warn: (message: string) => void warnings.push(message) }
  return { deleted, warnings, cleaner: new FlowCleaner(table, { clusterCidr: '10.244.0.0/16' }, log) }
}

it('the output of conntrack is parsed', () => {
  const from = { protocol: 'UDP', port: 53 }
  expect(parseFlows(LINES.join('\n'))).toEqual([
    {
      ...from,
      source: '10.244.1.99',
      sourcePort: 40_000,
      destination: '10.96.0.10',
      replySource: '10.244.1.5',
      replyPort: 5353,
    },
    {
      ...from,
      source: '10.244.1.98',
      sourcePort: 41_000,
      destination: '192.0.2.53',
      replySource: '192.0.2.53',
      replyPort: 53,
    },
  ])
})

it('flows are read only after a change of a UDP Service or its endpoints', async () => {
  let reads = 0
  const { cleaner: flows, deleted } = cleaner(async () => {
    reads += 1
    return LINES.join('\n')
  })
  const tcp: ServicePortInfo = { ...service, name: 'default/web', protocol: 'TCP' }
  await flows.clean([tcp], {})
  expect(reads).toBe(0)
  await flows.clean([service], { [service.name]: [endpoint('10.244.1.5')] })
  await flows.clean([service, tcp], { [service.name]: [endpoint('10.244.1.5')] })
  expect([reads, deleted]).toEqual([1, []])
  await flows.clean([service], { [service.name]: [endpoint('10.244.2.7')] })
  expect(deleted.map(({ source }) => source)).toEqual(['10.244.1.99'])
})

it('a flow is stale if its endpoint now listens at another port', async () => {
  const { cleaner: flows, deleted } = cleaner(async () => LINES.join('\n'))
  const moved = { ...endpoint('10.244.1.5'), port: 5454 }
  await flows.clean([service], { [service.name]: [endpoint('10.244.1.5'), moved] })
  expect(deleted).toEqual([])
  await flows.clean([service], { [service.name]: [moved] })
  expect(deleted.map(({ source }) => source)).toEqual(['10.244.1.99'])
})

it('a failure is tried again, but not if conntrack is not installed', async () => {
  let reads = 0
  const failing = (error: Error) => async () => {
    reads += 1
    throw error
  }
  const busy = cleaner(failing(new Error('the engine is busy')))
  await busy.cleaner.clean([service], {})
  await busy.cleaner.clean([service], {})
  expect([reads, busy.warnings.length]).toEqual([2, 2])
  const without = cleaner(failing(new NoConntrack('no program')))
  await without.cleaner.clean([service], {})
  await without.cleaner.clean([service], {})
  expect([reads, without.warnings]).toEqual([
    3,
    ['UDP clients may keep sending to endpoints that are gone: no program'],
  ])
})
