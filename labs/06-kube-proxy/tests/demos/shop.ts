/** The shop's Service and its pods, for the demos of the core steps. */
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { buildRules } from '#proxy/given/rules.ts'
import type { Walk } from '#simulators/packet-walk.ts'
import { config, endpoint, servicePort } from '../fixtures.ts'

export const SHOP = servicePort({ name: 'default/shop' })
export const PODS = {
  'pod a': endpoint('10.244.1.5'),
  'pod b': endpoint('10.244.2.7'),
  'pod c': endpoint('10.244.3.4'),
}

export function shopRules(
  different: Partial<ServicePortInfo> = {},
  endpoints: readonly EndpointInfo[] = Object.values(PODS),
): Rules {
  return buildRules([{ ...SHOP, ...different }], { [SHOP.name]: endpoints }, config)
}

/** The name of the pod that gets this packet, if any does. */
export function podOf(
  { outcome, destination, port }: Walk,
  pods: Readonly<Record<string, EndpointInfo>> = PODS,
): string | undefined {
  if (outcome !== 'forwarded') return undefined
  return Object.entries(pods).find(([, pod]) => pod.ip === destination && pod.port === port)?.[0]
}
