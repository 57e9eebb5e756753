/** The place of the living cluster in a page, with what its script must know about the chapters. */
import type { Chapter } from '#course/lessons/lesson.ts'
import { escapeHtml } from '../escape-html.ts'

export interface ChapterOutline extends Pick<Chapter, 'id' | 'title' | 'lab' | 'step' | 'file'> {
  readonly lessons: readonly { readonly id: string; readonly title: string }[]
}

export function livingClusterMarkup(chapters: readonly Chapter[]): string {
  const outlines = chapters.map(({ id, title, lab, step, file, lessons }): ChapterOutline => {
    return { id, title, lab, step, file, lessons: lessons.map(({ id, title }) => ({ id, title })) }
  })
  return `<section id="living-cluster" aria-label="A running cluster"
data-chapters="${escapeHtml(JSON.stringify(outlines))}">
<div id="living-picture"></div>
<div class="story"><p id="story" role="status"></p><button type="button" id="hold" hidden>Pause</button></div>
</section>
<script src="home.js" defer></script>`
}
