/**
 * Corrects a typing mistake of one edit: two swapped letters, or a letter that is wrong, missing or extra. It never
 * replaces a word of the site or of the English language.
 */
import type MiniSearch from 'minisearch'
import { wordsOf } from '../words.ts'
import type { Section } from './sections.ts'

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz']
/** A longer word is a generated name. */
const CORRECTABLE = /\b[a-z]{3,30}\b/gi
/** A shorter word is one letter away from too many others, so only its swaps are corrected. */
const MIN_LETTERS_FOR_ANY_EDIT = 5
/** MiniSearch counts a swap as two edits. */
const EDITS_OF_SWAP = 2

/** Returns a function that corrects the words of a query. */
export function createCorrector(
  index: MiniSearch,
  sections: readonly Section[],
  realWords: readonly string[],
): (query: string) => string {
  const real = new Set(realWords)
  const terms = termsOf(sections)

  function correct(typed: string): string {
    const word = typed.toLowerCase()
    if (real.has(word) || index.search(word, { prefix: true }).length > 0) return typed
    const suggestions = commonFirst(index.search(word, { fuzzy: EDITS_OF_SWAP }).flatMap((found) => found.terms))
    const swaps = swapsOf(word)
    const edits = word.length >= MIN_LETTERS_FOR_ANY_EDIT ? otherEditsOf(word) : []
    const swapped = suggestions.find((each) => swaps.includes(each))
    return swapped ?? suggestions.find((each) => terms.has(each) && edits.includes(each)) ?? typed
  }
  return (query) => query.replace(CORRECTABLE, correct)
}

/** The words of a dictionary that look like typing mistakes. They are few, so a page need not load the dictionary. */
export function realWordsNear(sections: readonly Section[], dictionary: ReadonlySet<string>): string[] {
  const known = new Set(sections.flatMap(({ heading, text }) => wordsOf(`${heading} ${text}`)))
  const near = [...[...known].flatMap(swapsOf), ...[...termsOf(sections)].flatMap(otherEditsOf)]
  return [...new Set(near.filter((word) => dictionary.has(word) && !known.has(word)))]
}

/**
 * The words of the headings. Only they may replace a word with other letters, because no dictionary has the names of
 * products: "linkerd" must not become "linked".
 */
function termsOf(sections: readonly Section[]): Set<string> {
  return new Set(sections.flatMap(({ heading }) => wordsOf(heading)))
}

function commonFirst(words: readonly string[]): string[] {
  const counts = new Map<string, number>()
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1)
  return [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!)
}

function swapsOf(word: string): string[] {
  return [...word.slice(1)].map((next, at) => word.slice(0, at) + next + word[at] + word.slice(at + 2))
}

/** All words that have one letter more, one letter less, or one other letter. */
function otherEditsOf(word: string): string[] {
  const edits: string[] = []
  for (let at = 0; at <= word.length; at++) {
    const before = word.slice(0, at)
    const after = word.slice(at + 1)
    edits.push(before + after)
    for (const letter of LETTERS) edits.push(before + letter + after, before + letter + word.slice(at))
  }
  return edits
}
