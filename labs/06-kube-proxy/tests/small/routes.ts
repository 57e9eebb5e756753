/** Where the connections of the random stage must end, according to some Services and slices. */
import type { EndpointSlice, Service, Stored } from '#kit/api/objects.ts'
import type { Connection } from '../small-world.ts'

export const SERVICE_LABEL = 'kubernetes.io/service-name'
export const CLUSTER_IPS = ['10.96.0.1', '10.96.0.10', '10.96.0.11', '10.96.0.20']
export const BAD_ADDRESS = 'pod-7'
export const BAD_PORT = 65_536
const PORTS = [
  { protocol: 'tcp', port: 80 },
  { protocol: 'tcp', port: 81 },
  { protocol: 'tcp', port: 53 },
  { protocol: 'udp', port: 53 },
] as const

/** To each address and port that a Service can have: from a pod, and from the node. */
export const CONNECTIONS: readonly Connection[] = CLUSTER_IPS.flatMap((destination) =>
  PORTS.flatMap((port) => (['network', 'node'] as const).map((from) => ({ destination, ...port, from }))),
)

/** A list has "address:port" of each ready pod. A Service that makes no sense may lead anywhere. */
export type Route = string[] | 'rejected' | 'untouched' | 'anywhere'

export interface Objects {
  readonly services: readonly Stored<Service>[]
  readonly slices: readonly Stored<EndpointSlice>[]
}

/** The Service that has this address, and its slices. */
export function objectsAt(clusterIP: string, { services, slices }: Objects): Objects {
  const service = services.find(({ spec }) => spec?.clusterIP === clusterIP)
  if (!service) return { services: [], slices: [] }
  const { namespace, name } = service.metadata
  return {
    services: [service],
    slices: slices.filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_LABEL] === name,
    ),
  }
}

export function routeOf({ destination, protocol, port }: Connection, all: Objects): Route {
  const objects = objectsAt(destination, all)
  if (!makeSense(objects)) return 'anywhere'
  const ports = objects.services[0]?.spec?.ports
  const servicePort = ports?.find((each) => each.port === port && each.protocol?.toLowerCase() === protocol)
  if (!servicePort) return 'untouched'
  const targets = objects.slices.flatMap((slice) => {
    const target = slice.ports?.find(({ name }) => name === servicePort.name)
    const ready = slice.endpoints.filter(({ conditions }) => conditions?.ready)
    return target ? ready.map(({ addresses }) => `${addresses[0]}:${target.port}`) : []
  })
  if (targets.length === 0) return 'rejected'
  // The guide says that such a pod counts once, but not at which of its ports.
  const addresses = new Set(targets.map((target) => target.split(':')[0]))
  return addresses.size < new Set(targets).size ? 'anywhere' : [...new Set(targets)]
}

function makeSense({ services, slices }: Objects): boolean {
  const hasBadPort = services.some(({ spec }) => spec?.ports?.some(({ port }) => port === BAD_PORT))
  const hasBadAddress = slices.some(({ endpoints }) => endpoints.some(({ addresses }) => addresses[0] === BAD_ADDRESS))
  return !hasBadPort && !hasBadAddress
}
