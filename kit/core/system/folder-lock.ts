/**
 * Lets only one process at a time work in a folder.
 *
 * A process first leaves a file with its id, and then looks for those of others. So of two processes, at least one sees
 * the other. This needs no hard links, which a USB stick may lack. The file of a process that was killed is removed.
 *
 * A container or another machine may share the folder, and nobody here can see its processes. So a holder refreshes its
 * file, and a lock from elsewhere is removed only after it has been silent for a minute. Its holder may only have been
 * paused, so data that must survive this needs a fence, too: see `labs/01-etcd-raft/given/wal/fence.ts`.
 */
import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import {
  createLockFile,
  knownSilenceMs,
  LOCK_FILE,
  type LockFile,
  type LockHolder,
  lockFileOf,
  readLock,
  readLockFile,
  refreshLockFile,
} from './lock-file.ts'

export const REFRESH_MS = 2_000
export const WATCH_MS = 60_000
const LOOK_EVERY_MS = 250
const ATTEMPTS = 4
const LONGEST_PAUSE_MS = 100

type LockingProcess = Pick<LockHolder, 'pid' | 'elsewhere'>

export interface Lock {
  release(): void
  /** Does at once what a timer does regularly. So it calls `onLost` if the lock is gone. */
  refresh(): void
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
  const { isVoid } = options
  for (const holder of lockHolders(folder).filter((each) => each.elsewhere !== undefined && !isVoid?.(each))) {
    const outcome = await watchLock(folder, holder)
    if (outcome === 'refreshed') return { holder }
    if (outcome === 'abandoned') rmSync(lockFileOf(folder, holder.pid), { force: true })
  }

  // A process elsewhere may have our id, and then its file has the name of ours.
  const namesake = lockHolders(folder).find((each) => each.pid === process.pid && !isVoid?.(each))
  if (namesake) return { holder: namesake }
  const lock = holdLock(lockFileOf(folder, process.pid), options)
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

/** As `tryToLock`, but of two processes that try at the same moment, one gets the lock. It creates the folder. */
export async function lockFolder(folder: string, options: LockOptions = {}): Promise<Lock | { holder: LockHolder }> {
  for (let attempt = 1; ; attempt++) {
    // The other process may have removed the empty folder when it gave way.
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    const lock = await tryToLock(folder, options)
    if ('release' in lock || attempt === ATTEMPTS || lock.holder.elsewhere !== undefined) return lock
    await new Promise((resolve) => setTimeout(resolve, Math.random() * LONGEST_PAUSE_MS))
  }
}

/** The other processes that hold the lock, or are just trying to get it. This changes nothing in the folder. */
export function lockHolders(folder: string): LockHolder[] {
  return lockingPids(folder)
    .map((pid) => readLock(folder, pid))
    .filter((holder) => typeof holder !== 'string')
    .filter(({ pid, elsewhere }) => pid !== process.pid || elsewhere !== undefined)
}

/** Finds out whether a holder elsewhere is alive. If that takes time, it tells the user why. */
export async function watchLock(
  folder: string,
  holder: LockingProcess,
): Promise<'refreshed' | 'released' | 'abandoned'> {
  const path = lockFileOf(folder, holder.pid)
  const first = readIfPossible(path)
  if (!first) return 'released'
  const remainingMs = WATCH_MS - knownSilenceMs(first)
  if (remainingMs > 0) {
    console.error(
      `${folder} is locked by ${describeProcess(holder)}, which cannot be seen from here. ` +
        'Waiting up to a minute for a sign that it still runs …',
    )
  }
  for (let waitedMs = 0; waitedMs < remainingMs; waitedMs += LOOK_EVERY_MS) {
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS))
    const latest = readIfPossible(path)
    if (!latest) return 'released'
    if (latest.text !== first.text) return 'refreshed'
  }
  return 'abandoned'
}

export function describeProcess({ pid, elsewhere }: LockingProcess): string {
  return elsewhere === undefined ? `process ${pid}` : `process ${pid} in the container or on the machine "${elsewhere}"`
}

function holdLock(path: string, { note, onLost }: LockOptions): Lock {
  const ownText = createLockFile(path, note)
  const timer = setInterval(refresh, REFRESH_MS).unref()
  let isRefreshing = true

  function stopRefreshing(): void {
    isRefreshing = false
    clearInterval(timer)
  }

  /** Only a missing or replaced file is a loss. After any other error, the next refresh may succeed. */
  function isLost(): boolean {
    try {
      return !readLockFile(path).text.startsWith(ownText)
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ENOENT'
    }
  }

  function refresh(): void {
    if (!isRefreshing) return
    if (isLost()) {
      stopRefreshing()
      onLost?.()
      return
    }
    try {
      refreshLockFile(path, ownText)
    } catch {
      // The next refresh finds out whether the file is gone.
    }
  }

  return {
    refresh,
    stopRefreshing,
    release() {
      stopRefreshing()
      if (!isLost()) rmSync(path, { force: true })
    },
  }
}

function readIfPossible(path: string): LockFile | undefined {
  try {
    return readLockFile(path)
  } catch {
    return undefined
  }
}

function lockingPids(folder: string): number[] {
  return readdirSync(folder)
    .map((name) => Number(LOCK_FILE.exec(name)?.[1]))
    .filter((pid) => pid > 0)
}
