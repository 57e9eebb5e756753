/**
 * The world of the small proxy: Services, slices, and a kernel. The judge does not read the rules. It sends packets,
 * and looks where they end.
 */

import { rulesOfUser } from '#apiserver/given/bootstrap/roles.ts'
import type { EndpointPort, EndpointSlice, Service, ServicePort } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { describeError } from '#kit/contracts/log.ts'
import { BUILT_IN_CHAINS, NO_RULES, type Rules, TABLE_NAMES, type TableName } from '#kit/contracts/proxy-rules.ts'
import { KERNEL_CHAINS } from '#proxy/given/iptables-checks.ts'
import { restoreInto } from '#proxy/given/iptables-restore.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import type { Iptables } from '#proxy/given/small/iptables.ts'
import { simulatedIptables, tablesOf } from '#proxy/given/small/simulated-iptables.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding, inFull } from '#simulation/judge/finding.ts'
import type { Caller, Check, Judge } from '#simulation/judge/judge.ts'
import { YOU } from '#simulation/judge/messages.ts'
import { seconds } from '#simulation/judge/timeline.ts'
import type { Process } from '#simulation/process.ts'
import { allWalks, type Packet, type WalkWithProbability } from '#simulators/packet-walk.ts'

export type KubeProxy = (context: Context, iptables: Iptables) => Promise<void>
/** A connection. The default is TCP to port 80, from a pod. */
export type Connection = Partial<Packet> & Pick<Packet, 'destination'>
/** An address alone stands for a ready endpoint. */
export type Endpoint = string | EndpointSlice['endpoints'][number]

/** What goes wrong with the calls of iptables. Each function is asked once for each call. */
export interface IptablesTrouble {
  delayMs?: () => number
  failsSave?: () => boolean
  /** How many tables a call of `restore` applies before it fails. Undefined if it does not fail. */
  tablesBeforeFailure?: () => number | undefined
}

/** The guide gives a proxy ten seconds to notice a change. Its requests and its write take some more time. */
export const CHANGE_MS = 11_000
/** Where a packet can end, besides at the address of a pod. */
export const NO_RULE = 'No rule takes it'
export const REFUSED = 'Refused at once'
/** A share of the connections may differ by this much, because probabilities are rounded. */
const SHARE_TOLERANCE = 0.01
/** Of the text that the proxy has last given to `restore`. */
const SHOWN_LINES = 24
const CLIENT_IP = '10.244.1.99'
const NODE_IP = '10.244.0.11'
const FOREIGN_JUMP = '-j NODE'
const FOREIGN_RULE = '-d 192.0.2.1 -p tcp --dport 10250 -j DNAT --to-destination 192.0.2.2:20250'
const ADDED_FOREIGN_RULE = '-d 192.0.2.7 -j ACCEPT'
/** A node has these rules before any proxy runs. */
const FIRST_RULES = restoreInto(
  NO_RULES,
  `*nat\n:NODE - [0:0]\n-A PREROUTING ${FOREIGN_JUMP}\n-A NODE ${FOREIGN_RULE}\nCOMMIT\n`,
)

export function notReady(address: string): Endpoint {
  return { addresses: [address], conditions: { ready: false } }
}

export class ProxyWorld extends FakeCluster {
  /** This many of the next calls of `restore` fail. */
  failures = 0
  /** This many of the next calls of `restore` apply their first table, and then fail. */
  failuresAfterFirstTable = 0
  /** How many calls of `restore` have succeeded. */
  writes = 0
  readonly trouble: IptablesTrouble = {}
  readonly #kernel = new MemoryIptables()
  readonly #iptables = simulatedIptables(this.#kernel)
  #refusal: string | undefined
  /** Most calls of a long run repeat the one before. These two fields save the kernel's work for them. */
  #lastSave: { readonly rules: Rules; readonly text: string } | undefined
  #restoreWithoutEffect: { readonly rules: Rules; readonly text: string } | undefined
  #lastRestore: { readonly text: string; readonly atMs: number } | undefined

