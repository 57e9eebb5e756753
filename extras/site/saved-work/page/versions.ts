/**
 * Earlier versions of files and of clusters. Whatever replaces work, on any page, leaves one here.
 *
 * - Each has a key of its own, so tabs cannot overwrite each other's.
 * - It stays until its owner deletes it, with two exceptions: a cluster gives way to one that continues it, and only
 *   the newest texts that their owner has typed over, or has overwritten with a command, are kept.
 */
import type { SavedFile } from '../../course-data/lab-data.ts'
import { type ClusterWork, continues, hasWork, parseClusterWork } from '../cluster-work.ts'
import { containsText } from '../typed-over.ts'
import { discard, keysWith, read, write } from './storage.ts'

export interface Version extends SavedFile {
  readonly key: string
  /** Empty if the entry in the storage is damaged. Then the text is what is left of it. */
  readonly path: string
  /** What replaced it: "a link". */
  readonly replacedBy: string
  /** Milliseconds since 1970. */
  readonly replacedAt: number
}

/** The paths of the playground's clusters begin with this. */
export const PLAYGROUND = 'playground/'

const VERSION = 'kit.version.'
const TYPING = 'your typing'
const MAX_TYPED_OVER = 50
const COMMAND = 'a command'
/** A loop can write a long file many times. */
const MAX_OVERWRITTEN = { ofFile: 3, ofAll: 15 }

/** A version never changes, and the lists ask for all of them after each key. */
const parsed = new Map<string, Version>()

/** The newest first. */
export function allVersions(): Version[] {
  const versions = keysWith(VERSION).map((key) => parsed.get(key) ?? parseVersion(key, read(key)!))
  parsed.clear()
  for (const version of versions) parsed.set(version.key, version)
  return versions.sort((a, b) => b.replacedAt - a.replacedAt)
}

/** Does nothing for a stub, or for a text that is kept already. */
export function keepVersion(path: string, { text, stub }: SavedFile, replacedBy: string): void {
  if (text === stub || allVersions().some((each) => each.path === path && each.text === text)) return
  // Versions of the same millisecond must keep their order.
  const replacedAt = Math.max(Date.now(), (allVersions()[0]?.replacedAt ?? 0) + 1)
  const key = `${VERSION}${replacedAt}.${crypto.getRandomValues(new Uint32Array(1))[0]}`
  write(key, JSON.stringify({ path, text, stub, replacedBy, replacedAt }))
}

/** Keeps the text before a large deletion, unless a kept version has all of it. */
export function keepTypedOver(path: string, file: SavedFile): void {
  if (allVersions().some((each) => each.path === path && containsText(each.text, file.text))) return
  keepVersion(path, file, TYPING)
  keepNewest(MAX_TYPED_OVER, ({ replacedBy }) => replacedBy === TYPING)
}

/** Keeps the text of a terminal's file before a command overwrites or removes it. */
export function keepOverwritten(path: string, file: SavedFile): void {
  keepVersion(path, file, COMMAND)
  keepNewest(MAX_OVERWRITTEN.ofFile, (each) => each.replacedBy === COMMAND && each.path === path)
  keepNewest(MAX_OVERWRITTEN.ofAll, ({ replacedBy }) => replacedBy === COMMAND)
}

/**
 * Keeps the work on a cluster, unless a kept version goes further. It takes the place of the versions that it continues.
 *
 * @param path ends with `/cluster`
 */
export function keepCluster(path: string, work: ClusterWork): void {
  const text = JSON.stringify(work)
  const others = allVersions().flatMap((version) => {
    const kept = version.path === path && parseClusterWork(version.text)
    return kept ? [{ ...version, isEarlier: continues(work, kept), isLater: continues(kept, work) }] : []
  })
  if (!hasWork(work) || others.some((other) => other.text === text || (other.isLater && !other.isEarlier))) return
  keepVersion(path, { text, stub: '' }, 'another cluster')
  for (const { key, isEarlier } of others) if (isEarlier) write(key, undefined)
}

export function isCluster({ path }: Pick<Version, 'path'>): boolean {
  return path.endsWith('/cluster')
}

export function deleteVersion({ key }: Version): void {
  discard(key)
}

/** Undefined if the entry is damaged. Without its stub, a file counts as one that began on an unknown stub. */
export function parseSavedFile(entry: string): SavedFile | undefined {
  try {
    const { text, stub } = JSON.parse(entry) as Record<keyof SavedFile, unknown>
    return typeof text === 'string' ? { text, stub: typeof stub === 'string' ? stub : '' } : undefined
  } catch {
    return undefined
  }
}

/** The text of an entry that is cut off, or else the entry as it is. */
export function remainsOf(entry: string): SavedFile {
  return parseSavedFile(`${entry}"}`) ?? { text: entry, stub: '' }
}

function keepNewest(count: number, isAmong: (version: Version) => boolean): void {
  for (const { key } of allVersions().filter(isAmong).slice(count)) write(key, undefined)
}

function parseVersion(key: string, entry: string): Version {
  const file = parseSavedFile(entry)
  const { path, replacedBy, replacedAt } = (file ? JSON.parse(entry) : {}) as Record<keyof Version, unknown>
  return {
    ...(file ?? remainsOf(entry)),
    key,
    path: typeof path === 'string' ? path : '',
    replacedBy: typeof replacedBy === 'string' ? replacedBy : 'something unknown',
    replacedAt: typeof replacedAt === 'number' ? replacedAt : 0,
  }
}
