/**
 * The proxy's picture: a packet falls through the learner's rules until one takes it, and goes where that rule leads.
 *
 * A lesson can also show the `sender` of each packet, and the `writes` of the proxy.
 */

import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { YOU } from '#simulation/judge/messages.ts'
import { NO_RULE, type ProxyWorld, REFUSED } from '../../../../labs/06-kube-proxy/tests/small-world.ts'
import type { Box, Chip, Picture, Wire } from '../../engine/picture.ts'
import { jsonFinder, markOfError } from '../../engine/picture-parts.ts'
import { serviceNameOf } from './packet-fate.ts'
import { hasMet, type ListedRule, listedRules, PacketWorld, type SentPacket, targetOf } from './packet-world.ts'

const MAX_RULES = 6
const KERNEL = 'kernel'
const CHIP_STATES = { served: 'ready', harmless: 'done', lost: 'lost', misled: 'failing' } as const

export function draw(world: ProxyWorld, shows: readonly string[]): Picture {
  const packets = world instanceof PacketWorld ? world.packets : []
  const showsSender = shows.includes('sender')
  // The way of the latest packet stays in the picture after it has arrived.
  const latest = packets.at(-1)
  const all = listedRules(world, showsSender || latest?.walk.masqueraded === true)
  const rules = all.slice(0, MAX_RULES).map((rule, at): Box => {
    const box = drawRule(rule, at, latest)
    return world.judge.problem && latest && hasMisled(rule, latest) ? { ...box, state: 'wrong' } : box
  })
  const kernel: Box = {
    id: KERNEL,
    title: 'Your rules in the kernel',
    look: 'node',
    grow: 4.6,
    caption: all.length === 0 ? 'There are none.' : undefined,
    boxes: [
      ...(latest ? [drawSender(latest, showsSender)] : []),
      ...rules,
      ...(all.length > MAX_RULES ? [{ title: `and ${all.length - MAX_RULES} more` }] : []),
    ],
  }
  const arrived = packets.filter(({ place }) => place === 'end')
  const ends = drawEnds(world, all, arrived).map((end) => withPackets(world, end, arrived, showsSender))
  const wires = rules.flatMap(({ id, state }, at): Wire[] => {
    const to = endOf(all[at]!)
    return to ? [{ from: id!, to, state: state === 'active' || state === 'wrong' ? state : undefined, grow: 0.4 }] : []
  })
  if (ends.some(({ id }) => id === NO_RULE)) wires.push({ from: KERNEL, to: NO_RULE, state: 'cut', grow: 0.4 })
  return [
    { grow: 1.9, boxes: [drawServices(world), drawProxy(world, shows.includes('writes'))] },
    { from: YOU, to: KERNEL, state: world.kernelRefusal ? 'cut' : undefined, grow: 0.35 },
    kernel,
    ...wires,
    { grow: 2.3, boxes: ends },
  ]
}

function drawServices(world: ProxyWorld): Box {
  const jsonOf = jsonFinder(world, resources.services)
  const boxes = world.list<Service>(resources.services).map((service): Box => {
    const { clusterIP, ports } = service.spec ?? {}
    const code = (ports ?? []).map(({ port, protocol }) => `${clusterIP}:${port}${protocol === 'UDP' ? ' UDP' : ''}`)
    return { title: `Service ${service.metadata.name}`, look: 'plain', code, json: jsonOf(service) }
  })
  return { title: 'API server', look: 'brain', boxes }
}

/** A chip for each write, so that needless ones pile up. */
function drawProxy({ judge, writes, kernelRefusal }: ProxyWorld, showsWrites: boolean): Box {
  const box: Box = { id: YOU, title: 'Your proxy', look: 'yours' }
  if (markOfError(judge)) return { ...box, ...markOfError(judge) }
  if (kernelRefusal) {
    return {
      ...box,
      state: judge.problem && 'wrong',
      caption: 'The kernel refuses its write, and keeps the old rules.',
    }
  }
  const about = judge.problem?.about?.id === YOU ? judge.problem.about : undefined
  const state = about && 'wrong'
  if (!showsWrites) return { ...box, state }
  const chips = Array.from({ length: writes }, (_, at): Chip => ({ id: `write-${at}`, label: '✎', state }))
  return { ...box, state, boxes: [{ title: 'writes', chips }], caption: about?.caption }
}

function drawSender(packet: SentPacket, showsSender: boolean): Box {
  const { connection, place } = packet
  const title = `${showsSender && connection.source ? connection.source : 'A pod'} connects to ${targetOf(connection)}`
  return { title, chips: place === 'sender' ? [drawPacket(packet, false)] : [] }
}

