/**
 * Lets only one process at a time work in a folder.
 *
 * A process first leaves a file with its id, and then looks for those of others. So of two processes, at least one sees
 * the other. This needs no hard links, which a USB stick may lack. The file of a process that was killed is removed.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commandLine, isAlive } from './processes.ts'

export const LOCK_FILE = /^\.running-(\d+)$/

export type LockAttempt = { readonly release: () => void } | { readonly holderPid: number }

export interface LockHolder {
  readonly pid: number
  /** Empty if the holder has left none, or if this user may not read it. */
  readonly note: string
}

export interface LockOptions {
  /** What others can read about this holder. */
  readonly note?: string
  /** Whether another process's lock does not count, and is removed. */
  readonly isVoid?: (holder: LockHolder) => boolean
}

/** The folder must exist. If two processes try at the same moment, both may fail. */
export function tryToLock(folder: string, { note, isVoid }: LockOptions = {}): LockAttempt {
  const own = fileOf(folder, process.pid)
  const release = () => rmSync(own, { force: true })
  // No command line contains a null character.
  writeFileSync(own, commandLine(process.pid) + (note ? `\0${note}` : ''))
  for (const pid of otherPids(folder)) {
    const holder = readLock(folder, pid)
    if (holder === 'free') continue
    if (holder === 'stale' || isVoid?.(holder)) {
      rmSync(fileOf(folder, pid), { force: true })
      continue
    }
    release()
    return { holderPid: pid }
  }
  return { release }
}

/** The other processes that hold the lock, or are just trying to get it. This changes nothing in the folder. */
export function lockHolders(folder: string): LockHolder[] {
  return otherPids(folder)
    .map((pid) => readLock(folder, pid))
    .filter((holder) => typeof holder !== 'string')
}

function fileOf(folder: string, pid: number): string {
  return join(folder, `.running-${pid}`)
}

function otherPids(folder: string): number[] {
  const pids = readdirSync(folder).map((name) => Number(LOCK_FILE.exec(name)?.[1]))
  return pids.filter((pid) => pid > 0 && pid !== process.pid)
}

/** The command line tells a killed process from a later one that has got its id. */
function readLock(folder: string, pid: number): LockHolder | 'stale' | 'free' {
  if (!isAlive(pid)) return 'stale'
  try {
    const text = readFileSync(fileOf(folder, pid), 'utf8')
    const [command, note = ''] = text.split('\0')
    // Both are empty on a system that does not tell command lines.
    if (command === commandLine(pid)) return { pid, note }
    // An empty file is still being written, so that process will see ours afterwards.
    return text === '' ? 'free' : 'stale'
  } catch (error) {
    // The file is another user's, or the process has just given the lock back.
    return (error as NodeJS.ErrnoException).code === 'EACCES' ? { pid, note: '' } : 'free'
  }
}
