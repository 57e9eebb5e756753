/** The events of a run: the latest one in a line below the picture, and all of them one click away. */

import { button, html } from '#pages/elements.ts'
import type { TimelineEntry } from '#simulation/judge/timeline.ts'

export interface EventLog {
  readonly latest: HTMLElement
  readonly toggle: HTMLElement
  readonly list: HTMLElement
  /** It opens by itself if the learner's code has printed something. */
  load(entries: readonly TimelineEntry[]): void
  /** @param count so many of the events have happened */
  show(atMs: number, count: number): void
}

/** @param goTo gets the number of events up to the one that the reader has clicked */
export function createEventLog(goTo: (count: number) => void): EventLog {
  const latest = html('p', { class: 'latest-event' })
  const list = html('ol', { class: 'lesson-timeline', tabindex: 0, 'aria-label': 'What has happened', hidden: '' })
  const toggle = button('Events', () => setOpen(list.hidden === true), { id: 'events', 'aria-expanded': 'false' })
  let entries: readonly TimelineEntry[] = []
  let shownCount = 0

  function setOpen(isOpen: boolean): void {
    list.hidden = !isOpen
    toggle.setAttribute('aria-expanded', String(isOpen))
    markPresent()
  }

  function markPresent(): void {
    if (list.hidden) return
    list.querySelector('[aria-current]')?.removeAttribute('aria-current')
    const present = list.children[shownCount - 1] as HTMLElement | undefined
    present?.setAttribute('aria-current', 'true')
    list.scrollTop = present ? present.offsetTop + present.offsetHeight - 0.8 * list.clientHeight : 0
  }

  list.addEventListener('click', ({ target }) => {
    const item = (target as Element).closest('li')
    if (item && getSelection()?.isCollapsed) goTo([...list.children].indexOf(item) + 1)
  })
  return {
    latest,
    toggle,
    list,
    load(next) {
      entries = next
      list.replaceChildren(
        ...entries.map(({ atMs, text, kind, times }) =>
          html('li', { class: kind }, drawTime(atMs), html('span', {}, times > 1 ? `${text} (${times} times)` : text)),
        ),
      )
      if (list.querySelector('.print')) setOpen(true)
    },
    show(atMs, count) {
      const entry = entries[count - 1]
      const since = entry && atMs - entry.atMs >= 1_000 ? `The last event was at ${secondsOf(entry.atMs)}: ` : ''
      shownCount = count
      latest.replaceChildren(drawTime(atMs), html('span', {}, since + (entry?.text ?? '')))
      markPresent()
    },
  }
}

export function secondsOf(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`
}

function drawTime(ms: number): HTMLElement {
  return html('span', { class: 'time' }, secondsOf(ms))
}
