/** How the search compares texts: word by word, without regard to capitals and to what stands between the words. */

const WORD = /[\p{L}\p{N}]+/gu
const BETWEEN_WORDS = String.raw`[^\p{L}\p{N}]+`
const START_OF_WORD = String.raw`(?<![\p{L}\p{N}])`
/** Shorter words stand everywhere, so they are marked only in a phrase. */
const MIN_MARKED_LETTERS = 4

/** Of a longer text that somebody pastes, only the beginning counts. */
export const MAX_QUERY_LENGTH = 2000

const FILLERS = new Set(
  wordsOf(`a an the this that it its i my you your is are was were be been has have had do does did can to of in on at
  for from with by as and or but not no s t won don doesn isn k8s why how what when where which who
  kubernetes cannot cant wont dont doesnt isnt aren didn am m me we our there they them their if so into about will would
  should could`),
)

/** Such a word says nothing about the subject, so a section need not have it. */
export function isFiller(word: string): boolean {
  return FILLERS.has(word)
}

export function wordsOf(text: string): string[] {
  return text.toLowerCase().match(WORD) ?? []
}

/** A text with the parts of its names at the end, so that "config map" finds a ConfigMap. */
export function withPartsOfNames(text: string): string {
  const names = text.match(/\b[A-Za-z][a-z]+(?:[A-Z][a-z]+)+\b/g) ?? []
  return [text, ...names.map((name) => name.replace(/[A-Z]/g, ' $&'))].join(' ')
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
