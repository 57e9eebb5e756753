/** A parser's message has a picture that does not survive wrapping, and often points below the mistake. */
import { findSyntaxError } from '../../diagnostics/syntax-error.ts'
import type { TestFailure } from './outcome.ts'

/**
 * The problem in the words of the lessons, if it is a syntax error in a learner's file. Any other stays as it is.
 *
 * @param readFile takes a path from the root
 */
export function explainSyntax(problem: TestFailure, readFile: (file: string) => string | undefined): TestFailure {
  if (problem.name !== 'SyntaxError' && !/Transform failed|Parse failure/.test(problem.message)) return problem
  const file = /labs\/[\w-]+\/src\/[\w./-]+\.ts/.exec(problem.message)?.[0] ?? problem.code?.file
  const text = file && readFile(file)
  const found = text && findSyntaxError(text)
  if (!found) return problem
  const { line, message } = found
  const quoted = text.split('\n')[line - 1]!.trim()
  return {
    name: 'Error',
    message: `${file.split('/').at(-1)} has a syntax error in line ${line}. ${message}\n${quoted}`.trimEnd(),
    code: { file, line, column: 1 },
  }
}
