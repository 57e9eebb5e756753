/** The tests judge rules as iptables does: it must accept them, and then only the way of a packet counts. */
import type { ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { checkRules } from '#proxy/given/iptables-checks.ts'
import { allWalks, type Packet, type Walk, type WalkOptions } from '#simulators/packet-walk.ts'
import { describeValue, expectEqual } from '#testing/by-meaning.ts'
import { noteInput } from '#testing/lab-test.ts'
import { servicePort } from './fixtures.ts'

/** The packet keeps its source and its destination, and has no mark for masquerading. */
export const UNCHANGED = 'unchanged'
export const MASQUERADE_BIT = 0x4000
/** A rule may round its probability. */
const SHARE_TOLERANCE = 0.0005

/**
 * A node that has these rules. An end of a packet is "rejected", "dropped", `UNCHANGED`, or its new destination, as in
 * "10.244.1.5:8080" and "10.244.1.5:8080, masqueraded".
 *
 * @param input what the rules are made from, for the report of a failure
 */
export function nodeWith(input: string | ServicePortInfo, makeRules: () => Rules) {
  const about = typeof input === 'string' ? input : describeService(input)
  noteInput(about)
  const rules = makeRules()
  checkRules(rules)

  function walks(sent: Packet, options?: WalkOptions) {
    noteInput(`${about}. Packet: ${describePacket(sent)}`)
    return allWalks(rules, sent, options)
  }

  return {
    rules,
    walks,
    /** @param expected one end, or several that get equal shares */
    expectEnd(sent: Packet, expected: string | readonly string[], options?: WalkOptions): void {
      const ends = [expected].flat()
      const fair = 1 / ends.length
      const found = walks(sent, options).map(({ probability, ...walk }) => {
        const isFair = Math.abs(probability - fair) <= SHARE_TOLERANCE
        return withShare(endOf(walk, sent), isFair ? fair : probability)
      })
      const wanted = ends.map((end) => withShare(end, fair))
      expectEqual(found.sort().join('; '), wanted.sort().join('; '))
    },
  }
}

/** Only the rules of this chain of the table `filter`. */
export function onlyIn(chain: string, { filter }: Partial<Rules>): Partial<Rules> {
  return { filter: { [chain]: filter?.[chain] ?? [] } }
}

/** "TCP 10.96.5.1:80", and the fields that differ from those of a plain Service port. */
export function describeService({ name, clusterIP, port, protocol, ...others }: ServicePortInfo): string {
  const plain = new Map(Object.entries(servicePort()))
  const special = Object.entries(others).filter(([field, value]) => String(value) !== String(plain.get(field)))
  const fields = special.map(([field, value]) => `${field} ${describeValue(value)}`)
  return [`Service ${protocol} ${clusterIP}:${port}`, ...fields].join(', ')
}

function describePacket({ protocol, source, destination, port, mark, from }: Packet): string {
  const sender = from === 'node' ? `the node (${source})` : source
  const marked = mark ? `, mark 0x${mark.toString(16)}` : ''
  return `${protocol.toUpperCase()} from ${sender} to ${destination}:${port}${marked}`
}

function endOf({ outcome, destination, port, masqueraded, mark }: Walk, sent: Packet): string {
  if (outcome === 'dropped' || outcome === 'rejected') return outcome
  const end = `${destination}:${port}`
  if (masqueraded || (mark & MASQUERADE_BIT) !== 0) return `${end}, masqueraded`
  return end === `${sent.destination}:${sent.port}` ? UNCHANGED : end
}

function withShare(end: string, share: number): string {
  return share === 1 ? end : `${end} (${Number((share * 100).toPrecision(4))}%)`
}
