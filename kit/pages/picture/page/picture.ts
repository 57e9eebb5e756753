/**
 * The picture of a cluster. It shows an overview, says what was clicked, and lets each write travel from its writer
 * through the API server to etcd.
 */
import { html } from '../../elements.ts'
import { componentId, type Mark, type Overview, USER } from '../overview.ts'
import { drawOverview } from './draw-overview.ts'
import { morph } from './morph.ts'

interface Point {
  readonly x: number
  readonly y: number
}

/** More could not be followed, and would make the page slow. */
const MAX_TRAVELLERS = 12
/** Of a larger group of writes, only the last one travels. */
const MAX_WRITES_AT_ONCE = 12
const HEARTBEAT_MS = 1_400
const MOVE_MS = 500
const FIRST_CAPTION = 'every change passes here'

export class Picture {
  readonly #stage = html('div', { class: 'stage' }, html('p', { class: 'starting' }, 'Waiting for the cluster …'))
  readonly #travellers = html('div', { class: 'travellers', 'aria-hidden': 'true' })
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
  #overview: Overview | undefined
  #caption = FIRST_CAPTION
  #chosen: string | undefined

  constructor(root: HTMLElement, onChoose: (id: string) => void) {
    root.classList.add('cluster-picture')
    root.replaceChildren(this.#stage, this.#travellers)
    root.addEventListener('click', ({ target }) => {
      // A click beside the buttons of a node or a box means the node or the box.
      const near = (target as Element).closest('[data-id], .node, .server, .etcd')
      const chosen = near?.matches('[data-id]') ? near : near?.querySelector('.title, .member')
      if (chosen) onChoose(chosen.getAttribute('data-id')!)
    })
  }

  show(overview: Overview): void {
    const nodeOf = new Map(this.#overview?.pods.map(({ id, node }) => [id, node]))
    const bound = overview.pods.filter(({ id, node }) => nodeOf.has(id) && nodeOf.get(id) !== node)
    const moving = bound.slice(0, MAX_TRAVELLERS).map(({ id }) => ({ id, from: this.#centre(this.#find(id)) }))
    this.#overview = overview
    this.#draw()
    // All places are measured first: after a change of the page, each measurement would need a new layout.
    const moves = moving.map(({ id, from }) => ({ id, from, to: this.#centre(this.#find(id)) }))
    for (const { id, from, to } of moves) {
      if (from && to)
        this.#animate(this.#find(id), { translate: [`${from.x - to.x}px ${from.y - to.y}px`, '0 0'] }, MOVE_MS)
    }
  }

  choose(id: string | undefined): void {
    this.#chosen = id
    this.#stage.querySelector('[aria-current]')?.removeAttribute('aria-current')
    if (id) this.#find(id)?.setAttribute('aria-current', 'true')
  }

  /** For another run of the cluster. */
  forgetMarks(): void {
    this.#setCaption(FIRST_CAPTION)
  }

  /**
   * Shows the writes of one moment.
   *
   * @param keepsDecision whether a minor write leaves the caption as it is
   */
  showMarks(marks: readonly Mark[], durationMs: number, keepsDecision = false): void {
    const told = marks.findLast(({ kind }) => kind !== 'minor') ?? marks.at(-1)
    if (!told) return
    if (told.kind !== 'minor' || !keepsDecision) this.#setCaption(told.sentence)
    if (this.#reducedMotion.matches) return
    const shown = marks.length > MAX_WRITES_AT_ONCE ? [told] : marks
    // As in `show`, all ways are measured before the page changes.
    const ways = shown.map(({ kind, by }) => (kind === 'fault' || kind === 'work' ? [] : this.#wayOf(by)))
    for (const [at, { by, kind, label, about }] of shown.entries()) {
      const way = ways[at]!
      this.#send(
        html('i', { class: kind }, html('span', {}, label)),
        kind === 'watch' ? way.reverse() : way,
        durationMs,
      )
      for (const id of kind === 'minor' || kind === 'fault' ? [about] : [componentId(by), about])
        this.#flash(id, durationMs)
    }
  }

  /** A component has renewed its Lease. */
  showHeartbeat(component: string): void {
    this.#send(html('i', { class: 'heartbeat' }), this.#wayOf(component), HEARTBEAT_MS)
  }

  /** A packet that goes from one part to another, and not through the API server. */
  showPacket(fromId: string, toId: string): void {
    const way = [fromId, toId].flatMap((id) => this.#centre(this.#find(id)) ?? [])
    this.#send(html('i', { class: 'packet' }, html('span', {}, 'request')), way, HEARTBEAT_MS)
    this.#flash(toId, 2 * HEARTBEAT_MS)
  }

  #setCaption(caption: string): void {
    this.#caption = caption
    // The box of an API server that does not run says so in this place.
    this.#stage.querySelector('.server:not(.down, .paused) .caption')?.replaceChildren(caption)
  }

  #draw(): void {
    if (!this.#overview) return
    morph(this.#stage, drawOverview(this.#overview, this.#caption))
    if (this.#chosen) this.#find(this.#chosen)?.setAttribute('aria-current', 'true')
  }

  #find(id: string): Element | null {
    return this.#stage.querySelector(`[data-id="${CSS.escape(id)}"]:not(.sum)`)
  }

  #centre(element: Element | null): Point | undefined {
    const box = element?.getBoundingClientRect()
    const origin = this.#travellers.getBoundingClientRect()
    if (!box?.width) return undefined
    return { x: box.left + box.width / 2 - origin.left, y: box.top + box.height / 2 - origin.top }
  }

  /** Along the writer's wire, through the API server below its sentence, and up the wire of etcd. */
  #wayOf(writer: string): Point[] {
    const [server, etcd] = ['.server .stored', '.etcd'].map((part) => this.#centre(this.#stage.querySelector(part)))
    if (!server || !etcd) return []
    if (writer.startsWith('etcd')) return [{ x: etcd.x, y: server.y }, etcd]
    // The user's box is so small that the label of a write would cover its text.
    const start = writer === USER ? this.#stage.querySelector('.user .wire') : this.#find(componentId(writer))
    const from = (writer !== 'kube-apiserver' && this.#centre(start)) || server
    const y = writer === USER ? from.y : server.y
    return [from, { x: from.x, y }, { x: etcd.x, y }, etcd]
  }

  #send(traveller: HTMLElement, way: readonly Point[], durationMs: number): void {
    if (way.length < 2 || this.#travellers.childElementCount >= MAX_TRAVELLERS) return
    // Each leg takes the same time, so the short wires can be followed as well.
    const animation = this.#animate(traveller, { translate: way.map(({ x, y }) => `${x}px ${y}px`) }, durationMs)
    if (!animation) return
    this.#travellers.append(traveller)
    animation.onfinish = () => traveller.remove()
  }

  #flash(id: string, durationMs: number): void {
    this.#animate(this.#find(id), { boxShadow: ['0 0 0 5px #6d9bff99', '0 0 0 0 #6d9bff00'] }, 1.5 * durationMs)
  }

  #animate(element: Element | null, frames: PropertyIndexedKeyframes, duration: number): Animation | undefined {
    if (this.#reducedMotion.matches || document.hidden) return undefined
    return element?.animate({ ...frames, easing: 'ease-in-out' }, { duration })
  }
}
