/** Draws the lines of a picture whose boxes have their places: each wire through its lane, and the line through logs. */
import { svg } from '#pages/elements.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** From the sender, into the lane, out of the lane, to the receiver. */
export type Route = readonly [Point, Point, Point, Point]

interface Course {
  readonly route: Route
  readonly points: 'up' | 'down' | 'left' | 'right'
}

/** A wire keeps this distance from the corners of a box. */
const CORNER_PIXELS = 12
const ARROW_PIXELS = 10
/** Boxes of a column are neighbours if their tops are at most so many heights apart. */
const NEIGHBOUR_HEIGHTS = 1.5
/** Where a wire meets a box of a column, as a share of its height, counted from the side that faces away. */
const INSET = { toNeighbour: 0.7, toFarBox: 0.3 }

/** Returns the route of each lane. All points are relative to the sheet. */
export function drawWires(sheet: HTMLElement, canvas: SVGElement): Map<Element, Route> {
  const routes = new Map<Element, Route>()
  const boxes = new Map([...sheet.querySelectorAll<HTMLElement>('[data-box]')].map((box) => [box.dataset.box, box]))
  const lines: SVGElement[] = []
  for (const lane of sheet.querySelectorAll<HTMLElement>('.lane')) {
    const from = boxes.get(lane.dataset.from)
    const to = boxes.get(lane.dataset.to)
    if (!from || !to) continue
    const track = centerOf(rectIn(sheet, lane.querySelector('.messages')!))
    const { route, points } = courseOf(lane, rectIn(sheet, from), rectIn(sheet, to), track)
    // The style sheet turns the arrows on the wire's messages this way.
    lane.dataset.points = points
    routes.set(lane, route)
    lines.push(drawWire(lane, route))
  }
  for (const label of sheet.querySelectorAll<HTMLElement>('.line-label')) lines.push(...drawLogLine(sheet, label))
  canvas.replaceChildren(...lines)
  return routes
}

export function rectIn(sheet: Element, element: Element): DOMRect {
  const origin = sheet.getBoundingClientRect()
  const { x, y, width, height } = element.getBoundingClientRect()
  return new DOMRect(x - origin.x, y - origin.y, width, height)
}

export function centerOf({ x, y, width, height }: DOMRect): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

/** @param track the middle of the wire's messages */
function courseOf(lane: HTMLElement, from: DOMRect, to: DOMRect, track: Point): Course {
  if (lane.matches('.aside > *')) return courseBeside(from, to, track)
  const areSideBySide = getComputedStyle(lane.parentElement!).flexDirection === 'column'
  return areSideBySide ? courseAcross(from, to, lane.matches('.bare') ? undefined : track) : courseDown(from, to, track)
}

/** At the right of a column. A wire that runs further out leaves its boxes further out, so that wires don't cross. */
function courseBeside(from: DOMRect, to: DOMRect, { x }: Point): Course {
  const isDown = from.y < to.y
  const isFar = Math.abs(from.y - to.y) > NEIGHBOUR_HEIGHTS * Math.max(from.height, to.height)
  const inset = isFar ? INSET.toFarBox : INSET.toNeighbour
  const start = { x: from.right, y: from.y + from.height * (isDown ? inset : 1 - inset) }
  const end = { x: to.right, y: to.y + to.height * (isDown ? 1 - inset : inset) }
  return { route: [start, { x, y: start.y }, { x, y: end.y }, end], points: isDown ? 'down' : 'up' }
}

/** Between boxes that stand side by side. Without a track, it joins their middles. */
function courseAcross(from: DOMRect, to: DOMRect, track: Point | undefined): Course {
  const isRight = from.x < to.x
  const heightAt = (box: DOMRect) => (track ? within(track.y, box.top, box.bottom) : centerOf(box).y)
  const start = { x: isRight ? from.right : from.left, y: heightAt(from) }
  const end = { x: isRight ? to.left : to.right, y: heightAt(to) }
  const bend = (end.x - start.x) / 4
  const into = { x: start.x + bend, y: (track ?? start).y }
  const outOf = { x: end.x - bend, y: (track ?? end).y }
  return { route: [start, into, outOf, end], points: isRight ? 'right' : 'left' }
}

