/** A world of the proxy in which packets travel slowly, so that a picture can follow them through the rules. */
import { TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import type { Check } from '#simulation/judge/judge.ts'
import type { Walk } from '#simulators/packet-walk.ts'
import { CHANGE_MS, type Connection, ProxyWorld } from '../../../../labs/06-kube-proxy/tests/small-world.ts'
import { type Fate, fateOf } from './packet-fate.ts'

export interface SentPacket {
  readonly number: number
  readonly connection: Connection
  readonly walk: Walk
  readonly fate: Fate
  /** How many of the `listedRules` look at it, from the first one on. */
  readonly hops: number
  /** A number is the index of the rule that looks at it right now, in `listedRules`. */
  place: 'sender' | number | 'end'
}

export interface ListedRule {
  /** Without its table and its chain. */
  readonly text: string
  /** As a walk names the rules that it has met. */
  readonly whole: string
}

const HOP_MS = 100
const HAS_EFFECT = /-j (DNAT|REJECT|MASQUERADE|DROP)\b/
/** It has the rule of another program, which each scene begins with. */
const FOREIGN_CHAIN = 'NODE'

export class PacketWorld extends ProxyWorld {
  /** Those of the latest try. */
  packets: SentPacket[] = []
  #count = 0

  /**
   * Gives the proxy time to make the check hold. Then it sends packets, and fails the scene if the check did not hold.
   *
   * The packets are shared out as the rules' probabilities say, so a few of them show what many would.
   */
  tryOut(connection: Connection, count: number, check: Check, withinMs = CHANGE_MS): Promise<void> {
    // The walks begin with the last rule. The packets begin with the first.
    const shares = Array.from({ length: count }, (_, at) => 1 - (at + 0.5) / count)
    const plans = shares.map((share) => ({ connection, share }))
    return this.#try(plans, check, withinMs)
  }

  /** As `tryOut`, with one packet of each connection. */
  tryEach(connections: readonly Connection[], check: Check): Promise<void> {
    const plans = connections.map((connection) => ({ connection, share: 0.5 }))
    return this.#try(plans, check, CHANGE_MS)
  }

  async #try(plans: { connection: Connection; share: number }[], check: Check, withinMs: number): Promise<void> {
    this.packets = []
    const untilMs = this.elapsedMs + withinMs
    do await this.judge.run(HOP_MS)
    while (check() && this.elapsedMs < untilMs)
    const problem = this.firstProblem([check])
    for (const { connection, share } of plans) await this.#send(connection, this.#walkAt(connection, share))
    if (problem) this.judge.fail(problem)
  }

  async #send(connection: Connection, walk: Walk): Promise<void> {
    const fate = fateOf(this, connection, walk)
    const rules = listedRules(this, walk.masqueraded)
    const taker = rules.findLastIndex((rule) => hasMet(walk, rule))
    const hops = taker < 0 ? rules.length : taker + 1
    const packet: SentPacket = { number: ++this.#count, connection, walk, fate, hops, place: 'sender' }
    this.packets.push(packet)
    for (const place of ['sender', ...rules.slice(0, hops).keys(), 'end'] as const) {
      packet.place = place
      if (place === 'end') this.judge.record(`packet ${packet.number} for ${targetOf(connection)} ${fate.sentence}`)
      await this.judge.run(HOP_MS)
    }
  }

  /** @param share from 0 to 1 */
  #walkAt(connection: Connection, share: number): Walk {
    const walks = this.walks(connection)
    let sum = 0
    for (const walk of walks) {
      sum += walk.probability
      if (sum >= share) return walk
    }
    return walks.at(-1)!
  }
}

/** The learner's rules that do something to a packet. Those that masquerade come last, as on a packet's way. */
export function listedRules({ rules }: ProxyWorld, withMasquerading: boolean): ListedRule[] {
  const all = TABLE_NAMES.flatMap((table) =>
    Object.entries(rules[table])
      .filter(([chain]) => chain !== FOREIGN_CHAIN)
      .flatMap(([chain, texts]) => texts.map((text) => ({ text, whole: `-t ${table} -A ${chain} ${text}` }))),
  ).filter(({ text }) => HAS_EFFECT.test(text))
  const masquerades = ({ text }: ListedRule) => text.includes('-j MASQUERADE')
  return [...all.filter((rule) => !masquerades(rule)), ...(withMasquerading ? all.filter(masquerades) : [])]
}

export function hasMet(walk: Walk, { whole }: ListedRule): boolean {
  return walk.rules.some(({ text }) => text === whole)
}

/** "10.96.0.10:80", or "10.96.0.10:443/udp" */
export function targetOf({ destination, port = 80, protocol = 'tcp' }: Connection): string {
  return `${destination}:${port}${protocol === 'tcp' ? '' : `/${protocol}`}`
}
