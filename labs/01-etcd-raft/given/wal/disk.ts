/**
 * The disk operations that a member uses, and the effect of a crash on each.
 *
 * Guarantee: nothing is durable before `sync`. After `DiskFile.sync`, the content of a file is durable. After
 * `syncDirectory`, its name is: a new name, a changed one, or a deletion. Before that, a crash may leave the old state,
 * the new one, or, inside a file, a mixture.
 *
 * The members use `systemDisk`, behind the checks of `fence.ts`. Tests give them a disk in memory that simulates failures
 * and crashes (kit/simulators/memory-disk.ts).
 */
import { existsSync, fdatasync, fdatasyncSync, writeSync } from 'node:fs'
import { type FileHandle, mkdir, open, readdir, readFile, rm, stat, statfs } from 'node:fs/promises'
import { constants } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { rename, syncDirectory } from '#kit/system/files.mjs'

export interface Disk {
  /** Long work on such a disk does not yield: when it does would depend on the speed of the processor. */
  readonly isSimulated?: boolean
  /** Tells this process's temporary files from those of another writer: see `fence.ts`. */
  readonly writerId?: string
  /** Throws if another process has taken the directory over: see `fence.ts`. */
  readonly checkWriter?: () => void
  /** The answer is quick enough to wait for. */
  exists(path: string): boolean
  /** The names in a directory, sorted; the directory is made if there is none. */
  list(directory: string): Promise<string[]>
  read(path: string): Promise<Buffer>
  size(path: string): Promise<number>
  /** The free bytes in the file system of this directory. */
  freeBytes(directory: string): Promise<number>
  /** Creates an empty file. An existing file with this name is replaced. */
  create(path: string): Promise<DiskFile>
  open(path: string): Promise<DiskFile>
  /** Atomic: readers see either the old file or the new one. */
  rename(from: string, to: string): Promise<void>
  remove(path: string): Promise<void>
  syncDirectory(directory: string): Promise<void>
}

export interface DiskFile {
  /** Writes to the memory of the operating system. This is fast enough to wait for. */
  write(bytes: Uint8Array, position: number): void
  /** Returns fewer bytes than requested only at the end of the file. */
  read(position: number, length: number): Promise<Buffer>
  /** Shortens the file, or extends it with zeros. */
  resize(bytes: number): Promise<void>
  sync(): Promise<void>
  close(): Promise<void>
}

const datasync = promisify(fdatasync)

export const systemDisk: Disk = {
  exists: existsSync,
  async list(directory) {
    await mkdir(directory, { recursive: true, mode: 0o700 })
    return (await readdir(directory)).sort()
  },
  read: (path) => readFile(path),
  size: async (path) => (await stat(path)).size,
  async freeBytes(directory) {
    const { bavail, bsize } = await statfs(directory)
    return bavail * bsize
  },
  create: async (path) => diskFile(await open(path, 'w+', 0o600)),
  open: async (path) => diskFile(await open(path, 'r+')),
  rename,
  remove: (path) => rm(path, { force: true }),
  syncDirectory,
}

/** The approximate size of a write for a single client. */
const SMALL_BYTES = 4096
const QUICK_MS = 1
/** The factor by which the usual time shrinks after each sync that this thread did not see. */
const FORGET = 0.95

function diskFile(file: FileHandle): DiskFile {
  let unsyncedBytes = 0
  let usualSyncMs = 0
  return {
    write(bytes, position) {
      unsyncedBytes += bytes.length
      let written = 0
      while (written < bytes.length) {
        written += writeSync(file.fd, bytes, written, bytes.length - written, position + written)
      }
    },
    async read(position, length) {
      const buffer = Buffer.allocUnsafe(length)
      const { bytesRead } = await file.read(buffer, 0, length, position)
      return buffer.subarray(0, bytesRead)
    },
    resize: (bytes) => file.truncate(bytes),
    /**
     * Normally, another thread waits for the disk. So other work can continue, and more writes collect for the next
     * sync. If there is little to write and the disk is fast, this thread waits itself: switching threads would take as
     * long as the sync.
     *
     * Only this thread can see how fast the disk is. On a busy machine, an answer of another thread arrives late. So
     * after a slow sync, this thread tries again from time to time.
     */
    async sync() {
      const isQuick = unsyncedBytes <= SMALL_BYTES && usualSyncMs < QUICK_MS
      unsyncedBytes = 0
      if (!isQuick) {
        usualSyncMs *= FORGET
        return datasync(file.fd)
      }
      const startMs = performance.now()
      fdatasyncSync(file.fd)
      usualSyncMs += (performance.now() - startMs - usualSyncMs) / 8
    },
    close: () => file.close(),
  }
}

/**
 * Replaces a file atomically: `write` writes a temporary file, which is synced and renamed, and then the directory is
 * synced. If anything fails, there is either the old file or the complete new one.
 */
export async function replaceFile(disk: Disk, path: string, write: (file: DiskFile) => Promise<void>): Promise<void> {
  const temporary = temporaryPath(disk, path)
  const file = await disk.create(temporary)
  try {
    await write(file)
    await file.sync()
  } catch (error) {
    await file.close()
    await disk.remove(temporary).catch(() => {})
    throw error
  }
  await file.close()
  await disk.rename(temporary, path)
  await disk.syncDirectory(dirname(path))
}

/**
 * Replaces the last file of a log with a copy of its valid bytes. An earlier writer may still have the old file open, but
 * what it writes there no longer counts. A member must also start on a full disk, so there the old file stays.
 */
export async function replaceWithCopy(disk: Disk, path: string, validBytes: Uint8Array): Promise<void> {
  try {
    await replaceFile(disk, path, async (file) => file.write(validBytes, 0))
  } catch (error) {
    if (!isDiskFull(error)) throw error
  }
}

/** Where a file is written until it is complete. */
export function temporaryPath({ writerId }: Disk, path: string): string {
  return writerId ? `${path}.${writerId}.tmp` : `${path}.tmp`
}

/** For a start: deletes the temporary files of earlier writers, and returns the names that remain. */
export async function listWithoutTemporary(disk: Disk, directory: string): Promise<string[]> {
  for (const name of await disk.list(directory)) if (name.endsWith('.tmp')) await disk.remove(join(directory, name))
  // An earlier writer may have renamed one of them just before its deletion.
  return disk.list(directory)
}

/** Whether the error means that the disk or the user's quota is full. That is temporary; other disk errors are not. */
export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const { code, errno } = error as NodeJS.ErrnoException
  // Node has no name for an exceeded quota, so only the number tells it.
  return code === 'ENOSPC' || errno === -constants.errno.EDQUOT
}
