/**
 * IPVS: the kernel has a load balancer of its own, with a table of *virtual servers* and their *real servers*.
 *
 * Source: kubernetes `pkg/proxy/ipvs/proxier.go` (syncService, syncEndpoint), `pkg/proxy/ipvs/graceful_termination.go`.
 */
import type { EndpointsByServicePort, ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { VirtualServer } from '#proxy/given/ipvs/virtual-server.ts'
import { usableEndpoints } from './endpoints.ts'

/**
 * The virtual servers of all Service ports, in their order: one for each address at which clients reach the Service port. These
 * are the cluster IP, the external IPs, the load balancer's addresses, and then the node (`nodeIp`) with the node port.
 *
 * The real servers are the endpoints that may get traffic, each with the weight 1.
 *
 * @written 6.13 List the virtual servers
 */
export function virtualServers(
  services: readonly ServicePortInfo[],
  endpoints: EndpointsByServicePort,
  nodeIp: string,
): VirtualServer[] {
  return services.flatMap((service) => {
    const { protocol, affinitySeconds, port, nodePort } = service
    const usable = usableEndpoints(endpoints[service.name] ?? [])
    const realServers = usable.map((endpoint) => ({ address: `${endpoint.ip}:${endpoint.port}`, weight: 1 }))
    const addresses = [service.clusterIP, ...service.externalIPs, ...service.loadBalancerIPs].map(
      (ip) => `${ip}:${port}`,
    )
    const all = nodePort === 0 ? addresses : [...addresses, `${nodeIp}:${nodePort}`]
    return all.map((address) => ({ protocol, address, affinitySeconds, realServers }))
  })
}

/**
 * The text for `ipvsadm --restore` that brings `present` closer to `wanted`, one command a line. The caller reads the
 * table and calls you again every few seconds.
 *
 * | command | what it does |
 * |---|---|
 * | `-A -t 10.96.5.1:80 -s rr` | adds a virtual server. With session affinity of 600 seconds, add `-p 600`. `-E` instead of `-A` changes one |
 * | `-D -t 10.96.5.1:80` | deletes a virtual server, with its real servers and their connections |
 * | `-a -t 10.96.5.1:80 -r 10.244.1.5:8080 -m -w 1` | adds a real server with the weight 1. `-e` instead of `-a` changes one |
 * | `-d -t 10.96.5.1:80 -r 10.244.1.5:8080` | deletes a real server, and cuts its connections |
 *
 * `-t` is for TCP. For UDP it is `-u`, and for SCTP `--sctp-service`. `-m` lets IPVS replace the address and the port.
 * The kernel refuses to add what exists, and to change or delete what does not.
 *
 * - New connections go where `wanted` says, at once. A virtual server that is not wanted goes at once, too.
 * - As long as a TCP virtual server is wanted, none of its open `connections` is cut, not even to a pod that is
 *   leaving.
 * - With UDP and SCTP, a real server that is not wanted goes at once. Otherwise, a client would stay with a dead pod.
 * - Nothing stays in the table that is neither wanted nor in use.
 * - Each command changes something, so the text is empty if there is nothing to do.
 *
 * @lab 6.13 Write only what has changed
 */
export function ipvsChanges(present: readonly VirtualServer[], wanted: readonly VirtualServer[]): string {
  const known = new Map(present.map((server) => [nameOf(server), server]))
  const names = new Set(wanted.map(nameOf))
  const commands = [
    ...present.map(nameOf).flatMap((name) => (names.has(name) ? [] : [`-D ${name}`])),
    ...wanted.flatMap((server) => serverChanges(known.get(nameOf(server)), server)),
  ]
  return commands.map((command) => `${command}\n`).join('')
}

/** @solution-only */
const SERVICE_OPTIONS = { TCP: '-t', UDP: '-u', SCTP: '--sctp-service' } as const

/** @solution-only */
function nameOf({ protocol, address }: VirtualServer): string {
  return `${SERVICE_OPTIONS[protocol]} ${address}`
}

/** @solution-only */
function serverChanges(present: VirtualServer | undefined, wanted: VirtualServer): string[] {
  const name = nameOf(wanted)
  const affinity = wanted.affinitySeconds > 0 ? ` -p ${wanted.affinitySeconds}` : ''
  const isSame = present?.affinitySeconds === wanted.affinitySeconds
  const before = new Map((present?.realServers ?? []).map((server) => [server.address, server]))
  const after = new Set(wanted.realServers.map(({ address }) => address))
  return [
    ...(isSame ? [] : [`${present ? '-E' : '-A'} ${name} -s rr${affinity}`]),
    ...wanted.realServers.flatMap(({ address, weight }) => {
      if (before.get(address)?.weight === weight) return []
      return [`${before.has(address) ? '-e' : '-a'} ${name} -r ${address} -m -w ${weight}`]
    }),
    ...[...before.values()].flatMap(({ address, weight, connections = 0 }) => {
      if (after.has(address)) return []
      if (connections === 0 || wanted.protocol !== 'TCP') return [`-d ${name} -r ${address}`]
      // With the weight 0, it keeps its connections and gets no new ones. A later call deletes it.
      return weight === 0 ? [] : [`-e ${name} -r ${address} -m -w 0`]
    }),
  ]
}