  constructor(judge: Judge, proxy: KubeProxy) {
    super(judge, (context, process) => judge.start(proxy, context, this.#iptablesOf(process)))
    this.server.permissions = {
      rules: rulesOfUser('system:kube-proxy'),
      advice: 'A proxy only lists and watches Services and EndpointSlices.',
    }
    this.#kernel.rules = FIRST_RULES
    judge.describeMoment = (finding) => [
      ...this.describeMoment(finding, [resources.services, resources.endpointSlices]),
      this.#describeLastRestore(),
    ]
  }

  get rules(): Rules {
    return this.#kernel.rules
  }

  /** Why the kernel has refused the latest text. Undefined if it has accepted it. */
  get kernelRefusal(): string | undefined {
    return this.#refusal
  }

  get ruleCount(): number {
    return TABLE_NAMES.flatMap((table) => Object.values(this.rules[table]).flat()).length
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
   * @param key the name of its Service, and a number: "web-1"
   */
  setSlice(
    key: string,
    pods: readonly Endpoint[],
    ports: EndpointPort[] = [{ name: '', protocol: 'TCP', port: 8080 }],
  ): void {
    const endpoints = pods.map((pod) =>
      typeof pod === 'string' ? { addresses: [pod], conditions: { ready: true } } : pod,
    )
    const labels = { 'kubernetes.io/service-name': key.replace(/^.*\/|-\d+$/g, '') }
    const slice = { addressType: 'IPv4', endpoints, ports }
    if (this.get(resources.endpointSlices, key)) {
      this.change(resources.endpointSlices, key, (old) => Object.assign(old, slice))
    } else {
      this.create<EndpointSlice>(resources.endpointSlices, key, { metadata: { labels }, ...slice })
    }
  }

  /** Another program adds a rule to each of the kernel's chains. Returns a check that all of them are still there. */
  addForeignRules(): Check {
    this.judge.note('another program adds a rule to each of the kernel’s chains')
    const rule = ADDED_FOREIGN_RULE
    const places = TABLE_NAMES.flatMap((table) => KERNEL_CHAINS[table].map((chain) => ({ table, chain })))
    for (const { table, chain } of places) {
      this.#kernel.rules = restoreInto(this.rules, `*${table}\n-A ${chain} ${rule}\nCOMMIT\n`)
    }
    return () => {
      const place = places.find(({ table, chain }) => !this.rules[table][chain]?.includes(rule))
      return place && `You have removed a rule of another program from ${place.chain} in the table ${place.table}.`
    }
  }

  loseRules(): void {
    this.judge.note('the node loses all your rules')
    this.#kernel.rules = FIRST_RULES
  }

  /** The chains stay, and so do the rules of the other program. */
  loseRulesIn(place: "the kernel's chains" | 'your chains'): void {
    this.judge.note(`the node loses your rules in ${place}`)
    const rules = { nat: { ...this.rules.nat }, filter: { ...this.rules.filter } }
    for (const table of TABLE_NAMES) {
      for (const chain of Object.keys(rules[table])) {
        const isLost = BUILT_IN_CHAINS.includes(chain) === (place === "the kernel's chains")
        if (isLost) rules[table][chain] = FIRST_RULES[table][chain] ?? []
      }
    }
    this.#kernel.rules = rules
  }

  /** Only one of the kernel's chains loses the proxy's rules. */
  loseRulesOfChain(table: keyof Rules, chain: string): void {
    this.judge.note(`the node loses your rules in the chain ${chain} of the table ${table}`)
    const chains = { ...this.rules[table], [chain]: FIRST_RULES[table][chain] ?? [] }
    this.#kernel.rules = { ...this.rules, [table]: chains }
  }

  /** The rules of this chain that belong to no other program. */
  yourRules(table: TableName, chain: string): string[] {
    const foreign = [FOREIGN_JUMP, FOREIGN_RULE, ADDED_FOREIGN_RULE]
    return (this.rules[table][chain] ?? []).filter((rule) => !foreign.includes(rule))
  }

  loseTheseRules(table: TableName, chain: string, lost: readonly string[]): void {
    if (lost.length === 0) return
    this.judge.note(`the chain ${chain} of the table ${table} loses ${lost.length} of your rules`)
    const kept = this.rules[table][chain]!.filter((rule) => !lost.includes(rule))
    this.#kernel.rules = { ...this.rules, [table]: { ...this.rules[table], [chain]: kept } }
  }

  /** The proxy's chains and rules go, and those of other programs stay. */
  loseTable(table: TableName): void {
    this.judge.note(`the table ${table} loses all your chains and rules`)
    const chains = Object.entries(this.rules[table])
      .filter(([chain]) => BUILT_IN_CHAINS.includes(chain) || chain in FIRST_RULES[table])
      .map(([chain, rules]) => [chain, rules.filter((rule) => !this.yourRules(table, chain).includes(rule))])
    this.#kernel.rules = { ...this.rules, [table]: Object.fromEntries(chains) }
  }

  /** Each place at which the connection can end: "address:port", "rejected" or "untouched". */
  endsOf(connection: Connection): string[] {
    return [...this.#sharesOf(connection).keys()]
  }

  /** @param wanted "address:port" of each pod, which get equal shares; "untouched" if no rule should match */
  leadsTo(connection: Connection, wanted: readonly string[] | 'rejected' | 'untouched'): Check {
    const { destination, port = 80, protocol = 'tcp', from } = connection
    const ends = typeof wanted === 'string' ? [wanted] : wanted
    const expected = new Map(ends.map((end) => [end, 1 / ends.length]))
    const sender = from === 'node' ? 'the node itself' : 'a pod'
    const subject = `${protocol.toUpperCase()} connections from ${sender} to ${destination}:${port}`
    return () => {
      const shares = this.#sharesOf(connection)
      const isFair = (end: string) => Math.abs((shares.get(end) ?? 0) - 1 / ends.length) <= SHARE_TOLERANCE
      if (shares.size === ends.length && ends.every(isFair)) return undefined
      const surplusOf = (end: string) => shares.get(end)! - (expected.get(end) ?? 0)
      const fullest = [...shares.keys()].reduce((most, end) => (surplusOf(end) > surplusOf(most) ? end : most))
      return about(placeOf(fullest), `${subject}: ${describeShares(shares)}. Expected: ${describeShares(expected)}.`)
    }
  }

  /** @param count how many rules the kernel has had for the same objects */
  hasAtMost(count: number): Check {
    return () => {
      if (this.ruleCount <= count) return undefined
      return `The kernel has ${this.ruleCount} rules. For the same objects, it had ${count}.${this.#describeRepeatedRule()}`
    }
  }

  #describeRepeatedRule(): string {
    for (const table of TABLE_NAMES) {
      for (const chain of KERNEL_CHAINS[table]) {
        const rules = this.rules[table][chain] ?? []
        const repeated = rules.find((rule, at) => rules.indexOf(rule) < at)
        if (repeated) return ` The chain ${chain} of the table ${table} has "${repeated}" more than once.`
      }
    }
    return ''
  }

  /** Writes into the timeline where a pod's connections to this address end now. */
  noteEnds(connection: Connection): void {
    const address = `${connection.destination}:${connection.port ?? 80}`
    this.judge.note(`a pod connects to ${address}: ${describeShares(this.#sharesOf(connection))}`)
  }

  #sharesOf(connection: Connection): Map<string, number> {
    const shares = new Map<string, number>()
    for (const walk of this.walks(connection)) {
      const end = endOf(walk, `${connection.destination}:${connection.port ?? 80}`)
      shares.set(end, (shares.get(end) ?? 0) + walk.probability)
    }
    return shares
  }

  /** Waits until all checks hold. */
  expect(checks: readonly Check[], withinMs = CHANGE_MS): Promise<void> {
    return this.judge.eventually(() => this.firstProblem(checks), withinMs)
  }

  firstProblem(checks: readonly Check[]): Finding | undefined {
    const problem = checks.map((check) => check()).find(Boolean)
    if (!problem || !this.#refusal) return problem
    // After "10.96.0.10-p", the parser stumbles only over the next word, which is right.
    const [joined] = /(?<= )[\d./:]+--?[a-z]+/.exec(this.#refusal) ?? []
    const hint = joined ? `\n\nA space is missing in "${joined}".` : ''
    const refusal = `iptables-restore has refused your latest rules. ${this.#refusal}${hint}`
    return about(YOU, `${inFull(problem).message}\n\n${refusal}`)
  }

  /** The ways that the first packet of the connection can take, each with its probability. */
  walks(connection: Connection): WalkWithProbability[] {
    try {
      const source = connection.from === 'node' ? NODE_IP : CLIENT_IP
      return allWalks(this.rules, { source, protocol: 'tcp', port: 80, ...connection })
    } catch (error) {
      return this.judge.fail(describeError(error))
    }
  }

  #describeLastRestore(): string {
    if (!this.#lastRestore) return 'You have not called restore.'
    const lines = String(this.#lastRestore.text).trim().split('\n')
    const more = lines.length > SHOWN_LINES ? [`… and ${lines.length - SHOWN_LINES} more lines`] : []
    return [
      `Your last call of restore, at ${seconds(this.#lastRestore.atMs)}:`,
      ...lines.slice(0, SHOWN_LINES),
      ...more,
    ].join('\n')
  }

  #iptablesOf(process: Process): Iptables {
    const slowly = async <T>(work: () => Promise<T>) => {
      this.countCall()
      await process.sleep(1 + this.random.below(50) + (this.trouble.delayMs?.() ?? 0))
      return work()
    }
    return {
      save: () => slowly(() => this.#save()),
      restore: (text) => {
        const caller = this.judge.caller()
        return slowly(() => this.#restore(text, caller))
      },
    }
  }

  async #save(): Promise<string> {
    if (this.trouble.failsSave?.()) {
      this.judge.record('your call of save fails')
      throw new Error('Another program holds the lock of iptables.')
    }
    const { rules } = this
    if (this.#lastSave?.rules !== rules) this.#lastSave = { rules, text: await this.#iptables.save() }
    return this.#lastSave.text
  }

  async #apply(text: string): Promise<void> {
    const { rules } = this
    if (this.#restoreWithoutEffect?.rules === rules && this.#restoreWithoutEffect.text === text) return
    await this.#iptables.restore(text)
    if (JSON.stringify(this.rules) === JSON.stringify(rules)) this.#restoreWithoutEffect = { rules: this.rules, text }
  }

  async #restore(text: string, caller: Caller): Promise<void> {
    this.#lastRestore = { text, atMs: this.judge.nowMs }
    try {
      if (this.failures-- > 0) throw new Error('Another program holds the lock of iptables.')
      if (this.failuresAfterFirstTable-- > 0) {
        await this.#iptables.restore(tablesOf(text)[0] ?? '')
        throw new Error('It has applied the first table. Then another program took the lock of iptables.')
      }
      const tables = this.trouble.tablesBeforeFailure?.()
      if (tables !== undefined) {
        if (tables > 0) await this.#apply(tablesOf(text).slice(0, tables).join(''))
        throw new Error(`It was killed after ${tables} of your tables.`)
      }
      await this.#apply(text)
    } catch (error) {
      this.#refusal = describeError(error)
      this.judge.record(`iptables-restore has refused your rules: ${this.#refusal}`)
      throw error
    }
    this.#refusal = undefined
    this.writes++
    this.judge.record(`you wrote rules: the kernel now has ${this.ruleCount}, counting jumps and foreign rules`)
    const { NODE, PREROUTING } = this.rules.nat
    if (NODE?.[0] !== FOREIGN_RULE || !PREROUTING?.includes(FOREIGN_JUMP)) {
      this.judge.report(
        'You have removed a rule of another program: in the chain NODE, or the jump to that chain.',
        caller,
      )
    }
  }
}

/** @param asked "address:port" to which the client has sent the packet */
function endOf({ outcome, destination, port }: WalkWithProbability, asked: string): string {
  if (outcome !== 'forwarded') return outcome
  const reached = `${destination}:${port}`
  return reached === asked ? 'untouched' : reached
}

function placeOf(end: string): string {
  if (end === 'rejected') return REFUSED
  return /^\d/.test(end) ? end.split(':')[0]! : NO_RULE
}

function describeShares(shares: ReadonlyMap<string, number>): string {
  const inOrder = [...shares].sort(([a], [b]) => (a < b ? -1 : 1))
  return inOrder.map(([end, share]) => `${Math.round(share * 100)}% ${describeEnd(end)}`).join(', ')
}

function describeEnd(end: string): string {
  if (end === 'untouched') return 'meet no rule'
  return /^\d/.test(end) ? `at ${end}` : `are ${end}`
}