/** Between boxes that stand under each other. */
function courseDown(from: DOMRect, to: DOMRect, { x }: Point): Course {
  const isDown = from.y < to.y
  const start = { x: within(x, from.left, from.right), y: isDown ? from.bottom : from.top }
  const end = { x: within(x, to.left, to.right), y: isDown ? to.top : to.bottom }
  const bend = (end.y - start.y) / 4
  return { route: [start, { x, y: start.y + bend }, { x, y: end.y - bend }, end], points: isDown ? 'down' : 'up' }
}

function within(wanted: number, low: number, high: number): number {
  const margin = Math.min(CORNER_PIXELS, (high - low) / 2)
  return Math.max(low + margin, Math.min(high - margin, wanted))
}

function drawWire(lane: HTMLElement, [start, into, outOf, end]: Route): SVGElement {
  const isBothWays = lane.matches('.both-ways')
  const first = isBothWays ? toward(start, into, ARROW_PIXELS) : start
  const points = [first, into, outOf, toward(end, outOf, ARROW_PIXELS)]
  const state = ['cut', 'wrong', 'active'].find((name) => lane.classList.contains(name))
  const wire = svg('g', { class: `wire ${state ?? ''}` }, svg('polyline', { points: textOf(points) }))
  wire.append(drawArrow(end, outOf), isBothWays ? drawArrow(start, into) : '')
  if (state !== 'cut') return wire
  const { x, y } = lane.querySelector('.chip') ? into : { x: (into.x + outOf.x) / 2, y: (into.y + outOf.y) / 2 }
  wire.append(svg('circle', { cx: x, cy: y, r: 13 }), svg('path', { d: `M${x - 6} ${y - 6}l12 12m0 -12l-12 12` }))
  return wire
}

function drawArrow(tip: Point, before: Point): SVGElement {
  const base = toward(tip, before, ARROW_PIXELS)
  const across = { x: 0.6 * (base.y - tip.y), y: 0.6 * (tip.x - base.x) }
  const corners = [1, -1].map((side) => ({ x: base.x + side * across.x, y: base.y + side * across.y }))
  return svg('polygon', { points: textOf([tip, ...corners]) })
}

/** The label is the last child of the box whose logs the line crosses. */
function drawLogLine(sheet: HTMLElement, label: HTMLElement): SVGElement[] {
  const logs = [...label.parentElement!.querySelectorAll('.log')].map((log) => rectIn(sheet, log))
  if (!logs[0]) return []
  const x = logs[0].left + Number(label.dataset.after) * Number.parseFloat(sheet.style.getPropertyValue('--unit'))
  const place = rectIn(sheet, label)
  // The label is about the cells at the left of the line, so it stands there if it has room.
  const isLeft = x - place.left > place.width / 4
  label.style.textAlign = isLeft ? 'right' : 'left'
  label.style.padding = isLeft ? `0 ${place.right - x + 6}px 0 0` : `0 0 0 ${x - place.left + 6}px`
  // The line has gaps between the logs, where it would strike through their titles.
  return logs.map(({ top, bottom }, at) => {
    const end = at === logs.length - 1 ? place.bottom : bottom + 12
    return svg('line', { class: 'log-line', x1: x, x2: x, y1: top - 3, y2: end })
  })
}

function toward(from: Point, to: Point, pixels: number): Point {
  const share = pixels / (Math.hypot(to.x - from.x, to.y - from.y) || 1)
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) }
}

function textOf(points: readonly Point[]): string {
  return points.map(({ x, y }) => `${x},${y}`).join(' ')
}
