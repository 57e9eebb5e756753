/**
 * Services with their ports and endpoints, and the endpoints near this node.
 *
 * It hears about each change, and works out only what has changed. So one change among thousands of Services costs as much as one
 * Service.
 */
import { type EndpointSlice, objectKey, type Service, type Stored } from '#kit/api/objects.ts'
import type { ListWatchHandlers } from '#kit/contracts/list-watch.ts'
import type { EndpointsByServicePort, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { endpointsByServicePort } from '#proxy/endpoints.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'
import { type NearEndpoints, preferredEndpoints } from './topology.ts'

export interface ServiceState {
  readonly ports: readonly ServicePortInfo[]
  readonly endpoints: EndpointsByServicePort
  readonly near: NearEndpoints
}

export class ServiceStates {
  readonly #nodeName: string
  readonly #notify: () => void
  readonly #services = new Map<string, Service>()
  /** By the key of their Service, then by their name. */
  readonly #slices = new Map<string, Map<string, EndpointSlice>>()
  readonly #states = new Map<string, ServiceState>()
  readonly #changed = new Set<string>()
  #zone: string | undefined

  /** @param notify is called for each change */
  constructor(nodeName: string, notify: () => void) {
    this.#nodeName = nodeName
    this.#notify = notify
  }

  readonly serviceHandlers: ListWatchHandlers<Service> = {
    added: (service) => this.#putService(service),
    updated: (service) => this.#putService(service),
    deleted: (service) => {
      this.#services.delete(objectKey(service))
      this.#mark(objectKey(service))
    },
  }

  readonly sliceHandlers: ListWatchHandlers<EndpointSlice> = {
    added: (slice) => this.#putSlice(slice),
    updated: (slice, before) => {
      this.#removeSlice(before)
      this.#putSlice(slice)
    },
    deleted: (slice) => this.#removeSlice(slice),
  }

  /** Brings the changed Services up to date, and returns them by their keys. A deleted one has no state. */
  update(zone: string | undefined): Map<string, ServiceState | undefined> {
    if (zone !== this.#zone) for (const key of this.#services.keys()) this.#changed.add(key)
    this.#zone = zone
    const updated = new Map([...this.#changed].map((key) => [key, this.#read(key)]))
    for (const [key, state] of updated) {
      if (state) this.#states.set(key, state)
      else this.#states.delete(key)
    }
    this.#changed.clear()
    return updated
  }

  get all(): ReadonlyMap<string, ServiceState> {
    return this.#states
  }

  /** The Service ports that are like this, and the endpoints of their Services. */
  select(isWanted: (port: ServicePortInfo) => boolean): [ServicePortInfo[], EndpointsByServicePort] {
    const states = [...this.#states.values()].filter(({ ports }) => ports.some(isWanted))
    const ports = states.flatMap((state) => state.ports.filter(isWanted))
    return [ports, Object.assign({}, ...states.map(({ endpoints }) => endpoints))]
  }

  #read(key: string): ServiceState | undefined {
    const service = this.#services.get(key)
    if (!service) return undefined
    const slices = [...(this.#slices.get(key)?.values() ?? [])].map((slice) => forService(service, slice))
    return {
      ports: servicePortsOf(service),
      endpoints: endpointsByServicePort(slices, this.#nodeName),
      near: preferredEndpoints(slices, this.#nodeName, this.#zone),
    }
  }

  #mark(key: string): void {
    this.#changed.add(key)
    this.#notify()
  }

  #putService(service: Stored<Service>): void {
    this.#services.set(objectKey(service), service)
    this.#mark(objectKey(service))
  }

  #putSlice(slice: Stored<EndpointSlice>): void {
    const key = serviceKeyOf(slice)
    const slices = this.#slices.get(key) ?? new Map<string, EndpointSlice>()
    this.#slices.set(key, slices.set(slice.metadata.name, slice))
    this.#mark(key)
  }

  #removeSlice(slice: Stored<EndpointSlice>): void {
    const key = serviceKeyOf(slice)
    const slices = this.#slices.get(key)
    slices?.delete(slice.metadata.name)
    if (slices?.size === 0) this.#slices.delete(key)
    this.#mark(key)
  }
}

/** The key of the Service to which a slice belongs. */
export function serviceKeyOf({ metadata }: Stored<EndpointSlice>): string {
  return `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`
}

/**
 * The slice with only the ports that the Service has under the same name and protocol. Its lists are never `null`, which
 * the API server sends for an empty one.
 */
function forService({ spec }: Service, slice: EndpointSlice): EndpointSlice {
  const portKey = ({ name, protocol }: { name?: string; protocol?: string }) => `${name ?? ''}/${protocol ?? 'TCP'}`
  const ofService = new Set(spec?.ports?.map(portKey))
  const ports = (slice.ports ?? []).filter((port) => ofService.has(portKey(port)))
  return { ...slice, endpoints: slice.endpoints ?? [], ports }
}
