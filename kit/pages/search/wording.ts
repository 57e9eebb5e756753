/** The words in which the page and the terminal both present an answer of the search. */

import { placesOf } from '../words.ts'
import type { Answer, Match } from './find-sections.ts'

/** An excerpt has about so many characters before its first match, and so many in all. */
const BEFORE = 40
const EXCERPT = 160

export interface HitList {
  readonly heading: string
  readonly hits: readonly Match[]
}

/** The line above the lists. It is empty if there are hits and no other spelling. */
export function noteOn({ entries, passages, suggestion }: Answer): string {
  if (suggestion) return `Did you mean “${suggestion}”?`
  return entries.length + passages.length === 0 ? 'Nothing has these words.' : ''
}

/** The lists that have hits. Their headings do not claim that a hit is the answer. */
export function listsOf({ entries, passages }: Answer, maxPassages: number): HitList[] {
  const lists = [
    { heading: 'In the index', hits: entries },
    { heading: 'In the text', hits: passages.slice(0, maxPassages) },
  ]
  return lists.filter(({ hits }) => hits.length > 0)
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
