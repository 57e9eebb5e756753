/**
 * The page of a recorded run: the diagram, the selected event as a sentence, and the state of all members at that event.
 *
 * The arrow keys and clicks select an event. The slider and the mouse wheel move through time. The selected event is in the address
 * (`#event=12`), for links. A step's page shows this one in a frame, which has no address, and no width at first.
 */

import { clusterAt } from '#simulators/raft/cluster-at.ts'
import { messagesOf, sentenceOf } from '#simulators/raft/sentences.ts'
import type { RaftTrace, TraceEvent } from '#simulators/raft-trace.ts'
import { html } from '../../elements.ts'
import { drawDiagram, spanOf, type View } from './diagram.ts'
import { memberCards } from './panel.ts'
import { storyOf } from './story.ts'
import { timelineOf } from './timeline.ts'

/** The number of moments of the story that are visible at first. */
const MOMENTS_AT_FIRST = 6
/** The margin on both sides, as a share of the time span. */
const SHARE_BEFORE = 0.15
/** Of the window's height. The members' cards need the rest. */
const DIAGRAM_SHARE = 0.35
const CLOSEST = 0.01
const WIDEST = 50
/** A narrower diagram has no room beside the members' names. */
const MIN_WIDTH = 100

const trace: RaftTrace = JSON.parse(byId('trace').textContent ?? '')
const timeline = timelineOf(trace)
const messages = messagesOf(trace)
const story = storyOf(trace)
const surface = document.querySelector<SVGElement>('#diagram')!
const view: View = { fromMs: 0, msPerPixel: 1, selected: firstChoice(), showsHeartbeats: false }
const isFramed = window.parent !== window
/** For which the view's scale was chosen. */
let fittedWidth: number | undefined

function byId(id: string): HTMLElement {
  return document.getElementById(id)!
}

/** The event in the address. Otherwise, the violation. Otherwise, the first leader. */
function firstChoice(): number {
  const asked = /^#event=(\d+)$/.exec(location.hash)?.[1]
  const leads = trace.events.findIndex((event) => event.kind === 'state' && event.status.role === 'leader')
  return clampEvent(asked === undefined ? (trace.failure?.event ?? leads) : Number(asked))
}

/** Shows the events before the selected one and, if nothing failed, the events after it. */
function showStory(): void {
  const atMs = trace.events[view.selected]?.atMs ?? 0
  const before = story.filter((moment) => moment.event < view.selected)
  const after = story.filter((moment) => moment.event > view.selected)
  const isFailure = view.selected === trace.failure?.event
  const cause = isFailure ? trace.failure?.cause : undefined
  const fromMs = before.at(cause ? -2 : -MOMENTS_AT_FIRST / 2)?.atMs ?? 0
  const toMs = isFailure ? atMs : (after[MOMENTS_AT_FIRST / 2]?.atMs ?? after.at(-1)?.atMs ?? timeline.endMs)
  showSpan(Math.min(fromMs, cause?.fromMs ?? fromMs), toMs)
}

/** Shows a time span, with a margin on both sides. */
function showSpan(fromMs: number, toMs: number): void {
  const room = Math.max(2, (toMs - fromMs) * SHARE_BEFORE)
  const shown = spanOf({ ...view, msPerPixel: 1 }, width())
  const pixels = shown.toMs - shown.fromMs
  view.msPerPixel = limited((toMs - fromMs + 2 * room) / pixels)
  moveTo(toMs + room - pixels * view.msPerPixel)
}

function limited(msPerPixel: number): number {
  return Math.max(CLOSEST, Math.min(WIDEST, msPerPixel))
}

function clampEvent(place: number): number {
  return Math.max(0, Math.min(trace.events.length - 1, place))
}

function width(): number {
  return surface.parentElement!.clientWidth
}

/** Shows the story once there is room for it, and the same time span after each change of size. */
function followSize(): void {
  if (width() < MIN_WIDTH) return
  if (fittedWidth === undefined) showStory()
  else view.msPerPixel = limited((view.msPerPixel * fittedWidth) / width())
  fittedWidth = width()
  draw()
}

