/**
 * Names of Services, and how to answer a question about a name.
 *
 * Guarantee: an answer depends only on the current Services and endpoints. There is nothing to store and nothing to
 * update.
 *
 * Source: kubernetes/dns `docs/specification.md`; RFC 2308.
 */
import type { Service } from '#kit/api/objects.ts'
import {
  type DnsRecord,
  type DnsRecords,
  type Question,
  reverseName,
  serviceName,
  type ZoneAnswer,
} from '#proxy/given/dns/records.ts'

/**
 * The records of a Service, except for those of its endpoints and ports. Clients ask for the address of its name,
 * "web.shop.svc.cluster.local" (A), and for the name of its address (PTR, from `reverseName`). An ExternalName has no address,
 * and leads to its other name, `spec.externalName` (CNAME). Any other Service without a cluster IP has no records.
 *
 * @written 6.8 Write the records of a Service
 */
export function recordsOf(service: Service, domain: string): DnsRecord[] {
  const name = serviceName(service, domain)
  const { type, clusterIP, externalName = '' } = service.spec ?? {}
  if (type === 'ExternalName') return [{ name, type: 'CNAME', data: externalName }]
  if (!clusterIP || clusterIP === 'None') return []
  return [
    { name, type: 'A', data: clusterIP },
    { name: reverseName(clusterIP), type: 'PTR', data: name },
  ]
}

/**
 * Answers one question. `records` has all names that this server knows, in small letters and without a dot at the end.
 * The name in the question may have capital letters and a final dot.
 *
 * | result | what follows |
 * |---|---|
 * | `found` | the client gets your records: all of the wanted type, and no others. A CNAME fits every type |
 * | `no such name` | the client gives up this name, and any name below it, for all types |
 * | `elsewhere` | a name server outside is asked. It knows all other names, but not `domain` and the names below it |
 *
 * Most clients ask for the IPv4 address (A) and the IPv6 address (AAAA) at once. They must reach a Service that has
 * only one of the two.
 *
 * @lab 6.8 Answer a question
 */
export function answer(question: Question, records: DnsRecords, domain: string): ZoneAnswer {
  const name = question.name.toLowerCase().replace(/\.$/, '')
  // A name without a record of the wanted type still exists: the answer is an empty list.
  const known = records.get(name)
  if (known) {
    return { result: 'found', records: known.filter(({ type }) => type === question.type || type === 'CNAME') }
  }
  return { result: `.${name}`.endsWith(`.${domain}`) ? 'no such name' : 'elsewhere' }
}
