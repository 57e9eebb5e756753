/** The front page shows the first puzzle of the trail. */
import { escapeHtml } from '#pages/escape-html.ts'
import { offerMarkup, puzzleMarkup } from '../puzzle/puzzle-markup.ts'
import { LIST_PAGE, TIME_OF_LEVEL, type Trail } from '../puzzle/trail.ts'

/** Empty in an edition, which has no puzzles. */
export function frontPuzzle(trail: Trail): string {
  const [first] = trail
  if (!first) return ''
  return `<h2>Try a puzzle: ${escapeHtml(first.title)}
<small>${TIME_OF_LEVEL[first.level]}, right here · <a href="${LIST_PAGE}">All ${trail.length} puzzles</a></small></h2>
${puzzleMarkup(trail, first, { offer: offerMarkup('Edit it here, and the figure shows what your lines do.') })}`
}
