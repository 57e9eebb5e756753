/** What puzzles with code and with switches share: the hint, the status line, and the ending. */
import { withInlineCode } from '../../code/page/inline-code.ts'
import { isPuzzleSolved, markPuzzleSolved } from './saved-puzzles.ts'

export const place = document.getElementById('puzzle')!
export const part = (selector: string): HTMLElement => place.querySelector(selector)!

const id = place.dataset.puzzle!
const ending = (part('#puzzle-ending') as HTMLTemplateElement).content.firstElementChild!

/** Our repair is offered only after the hint, or to a reader who has solved the puzzle. */
export function offerHint(): void {
  part('#show-repair').hidden = !isPuzzleSolved(id)
  part('#show-hint').addEventListener('click', () => {
    showHint(Boolean(part('#puzzle-hint').hidden))
    part('#show-repair').hidden = false
    for (const line of ['#puzzle-status', '#puzzle-hint']) part(line).scrollIntoView({ block: 'nearest' })
  })
}

export function tell(words: string, colour = ''): void {
  part('#puzzle-status').replaceChildren(...withInlineCode(words))
  part('#puzzle-status').className = colour
}

/**
 * @param isOwn only the reader's own repair marks the puzzle as solved
 * @param lines of a puzzle with code
 */
export function showEnding(isOwn: boolean, lines?: string): void {
  if (isOwn) markPuzzleSolved(id, lines)
  ending.querySelector('b')!.textContent = isOwn ? 'You have solved it.' : 'This repair works.'
  part('#puzzle-result').before(ending)
  part('#show-repair').hidden = false
  part('.puzzle-outcome').scrollTop = 0
  showHint(false)
}

export function hideEnding(): void {
  ending.remove()
}

function showHint(isShown: boolean): void {
  part('#puzzle-hint').hidden = !isShown
  part('#show-hint').setAttribute('aria-expanded', String(isShown))
}
