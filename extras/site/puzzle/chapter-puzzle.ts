/** Offers a puzzle in its chapter. */
import { viewOf } from '#course/switches/view.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { readingPage } from '#pages/guides/book.ts'
import type { FramedPage } from '../frame/page-frame.ts'
import { codeBlock } from '../markdown/code-block.ts'
import type { Puzzle, SwitchPuzzle } from './puzzle.ts'
import { offerMarkup, puzzleMarkup } from './puzzle-markup.ts'
import { LIST_PAGE, puzzlePage, TIME_OF_LEVEL, type Trail, type TrailStop } from './trail.ts'

export function withPuzzle(page: FramedPage, trail: Trail): FramedPage {
  const stop = trail.find(({ id }) => readingPage(id) === page.file)
  if (!stop) return page
  const { task } = stop
  if ('recording' in task) return { ...page, html: withLinksToScreen(page.html, stop, task) }
  return { ...page, html: withOffer(page.html, stop, task) + dialog(trail, stop) }
}

/** The button follows the figure and its question. It joins that paragraph, because a bookmark counts paragraphs. */
function withOffer(html: string, { level }: TrailStop, { step, obvious }: Puzzle): string {
  const code = html.indexOf(codeBlock(obvious, 'ts'))
  const end = html.indexOf('</p>\n<details>', code)
  if (code < 0 || end < 0) throw new Error(`The puzzle of step ${step} needs a folded answer after the obvious code.`)
  const easier = level === 'easy' ? '' : ` There are <a href="${LIST_PAGE}">easier ones</a>.`
  const offer = offerMarkup(`We estimate ${TIME_OF_LEVEL[level]} for this puzzle.${easier}`)
  return html.slice(0, end) + offer + html.slice(end)
}

/** It lies over the chapter, whose column is too narrow for code beside a figure. */
function dialog(trail: Trail, stop: TrailStop): string {
  const heading = `<h2 id="puzzle-title">${escapeHtml(stop.title)}</h2>`
  return `<dialog class="puzzle-dialog" aria-labelledby="puzzle-title">
<form method="dialog"><button id="close-puzzle">Back to the chapter</button> <a href="${LIST_PAGE}">All puzzles</a></form>
${puzzleMarkup(trail, stop, { heading })}</dialog>`
}

/** A figure opens on the puzzle's screen. The figure's script adds the situation and the setting to the link. */
function withLinksToScreen(html: string, stop: TrailStop, { recording }: SwitchPuzzle): string {
  return html.replace(/data-view="([^"]+)".*?class="sw-actions">/g, (start, words: string) => {
    const isInPuzzle = !viewOf(recording, words).situations[0]!.isException
    return isInPuzzle ? `${start}<a href="${puzzlePage(stop)}">Open as a puzzle</a>` : start
  })
}
