/**
 * Reads files in which each letter counts, such as a roster or a configuration. Bytes that are not valid Unicode do not
 * say which encoding they have, and a guess would garble names, so such a file is refused.
 */
import { isUtf8 } from 'node:buffer'
import { decodeText } from './decode-text.ts'

const REPLACEMENT = '\ufffd'

/**
 * The error names the first line that cannot be read.
 *
 * @param name what the error calls the file
 * @param advice a sentence that says how to save the file
 */
export function decodeValidText(bytes: Uint8Array, name: string, advice = 'Save it as UTF-8 in your editor.'): string {
  const text = decodeText(bytes)
  // A valid file may contain U+FFFD itself. No text contains NUL, but UTF-16 without its mark seems to.
  const signs = isUtf8(bytes) ? ['\0'] : ['\0', REPLACEMENT]
  const index = text.split(/\r\n?|\n/).findIndex((line) => signs.some((sign) => line.includes(sign)))
  if (index < 0) return text
  throw new Error(`${name} has an unknown encoding: line ${index + 1} is not UTF-8 text. ${advice}`)
}
