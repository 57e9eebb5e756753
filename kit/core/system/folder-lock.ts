/**
 * Lets only one process at a time work in a folder.
 *
 * A process first leaves a file with its id, and then looks for those of others. So of two processes, at least one sees
 * the other. This needs no hard links, which a USB stick may lack. The file of a process that was killed is removed.
 *
 * A container or another machine may share the folder, and nobody here can see its processes. So a holder refreshes its
 * file, and a lock from elsewhere is removed only after it has stayed the same for a minute.
 */
import { readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { LOCK_FILE, type LockHolder, lockFileOf, ownLockText, readLock, readLockFile } from './lock-file.ts'

export const REFRESH_MS = 2_000
export const WATCH_MS = 60_000
const LOOK_EVERY_MS = 250

type LockingProcess = Pick<LockHolder, 'pid' | 'elsewhere'>

export interface Lock {
  release(): void
  /** For a process whose successor is going to remove this lock. */
  stopRefreshing(): void
}

export interface LockOptions {
  /** What others can read about this holder. */
  readonly note?: string
  /** Whether another process's lock does not count, and is removed. */
  readonly isVoid?: (holder: LockHolder) => boolean
  /** The lock has been removed, most likely by somebody who took this paused process for dead. */
  readonly onLost?: () => void
}

/** The folder must exist. If two processes try at the same moment, both may fail. */
export async function tryToLock(folder: string, options: LockOptions = {}): Promise<Lock | { holder: LockHolder }> {
  const { note, isVoid, onLost } = options
  for (const holder of lockHolders(folder).filter((each) => each.elsewhere !== undefined && !isVoid?.(each))) {
    const outcome = await watchLock(folder, holder)
    if (outcome === 'refreshed') return { holder }
    if (outcome === 'abandoned') rmSync(lockFileOf(folder, holder.pid), { force: true })
  }

  // A process elsewhere may have our id, and then its file has the name of ours.
  const namesake = lockHolders(folder).find((each) => each.pid === process.pid && !isVoid?.(each))
  if (namesake) return { holder: namesake }
  const lock = holdLock(lockFileOf(folder, process.pid), ownLockText(note), onLost)
  for (const pid of lockingPids(folder).filter((each) => each !== process.pid)) {
    const holder = readLock(folder, pid)
    if (holder === 'free') continue
    if (holder === 'stale' || isVoid?.(holder)) {
      rmSync(lockFileOf(folder, pid), { force: true })
      continue
    }
    lock.release()
    return { holder }
  }
  return lock
}

/** The other processes that hold the lock, or are just trying to get it. This changes nothing in the folder. */
export function lockHolders(folder: string): LockHolder[] {
  return lockingPids(folder)
    .map((pid) => readLock(folder, pid))
    .filter((holder) => typeof holder !== 'string')
    .filter(({ pid, elsewhere }) => pid !== process.pid || elsewhere !== undefined)
}

/**
 * Finds out whether a holder elsewhere is alive, and tells the user why that takes time. It compares no clocks, because
 * those of two machines may differ.
 */
export async function watchLock(
  folder: string,
  holder: LockingProcess,
): Promise<'refreshed' | 'released' | 'abandoned'> {
  const path = lockFileOf(folder, holder.pid)
  const first = lastRefresh(path)
  console.error(
    `${folder} is locked by ${describeProcess(holder)}, which cannot be seen from here. ` +
      'Waiting up to a minute for a sign that it still runs …',
  )
  for (let waitedMs = 0; waitedMs < WATCH_MS; waitedMs += LOOK_EVERY_MS) {
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS))
    const latest = lastRefresh(path)
    if (latest === undefined) return 'released'
    if (latest !== first) return 'refreshed'
  }
  return 'abandoned'
}

export function describeProcess({ pid, elsewhere }: LockingProcess): string {
  return elsewhere === undefined ? `process ${pid}` : `process ${pid} in the container or on the machine "${elsewhere}"`
}

function holdLock(path: string, text: string, onLost: LockOptions['onLost']): Lock {
  writeFileSync(path, text)
  const timer = setInterval(refresh, REFRESH_MS).unref()
  const stopRefreshing = () => clearInterval(timer)

  /** Only a missing or replaced file is a loss. After any other error, the next refresh may succeed. */
  function isLost(): boolean {
    try {
      return readLockFile(path).text !== text
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ENOENT'
    }
  }

  function refresh(): void {
    if (isLost()) {
      stopRefreshing()
      onLost?.()
      return
    }
    try {
      utimesSync(path, new Date(), new Date())
    } catch {
      // The next refresh finds out whether the file is gone.
    }
  }

  return {
    stopRefreshing,
    release() {
      stopRefreshing()
      if (!isLost()) rmSync(path, { force: true })
    },
  }
}

function lastRefresh(path: string): number | undefined {
  try {
    return readLockFile(path).refreshedMs
  } catch {
    return undefined
  }
}

function lockingPids(folder: string): number[] {
  return readdirSync(folder)
    .map((name) => Number(LOCK_FILE.exec(name)?.[1]))
    .filter((pid) => pid > 0)
}
