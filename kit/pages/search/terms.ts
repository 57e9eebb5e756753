/** The terms under which MiniSearch files a text, and looks up a query. */
import { isFiller, wordsOf } from '../words.ts'

/** The endings of plurals and of verbs. A stem keeps at least three letters. */
const PLURAL = /(?<=.{2}[^su])s$/
const ENDING = /(?<=.{3})(?:ing|(?<!e)ed|(?<=[st])ion|ure|ly)$/
const LAST_E = /(?<=.{3})e$/
const LAST_Y = /(?<=.{3})y$/
const DOUBLED_LETTER = /(?<=.{2}([a-z]))\1$/

/** People use the words of a line for the same thing, so they are one term. */
const SYNONYMS = `
  node machine worker
  app application program
  memory ram
  delete remove removal
  dead die dies died dying
  stuck hang hung frozen freeze
  reach reachable access accessible
  communicate communication talk
  specific certain particular
  multiple several
  config configuration configure
  difference differ vs versus
  database db
  registry repo repository
  directory folder
  lost lose loses losing loss
  resolve resolution
  deploy deployment
  autoscaler hpa`

const MAIN_STEMS = new Map(
  SYNONYMS.split('\n').flatMap((line) => {
    const group = wordsOf(line).map(withoutEnding)
    return group.map((stem) => [stem, group[0]!])
  }),
)
const stems = new Map<string, string>()

/** What the forms of a word have in common: "evicts", "evicted" and "eviction" all become "evict". */
export function stemOf(word: string): string {
  const known = stems.get(word)
  if (known) return known
  const own = withoutEnding(word)
  const stem = MAIN_STEMS.get(own) ?? own
  stems.set(word, stem)
  return stem
}

function withoutEnding(word: string): string {
  const bare = word.replace(PLURAL, '').replace(ENDING, '')
  return bare.replace(LAST_E, '').replace(LAST_Y, 'i').replace(DOUBLED_LETTER, '')
}

/** The stems of the words that say something about the subject. */
export function termsOf(text: string): string[] {
  return wordsOf(text)
    .filter((word) => !isFiller(word))
    .map(stemOf)
}

/** MiniSearch knows nothing about the order of words. So each pair of neighbouring words is a term, too. */
export function pairsOf(text: string): string[] {
  const terms = termsOf(text)
  return terms.slice(1).map((term, at) => `${terms[at]}+${term}`)
}
