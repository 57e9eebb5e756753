/**
 * The file with which a process holds a folder's lock, and what it tells about that process.
 *
 * `.running-PID` has four fields, separated by null characters: the command line, a note, the process's identity as JSON,
 * and the time of the last refresh. Version 1.4 wrote only the first two. Version 1.5 wrote three, and refreshed the
 * file's modification time, which only a file's owner may set.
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
  /** Empty if the holder has left none, or if this user may not read it. */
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
export function knownSilenceMs({ text, modifiedMs }: LockFile): number {
  const [, , identityText, time] = text.split('\0')
  const identity = parseIdentity(identityText)
  if (!identity || !isOwnBoot(identity)) return 0
  return Math.max(0, time ? monotonicMs() - Number(time) : Date.now() - modifiedMs)
}

/** A lock is `stale` if its process has certainly ended, and `free` if the file is gone or still being written. */
export function readLock(folder: string, pid: number): LockHolder | 'stale' | 'free' {
  try {
    const { text, modifiedMs } = readLockFile(lockFileOf(folder, pid))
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
    return isEarlierBoot(identity, modifiedMs) ? 'stale' : { pid, note, elsewhere: identity.host }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EACCES') return 'free'
    return isAlive(pid) ? { pid, note: '' } : 'stale'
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

function timeField(): string {
  return String(monotonicMs()).padStart(TIME_DIGITS, '0')
}

/** Nobody sets this clock, and on Linux it stands still while the machine sleeps, as the holder does. */
function monotonicMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n)
}

function parseIdentity(text = ''): Identity | undefined {
  try {
    const identity = JSON.parse(text)
    return typeof identity.host === 'string' ? identity : undefined
  } catch {
    return undefined
  }
}
