/**
 * The endpoints of each Service port: collected from EndpointSlices, then reduced to those that may get traffic.
 *
 * Source: kubernetes `pkg/proxy/endpointslicecache.go`, `pkg/proxy/topology.go`, KEP-1669.
 */
import type { EndpointSlice } from '#kit/api/objects.ts'
import type { EndpointInfo, EndpointsByServicePort, ServicePortName } from '#kit/contracts/proxy.ts'
import { servicePortName } from './service-ports.ts'

/**
 * The label with the name of the EndpointSlice's Service.
 */
const SERVICE_NAME_LABEL = 'kubernetes.io/service-name'

/**
 * The endpoints of all slices, grouped by Service port. A slice of the Service `web` in the namespace `default`, with
 * the port `http` (8080) and the address 10.244.1.5, gives
 * `{ 'default/web:http': [{ ip: '10.244.1.5', port: 8080, ready: true, … }] }`. The result is a plain object, no Map.
 *
 * The caller gives each entry of a list the same share of the connections, and each "ip:port" must get the same share.
 * But slices change one at a time, so an endpoint that moves is in two of them for a moment. If they disagree about
 * its conditions, either may win. Each list is sorted by the text "ip:port".
 *
 * Rules of the API:
 *
 * - The Service's name is in the slice's label `kubernetes.io/service-name`. Slices without this label are ignored, and
 *   so are slices with another `addressType` than IPv4, and ports without a number.
 * - The first of an endpoint's `addresses` counts. A missing condition means `ready: true`, `serving: true` and
 *   `terminating: false`. An endpoint is local if its `nodeName` is this node's name.
 *
 * In a dual-stack cluster, the caller also shows slices of IPv6 with the type IPv4, so an address may contain colons.
 *
 * @lab 6.1 Collect the endpoints of each Service port
 */
export function endpointsByServicePort(slices: readonly EndpointSlice[], nodeName: string): EndpointsByServicePort {
  const gathered = new Map<ServicePortName, Map<string, EndpointInfo>>()
  for (const slice of slices) {
    const service = slice.metadata?.labels?.[SERVICE_NAME_LABEL]
    if (!service || slice.addressType !== 'IPv4') continue
    for (const { name, port } of slice.ports ?? []) {
      if (port === undefined || port === null) continue
      const key = servicePortName(slice.metadata?.namespace ?? 'default', service, name)
      // By "ip:port": an endpoint that moves from slice to slice is in both for a while, and counts once.
      const endpoints = gathered.get(key) ?? new Map<string, EndpointInfo>()
      gathered.set(key, endpoints)
      for (const { addresses, conditions = {}, nodeName: on } of slice.endpoints ?? []) {
        const [ip] = addresses
        if (!ip || endpoints.has(`${ip}:${port}`)) continue
        const { ready = true, serving = true, terminating = false } = conditions
        endpoints.set(`${ip}:${port}`, { ip, port, ready, serving, terminating, isLocal: on === nodeName })
      }
    }
  }
  return Object.fromEntries([...gathered].map(([name, endpoints]) => [name, inOrder(endpoints)]))
}

function inOrder(endpoints: ReadonlyMap<string, EndpointInfo>): EndpointInfo[] {
  return [...endpoints].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, endpoint]) => endpoint)
}

/**
 * The endpoints that may get new connections, in the order given.
 *
 * A `ready` endpoint always may, whatever its other conditions say. One that is `terminating` and still `serving` may
 * stop at any moment: it should get no new client, but it is better than a refused connection. No other endpoint may.
 *
 * @lab 6.1 Choose the endpoints that may get traffic
 */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): EndpointInfo[] {
  const ready = endpoints.filter((endpoint) => endpoint.ready)
  // If a rolling update stops the old pods before the new ones are ready, only the terminating pods can answer.
  return ready.length > 0 ? ready : endpoints.filter((endpoint) => endpoint.serving && endpoint.terminating)
}
