/**
 * The addresses that this machine uses, and where it sends packets. A VPN often has only one address of its own, and
 * keeps its routes in a separate table, so the list of interfaces is not enough. Nothing here sends a packet or needs root.
 */
import { networkInterfaces } from 'node:os'
import { parseCidr } from '#kit/api/ip-address.ts'
import { findProgram, type ProgramResult, runProgram } from '../images/host-program.ts'

export interface UsedRange {
  /** "10.0.0.0/8", or a single address. */
  readonly cidr: string
  /** For messages: "the interface wlan0". */
  readonly usedBy: string
}

/** No private network is wider. A wider route is a part of a default route, which many VPNs write as two halves. */
const SHORTEST_PREFIX = 8
const ROUTE = /^(?:(local|blackhole|unreachable|prohibit) )?([\d.]+(?:\/(\d+))?)(?: |$)/
/** The kernel's answers for routes of the types unreachable, prohibit and blackhole. */
const DISCARDED = /RTNETLINK answers: (No route to host|Network is unreachable|Permission denied|Invalid argument)/

/** The IPv4 networks of all interfaces, and the destinations in all routing tables. */
export async function rangesOfThisMachine(): Promise<UsedRange[]> {
  const ofInterfaces = interfaceAddresses().map(({ name, cidr }) => ({ cidr, usedBy: `the interface ${name}` }))
  const { stdout } = await ipRoute('show', 'table', 'all')
  return [...ofInterfaces, ...parseRoutes(stdout)]
}

/** @param text the output of `ip route show` */
export function parseRoutes(text: string): UsedRange[] {
  return text.split('\n').flatMap((line) => {
    const [, type = 'unicast', cidr, prefix = 32] = ROUTE.exec(line) ?? []
    if (!cidr || Number(prefix) < SHORTEST_PREFIX) return []
    const device = deviceOf(line)
    return { cidr, usedBy: device ? `the interface ${device}` : `a route of the type ${type}` }
  })
}

export function overlaps(cidr: string, other: string): boolean {
  const one = parseCidr(cidr)
  const two = parseCidr(other)
  if (!one || !two || one.family !== two.family) return false
  return one.first <= two.last && two.first <= one.last
}

/** Where the packets for `ip` go, if that is not the bridge on which this machine has the address `gateway`. */
export async function diversionOf(ip: string, gateway: string): Promise<string | undefined> {
  const { stdout, stderr } = await ipRoute('get', ip)
  if (DISCARDED.test(stderr)) return 'a route that discards them'
  const bridge = interfaceAddresses().find(({ address }) => address === gateway)?.name
  const device = deviceOf(stdout)
  return bridge && device && device !== bridge ? `the interface ${device}` : undefined
}

function interfaceAddresses(): { name: string; address: string; cidr: string }[] {
  return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
    addresses.flatMap(({ family, address, cidr }) => (family === 'IPv4' && cidr ? { name, address, cidr } : [])),
  )
}

function deviceOf(route: string): string | undefined {
  return / dev (\S+)/.exec(route)?.[1]
}

/** The kit's images need `ip` or busybox, so a machine that runs the components has one of them. */
async function ipRoute(...words: string[]): Promise<ProgramResult> {
  const ip = await findProgram('ip')
  const args = ['-4', 'route', ...words]
  const isOwnProgram = ip !== undefined && !ip.endsWith('/busybox')
  return isOwnProgram ? runProgram(ip, args) : runProgram('busybox', ['ip', ...args])
}
