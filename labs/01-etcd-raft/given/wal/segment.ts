/**
 * The segments of the write-ahead log: files that contain records, and together are one log.
 *
 * A file cannot be shortened at its beginning. So the log consists of segments, and old ones can be deleted when a
 * snapshot covers them. The name and the first record of a segment contain its number. The first record also contains
 * the checksum of the whole segment before it, so a missing, truncated or replaced segment is noticed.
 *
 * Guarantee: `readSegments` returns everything that was appended, without gaps. Only the end of the last segment may be
 * incomplete.
 * Source: etcd `server/storage/wal` (segment names; the first record has the checksum so far).
 */
import { crc32 } from 'node:zlib'
import { HEADER_BYTES, isBlank, isFollowedByRecord, readRecords } from '#etcd/wal/record.ts'
import type { WalRecord } from '#etcd/wal/replay.ts'
import { decodeWalRecord, type SegmentHeader } from '../transport/wire.ts'
import { hasBlankSector } from './sectors.ts'

export interface SegmentFile {
  readonly name: string
  readonly bytes: Buffer
}

export interface SegmentReading {
  readonly header: SegmentHeader
  readonly records: readonly WalRecord[]
  /** The position of the next record. */
  readonly validBytes: number
  /** The checksum of these bytes. */
  readonly checksum: number
}

/** Thrown if the log is damaged. The message is for the operator. */
export class WalDamage extends Error {
  override readonly name = 'WalDamage'
}

/** Sixteen hexadecimal digits each, so the names sort in the order of the numbers. */
export function segmentName({ sequence, firstIndex }: Pick<SegmentHeader, 'sequence' | 'firstIndex'>): string {
  return `${hex16(sequence)}-${hex16(firstIndex)}.wal`
}

export function hex16(number: number): string {
  return number.toString(16).padStart(16, '0')
}

export const SEGMENT_NAME = /^[0-9a-f]{16}-[0-9a-f]{16}\.wal$/

/** Reads all segments, given in the order of their names. Throws `WalDamage`. */
export function readSegments(files: readonly SegmentFile[]): SegmentReading[] {
  const readings: SegmentReading[] = []
  for (const [place, file] of files.entries()) {
    const before = readings.at(-1)
    const reading = readSegment(file, place === files.length - 1)
    if (before) checkFollows(file, reading.header, before, files[place - 1]!)
    readings.push(reading)
  }
  return readings
}

function readSegment({ name, bytes }: SegmentFile, isLast: boolean): SegmentReading {
  const whole = readRecords(bytes)
  // An interrupted write may look like damage, but only at the end of the log.
  const isTorn = !whole.ok && isLast && !isFollowedByRecord(bytes, whole.offset)
  const reading = isTorn ? readRecords(bytes.subarray(0, whole.offset)) : whole
  if (!reading.ok) throw damage(name, reading.offset, reading.reason)
  // The next write overwrites whatever was not read, so a confirmed record must not be among it.
  if (!isUnfinished(bytes, reading.validBytes)) {
    throw damage(name, reading.validBytes, 'a record that was written completely does not match its checksum')
  }
  const [first, ...records] = reading.payloads.map(decodeWalRecord)
  const header = first?.segment
  if (!header || segmentName(header) !== name) {
    throw damage(name, 0, 'the first record does not give its position in the log')
  }
  const rest = first.hardState || first.snapshot ? [{ ...first, entries: [] }, ...records] : records
  const checksum = crc32(bytes.subarray(0, reading.validBytes))
  return { header, records: rest, validBytes: reading.validBytes, checksum }
}

/** Whether a part of the record at `offset` has never reached the disk: the file ends too early, or has zeros there. */
function isUnfinished(bytes: Buffer, offset: number): boolean {
  const start = offset + HEADER_BYTES
  if (start > bytes.length) return true
  const isHeaderRight = crc32(bytes.subarray(offset, offset + 8)) === bytes.readUInt32LE(offset + 8)
  if (!isHeaderRight) return hasBlankSector(bytes, offset, start) || isBlank(bytes, start)
  const end = start + bytes.readUInt32LE(offset)
  return end > bytes.length || hasBlankSector(bytes, start, end)
}

function checkFollows(file: SegmentFile, header: SegmentHeader, before: SegmentReading, beforeFile: SegmentFile): void {
  const expected = before.header.sequence + 1
  if (header.sequence !== expected) {
    throw damage(file.name, 0, `the file before it, whose name begins with ${hex16(expected)}, is missing`)
  }
  if (header.previousChecksum !== before.checksum) {
    const problem = `what it holds is not what ${file.name} was written after; a part may be missing at its end`
    throw damage(beforeFile.name, before.validBytes, problem)
  }
}

function damage(name: string, offset: number, reason: string): WalDamage {
  return new WalDamage(
    `${name} is damaged at byte ${offset}: ${reason}. ` +
      'The member does not start, because it would lack entries that it has acknowledged. ' +
      'Remove this member from the cluster, delete its data directory and add it again, or restore the directory from a copy.',
  )
}
