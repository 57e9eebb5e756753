/** The site's search in a terminal. It covers the pages that `npm run guide` can show, and prints the command for each. */
import type { Lab } from '#course/catalog.ts'
import { answersOf, withoutAnswers } from '#course/guides/folded-answers.ts'
import { INDEX } from '#course/guides/reading-path.ts'
import { readBook, readingPage } from '#pages/guides/book.ts'
import { isOfLab, readGuidePages } from '#pages/guides/guide-pages.ts'
import { createSearch, type Match } from '#pages/search/find-sections.ts'
import { searchedSections } from '#pages/search/search-data.ts'
import { isEntry, type Section } from '#pages/search/sections.ts'
import { describeMatch, listsOf, noteOn } from '#pages/search/wording.ts'
import { wordsOf } from '#pages/words.ts'
import { indent, wrap } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'

export interface Guides {
  readonly root: string
  readonly labs: readonly Lab[]
  /** Returns the Markdown that `npm run guide` shows for this name, with its folded answers. */
  read(id: string): string
}

export interface Screen {
  readonly paint: Paint
  readonly width: number
}

export interface Listing {
  readonly lines: readonly string[]
  readonly hasHits: boolean
}

const MAX_PASSAGES = 4

export function searchGuides(query: string, guides: Guides, { paint, width }: Screen): Listing {
  const answer = createSearch(sectionsOf(guides))(query)
  const entry = (match: Match) => {
    const { title, excerpt } = describeMatch(match)
    const below = [...wrap(excerpt, width - 4).map(paint.quiet), paint.link(commandFor(match, guides))]
    return indent([...wrap(title, width - 2).map(paint.strong), ...indent(below, 2)], 2)
  }
  const note = noteOn(answer)
  const lists = listsOf(answer, MAX_PASSAGES)
  const blocks = lists.flatMap(({ heading, hits }) => [[`${heading}:`], ...hits.map(entry)])
  if (note) blocks.unshift(wrap(note, width))
  return { lines: blocks.flatMap((block) => ['', ...block]).slice(1), hasHits: lists.length > 0 }
}

/** A terminal cannot follow the links of the book's index, so each entry gets its command. */
export function listIndex(guides: Guides, { paint, width }: Screen): Listing {
  const entries = sectionsOf(guides).filter(isEntry)
  const lines = entries.flatMap((entry) => [
    ...wrap(entry.heading, width),
    `  ${paint.link(commandFor({ ...entry, query: '' }, guides))}`,
  ])
  return { lines: lines.length > 0 ? lines : [`${INDEX.source} is missing.`], hasHits: lines.length > 0 }
}

function sectionsOf({ root, labs }: Guides): Section[] {
  const pages = readGuidePages(root).filter((page) => labs.some((lab) => isOfLab(page, lab)))
  return searchedSections(readBook(root, labs, pages), pages)
}

/** If the words stand only in a folded answer, the command shows that answer. */
function commandFor({ link, query }: Match, { read }: Guides): string {
  const { pathname, searchParams } = new URL(link, 'file:///')
  if (pathname === `/${readingPage(INDEX.id)}`) return 'npm run guide index'
  const name = pathname.replace(/^\/(read|lab)-|\.html$/g, '')
  // The number of a lab alone would show all of its steps.
  const id = /^\d+$/.test(name) ? `${name}.0` : name
  const phrase = wordsOf(searchParams.get('find') ?? query).join(' ')
  const hasPhrase = (markdown: string) => wordsOf(markdown).join(' ').includes(phrase)
  const guide = read(id)
  const answer = hasPhrase(withoutAnswers(guide, '')) ? 0 : answersOf(guide).findIndex(hasPhrase) + 1
  return answer > 0 ? `npm run guide ${id} ${answer}` : `npm run guide ${id}`
}
