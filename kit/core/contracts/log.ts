/**
 * One line per happening, on standard error: time, level, component, message.
 *
 * Components get a Log from their composition root, so tests can listen and nothing writes to a global.
 */
export interface Log {
  info(message: string): void
  /** @param cause is not printed, except for the place of a bug. A simulated cluster keeps its stack */
  warn(message: string, cause?: unknown): void
  error(message: string, cause?: unknown): void
}

export function createLog(component: string, write: (line: string) => void = (line) => console.error(line)): Log {
  const at = (level: string, message: string) => write(`${new Date().toISOString()} ${level} ${component} ${message}`)
  return {
    info: (message) => at('info ', message),
    warn(message, cause) {
      at('warn ', withPlace(message, cause))
      noteFailure(message, cause)
    },
    error(message, cause) {
      at('error', cause === undefined ? message : withPlace(`${message}: ${describeError(cause)}`, cause))
      noteFailure(message, cause)
    },
  }
}

/** A program with a learner's code looks at the cause of each failure: see `kit/loading/own-code-reporter.ts`. */
export const failureListeners: ((message: string, cause: unknown) => void)[] = []

/** A log does this for each warning and error. Call it for a failure that is not logged. */
export function noteFailure(message: string, cause: unknown): void {
  for (const listener of failureListeners) listener(message, cause)
}

export const silentLog: Log = { info() {}, warn() {}, error() {} }

/** The message of any thrown value. The stack only if there is no message. */
export function describeError(cause: unknown): string {
  if (!(cause instanceof Error)) return String(cause)
  return cause.message || cause.stack || cause.name
}

/** For an error that usually goes only into an Event or an answer. If a bug has caused it, the log must say where. */
export function logIfBug(log: Log, message: string, cause: unknown): void {
  if (placeOfBug(cause)) log.error(message, cause)
  else noteFailure(message, cause)
}

/** The end of a line about a bug. Its group is the place. */
export const PLACE_OF_BUG = / \(at (labs\/[^:()]+:\d+)\)$/

/** The names of the errors that only a mistake in code causes. */
const MISTAKES = new Set(['TypeError', 'RangeError', 'ReferenceError', 'SyntaxError', 'AssertionError'])
const OWN_PLACE = /\blabs\/\d\d-[\w-]+\/src\/[^:()]+:\d+/
const GIVEN_PLACE = /\blabs\/\d\d-[\w-]+\/given\/[^:()]+:\d+/

/** The place follows the first line, which says what the error is about. */
function withPlace(message: string, cause: unknown): string {
  const place = placeOfBug(cause)
  return place ? message.replace(/$/m, () => ` (at ${place})`) : message
}

/**
 * The innermost line of the learner's code that has led to an unexpected error. If there is none, given code may have
 * failed on a result of theirs, and its line is returned.
 *
 * Expected errors have names of their own, such as StatusError. A plain Error counts only if the learner has thrown it.
 */
function placeOfBug(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined
  const frames = error.stack?.replaceAll('\\', '/').match(/^ +at .*/gm) ?? ['']
  if (error.name === 'Error') return OWN_PLACE.exec(frames[0]!)?.[0] ?? placeOfBug(error.cause)
  if (!MISTAKES.has(error.name)) return placeOfBug(error.cause)
  // A solution that stands in is called from a line that is added to the learner's file.
  const written = frames.filter((_, at) => !/\/solutions\/\d\d-/.test(frames[at - 1] ?? '')).join('\n')
  // In given code, a SyntaxError is about somebody's input, such as JSON.
  return (OWN_PLACE.exec(written) ?? (error.name === 'SyntaxError' ? null : GIVEN_PLACE.exec(written)))?.[0]
}
