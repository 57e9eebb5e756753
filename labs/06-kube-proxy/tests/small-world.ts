/** The world of the small proxy: Services, slices, and a kernel. The judge reads no rule. It sends packets, and looks where they end. */
import { parseCidr } from '#kit/api/ip-address.ts'
import type { EndpointPort, EndpointSlice, Service, ServicePort } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { describeError } from '#kit/contracts/log.ts'
import { NO_RULES, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import { restoreInto } from '#proxy/given/iptables-restore.ts'
import { parseRule } from '#proxy/given/iptables-rule.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import type { Iptables } from '#proxy/given/small/iptables.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import type { Check, Judge } from '#simulation/judge/judge.ts'
import type { Process } from '#simulation/process.ts'
import { allWalks, type Packet, type WalkWithProbability } from '#testing/simulators/packet-walk.ts'

export type KubeProxy = (context: Context, iptables: Iptables) => Promise<void>
/** A connection. The default is TCP to port 80, from a pod. */
export type Connection = Partial<Packet> & Pick<Packet, 'destination'>

const CLIENT = '10.244.1.99'
const FOREIGN_RULE = '-d 192.0.2.1 -p tcp --dport 10250 -j DNAT --to-destination 192.0.2.2:20250'
/** What a node has before any proxy runs. */
const FIRST_RULES = restoreInto(
  NO_RULES,
  `*nat\n:NODE - [0:0]\n-A PREROUTING -j NODE\n-A NODE ${FOREIGN_RULE}\nCOMMIT\n`,
)

export class ProxyWorld extends FakeCluster {
  /** So many of the next calls of `restore` fail. */
  failures = 0
  readonly #kernel = new MemoryIptables()

  constructor(judge: Judge, proxy: KubeProxy) {
    super(judge, (context, process) => judge.start(proxy, context, this.#iptablesOf(process)))
    this.#kernel.rules = FIRST_RULES
  }

  get ruleCount(): number {
    return TABLE_NAMES.flatMap((table) => Object.values(this.#kernel.rules[table]).flat()).length
  }

  addService(
    key: string,
    clusterIP: string,
    ports: ServicePort[] = [{ protocol: 'TCP', port: 80, targetPort: 8080 }],
  ): void {
    this.create<Service>(resources.services, key, { spec: { clusterIP, ports } })
  }

  /**
   * Creates or replaces a slice.
   *
   * @param key its name begins with that of its Service: "web-1"
   * @param addresses one with a "!" in front is not ready, and one with a "?" has no conditions
   */
  setSlice(
    key: string,
    addresses: string[],
    ports: EndpointPort[] = [{ name: '', protocol: 'TCP', port: 8080 }],
  ): void {
    const endpoints = addresses.map((address) => ({
      addresses: [address.replace(/^[!?]/, '')],
      conditions: address.startsWith('?') ? undefined : { ready: !address.startsWith('!') },
    }))
    const labels = { 'kubernetes.io/service-name': key.replace(/^.*\/|-\d+$/g, '') }
    const slice = { addressType: 'IPv4', endpoints, ports }
    if (this.get(resources.endpointSlices, key))
      this.change(resources.endpointSlices, key, (old) => Object.assign(old, slice))
    else this.create<EndpointSlice>(resources.endpointSlices, key, { metadata: { labels }, ...slice })
  }

  loseRules(): void {
    this.judge.note('the node loses all your rules')
    this.#kernel.rules = FIRST_RULES
  }

  /** @param wanted "address:port" of each pod, which get equal shares; or "rejected"; or "untouched" if no rule should match */
  leadsTo(connection: Connection, wanted: readonly string[] | 'rejected' | 'untouched'): Check {
    const { destination, port = 80, protocol = 'tcp', from } = connection
    const ends = typeof wanted === 'string' ? [wanted] : wanted
    const should = describeShares(new Map(ends.map((end) => [end, 1 / ends.length])))
    return () => {
      const shares = new Map<string, number>()
      for (const walk of this.walks(connection)) {
        const reached = `${walk.destination}:${walk.port}`
        const end =
          walk.outcome !== 'forwarded' ? walk.outcome : reached === `${destination}:${port}` ? 'untouched' : reached
        shares.set(end, (shares.get(end) ?? 0) + walk.probability)
      }
      const is = describeShares(shares)
      const about = `${protocol.toUpperCase()} connections from ${from === 'node' ? 'the node itself' : 'a pod'} to ${destination}:${port}`
      return is === should ? undefined : `${about}: ${is}. Expected: ${should}.`
    }
  }

  /** Waits until all checks hold. */
  expect(checks: readonly Check[], withinMs = 10_000): Promise<void> {
    return this.judge.eventually(() => checks.map((check) => check()).find(Boolean), withinMs)
  }

  walks(connection: Connection): WalkWithProbability[] {
    try {
      const source = connection.from === 'node' ? '10.244.0.11' : CLIENT
      return allWalks(this.#kernel.rules, { source, protocol: 'tcp', port: 80, ...connection })
    } catch (error) {
      return this.judge.fail(describeError(error))
    }
  }

  #iptablesOf(process: Process): Iptables {
    const slowly = async <T>(work: () => Promise<T>) => {
      this.countCall()
      await process.sleep(1 + this.random.below(50))
      return work()
    }
    return { save: () => slowly(() => this.#kernel.save()), restore: (text) => slowly(() => this.#restore(text)) }
  }

  async #restore(text: string): Promise<void> {
    try {
      if (this.failures-- > 0) throw new Error('another program holds the lock of iptables')
      refuseAsKernel(text)
      await this.#kernel.restore(text)
    } catch (error) {
      this.judge.record(`iptables-restore has refused your text: ${describeError(error)}`)
      throw error
    }
    this.judge.record(`you wrote rules: the kernel now has ${this.ruleCount}`)
    if (this.#kernel.rules.nat.NODE?.[0] !== FOREIGN_RULE)
      this.judge.report('You have removed a rule of another program, in the chain NODE.')
  }
}

function describeShares(shares: ReadonlyMap<string, number>): string {
  const words = (end: string) => (end === 'untouched' ? 'meet no rule' : /^\d/.test(end) ? `at ${end}` : `are ${end}`)
  const inOrder = [...shares].sort(([a], [b]) => (a < b ? -1 : 1))
  return inOrder.map(([end, share]) => `${Math.round(share * 100)}% ${words(end)}`).join(', ')
}

/** What the real iptables refuses, beyond the checks of the kernel in memory. */
function refuseAsKernel(text: string): void {
  let table = ''
  for (const line of text.split('\n')) {
    if (line.startsWith('*')) table = line.slice(1)
    if (/^:\S{29}/.test(line)) throw new Error(`the name of a chain has at most 28 characters: ${line}`)
    const rule = /^-[AI] \S+ (?:1 )?(.*)/.exec(line)?.[1]
    if (rule === undefined) continue
    const { matches, target } = parseRule(rule)
    const dnat = target.kind === 'dnat' ? [target] : []
    const addresses = [
      ...matches.flatMap((match) => ('cidr' in match ? [match.cidr] : [])),
      ...dnat.map(({ address }) => address),
    ]
    const ports = [
      ...matches.flatMap((match) => ('to' in match ? [match.to] : [])),
      ...dnat.flatMap(({ port }) => port ?? []),
    ]
    const hasProtocol = matches.some((match) => match.kind === 'protocol' && /^(tcp|udp|sctp)$/i.test(match.protocol))
    if (addresses.some((address) => parseCidr(address)?.family !== 'IPv4')) throw new Error(`bad IPv4 address: ${line}`)
    if (ports.some((port) => !(port >= 0 && port <= 65_535))) throw new Error(`bad port: ${line}`)
    if (ports.length > 0 && !hasProtocol) throw new Error(`a rule with a port needs -p tcp or -p udp: ${line}`)
    if (target.kind === 'reject' && table !== 'filter')
      throw new Error(`REJECT works only in the table filter: ${line}`)
    if (/nat|masquerade/.test(target.kind) && table !== 'nat')
      throw new Error(`only the table nat changes addresses: ${line}`)
  }
}
