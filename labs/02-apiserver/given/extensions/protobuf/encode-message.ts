/**
 * Writes API objects as protobuf messages, byte for byte as upstream's generated code does: fields in the order of their
 * numbers, the keys of maps sorted, and an empty value for each field that is no pointer in Go.
 *
 * Source: k8s.io/api `generated.pb.go`; apimachinery `pkg/apis/meta/v1/{time,micro_time}_proto.go`,
 * `pkg/api/resource/generated.proto`, `pkg/util/intstr/generated.proto`.
 */
import { asGoWrites } from '#kit/go-json.ts'
import { type MessageField, messageNamed, unionMessage } from './messages.ts'

type Fields = Readonly<Record<string, unknown>>

const NO_FIELDS: Fields = {}

/** @param name "apps/v1.Deployment" */
export function writeMessage(writer: WireWriter, name: string, object: Fields): void {
  const { fields } = messageNamed(name)
  for (let at = fields.length - 1; at >= 0; at--) {
    const field = fields[at]!
    const value = field.name === '...' ? object : object[field.name]
    writeField(writer, field, field.name === 'fieldsV1' ? withSortedKeys(value) : value)
  }
}

/** Go clients keep managed fields as JSON text, and compare that with what they have read as JSON and written again. */
function withSortedKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  const keys = Object.keys(value).sort()
  return Object.fromEntries(keys.map((key) => [key, withSortedKeys((value as Fields)[key])]))
}

function writeField(writer: WireWriter, { number, holds, type, isOptional }: MessageField, value: unknown): void {
  const isMissing = value === undefined || value === null
  if (holds === 'one') {
    if (!isMissing || !isOptional) writeValue(writer, number, type, value ?? undefined)
  } else if (isMissing) {
    return
  } else if (holds === 'list') {
    const items = value as readonly unknown[]
    for (let at = items.length - 1; at >= 0; at--) writeValue(writer, number, type, items[at])
  } else {
    writeMap(writer, number, type, value as Fields)
  }
}

/** An entry of a map is a message of its own: 1 is the key, 2 the value. */
function writeMap(writer: WireWriter, number: number, type: string, map: Fields): void {
  for (const key of Object.keys(map).sort().reverse()) {
    const end = writer.length
    writeValue(writer, 2, type, map[key])
    writer.text(1, key)
    writer.message(number, end)
  }
}

/** Undefined is an empty value. */
function writeValue(writer: WireWriter, number: number, type: string, value: unknown): void {
  if (type === 'string') writer.text(number, String(value ?? ''))
  else if (type === 'bool') writer.int(number, value ? 1 : 0)
  else if (type === 'int') writer.int(number, Number(value ?? 0))
  else if (type === 'double') writer.double(number, Number(value ?? 0))
  else if (type === 'bytes') writer.bytes(number, Buffer.from(String(value ?? ''), 'base64'))
  else {
    const end = writer.length
    writeParts(writer, type, value)
    writer.message(number, end)
  }
}

function writeParts(writer: WireWriter, type: string, value: unknown): void {
  if (type === 'time' || type === 'microtime') writeTime(writer, String(value ?? ''), type === 'microtime')
  else if (type === 'quantity') writer.text(1, String(value ?? '0'))
  else if (type === 'int-or-string') writeIntOrString(writer, value)
  else if (type === 'raw') writeJson(writer, value)
  else if (type === 'string-list') for (const item of [...(value as string[])].reverse()) writer.text(1, item)
  else writeMessage(writer, type, value ? unionMessage(type, value) : NO_FIELDS)
}

function writeJson(writer: WireWriter, value: unknown): void {
  if (value !== undefined) writer.text(1, asGoWrites(JSON.stringify(value)))
}

function writeIntOrString(writer: WireWriter, value: unknown): void {
  const isText = typeof value === 'string'
  writer.text(3, isText ? value : '')
  writer.int(2, isText ? 0 : Number(value ?? 0))
  writer.int(1, isText ? 1 : 0)
}

