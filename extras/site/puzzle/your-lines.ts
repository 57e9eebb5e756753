/** Compiles the reader's lines, lets our solution call them, and finds their line in an error. */

import { compileOwnCode } from '#loading/compile-own-code.ts'
import { parseSource } from '#loading/parse-source.ts'
import { readableStack } from '#pages/linker/evaluate.ts'
import type { Host } from '#pages/linker/program.ts'
import type { Failure, Puzzle } from './puzzle.ts'
import { unusableResult } from './unusable-result.ts'

export type Modules = Pick<Host, 'define' | 'load'>
type Lines = (names: object) => unknown

/** In WebKit, only modules in a lab's tests have line numbers: see `linker/evaluate.ts`. */
const PATH = 'labs/puzzle/tests/lines.ts'
const PLACE_IN_STACK = /labs\/puzzle\/tests\/lines\.ts:(\d+)/

let current: Lines
let latestResult: unknown

/** Throws if the text has a syntax error. */
export async function loadLines({ before = '', after = '' }: Puzzle, text: string, modules: Modules): Promise<void> {
  const source = `function lines() { ${before} ${text}\n;${after} }`
  // The compiler would report any error inside an arrow function at the arrow. This parser names the right line.
  const { error } = parseSource(source, { checksNames: true })
  if (error) throw error
  // `with` makes variables of the names. It is not allowed in strict code, so only the inner function is strict.
  const strict = `(() => { ${compileOwnCode(source, PATH)}; return lines })()`
  modules.define(PATH, `exports.lines = (names) => { with (names) return ${strict}() }`)
  current = ((await modules.load(PATH)) as { lines: Lines }).lines
}

export function yourLines(names: object): unknown {
  latestResult = current(names)
  return latestResult
}

export function required(result: unknown): unknown {
  if (result === undefined || result === null) throw new NoResult('Your lines have ended without a result.')
  return result
}

class NoResult extends Error {}

export function describeFailure(error: unknown, { result }: Puzzle, text: string): Failure {
  if (!(error instanceof Error)) return { message: `Your lines have thrown ${String(error)}.` }
  if (error instanceof NoResult) return { message: error.message, advice: result }
  const { loc } = error as { loc?: { line: number } }
  const line = loc?.line ?? Number(PLACE_IN_STACK.exec(readableStack(error.stack))?.[1])
  const lastLine = text.trimEnd().split('\n').length
  const words = error.message.split(`${PATH}: `).at(-1)!
  const message = `${error.name}: ${words.replace(/ \(\d+:\d+\)$/, '')}`
  if (line <= lastLine) return { message, line, advice: adviceFor(error) }
  if (error instanceof SyntaxError && line > lastLine) {
    return {
      message: 'SyntaxError: The code is incomplete, or has an extra bracket.',
      line: lastLine,
      advice: 'Check that its brackets match.',
    }
  }
  return unusableResult(latestResult, error, result)
}

function adviceFor({ message }: Error): string | undefined {
  if (/not defined|find variable/.test(message))
    return 'You can use the names above the editor, and those that you declare.'
  if (/Unexpected character '[‘’‚“”„´]/.test(message))
    return 'Code needs straight quotation marks: `\'` or `"`. On a phone, hold the key down to choose them.'
  if (/Unexpected character/.test(message)) return 'Delete this character, and type the plain one that you meant.'
  if (/Missing semicolon/.test(message)) return 'Often, the real cause is a misspelled keyword or a missing operator.'
  if (/outside of function/.test(message)) return 'There is an extra closing brace above this line.'
  if (/not extensible/.test(message)) return 'This object cannot remember a new field. Use the fields that it has.'
  return undefined
}
