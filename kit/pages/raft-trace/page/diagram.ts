/**
 * The space-time diagram: a lane for every member, time from left to right, messages as arrows between lanes.
 *
 * Only the visible time span is drawn, so long runs are as fast as short ones.
 */
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import { describe } from '#simulators/raft/sentences.ts'
import type { RaftTrace, TraceEvent } from '#simulators/raft-trace.ts'
import { svg } from '../../elements.ts'
import type { RoleSpan, SentMessage, Timeline } from './timeline.ts'

/** The visible part of the run, and the selected event. */
export interface View {
  fromMs: number
  /** The scale. */
  msPerPixel: number
  selected: number
  showsHeartbeats: boolean
}

const LANE_HEIGHT = { least: 38, most: 84 }
const TOP = 34
const LEFT = 44
const BAND = 9
/** The distance of the cross for a message that was lost when it was sent. */
const LOST_AT_ONCE_PIXELS = 9

/** @param size in pixels. The diagram is higher than its `room` only if the lanes would be too close */
export function drawDiagram(
  surface: SVGElement,
  trace: RaftTrace,
  timeline: Timeline,
  view: View,
  size: { readonly width: number; readonly room: number },
): void {
  const { width, room } = size
  const laneHeight = Math.max(
    LANE_HEIGHT.least,
    Math.min(LANE_HEIGHT.most, Math.floor((room - TOP) / trace.members.length)),
  )
  const { toMs } = spanOf(view, width)
  const height = TOP + trace.members.length * laneHeight
  surface.setAttribute('viewBox', `0 0 ${width} ${height}`)
  surface.setAttribute('width', String(width))
  surface.setAttribute('height', String(height))
  surface.replaceChildren(
    arrowHeads(),
    ...timeMarks(),
    ...partitions(),
    ...trace.members.map(lane),
    ...timeline.roleSpans.filter(({ fromMs, toMs }) => isInView(fromMs, toMs)).map(roleSpan),
    ...timeline.sentMessages
      .filter(({ id }) => view.showsHeartbeats || !timeline.heartbeats.has(id))
      .filter(({ sentMs, endMs }) => isInView(sentMs, endMs ?? sentMs))
      .map(arrow),
    ...marks(),
    ...cursors(),
  )

  function xOf(atMs: number): number {
    return LEFT + (atMs - view.fromMs) / view.msPerPixel
  }

  function yOf(id: MemberId): number {
    return TOP + (trace.members.indexOf(id) + 0.5) * laneHeight
  }

  function isInView(beginMs: number, endMs: number): boolean {
    return endMs >= view.fromMs && beginMs <= toMs
  }

  function timeMarks(): SVGElement[] {
    const step = roundStep(view.msPerPixel * 110)
    const marks: SVGElement[] = []
    for (let atMs = Math.ceil(view.fromMs / step) * step; atMs <= toMs; atMs += step) {
      const x = xOf(atMs)
      marks.push(svg('line', { class: 'time', x1: x, x2: x, y1: TOP - 12, y2: height }))
      marks.push(svg('text', { class: 'time', x: x + 3, y: 12 }, `${atMs} ms`))
    }
    return marks
  }

  function partitions(): SVGElement[] {
    return timeline.partitions
      .filter(({ fromMs, toMs }) => isInView(fromMs, toMs))
      .map(({ groups, fromMs, toMs }) => {
        const x = Math.max(LEFT, xOf(fromMs))
        const wide = Math.min(width, xOf(toMs)) - x
        const text = `partition: ${groups.map((group) => group.join(' ')).join(' | ')}`
        return svg(
          'g',
          { class: 'partition' },
          svg('rect', { x, y: TOP - 16, width: Math.max(1, wide), height: height - TOP + 16 }),
          svg('text', { x: x + 4, y: TOP - 5 }, text),
        )
      })
  }

  function lane(id: MemberId): SVGElement {
    const y = yOf(id)
    return svg(
      'g',
      { class: 'lane' },
      svg('line', { x1: LEFT, x2: width, y1: y, y2: y }),
      svg('text', { x: 12, y: y + 5 }, id),
    )
  }

  function roleSpan({ member, role, term, fromMs, toMs }: RoleSpan): SVGElement {
    const x = Math.max(LEFT, xOf(fromMs))
    const wide = Math.max(1, Math.min(width, xOf(toMs)) - x)
    const y = yOf(member)
    const words = role === 'down' ? 'down' : `${role}, term ${term}`
    return svg(
      'g',
      { class: `role-span ${role}` },
      svg('rect', { x, y: y - BAND / 2, width: wide, height: BAND, rx: 2 }),
      ...(wide > words.length * 6 ? [svg('text', { x: x + 4, y: y + BAND + 7 }, words)] : []),
    )
  }

  function arrow({ id, message, sentMs, sent, endMs, lost }: SentMessage): SVGElement {
    const from = { x: xOf(sentMs), y: yOf(message.from) }
    const isUnderWay = endMs === undefined
    const to = { x: xOf(endMs ?? timeline.endMs), y: yOf(message.to) }
    const end = lost || isUnderWay ? shortened(from, to) : to
    const kind = `${message.type} ${colourOf(message)}${timeline.heartbeats.has(id) ? ' heartbeat' : ''}${lost ? ' lost' : ''}`
    const chosen = sent === view.selected ? ' selected' : ''
    const line = { x1: from.x, y1: from.y, x2: end.x, y2: end.y }
    return svg(
      'g',
      { class: `sent-message ${kind}${chosen}`, 'data-event': sent },
      svg(
        'title',
        {},
        `${message.from} to ${message.to}: ${describe(message)}${lost ? ' (lost)' : isUnderWay ? ' (still under way)' : ''}`,
      ),
      svg('line', { class: 'reach', ...line }),
      svg('line', { ...line, ...(!lost && !isUnderWay && { 'marker-end': `url(#to-${colourOf(message)})` }) }),
      ...(lost ? [cross(end.x, end.y)] : []),
    )
  }

  /** Marks for the events of single members. */
  function marks(): SVGElement[] {
    return trace.events.flatMap((event, place) => {
      if (!isInView(event.atMs, event.atMs) || !('member' in event)) return []
      const shape = markOf(event)
      if (!shape) return []
      const chosen = place === view.selected ? ' selected' : ''
      const at = `translate(${xOf(event.atMs)} ${yOf(event.member)})`
      return [svg('g', { class: `mark ${event.kind}${chosen}`, transform: at, 'data-event': place }, shape)]
    })
  }

  function cursors(): SVGElement[] {
    const { events, failure } = trace
    const line = (place: number, kind: string) => {
      const x = xOf(events[place]?.atMs ?? 0)
      return x < LEFT ? [] : [svg('line', { class: kind, x1: x, x2: x, y1: TOP - 16, y2: height })]
    }
    return [...(failure ? line(failure.event, 'failure') : []), ...line(view.selected, 'cursor')]
  }
}

