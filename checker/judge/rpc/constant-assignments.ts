/**
 * esbuild refuses a file that assigns to a constant, even in a function that is never called. At home, such an
 * assignment throws a TypeError only when it runs. An assignment to a frozen object does the same, and esbuild accepts it.
 */
import type { BuildFailure } from '#loading/bundle.mjs'

const ASSIGNS_TO_CONSTANT = /^Cannot assign to ".*" because it is a constant$/

/** @param errors those that esbuild has found in this text, in the order of their positions */
export function withThrowingAssignments(text: string, errors: BuildFailure['errors']): string {
  // esbuild also counts these rare line breaks, so its line numbers would differ from ours.
  if (/\r(?!\n)|[\u2028\u2029]/.test(text)) return text
  // esbuild counts columns in bytes.
  const bytes = Buffer.from(text)
  const lineStarts = [0]
  for (const line of text.split('\n')) lineStarts.push(lineStarts.at(-1)! + Buffer.byteLength(line) + 1)
  let result = ''
  let end = 0
  for (const { text: message, location } of errors) {
    if (!location || !ASSIGNS_TO_CONSTANT.test(message)) continue
    const start = lineStarts[location.line - 1]! + location.column
    const name = bytes.toString('utf8', start, start + location.length)
    result += `${bytes.toString('utf8', end, start)}Object.freeze({ ${name} }).${name}`
    end = start + location.length
  }
  return result + bytes.toString('utf8', end)
}
