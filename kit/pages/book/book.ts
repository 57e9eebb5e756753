/**
 * The book: the guides without what only a builder needs. Each page of a lab has a twin here, so `lab-4.3.html` is for
 * writing the step, and `read-4.3.html` for reading it.
 */
import type { Lab } from '#course/catalog.ts'
import { EPILOGUE, guideOf, PROLOGUE, readingPath, withoutBuilderParts } from '#course/guides/reading-path.ts'
import { type GuidePage, readMarkdown, titleOf } from '../site/guide-pages.ts'

export interface BookPage extends GuidePage {
  /** The time to read it, with its answers. */
  readonly minutes: number
  /** The page on which one writes it. The prologue and the epilogue have none. */
  readonly twin?: string
}

export interface Book {
  /** The prologue, the cores and the epilogue, in order. */
  readonly path: readonly BookPage[]
  /** The other steps of all labs, and their closing questions. */
  readonly extensions: readonly BookPage[]
}

export const CONTENTS_PAGE = 'read.html'
export const PRINT_PAGE = 'read-all.html'
const WORDS_PER_MINUTE = 200
const TAG_OR_ADDRESS = /<[!/a-z][^<>\n]*>|\]\([^()\s]*\)/g

export function readBook(root: string, labs: readonly Lab[], guides: readonly GuidePage[]): Book {
  const twins = guides.filter(({ source }) => labs.some((lab) => guideOf(lab) === source)).map(twinOf)
  const path = readingPath(root, labs).map((stop): BookPage => {
    const file = readingPage(stop.id)
    if (stop !== PROLOGUE && stop !== EPILOGUE) return twins.find((page) => page.file === file)!
    const markdown = withoutBuilderParts(readMarkdown(root, stop.source))
    const title = titleOf(markdown)
    return { file, title, chapter: title, source: stop.source, markdown, minutes: minutesOf(markdown) }
  })
  return { path, extensions: twins.filter((page) => !path.includes(page)) }
}

/** @param id of a step, or of another stop of the reading path */
export function readingPage(id: string): string {
  return `read-${id.replace(/\.0$/, '')}.html`
}

export function isReadingPage(file: string): boolean {
  return file.startsWith('read-')
}

/** "25 min", or "2.5 hours" */
export function readingTime(pages: readonly BookPage[]): string {
  const minutes = pages.reduce((sum, page) => sum + page.minutes, 0)
  return minutes < 90 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} hours`
}

function twinOf(page: GuidePage): BookPage {
  const markdown = withoutBuilderParts(page.markdown)
  return { ...page, file: page.file.replace('lab-', 'read-'), twin: page.file, markdown, minutes: minutesOf(markdown) }
}

function minutesOf(markdown: string): number {
  const words = markdown.replace(TAG_OR_ADDRESS, ' ').match(/\w\S*/g) ?? []
  return Math.ceil(words.length / WORDS_PER_MINUTE)
}