function draw(): void {
  drawDiagram(surface, trace, timeline, view, { width: width(), room: innerHeight * DIAGRAM_SHARE })
  const event = trace.events[view.selected]
  byId('when').textContent = event
    ? `event ${view.selected + 1} of ${trace.events.length}, ${Math.round(event.atMs)} ms`
    : 'nothing happened'
  byId('sentence').textContent = event ? sentenceOf(event, messages) : ''
  byId('members').replaceChildren(...memberCards(clusterAt(trace, view.selected)))
  showStoryLines()
  const scroll = byId('scroll') as HTMLInputElement
  scroll.max = String(timeline.endMs)
  scroll.value = String(view.fromMs)
}

/** Lists the moments of the story. The current one is marked and scrolled into view. */
function showStoryLines(): void {
  const list = byId('story')
  const now = story.findLast((moment) => moment.event <= view.selected)
  const lines = story.map(({ event, atMs, text }) =>
    html('li', { 'data-event': event }, html('time', {}, `${Math.round(atMs)} ms`), html('span', {}, text)),
  )
  list.replaceChildren(...lines)
  const line = lines[story.indexOf(now!)]
  if (!line) return
  line.className = 'selected'
  list.scrollTop = line.offsetTop - list.clientHeight / 2
}

function select(place: number): void {
  view.selected = clampEvent(place)
  if (!isFramed) history.replaceState(null, '', `#event=${view.selected}`)
  showSelected()
  draw()
}

/** Moves the view so that the selected event is visible, with more time before it than after it. */
function showSelected(): void {
  const atMs = trace.events[view.selected]?.atMs ?? 0
  const { fromMs, toMs } = spanOf(view, width())
  if (atMs < fromMs || atMs > toMs) moveTo(atMs - (toMs - fromMs) * 0.8)
}

function moveTo(fromMs: number): void {
  view.fromMs = Math.max(0, Math.min(timeline.endMs, fromMs))
}

function zoom(factor: number): void {
  const { fromMs, toMs } = spanOf(view, width())
  const middleMs = (fromMs + toMs) / 2
  view.msPerPixel = limited(view.msPerPixel * factor)
  const shown = spanOf(view, width())
  moveTo(middleMs - (shown.toMs - shown.fromMs) / 2)
  draw()
}

/** Selects the next or the previous event. Hidden heartbeats are skipped. */
function step(by: 1 | -1): void {
  let place = view.selected + by
  while (trace.events[place] && isHidden(trace.events[place]!)) place += by
  select(place)
}

function isHidden(event: TraceEvent): boolean {
  return !view.showsHeartbeats && 'id' in event && timeline.heartbeats.has(event.id)
}

for (const place of [surface, byId('story')]) {
  place.addEventListener('click', (click) => {
    const chosen = (click.target as Element).closest('[data-event]')
    if (chosen) select(Number(chosen.getAttribute('data-event')))
  })
}
surface.addEventListener('wheel', (wheel) => {
  wheel.preventDefault()
  if (wheel.ctrlKey) return zoom(wheel.deltaY > 0 ? 1.25 : 0.8)
  moveTo(view.fromMs + (wheel.deltaX + wheel.deltaY) * view.msPerPixel)
  draw()
})
document.addEventListener('keydown', ({ key }) => {
  if (key === 'ArrowRight') step(1)
  if (key === 'ArrowLeft') step(-1)
  if (key === '+') zoom(0.8)
  if (key === '-') zoom(1.25)
  // The dialog around the frame does not hear its keys.
  if (key === 'Escape' && isFramed) window.parent.postMessage('close', '*')
})
byId('scroll').addEventListener('input', ({ target }) => {
  moveTo(Number((target as HTMLInputElement).value))
  draw()
})
byId('heartbeats').addEventListener('change', ({ target }) => {
  view.showsHeartbeats = (target as HTMLInputElement).checked
  draw()
})
byId('closer').addEventListener('click', () => zoom(0.5))
byId('wider').addEventListener('click', () => zoom(2))
byId('back').addEventListener('click', () => step(-1))
byId('on').addEventListener('click', () => step(1))
byId('to-failure').addEventListener('click', () => trace.failure && select(trace.failure.event))
byId('whole').addEventListener('click', () => {
  showSpan(0, timeline.endMs)
  draw()
})
window.addEventListener('hashchange', () => select(firstChoice()))
window.addEventListener('resize', followSize)
// A frame may get its first width without a `resize` event.
new ResizeObserver(followSize).observe(document.querySelector('nav')!)

followSize()
