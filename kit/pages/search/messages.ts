/**
 * Finds the sections that explain a pasted error message. Most words of a message say nothing about its cause: they
 * are names, or stand in every message. So it is not enough that a section shares words with it. There are two ways:
 *
 * - An entry of the book's index has the fixed part of the message, such as `secret "…" not found`.
 * - A section quotes most of the message in whole clauses, apart from its names.
 */

import { isFiller, wordsOf } from '../words.ts'
import type { Section } from './sections.ts'

interface Explanation {
  readonly section: Section
  /** The words that the section shares with the message. */
  readonly shared: string
}

/** These words wrap the causes of all kinds of errors. */
const WRAPPING = new Set(
  wordsOf(`error errors err warning failed unable cannot could couldn server client rpc code desc unknown internal
  occurred creating create get post dial tcp connect response daemon found forbidden invalid pod pods container
  kubelet kubectl`),
)
/** A name is quoted, or has a digit, or has a dot or a slash between its letters. */
const NAME = /\\?["“][^\s"“”]*["”]|[^\s:]*(\d|\w[./]\w)[^\s:]*/g
const END_OF_CLAUSE = /[:;,.](?:\s|$)|\s[-(=]\s?|\)[:\s]|\s{2,}|\n/
/** A clause is evidence if it has so many words, and so many of them that neither fill nor wrap. */
const MIN_CLAUSE = { words: 3, telling: 2 }
/** Two different errors often have one clause in common, so a section must quote this share of the telling words. */
const MIN_QUOTED_SHARE = 0.8

const BETWEEN_WORDS = '[^a-z0-9]+'
/** What "…" stands for in the index: one name if it is in quotation marks, and otherwise any text. */
const ONE_NAME = String.raw`\S+`
const ANY_TEXT = '.{0,200}?'
const PIECES_OF_PHRASE = /["“]…["”]|…|\d\/\d|[a-z0-9]+/gi

/** The message without its names, and without the words that all messages have. */
function tellingWordsOf(message: string): string[] {
  return wordsOf(message.replace(NAME, ' ')).filter(isTelling)
}

/** The entries of the index that have a fixed part of the message. */
export function entriesFor(message: string, entries: readonly Section[]): Explanation[] {
  const matches = entries.map((section) => {
    const phrases = (section.messages ?? []).filter((phrase) => patternOf(phrase).test(message))
    return { section, shared: phrases.join(' ') }
  })
  return matches.filter(({ shared }) => shared !== '')
}

/**
 * Returns a function that gives the clauses of the message that a text quotes, if they are most of the message. That
 * function also takes the text's words in small letters, with which it rules out most texts quickly.
 */
export function quotedPartOf(message: string): (text: string, words: string) => string | undefined {
  const clauses = clausesOf(message)
  const telling = [...new Set(tellingWordsOf(message))]
  const needed = telling.length * MIN_QUOTED_SHARE
  return (text, words) => {
    if (clauses.length === 0 || telling.filter((word) => words.includes(word)).length < needed) return undefined
    const unnamed = ` ${withoutNames(text)} `
    const quoted = clauses.filter((clause) => unnamed.includes(` ${clause} `)).join(' ')
    return quoted !== '' && new Set(tellingWordsOf(quoted)).size >= needed ? quoted : undefined
  }
}

function clausesOf(message: string): string[] {
  const clauses = message.split(END_OF_CLAUSE).map(withoutNames)
  return [...new Set(clauses)].filter((clause) => {
    const words = clause.split(' ')
    return words.length >= MIN_CLAUSE.words && words.filter(isTelling).length >= MIN_CLAUSE.telling
  })
}

function withoutNames(text: string): string {
  return wordsOf(text.replace(NAME, ' ')).join(' ')
}

function isTelling(word: string): boolean {
  return !isFiller(word) && !WRAPPING.has(word)
}

/** @param phrase of the index. In `0/3`, the 3 stands for any count. Its words may be in the plural. */
function patternOf(phrase: string): RegExp {
  // kubectl prints such a word in the place of a value.
  if (/^<\w+>$/.test(phrase)) return new RegExp(phrase)
  const pieces = (phrase.match(PIECES_OF_PHRASE) ?? []).map((piece) => {
    if (piece.includes('…')) return piece === '…' ? ANY_TEXT : ONE_NAME
    return piece.includes('/') ? piece.replace(/\d$/, String.raw`\d+`) : `${piece}s?`
  })
  const words = pieces.join(BETWEEN_WORDS)
  // An ordinary word, such as "Pending", counts only as a message's last cause, or as the status in a row of pods.
  const isOrdinary = /^([A-Z]?[a-z]+|[\d/]+)$/.test(phrase)
  return new RegExp(isOrdinary ? String.raw`:\s+${words}\W*$|\d/\d+\s+${words}\s` : String.raw`\b${words}\b`, 'is')
}
