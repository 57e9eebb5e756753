/**
 * Fencing: a data directory has one writer, which is the process that has taken it over last.
 *
 * No lock can promise that. A process may stand still for so long that it is taken for dead, and then wake in the middle
 * of a write. So a writer marks the directory with an empty file, and removes the marks of all earlier writers. Whoever
 * finds that its mark is gone stops.
 *
 * Guarantee: the new writer finds all that an earlier one has acknowledged, and the earlier one cannot change it.
 *
 * - A sync ends with a check. If the mark is still there, the next writer has not read the data yet.
 * - A linearizable read ends with a check, too, so the earlier writer does not answer with outdated values.
 * - The new writer continues in a copy of the log's last file, which open files cannot reach: see `replaceWithCopy`.
 * - Temporary files have their writer's id in their names. The new writer deletes them, so a late rename fails.
 *
 * A writer that stands still between its check and a deletion, or the renaming of a damaged snapshot, still does that
 * when it wakes. The same goes for a write if the disk had no room for the copy.
 */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { type Disk, type DiskFile, isDiskFull, listWithoutTemporary, systemDisk } from './disk.ts'
import { RESERVE } from './reserve.ts'

const MARK = 'writer-'

export function isWriterMark(name: string): boolean {
  return name.startsWith(MARK)
}

/**
 * Call this before anything is read. Returns the disk to use for all files in and below the directory.
 *
 * @param onLost is called when a check fails, before the operation throws. It should end the process, so that no code
 * can catch the error and answer a client all the same.
 */
export async function takeOver(directory: string, onLost: (error: Error) => void, disk = systemDisk): Promise<Disk> {
  const writerId = randomUUID()
  const mark = join(directory, MARK + writerId)
  const fenced = withChecks({ ...disk, writerId }, () => {
    if (disk.exists(mark)) return
    const error = new Error(`another process has taken over ${directory}, or that directory was moved or deleted`)
    onLost(error)
    throw error
  })

  // This creates the directory.
  await disk.list(directory)
  // First our mark, then the list: of two processes that start at once, at least one sees the other.
  await createMark(disk, directory, mark)
  for (const name of await disk.list(directory)) {
    if (isWriterMark(name) && name !== MARK + writerId) await fenced.remove(join(directory, name))
  }
  await listWithoutTemporary(fenced, directory)
  return fenced
}

/**
 * Even an empty file needs space on some file systems, and counts towards a quota. A member must start all the same, so it
 * then renames the mark of an earlier writer, or frees the space of the log's reserve.
 */
async function createMark(disk: Disk, directory: string, mark: string): Promise<void> {
  try {
    await (await disk.create(mark)).close()
  } catch (error) {
    if (!isDiskFull(error)) throw error
    const earlier = (await disk.list(directory)).find(isWriterMark)
    if (earlier) return disk.rename(join(directory, earlier), mark)
    await disk.remove(join(directory, 'wal', RESERVE))
    await (await disk.create(mark)).close()
  }
}

/** Checks before each change, and after each sync. So a file that was opened after a takeover is never changed. */
function withChecks(disk: Disk, check: () => void): Disk {
  return {
    ...disk,
    checkWriter: check,
    create: async (path) => fileWithChecks(await disk.create(path), check),
    open: async (path) => fileWithChecks(await disk.open(path), check),
    async rename(from, to) {
      check()
      await disk.rename(from, to)
    },
    async remove(path) {
      check()
      await disk.remove(path)
    },
    async syncDirectory(directory) {
      await disk.syncDirectory(directory)
      check()
    },
  }
}

function fileWithChecks(file: DiskFile, check: () => void): DiskFile {
  return {
    ...file,
    write(bytes, position) {
      check()
      file.write(bytes, position)
    },
    async resize(bytes) {
      check()
      await file.resize(bytes)
    },
    async sync() {
      await file.sync()
      check()
    },
  }
}
