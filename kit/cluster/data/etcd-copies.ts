/**
 * Copies of the data of all etcd members, in `data/etcd-copies/<time>/`. No member may run while one is made or restored.
 * Nothing here reads the data, so it works whatever the learner's code has written.
 *
 * Guarantees: a copy gets its name only when it is complete, and a restore deletes nothing. A restore that is killed has
 * either changed nothing, or is completed by `finishRestore`. The name of the new data's folder says how far it has come:
 *
 *     draft                 It is being written, and may be incomplete.
 *     waiting-for-<name>    It is complete. The present members are moving to the copy <name>.
 *     arriving              They are gone, and the new members are moving to their place.
 */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { isWriterMark } from '#etcd/given/wal/fence.ts'
import { copyWithoutJunk } from '#kit/system/copy.ts'
import { renameSync } from '#kit/system/files.mjs'

export interface RestoreResult {
  /** Undefined if there is no such copy. */
  readonly restored?: string | undefined
  /** The name under which the data is kept that the cluster had until now. */
  readonly setAside?: string | undefined
  /** All copies, the oldest first. */
  readonly copies: readonly string[]
}

/** Damage cannot be detected, so the newer copies may all have it. That is why the oldest one is kept, too. */
const NEWEST_KEPT = 2
const COPY_NAME = /^(\d{4}-\d\d-\d\d)-(\d\d)(\d\d)(\d\d)(-set-aside)?$/
const SET_ASIDE = '-set-aside'
const WAITING = 'waiting-for-'
const ARRIVING = 'arriving'

/** In a cluster's data, these patterns of the shell match the folder of a restore that is not finished. */
export const UNFINISHED_RESTORE = `etcd-copies/${WAITING}* etcd-copies/${ARRIVING}`

/** Returns the copy's name, or undefined if the cluster has no data yet. */
export function copyEtcdData(data: string, nowMs = Date.now()): string | undefined {
  finishRestore(data)
  if (membersIn(data).length === 0) return undefined
  const older = automaticCopies(data)
  const name = freeName(data, nowMs, '')
  renameSync(copyToDraft(data, data), folderOfCopy(data, name))
  for (const copy of outdatedCopies([...older, name])) rmSync(folderOfCopy(data, copy), { recursive: true })
  return name
}

/** @param wanted the name of a copy. Default: the newest one that a start has made */
export function restoreEtcdData(data: string, wanted?: string, nowMs = Date.now()): RestoreResult {
  finishRestore(data)
  const restored = wanted ?? automaticCopies(data).at(-1)
  if (!restored || !listCopies(data).includes(restored)) return { copies: listCopies(data) }
  const setAside = replaceEtcdData(data, folderOfCopy(data, restored), nowMs)
  return { restored, setAside, copies: listCopies(data) }
}

/** Gives the cluster a copy of the members in this folder. Returns the name of the data that it has set aside, if any. */
export function replaceEtcdData(data: string, folder: string, nowMs = Date.now()): string | undefined {
  finishRestore(data)
  // This comes first, because it is the step that a full disk stops.
  const draft = copyToDraft(data, folder)
  const hasData = membersIn(data).length > 0
  const setAside = freeName(data, nowMs, SET_ASIDE)
  renameSync(draft, folderOfCopy(data, WAITING + setAside))
  finishRestore(data)
  return hasData ? setAside : undefined
}

/** Call this before the members' data is used. Returns whether there was a restore to finish. */
export function finishRestore(data: string): boolean {
  const [waiting] = namesIn(folderOfCopy(data), new RegExp(`^${WAITING}`))
  const arriving = folderOfCopy(data, ARRIVING)
  if (waiting) {
    moveMembers(data, folderOfCopy(data, waiting.slice(WAITING.length)))
    renameSync(folderOfCopy(data, waiting), arriving)
  }
  if (!existsSync(arriving)) return false
  moveMembers(arriving, data)
  rmSync(arriving, { recursive: true })
  return true
}

/** Moves the members' folders to a copy, and leaves the cluster without data. */
export function setAsideMembers(data: string): void {
  moveMembers(data, folderOfCopy(data, freeName(data, Date.now(), SET_ASIDE)))
}

/** @param copies the oldest first */
export function outdatedCopies(copies: readonly string[]): string[] {
  return copies.slice(1, -NEWEST_KEPT)
}

/** "2030-01-31-235900" */
export function nameOfTime(timeMs: number): string {
  return new Date(timeMs).toISOString().slice(0, 19).replace('T', '-').replaceAll(':', '')
}

/** Whether these words have the form of a copy's name. */
export function isCopyName(words: string): boolean {
  return COPY_NAME.test(words)
}

/** Whether this is data that a restore has replaced, and no copy from the time before the learner's code ran. */
export function isSetAside(name: string): boolean {
  return name.endsWith(SET_ASIDE)
}

/** In the user's time zone. The name itself has UTC, so that names sort by time. */
export function dateOfCopy(name: string): string {
  const date = new Date(name.replace(COPY_NAME, '$1T$2:$3:$4Z'))
  return date.toLocaleString('en-GB', { dateStyle: 'long', timeStyle: 'medium' })
}

export function folderOfCopy(data: string, name = ''): string {
  return join(data, 'etcd-copies', name)
}

function listCopies(data: string): string[] {
  return namesIn(folderOfCopy(data), COPY_NAME)
}

function automaticCopies(data: string): string[] {
  return listCopies(data).filter((name) => !isSetAside(name))
}

/** The names of the members' folders. `member` is what `etcdutl snapshot restore` writes into its `--data-dir`. */
export function membersIn(folder: string): string[] {
  return namesIn(folder, /^(etcd-\d|member)$/)
}

function namesIn(folder: string, pattern: RegExp): string[] {
  return (existsSync(folder) ? readdirSync(folder) : []).filter((name) => pattern.test(name)).sort()
}

function freeName(data: string, timeMs: number, ending: string): string {
  const name = nameOfTime(timeMs) + ending
  return existsSync(folderOfCopy(data, name)) ? freeName(data, timeMs + 1000, ending) : name
}

function copyToDraft(data: string, from: string): string {
  const draft = folderOfCopy(data, 'draft')
  rmSync(draft, { recursive: true, force: true })
  mkdirSync(draft, { recursive: true, mode: 0o700 })
  for (const member of membersIn(from)) removeWriterMarks(join(from, member))
  for (const member of membersIn(from)) copyWithoutJunk(join(from, member), join(draft, member))
  return draft
}

/**
 * This stops a member that still runs in another container. And if a restore brought its mark back, such a member would
 * acknowledge writes to a file that is gone.
 */
function removeWriterMarks(member: string): void {
  for (const name of readdirSync(member).filter(isWriterMark)) rmSync(join(member, name), { force: true })
}

function moveMembers(from: string, to: string): void {
  for (const member of membersIn(from)) {
    mkdirSync(to, { recursive: true, mode: 0o700 })
    renameSync(join(from, member), join(to, member))
  }
}
