/**
 * The write-ahead log on a disk: opens it, appends records, syncs them, starts new segments and deletes old ones.
 *
 * Guarantee: when `append` resolves, the record is on disk, and `openWal` will return it. If `append` rejects because
 * the disk is full, the log is unchanged, and the caller may try again. Everything that arrives during a sync is part
 * of the next one (group commit), because the loop handles one `Ready` at a time.
 * Source: etcd `server/storage/wal/wal.go`, `repair.go`.
 */
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { encodeRecord } from '#etcd/wal/record.ts'
import type { WalRecord } from '#etcd/wal/replay.ts'
import { obsoleteSegments } from '#etcd/wal/replay-after.ts'
import type { HardState } from '../raft/messages.ts'
import { encodeWalRecord, type SegmentHeader } from '../transport/wire.ts'
import { type Disk, isDiskFull, listWithoutTemporary, replaceFile, replaceWithCopy, systemDisk } from './disk.ts'
import { openReserve, PresizedFile, type Reserve } from './reserve.ts'
import { readSegments, SEGMENT_NAME, type SegmentReading, segmentName, WalDamage } from './segment.ts'

export interface WalOptions {
  readonly disk?: Disk
  /** The maximum size of a segment. A record that does not fit begins a new one. */
  readonly segmentBytes?: number
  /** Reserved disk space; see reserve.ts. */
  readonly reserveBytes?: number
  /** Whether the disk is full, and the log uses its reserve. */
  readonly onFull?: () => void
}

interface Segment {
  readonly path: string
  readonly sequence: number
  readonly firstIndex: number
  bytes: number
}

const SEGMENT_BYTES = 64 << 20
const RESERVE_BYTES = 4 << 20

/** Opens the log in a data directory, or creates it. Throws `WalDamage` with file and offset if it is damaged. */
export async function openWal(
  dataDirectory: string,
  options: WalOptions = {},
): Promise<{ wal: WalFile; records: readonly WalRecord[] }> {
  const disk = options.disk ?? systemDisk
  const directory = join(dataDirectory, 'wal')
  const names = await segmentNames(disk, directory)
  const files = await Promise.all(names.map(async (name) => ({ name, bytes: await disk.read(join(directory, name)) })))
  const readings = inDirectory(directory, () => readSegments(files))
  const last = files.at(-1)
  if (last) await replaceWithCopy(disk, join(directory, last.name), last.bytes.subarray(0, readings.at(-1)!.validBytes))
  const wal = new WalFile(disk, directory, options)
  await wal.begin(readings)
  return { wal, records: readings.flatMap(({ records }) => records) }
}

async function segmentNames(disk: Disk, directory: string): Promise<string[]> {
  const names = await listWithoutTemporary(disk, directory)
  const logs = names.filter((name) => name.endsWith('.wal'))
  const strange = logs.find((name) => !SEGMENT_NAME.test(name))
  if (strange === undefined) return logs
  throw new WalDamage(
    `${join(directory, strange)} is not a file of this version's log: was it written by an older one? ` +
      `Delete ${directory} to begin with nothing, or go back to the version that wrote it.`,
  )
}

function inDirectory<Result>(directory: string, read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (error instanceof WalDamage) error.message = join(directory, error.message)
    throw error
  }
}

export class WalFile {
  readonly #disk: Disk
  readonly #directory: string
  readonly #options: WalOptions & { segmentBytes: number; reserveBytes: number }
  #segments: Segment[] = []
  /** The position in the last segment. */
  #file!: PresizedFile
  #checksum = 0
  #lastIndex = 0
  #reserve!: Reserve
  #written: HardState | undefined
  #latest: HardState | undefined
  /**
   * The error of the disk, except that it was full. After such an error, the content of the disk is unknown: the
   * operating system may forget a page that it could not write, and report the next sync as successful. So nothing is
   * written any more.
   */
  #failure: unknown
  /** Appends, one after the other. */
  #turn: Promise<unknown> = Promise.resolve()

  constructor(disk: Disk, directory: string, options: WalOptions) {
    this.#disk = disk
    this.#directory = directory
    this.#options = { segmentBytes: SEGMENT_BYTES, reserveBytes: RESERVE_BYTES, ...options }
  }

  /** The size of all segments in bytes. */
  get size(): number {
    return this.#segments.reduce((sum, { bytes }) => sum + bytes, 0)
  }

  /** Continues at the end of the last segment. If the disk had no room for its copy, it may have a torn tail. */
  async begin(readings: readonly SegmentReading[]): Promise<void> {
    this.#reserve = await openReserve(this.#disk, this.#directory, this.#options.reserveBytes)
    this.#segments = readings.map(({ header, validBytes }) => this.#segment(header, validBytes))
    for (const { records } of readings) for (const record of records) this.#note(record)
    this.#written = this.#latest
    const last = readings.at(-1)
    if (!last) return this.#addSegment(1)
    this.#checksum = last.checksum
    this.#file = await this.#openFile(this.#present)
    await this.#cutTail()
    await this.#disk.syncDirectory(this.#directory)
  }

