/**
 * The pane with the player, the choice of whose code it shows, and the verdict. It is large while it plays, and makes room
 * for the editor while the learner writes. On a narrow screen, it stands in the text.
 */

import type { Whose } from '#lessons/engine/lesson-flow.ts'
import type { LessonRun } from '#lessons/engine/play-lesson.ts'
import type { Played } from '#lessons/engine/played.ts'
import { button, html } from '#pages/elements.ts'
import { ShownVerdict, withStaleNote } from '../../saved-work/page/shown-verdict.ts'
import { createPlayer } from './player.ts'
import type { VerdictStyle } from './verdict.ts'

export interface PicturePane {
  preview(played: Played): void
  /** Resolves when the picture has stopped. */
  play(whose: Whose, played: Played): Promise<void>
  /** @param holds whether the learner's code is still the one that the words are about */
  tell(style: VerdictStyle | undefined, words: readonly HTMLElement[], holds?: () => boolean): void
  setBusy(): void
  isBesideText(): boolean
  /** On a narrow screen, scrolls to the picture. */
  reveal(): void
}

const CHOICES = { own: 'Your code', before: 'Ours, before this lesson', after: 'Ours, after this lesson' } as const
const ALL_FAULTS_MS = 25_000

/** @param question on a narrow screen, the pane follows this element */
export function createPicturePane(
  question: HTMLElement,
  hasCheckpoints: boolean,
  watch: (whose: Whose) => void,
): PicturePane {
  const pane = document.getElementById('picture-pane')!
  const home = pane.parentElement!
  const wide = matchMedia('(min-width: 60rem)')
  const options = Object.entries(CHOICES).map(([whose, label]) => html('option', { value: whose }, label))
  const choice = html('select', { id: 'whose', 'aria-label': 'Whose code plays' }, ...options) as HTMLSelectElement
  const player = createPlayer(hasCheckpoints ? choice : '')
  const verdict = html('div', { id: 'verdict', role: 'status', tabindex: 0 })
  const shown = new ShownVerdict(verdict)
  choice.addEventListener('change', () => watch(choice.value as Whose))
  const banner = html('p', { id: 'all-faults' })
  pane.append(banner, ...player.elements, verdict)
  const place = () => (wide.matches ? home.prepend(pane) : question.after(pane))
  wide.addEventListener('change', place)
  place()
  makeRoomForWriting(pane)

  /** The reader can go back and forth between the lesson's own scene and the one with all faults. */
  function playAllFaults(own: LessonRun, allFaults: LessonRun): Promise<void> {
    let showsAllFaults = false
    const words = html('span')
    const change = () => {
      showsAllFaults = !showsAllFaults
      const lead = showsAllFaults ? 'Everything goes wrong at once.' : 'The scene of this lesson.'
      words.replaceChildren(html('b', {}, lead), ' ', (showsAllFaults ? allFaults : own).scenario)
      toggle.textContent = showsAllFaults ? "This lesson's scene" : 'All faults at once'
      return showsAllFaults ? player.play(allFaults, ALL_FAULTS_MS) : player.play(own)
    }
    const toggle = button('', change, { class: 'link' })
    banner.replaceChildren(words, ' ', toggle)
    return change()
  }

  const tell: PicturePane['tell'] = (style, words, holds = () => true) => {
    pane.querySelector('.loading')?.remove()
    verdict.className = style ?? ''
    verdict.removeAttribute('aria-busy')
    shown.show(withStaleNote(words, holds, 'Your code has changed since this run.'))
    // In the text, a long verdict could end below the screen of a reader who watches the picture.
    const { top, bottom } = pane.getBoundingClientRect()
    if (style && !wide.matches && bottom > 0 && top < innerHeight / 2) verdict.scrollIntoView({ block: 'nearest' })
  }
  return {
    tell,
    preview(played) {
      const words = 'run' in played ? 'Answer the question, and the cluster plays what happens.' : played.problem
      tell(undefined, [html('p', {}, words)])
      if ('run' in played) player.preview(played.run)
    },
    async play(whose, played) {
      choice.value = whose
      pane.classList.toggle('outdated', !('run' in played))
      if (!('run' in played)) return
      setWriting(pane, false)
      banner.replaceChildren()
      await (played.run.allFaults ? playAllFaults(played.run, played.run.allFaults) : player.play(played.run))
    },
    setBusy: () => verdict.setAttribute('aria-busy', 'true'),
    isBesideText: () => wide.matches,
    reveal() {
      if (!wide.matches) pane.scrollIntoView({ block: 'nearest' })
    },
  }
}

/** The panes change their sizes only after a click, so that nothing moves away under a pressed button of the mouse. */
function makeRoomForWriting(pane: HTMLElement): void {
  const editor = document.querySelector('#code-pane .code-frame')!
  const scene = pane.querySelector('.picture-frame')!
  editor.addEventListener('click', () => setWriting(pane, true))
  editor.addEventListener('keydown', (event) => {
    const { ctrlKey, metaKey } = event as KeyboardEvent
    if (!ctrlKey && !metaKey) setWriting(pane, true)
  })
  document.getElementById('help')!.addEventListener('click', ({ target }) => {
    if ((target as Element).matches('#show-lines')) setWriting(pane, true)
  })
  scene.addEventListener('click', () => setWriting(pane, false))
  pane.addEventListener('keyup', () => setWriting(pane, false))
}

/** The lines of the editor stay where they are on the screen. */
function setWriting(pane: HTMLElement, isWriting: boolean): void {
  if (pane.matches('.small') === isWriting) return
  const lines = document.querySelector('#code-pane .cm-scroller')!
  const { scrollTop } = lines
  const { top } = lines.getBoundingClientRect()
  pane.classList.toggle('small', isWriting)
  lines.scrollTop = scrollTop + lines.getBoundingClientRect().top - top
}
