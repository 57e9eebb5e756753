/**
 * The search of the site and of `npm run guide`. It answers, or says that it cannot: a section is a *hit* only if it has
 * all that was asked for. Sections that merely share some words are kept apart.
 *
 * MiniSearch finds and scores the sections. What a hit must have depends on the query, which is the number of a step,
 * an error message, or some keywords.
 */
import MiniSearch, { type SearchOptions } from 'minisearch'
import { isFiller, MAX_QUERY_LENGTH, wordsOf } from '../words.ts'
import { type Explanation, entriesFor, looksLikeMessage, sectionsQuoting, tellingWordsOf } from './messages.ts'
import type { Section } from './sections.ts'
import { createCorrector } from './spelling.ts'

export interface SearchData {
  readonly sections: readonly Section[]
  /** English words that must not be taken for typing mistakes. */
  readonly realWords: readonly string[]
}

export interface Match extends Section {
  /** The words to mark in the section. */
  readonly query: string
}

export interface Answer {
  /** The best is first. */
  readonly hits: readonly Match[]
  /** If there is no hit, these sections have some of the words. */
  readonly looser: readonly Match[]
  readonly isMessage: boolean
  /** The query that was searched for, if the typed one had a mistake. */
  readonly corrected?: string
}

export type Search = (query: string) => Answer

/** Further sections of a page come after those of all other pages. */
const MAX_PER_PAGE = 2
const MAX_LOOSER = 5
/** Only so many of the sections with a message's words are read for its clauses. */
const MAX_CANDIDATES = 200
const QUOTED = /["“„]([^"“”]+)["”“]/g
const STEP = /^(?:step +)?(\d\.\d+)$/i
/** A heading that is the very question of the reader counts so many times more. */
const SAME_HEADING = 10
/** In a looser match, a word of this length may have two wrong letters. */
const LONG_WORD = 9

export function createSearch({ sections, realWords }: SearchData): Search {
  const index = new MiniSearch({ fields: ['page', 'heading', 'text'], tokenize: wordsOf })
  index.addAll(sections.map((section, id) => ({ ...section, id })))
  const correct = createCorrector(index, sections, realWords)
  const entries = sections.filter(({ messages }) => messages)

  function find(words: readonly string[], options: SearchOptions): { section: Section; score: number }[] {
    const boostDocument = (id: number) => sections[id]!.weight ?? 1
    const found = index.search(words.join(' '), { boost: { page: 2, heading: 2 }, boostDocument, ...options })
    return found.map(({ id, score }) => ({ section: sections[id]!, score }))
  }

  /** The step's chapter and its task are followed by the sections that mention it. */
  function findStep(id: string): Match[] {
    const own = sections.filter(({ page, text }) => page.startsWith(`${id} `) && text !== '')
    const openings = uniqueBy(own, ({ link }) => link.split('#')[0]!)
    const mention = new RegExp(String.raw`(?<![\d.])${id.replace('.', '\\.')}(?!\.?\d)`)
    const mentions = sections.filter((section) => mention.test(section.text) && !own.includes(section))
    return [...openings, ...mentions].map((section) => ({ ...section, query: id }))
  }

  function findMessage(message: string): Match[] {
    // People also describe a fault in their own words, such as "service has no endpoints".
    const questions = findKeywords(message).filter(({ link }) => link.includes('?'))
    const best = find(tellingWordsOf(message), {}).slice(0, MAX_CANDIDATES)
    const candidates = best.map(({ section }) => section)
    return [...questions, ...sectionsQuoting(message, candidates).map(toMatch)]
  }

  /** MiniSearch knows nothing about the order of words, so this prefers the sections that have them side by side. */
  function findKeywords(query: string): Match[] {
    const words = wordsOf(query)
    const needed = words.every(isFiller) ? words : words.filter((word) => !isFiller(word))
    const phrases = [...query.matchAll(QUOTED)].map(([, phrase]) => spaced(phrase!))
    // The last word may not be finished.
    const ranked = find(needed, { combineWith: 'AND', prefix: (word) => word === words.at(-1) })
      .map(({ section, score }) => {
        const text = spaced(`${section.heading} ${section.text}`)
        const isSame = words.length > 1 && spaced(section.heading) === spaced(query)
        return { section, text, score: score * longestRun(words, text) ** 2 * (isSame ? SAME_HEADING : 1) }
      })
      .filter(({ text }) => phrases.every((phrase) => text.includes(phrase)))
      .sort((a, b) => b.score - a.score)
    return spreadOverPages(ranked.map(({ section }) => ({ ...section, query })))
  }

  function findLooser(query: string): Match[] {
    const words = tellingWordsOf(query.replace(QUOTED, ' $1 '))
    const found = find(words, { fuzzy: (word) => (word.length >= LONG_WORD ? 2 : false) })
    return spreadOverPages(found.map(({ section }) => ({ ...section, query: words.join(' ') }))).slice(0, MAX_LOOSER)
  }

  return function search(typed): Answer {
    const query = typed.trim().slice(0, MAX_QUERY_LENGTH)
    const isMessage = looksLikeMessage(query)
    const answer = (hits: Match[]) => ({ hits, looser: hits.length > 0 ? [] : findLooser(query), isMessage })
    const step = STEP.exec(query)?.[1]
    if (step) return answer(findStep(step))
    const corrected = isMessage || query.match(QUOTED) ? query : correct(query)
    // A short message, such as "Exit Code: 137", cannot be told from keywords. So the index is always asked.
    const inIndex = entriesFor(corrected, entries).map(toMatch)
    const others = isMessage ? findMessage(query) : findKeywords(corrected)
    const hits = uniqueBy([...inIndex, ...others], ({ link }) => link.replace(/\?[^#]*/, ''))
    return corrected === query ? answer(hits) : { ...answer(hits), corrected }
  }
}

function toMatch({ section, shared }: Explanation): Match {
  return { ...section, query: shared }
}

/** The words of a text, each with a space on both sides. */
function spaced(text: string): string {
  return ` ${wordsOf(text).join(' ')} `
}

/** The length of the longest run of the query's words that the text contains. At least 1. */
function longestRun(words: readonly string[], text: string): number {
  let longest = 1
  let start = 0
  while (start + longest < words.length) {
    if (text.includes(` ${words.slice(start, start + longest + 1).join(' ')}`)) longest++
    else start++
  }
  return longest
}

function uniqueBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  const keys = items.map(keyOf)
  return items.filter((_, at) => keys.indexOf(keys[at]!) === at)
}

function spreadOverPages(found: readonly Match[]): Match[] {
  const counts = new Map<string, number>()
  const best: Match[] = []
  const further: Match[] = []
  for (const match of found) {
    const count = (counts.get(match.page) ?? 0) + 1
    counts.set(match.page, count)
    if (count <= MAX_PER_PAGE) best.push(match)
    else further.push(match)
  }
  return [...best, ...further]
}
