/**
 * The mistakes and type errors in a step's files, which are often the cause of a failure. They come after the verdict,
 * so they stand below the report: there, they move nothing that the reader is about to click.
 */

import { html } from '#pages/elements.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'
import type { AskTypes } from '../../code/page/language-client.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { lineAt, sourceAddress } from '../../course-data/source-address.ts'

const MAX_SHOWN = 3

export function createTypeErrors(ask: AskTypes) {
  const element = html('div', { id: 'type-errors', role: 'status' })
  /** Counts the requests, so that a late answer is dropped. */
  let turns = 0

  async function errorsIn(path: string, text: string): Promise<HTMLElement[]> {
    const paragraph = (kind: string, line: number, ...words: (string | HTMLElement)[]) => {
      const link = html('a', { href: sourceAddress({ path, at: line }) }, `${path.split('/').at(-1)}:${line}`)
      return html('p', {}, html('b', { class: 'bad' }, kind), ' in ', link, ': ', ...words)
    }
    const [diagnostics = [], problems = []] = await Promise.all([
      ask('diagnostics', path, false),
      ask('problems', path),
    ])
    return [
      ...diagnostics.map((diagnostic) => paragraph('Note', diagnostic.lines[0]!, ...withInlineCode(diagnostic.text))),
      ...problems.map(({ from, message }) => paragraph('Type error', lineAt(text, from), message.split('\n', 1)[0]!)),
    ]
  }

  return {
    element,
    /** @param texts the files to check, as they are now */
    async show(texts: Texts): Promise<void> {
      const turn = ++turns
      element.replaceChildren()
      const errors = await Promise.all(Object.entries(texts).map(([path, text]) => errorsIn(path, text)))
      if (turn === turns) element.replaceChildren(...errors.flat().slice(0, MAX_SHOWN))
    },
  }
}
