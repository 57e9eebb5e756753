/** Finds in a component's log what the learner's code has done: see `kit/loading/own-code-reporter.ts`. */
import { statSync } from 'node:fs'
import { readPart } from '#cluster/readiness/boot-journal.ts'
import { PLACE_OF_BUG } from '#kit/contracts/log.ts'
import { shortened } from './shortened.ts'

export type LogEntry = Problem | { readonly kind: 'called' | 'printed'; readonly text: string }

export interface Problem {
  readonly kind: 'error' | 'blocked' | 'unblocked' | 'exited'
  /** A message for the learner. */
  readonly text: string
  /** Problems with the same kind and key are repetitions. */
  readonly key: string
}

const CHUNK_BYTES = 1024 * 1024
const REPORT = /^\S+ trace (\w+) (.*)/s
const EXIT = /^\S+ warn {2}supervisor \S+ (.*); starting it again /

/** Returns a function that yields the entries that were added since its last call. */
export function createLogReader(file: string, component: string, offset: number): () => Generator<LogEntry> {
  let position = offset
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
        const entry = entryOf(line, component)
        if (entry) yield entry
      }
    }
  }
}

function entryOf(line: string, component: string): LogEntry | undefined {
  const [, kind, reported = ''] = REPORT.exec(line) ?? []
  const text = shortened(reported)
  if (kind === 'called' || kind === 'printed') return { kind, text }
  if (kind === 'blocked') {
    return {
      kind,
      key: text,
      text: `Your loop ${text} has blocked ${component} for seconds. Is it endless?`,
    }
  }
  if (kind === 'unblocked') {
    return { kind, key: text, text: `Your loop ${text} has ended, and no longer blocks ${component}.` }
  }
  const how = EXIT.exec(line)?.[1]
  if (how) return { kind: 'exited', key: how, text: `${component} ${shortened(how)}, and was started again.` }
  const place = PLACE_OF_BUG.exec(line)?.[1]
  if (!place) return undefined
  const title = place.includes('/src/')
    ? `Your code has thrown an error at ${place}`
    : `The given code has failed at ${place}, perhaps on a result of your code`
  const what = line.replace(PLACE_OF_BUG, '').replace(/^\S+ (?:warn |error) /, '')
  return { kind: 'error', key: place, text: `${shortened(title)}\n    ${shortened(what)}` }
}
