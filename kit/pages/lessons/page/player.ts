/** Plays the frames of a run, with the timeline up to each frame. It can be paused and wound back. */
import type { LessonRun } from '#course/lessons/play-lesson.ts'
import { button, html } from '../../elements.ts'
import { createStage } from './draw-picture.ts'

export interface Player {
  readonly controls: readonly HTMLElement[]
  readonly stage: HTMLElement
  readonly timeline: HTMLElement
  /** Shows the beginning of a run, and does not let the reader go further. */
  preview(run: LessonRun): void
  /** Resolves at the end, or as soon as the reader takes over. */
  play(run: LessonRun): Promise<void>
}

/** A run plays in about this time, however many frames it has. */
const PLAY_MS = 6_000
const MAX_FRAME_MS = 700
const MIN_GLIDE_MS = 120
const MAX_GLIDE_MS = 450

export function createPlayer(): Player {
  const toggle = button('▶', () => (timer === undefined ? resume() : pause()), { id: 'play', 'aria-label': 'Play' })
  const slider = html('input', {
    type: 'range',
    min: 0,
    value: 0,
    'aria-label': 'Time in the scene',
  }) as HTMLInputElement
  const time = html('span', { class: 'time' })
  const stage = createStage()
  const timeline = html('ol', { class: 'lesson-timeline', tabindex: 0, 'aria-label': 'What has happened' })
  const wantsNoMotion = matchMedia('(prefers-reduced-motion: reduce)')
  let run: LessonRun | undefined
  let timer: number | undefined
  let onPause = () => {}

  function show(at: number, glideMs: number): void {
    const frame = run?.frames[at]
    if (!run || !frame) return
    slider.valueAsNumber = at
    time.textContent = secondsOf(frame.atMs)
    slider.setAttribute('aria-valuetext', time.textContent)
    stage.draw(frame.picture, wantsNoMotion.matches || glideMs < MIN_GLIDE_MS ? 0 : glideMs)
    const entries = run.timeline.filter(({ atMs }) => atMs <= frame.atMs)
    timeline.replaceChildren(
      ...entries.map(({ atMs, text, kind }) => html('li', { class: kind }, html('span', {}, secondsOf(atMs)), text)),
    )
    timeline.scrollTop = timeline.scrollHeight
  }

  function load(next: LessonRun, isLocked: boolean): void {
    pause()
    run = next
    slider.max = String(next.frames.length - 1)
    for (const control of [toggle, slider]) control.toggleAttribute('disabled', isLocked)
    show(0, 0)
  }

  function resume(): void {
    const last = Number(slider.max)
    const frameMs = Math.min(MAX_FRAME_MS, PLAY_MS / (last + 1))
    if (slider.valueAsNumber >= last) show(0, 0)
    // The clock decides which frame is due, so a slow machine skips frames and takes no longer.
    const startMs = performance.now() - slider.valueAsNumber * frameMs
    timer = window.setInterval(() => {
      const due = Math.min(last, Math.round((performance.now() - startMs) / frameMs))
      show(due, Math.min(MAX_GLIDE_MS, frameMs))
      if (due >= last) pause()
    }, frameMs)
    label('❚❚', 'Pause')
  }

  function pause(): void {
    clearInterval(timer)
    timer = undefined
    label('▶', 'Play')
    onPause()
  }

  function label(sign: string, name: string): void {
    toggle.textContent = sign
    toggle.setAttribute('aria-label', name)
  }

  // The verdict takes room from the timeline.
  new ResizeObserver(() => timeline.scrollTo(0, timeline.scrollHeight)).observe(timeline)
  slider.addEventListener('input', () => {
    pause()
    show(slider.valueAsNumber, MIN_GLIDE_MS)
  })
  return {
    controls: [toggle, slider, time],
    stage: stage.element,
    timeline,
    preview: (next) => load(next, true),
    async play(next) {
      load(next, false)
      if (wantsNoMotion.matches) return show(next.frames.length - 1, 0)
      resume()
      await new Promise<void>((resolve) => {
        onPause = resolve
      })
    },
  }
}

function secondsOf(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`
}
