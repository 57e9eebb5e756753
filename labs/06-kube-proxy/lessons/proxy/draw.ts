/**
 * The proxy's picture: packets on their way through the learner's rules, to the pods.
 *
 * A lesson can also show the `sender` of each packet, and the count of `writes`.
 */
import type { Box, Chip, Panel, Picture } from '#course/lessons/picture.ts'
import type { EndpointSlice } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import type { ProxyWorld } from '../../tests/small-world.ts'
import { PacketWorld, type SentPacket } from './packet-world.ts'

const MAX_RULES = 6
const ENDS_WITH_EFFECT = /-j (DNAT|REJECT|MASQUERADE|DROP)\b/
/** The rule of another program, which each scene begins with. */
const FOREIGN_CHAIN = 'NODE'

export function draw(world: ProxyWorld, shows: readonly string[]): Picture {
  const packets = world instanceof PacketWorld ? world.packets : []
  const chipOf = (packet: SentPacket) => drawPacket(packet, shows.includes('sender'))
  const inRules = packets.find(({ place }) => place === 'rules')
  const sender: Box = { title: 'A pod sends', chips: packets.filter(({ place }) => place === 'sender').map(chipOf) }
  const kernel: Box = {
    title: 'Your rules in the kernel',
    look: 'node',
    chips: inRules ? [chipOf(inRules)] : [],
    boxes: drawRules(world, inRules),
  }
  const arrived = packets.filter(({ place }) => place === 'end')
  const panels: Panel[] = [{ title: 'What is true', boxes: [sender, kernel, ...drawEnds(world, arrived, chipOf)] }]
  if (shows.includes('writes')) {
    panels.push({
      title: 'Your work',
      boxes: [{ title: 'writes of all rules', note: String(world.writes), look: 'brain' }],
    })
  }
  return panels
}

function drawRules({ rules }: ProxyWorld, packet: SentPacket | undefined): Box[] {
  const all = TABLE_NAMES.flatMap((table) =>
    Object.entries(rules[table])
      .filter(([chain]) => chain !== FOREIGN_CHAIN)
      .flatMap(([chain, texts]) => texts.map((text) => ({ text, whole: `-t ${table} -A ${chain} ${text}` }))),
  ).filter(({ text }) => ENDS_WITH_EFFECT.test(text))
  const boxes = all.slice(0, MAX_RULES).map(({ text, whole }): Box => {
    const isMet = packet?.walk.rules.some((rule) => rule.text === whole)
    return { look: 'plain', state: isMet ? 'active' : undefined, code: [shortened(text)] }
  })
  if (all.length === 0) return [{ title: 'none' }]
  return all.length > MAX_RULES ? [...boxes, { title: `and ${all.length - MAX_RULES} more` }] : boxes
}

/** "10.96.0.10:80 33% DNAT 10.244.1.2:8080" */
function shortened(rule: string): string {
  return rule
    .replace(
      /^-d (\S+) -p (\w+) --dport (\d+)/,
      (_, ip, protocol, port) => `${ip}:${port}${protocol === 'tcp' ? '' : `/${protocol}`}`,
    )
    .replace(/-m statistic --mode random --probability (\S+)/, (_, share) => `${Math.round(100 * Number(share))}%`)
    .replace(/-j |--to-destination | --reject-with \S+/g, '')
}

/** A box for each pod of the slices, and rows for the packets that have reached none. */
function drawEnds(world: ProxyWorld, packets: readonly SentPacket[], chipOf: (packet: SentPacket) => Chip): Box[] {
  const slices = world.list<EndpointSlice>(resources.endpointSlices)
  const endpoints = new Map(slices.flatMap((slice) => slice.endpoints ?? []).map((each) => [each.addresses[0], each]))
  const listensAt = (ip: string, port: number) =>
    slices.some(
      (slice) =>
        slice.endpoints?.some(({ addresses }) => addresses[0] === ip) &&
        slice.ports?.some((each) => each.port === port),
    )
  const endOf = ({ walk }: SentPacket) => {
    if (walk.outcome === 'rejected') return 'refused at once'
    return listensAt(walk.destination, walk.port) ? walk.destination : 'nobody answers'
  }
  const chipsAt = (end: string | undefined) => packets.filter((packet) => endOf(packet) === end).map(chipOf)
  const pods = [...endpoints].map(([ip, { conditions }]): Box => {
    const isReady = conditions?.ready !== false
    return {
      title: ip,
      note: isReady ? undefined : 'not ready',
      look: 'brain',
      state: isReady ? undefined : 'off',
      chips: chipsAt(ip),
    }
  })
  const others = ['refused at once', 'nobody answers'].map((title) => ({ title, chips: chipsAt(title) }))
  return [{ title: 'Pods', boxes: pods, isRow: true }, ...others.filter(({ chips }) => chips.length > 0)]
}

function drawPacket({ number, connection, walk, place }: SentPacket, showsSender: boolean): Chip {
  const id = `packet-${number}`
  if (showsSender) return { id, label: `from ${place === 'end' ? walk.source : connection.source}`, state: 'ready' }
  if (place === 'end') return { id, label: `:${walk.port}`, state: 'ready' }
  return { id, label: `to ${connection.destination}:${connection.port ?? 80}`, state: 'waiting' }
}
