/**
 * Writes and faults on a lane for each component, with a line from each write to its cause.
 *
 * The axis is not linear, because a cluster does many things within milliseconds and then nothing for minutes. Each
 * mark gets room of its own, and a pause gets more, by its logarithm. Only the marks near the visible part are drawn.
 */
import { html, svg } from '../../elements.ts'
import { componentTitle, type Mark, markId, type Outage, timeOf, USER } from '../overview.ts'
import { morph } from './morph.ts'

export interface History {
  /** Oldest first. */
  readonly marks: readonly Mark[]
  readonly outages: readonly Outage[]
  /** The names of all components. */
  readonly components: readonly string[]
}

const SHOWN_MARKS = 300
const ROOM = 24
const MINOR_ROOM = 10
const MARGIN = 28
/** Marks up to so many pixels beside the visible part are drawn, too. */
const OVERSCAN = 400
const LETTER_WIDTH = 6.4
/** These have a lane from the start, if they are few. The others get one when something happens to them. */
const WRITERS = /^(kube-controller-manager|kube-scheduler|kubelet-)/
const FEW_WRITERS = 7

export class Timeline {
  readonly #names = html('div', { class: 'lanes', 'aria-hidden': 'true' })
  readonly #drawing = svg('svg', { 'aria-hidden': 'true' })
  readonly #scroller = html(
    'div',
    { class: 'scroller', tabindex: 0, role: 'group', 'aria-label': 'Writes. The arrow keys choose one.' },
    this.#drawing,
  )
  #history: History = { marks: [], outages: [], components: [] }
  /** The position of each mark, in pixels. */
  #xs: readonly number[] = []
  /** The scroll position for which the marks were drawn. */
  #drawnLeft = 0
  #width = 0
  #chosen: number | undefined
  /** It shows the newest marks, unless the reader has scrolled back. */
  #isFollowing = true
  #chain: ReadonlySet<number> = new Set()

  constructor(root: HTMLElement, onChoose: (id: string) => void) {
    root.classList.add('timeline')
    root.replaceChildren(this.#names, this.#scroller)
    new ResizeObserver(() => {
      this.#width = this.#scroller.clientWidth
      // A scroll bar takes height from the lanes, and so it must from their names.
      this.#names.style.height = `${this.#scroller.clientHeight}px`
      if (this.#history.components.length > 0 || this.#xs.length > 0) this.#draw()
      this.#follow()
    }).observe(this.#scroller)
    let lastLeft = 0
    this.#scroller.addEventListener('scroll', () => {
      const { scrollLeft, clientWidth, scrollWidth } = this.#scroller
      if (scrollLeft + clientWidth >= scrollWidth - MARGIN) this.#isFollowing = true
      else if (scrollLeft < lastLeft) this.#isFollowing = false
      lastLeft = scrollLeft
      if (Math.abs(scrollLeft - this.#drawnLeft) > OVERSCAN / 2) this.#draw()
    })
    this.#scroller.addEventListener('click', ({ target }) => {
      const id = (target as Element).closest('.mark')?.getAttribute('data-id')
      if (id) onChoose(id)
    })
    this.#scroller.addEventListener('keydown', (event) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
      if (!step) return
      event.preventDefault()
      const { marks } = this.#history
      const at = marks.findIndex(({ number }) => number === this.#chosen)
      const next = at < 0 ? marks.at(-1) : marks[at + step]
      if (!next) return
      this.#chosen = next.number
      onChoose(markId(next.number))
      this.reveal(next.number)
    })
  }

  show(history: History): void {
    this.#history = { ...history, marks: history.marks.slice(-SHOWN_MARKS) }
    this.#xs = placesOf(this.#history.marks)
    this.#draw()
    this.#follow()
  }

  /** Makes a chain of causes stand out. Its last mark is the chosen one. */
  highlight(chain: readonly Mark[]): void {
    if (this.#chosen === chain.at(-1)?.number && this.#chain.size === chain.length) return
    this.#chain = new Set(chain.map(({ number }) => number))
    this.#chosen = chain.at(-1)?.number
    this.#draw()
  }

  /** Scrolls to a mark. */
  reveal(number: number): void {
    const x = this.#xs[this.#history.marks.findIndex((mark) => mark.number === number)] ?? 0
    const { scrollLeft, clientWidth } = this.#scroller
    this.#isFollowing = number === this.#history.marks.at(-1)?.number
    if (x < scrollLeft + MARGIN || x > scrollLeft + clientWidth - MARGIN)
      this.#scroller.scrollLeft = x - clientWidth / 2
  }

  #follow(): void {
    if (this.#isFollowing) this.#scroller.scrollLeft = this.#scroller.scrollWidth
  }

  #draw(): void {
    const { marks, components } = this.#history
    const outages = this.#history.outages.filter(({ untilMs }) => !untilMs || untilMs >= (marks[0]?.atMs ?? 0))
    const active = new Set([...marks.map(({ by }) => by), ...outages.map(({ component }) => component)])
    const writers = components.filter((name) => WRITERS.test(name))
    for (const name of writers.length <= FEW_WRITERS ? writers : []) active.add(name)
    // A cluster may have writers that are no components of the picture.
    const lanes = [...new Set([USER, ...components.filter((name) => active.has(name)), ...active])]
    const laneHeight = 100 / (lanes.length + 1.2)
    const y = (lane: string, shift = 0) => `${(Math.max(0, lanes.indexOf(lane)) + 1 + shift) * laneHeight}%`
    const xs = this.#xs
    const end = (xs.at(-1) ?? 0) + 1.5 * MARGIN
    this.#drawnLeft = this.#isFollowing ? Math.max(0, end - this.#width) : this.#scroller.scrollLeft
    const isNearView = (fromX: number, toX = fromX) =>
      toX >= this.#drawnLeft - OVERSCAN && fromX <= this.#drawnLeft + this.#width + OVERSCAN
    // A time after the last mark lies in the margin, so that a new outage can be seen.
    const xAt = (ms: number) => xs[marks.findIndex(({ atMs }) => atMs >= ms)] ?? end - MARGIN
    const byNumber = new Map(marks.map((mark, at) => [mark.number, { x: xs[at]!, y: y(mark.by) }]))
    const lit = (number: number) => (this.#chain.has(number) ? ' lit' : '')

    const bands = outages.map(({ component, fromMs, untilMs }) => {
      const width = untilMs === undefined ? '100%' : Math.max(6, xAt(untilMs) - xAt(fromMs))
      return svg('rect', {
        class: 'outage',
        x: xAt(fromMs),
        y: y(component, -0.4),
        width,
        height: `${0.8 * laneHeight}%`,
      })
    })
    const causes = marks.flatMap(({ number, cause }) => {
      const from = byNumber.get(cause ?? -1)
      const to = byNumber.get(number)!
      if (!from || !isNearView(from.x, to.x)) return []
      return svg('line', { class: `cause${lit(number)}`, x1: from.x, y1: from.y, x2: to.x, y2: to.y })
    })
    const labelEnds = new Map<string, number>()
    /** Text that would run into the one before it is left out. */
    const label = (row: string, x: number, text: string, place: { y: string; dy: number }) => {
      const half = (text.length * LETTER_WIDTH) / 2
      if (x - half < (labelEnds.get(row) ?? 0)) return []
      labelEnds.set(row, x + half + LETTER_WIDTH)
      return [svg('text', { x, ...place }, text)]
    }
    const dots = marks.flatMap((mark, at) => {
      if (!isNearView(xs[at]!)) return []
      const { number, by, kind, label: word, sentence } = mark
      const time = timeOf(mark)
      const centre = { cx: xs[at]!, cy: y(by) }
      const isNewTime = at === 0 || time !== timeOf(marks[at - 1]!)
      const side = by === USER ? 'user' : /^(kubelet|kube-proxy)/.test(by) ? 'node' : 'brain'
      return svg(
        'g',
        { class: `mark ${kind} by-${side}${lit(number)}`, 'data-id': markId(number) },
        svg('title', {}, `${time} ${sentence}`),
        svg('circle', { ...centre, r: 10, class: 'target' }),
        svg('circle', { ...centre, r: kind === 'minor' ? 2.5 : 4.5, class: 'point' }),
        ...(kind === 'minor' ? [] : label(by, centre.cx, word, { y: centre.cy, dy: -8 })),
        ...(isNewTime ? label('time', centre.cx, time, { y: '100%', dy: -4 }) : []),
      )
    })
    const lines = lanes.map((lane) => svg('line', { class: 'lane', x1: 0, x2: '100%', y1: y(lane), y2: y(lane) }))
    this.#drawing.setAttribute('width', String(end))
    morph(
      this.#drawing,
      [lines, bands, causes, dots].map((layer) => svg('g', {}, ...layer)),
    )
    morph(
      this.#names,
      lanes.map((lane) => html('span', { style: `top:${y(lane)}` }, componentTitle(lane))),
    )
    this.#names.parentElement!.style.setProperty('--lanes', String(lanes.length + 1))
  }
}

/** In pixels. */
function placesOf(marks: readonly Mark[]): number[] {
  let x = MARGIN - ROOM
  return marks.map(({ kind, atMs }, at) => {
    const pauseSeconds = (atMs - (marks[at - 1]?.atMs ?? atMs)) / 1000
    x += (kind === 'minor' ? MINOR_ROOM : ROOM) + Math.round(9 * Math.log2(1 + pauseSeconds))
    return x
  })
}
