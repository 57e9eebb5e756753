/**
 * The names of a cluster: follows Services and EndpointSlices, and makes the zone anew when one of them has changed.
 */
import {
  type EndpointSlice,
  type EndpointSubset,
  type Endpoints,
  objectKey,
  type Service,
  type Stored,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import { headlessRecords, portRecords } from '#proxy/dns/endpoints.ts'
import { answer, recordsOf } from '#proxy/dns/services.ts'
import { serviceKeyOf } from '../service-states.ts'
import type { DnsRecord, Question, ZoneAnswer } from './records.ts'

export interface ZoneOptions {
  readonly client: ApiClient
  /** "cluster.local" */
  readonly domain: string
  readonly clock?: Clock
  readonly log: Log
}

export interface FollowedZone {
  answer(question: Question): ZoneAnswer
  stop(): void
}

/** Resolves when the first lists are complete. */
export async function followZone({ client, domain, clock = systemClock, log }: ZoneOptions): Promise<FollowedZone> {
  let zone: Zone | undefined
  const changed = () => {
    zone = undefined
  }
  const watching = { client, clock, log, handlers: { added: changed, updated: changed, deleted: changed } }
  const services = startListWatch<Service>({ ...watching, resource: resources.services })
  const slices = startListWatch<EndpointSlice>({ ...watching, resource: resources.endpointSlices })
  await Promise.all([services.synced, slices.synced])

  const records = () => {
    const endpoints = endpointsOfSlices(slices.list())
    return services.list().flatMap((service) => serviceRecords(service, endpoints.get(objectKey(service)), domain))
  }
  return {
    answer(question) {
      zone ??= new Zone(records(), domain)
      return zone.answer(question)
    },
    stop() {
      services.stop()
      slices.stop()
    },
  }
}

/**
 * The endpoints of each Service, from its EndpointSlices. The DNS records are made from them.
 *
 * An Endpoints object has the addresses of only one family. Slices have all of them.
 *
 * By the key of the Service.
 */
export function endpointsOfSlices(slices: readonly Stored<EndpointSlice>[]): ReadonlyMap<string, Endpoints> {
  const found = new Map<string, { subsets: EndpointSubset[] }>()
  for (const slice of slices) {
    const key = serviceKeyOf(slice)
    const endpoints = found.get(key) ?? { subsets: [] }
    endpoints.subsets.push(subsetOf(slice))
    found.set(key, endpoints)
  }
  return found
}

/**
 * Step 6.9 is promised a subset as in an Endpoints object, which has neither `null` nor "" as the
 * name of a port. `ready` is true if it is not given.
 */
function subsetOf({ endpoints, ports }: EndpointSlice): EndpointSubset {
  const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
  return {
    addresses: ready.flatMap(({ addresses, hostname }) =>
      addresses.map((ip) => ({ ip, ...(hostname && { hostname }) })),
    ),
    ports: (ports ?? []).flatMap(({ name, port, ...rest }) => (port ? [{ ...rest, ...(name && { name }), port }] : [])),
  }
}

/**
 * All DNS records of one Service. Steps 6.8 and 6.9 write them.
 */
export function serviceRecords(service: Service, endpoints: Endpoints | undefined, domain: string): DnsRecord[] {
  return [
    ...withEachAddress(service).flatMap((each) => recordsOf(each, domain)),
    ...headlessRecords(service, endpoints, domain),
    ...portRecords(service, endpoints, domain),
  ].map(inItsFamily)
}

/** In a dual-stack cluster, a Service may have two cluster IPs. */
function withEachAddress(service: Service): Service[] {
  const { spec } = service
  const others = (spec?.clusterIPs ?? []).slice(1)
  return [service, ...others.map((clusterIP) => ({ ...service, spec: { ...spec, clusterIP } }))]
}

/**
 * The steps write records as for IPv4. Those of an IPv6 address have another type, and a name cannot have its colons.
 */
function inItsFamily(record: DnsRecord): DnsRecord {
  const name = withoutColons(record.name)
  if (record.type === 'SRV')
    return { ...record, name, data: { ...record.data, target: withoutColons(record.data.target) } }
  if (record.type === 'A') return { ...record, name, type: record.data.includes(':') ? 'AAAA' : 'A' }
  return { ...record, name, data: withoutColons(record.data) }
}

function withoutColons(name: string): string {
  return name.replaceAll(':', '-')
}

/**
 * All names of the cluster, ready for questions. Step 6.8 answers them.
 *
 * Source: kubernetes/dns `docs/specification.md`.
 */
export class Zone {
  readonly #domain: string
  readonly #records = new Map<string, DnsRecord[]>()

  constructor(records: Iterable<DnsRecord>, domain: string) {
    this.#domain = domain
    this.#add(domain)
    for (const record of records) {
      this.#add(record.name).push(record)
      // The names above it exist, too: `shop.svc.cluster.local`.
      for (let name = record.name; name.endsWith(`.${domain}`); name = name.slice(name.indexOf('.') + 1))
        this.#add(name)
    }
  }

  #add(name: string): DnsRecord[] {
    const records = this.#records.get(name) ?? []
    this.#records.set(name, records)
    return records
  }

  answer(question: Question): ZoneAnswer {
    return answer(question, this.#podRecords(question.name.toLowerCase()) ?? this.#records, this.#domain)
  }

  /** `10-244-1-2.shop.pod.cluster.local` is the address in it, whether there is such a pod or not. */
  #podRecords(name: string): ReadonlyMap<string, readonly DnsRecord[]> | undefined {
    const [, pod = '', dashed, domain] = /^((\d+-\d+-\d+-\d+)\.[^.]+\.pod\.(.+?))\.?$/.exec(name) ?? []
    if (!dashed || domain !== this.#domain) return undefined
    return new Map([[pod, [{ name: pod, type: 'A', data: dashed.replaceAll('-', '.') }]]])
  }
}
