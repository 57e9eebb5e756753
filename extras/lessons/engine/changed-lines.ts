/** The lines of a lesson: the difference between two checkpoints, as a learner reads it. */
import { structuredPatch } from 'diff'

export interface ChangedLine {
  readonly change: 'added' | 'removed' | 'same'
  readonly text: string
}

const CHANGES: Readonly<Record<string, ChangedLine['change']>> = { '+': 'added', '-': 'removed', ' ': 'same' }
export const NO_CODE = /^\s*($|\/\/|\/\*|\*|import )/

/** Each passage has changed lines, and a few lines around them. */
export function changedPassages(before: string, after: string, ignoreWhitespace = false): ChangedLine[][] {
  const { hunks } = structuredPatch('', '', before, after, '', '', { context: 2, ignoreWhitespace })
  return hunks.map(({ lines }) =>
    lines.flatMap((line) => (CHANGES[line[0]!] ? [{ change: CHANGES[line[0]!]!, text: line.slice(1) }] : [])),
  )
}

/** How many lines the learner writes, without comments, imports, empty lines and lines that are only indented anew. */
export function countNewLines(before: string, after: string): number {
  return changedPassages(before, after, true)
    .flat()
    .filter(({ change, text }) => change === 'added' && !NO_CODE.test(text)).length
}
