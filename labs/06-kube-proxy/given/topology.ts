/**
 * Topology hints: traffic stays in the zone of the node, where the controller has distributed the endpoints over the zones.
 *
 * Guarantee: hints never cut off a Service. If one ready endpoint has no hint, or none is for this zone, all hints are ignored.
 *
 * With `trafficDistribution: PreferSameNode`, endpoints on the node itself come first. Upstream has hints for that,
 * too. The EndpointSlices of 1.32 have no field for them, so here the `nodeName` of an endpoint decides.
 *
 * Source: kubernetes `pkg/proxy/topology.go` (canUseTopology), KEP-2433, KEP-4444, KEP-3015.
 */
import type { Endpoint, EndpointSlice, Node, Service } from '#kit/api/objects.ts'
import type { ServicePortName } from '#kit/contracts/proxy.ts'
import { servicePortName } from '#proxy/service-ports.ts'

/** The addresses of the endpoints for this node or its zone. Service ports that are not here use all endpoints. */
export type NearEndpoints = ReadonlyMap<ServicePortName, ReadonlySet<string>>

export function zoneOf(node: Node | undefined): string | undefined {
  return node?.metadata?.labels?.['topology.kubernetes.io/zone']
}

export function preferredEndpoints(
  { spec }: Service,
  slices: readonly EndpointSlice[],
  nodeName: string,
  zone: string | undefined,
): NearEndpoints {
  const inZone = nearEndpoints(slices, zone)
  if (spec?.trafficDistribution !== 'PreferSameNode') return inZone
  return new Map([...inZone, ...readyAddresses(slices, (endpoint) => endpoint.nodeName === nodeName)])
}

export function nearEndpoints(slices: readonly EndpointSlice[], zone: string | undefined): NearEndpoints {
  if (!zone) return new Map()
  const near = readyAddresses(slices, ({ hints }) => hints?.forZones?.some(({ name }) => name === zone) ?? false)
  for (const key of readyAddresses(slices, ({ hints }) => !hints?.forZones?.length).keys()) near.delete(key)
  return near
}

/** The ready endpoints that are wanted. Service ports without any are left out. */
function readyAddresses(slices: readonly EndpointSlice[], isWanted: (endpoint: Endpoint) => boolean) {
  const found = new Map<ServicePortName, Set<string>>()
  for (const { metadata, ports, endpoints } of slices) {
    const service = metadata?.labels?.['kubernetes.io/service-name']
    if (!service) continue
    const wanted = (endpoints ?? []).filter((endpoint) => endpoint.conditions?.ready !== false && isWanted(endpoint))
    for (const { name } of ports ?? []) {
      const key = servicePortName(metadata.namespace ?? 'default', service, name)
      for (const { addresses } of wanted) found.set(key, (found.get(key) ?? new Set<string>()).add(addresses[0]!))
    }
  }
  return found
}
