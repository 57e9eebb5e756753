/**
 * Translates a Service and the nodes into the load balancer that the provider is asked for. Given.
 *
 * Guarantee: each part of the Service that the load balancer cannot provide is named in a warning.
 *
 * Source: cloud-provider `controllers/service/controller.go` (wantsLoadBalancer, stableNodeSetPredicates),
 * `service/helpers/helper.go` (GetLoadBalancerSourceRanges).
 */

import { familyOf, formatIp, parseCidr, parseIp } from '#kit/api/ip-address.ts'
import type { Node, Service } from '#kit/api/objects.ts'
import { HEALTHZ_PORT } from '#kit/contracts/proxy-health.ts'
import type { BalancerSpec } from './provider.ts'

export interface BalancerPlan {
  /** Undefined if the Service cannot have a load balancer. */
  readonly spec: BalancerSpec | undefined
  readonly warnings: readonly string[]
}

const MAX_LISTENERS = 10
const EXCLUDE_NODE = 'node.kubernetes.io/exclude-from-external-load-balancers'
/** The older form of `spec.loadBalancerSourceRanges`. */
const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges'

/** A Service with a `loadBalancerClass` belongs to another controller. */
export function wantsLoadBalancer({ metadata, spec }: Service): boolean {
  return spec?.type === 'LoadBalancer' && !spec.loadBalancerClass && !metadata?.deletionTimestamp
}

export function planBalancer(service: Service, nodes: readonly Node[]): BalancerPlan {
  const { ipFamilies = ['IPv4'], healthCheckNodePort, loadBalancerIP, sessionAffinity } = service.spec ?? {}
  const { listeners, warnings } = planListeners(service)
  if (ipFamilies.includes('IPv6')) warnings.push('The load balancer has no IPv6 address: it supports only IPv4')
  if (loadBalancerIP) warnings.push('spec.loadBalancerIP has no effect: the provider chooses the address')
  const sourceRanges = sourceRangesOf(service)
  if (!sourceRanges) warnings.push('There is no load balancer, because a source range is not a CIDR such as 10.0.0.0/8')
  if (!sourceRanges || listeners.length === 0 || !ipFamilies.includes('IPv4')) return { spec: undefined, warnings }
  const spec = {
    listeners,
    nodes: nodeAddresses(nodes),
    // Only a Service with `externalTrafficPolicy: Local` has a port of its own, at which nodes without its pods fail.
    healthCheckPort: healthCheckNodePort || HEALTHZ_PORT,
    sourceRanges,
    isSticky: sessionAffinity === 'ClientIP',
  }
  return { spec, warnings }
}

export function planListeners({ spec }: Service): Pick<BalancerSpec, 'listeners'> & { warnings: string[] } {
  const listeners: { port: number; nodePort: number }[] = []
  const leftOut = new Map<string, string[]>()
  for (const { port, protocol = 'TCP', nodePort = 0 } of spec?.ports ?? []) {
    const obstacle = obstacleTo(protocol, nodePort, listeners.length)
    if (!obstacle) listeners.push({ port, nodePort })
    else if (leftOut.has(obstacle)) leftOut.get(obstacle)!.push(`${port}/${protocol}`)
    else leftOut.set(obstacle, [`${port}/${protocol}`])
  }
  const warnings = [...leftOut].map(([obstacle, ports]) => {
    const more = ports.length > MAX_LISTENERS ? ` and ${ports.length - MAX_LISTENERS} more` : ''
    return `The load balancer does not serve ${ports.slice(0, MAX_LISTENERS).join(', ')}${more}: ${obstacle}`
  })
  return { listeners, warnings }
}

function obstacleTo(protocol: string, nodePort: number, listenerCount: number): string | undefined {
  if (protocol !== 'TCP') return 'it supports only TCP'
  if (nodePort === 0) return 'it needs a node port. Set spec.allocateLoadBalancerNodePorts to true'
  return listenerCount === MAX_LISTENERS ? `it has at most ${MAX_LISTENERS} ports` : undefined
}

/** Undefined if one of them is not a range. Those of IPv6 are left out, because no client can be in them. */
function sourceRangesOf({ metadata, spec }: Service): string[] | undefined {
  const annotated = metadata?.annotations?.[SOURCE_RANGES]?.trim() || '0.0.0.0/0'
  const texts = spec?.loadBalancerSourceRanges?.length ? spec.loadBalancerSourceRanges : annotated.split(',')
  const ranges: string[] = []
  for (const text of texts) {
    const range = parseCidr(text.trim())
    if (!range) return undefined
    if (range.family === 'IPv4') ranges.push(`${formatIp({ family: 'IPv4', number: range.first })}/${range.length}`)
  }
  return ranges
}

/** A node that is not ready stays in the list, because the health check notices a failure much sooner. */
function nodeAddresses(nodes: readonly Node[]): string[] {
  const included = nodes.filter(
    ({ metadata }) => !metadata?.deletionTimestamp && metadata?.labels?.[EXCLUDE_NODE] === undefined,
  )
  return included
    .flatMap(({ status }) => status?.addresses ?? [])
    .filter(({ type, address }) => type === 'InternalIP' && parseIp(address) && familyOf(address) === 'IPv4')
    .map(({ address }) => address)
    .sort()
}
