/**
 * The records of the write-ahead log, with checksums that show whether a record is complete.
 *
 *     length (4 bytes) | checksum of the payload (4) | checksum of these first 8 bytes (4) | payload
 *
 * Guarantee: `readRecords` returns exactly what was written. A write that was interrupted by a crash can only be at the
 * end. It is dropped, because nobody was told about it. Damage anywhere else means that confirmed data is lost. It is
 * reported, never skipped.
 * Source: etcd 3.5 `server/wal/decoder.go`.
 */
import { crc32 } from 'node:zlib'
import { hasBlankSector } from '#etcd/given/wal/sectors.ts'

export const HEADER_BYTES = 12

export type WalReading =
  /** `validBytes`: the offset for the next record. It is less than the file's length if an unfinished record follows. */
  | { readonly ok: true; readonly payloads: readonly Uint8Array[]; readonly validBytes: number }
  | { readonly ok: false; readonly offset: number; readonly reason: string }

/**
 * One record: the header as shown at the head of this file, then the payload. All numbers are unsigned and
 * little-endian. The checksums are those of `crc32` from `node:zlib`.
 *
 * @lab 1.4 Write a record with its checksums
 */
export function encodeRecord(payload: Uint8Array): Uint8Array {
  const record = Buffer.alloc(HEADER_BYTES + payload.length)
  record.writeUInt32LE(payload.length, 0)
  record.writeUInt32LE(crc32(payload), 4)
  record.writeUInt32LE(crc32(record.subarray(0, 8)), 8)
  record.set(payload, HEADER_BYTES)
  return record
}

/**
 * Reads the records of a file, up to the first one that is not as it was written. That one is either an interrupted
 * write or damage:
 *
 * - A crash interrupts only the last write. The header or the payload that was being written may then be cut off or
 *   wrong, and after that part there is nothing, or only zeros (`isBlank`). A crash changes no single bits, so a
 * payload
 *   that it has left wrong also has a sector of zeros (`hasBlankSector`). Return the records before it.
 * - Anything else is damage. Return `ok: false` with the offset of the record.
 *
 * Example: one bit changes in the length of the second of three records, which now seems to reach beyond the end of the
 * file. That is damage. So is one wrong bit in the payload of the last record, which may have been confirmed.
 *
 * @lab 1.4 Distinguish an interrupted write from damage
 */
export function readRecords(file: Uint8Array): WalReading {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.byteLength)
  const payloads: Uint8Array[] = []
  let offset = 0
  while (offset + HEADER_BYTES <= bytes.length) {
    // The header comes first: a damaged length would look like a file that ends too early.
    if (crc32(bytes.subarray(offset, offset + 8)) !== bytes.readUInt32LE(offset + 8)) {
      if (isBlank(bytes, offset + HEADER_BYTES)) break
      return { ok: false, offset, reason: 'the header of a record does not match its checksum' }
    }
    const end = offset + HEADER_BYTES + bytes.readUInt32LE(offset)
    if (end > bytes.length) break
    const payload = bytes.subarray(offset + HEADER_BYTES, end)
    if (crc32(payload) !== bytes.readUInt32LE(offset + 4)) {
      if (isBlank(bytes, end) && hasBlankSector(bytes, offset + HEADER_BYTES, end)) break
      return { ok: false, offset, reason: 'the content of a record does not match its checksum' }
    }
    payloads.push(payload)
    offset = end
  }
  return { ok: true, payloads, validBytes: offset }
}

/** Whether there are only zeros from `offset` on. A file system may leave them after a crash. */
export function isBlank(bytes: Uint8Array, offset: number): boolean {
  for (let position = offset; position < bytes.length; position += ZEROS.length) {
    const piece = bytes.subarray(position, position + ZEROS.length)
    if (Buffer.compare(piece, ZEROS.subarray(0, piece.length)) !== 0) return false
  }
  return true
}

const ZEROS = Buffer.alloc(64 * 1024)

/**
 * Whether a complete record begins after `offset`. The parts of an interrupted write may reach the disk in any order,
 * the end before the beginning. That looks like damage. But no complete record follows, because nothing is written
 * before the last write is synced. Given code asks this after `readRecords` has reported damage.
 */
export function isFollowedByRecord(bytes: Buffer, offset: number): boolean {
  for (let position = offset + 1; position + HEADER_BYTES <= bytes.length; position++) {
    if (isBlank(bytes, position)) return false
    if (crc32(bytes.subarray(position, position + 8)) !== bytes.readUInt32LE(position + 8)) continue
    const payload = bytes.subarray(position + HEADER_BYTES, position + HEADER_BYTES + bytes.readUInt32LE(position))
    if (payload.length === bytes.readUInt32LE(position) && crc32(payload) === bytes.readUInt32LE(position + 4))
      return true
  }
  return false
}
