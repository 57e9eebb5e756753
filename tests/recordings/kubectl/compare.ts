/**
 * Compares two transcripts of one command, ours and the recorded one.
 *
 * The recorded answers of the API server are compared in `../apiserver`, and those of a running one by `../requests`.
 */
import { normalise } from './normalise.ts'

/** The record of a command. A file of transcripts has one per line, as JSON, in the order of the commands. */
export interface Transcript {
  /** For a shell: `kubectl get pods -l 'app in (a, b)'`. */
  readonly command: string
  readonly stdin?: string | null
  /** "timeout" for a command that runs until it is stopped, such as a watch. */
  readonly exit: number | 'timeout'
  readonly stdout: string
  readonly stderr: string
}

export interface Difference {
  readonly where: 'exit' | 'stdout' | 'stderr'
  /** One line. */
  readonly text: string
}

export function compareTranscripts(ours: Transcript, theirs: Transcript): Difference[] {
  return [
    ...compareExits(ours, theirs),
    ...compareTexts('stdout', ours, theirs),
    ...compareTexts('stderr', ours, theirs),
  ]
}

/** A command that the recorder stopped may end by itself here, because the limit is longer. */
function compareExits({ exit }: Transcript, theirs: Transcript): Difference[] {
  if (exit === theirs.exit || theirs.exit === 'timeout') return []
  return [{ where: 'exit', text: `${exit}, not ${theirs.exit}` }]
}

function compareTexts(where: 'stdout' | 'stderr', ours: Transcript, theirs: Transcript): Difference[] {
  const left = linesOf(ours[where], ours.command)
  const right = linesOf(theirs[where], theirs.command)
  const differences = [
    ...without(left, right).map((line) => `+ ${line}`),
    ...without(right, left).map((line) => `- ${line}`),
  ]
  const inOrder = isUnordered(ours.command) || left.join('\n') === right.join('\n')
  if (differences.length === 0 && !inOrder) differences.push('the same lines in another order')
  return differences.map((text) => ({ where, text }))
}

/** Rows with generated names have any order, and the number of repeated events depends on timing. */
function isUnordered(command: string): boolean {
  return /^kubectl (get|events|describe|drain|rollout status)\b/.test(command)
}

function linesOf(text: string, command: string): string[] {
  const lines = normalise(text)
    .split('\n')
    .filter((line) => line !== '' && !/^Waiting for /.test(line))
  return isUnordered(command) ? [...new Set(lines)].sort() : lines
}

function without(lines: readonly string[], others: readonly string[]): string[] {
  const left = [...others]
  return lines.filter((line) => {
    const at = left.indexOf(line)
    if (at >= 0) left.splice(at, 1)
    return at < 0
  })
}
