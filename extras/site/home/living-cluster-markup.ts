/** The place of the living cluster in a page, with what its script must know about the chapters. */
import type { Chapter } from '#lessons/engine/lesson.ts'
import { stopsOf } from '#lessons/engine/stops.ts'
import { escapeHtml } from '#pages/escape-html.ts'

export interface ChapterOutline extends Pick<Chapter, 'id' | 'title' | 'lab' | 'step' | 'file'> {
  /** With its shop lessons, which are optional. */
  readonly lessons: readonly { readonly id: string; readonly title: string; readonly isOptional: boolean }[]
}

export function livingClusterMarkup(chapters: readonly Chapter[]): string {
  const outlines = chapters.map((chapter): ChapterOutline => {
    const { id, title, lab, step, file } = chapter
    const lessons = stopsOf(chapter).map((stop) => ({
      id: stop.id,
      title: stop.title,
      isOptional: stop.kind === 'shop',
    }))
    return { id, title, lab, step, file, lessons }
  })
  return `<section id="living-cluster" aria-label="A running cluster"
data-chapters="${escapeHtml(JSON.stringify(outlines))}">
<div id="living-picture"></div>
<div class="story"><p id="story" role="status"></p><button type="button" id="hold" hidden>Pause</button></div>
</section>
<script src="home.js" defer></script>`
}
