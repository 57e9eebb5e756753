/** What the pages of all kinds of lessons share: the progress bar in the header, and the column with the text. */
import { escapeHtml } from '#pages/escape-html.ts'

/** A lesson or a step in the progress bar. */
export interface Stop {
  readonly id: string
  readonly title: string
  readonly page: string
  /** It is drawn as a dot, and not as a dash. */
  readonly isDot?: boolean
}

/** @param place markup that says where the reader is */
export function progressBar(
  place: string,
  stops: readonly Stop[],
  currentId: string,
  of: 'chapter' | 'lab' = 'chapter',
): string {
  const links = stops.map(({ id, title, page, isDot }) => {
    const name = escapeHtml(title)
    const marks = `${isDot ? ' class="dot"' : ''}${id === currentId ? ' aria-current="page"' : ''}`
    const lesson = of === 'chapter' ? ` data-lesson-id="${id}"` : ''
    return `<a href="${page}"${lesson} title="${name}" aria-label="${name}"${marks}></a>`
  })
  const label = of === 'chapter' ? 'Lessons of this chapter' : 'Steps of this lab'
  return `<nav class="lesson-progress" aria-label="${label}"><p>${place}</p><div>${links.join('')}</div></nav>`
}

/** A script fills `#help` with buttons, and calls `watchText`. @param article markup, with an h1 */
export function textPane(article: string, nextPage: string): string {
  return `<section id="text-pane" class="pane" aria-label="Lesson" style="--share:36">
<article tabindex="0" aria-label="The text of the lesson">
${article}
</article>
<footer><span id="help" class="tools"></span><a id="next" rel="next" href="${nextPage}">Next</a></footer>
</section>`
}

/** A script removes it when the page works. `while-loading.ts` tells here if a script does not come. */
export const LOADING = '<p class="loading" role="status">Loading the lesson …</p>'
