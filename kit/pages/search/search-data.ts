/** Collects what the search can find. It renders nothing, so the terminal can afford it for each search. */
import { INDEX } from '#course/guides/reading-path.ts'
import type { Book } from '../guides/book.ts'
import type { GuidePage } from '../guides/guide-pages.ts'
import { parseGuide, parseWithoutLinking } from '../guides/parse-guide.ts'
import { type Section, sectionsOf, sectionsOfIndex, withoutParagraphsOf } from './sections.ts'

/** Somebody who searches should find an explanation first, and a task or a manual after it. */
const WEIGHT = { path: 3, extension: 2 }

/** @param others the pages to search beside the book */
export function searchedSections(book: Book, others: readonly GuidePage[]): Section[] {
  const ofBook = [...book.stops, ...book.extensions, ...book.appendices]
  const pages = [...others, ...ofBook]
  const cut = (page: GuidePage) => {
    if (page.source !== INDEX.source) return sectionsOf(parseWithoutLinking(page), page)
    return sectionsOfIndex(parseGuide(page, pages, book.hasPuzzles), page, pages)
  }
  const inBook = ofBook.flatMap((page) => {
    const weight = book.extensions.includes(page) ? WEIGHT.extension : WEIGHT.path
    return cut(page).map((section) => ({ ...section, weight }))
  })
  return [...inBook, ...withoutParagraphsOf(inBook, others.flatMap(cut))]
}
