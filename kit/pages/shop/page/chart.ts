/** The chart of customers: for each second, how many were served. A second row shows the code of before. */
import { sharesServed } from '#course/lessons/shop/shop-words.ts'
import type { Announcement } from '#shop/shop.ts'
import type { ShopView, Visit } from '#shop/view.ts'
import { html, svg } from '../../elements.ts'
import { morph } from '../../picture/page/morph.ts'

const SECONDS = 120

export class Chart {
  readonly element = html('div', { class: 'chart' })
  #visits: Visit[] = []
  #announcements: Announcement[] = []
  #before: { readonly label: string; readonly visits: readonly Visit[] } | undefined
  /** When the last trouble began. The row of before is laid beside it. */
  #troubleMs: number | undefined
  #wasInTrouble = false
  #shownSecond = -1

  /** @param visits their times count from the trouble */
  compareWith(label: string, visits: readonly Visit[]): void {
    this.#before = { label, visits }
  }

  clear(): void {
    this.#visits = []
    this.#announcements = []
    this.#troubleMs = undefined
  }

  /** @param isFinal the chart stands still, so that the reader can study the trouble */
  show({ nowMs, visits, announcements, isInTrouble }: ShopView, isFinal: boolean): void {
    this.#visits.push(...visits)
    this.#announcements.push(...announcements)
    if (isInTrouble && !this.#wasInTrouble) this.#troubleMs = announcements[0]?.atMs ?? nowMs
    this.#wasInTrouble = isInTrouble
    const second = Math.floor(nowMs / 1000)
    if (second === this.#shownSecond) return
    this.#shownSecond = second
    const fromMs = Math.max((second - SECONDS) * 1000, this.#visits[0]?.atMs ?? 0)
    if (isFinal && this.#troubleMs !== undefined && fromMs > this.#troubleMs - 10_000) return
    this.#visits = this.#visits.filter(({ atMs }) => atMs >= fromMs - 1000)
    this.#draw(Math.floor(fromMs / 1000) * 1000, nowMs)
  }

  #draw(fromMs: number, nowMs: number): void {
    const before = this.#before
    const shiftMs = this.#troubleMs ?? Number.POSITIVE_INFINITY
    const earlier = (before?.visits ?? []).map((visit) => ({ ...visit, atMs: visit.atMs + shiftMs }))
    const marks = this.#announcements.filter(({ atMs }) => atMs >= fromMs)
    morph(this.element, [
      ...(before
        ? row(
            `before: ${before.label}`,
            earlier.filter(({ atMs }) => atMs <= nowMs),
            fromMs,
          )
        : []),
      ...row(before ? 'your cluster now' : 'customers served', this.#visits, fromMs),
      html('div', { class: 'marks' }, ...marks.map((each, at) => mark(each, marks[at + 1], fromMs))),
    ])
  }
}

function row(label: string, visits: readonly Visit[], fromMs: number): Element[] {
  const shares = sharesServed(visits, fromMs, 1000, SECONDS)
  const bars = (heightOf: (share: number) => [top: number, height: number]) =>
    shares.map((share, x) => (share === undefined ? '' : `M${x} ${heightOf(share).join('h1v')}h-1z`)).join('')
  const lost = visits.filter(({ atMs, failure }) => atMs >= fromMs && failure !== undefined).length
  const words = `${label}: ${lost === 0 ? 'no' : lost} visits have failed in the last two minutes`
  return [
    html('span', {}, label),
    svg(
      'svg',
      { viewBox: `0 0 ${SECONDS} 1`, preserveAspectRatio: 'none', role: 'img', 'aria-label': words },
      svg('path', { class: 'lost', d: bars((share) => [0, 1 - share]) }),
      svg('path', { class: 'served', d: bars((share) => [1 - share, share]) }),
    ),
  ]
}

/** Its words end where the next mark begins. */
function mark({ atMs, text }: Announcement, next: Announcement | undefined, fromMs: number): HTMLElement {
  const percent = (ms: number) => (ms - fromMs) / (10 * SECONDS)
  const width = next ? `;width:${percent(next.atMs) - percent(atMs)}%` : ''
  return html('span', { style: `left:${percent(atMs)}%${width}`, title: text }, text)
}
