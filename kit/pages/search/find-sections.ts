/**
 * The search of the site and of `npm run guide`. Keywords, questions and pasted error messages all get the same search.
 *
 * It returns two lists: the entries of the book's index that match, and the passages that have words of the query.
 * MiniSearch ranks both. Only literal matches go before its order: the same heading, a pasted message, or a phrase.
 *
 * The search does not say whether a hit answers the question, because matching words cannot know that.
 */
import { MAX_QUERY_LENGTH, wordsOf } from '../words.ts'
import { entriesFor, quotedPartOf } from './messages.ts'
import { createRanking, type Ranked } from './rank-sections.ts'
import { isEntry, type Section } from './sections.ts'
import { createVocabulary, suggestSpelling, withLastWordFinished } from './spelling.ts'

export interface Match extends Section {
  /** The words to mark in the section. */
  readonly query: string
}

/** In both lists, the best is first. */
export interface Answer {
  readonly entries: readonly Match[]
  /** Without those to which the entries lead. */
  readonly passages: readonly Match[]
  /** Another spelling of a query with an unknown word. The lists include its hits. */
  readonly suggestion: string | undefined
}

export type Search = (query: string) => Answer

/** The entries stand above the passages, so a long list of them would hide those. */
const MAX_ENTRIES = 3
/** Nearly every query shares a word with some entry. So an entry must reach this share of the best score in the book. */
const MIN_SHARE_OF_BEST_SCORE = 0.5
/** Further passages of a page come after those of all other pages. */
const MAX_PER_PAGE = 2
/** Only so many passages are read, to see whether they quote the query. */
const MAX_CANDIDATES = 300
const QUOTED = /["“„]([^"“”]+)["”“]/g
const STEP = /^(?:(?:step|lab|chapter) +)?(\d\.\d+)\.?$/i

const wordsOfSections = new WeakMap<Section, string>()

export function createSearch(sections: readonly Section[]): Search {
  const rank = createRanking(sections)
  const headings = sections.map(({ heading }) => spaced(heading))
  const vocabulary = createVocabulary(sections, rank)

  return function search(typed): Answer {
    const query = typed.trim().slice(0, MAX_QUERY_LENGTH)
    const step = STEP.exec(query)?.[1]
    if (step) return { entries: [], passages: findStep(step, sections), suggestion: undefined }

    const asked = spaced(query)
    const sameHeading = sections.filter((_, at) => headings[at] === asked).map((section) => ({ ...section, query }))
    const explaining = entriesFor(query, sections)
      .toSorted((a, b) => b.shared.length - a.shared.length)
      .map(({ section, shared }) => ({ ...section, query: shared }))
    const finished = withLastWordFinished(query, vocabulary)
    // The unknown words of a known message are names, and not typing mistakes.
    const suggestion = explaining.length > 0 ? undefined : suggestSpelling(finished, vocabulary)
    const words = suggestion ?? finished
    const ranked = rank(words)

    const allEntries = [...sameHeading.filter(isEntry), ...explaining, ...matchingEntries(words, ranked)]
    const entries = uniqueByPlace(allEntries).slice(0, MAX_ENTRIES)
    const allPassages = [...sameHeading.filter((match) => !isEntry(match)), ...matchingPassages(words, ranked)]
    const passages = uniqueByPlace([...entries, ...allPassages]).slice(entries.length)
    return { entries, passages, suggestion }
  }
}

/** The step's chapter and its task are followed by the sections that mention it. */
function findStep(id: string, sections: readonly Section[]): Match[] {
  const own = sections.filter(({ page, text }) => page.startsWith(`${id} `) && text !== '')
  const openings = uniqueBy(own, ({ link }) => link.split('#')[0]!)
  const mention = new RegExp(String.raw`(?<![\d.])${id.replace('.', '\\.')}(?!\.?\d)`)
  const mentions = sections.filter((section) => mention.test(section.text) && !own.includes(section))
  return uniqueByPlace([...openings, ...mentions].map((section) => ({ ...section, query: id })))
}

function matchingEntries(query: string, ranked: readonly Ranked[]): Match[] {
  const minScore = (ranked[0]?.score ?? 0) * MIN_SHARE_OF_BEST_SCORE
  const matching = ranked.filter(({ section, score }) => isEntry(section) && score >= minScore)
  const entries = matching.map(({ section }) => ({ ...section, query }))
  // Whoever puts the whole query in quotation marks wants these words, and no entry that shares some of them.
  const isPhrase = query.replace(QUOTED, '').trim() === ''
  return isPhrase ? entries.filter((entry) => wordsIn(entry).includes(spaced(query))) : entries
}

/** Those come first that quote the whole query, its words in quotation marks, or most of a message. */
function matchingPassages(query: string, ranked: readonly Ranked[]): Match[] {
  const inMarks = [...query.matchAll(QUOTED)].map(([, phrase]) => phrase!)
  // A single word in quotation marks is usually a name in a message.
  const phrases = [query, ...inMarks].filter((phrase) => wordsOf(phrase).length > 1)
  const quotedPartIn = quotedPartOf(query)
  const quoting: Match[] = []
  const others: Match[] = []
  const passages = ranked.map(({ section }) => section).filter((section) => !isEntry(section))
  for (const section of passages.slice(0, MAX_CANDIDATES)) {
    const words = wordsIn(section)
    const quoted = phrases.find((phrase) => words.includes(spaced(phrase))) ?? quotedPartIn(section.text, words)
    if (quoted) quoting.push({ ...section, query: quoted })
    else others.push({ ...section, query })
  }
  return [...spreadOverPages(quoting), ...spreadOverPages(others)]
}

/** Reads a section only once, and only when a search needs it. */
function wordsIn(section: Section): string {
  const words = wordsOfSections.get(section) ?? spaced(`${section.heading} ${section.text}`)
  wordsOfSections.set(section, words)
  return words
}

/** The words of a text, each with a space on both sides. */
function spaced(text: string): string {
  return ` ${wordsOf(text).join(' ')} `
}

/** Keeps the first of the matches that lead to the same section. */
function uniqueByPlace(matches: readonly Match[]): Match[] {
  return uniqueBy(matches, ({ link }) => link.replace(/\?[^#]*/, ''))
}

function uniqueBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  const keys = items.map(keyOf)
  return items.filter((_, at) => keys.indexOf(keys[at]!) === at)
}

function spreadOverPages(matches: readonly Match[]): Match[] {
  const counts = new Map<string, number>()
  const further = new Set<Match>()
  for (const match of matches) {
    const count = (counts.get(match.page) ?? 0) + 1
    counts.set(match.page, count)
    if (count > MAX_PER_PAGE) further.add(match)
  }
  return matches.toSorted((a, b) => Number(further.has(a)) - Number(further.has(b)))
}
