/** The figure beside the code: one situation of a run, and buttons for the others. */

import { button, html } from '#pages/elements.ts'
import { figureHtml } from '#pages/figure/figure-html.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'
import { type Failure, isHarmless, type Puzzle } from '../puzzle.ts'
import type { PlayedRound } from './runner.ts'

export function isSolved({ situations }: Puzzle, rounds: readonly PlayedRound[]): boolean {
  return rounds.length === situations.length && rounds.every(isHarmless)
}

/** One sentence about a run, for the place beside the editor, and for a screen reader. */
export function summaryOf(puzzle: Puzzle, rounds: readonly PlayedRound[]): string {
  if (isSolved(puzzle, rounds)) return '✔ These lines solve the puzzle.'
  const { figure, failure } = rounds.at(-1)!
  if (failure) return `✖ ${failure.line ? `Line ${failure.line}: ` : ''}${failure.message}`
  if (rounds.length === 1) return `✖ ${figure!.outcome}`
  const passed = rounds.length === 2 ? 'Situation 1 works' : `${rounds.length - 1} situations work`
  return `${passed} now, but situation ${rounds.length} goes wrong. ${figure!.outcome}`
}

/** At first, it shows the situation that goes wrong. If there is none, it shows the one at the index `repaired`. */
export function roundsView(puzzle: Puzzle, rounds: readonly PlayedRound[], text: string, repaired = 0): HTMLElement[] {
  const stage = html('div')
  const tabs = puzzle.situations.map((_, index) => tabOf(rounds[index], index, () => show(index)))

  function show(index: number): void {
    const { about, figure, failure, printed } = rounds[index]!
    const note = puzzle.notes?.[puzzle.situations[index]!] ?? ''
    for (const [at, tab] of tabs.entries()) tab.setAttribute('aria-pressed', String(at === index))
    stage.replaceChildren(html('p', { class: 'puzzle-about' }, html('b', {}, about), ' ', ...withInlineCode(note)))
    if (printed.length > 0) {
      const output = html('pre', { tabindex: 0 }, printed.join('\n'))
      stage.append(html('div', { class: 'puzzle-printed' }, 'Your lines printed:', output))
    }
    if (figure) stage.insertAdjacentHTML('beforeend', figureHtml(figure))
    if (failure) stage.append(failureView(failure, text))
  }

  show(isSolved(puzzle, rounds) ? repaired : rounds.length - 1)
  const choice = tabs.length > 1 ? [html('div', { class: 'puzzle-rounds' }, 'Situations', ...tabs)] : []
  return [...choice, stage]
}

function tabOf(round: PlayedRound | undefined, index: number, show: () => void): HTMLElement {
  const number = index + 1
  if (!round) return button(`${number}`, show, { disabled: '', 'aria-label': `Situation ${number}: not played yet` })
  const [mark, words, colour] = isHarmless(round) ? ['✔', 'no harm', 'run-good'] : ['✖', 'goes wrong', 'run-bad']
  return button(`${number} ${mark}`, show, { class: colour, 'aria-label': `Situation ${number}: ${words}` })
}

function failureView({ message, line, advice }: Failure, text: string): HTMLElement {
  const view = html(
    'div',
    { class: 'puzzle-failure' },
    html('b', { class: 'run-bad' }, ...withInlineCode(`✖ ${message}`)),
  )
  if (line) view.append(html('pre', {}, `Line ${line}: ${text.split('\n')[line - 1]?.trim()}`))
  if (advice) view.append(html('p', {}, ...withInlineCode(advice)))
  return view
}
