/** The picture of a shop lesson: a customer's browser, the cluster, the requests between them, and the chart. */

import type { ComponentName } from '#lessons/shop/components.ts'
import { describeAct } from '#lessons/shop/flow/shop-words.ts'
import type { ShopView } from '#lessons/shop/view.ts'
import { html } from '#pages/elements.ts'
import { morph } from '#pages/picture/page/morph.ts'
import type { Sample } from '#shop/traffic.ts'
import { Chart } from './chart.ts'
import { drawCluster } from './draw-cluster.ts'
import { drawStorefront } from './storefront.ts'

/** A dot stands for so many customers. */
const CUSTOMERS_PER_DOT = 2
const DOT_MS = 1_300
/** The customer's browser loads the page so often, in real time. */
const RELOAD_MS = 700
const KEPT_ACTS = 100

export class ShopPicture {
  readonly chart = new Chart()
  readonly #scene = html('div', { class: 'scene' })
  readonly #dots = html('div', { class: 'dots', 'aria-hidden': 'true' })
  readonly #summary = html('p', { class: 'summary' })
  readonly #acts = html('ol', { class: 'acts', tabindex: 0, 'aria-label': 'What your code has done' })
  readonly element = html(
    'div',
    { class: 'shop-picture', translate: 'no' },
    html('div', { class: 'stage' }, this.#scene, this.#dots),
    this.#acts,
    this.chart.element,
    this.#summary,
  )
  #own: ReadonlySet<ComponentName> = new Set()
  #shown: { readonly visit: Sample | undefined; readonly atMs: number } = { visit: undefined, atMs: 0 }
  #lastDotMs = 0

  /** For a new cluster. */
  begin(own: readonly ComponentName[]): void {
    this.#own = new Set(own)
    this.#acts.replaceChildren()
    this.#acts.hidden = own.length === 0
    this.chart.clear()
  }

  /** @param speed how many times faster than the page's clock the cluster's runs */
  show(view: ShopView, speed: number): void {
    const visit = view.visits.at(-1)
    const nowMs = performance.now()
    if (visit && nowMs - this.#shown.atMs > RELOAD_MS) this.#shown = { visit, atMs: nowMs }
    morph(this.#scene, [drawStorefront(this.#shown.visit, view.pods), ...drawCluster(view, this.#own)])
    if (visit && nowMs - this.#lastDotMs > (1000 * CUSTOMERS_PER_DOT) / view.customersPerSecond) {
      this.#lastDotMs = nowMs
      this.#sendDot(visit)
    }
    this.#addActs(view)
    this.chart.show(view)
    const pace = speed > 1 ? ` Time runs ${speed} times faster.` : ''
    const summary = view.visits.length > 0 ? view.customers.sentence + pace : this.#summary.textContent
    if (this.#summary.textContent !== summary) this.#summary.textContent = summary
  }

  #addActs({ acts }: ShopView): void {
    if (acts.length === 0) return
    this.#acts.append(...acts.map((act) => html('li', {}, describeAct(act))))
    while (this.#acts.childElementCount > KEPT_ACTS) this.#acts.firstChild!.remove()
    this.#acts.scrollTop = this.#acts.scrollHeight
  }

  /** It travels along the wire under the nodes, and up to its pod. Without a pod, it ends before the first node. */
  #sendDot({ pod, ok }: Sample): void {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
    const frame = this.#dots.getBoundingClientRect()
    const target = [...this.#scene.querySelectorAll<HTMLElement>('.pod')].find(({ dataset }) => dataset.id === pod)
    const start = this.#scene.querySelector('.storefront')!.getBoundingClientRect().right - frame.left
    const place = target?.getBoundingClientRect()
    const node = target?.closest('.node')?.getBoundingClientRect()
    const x = node ? node.left + node.width / 2 - frame.left : start + 20
    const wire = frame.height
    const end = place ? place.bottom - frame.top : wire
    const dot = html('i', {}, html('b', {}, '✕'))
    const at = (left: number, top: number) => `${left}px ${top}px`
    const way = [
      { translate: at(start, wire) },
      { translate: at(x, wire), offset: 0.75 },
      { translate: at(x, end), offset: 1 },
    ]
    this.#dots.append(dot)
    dot.animate(way, { duration: DOT_MS, fill: 'forwards' }).onfinish = () => {
      if (ok) return dot.remove()
      dot.classList.add('lost')
      dot.animate({ opacity: [1, 0] }, DOT_MS / 2).onfinish = () => dot.remove()
    }
  }
}
