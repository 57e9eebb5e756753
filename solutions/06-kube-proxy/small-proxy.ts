/**
 * A whole kube-proxy. No packet passes through it: it tells the kernel to replace the
 * address of a Service by that of a ready pod.
 *
 * No machine has a Service's address. It exists only in these rules, on every node.
 * They are a function of the Services and their EndpointSlices, so each pass computes
 * all of them, and replaces the old ones in one transaction.
 *
 * Guarantee: a restart of the proxy disturbs no connection, and an invalid Service does
 * not affect the others.
 * Left out: node ports, session affinity, traffic policies, updates of single
 * Services, stale UDP flows, DNS, NetworkPolicies.
 *
 * @whole
 */
import { parseIp } from '#kit/api/ip-address.ts'
import type { EndpointSlice, Service, ServicePort } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { parseIptablesSave, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import type { Iptables } from '#proxy/given/small/iptables.ts'

/** The lines for iptables-restore, by table. */
type Rules = { nat: string[]; filter: string[] }
type Backend = { ip: string; port: number }

/**
 * Nobody tells us when the node loses its rules. So they are written again after this
 * time, also without a change.
 */
const REWRITE_MS = 10_000

/**
 * Our chains, and the kernel's chains that jump to them. Packets of pods pass
 * PREROUTING and FORWARD. Those of the node itself pass OUTPUT.
 */
const CHAINS = [
  { table: 'nat', chain: 'KUBE-SERVICES', from: ['PREROUTING', 'OUTPUT'] },
  { table: 'nat', chain: 'KUBE-POSTROUTING', from: ['POSTROUTING'] },
  { table: 'filter', chain: 'KUBE-SERVICES', from: ['FORWARD', 'OUTPUT'] },
]

/**
 * Keeps the packet rules of this node so that the cluster IP of each Service leads to
 * its ready pods, until `context.signal` aborts. The guide has the rules and the
 * stages.
 *
 * @lab 6.14 Turn Services and EndpointSlices into packet rules
 */
export async function runProxy(context: Context, iptables: Iptables): Promise<void> {
  const { clock } = context
  const loop = createControlLoop(context)
  // Wait for both lists. The kernel still has the rules from before our restart, and
  // with only one list we would replace them with wrong ones.
  const services = await loop.cache<Service>(resources.services)
  const slices = await loop.cache<EndpointSlice>(resources.endpointSlices)
  let written: { text: string; atMs: number } | undefined

  /** Runs after each change in a cache, and once a second. */
  async function pass(): Promise<void> {
    const rules: Rules = { nat: [], filter: [] }
    for (const service of services()) {
      const what = `Service ${service.metadata.namespace}/${service.metadata.name}`
      await loop.attempt(what, async () => addRules(rules, service, slices()))
    }
    const text = JSON.stringify(rules)
    if (written?.text === text && clock.now() < written.atMs + REWRITE_MS) return
    // If the write fails, we do not know what the kernel has.
    written = undefined
    await write(rules, iptables)
    written = { text, atMs: clock.now() }
  }

  await loop.run(pass)
}

function addRules(rules: Rules, service: Service, allSlices: EndpointSlice[]): void {
  const { clusterIP, ports } = service.spec ?? {}
  if (!clusterIP || clusterIP === 'None') return
  checkedIp(clusterIP)
  const slices = allSlices.filter((slice) => belongsTo(slice, service))
  for (const servicePort of ports ?? []) {
    const protocol = checkedProtocol(servicePort.protocol)
    const dport = checkedPort(servicePort.port)
    const match = `-A KUBE-SERVICES -d ${clusterIP} -p ${protocol} --dport ${dport}`
    const backends = backendsOf(slices, servicePort)
    if (backends.length === 0) {
      // Without this rule, the client would wait for its timeout.
      const reply = protocol === 'tcp' ? 'tcp-reset' : 'icmp-port-unreachable'
      rules.filter.push(`${match} -j REJECT --reject-with ${reply}`)
    }
    for (const [at, { ip, port }] of backends.entries()) {
      const chance = chanceOf(at, backends.length)
      rules.nat.push(`${match}${chance} -j DNAT --to-destination ${ip}:${port}`)
      // A pod that is sent to itself must see the node as the sender. Otherwise, its
      // answer would not pass the node, which translates it back.
      rules.nat.push(`-A KUBE-POSTROUTING -s ${ip} -d ${ip} -j MASQUERADE`)
    }
  }
}

/** The last rule has no condition, so that no packet is left over. */
function chanceOf(at: number, count: number): string {
  if (at === count - 1) return ''
  // The first rule that matches decides. Of three pods, the first gets a third, the
  // second half of the rest, and the last all that is left.
  const probability = 1 / (count - at)
  return ` -m statistic --mode random --probability ${probability.toFixed(10)}`
}

function belongsTo({ metadata }: EndpointSlice, service: Service): boolean {
  const name = metadata?.labels?.['kubernetes.io/service-name']
  const namespace = service.metadata?.namespace
  return name === service.metadata?.name && metadata?.namespace === namespace
}

/** A Service can have several slices, and a pod can be in two of them. */
function backendsOf(slices: EndpointSlice[], { name = '' }: ServicePort): Backend[] {
  const backends = new Map<string, Backend>()
  for (const slice of slices) {
    // A port of the Service and that of a slice have the same name.
    const port = slice.ports?.find((each) => (each.name ?? '') === name)?.port
    if (slice.addressType !== 'IPv4' || port === undefined) continue
    for (const endpoint of slice.endpoints ?? []) {
      if (endpoint.conditions?.ready === false) continue
      const [ip = ''] = endpoint.addresses
      backends.set(ip, { ip: checkedIp(ip), port: checkedPort(port) })
    }
  }
  return [...backends.values()]
}

/** Replaces the rules in our chains, each table in one transaction. */
async function write(rules: Rules, iptables: Iptables): Promise<void> {
  const present = parseIptablesSave(await iptables.save())
  const lines: string[] = []
  for (const table of TABLE_NAMES) {
    lines.push(`*${table}`)
    for (const { chain, from } of CHAINS.filter((each) => each.table === table)) {
      // This line creates the chain, or empties it if it exists.
      lines.push(`:${chain} - [0:0]`)
      for (const start of from) {
        // The kernel's own chains also have rules of other programs. So we cannot
        // empty them, and only add the jumps that are missing.
        if (present[table][start]?.includes(`-j ${chain}`)) continue
        lines.push(`-I ${start} -j ${chain}`)
      }
    }
    lines.push(...rules[table], 'COMMIT')
  }
  await iptables.restore(`${lines.join('\n')}\n`)
}

/**
 * Users write these values, and they become part of a script that runs as root. One
 * line that the kernel refuses would stop all Services.
 */
function checkedIp(ip = ''): string {
  if (parseIp(ip) && !ip.includes(':')) return ip
  throw new Error(`${JSON.stringify(ip)} is no IPv4 address`)
}

function checkedPort(port = 0): number {
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port
  throw new Error(`${port} is no port`)
}

function checkedProtocol(protocol = 'TCP'): string {
  if (protocol === 'TCP' || protocol === 'UDP') return protocol.toLowerCase()
  throw new Error(`the protocol ${protocol} is not supported`)
}
