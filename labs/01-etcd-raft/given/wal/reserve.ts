/**
 * Reserves disk space: a file without useful content, which is deleted when the disk is full.
 *
 * A member whose disk is full must still write a little: the data that it is about to acknowledge, and the alarm that
 * the disk is full. So it keeps a file that only uses space, and deletes it first.
 */
import { join } from 'node:path'
import { type Disk, type DiskFile, isDiskFull, replaceFile } from './disk.ts'

export type Reserve = Awaited<ReturnType<typeof openReserve>>

/** The name of the file. */
export const RESERVE = 'reserve'

/** If the disk is full now, there is no reserve. It is created at a later start. */
export async function openReserve(disk: Disk, directory: string, bytes: number) {
  const path = join(directory, RESERVE)
  let isThere = bytes > 0 && (await make(disk, path, bytes))
  return {
    /** Deletes the file. False if it was deleted already. */
    async use(): Promise<boolean> {
      if (!isThere) return false
      isThere = false
      await disk.remove(path)
      await disk.syncDirectory(directory)
      return true
    },
    /** Creates the file again, if it was deleted. Resolves with whether there is space for it, and for as much again. */
    async restore(): Promise<boolean> {
      isThere ||= bytes === 0 || (await make(disk, path, bytes))
      return isThere && (await disk.freeBytes(directory)) >= bytes
    },
  }
}

async function make(disk: Disk, path: string, bytes: number): Promise<boolean> {
  const size = await disk.size(path).catch(() => 0)
  if (size === bytes) return true
  try {
    // Not zeros, because some file systems do not use space for zeros.
    await replaceFile(disk, path, async (file) => file.write(Buffer.alloc(bytes, 'reserve '), 0))
    return true
  } catch (error) {
    if (!isDiskFull(error)) throw error
    return false
  }
}

const LENGTH_STEP = 4 << 20

/**
 * A file to which data is appended. Its length is increased in large steps, in advance: a sync is a third faster if the
 * length has not changed.
 *
 * After the written data there are zeros, until `cutAt` removes them.
 */
export class PresizedFile {
  readonly #file: DiskFile
  readonly #maxBytes: number
  /** The current length of the file, with the zeros at its end. */
  #reach: number

  private constructor(file: DiskFile, bytes: number, maxBytes: number) {
    this.#file = file
    this.#reach = bytes
    this.#maxBytes = maxBytes
  }

  /** @param maxBytes the maximum length to set in advance. */
  static async open(disk: Disk, path: string, bytes: number, maxBytes: number): Promise<PresizedFile> {
    return new PresizedFile(await disk.open(path), bytes, maxBytes)
  }

  /** Resolves when the bytes are on disk. If it rejects, some of them may be on disk, and `cutAt` removes them. */
  async writeAndSync(bytes: Uint8Array, place: number): Promise<void> {
    const end = place + bytes.length
    if (end > this.#reach) await this.#resize(Math.max(end, Math.min(end + LENGTH_STEP, this.#maxBytes)))
    this.#file.write(bytes, place)
    await this.#file.sync()
  }

  /** Removes everything after this position. Half a record would look like damage when other records follow. */
  async cutAt(bytes: number): Promise<void> {
    await this.#resize(bytes)
    await this.#file.sync()
  }

  async close(): Promise<void> {
    await this.#file.close()
  }

  async closeAt(bytes: number): Promise<void> {
    await this.#file.resize(bytes).finally(() => this.#file.close())
  }

  async #resize(bytes: number): Promise<void> {
    await this.#file.resize(bytes)
    this.#reach = bytes
  }
}