function drawRule(rule: ListedRule, at: number, packet: SentPacket | undefined): Box {
  const box: Box = { id: `rule-${at}`, look: 'rule', code: [shortened(rule.text)] }
  if (!packet || packet.place === 'sender') return box
  const { place, walk, hops } = packet
  const isMet = hasMet(walk, rule)
  if (place === at) return { ...box, state: isMet ? 'active' : undefined, chips: [drawPacket(packet, false)] }
  const hasPassed = at < (place === 'end' ? hops : place)
  return hasPassed ? { ...box, state: isMet ? 'active' : 'skipped' } : box
}

/** A pod that calls itself is led to the right place. It lacks another rule, so this one is not to blame. */
function hasMisled(rule: ListedRule, { place, walk, fate }: SentPacket): boolean {
  const hasGoneWrong = place === 'end' && (fate.outcome === 'misled' || fate.outcome === 'lost')
  return hasGoneWrong && hasMet(walk, rule) && endOf(rule) === fate.end && walk.source !== fate.end
}

/** "10.96.0.10:80 33% → 10.244.1.2:8080" */
function shortened(rule: string): string {
  return rule
    .replace(
      /^-d (\S+) -p (\w+) --dport (\d+)/,
      (_, ip, protocol, port) => `${ip}:${port}${protocol === 'tcp' ? '' : `/${protocol}`}`,
    )
    .replace(/-m statistic --mode random --probability (\S+)/, (_, share) => `${Math.round(100 * Number(share))}%`)
    .replace('-j DNAT --to-destination', '→')
    .replace(/-j | --reject-with \S+/g, '')
}

/** The id of the box to which a rule leads. */
function endOf({ text }: ListedRule): string | undefined {
  return text.includes('-j REJECT') ? REFUSED : /--to-destination ([^\s:]+)/.exec(text)?.[1]
}

/** A box for each pod of the slices, and for each other place to which a rule leads, or a packet has come. */
function drawEnds(world: ProxyWorld, rules: readonly ListedRule[], arrived: readonly SentPacket[]): Box[] {
  const jsonOf = jsonFinder(world, resources.endpointSlices)
  const ends = new Map<string, Box>()
  for (const slice of world.list<EndpointSlice>(resources.endpointSlices)) {
    for (const { addresses, conditions } of slice.endpoints ?? []) {
      const id = String(addresses[0])
      const isReady = conditions?.ready !== false
      const note = isReady ? `pod of ${serviceNameOf(slice)}` : 'not ready'
      ends.set(id, { id, title: id, note, look: 'node', state: isReady ? undefined : 'off', json: jsonOf(slice) })
    }
  }
  for (const id of [...rules.map(endOf), ...arrived.map(({ fate }) => fate.end)]) {
    if (!id || ends.has(id)) continue
    const note = id === REFUSED || id === NO_RULE ? undefined : 'no pod is here'
    ends.set(id, { id, title: id, note, look: 'plain', state: id === REFUSED ? undefined : 'off' })
  }
  return [...ends.values()].sort((a, b) => a.id!.localeCompare(b.id!))
}

function withPackets({ judge }: ProxyWorld, end: Box, arrived: readonly SentPacket[], showsSender: boolean): Box {
  const own = arrived.filter(({ fate }) => fate.end === end.id)
  const box = { ...end, chips: own.map((packet) => drawPacket(packet, showsSender)) }
  if (!judge.problem) return box
  const caption = own.find(({ fate }) => fate.caption)?.fate.caption
  if (caption) return { ...box, state: 'wrong', caption }
  if (judge.problem.about?.id !== end.id) return box
  const areAllServed = arrived.length > 1 && arrived.every(({ fate }) => fate.outcome === 'served')
  if (!areAllServed) return { ...box, state: 'wrong' }
  const chips = box.chips.map((chip): Chip => ({ ...chip, state: 'wrong' }))
  return { ...box, chips, state: 'wrong', caption: `It gets ${own.length} of ${arrived.length} connections.` }
}

function drawPacket({ number, connection, walk, fate, place }: SentPacket, showsSender: boolean): Chip {
  const id = `packet-${number}`
  if (place !== 'end') return { id, label: `:${connection.port ?? 80}` }
  const label = showsSender ? `from ${walk.masqueraded ? 'the node' : walk.source}` : `:${walk.port}`
  return { id, label, note: fate.outcome === 'lost' ? 'lost' : undefined, state: CHIP_STATES[fate.outcome] }
}
