/**
 * Evaluates iptables rules for a packet, so that tests check the effect of rules and not their text.
 *
 * The path is netfilter's, for the first packet of a connection (NAT decides only on that one):
 *
 *   from the network   nat PREROUTING → is it for this host? → filter INPUT
 *                                       otherwise            → filter FORWARD → nat POSTROUTING
 *   from this host     nat OUTPUT → filter OUTPUT → nat POSTROUTING (unless it stays here)
 *
 * `allWalks` follows both outcomes of each random rule, and returns the probability of each result.
 */
import type { Rules, TableName } from '#kit/contracts/proxy-rules.ts'
import { memoize } from '#kit/memoize.ts'
import { type Match, type ParsedRule, parseRule, type Translation } from '#proxy/given/iptables-rule.ts'

export interface Packet {
  readonly source: string
  readonly destination: string
  readonly protocol: 'tcp' | 'udp' | 'sctp'
  readonly port: number
  /** Its mark when it arrives. Default: 0. */
  readonly mark?: number
  /** "network": arrives at the node. "node": sent by a process of the node itself. Default: network. */
  readonly from?: 'network' | 'node'
}

/** The lists of `-m recent`: by name, the time when each client was last seen. A walk adds to them. */
export type RecentClients = Map<string, Map<string, number>>

export interface WalkOptions {
  /** Addresses of the node itself; the first one is what masquerading puts in. Loopback is always local. */
  readonly nodeAddresses?: readonly string[]
  /** Connection state. Default: NEW. */
  readonly connection?: 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID'
  readonly recent?: RecentClients
  readonly nowSeconds?: number
  /** The outcome of a rule with a probability between 0 and 1. Default: throws an error. */
  readonly choose?: (probability: number) => boolean
}

export interface Walk {
  readonly outcome: 'forwarded' | 'delivered' | 'dropped' | 'rejected'
  /** As it leaves, after translation. */
  readonly source: string
  readonly destination: string
  readonly port: number
  /** The source was replaced by the node's address. */
  readonly masqueraded: boolean
  readonly mark: number
  /** All chains that were entered, in order: "nat PREROUTING", "nat KUBE-SERVICES", … */
  readonly chains: readonly string[]
  /** All rules that matched, in order. */
  readonly rules: readonly MetRule[]
}

export interface MetRule extends ParsedRule {
  /** As `iptables` takes it: "-t nat -A KUBE-SERVICES -d …". */
  readonly text: string
}

export interface WalkWithProbability extends Walk {
  readonly probability: number
}

const DEFAULT_NODE_ADDRESS = '10.244.0.11'
/** Deeper than any real set of rules: finds loops of chains. */
const MAX_DEPTH = 32

type PacketVerdict = 'accept' | 'drop' | 'reject' | 'return' | undefined

