/** Plays the frames of a run. The reader can pause it, wind it back, and step from event to event. */
import type { LessonRun } from '#lessons/engine/play-lesson.ts'
import { button, html, svg } from '#pages/elements.ts'
import { createPictureArea } from './draw-picture.ts'
import { createEventLog, secondsOf } from './event-log.ts'
import { createJsonView } from './json-view.ts'

type Recording = Pick<LessonRun, 'frames' | 'timeline' | 'failure'>

export interface Player {
  /** The picture, the controls, and the log. */
  readonly elements: readonly HTMLElement[]
  /** Shows the beginning of a run, and does not let the reader go further. */
  preview(run: Recording): void
  /** Resolves at the end, or as soon as the reader takes over. */
  play(run: Recording, durationMs?: number): Promise<void>
}

/** A run plays in about this time, however many frames it has. */
const PLAY_MS = 6_000
const MAX_FRAME_MS = 700
const MIN_GLIDE_MS = 120
const MAX_GLIDE_MS = 450
/** More marks on the slider would merge. */
const MAX_MARKS = 40
const ICONS = {
  Play: 'M4 2l10 6-10 6z',
  Pause: 'M3 2h4v12H3zM9 2h4v12H9z',
  'Previous event': 'M3 3h2v10H3zM13 3v10L5 8z',
  'Next event': 'M11 3h2v10h-2zM3 3v10l8-5z',
}

/** @param choice stands among the controls */
export function createPlayer(choice: HTMLElement | string): Player {
  const area = createPictureArea()
  const json = createJsonView(area, pause)
  const log = createEventLog((count) => goTo(frameOfEvent(count)))
  const toggle = iconButton('Play', () => (timer === undefined ? resume() : pause()), 'play')
  const back = iconButton('Previous event', () => goTo(stops.findLast((at) => at < shownAt) ?? 0), 'back')
  const forward = iconButton('Next event', () => goTo(stops.find((at) => at > shownAt) ?? last()), 'step')
  const slider = html('input', { type: 'range', value: 0, 'aria-label': 'Time in the scene' }) as HTMLInputElement
  const marks = html('span', { class: 'marks' })
  const track = html('span', { class: 'track' }, marks, slider)
  const wantsNoMotion = matchMedia('(prefers-reduced-motion: reduce)')
  let run: Recording = { frames: [], timeline: [], failure: undefined }
  /** The frames in which an event has just happened. */
  let stops: readonly number[] = []
  let shownAt = 0
  let playMs = PLAY_MS
  let timer: number | undefined
  let onPause = () => {}
  const last = () => run.frames.length - 1

  function frameOfEvent(count: number): number {
    return stops.find((at) => run.frames[at]!.eventCount >= count) ?? last()
  }

  function show(at: number, glideMs: number): void {
    const frame = run.frames[at]
    if (!frame) return
    shownAt = at
    slider.valueAsNumber = at
    track.style.setProperty('--played', String(at / (last() || 1)))
    track.classList.toggle('failed', at === last() && run.failure !== undefined)
    slider.setAttribute('aria-valuetext', `${secondsOf(frame.atMs)} ${run.timeline[frame.eventCount - 1]?.text ?? ''}`)
    area.draw(frame.picture, wantsNoMotion.matches || glideMs < MIN_GLIDE_MS ? 0 : glideMs)
    log.show(frame.atMs, frame.eventCount)
    json.refresh()
  }

  function goTo(at: number, glideMs = MAX_GLIDE_MS): void {
    pause()
    log.latest.setAttribute('aria-live', 'polite')
    // On the way back, a message that was not sent yet would seem to arrive.
    show(at, at < shownAt ? 0 : glideMs)
  }

  function load(next: Recording, isLocked: boolean): void {
    pause()
    json.close()
    run = next
    const { frames } = run
    stops = [...frames.keys()].filter((at) => frames[at]!.eventCount > (frames[at - 1]?.eventCount ?? 0))
    slider.max = String(last())
    const marked = isLocked || stops.length > MAX_MARKS ? [] : stops
    marks.replaceChildren(...marked.map((at) => html('i', { style: `left:${(100 * at) / (last() || 1)}%` })))
    for (const control of [back, toggle, forward, slider, log.toggle]) control.toggleAttribute('disabled', isLocked)
    log.load(isLocked ? run.timeline.slice(0, frames[0]?.eventCount) : run.timeline)
    area.fitTo([0.3, 0.6, 1].flatMap((share) => [frames[Math.round(share * last())]?.picture ?? []]))
    show(0, 0)
  }

  function resume(): void {
    const frameMs = Math.min(MAX_FRAME_MS, playMs / run.frames.length)
    // A screen reader should not read each event of a run that plays.
    log.latest.removeAttribute('aria-live')
    if (shownAt >= last()) show(0, 0)
    // The clock decides which frame is due, so a slow machine skips frames and takes no longer.
    const startMs = performance.now() - shownAt * frameMs
    timer = window.setInterval(() => {
      const due = Math.min(last(), Math.round((performance.now() - startMs) / frameMs))
      show(due, Math.min(MAX_GLIDE_MS, frameMs))
      if (due >= last()) pause()
    }, frameMs)
    setIcon(toggle, 'Pause')
  }

  function pause(): void {
    clearInterval(timer)
    timer = undefined
    setIcon(toggle, 'Play')
    onPause()
  }

  slider.addEventListener('input', () => goTo(slider.valueAsNumber, MIN_GLIDE_MS))
  return {
    elements: [
      html('div', { class: 'picture-frame' }, area.element, json.element),
      log.latest,
      html('div', { class: 'controls' }, back, toggle, forward, track, choice, log.toggle),
      log.list,
    ],
    preview: (next) => load(next, true),
    async play(next, durationMs = PLAY_MS) {
      playMs = durationMs
      load(next, false)
      if (wantsNoMotion.matches) return show(last(), 0)
      resume()
      await new Promise<void>((resolve) => {
        onPause = resolve
      })
    },
  }
}

function iconButton(name: keyof typeof ICONS, onClick: () => void, id: string): HTMLElement {
  const element = button('', onClick, { id, class: 'icon' })
  element.append(svg('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, svg('path')))
  setIcon(element, name)
  return element
}

function setIcon(element: HTMLElement, name: keyof typeof ICONS): void {
  element.title = name
  element.setAttribute('aria-label', name)
  element.querySelector('path')!.setAttribute('d', ICONS[name])
}
