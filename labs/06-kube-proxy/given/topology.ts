/**
 * Topology hints: traffic stays in the zone of the node, where the controller has distributed the endpoints over the zones.
 *
 * Guarantee: hints never cut off a Service. If one ready endpoint has no hint, or none is for this zone, all hints are ignored.
 *
 * With `trafficDistribution: PreferSameNode`, the endpoints also have hints for nodes. These have the same guarantee, and
 * come before the hints for zones.
 *
 * Source: kubernetes `pkg/proxy/topology.go` (topologyModeFromHints), KEP-2433, KEP-4444, KEP-3015.
 */
import type { Endpoint, EndpointSlice, Node } from '#kit/api/objects.ts'
import type { ServicePortName } from '#kit/contracts/proxy.ts'
import { servicePortName } from '#proxy/service-ports.ts'

/** The addresses of the endpoints for this node or its zone. Service ports that are not here use all endpoints. */
export type NearEndpoints = ReadonlyMap<ServicePortName, ReadonlySet<string>>

export function zoneOf(node: Node | undefined): string | undefined {
  return node?.metadata?.labels?.['topology.kubernetes.io/zone']
}

export function preferredEndpoints(
  slices: readonly EndpointSlice[],
  nodeName: string,
  zone: string | undefined,
): NearEndpoints {
  return new Map([...hintedFor(slices, 'forZones', zone), ...hintedFor(slices, 'forNodes', nodeName)])
}

function hintedFor(slices: readonly EndpointSlice[], kind: 'forZones' | 'forNodes', place: string | undefined) {
  const near = readyAddresses(slices, ({ hints }) => hints?.[kind]?.some(({ name }) => name === place) ?? false)
  for (const key of readyAddresses(slices, ({ hints }) => !hints?.[kind]?.length).keys()) near.delete(key)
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