  append(record: WalRecord): Promise<void> {
    const appended = this.#turn.then(() => this.#append(record))
    this.#turn = appended.catch((error) => {
      if (!isDiskFull(error)) this.#failure ??= error
    })
    return appended
  }

  /** Deletes the segments that are not needed if the snapshot with this index is the oldest one. */
  async release(snapshotIndex: number): Promise<void> {
    for (const segment of obsoleteSegments(this.#segments, snapshotIndex)) {
      await this.#disk.remove(segment.path)
      // One after the other, oldest first, so that a crash cannot leave a gap.
      await this.#disk.syncDirectory(this.#directory)
      this.#segments = this.#segments.filter((other) => other !== segment)
    }
  }

  /** Restores the reserve after the disk was full. Resolves with whether the disk has more free space than that. */
  restoreReserve(): Promise<boolean> {
    return this.#reserve.restore()
  }

  async close(): Promise<void> {
    await this.#turn
    await this.#file.closeAt(this.#present.bytes)
  }

  get #present(): Segment {
    return this.#segments.at(-1)!
  }

  async #append(record: WalRecord): Promise<void> {
    if (this.#failure) throw this.#failure
    const { hardState = this.#latest, entries, snapshot } = record
    // A commit index alone need not be written immediately, because the member can learn it again. It is written with
    // the next record.
    const isPromise = hardState?.term !== this.#written?.term || hardState?.votedFor !== this.#written?.votedFor
    if (entries.length > 0 || isPromise || snapshot) {
      const changed = hardState === this.#written ? undefined : hardState
      const content = encodeWalRecord({ hardState: changed, entries, snapshot })
      await this.#write(encodeRecord(content), entries[0]?.index)
      this.#written = hardState
    }
    this.#note(record)
  }

  #note({ hardState, entries, snapshot }: WalRecord): void {
    this.#latest = hardState ?? this.#latest
    this.#lastIndex = entries.at(-1)?.index ?? Math.max(this.#lastIndex, snapshot?.index ?? 0)
  }

  async #write(bytes: Uint8Array, firstIndex: number | undefined): Promise<void> {
    try {
      await this.#cutIfLong(bytes.length, firstIndex)
      await this.#file.writeAndSync(bytes, this.#present.bytes)
    } catch (error) {
      if (!isDiskFull(error)) throw error
      await this.#cutTail()
      this.#options.onFull?.()
      if (!(await this.#reserve.use())) throw error
      await this.#file.writeAndSync(bytes, this.#present.bytes).catch(async (again) => {
        await this.#cutTail()
        throw again
      })
    }
    this.#present.bytes += bytes.length
    this.#checksum = crc32(bytes, this.#checksum)
  }

  /** Shortens the file to its last complete record. */
  #cutTail(): Promise<void> {
    return this.#file.cutAt(this.#present.bytes)
  }

  /** The old file is complete before the new one is created. */
  async #cutIfLong(moreBytes: number, firstIndex: number | undefined): Promise<void> {
    if (this.#present.bytes + moreBytes <= this.#options.segmentBytes) return
    await this.#cutTail()
    const old = this.#file
    await this.#addSegment(firstIndex ?? this.#lastIndex + 1)
    await old.close()
  }

  /**
   * A new file gets its name when its first records are written: the header, and the hard state, so that older files
   * can be deleted.
   */
  async #addSegment(firstIndex: number): Promise<void> {
    const sequence = (this.#segments.at(-1)?.sequence ?? -1) + 1
    const header = { sequence, firstIndex, previousChecksum: this.#checksum }
    const hardState = this.#latest ? { hardState: this.#latest } : {}
    const bytes = encodeRecord(encodeWalRecord({ segment: header, ...hardState, entries: [] }))
    const segment = this.#segment(header, bytes.length)
    try {
      await replaceFile(this.#disk, segment.path, async (file) => file.write(bytes, 0))
      this.#file = await this.#openFile(segment)
    } catch (error) {
      // The old segment is continued, so the new one must not exist.
      await this.#disk.remove(segment.path)
      await this.#disk.syncDirectory(this.#directory)
      throw error
    }
    this.#segments.push(segment)
    this.#checksum = crc32(bytes)
    this.#written = this.#latest
  }

  #openFile({ path, bytes }: Segment): Promise<PresizedFile> {
    return PresizedFile.open(this.#disk, path, bytes, this.#options.segmentBytes)
  }

  #segment(header: SegmentHeader, bytes: number): Segment {
    const { sequence, firstIndex } = header
    return { path: join(this.#directory, segmentName(header)), sequence, firstIndex, bytes }
  }
}
