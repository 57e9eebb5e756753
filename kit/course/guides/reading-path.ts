/**
 * The guides as a book: the prologue, the opening and the chapters of each lab, the last part, and the epilogue. The
 * terminal and the site both take this order from here.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '../catalog.ts'
import { BOOK_CHAPTERS, type BookChapter, LAST_PART_CHAPTERS } from './book-chapters.ts'
import { experimentOf, frontPageOf, readPage } from './guide-files.ts'

export interface Stop extends BookChapter {
  /** `prologue`, `4.3`, `containers`, `5-experiment`, or `4.0` for the opening of lab 4. */
  readonly id: string
  readonly title: string
  /** The Markdown file, from the repository's root. */
  readonly source: string
}

export const PROLOGUE: Stop = { id: 'prologue', title: 'Prologue', source: 'labs/README.md' }
export const EPILOGUE: Stop = { id: 'epilogue', title: 'Epilogue', source: 'labs/epilogue.md' }
/** It leads from questions to the paragraphs that answer them, and is not on the path. */
export const INDEX: Stop = { id: 'questions', title: 'Index', source: 'labs/questions.md' }
/** The opening of the part that follows the labs. */
export const LAST_PART: Stop = {
  id: 'running',
  title: 'Running the shop',
  source: fileInLastPart('README'),
}
export const LAST_PART_FILES: readonly string[] = [
  LAST_PART.source,
  ...LAST_PART_CHAPTERS.map(({ id }) => fileInLastPart(id)),
]

const BUILDER_PART = /^ *<!-- (builder|core|end of core) -->$[\s\S]*?^ *<!-- \/\1 -->$/gm

/** All stops, also those in depth. An edition for the classroom may lack some of them. */
export function readingPath(root: string, labs: readonly Lab[]): Stop[] {
  const stops = [
    PROLOGUE,
    ...labs.flatMap((lab) => stopsOfLab(root, lab)),
    LAST_PART,
    ...LAST_PART_CHAPTERS.flatMap((chapter) => stopOfFile(root, chapter, fileInLastPart(chapter.id)) ?? []),
    EPILOGUE,
  ]
  return stops.filter(({ source }) => existsSync(join(root, source)))
}

/** Where a reader goes next, and the chapters in depth that this passes by. From one of those, nothing is passed by. */
export function wayOn<Place extends Pick<Stop, 'isInDepth'>>(
  path: readonly Place[],
  from: Place,
): { next: Place | undefined; passed: Place[] } {
  const later = path.slice(path.indexOf(from) + 1)
  const next = later.find(({ isInDepth }) => from.isInDepth || !isInDepth)
  return { next, passed: next ? later.slice(0, later.indexOf(next)) : later }
}

export function withoutBuilderParts(markdown: string): string {
  return markdown.replace(BUILDER_PART, '')
}

export function fileInLastPart(id: string): string {
  return `labs/running/${id}.md`
}

function stopsOfLab(root: string, lab: Lab): Stop[] {
  const opening = { id: `${lab.number}.0`, title: `Lab ${lab.number}: ${lab.title}`, source: frontPageOf(lab) }
  const chapters = (BOOK_CHAPTERS[lab.name] ?? []).map((chapter) => stopOfChapter(root, lab, chapter))
  const experiment = stopOfFile(root, { id: `${lab.number}-experiment` }, experimentOf(lab))
  return [opening, ...chapters, experiment].filter((stop) => stop !== undefined)
}

function stopOfChapter(root: string, lab: Lab, chapter: BookChapter): Stop | undefined {
  const step = lab.steps.find(({ id }) => id === chapter.id)
  if (step?.guide) return { ...chapter, title: `${step.id} ${step.title}`, source: step.guide }
  return stopOfFile(root, chapter, `labs/${lab.name}/${chapter.id}.md`)
}

function stopOfFile(root: string, chapter: BookChapter, source: string): Stop | undefined {
  if (!existsSync(join(root, source))) return undefined
  return { ...chapter, title: titleOf(readPage(root, source)), source }
}

/** The first heading, as plain text. */
export function titleOf(markdown: string): string {
  return (/^#+ (.+)$/m.exec(markdown)?.[1] ?? '').replaceAll('`', '')
}
