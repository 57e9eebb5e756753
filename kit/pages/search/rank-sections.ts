/** Lets MiniSearch rank the sections that share terms with a query. */
import MiniSearch from 'minisearch'
import { withPartsOfNames, wordsOf } from '../words.ts'
import type { Section } from './sections.ts'
import { pairsOf, stemOf, termsOf } from './terms.ts'

/** How much a match counts in each field. */
const BOOST = { heading: 4, wordings: 4, page: 2, text: 1 }
/** How much a pair of neighbouring words counts, compared with a single word. */
const BOOST_OF_PAIR = 0.3

export interface Ranked {
  readonly section: Section
  readonly score: number
}

/** The best is first. */
export type Ranking = (query: string) => Ranked[]

export function createRanking(sections: readonly Section[]): Ranking {
  const index = new MiniSearch({ fields: Object.keys(BOOST), tokenize: termsOfField, processTerm: (term) => term })
  index.addAll(sections.map((section, id) => ({ ...section, id, wordings: section.wordings?.join('\n') })))

  return (query) => {
    const telling = termsOf(query)
    // A query such as "What is Kubernetes?" has only fillers.
    const terms = telling.length > 0 ? telling : wordsOf(query).map(stemOf)
    const results = index.search(query, {
      tokenize: () => [...new Set([...terms, ...pairsOf(query)])],
      boost: BOOST,
      boostTerm: (term) => (terms.includes(term) ? 1 : BOOST_OF_PAIR),
      boostDocument: (id: number) => sections[id]!.weight ?? 1,
    })
    return results.map(({ id, score }) => ({ section: sections[id]!, score }))
  }
}

/** Only the short fields have their fillers and their pairs as terms. For all text, that would take too long. */
function termsOfField(text: string, field?: string): string[] {
  if (field === 'text' || field === 'page') return termsOf(withPartsOfNames(text))
  return [...wordsOf(withPartsOfNames(text)).map(stemOf), ...text.split('\n').flatMap(pairsOf)]
}
