/**
 * The search of the site and of `npm run guide`. Keywords, questions and pasted error messages all get the same search.
 *
 * MiniSearch finds and scores the sections that share words with the query. They are then ranked by how well they fit:
 *
 * 1. entries of the book's index that name the error message in the query
 * 2. questions of the index, and headings, that have all words of the query
 * 3. sections that have all words close together, or that quote most of a message
 * 4. all others
 *
 * The answer says whether the best section is one of the first three kinds. If not, the book lacks what was asked for.
 */
import MiniSearch from 'minisearch'
import { isFiller, MAX_QUERY_LENGTH, withPartsOfNames, wordsOf } from '../words.ts'
import { entriesFor, quotedPartOf } from './messages.ts'
import type { Section } from './sections.ts'
import { suggestSpelling } from './spelling.ts'

export interface Match extends Section {
  /** The words to mark in the section. */
  readonly query: string
}

export interface Answer {
  /** The best is first. */
  readonly hits: readonly Match[]
  /** False if the hits only share some words with the query. */
  readonly isFound: boolean
  /** Another spelling of a query that was not found. */
  readonly suggestion: string | undefined
}

export type Search = (query: string) => Answer

/** How well a section fits the query. More is better. */
const FIT = { sameHeading: 4, message: 3, heading: 2, paragraph: 1, someWords: 0 }
/** Further sections of a page come after the equally fitting sections of all other pages. */
const MAX_PER_PAGE = 2
/** Only so many sections are read, to see how well they fit. */
const MAX_CANDIDATES = 300
/** A long section has all words of a query by chance, so they must stand within so many paragraphs. */
const PASSAGE_PARAGRAPHS = 5
const QUOTED = /["“„]([^"“”]+)["”“]/g
const STEP = /^(?:(?:step|lab|chapter) +)?(\d\.\d+)\.?$/i

interface Ranked {
  readonly match: Match
  readonly fit: number
  readonly score: number
}

/** A section as `spaced` writes it. Each paragraph begins with the heading. */
interface SectionWords {
  readonly heading: string
  readonly paragraphs: readonly string[]
  readonly whole: string
}

const wordsOfSections = new WeakMap<Section, SectionWords>()

export function createSearch(sections: readonly Section[]): Search {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: (text) => wordsOf(withPartsOfNames(text)),
    searchOptions: { tokenize: wordsOf },
  })
  index.addAll(sections.map((section, id) => ({ ...section, id })))
  const headings = sections.map(({ heading }) => spaced(heading))
  const entries = sections.filter(({ messages }) => messages)

  /** The step's chapter and its task are followed by the sections that mention it. */
  function findStep(id: string): Ranked[] {
    const own = sections.filter(({ page, text }) => page.startsWith(`${id} `) && text !== '')
    const openings = uniqueBy(own, ({ link }) => link.split('#')[0]!)
    const mention = new RegExp(String.raw`(?<![\d.])${id.replace('.', '\\.')}(?!\.?\d)`)
    const mentions = sections.filter((section) => mention.test(section.text) && !own.includes(section))
    return [...openings, ...mentions].map((each) => ({ match: { ...each, query: id }, fit: FIT.heading, score: 0 }))
  }

  function findWords(query: string, suggestion = ''): Ranked[] {
    const words = wordsOf(query)
    const wanted = words.every(isFiller) ? words : words.filter((word) => !isFiller(word))
    const suggested = wordsOf(suggestion).filter((word) => !isFiller(word))
    const found = index.search([...new Set([...wanted, ...suggested])].join(' '), {
      boost: { page: 2, heading: 4 },
      boostDocument: (id: number) => sections[id]!.weight ?? 1,
      // The last word may not be finished.
      prefix: (word) => word === words.at(-1),
    })
    const named = entriesFor(query, entries).map(({ section, shared }) => ({
      match: { ...section, query: shared },
      fit: FIT.message,
      score: shared.length,
    }))
    const asked = spaced(query)
    const sameHeading = sections.filter((_, at) => headings[at] === asked)
    const judge = judgeFor(query, wanted)
    const others = found.slice(0, MAX_CANDIDATES).map(({ id, score }) => judge(sections[id]!, score))
    const same = sameHeading.map((section) => ({ ...judge(section, section.weight ?? 1), fit: FIT.sameHeading }))
    return spreadOverPages([...same, ...named, ...others].sort((a, b) => b.fit - a.fit || b.score - a.score))
  }

  return function search(typed): Answer {
    const query = typed.trim().slice(0, MAX_QUERY_LENGTH)
    const step = STEP.exec(query)?.[1]
    const suggestion = suggestSpelling(query, index)
    const ranked = step ? findStep(step) : findWords(query, suggestion)
    const isFound = (ranked[0]?.fit ?? FIT.someWords) > FIT.someWords
    const hits = uniqueBy(ranked, ({ match }) => match.link.replace(/\?[^#]*/, '')).map(({ match }) => match)
    // A spelling is worth suggesting only if the book has an answer to it.
    const helps = !isFound && suggestion !== undefined && findWords(suggestion)[0]!.fit > FIT.someWords
    return { hits, isFound, suggestion: helps ? suggestion : undefined }
  }
}

/** @param wanted the words of the query that a section must have */
function judgeFor(query: string, wanted: readonly string[]): (section: Section, score: number) => Ranked {
  const words = wordsOf(query)
  const phrases = [...query.matchAll(QUOTED)].map(([, phrase]) => spaced(phrase!))
  // "Not ready" is another subject than "ready".
  const negated = spaced(query).match(/ not? \S+/g) ?? []
  // A word may have an ending, such as that of the plural.
  const needed = [...phrases, ...negated, ...wanted.map((word) => ` ${word}`)]
  const hasAll = (text: string) => needed.every((part) => text.includes(part))
  const quotedPartIn = quotedPartOf(query)

  return (section, score) => {
    const { heading, paragraphs, whole } = wordsIn(section)
    // MiniSearch knows nothing about the order of words, so this prefers the sections that have them side by side.
    const ranked = { match: { ...section, query }, score: score * longestRun(words, whole) ** 2 }
    if (hasAll(heading)) return { ...ranked, fit: FIT.heading }
    const passageAt = (at: number) => paragraphs.slice(at, at + PASSAGE_PARAGRAPHS).join('')
    if (hasAll(whole) && paragraphs.some((_, at) => hasAll(passageAt(at)))) return { ...ranked, fit: FIT.paragraph }
    const quoted = quotedPartIn(section.text, whole)
    if (quoted) return { ...ranked, match: { ...section, query: quoted }, fit: FIT.paragraph }
    return { match: ranked.match, score, fit: FIT.someWords }
  }
}

/** Reads a section only once, and only when a search needs it. */
function wordsIn(section: Section): SectionWords {
  const known = wordsOfSections.get(section)
  if (known) return known
  const heading = spaced(withPartsOfNames(section.heading))
  const paragraphs = section.text.split('\n').map((paragraph) => heading + spaced(withPartsOfNames(paragraph)))
  const words = { heading, paragraphs, whole: paragraphs.join('') }
  wordsOfSections.set(section, words)
  return words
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

function spreadOverPages(ranked: readonly Ranked[]): Ranked[] {
  const counts = new Map<string, number>()
  const further = new Set<Ranked>()
  for (const each of ranked) {
    const count = (counts.get(each.match.page) ?? 0) + 1
    counts.set(each.match.page, count)
    if (count > MAX_PER_PAGE) further.add(each)
  }
  return ranked.toSorted((a, b) => b.fit - a.fit || Number(further.has(a)) - Number(further.has(b)))
}
