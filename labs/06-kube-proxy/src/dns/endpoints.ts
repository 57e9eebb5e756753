/**
 * Names that lead to single pods, and names of ports.
 *
 * A headless Service has no cluster IP. Its name gives the addresses of all pods that are ready, and the client chooses.
 * Each pod has a name of its own, too. So the members of a database find each other, even if their addresses change.
 *
 * Source: kubernetes/dns `docs/specification.md`, "Headless Services"; RFC 2782 (SRV).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Endpoints, Service } from '#kit/api/objects.ts'
import { type DnsRecord, reverseName, serviceName } from '#proxy/given/dns/records.ts'

/**
 * The records of a headless Service (`clusterIP: None`); none for any other Service. Its name leads to the addresses of all ready
 * pods. Each of these pods also has a name of its own, and a PTR record from its address to this name:
 *
 * - "db-0.db.shop.svc.cluster.local" for a pod with the `hostname` "db-0"
 * - "10-244-2-3.db.shop.svc.cluster.local" for a pod without one
 *
 * Ready pods are the `addresses` of the subsets of `endpoints`. One that is in several subsets gets its records only once.
 *
 * @written 6.9 Write the records of a headless Service
 */
export function headlessRecords(service: Service, endpoints: Endpoints | undefined, domain: string): DnsRecord[] {
  if (service.spec?.clusterIP !== 'None') return []
  const name = serviceName(service, domain)
  const ready = (endpoints?.subsets ?? []).flatMap(({ addresses = [] }) => addresses)
  const hostnames = new Map(ready.map(({ ip, hostname }) => [ip, hostname]))
  return [...hostnames].flatMap(([ip, hostname]): DnsRecord[] => {
    const own = ownName(ip, hostname, name)
    return [
      { name, type: 'A', data: ip },
      { name: own, type: 'A', data: ip },
      { name: reverseName(ip), type: 'PTR', data: own },
    ]
  })
}

/**
 * The SRV records of the named ports. Those of the port `http` of the Service `web` have the name
 * "_http._tcp.web.shop.svc.cluster.local". A port without `protocol` uses TCP. An ExternalName has no such records.
 *
 * A client picks any record, looks up the addresses of its `target`, and connects to any of them at its `port`.
 *
 * - Whatever it picks, it reaches a ready pod, at the port where this pod listens.
 * - If the Service has a cluster IP, the client uses it, and learns nothing about the pods.
 * - If the Service is headless, the client can choose each single ready pod that has the port.
 *
 * Mind that the Service may say `port: 80`, while its old pods listen at 5432 and its new ones at 5433.
 *
 * @lab 6.9 Write the records of named ports
 */
export function portRecords(service: Service, endpoints: Endpoints | undefined, domain: string): DnsRecord[] {
  throw new NotImplemented(
    '6.9',
    'portRecords',
    'Write the records of named ports',
    'labs/06-kube-proxy/src/dns/endpoints.ts',
  )
}

/** The name of one pod, below the name of its Service. */
function ownName(ip: string, hostname: string | undefined, service: string): string {
  return `${hostname ?? ip.replaceAll('.', '-')}.${service}`
}
