/** The chart of customers: for each second, how many were served. A second row shows the code of before. */
import { sharesServed } from '#lessons/shop/flow/shop-words.ts'
import type { Announcement } from '#lessons/shop/shop.ts'
import type { ShopView } from '#lessons/shop/view.ts'
import { html, svg } from '#pages/elements.ts'
import { morph } from '#pages/picture/page/morph.ts'
import type { Sample } from '#shop/traffic.ts'

const SECONDS = 120

export class Chart {
  readonly element = html('div', { class: 'chart' })
  #visits: Sample[] = []
  #announcements: Announcement[] = []
  #before: { readonly label: string; readonly visits: readonly Sample[] } | undefined
  /** When the last fault began. The row of before is laid beside it. */
  #faultMs: number | undefined
  #wasInFault = false
  #shownSecond = -1

  /** @param visits their times count from the fault */
  compareWith(label: string, visits: readonly Sample[]): void {
    this.#before = { label, visits }
  }

  clear(): void {
    this.#visits = []
    this.#announcements = []
    this.#faultMs = undefined
  }

  /** Once the goals are reached, the chart stands still, so that the reader can study the fault */
  show({ nowMs, visits, announcements, isInFault, isDone }: ShopView): void {
    this.#visits.push(...visits)
    this.#announcements.push(...announcements)
    if (isInFault && !this.#wasInFault) this.#faultMs = announcements[0]?.atMs ?? nowMs
    this.#wasInFault = isInFault
    const second = Math.floor(nowMs / 1000)
    if (second === this.#shownSecond) return
    this.#shownSecond = second
    const fromMs = Math.max((second - SECONDS) * 1000, this.#visits[0]?.atMs ?? 0)
    if (isDone && this.#faultMs !== undefined && fromMs > this.#faultMs - 10_000) return
    this.#visits = this.#visits.filter(({ atMs }) => atMs >= fromMs - 1000)
    this.#draw(Math.floor(fromMs / 1000) * 1000, nowMs)
  }

  #draw(fromMs: number, nowMs: number): void {
    const before = this.#before
    const shiftMs = this.#faultMs ?? Number.POSITIVE_INFINITY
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

function row(label: string, visits: readonly Sample[], fromMs: number): Element[] {
  const shares = sharesServed(visits, fromMs, 1000, SECONDS)
  const bars = (heightOf: (share: number) => [top: number, height: number]) =>
    shares.map((share, x) => (share === undefined ? '' : `M${x} ${heightOf(share).join('h1v')}h-1z`)).join('')
  const lost = visits.filter(({ atMs, ok }) => atMs >= fromMs && !ok).length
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
