/**
 * Replaces the slowest conversions of the package `buffer`: those between bytes and strings in UTF-8 or Latin-1. The
 * package builds an array of numbers or joins single characters, and a cluster converts each of etcd's messages
 * several times.
 */
import type { Buffer } from 'node:buffer'

/** A function takes only a limited number of arguments. */
const BYTES_PER_CALL = 8192
const encoder = new TextEncoder()
/** As in Node, a byte order mark stays in the string. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

export function useQuickTexts(buffer: typeof Buffer): void {
  const slowFrom = buffer.from as (...all: unknown[]) => Buffer
  const slowToString = buffer.prototype.toString as Buffer['toString']

  function from(value: unknown, encodingOrOffset?: unknown, length?: unknown): Buffer {
    if (typeof value !== 'string') return slowFrom(value, encodingOrOffset, length)
    if (isUtf8(encodingOrOffset)) return Object.setPrototypeOf(encoder.encode(value), buffer.prototype)
    if (encodingOrOffset !== 'latin1') return slowFrom(value, encodingOrOffset)
    const bytes = buffer.allocUnsafe(value.length)
    for (let at = 0; at < value.length; at++) bytes[at] = value.charCodeAt(at)
    return bytes
  }

  function toText(this: Buffer, encoding?: BufferEncoding, start?: number, end?: number): string {
    const isWhole = start === undefined && end === undefined
    if (isWhole && isUtf8(encoding)) return decoder.decode(this)
    if (isWhole && encoding === 'latin1') return latin1Of(this)
    return slowToString.call(this, encoding, start, end)
  }

  Object.assign(buffer, { from })
  Object.assign(buffer.prototype, { toString: toText })
}

function isUtf8(encoding: unknown): boolean {
  return encoding === undefined || encoding === 'utf8'
}

/** `TextDecoder` cannot do this, because its "latin1" is Windows-1252. */
function latin1Of(bytes: Uint8Array): string {
  if (bytes.length <= BYTES_PER_CALL) return Reflect.apply(String.fromCharCode, undefined, bytes)
  const middle = bytes.length >>> 1
  return latin1Of(bytes.subarray(0, middle)) + latin1Of(bytes.subarray(middle))
}
