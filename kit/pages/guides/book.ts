/**
 * The book: the guides without what only a builder needs. Each page of a lab has a twin here, so `lab-4.3.html` is for
 * writing the step, and `read-4.3.html` for reading it.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { withAsidesFolded, withoutAsides } from '#course/guides/asides.ts'
import type { BookChapter } from '#course/guides/book-chapters.ts'
import { withKnownOpen } from '#course/guides/known-passages.ts'
import {
  INDEX,
  LAST_PART,
  LAST_PART_FILES,
  type Stop,
  titleOf,
  withoutBuilderParts,
} from '#course/guides/reading-path.ts'
import { type Routes, readRoutes } from '#course/guides/routes.ts'
import { type GuidePage, isOfLab, readMarkdown } from './guide-pages.ts'

export interface BookPage extends GuidePage, Omit<BookChapter, 'id' | 'question'> {
  /** The time to read it, with its answers but without its asides. */
  readonly minutes: number
  /** The page on which one writes it. A page without a task has none. */
  readonly twin?: string
}

export interface Book {
  /** From the prologue to the epilogue, with the chapters in depth. */
  readonly stops: readonly BookPage[]
  /** The main path: the same without the chapters in depth. */
  readonly path: readonly BookPage[]
  /** The other steps of all labs, and their closing questions. */
  readonly extensions: readonly BookPage[]
  /** The index, unless this copy of the kit lacks it. */
  readonly appendices: readonly BookPage[]
  readonly routes: Routes
  /** Only the site has them, and not that of an edition. */
  readonly hasPuzzles: boolean
}

export const CONTENTS_PAGE = 'read.html'
export const PRINT_PAGE = 'read-all.html'
const WORDS_PER_MINUTE = 200
/** The HTML of a figure with switches is one line, with the words of several runs. It counts as a minute. */
const SWITCHES = /^<figure class="switches.*/gm
const TAG_OR_ADDRESS = /<[!/a-z][^<>\n]*>|\]\([^()\s]*\)/g

export function readBook(root: string, labs: readonly Lab[], guides: readonly GuidePage[], hasPuzzles = false): Book {
  const twins = guides.filter((page) => labs.some((lab) => isOfLab(page, lab))).map(twinOf)
  const routes = readRoutes(root, labs)
  const pages = routes.path.map((stop) => pageOfStop(root, stop, twins))
  return {
    stops: pages,
    path: pages.filter(({ isInDepth }) => !isInDepth),
    extensions: twins.filter((twin) => !pages.some(({ file }) => file === twin.file)),
    appendices: existsSync(join(root, INDEX.source)) ? [pageOfStop(root, INDEX, twins)] : [],
    routes,
    hasPuzzles,
  }
}

/** @param id of a step, or of another stop of the reading path */
export function readingPage(id: string): string {
  return `read-${id.replace(/\.0$/, '')}.html`
}

export function headingOf({ question, title }: GuidePage): string {
  return question ?? title
}

export function isReadingPage(file: string): boolean {
  return file.startsWith('read-')
}

/** "25 min", or "2.5 hours" */
export function readingTime(pages: readonly BookPage[]): string {
  const minutes = pages.reduce((sum, page) => sum + page.minutes, 0)
  return minutes < 90 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} hours`
}

function pageOfStop(root: string, stop: Stop, twins: readonly BookPage[]): BookPage {
  const file = readingPage(stop.id)
  const twin = twins.find((page) => page.file === file)
  if (twin) return { ...stop, ...twin }
  const markdown = withoutBuilderParts(readMarkdown(root, stop.source))
  const title = titleOf(markdown)
  const folderOf = (source: string) => source.split('/')[1]
  const ofSameLab = twins.find(({ source }) => folderOf(source) === folderOf(stop.source))
  const chapter = LAST_PART_FILES.includes(stop.source) ? LAST_PART.title : (ofSameLab?.chapter ?? title)
  return { ...stop, file, title, chapter, markdown, minutes: minutesOf(markdown) }
}

function twinOf(page: GuidePage): BookPage {
  const markdown = withoutBuilderParts(withKnownOpen(page.markdown))
  return {
    ...page,
    file: page.file.replace('lab-', 'read-'),
    twin: page.file,
    markdown: withAsidesFolded(markdown),
    minutes: minutesOf(markdown),
  }
}

function minutesOf(markdown: string): number {
  const words = withoutAsides(markdown).replace(SWITCHES, '').replace(TAG_OR_ADDRESS, ' ').match(/\w\S*/g) ?? []
  return Math.ceil(words.length / WORDS_PER_MINUTE) + (markdown.match(SWITCHES)?.length ?? 0)
}
