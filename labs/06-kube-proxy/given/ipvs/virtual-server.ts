/**
 * IPVS, the load balancer in the Linux kernel, as plain data; and what `ipvsadm --restore` does with text, without a kernel.
 *
 * Source: ipvsadm(8).
 */
import type { Protocol } from '#kit/contracts/proxy.ts'

/** An address and a port for which the kernel balances connections. */
export interface VirtualServer {
  readonly protocol: Protocol
  /** "10.96.5.1:80" */
  readonly address: string
  /** How long a client keeps its real server. 0 means no session affinity. */
  readonly affinitySeconds: number
  readonly realServers: readonly RealServer[]
}

/** An endpoint, as IPVS calls it. */
export interface RealServer {
  /** "10.244.1.5:8080" */
  readonly address: string
  /** With the weight 0, it gets no new connections, and keeps those that it has. */
  readonly weight: number
  /** Its open connections now. In what is wanted, this does not matter. */
  readonly connections?: number
}

/** Reads and writes the IPVS table of one network stack. */
export interface IpvsApplier {
  list(): Promise<readonly VirtualServer[]>
  /** Runs the commands of one `ipvsadm --restore`. Throws if one is refused. Others may have had their effect. */
  restore(text: string): Promise<void>
}

const SERVICES: Readonly<Record<string, Protocol>> = { '-t': 'TCP', '-u': 'UDP', '--sctp-service': 'SCTP' }

/** Returns the new virtual servers, or throws where `ipvsadm --restore` would refuse. */
export function restoreIpvs(present: readonly VirtualServer[], text: string): VirtualServer[] {
  const servers = new Map(present.map((server) => [`${server.protocol} ${server.address}`, server]))
  for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
    const [command = '', service = '', address = '', ...options] = line.trim().split(/\s+/)
    const protocol = SERVICES[service]
    if (!protocol) throw new Error(`A virtual server begins with -t, -u or --sctp-service: ${line}`)
    const key = `${protocol} ${address}`
    const known = servers.get(key)
    if (command === '-A' ? known : !known)
      throw new Error(`This virtual server ${known ? 'exists' : 'does not exist'}: ${line}`)
    if (command === '-D') servers.delete(key)
    else if (command === '-A' || command === '-E') {
      if (optionOf(options, '-s') !== 'rr') throw new Error(`Without -s rr, real servers do not take turns: ${line}`)
      const affinitySeconds = Number(optionOf(options, '-p') ?? 0)
      if (options.includes('-p') && !(affinitySeconds > 0)) {
        throw new Error(`-p needs 1 or more seconds. Without session affinity, leave it out: ${line}`)
      }
      servers.set(key, { protocol, address, affinitySeconds, realServers: known?.realServers ?? [] })
    } else servers.set(key, { ...known!, realServers: withRealServer(known!.realServers, command, options, line) })
  }
  return [...servers.values()]
}

function withRealServer(
  present: readonly RealServer[],
  command: string,
  options: readonly string[],
  line: string,
): RealServer[] {
  const address = optionOf(options, '-r')
  const known = present.find((server) => server.address === address)
  if (!address) throw new Error(`-r with the address of the real server is missing: ${line}`)
  if (command === '-a' ? known : !known)
    throw new Error(`This real server ${known ? 'exists' : 'does not exist'}: ${line}`)
  if (command === '-d') return present.filter((server) => server !== known)
  if (command !== '-a' && command !== '-e') throw new Error(`ipvsadm has no such command: ${line}`)
  if (!options.includes('-m')) throw new Error(`Without -m, the port of a packet cannot change: ${line}`)
  const changed = { ...known, address, weight: Number(optionOf(options, '-w') ?? 1) }
  return known ? present.map((server) => (server === known ? changed : server)) : [...present, changed]
}

function optionOf(options: readonly string[], name: string): string | undefined {
  const at = options.indexOf(name)
  return at < 0 ? undefined : options[at + 1]
}