/** The time that is not set is an empty message. Only MicroTime has parts of a second. */
function writeTime(writer: WireWriter, text: string, withMicroseconds: boolean): void {
  const seconds = Math.floor(Date.parse(text) / 1000)
  if (Number.isNaN(seconds)) return
  const [, microseconds = ''] = (withMicroseconds && /\.(\d{1,6})/.exec(text)) || []
  writer.int(2, Number(microseconds.padEnd(6, '0')) * 1000)
  writer.int(1, seconds)
}

/**
 * Writes the wire format of protobuf, from the end to the beginning: the length of a message stands before it, and is
 * known only when the message is complete. So the last field comes first.
 *
 * Source: protobuf.dev "Encoding"; the marshallers that gogo/protobuf generates do the same.
 */
const VARINT = 0
const FIXED64 = 1
const BYTES = 2

/** Most texts are names. It takes longer to hand a short text to native code than to copy it here. */
const SHORT = 48

export class WireWriter {
  #bytes = Buffer.allocUnsafe(64 * 1024)
  /** The position of the first byte that is written. */
  #start = this.#bytes.length

  /** In bytes. */
  get length(): number {
    return this.#bytes.length - this.#start
  }

  /** Booleans are 0 and 1. Exact up to 2^53. */
  int(number: number, value: number): void {
    this.#varint(value)
    this.#varint(number * 8 + VARINT)
  }

  double(number: number, value: number): void {
    this.#makeRoom(8)
    this.#bytes.writeDoubleLE(value, this.#start)
    this.#varint(number * 8 + FIXED64)
  }

  text(number: number, value: string): void {
    const end = this.length
    if (value.length > SHORT || !this.#shortAscii(value)) {
      this.#makeRoom(Buffer.byteLength(value))
      this.#bytes.write(value, this.#start)
    }
    this.message(number, end)
  }

  bytes(number: number, value: Uint8Array): void {
    this.append(value)
    this.header(number, value.length)
  }

  /** Makes a field of all that was written since the length was `end`. */
  message(number: number, end: number): void {
    this.header(number, this.length - end)
  }

  /** Writes the tag and the length in front of a text or a message of `length` bytes. */
  header(number: number, length: number): void {
    this.#varint(length)
    this.#varint(number * 8 + BYTES)
  }

  /** Bytes that are no field. */
  append(value: Uint8Array): void {
    this.#makeRoom(value.length)
    this.#bytes.set(value, this.#start)
  }

  /** The length so far, as four bytes. */
  frame(): void {
    const { length } = this
    this.#makeRoom(4)
    this.#bytes.writeUInt32BE(length, this.#start)
  }

  /** Of all that was written. */
  copy(): Buffer {
    return Buffer.from(this.#bytes.subarray(this.#start))
  }

  clear(): void {
    this.#start = this.#bytes.length
  }

  /** False, and nothing is written, if the text has other characters. */
  #shortAscii(value: string): boolean {
    const { length } = value
    this.#makeRoom(length)
    for (let at = 0; at < length; at++) {
      const character = value.charCodeAt(at)
      if (character > 0x7f) {
        this.#start += length
        return false
      }
      this.#bytes[this.#start + at] = character
    }
    return true
  }

  /** Seven bits a byte, the lowest first. Negative numbers of any width are sent as ten bytes of a 64-bit number. */
  #varint(value: number): void {
    let size = value < 0 ? 10 : 1
    for (let rest = value; rest > 0x7f; rest = Math.floor(rest / 0x80)) size++
    this.#makeRoom(size)
    const last = this.#start + size - 1
    let rest = value
    for (let at = this.#start; at < last; at++) {
      const lowest = rest % 0x80
      this.#bytes[at] = 0x80 | (lowest < 0 ? lowest + 0x80 : lowest)
      rest = Math.floor(rest / 0x80)
    }
    this.#bytes[last] = rest < 0 ? 1 : rest
  }

  #makeRoom(length: number): void {
    if (length > this.#start) {
      const larger = Buffer.allocUnsafe(2 * this.#bytes.length + length)
      this.#bytes.copy(larger, larger.length - this.length, this.#start)
      this.#start = larger.length - this.length
      this.#bytes = larger
    }
    this.#start -= length
  }
}
