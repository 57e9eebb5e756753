/** The buttons for the cluster's time. */

import { clockTime } from '#pages/picture/overview.ts'
import { part } from '#pages/picture/page/view.ts'
import type { ClusterRequest, Frame } from '../messages.ts'

interface Cluster {
  ask<Answer = void>(request: ClusterRequest): Promise<Answer>
}

export class Toolbar {
  readonly #speeds = [...document.querySelectorAll<HTMLElement>('[data-speed]')]
  #speed = 1
  /** For the end of a pause. */
  #lastSpeed = 1

  constructor(cluster: Cluster) {
    // A cluster that has ended says so in its own place.
    const ask = (request: ClusterRequest) => void cluster.ask(request).catch(() => {})
    part('pause').addEventListener('click', () => ask({ do: 'pace', speed: this.#speed > 0 ? 0 : this.#lastSpeed }))
    part('next-write').addEventListener('click', () => ask({ do: 'next-write' }))
    part('back').addEventListener('click', () => ask({ do: 'rewind' }))
    for (const button of this.#speeds)
      button.addEventListener('click', () => ask({ do: 'pace', speed: Number(button.dataset.speed) }))
    // Nobody watches a hidden page, so it uses no processor.
    let speedWhenShown = 0
    document.addEventListener('visibilitychange', () => {
      if (document.hidden) speedWhenShown = this.#speed
      if (speedWhenShown > 0) ask({ do: 'pace', speed: document.hidden ? 0 : speedWhenShown })
    })
  }

  show({ nowMs, speed }: Frame): void {
    this.say(clockTime(nowMs))
    if (speed === this.#speed) return
    this.#speed = speed
    if (speed > 0) this.#lastSpeed = speed
    part('pause').textContent = speed > 0 ? 'Pause' : 'Play'
    part('cluster').classList.toggle('is-paused', speed === 0)
    for (const button of this.#speeds)
      button.setAttribute('aria-pressed', String(Number(button.dataset.speed) === speed))
  }

  /** In the place of the time. */
  say(text: string): void {
    if (part('time').textContent !== text) part('time').textContent = text
  }
}
