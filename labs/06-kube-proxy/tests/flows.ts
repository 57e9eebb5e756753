/** The flows of step 6.7, and the check that its tests share. */
import { expect } from 'vitest'
import type { Flow } from '#kit/contracts/proxy.ts'
import { staleFlows } from '#proxy/stale-flows.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { noteInput } from '#testing/lab-test.ts'
import { CLIENT_POD, config, endpoint, servicePort } from './fixtures.ts'
import { describeService } from './packets.ts'

export const HERE = '10.244.1.5'
export const GONE = '10.244.1.6'
export const dns = servicePort({ name: 'kube-system/dns:dns', clusterIP: '10.96.0.10', port: 53, protocol: 'UDP' })

/** A pod asks the Service `dns`, and the endpoint 10.244.1.5 replies, unless said otherwise. */
export const flow = (different: Partial<Flow> = {}): Flow =>
  deepFreeze({
    protocol: 'UDP',
    source: CLIENT_POD,
    sourcePort: 40_000,
    destination: dns.clusterIP,
    port: 53,
    replySource: HERE,
    ...different,
  })

/** Each flow alone is stale, or none is. The endpoints are those of the Service port `dns`. */
export function expectStale(
  isStale: boolean,
  flows: readonly Flow[],
  endpoints = [endpoint(HERE)],
  services = [dns],
): void {
  const others = { 'default/other': [endpoint(GONE)] }
  for (const each of flows) {
    const ports = services.map(describeService).join('; ') || 'No Service'
    const addresses = endpoints.map(({ ip }) => ip).join(', ') || 'none'
    noteInput(
      `${ports}. Endpoints: ${addresses}. ` +
        `Flow: ${each.protocol} to ${each.destination}:${each.port}, and ${each.replySource} replies`,
    )
    const stale = staleFlows(
      deepFreeze([each]),
      deepFreeze(services),
      deepFreeze({ ...others, [dns.name]: endpoints }),
      config,
    )
    expect(stale.length > 0 ? 'stale' : 'not stale').toBe(isStale ? 'stale' : 'not stale')
  }
}
