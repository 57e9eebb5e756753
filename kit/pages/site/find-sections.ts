/** The search of the site. It runs in the browser. */
import type { Section } from './render-guide.ts'

/** Further sections of a page come after those of all other pages. */
const MAX_PER_PAGE = 2

/**
 * The sections that contain all words. First come those with the words in their headings, or side by side in their
 * text.
 */
export function findSections(all: readonly Section[], query: string): Section[] {
  const phrase = query.trim().toLowerCase()
  const words = phrase.split(/\s+/).filter(Boolean)
  const rank = ({ page, heading, text }: Section) => {
    const title = `${heading} ${page}`.toLowerCase()
    const inTitle = words.filter((word) => title.includes(word)).length / words.length
    return 2 * inTitle + Number(text.toLowerCase().includes(phrase))
  }
  const countOf = new Map<string, number>()
  const isAmongBestOfPage = ({ page }: Section) =>
    countOf.set(page, (countOf.get(page) ?? 0) + 1).get(page)! <= MAX_PER_PAGE
  const found = all
    .filter(({ page, heading, text }) => {
      const everything = `${page} ${heading} ${text}`.toLowerCase()
      return words.length > 0 && words.every((word) => everything.includes(word))
    })
    .sort((a, b) => rank(b) - rank(a))
  const best = new Set(found.filter(isAmongBestOfPage))
  return [...best, ...found.filter((section) => !best.has(section))]
}