export function walkPacket(rules: Rules, packet: Packet, options: WalkOptions = {}): Walk {
  const { nodeAddresses = [DEFAULT_NODE_ADDRESS] } = options
  const chains: string[] = []
  const met: MetRule[] = []
  let { source, destination, port, mark = 0 } = packet
  let translated = false
  let masqueraded = false

  const fromNode = packet.from === 'node'
  enter('nat', fromNode ? 'OUTPUT' : 'PREROUTING')
  const staysHere = isLocal(destination)
  const hook = fromNode ? 'OUTPUT' : staysHere ? 'INPUT' : 'FORWARD'
  const verdict = enter('filter', hook)
  if (verdict === 'drop' || verdict === 'reject') return end(verdict === 'drop' ? 'dropped' : 'rejected')
  if (staysHere) return end('delivered')
  enter('nat', 'POSTROUTING')
  return end('forwarded')

  function end(outcome: Walk['outcome']): Walk {
    return { outcome, source, destination, port, masqueraded, mark, chains, rules: met }
  }

  function enter(table: TableName, chain: string, depth = 0): PacketVerdict {
    chains.push(`${table} ${chain}`)
    if (depth > MAX_DEPTH) throw new Error(`The chains of table ${table} form a loop: ${chains.join(' → ')}`)
    for (const text of rules[table][chain] ?? []) {
      const rule = parsed(text)
      if (!rule.matches.every(matches)) continue
      met.push({ text: `-t ${table} -A ${chain} ${text}`, ...rule })
      const verdict = apply(table, rule, text, depth)
      if (verdict === 'return') return undefined
      if (verdict) return verdict
    }
    return undefined
  }

  function apply(table: TableName, { target }: ParsedRule, text: string, depth: number): PacketVerdict {
    switch (target.kind) {
      case 'accept':
      case 'drop':
      case 'reject':
      case 'return':
        return target.kind
      case 'none':
        return undefined
      case 'mark':
        mark = ((mark & ~target.mask) ^ target.value) >>> 0
        return undefined
      case 'chain':
        if (!rules[table][target.chain]) throw new Error(`No chain ${target.chain} in table ${table}, for: ${text}`)
        return enter(table, target.chain, depth + 1)
      default:
        if (table !== 'nat') throw new Error(`Only the table nat can translate addresses: ${text}`)
        return translate(target)
    }
  }

  /** A translation ends the hook: the first one that matches decides. */
  function translate(target: Translation): PacketVerdict {
    if (target.kind === 'dnat') {
      destination = target.address
      port = target.port ?? port
      translated = true
    } else {
      source = target.kind === 'snat' ? target.address : (nodeAddresses[0] ?? DEFAULT_NODE_ADDRESS)
      masqueraded = true
    }
    return 'accept'
  }

  function matches(match: Match): boolean {
    switch (match.kind) {
      case 'source':
        return isIn(source, match.cidr) !== match.not
      case 'destination':
        return isIn(destination, match.cidr) !== match.not
      case 'protocol':
        return (match.protocol === packet.protocol) !== match.not
      case 'destination-port':
        return (port >= match.from && port <= match.to) !== match.not
      case 'source-port':
        // A client's port is ephemeral, so no rule of a Service can name it.
        return match.not
      case 'source-type':
        return isLocal(source) !== match.not
      case 'destination-type':
        return isLocal(destination) !== match.not
      case 'mark':
        return ((mark & match.mask) >>> 0 === match.value) !== match.not
      case 'connection':
        return match.states.some(isConnection) !== match.not
      case 'random':
        return choose(match.probability)
      case 'recent':
        return recent(match) !== match.not
    }
  }

  function isConnection(state: string): boolean {
    return state === 'DNAT' ? translated : state === (options.connection ?? 'NEW')
  }

  function choose(probability: number): boolean {
    if (probability >= 1 || probability <= 0) return probability >= 1
    if (!options.choose) throw new Error('There is a random rule: use allWalks, or set the option `choose`.')
    return options.choose(probability)
  }

  function recent({ action, list, seconds }: Extract<Match, { kind: 'recent' }>): boolean {
    const nowSeconds = options.nowSeconds ?? 0
    const clients = options.recent?.get(list)
    if (action === 'set') {
      const remembered = clients ?? new Map<string, number>()
      options.recent?.set(list, remembered.set(source, nowSeconds))
      return true
    }
    const seen = clients?.get(source)
    const isKnown = seen !== undefined && (seconds === undefined || nowSeconds - seen <= seconds)
    if (isKnown && action === 'update') clients?.set(source, nowSeconds)
    return isKnown
  }

  function isLocal(address: string): boolean {
    return isIn(address, '127.0.0.0/8') || nodeAddresses.includes(address)
  }
}

/** All possible results for a packet, each with its probability. Recent clients are not remembered. */
export function allWalks(rules: Rules, packet: Packet, options: WalkOptions = {}): WalkWithProbability[] {
  const { recent, choose: _ownChoices, ...others } = options
  const ends = new Map<string, WalkWithProbability>()
  const pending: boolean[][] = [[]]
  for (let answers = pending.pop(); answers; answers = pending.pop()) {
    let probability = 1
    let asked = 0
    const given = answers
    const walk = walkPacket(rules, packet, {
      recent: recent ? structuredClone(recent) : new Map(),
      choose(share) {
        const answer = given[asked] ?? false
        if (asked === given.length) {
          pending.push([...given, true])
          given.push(false)
        }
        asked++
        probability *= answer ? share : 1 - share
        return answer
      },
      ...others,
    })
    const end = `${walk.outcome} ${walk.source} ${walk.destination}:${walk.port}`
    ends.set(end, { probability: probability + (ends.get(end)?.probability ?? 0), ...walk })
  }
  return [...ends.values()]
}

const parsedRules = new Map<string, ParsedRule>()

function parsed(text: string): ParsedRule {
  const known = parsedRules.get(text)
  if (known) return known
  const rule = parseRule(text)
  parsedRules.set(text, rule)
  return rule
}

export function isIn(address: string, cidr: string): boolean {
  const { first, size } = rangeOf(cidr)
  const number = toNumber(address)
  return number >= first && number < first + size
}

const rangeOf = memoize((cidr) => {
  const [network = '', length = '32'] = cidr.split('/')
  const size = 2 ** (32 - Number(length))
  return { first: Math.floor(toNumber(network) / size) * size, size }
})

const toNumber = memoize((address) => address.split('.').reduce((number, octet) => number * 256 + Number(octet), 0))
