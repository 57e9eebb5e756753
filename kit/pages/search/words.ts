/** How the search compares texts: word by word, without regard to capitals and to what stands between the words. */

const WORD = /[\p{L}\p{N}]+/gu
const BETWEEN_WORDS = String.raw`[^\p{L}\p{N}]+`
const START_OF_WORD = String.raw`(?<![\p{L}\p{N}])`
/** Shorter words stand everywhere, so they are marked only in a phrase. */
const MIN_MARKED_LETTERS = 4

/** Of a longer text that somebody pastes, only the beginning counts. */
export const MAX_QUERY_LENGTH = 400

export function wordsOf(text: string): string[] {
  return text.toLowerCase().match(WORD) ?? []
}

/** Returns the matches of the whole query or, if there are none, those of its words. */
export function placesOf(query: string, text: string): { start: number; end: number }[] {
  const words = wordsOf(query.slice(0, MAX_QUERY_LENGTH))
  const find = (pattern: string) =>
    pattern === '' ? [] : [...text.matchAll(new RegExp(`${START_OF_WORD}(?:${pattern})`, 'giu'))]
  const phrases = find(words.join(BETWEEN_WORDS))
  const long = words.filter((word) => word.length >= MIN_MARKED_LETTERS)
  const matches = phrases.length > 0 ? phrases : find((long.length > 0 ? long : words).join('|'))
  return matches.map(({ 0: match, index }) => ({ start: index, end: index + match.length }))
}
