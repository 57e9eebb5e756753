/** Draws the lines of a picture whose boxes have their places: each wire through its lane, and the line through logs. */
import { svg } from '../../elements.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** From the sender, into the lane, out of the lane, to the receiver. */
export type Route = readonly [Point, Point, Point, Point]

/** A wire keeps this distance from the corners of a box. */
const CORNER_PIXELS = 12
const ARROW_PIXELS = 10

/** Returns the route of each lane. All points are relative to the sheet. */
export function drawWires(sheet: HTMLElement, canvas: SVGElement): Map<Element, Route> {
  const routes = new Map<Element, Route>()
  const boxes = new Map([...sheet.querySelectorAll<HTMLElement>('[data-box]')].map((box) => [box.dataset.box, box]))
  const lines: SVGElement[] = []
  for (const lane of sheet.querySelectorAll<HTMLElement>('.lane')) {
    const from = boxes.get(lane.dataset.from)
    const to = boxes.get(lane.dataset.to)
    if (!from || !to) continue
    const route = routeOf(lane, rectIn(sheet, from), rectIn(sheet, to), rectIn(sheet, lane.querySelector('.messages')!))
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

/** Also tells the style sheet which way the wire points, for the arrows on its messages. */
function routeOf(lane: HTMLElement, from: DOMRect, to: DOMRect, track: DOMRect): Route {
  const { x, y } = centerOf(track)
  const isDown = from.y < to.y
  if (lane.matches('.aside > *')) {
    lane.dataset.points = isDown ? 'down' : 'up'
    // A wire that runs further out leaves its boxes further out, so that wires don't cross.
    const inset = Math.abs(from.y - to.y) > 1.5 * Math.max(from.height, to.height) ? 0.3 : 0.7
    const start = { x: from.right, y: from.y + from.height * (isDown ? inset : 1 - inset) }
    const end = { x: to.right, y: to.y + to.height * (isDown ? 1 - inset : inset) }
    return [start, { x, y: start.y }, { x, y: end.y }, end]
  }
  const isBare = lane.matches('.bare')
  if (getComputedStyle(lane.parentElement!).flexDirection === 'column') {
    const isRight = from.x < to.x
    lane.dataset.points = isRight ? 'right' : 'left'
    const heightAt = (box: DOMRect) => (isBare ? centerOf(box).y : within(y, box.top, box.bottom))
    const start = { x: isRight ? from.right : from.left, y: heightAt(from) }
    const end = { x: isRight ? to.left : to.right, y: heightAt(to) }
    const bend = (end.x - start.x) / 4
    return [start, { x: start.x + bend, y: isBare ? start.y : y }, { x: end.x - bend, y: isBare ? end.y : y }, end]
  }
  lane.dataset.points = isDown ? 'down' : 'up'
  const start = { x: within(x, from.left, from.right), y: isDown ? from.bottom : from.top }
  const end = { x: within(x, to.left, to.right), y: isDown ? to.top : to.bottom }
  const bend = (end.y - start.y) / 4
  return [start, { x, y: start.y + bend }, { x, y: end.y - bend }, end]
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
