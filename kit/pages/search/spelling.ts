/** For the words of a query that the book does not have: finishes the last one, or suggests another spelling. */
import MiniSearch from 'minisearch'
import { isFiller, wordsOf } from '../words.ts'
import type { Ranking } from './rank-sections.ts'
import type { Section } from './sections.ts'

/** A longer word is a generated name. */
const WORD = /\b[a-z]{3,30}\b/gi
/** Such as `CreateContainerError`, which lacks no space. */
const NAME_IN_CODE = /[a-z][A-Z]/
/** A longer query was pasted, and so has no typing mistakes. */
const MAX_WORDS = 8

/** How often the book has each word. */
type WordCounts = ReadonlyMap<string, number>

export interface Vocabulary {
  /** Whether the book has the word in some form. */
  isKnown(word: string): boolean
  counts(): WordCounts
}

/** Most queries have no unknown word, so the words are counted only when one has. */
export function createVocabulary(sections: readonly Section[], rank: Ranking): Vocabulary {
  let counts: WordCounts | undefined
  return {
    isKnown: (word) => isFiller(word) || rank(word).length > 0,
    counts: () => {
      counts ??= countWords(sections)
      return counts
    },
  }
}

/** The site searches while one types: "leader electi" → "leader election" */
export function withLastWordFinished(query: string, vocabulary: Vocabulary): string {
  return query.replace(/\b[a-z]+$/i, (typed) => {
    const start = typed.toLowerCase()
    if (vocabulary.isKnown(start)) return typed
    const counts = vocabulary.counts()
    const longer = [...counts.keys()].filter((word) => word.startsWith(start) && !isFiller(word))
    return mostCommon(longer, counts) ?? typed
  })
}

/** Undefined if there is nothing to suggest. */
export function suggestSpelling(query: string, vocabulary: Vocabulary): string | undefined {
  if ((query.match(WORD) ?? []).length > MAX_WORDS) return undefined
  const suggestion = query.replace(WORD, (typed) => {
    const word = typed.toLowerCase()
    if (vocabulary.isKnown(word)) return typed
    const counts = vocabulary.counts()
    const swaps = [...word.slice(1)].map((next, at) => word.slice(0, at) + next + word[at] + word.slice(at + 2))
    const corrected = mostCommon(swaps, counts) ?? mostCommon(oneEditAway(word, counts), counts)
    return corrected ?? (NAME_IN_CODE.test(typed) ? undefined : asTwoWords(word, counts)) ?? typed
  })
  return suggestion === query ? undefined : suggestion
}

function countWords(sections: readonly Section[]): WordCounts {
  const counts = new Map<string, number>()
  for (const { heading, text, wordings = [] } of sections) {
    for (const word of wordsOf([heading, text, ...wordings].join(' '))) counts.set(word, (counts.get(word) ?? 0) + 1)
  }
  return counts
}

function oneEditAway(word: string, counts: WordCounts): string[] {
  const index = new MiniSearch({ fields: ['id'] })
  const ofSimilarLength = [...counts.keys()].filter(({ length }) => Math.abs(length - word.length) <= 1)
  index.addAll(ofSimilarLength.map((id) => ({ id })))
  return index.search(word, { fuzzy: 1 }).map(({ id }) => id)
}

/** "kubeproxy" → "kube proxy" */
function asTwoWords(word: string, counts: WordCounts): string | undefined {
  const splits = [...word].map((_, at) => [word.slice(0, at), word.slice(at)])
  const isWord = (part: string) => part.length > 2 && counts.has(part)
  return splits.find((parts) => parts.every(isWord))?.join(' ')
}

function mostCommon(words: readonly string[], counts: WordCounts): string | undefined {
  return words.filter((word) => counts.has(word)).sort((a, b) => counts.get(b)! - counts.get(a)!)[0]
}
