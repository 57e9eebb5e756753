/**
 * The file with which a process holds a folder's lock, and what it tells about that process.
 *
 * `.running-PID` has three fields, separated by null characters: the command line, a note, and the process's identity
 * as JSON. Version 1.4 wrote only the first two.
 */
import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isEarlierBoot, isOwnPlace, ownPlace, type ProcessPlace, startTicks } from './process-identity.ts'
import { commandLine, isAlive } from './processes.ts'

export const LOCK_FILE = /^\.running-(\d+)$/

export interface LockHolder {
  readonly pid: number
  /** Empty if the holder has left none, or if this user may not read it. */
  readonly note: string
  /** The host name, if the holder is in another container or on another machine. Then it may also have died. */
  readonly elsewhere?: string | undefined
}

interface Identity extends ProcessPlace {
  readonly startTicks?: number | undefined
}

export function lockFileOf(folder: string, pid: number): string {
  return join(folder, `.running-${pid}`)
}

export function ownLockText(note = ''): string {
  const identity: Identity = { ...ownPlace(), startTicks: startTicks(process.pid) }
  return [commandLine(process.pid), note, JSON.stringify(identity)].join('\0')
}

/** A lock is `stale` if its process has certainly ended, and `free` if the file is gone or still being written. */
export function readLock(folder: string, pid: number): LockHolder | 'stale' | 'free' {
  try {
    const { text, refreshedMs } = readLockFile(lockFileOf(folder, pid))
    const [command, note = '', identityText] = text.split('\0')
    const identity = parseIdentity(identityText)
    // Both command lines are empty on a system that does not tell them. There, version 1.4 left an empty file.
    const runsHere = isAlive(pid) && command === commandLine(pid)
    // Any other empty file is still being written, and its process will see our lock afterwards.
    if (text === '' && !runsHere) return isAlive(pid) ? 'free' : 'stale'
    if (!identity) return runsHere ? { pid, note } : 'stale'
    if (isOwnPlace(identity)) return runsHere && identity.startTicks === startTicks(pid) ? { pid, note } : 'stale'
    // A Mac changes its host name with the network.
    if (runsHere && !identity.bootId) return { pid, note }
    return isEarlierBoot(identity, refreshedMs) ? 'stale' : { pid, note, elsewhere: identity.host }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EACCES') return 'free'
    return isAlive(pid) ? { pid, note: '' } : 'stale'
  }
}

/** It opens the file, because a network file system may answer `stat` from its cache. */
export function readLockFile(path: string): { text: string; refreshedMs: number } {
  const file = openSync(path, 'r')
  try {
    return { text: readFileSync(file, 'utf8'), refreshedMs: fstatSync(file).mtimeMs }
  } finally {
    closeSync(file)
  }
}

function parseIdentity(text = ''): Identity | undefined {
  try {
    const identity = JSON.parse(text)
    return typeof identity.host === 'string' ? identity : undefined
  } catch {
    return undefined
  }
}
