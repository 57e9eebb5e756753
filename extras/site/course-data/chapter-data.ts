/** What the build hands to the pages of a chapter, and where these pages are. */
import type { Chapter, Lesson } from '#lessons/engine/lesson.ts'
import type { ChapterWithCode } from '#lessons/engine/lesson-file.ts'

export interface ChapterData extends ChapterWithCode {
  /** The files of the kit and the given files that the learner's code can import. */
  readonly importable: readonly string[]
}

export function lessonPage({ id }: Pick<Lesson, 'id'>): string {
  return `lesson-${id}.html`
}

/** It has the questions about earlier chapters, and the list of lessons. */
export function openingPage({ id }: Pick<Chapter, 'id'>): string {
  return `chapter-${id}.html`
}

export function endingPage({ id }: Pick<Chapter, 'id'>): string {
  return `chapter-${id}-end.html`
}

export function partEndingPage({ part }: Pick<Chapter, 'part'>): string {
  return `part-${part}-end.html`
}

/** The names of a chapter's two scripts: its `ChapterData`, and the modules that play its scenes. */
export function chunksOf(id: string): { readonly data: string; readonly scenes: string } {
  return { data: `chapter-${id}-data`, scenes: `chapter-${id}-scenes` }
}
