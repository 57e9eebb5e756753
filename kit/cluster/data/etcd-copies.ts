/**
 * Copies of the data of all etcd members, in `data/etcd-copies/<time>/`. No member may run while one is made or restored.
 * Nothing here reads the data, so it works whatever the learner's code has written.
 *
 * Guarantee: a copy gets its name only when it is complete, and a restore deletes nothing.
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

/** Returns the copy's name, or undefined if the cluster has no data yet. */
export function copyEtcdData(data: string, nowMs = Date.now()): string | undefined {
  if (membersIn(data).length === 0) return undefined
  const older = automaticCopies(data)
  const name = freeName(data, nowMs, '')
  renameSync(copyToDraft(data, data), folderOfCopy(data, name))
  for (const copy of outdatedCopies([...older, name])) rmSync(folderOfCopy(data, copy), { recursive: true })
  return name
}

/** @param wanted the name of a copy. Default: the newest one that a start has made */
export function restoreEtcdData(data: string, wanted?: string, nowMs = Date.now()): RestoreResult {
  const restored = wanted ?? automaticCopies(data).at(-1)
  if (!restored || !listCopies(data).includes(restored)) return { copies: listCopies(data) }
  // This comes first, because it is the step that a full disk stops.
  const draft = copyToDraft(data, folderOfCopy(data, restored))
  const setAside = membersIn(data).length > 0 ? freeName(data, nowMs, SET_ASIDE) : undefined
  if (setAside) moveMembers(data, folderOfCopy(data, setAside))
  moveMembers(draft, data)
  rmSync(draft, { recursive: true })
  return { restored, setAside, copies: listCopies(data) }
}

/** @param copies the oldest first */
export function outdatedCopies(copies: readonly string[]): string[] {
  return copies.slice(1, -NEWEST_KEPT)
}

/** "2030-01-31-235900" */
export function nameOfTime(timeMs: number): string {
  return new Date(timeMs).toISOString().slice(0, 19).replace('T', '-').replaceAll(':', '')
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

function membersIn(folder: string): string[] {
  return namesIn(folder, /^etcd-\d$/)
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
  mkdirSync(to, { recursive: true, mode: 0o700 })
  for (const member of membersIn(from)) renameSync(join(from, member), join(to, member))
}
