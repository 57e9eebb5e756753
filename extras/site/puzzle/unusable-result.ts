/**
 * Explains an error that our code has thrown over the reader's result. Its message may name variables that the reader
 * has never seen, so the explanation begins with the result.
 */
import { inspect } from '@vitest/utils/display'
import type { Failure } from './puzzle.ts'

const MAX_SHOWN_LENGTH = 300

/** @param expected what the puzzle says about its result */
export function unusableResult(result: unknown, error: Error, expected: string): Failure {
  if (typeof result === 'function' || result === undefined) {
    return { message: `Your lines could not be used: ${error.message}`, advice: expected }
  }
  const text = inspect(result)
  const shown = text.slice(0, MAX_SHOWN_LENGTH).replace(/[`\s]+/g, ' ')
  return { message: causeOf(text, error), advice: `${expected} Your result was \`${shown}\`` }
}

function causeOf(result: string, error: Error): string {
  if (/[[,] undefined(,| \])/.test(result)) {
    return 'Your list contains `undefined`. A function with braces, as in `map`, needs a `return`.'
  }
  if (/\[Function|\bfunction\b|=>/.test(result)) {
    return 'Your result contains a function. Call it, with its arguments in round brackets.'
  }
  const [, word] = /simulator does not know "(.*?)" in this rule/.exec(error.message) ?? []
  if (word && Number.isFinite(Number(word))) return `A rule has the bare number ${word} where it needs a match.`
  if (word) return `A rule has \`${word}\` where it needs a match or \`-j\`.`
  return error instanceof TypeError ? 'Your result does not have the form that the task asks for.' : error.message
}
