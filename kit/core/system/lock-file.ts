/**
 * The file with which a process holds a folder's lock, and what it tells about that process.
 *
 * `.running-PID` has four fields, separated by null characters: the command line, a note, the process's identity as JSON,
 * and the time of the last refresh. A lock that we cannot read is held while its process lives, and is stale otherwise.
 */
import { closeSync, fstatSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { isEarlierBoot, isOwnBoot, isOwnPlace, ownPlace, type ProcessPlace, startTicks } from './process-identity.ts'
import { commandLine, isAlive } from './processes.ts'

export const LOCK_FILE = /^\.running-(\d+)$/

/** A refresh overwrites the time in place, so it needs no space on a full disk. */
const TIME_DIGITS = 15

export interface LockHolder {
  readonly pid: number
  /** Empty if the holder has left none, or if the lock cannot be read. */
  readonly note: string
  /** The host name, if the holder is in another container or on another machine. Then it may also have died. */
  readonly elsewhere?: string | undefined
}

export interface LockFile {
  readonly text: string
  readonly modifiedMs: number
}

interface Identity extends ProcessPlace {
  readonly startTicks?: number | undefined
}

interface Fields {
  readonly command: string
  readonly note: string
  readonly identity: Identity
  /** On the holder's monotonic clock. */
  readonly refreshedMs: number
}

export function lockFileOf(folder: string, pid: number): string {
  return join(folder, `.running-${pid}`)
}

/** Returns the beginning of its text, which a refresh does not change. */
export function createLockFile(path: string, note = ''): string {
  const identity: Identity = { ...ownPlace(), startTicks: startTicks(process.pid) }
  const ownText = `${commandLine(process.pid)}\0${note}\0${JSON.stringify(identity)}\0`
  writeFileSync(path, ownText + timeField())
  return ownText
}

/** It neither creates the file again, nor changes that of a successor with the same id. */
export function refreshLockFile(path: string, ownText: string): void {
  const file = openSync(path, 'r+')
  try {
    if (readFileSync(file, 'utf8').startsWith(ownText)) writeSync(file, timeField(), Buffer.byteLength(ownText))
  } finally {
    closeSync(file)
  }
}

/**
 * For how long the lock has certainly not been refreshed. Containers share the clocks of their kernel. The clocks of
 * another machine may differ from ours, so for its locks this is 0.
 */
export function knownSilenceMs({ text }: LockFile): number {
  const fields = parseFields(text)
  return fields && isOwnBoot(fields.identity) ? Math.max(0, monotonicMs() - fields.refreshedMs) : 0
}

/** A lock is `stale` if its process has certainly ended, and `free` if the file is gone. */
export function readLock(folder: string, pid: number): LockHolder | 'stale' | 'free' {
  try {
    const { text, modifiedMs } = readLockFile(lockFileOf(folder, pid))
    const fields = parseFields(text)
    if (!fields) return unreadableLock(pid)
    const { command, note, identity } = fields
    // Both command lines are empty on a system that does not tell them.
    const runsHere = isAlive(pid) && command === commandLine(pid)
    if (isOwnPlace(identity)) return runsHere && identity.startTicks === startTicks(pid) ? { pid, note } : 'stale'
    // A Mac changes its host name with the network.
    if (runsHere && !identity.bootId) return { pid, note }
    return isEarlierBoot(identity, modifiedMs) ? 'stale' : { pid, note, elsewhere: identity.host }
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES' ? unreadableLock(pid) : 'free'
  }
}

/** It opens the file, because a network file system may answer `stat` from its cache. */
export function readLockFile(path: string): LockFile {
  const file = openSync(path, 'r')
  try {
    return { text: readFileSync(file, 'utf8'), modifiedMs: fstatSync(file).mtimeMs }
  } finally {
    closeSync(file)
  }
}

function unreadableLock(pid: number): LockHolder | 'stale' {
  return isAlive(pid) ? { pid, note: '' } : 'stale'
}

function timeField(): string {
  return String(monotonicMs()).padStart(TIME_DIGITS, '0')
}

/** Nobody sets this clock, and on Linux it stands still while the machine sleeps, as the holder does. */
function monotonicMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n)
}

function parseFields(text: string): Fields | undefined {
  const [command = '', note = '', identityText = '', time = ''] = text.split('\0')
  try {
    const identity: Identity = JSON.parse(identityText)
    const isWhole = typeof identity.host === 'string' && /^\d+$/.test(time)
    return isWhole ? { command, note, identity, refreshedMs: Number(time) } : undefined
  } catch {
    return undefined
  }
}
