/** A process that works on a disk, and that a test can stop before and after each operation, as SIGSTOP would. */
import type { Disk, DiskFile } from '#etcd/given/wal/disk.ts'

export interface StoppableWriter {
  /**
   * Lets it run until it stands at the point with this number, counted from 1, or until it ends. Resolves with the names
   * of all points so far, such as "before rename".
   */
  run(untilPoint?: number): Promise<readonly string[]>
}

/** It may end because it has lost its data to another writer. Any other error makes `run` reject. */
export function startWriter(disk: Disk, life: (disk: Disk) => Promise<void>): StoppableWriter {
  const points: string[] = []
  let stopAt = 0
  let onStop = () => {}
  let wake = () => {}
  let ended: Promise<void> | undefined

  async function pass(point: string): Promise<void> {
    if (points.push(point) !== stopAt) return
    onStop()
    await new Promise<void>((resolve) => {
      wake = resolve
    })
  }

  return {
    async run(untilPoint = Number.POSITIVE_INFINITY) {
      stopAt = untilPoint
      const stopped = new Promise<void>((resolve) => {
        onStop = resolve
      })
      wake()
      ended ??= life(stoppable(disk, pass)).catch((error: NodeJS.ErrnoException) => {
        // If the new writer has deleted a file, the old one may notice that before its next check.
        if (!error.message.includes('has taken over') && error.code !== 'ENOENT') throw error
      })
      await Promise.race([stopped, ended])
      return points
    },
  }
}

/** @param pass is awaited before and after each operation */
export function stoppable(disk: Disk, pass: (point: string) => Promise<void>): Disk {
  async function around<Result>(name: string, operation: () => Result | Promise<Result>): Promise<Result> {
    await pass(`before ${name}`)
    const result = await operation()
    await pass(`after ${name}`)
    return result
  }

  /** `write` cannot wait. So its bytes are held back until the next operation, which gives the same order of effects. */
  function stoppableFile(file: DiskFile): DiskFile {
    const heldBack: Parameters<DiskFile['write']>[] = []
    async function afterWrites<Result>(name: string, operation: () => Promise<Result>): Promise<Result> {
      for (const write of heldBack.splice(0)) await around('write', () => file.write(...write))
      return around(name, operation)
    }
    return {
      write: (...write) => void heldBack.push(write),
      read: (position, length) => file.read(position, length),
      resize: (bytes) => afterWrites('resize', () => file.resize(bytes)),
      sync: () => afterWrites('sync', () => file.sync()),
      close: () => afterWrites('close', () => file.close()),
    }
  }

  return {
    isSimulated: true,
    exists: (path) => disk.exists(path),
    size: (path) => disk.size(path),
    freeBytes: (directory) => disk.freeBytes(directory),
    list: (directory) => around('list', () => disk.list(directory)),
    read: (path) => around('read', () => disk.read(path)),
    create: async (path) => stoppableFile(await around('create', () => disk.create(path))),
    open: async (path) => stoppableFile(await around('open', () => disk.open(path))),
    rename: (from, to) => around('rename', () => disk.rename(from, to)),
    remove: (path) => around('remove', () => disk.remove(path)),
    syncDirectory: (directory) => around('syncDirectory', () => disk.syncDirectory(directory)),
  }
}
