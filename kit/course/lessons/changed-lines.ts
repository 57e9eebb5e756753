/** The lines of a lesson: the difference between two checkpoints, as a learner reads it. */
import { structuredPatch } from 'diff'

export interface ChangedLine {
  readonly change: 'added' | 'removed' | 'same'
  readonly text: string
}

const CHANGES: Readonly<Record<string, ChangedLine['change']>> = { '+': 'added', '-': 'removed', ' ': 'same' }
const NO_CODE = /^\s*($|\/\/|\/\*|\*|import )/

/** Each passage has changed lines, and a few lines around them. A line that is only indented anew counts as the same. */
export function changedPassages(before: string, after: string): ChangedLine[][] {
  const { hunks } = structuredPatch('', '', before, after, '', '', { context: 2, ignoreWhitespace: true })
  return hunks.map(({ lines }) =>
    lines.flatMap((line) => (CHANGES[line[0]!] ? [{ change: CHANGES[line[0]!]!, text: line.slice(1) }] : [])),
  )
}

/** How many lines the learner writes, without comments, imports and empty lines. */
export function countNewLines(before: string, after: string): number {
  return changedPassages(before, after)
    .flat()
    .filter(({ change, text }) => change === 'added' && !NO_CODE.test(text)).length
}