/** The visible time span of a diagram with this width. */
export function spanOf(view: View, width: number): { readonly fromMs: number; readonly toMs: number } {
  return { fromMs: view.fromMs, toMs: view.fromMs + (width - LEFT) * view.msPerPixel }
}

function markOf(event: TraceEvent): SVGElement | undefined {
  if (event.kind === 'crash') return cross(0, 0)
  if (event.kind === 'start') return svg('circle', { r: 5 })
  if (event.kind === 'ask') return svg('path', { d: 'M 0 -6 L 6 -16 L -6 -16 Z' })
  if (event.kind === 'apply') return svg('circle', { r: 3, cy: -9 })
  return undefined
}

interface Point {
  readonly x: number
  readonly y: number
}

/** The end of the arrow for a lost message: near the receiver, or near the sender if it was lost at once. */
function shortened(from: Point, to: Point): Point {
  const isAtOnce = to.x - from.x < 2
  const share = isAtOnce ? 0.35 : 0.92
  const forward = isAtOnce ? LOST_AT_ONCE_PIXELS : (to.x - from.x) * share
  return { x: from.x + forward, y: from.y + (to.y - from.y) * share }
}

function cross(x: number, y: number): SVGElement {
  return svg('path', { class: 'cross', d: `M ${x - 5} ${y - 5} l 10 10 m 0 -10 l -10 10` })
}

/** Class names of page.css, with the shapes of their arrow heads. */
const HEADS = {
  votes: 'M 0 0 L 8 4 L 0 8 z',
  granted: 'M 0 0 L 8 4 L 0 8 z',
  refused: 'M 6 0 L 8 0 L 8 8 L 6 8 z',
  appends: 'M 0 0 L 8 4 L 0 8 z',
  snapshots: 'M 0 0 L 8 4 L 0 8 z',
  soft: 'M 0 0 L 8 4 L 0 8 z',
} as const

const COLOURS: Partial<Record<Message['type'], keyof typeof HEADS>> = {
  VoteRequest: 'votes',
  PreVoteRequest: 'votes',
  TimeoutNow: 'votes',
  AppendRequest: 'appends',
  AppendResponse: 'appends',
  InstallSnapshot: 'snapshots',
}

function colourOf(message: Message): keyof typeof HEADS {
  if ('granted' in message) return message.granted ? 'granted' : 'refused'
  return COLOURS[message.type] ?? 'soft'
}

function arrowHeads(): SVGElement {
  const size = { viewBox: '0 0 8 8', refX: 8, refY: 4, markerWidth: 9, markerHeight: 9, markerUnits: 'userSpaceOnUse' }
  const heads = Object.entries(HEADS).map(([colour, d]) =>
    svg('marker', { id: `to-${colour}`, class: colour, ...size, orient: 'auto' }, svg('path', { d })),
  )
  return svg('defs', {}, ...heads)
}

/** The next larger number that is 1, 2 or 5 times a power of ten. */
function roundStep(ms: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, ms)))
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= ms) ?? 10 * power
}
