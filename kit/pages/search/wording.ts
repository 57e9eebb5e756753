/** The words in which the page and the terminal both present an answer of the search. */

import { placesOf } from '../words.ts'
import type { Answer, Match } from './find-sections.ts'

/** An excerpt has about so many characters before its first match, and so many in all. */
const BEFORE = 40
const EXCERPT = 160

/** The line above the hits. */
export function summaryOf({ hits, isFound, suggestion }: Answer): string {
  if (isFound) return 'The best matches:'
  const question = suggestion ? ` Did you mean “${suggestion}”?` : ''
  const aboutHits = hits.length > 0 ? ' These sections only have similar words:' : ''
  return `This was not found in the book.${question}${aboutHits}`
}

/** An entry of the index has no text. Its link quotes the first words of its answer. */
export function describeMatch({ page, heading, link, text, query }: Match): { title: string; excerpt: string } {
  if (link.includes('?')) return { title: heading, excerpt: `Answered in: ${page}` }
  return { title: heading === page ? page : `${page} · ${heading}`, excerpt: excerptOf(text, query) }
}

/** It begins and ends between two words. */
function excerptOf(text: string, query: string): string {
  const start = (placesOf(query, text)[0]?.start ?? 0) - BEFORE
  const from = text.lastIndexOf(' ', start) + 1
  const to = text.indexOf(' ', from + EXCERPT)
  const excerpt = (from > 0 ? '… ' : '') + (to === -1 ? text.slice(from) : `${text.slice(from, to)} …`)
  return excerpt.replaceAll('\n', ' ').trim()
}
