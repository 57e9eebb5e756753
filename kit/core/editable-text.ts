/**
 * Lets the kit edit a user's file without losing a byte that it cannot decode, such as an umlaut in Windows-1252.
 *
 * Each such byte becomes a lone surrogate in the text, and the same byte again when the text is written. This module
 * imports no package, because `npm run update` runs it with the packages of the previous version.
 *
 * Source: Python's `surrogateescape` (PEP 383).
 */
import { isUtf8 } from 'node:buffer'

const ESCAPE_BASE = 0xdc00
/** With the flag `u`, half of a surrogate pair does not match. */
const ESCAPED_BYTE = /([\udc80-\udcff])/u
const SEQUENCE_LENGTHS = [1, 2, 3, 4]
/** The byte-order marks of UTF-16, in hexadecimal. */
const UTF_16: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' }

/** The text has no byte-order mark. Write it with `fromEditable`, which turns a file in UTF-16 into UTF-8. */
export function toEditable(bytes: Buffer): string {
  const marked = UTF_16[bytes.toString('hex', 0, 2)]
  if (marked || isUtf8(bytes)) return new TextDecoder(marked).decode(bytes)
  let text = ''
  for (let at = 0; at < bytes.length;) {
    const length = SEQUENCE_LENGTHS.find((each) => isUtf8(bytes.subarray(at, at + each)))
    text += length ? bytes.toString('utf8', at, at + length) : String.fromCharCode(ESCAPE_BASE + bytes[at]!)
    at += length ?? 1
  }
  return text.replace(/^\ufeff/, '')
}

/** UTF-8, in which the bytes that `toEditable` could not decode are as they were. */
export function fromEditable(text: string): Buffer {
  const parts = text.split(ESCAPED_BYTE)
  return Buffer.concat(
    parts.map((part) => (ESCAPED_BYTE.test(part) ? Buffer.of(part.charCodeAt(0) - ESCAPE_BASE) : Buffer.from(part))),
  )
}
