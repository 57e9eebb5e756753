/**
 * A link can lead to a paragraph, by quoting a few of its words as its title: `[Why?](limits.md#a-heading "the words")`.
 * GitHub goes to the heading. The site marks the words, and opens their fold, as it does after a search.
 */
import { anchorOf } from '#course/catalog.ts'
import { wordsOf } from '../words.ts'
import type { GuidePage } from './guide-pages.ts'

const NOT_PROSE = /<[!/a-z][^<>\n]*>|\]\([^()]*\)/g

/** Undefined if the words stand neither under that heading, nor under one of its subheadings. */
export function addressOfQuote({ file, markdown }: GuidePage, anchor: string, quote: string): string | undefined {
  const sections = markdown.split(/^(?=##+ )/m).map((text) => {
    const [, marks = '', heading = ''] = /^(#+) (.+)/.exec(text) ?? []
    return { level: marks.length, anchor: anchorOf(heading), text }
  })
  const start = sections.findIndex((section) => section.anchor === anchor)
  if (start === -1) return undefined
  const end = sections.findIndex(({ level }, at) => at > start && level <= sections[start]!.level)
  const phrase = ` ${wordsOf(quote).join(' ')}`
  const found = sections
    .slice(start, end === -1 ? undefined : end)
    .find(({ text }) => ` ${wordsOf(text.replace(NOT_PROSE, ' ')).join(' ')}`.includes(phrase))
  return found && `${file}?${new URLSearchParams({ find: quote })}#${found.anchor}`
}
