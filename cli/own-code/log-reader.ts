/** Finds in a component's log what the learner's code has done: see `kit/loading/own-code-reporter.ts`. */
import { statSync } from 'node:fs'
import type { LoadedCode } from '#cluster/data/cluster-state.ts'
import { readPart } from '#cluster/readiness/boot-journal.ts'
import { isPart } from '#course/runner/reports/running-parts.ts'
import { PLACE_OF_BUG } from '#kit/contracts/log.ts'
import { authorOfLine } from './own-functions.ts'
import { shortened } from './shortened.ts'

/** `continued` is a further line of the message that was `printed` last. */
export type LogEntry =
  Problem | { readonly kind: 'started' | 'called' | 'printed' | 'continued'; readonly text: string }

export interface Problem {
  readonly kind: 'error' | 'blocked' | 'unblocked' | 'exited'
  /** A message for the learner. */
  readonly text: string
  /** Problems with the same kind and key are repetitions. */
  readonly key: string
}

const CHUNK_BYTES = 1024 * 1024
const REPORT = /^\S+ trace (\S+) (.*)/s
const EXIT = /^\S+ warn {2}supervisor \S+ (.*); starting it again /

/** Returns a function that yields the entries that were added since its last call. It begins at `code.logOffset`. */
export function createLogReader(file: string, component: string, code: LoadedCode): () => Generator<LogEntry> {
  let position = code.logOffset
  /** By place. A retry fails there again and again, and a title needs the file to be parsed. */
  const titles = new Map<string, string>()

  function entryOf(line: string): LogEntry | undefined {
    const [, kind, reported] = REPORT.exec(line) ?? []
    if (kind) return reportedEntry(kind, shortened(reported!), component, code)
    const how = EXIT.exec(line)?.[1]
    if (how) return { kind: 'exited', key: how, text: `${component} ${shortened(how)}, and was started again.` }
    const place = PLACE_OF_BUG.exec(line)?.[1]
    if (!place) return undefined
    if (!titles.has(place)) titles.set(place, shortened(titleOfError(place, code)))
    const what = line.replace(PLACE_OF_BUG, '').replace(/^\S+ (?:warn |error) /, '')
    return { kind: 'error', key: place, text: `${titles.get(place)}\n    ${shortened(what)}` }
  }

  return function* () {
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0
    // A log that has shrunk was begun again.
    if (size < position) position = 0
    while (position < size) {
      const bytes = readPart(file, position, Math.min(size, position + CHUNK_BYTES))
      const end = bytes.lastIndexOf('\n') + 1 || (bytes.length === CHUNK_BYTES ? bytes.length : 0)
      if (end === 0) return
      position += end
      for (const line of bytes.toString('utf8', 0, end).split(/\r?\n/)) {
        const entry = entryOf(line)
        if (entry) yield entry
      }
    }
  }
}

function reportedEntry(kind: string, text: string, component: string, code: LoadedCode): LogEntry | undefined {
  // If our code stands in for all parts, the learner has nothing to do with the failure.
  const error = (title: string): Problem | undefined =>
    code.functions.some(isPart) ? { kind: 'error', key: kind, text: `${title}\n    ${text}` } : undefined
  switch (kind) {
    case 'started':
    case 'called':
    case 'printed':
    case 'continued':
      return { kind, text }
    case 'blocked':
      return { kind, key: text, text: `Your loop ${text} has blocked ${component} for seconds. Is it endless?` }
    case 'unblocked':
      return { kind, key: text, text: `Your loop ${text} has ended, and no longer blocks ${component}.` }
    case 'refused-by-api-server':
      return error(`The API server has refused a request of ${component}, which runs your code`)
    case 'refused-by-kernel':
      return error(`The kernel has refused rules of ${component}, so they are not in effect`)
    case 'threw':
      return error(`Your code in ${component} has thrown a value that is not an Error, so its line is not known`)
    default:
      return undefined
  }
}

function titleOfError(place: string, code: LoadedCode): string {
  switch (authorOfLine(place, code)) {
    case 'learner':
      return `Your code has thrown an error at ${place}`
    case 'kit':
      return `The given code has failed at ${place}, perhaps on a result of your code`
    case 'unknown':
      return `An error was thrown at ${place}, in an earlier version of that file`
  }
}
