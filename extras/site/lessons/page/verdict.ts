/** The verdict about a run, as elements of the page. */
import type { Lesson } from '#lessons/engine/lesson.ts'
import { hasPassed, type Played } from '#lessons/engine/played.ts'
import { type Paragraph, verdictOf } from '#lessons/engine/verdict.ts'
import { html } from '#pages/elements.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'

export type VerdictStyle = 'passed' | 'failed'

export function styleOf(played: Played): VerdictStyle {
  return hasPassed(played) ? 'passed' : 'failed'
}

/**
 * @param isOwn whether the learner's code has run, and not a checkpoint
 * @param notes about mistakes. They often name the cause, so they follow the first paragraph
 */
export function describeRun(
  played: Played,
  lesson: Lesson,
  isOwn: boolean,
  notes: readonly Paragraph[] = [],
): HTMLElement[] {
  const { paragraphs, background } = verdictOf(played, lesson, isOwn)
  const shown = paragraphs.toSpliced(1, 0, ...notes).map(drawParagraph)
  if (background.length === 0) return shown
  return [...shown, html('details', {}, html('summary', {}, 'About the scene'), ...background.map(drawParagraph))]
}

/** Calls `show` when the reader clicks the number of a line in a verdict. */
export function onLineClick(pane: HTMLElement, show: (line: number) => void): void {
  pane.addEventListener('click', ({ target }) => {
    const line = (target as Element).closest<HTMLElement>('.place [data-line]')?.dataset.line
    if (line) show(Number(line))
  })
}

function drawParagraph({ lead, text, places = [] }: Paragraph): HTMLElement {
  const quotes = places.map(({ line, code }, at) =>
    html(
      'span',
      { class: 'place' },
      ' ',
      html(
        'button',
        { type: 'button', class: 'link', 'data-line': line },
        `${at === 0 ? 'Line' : 'Called from line'} ${line}`,
      ),
      ': ',
      html('code', {}, code),
    ),
  )
  const start = lead ? [html('b', { class: lead.tone }, lead.text), ' '] : []
  return html('p', {}, ...start, ...withInlineCode(text), ...quotes)
}
