/**
 * A known passage explains what a builder has just written or read, such as the function of a first task. So it is a
 * closed fold for builders, while the book shows it as ordinary text. It may contain headings and answers.
 *
 * An author writes `<!-- known: TITLE -->` and `<!-- /known -->`, and `npm run stubs` adds the fold. In the
 * Markdown and in a terminal, readers get the fold, too, so the title must say who should open it.
 */
import { withAllAnswers } from './folded-answers.ts'

const KNOWN = /^<!-- known: (.+) -->\n(?:<details class="known">.*\n)?([\s\S]*?)^(?:<\/details>)?<!-- \/known -->$/gm

export function withKnownFolded(markdown: string): string {
  return markdown.replace(KNOWN, (_, title: string, passage: string) => {
    const start = `<details class="known"><summary>${title}</summary>`
    return `<!-- known: ${title} -->\n${start}\n${passage}</details><!-- /known -->`
  })
}

export function withKnownOpen(markdown: string): string {
  return markdown.replace(KNOWN, '$2')
}

/** A terminal has no fold within a fold. So the passage becomes one answer, in which its own answers are open. */
export function withKnownAsAnswers(markdown: string): string {
  return markdown.replace(KNOWN, (_, title: string, passage: string) => {
    return `<details><summary>${title}</summary>\n${withAllAnswers(passage)}</details>`
  })
}
