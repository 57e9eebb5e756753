/**
 * The pane with the player, the choice of whose code it shows, and the verdict. On a narrow screen, it stands in the
 * text.
 */
import { button, html } from '../../elements.ts'
import type { PlayedCode } from '../run-lesson.ts'
import { createPlayer } from './player.ts'
import type { Outcome } from './verdict.ts'

/** The learner's code, or the checkpoint before or after the lesson. */
export type Whose = 'own' | 'before' | 'after'

export interface PicturePane {
  preview(played: PlayedCode): void
  /** Resolves when the picture has stopped. */
  play(whose: Whose, played: PlayedCode): Promise<void>
  tell(outcome: Outcome | undefined, words: readonly HTMLElement[]): void
  setBusy(): void
  isBesideText(): boolean
  /** On a narrow screen, scrolls to the picture. */
  reveal(): void
}

const CHOICES = { own: 'Your code', before: 'Checkpoint before', after: 'Checkpoint after' } as const

/** @param question on a narrow screen, the pane follows this element */
export function createPicturePane(
  question: HTMLElement,
  hasCheckpoints: boolean,
  watch: (whose: Whose) => void,
): PicturePane {
  const pane = document.getElementById('picture-pane')!
  const home = pane.parentElement!
  const wide = matchMedia('(min-width: 60rem)')
  const player = createPlayer()
  const verdict = html('div', { id: 'verdict', role: 'status', tabindex: 0 })
  const choices = Object.entries(CHOICES).map(([whose, label]) =>
    button(label, () => watch(whose as Whose), { 'data-whose': whose }),
  )
  const choiceBar = html(
    'div',
    { class: 'whose', role: 'group', 'aria-label': 'Whose code the picture shows' },
    ...choices,
  )
  pane.append(
    html('div', { class: 'bar' }, ...player.controls),
    hasCheckpoints ? choiceBar : '',
    player.stage,
    player.timeline,
    verdict,
  )
  const place = () => (wide.matches ? home.append(pane) : question.after(pane))
  wide.addEventListener('change', place)
  place()

  const tell: PicturePane['tell'] = (outcome, words) => {
    verdict.className = outcome ?? ''
    verdict.removeAttribute('aria-busy')
    verdict.replaceChildren(...words)
  }
  return {
    tell,
    preview(played) {
      if ('run' in played) player.preview(played.run)
      tell(undefined, [
        html('p', {}, 'run' in played ? 'Answer the question, and the cluster plays what happens.' : played.problem),
      ])
    },
    async play(whose, played) {
      for (const choice of choices) choice.setAttribute('aria-pressed', String(choice.dataset.whose === whose))
      pane.classList.toggle('outdated', !('run' in played))
      if ('run' in played) await player.play(played.run)
    },
    setBusy: () => verdict.setAttribute('aria-busy', 'true'),
    isBesideText: () => wide.matches,
    reveal() {
      if (!wide.matches) pane.scrollIntoView({ block: 'nearest' })
    },
  }
}
