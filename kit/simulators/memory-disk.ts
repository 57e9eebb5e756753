/**
 * A disk in memory with a capacity, errors and crashes, as a test sets them.
 *
 * It keeps two states: the written one and the synced one. A crash makes a new disk from the synced state and a random part of the rest:
 * single sectors of unsynced writes, and files that were created, renamed or removed in an unsynced directory.
 */
import { dirname } from 'node:path'
import type { Disk, DiskFile } from '#etcd/given/wal/disk.ts'
import { SECTOR_BYTES } from '#etcd/given/wal/sectors.ts'
import type { Random } from './random.ts'

interface Content {
  bytes: Buffer
  synced: Buffer
}

export interface MemoryDiskOptions {
  /** For all files together; unlimited by default. Names, and zeros at the end of a file, do not count. */
  readonly capacityBytes?: number
  /** Called before every operation that changes something: throw to let it fail. */
  readonly before?: (operation: string, path: string) => void
}

export class MemoryDisk implements Disk {
  readonly isSimulated = true
  capacityBytes: number
  before: (operation: string, path: string) => void
  readonly #files = new Map<string, Content>()
  /** By directory: the names as of its last sync. */
  readonly #syncedNames = new Map<string, Map<string, Content>>()

  constructor({ capacityBytes = Number.POSITIVE_INFINITY, before = () => {} }: MemoryDiskOptions = {}) {
    this.capacityBytes = capacityBytes
    this.before = before
  }

  exists(path: string): boolean {
    return this.#files.has(path)
  }

  async list(directory: string): Promise<string[]> {
    const names = [...this.#files.keys()].filter((path) => dirname(path) === directory)
    return names.map((path) => path.slice(directory.length + 1)).sort()
  }

  async read(path: string): Promise<Buffer> {
    return Buffer.from(this.#at(path).bytes)
  }

  async size(path: string): Promise<number> {
    return this.#at(path).bytes.length
  }

  async freeBytes(): Promise<number> {
    return this.capacityBytes - this.#usedBytes()
  }

  async create(path: string): Promise<DiskFile> {
    this.before('create', path)
    const content = { bytes: Buffer.alloc(0), synced: Buffer.alloc(0) }
    this.#files.set(path, content)
    return this.#file(path, content)
  }

  async open(path: string): Promise<DiskFile> {
    return this.#file(path, this.#at(path))
  }

  async rename(from: string, to: string): Promise<void> {
    this.before('rename', to)
    this.#files.set(to, this.#at(from))
    this.#files.delete(from)
  }

  async remove(path: string): Promise<void> {
    this.before('remove', path)
    this.#files.delete(path)
  }

  async syncDirectory(directory: string): Promise<void> {
    this.before('sync directory', directory)
    this.#syncedNames.set(directory, this.#namesIn(directory))
  }

  /** Sets a file's content, and syncs it. */
  put(path: string, bytes: Uint8Array): void {
    this.#files.set(path, { bytes: copyOf(bytes), synced: copyOf(bytes) })
    this.#syncedNames.set(dirname(path), this.#namesIn(dirname(path)))
  }

  /** The disk as it may be found after the power has failed now. */
  crash(random: Random): MemoryDisk {
    const found = new MemoryDisk()
    const directories = new Set(
      [...this.#files.keys()].map((path) => dirname(path)).concat(...this.#syncedNames.keys()),
    )
    for (const directory of directories) {
      const synced = this.#syncedNames.get(directory) ?? new Map()
      const names = random.chance(0.5) ? synced : this.#namesIn(directory)
      for (const [path, content] of names) found.put(path, survivor(content, random))
    }
    return found
  }

  #namesIn(directory: string): Map<string, Content> {
    return new Map([...this.#files].filter(([path]) => dirname(path) === directory))
  }

  #at(path: string): Content {
    const content = this.#files.get(path)
    if (!content) throw diskError('ENOENT', 'open', path)
    return content
  }

  #file(path: string, content: Content): DiskFile {
    return {
      write: (bytes, position) => {
        this.before('write', path)
        const taken = this.#partThatFits(content, bytes, position)
        const end = position + taken.length
        if (end > content.bytes.length) content.bytes = extended(content.bytes, end)
        content.bytes.set(taken, position)
        if (taken.length < bytes.length) throw diskError('ENOSPC', 'write', path)
      },
      read: async (position, length) => Buffer.from(content.bytes.subarray(position, position + length)),
      resize: async (bytes) => {
        this.before('resize', path)
        const resized = Buffer.alloc(bytes)
        content.bytes.copy(resized)
        content.bytes = resized
      },
      sync: async () => {
        this.before('sync', path)
        const { bytes, synced } = content
        content.synced = synced.length > bytes.length ? Buffer.alloc(bytes.length) : extended(synced, bytes.length)
        content.synced.set(bytes)
      },
      close: async () => {},
    }
  }

  /** A full disk writes the part that fits, as real ones do. */
  #partThatFits(content: Content, bytes: Uint8Array, position: number): Uint8Array {
    if (this.capacityBytes === Number.POSITIVE_INFINITY) return bytes
    const room = this.capacityBytes - this.#usedBytes()
    const grown = Math.max(0, position + bytes.length - usedBytes(content.bytes))
    return grown <= room ? bytes : bytes.subarray(0, Math.max(0, bytes.length - (grown - room)))
  }

  #usedBytes(): number {
    return [...this.#files.values()].reduce((sum, { bytes }) => sum + usedBytes(bytes), 0)
  }
}

/** With memory of its own, which `extended` relies on. `Buffer.from` may share it with other buffers. */
function copyOf(bytes: Uint8Array, room = bytes.length): Buffer {
  const copy = Buffer.alloc(room)
  copy.set(bytes)
  return copy
}

/** Adds zeros. It reserves as much again, so that a file that grows is not copied at each write. */
function extended(bytes: Buffer, length: number): Buffer {
  const { buffer } = length <= bytes.buffer.byteLength ? bytes : copyOf(bytes, 2 * length)
  return Buffer.from(buffer, 0, length)
}

/** Zeros at the end of a file are stored as a hole. */
function usedBytes(bytes: Buffer): number {
  let used = bytes.length
  while (used > 0 && bytes[used - 1] === 0) used--
  return used
}

function survivor({ bytes, synced }: Content, random: Random): Buffer {
  const whole = Buffer.from(random.chance(0.5) ? bytes : synced)
  for (let start = 0; start < whole.length; start += SECTOR_BYTES) {
    const end = Math.min(start + SECTOR_BYTES, whole.length)
    const source = random.chance(0.5) ? bytes : synced
    whole.fill(0, start, end)
    whole.set(source.subarray(start, end), start)
  }
  return whole
}

/** As the system's: with the name of the call that failed. */
export function diskError(code: 'ENOSPC' | 'EIO' | 'ENOENT', syscall: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${syscall} '${path}'`), { code, syscall })
}
