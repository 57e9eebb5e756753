/**
 * What the paths on the command line say about whose work they hold.
 *
 * Many students call their archive `final.zip`, and two people must never share an id. So a folder's name gives way to
 * an archive's only with evidence, and equal names in different folders are told apart by these folders.
 */
import { basename, dirname } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { ARCHIVE, withoutExtension } from './copy-names.ts'
import {
  claimedName,
  hasOriginalName,
  isCommonName,
  isGenericFolder,
  isUnnamed,
  mayNameStudent,
  nameOf,
} from './download-names.ts'
import { labNamed } from './find-code.ts'
import type { FoundSubmission } from './found-submission.ts'
import { keyOf } from './roster.ts'

export type StoredId = Pick<SubmissionGrade, 'id' | 'path' | 'question'>

export interface Evidence {
  readonly labs: readonly Lab[]
  readonly hasRoster: boolean
  /** True if the roster or the decisions have a student or a group of this name. */
  readonly isKnown: (name: string) => boolean
  /** From the results of earlier runs. */
  readonly stored: readonly StoredId[]
}

/** All that was found in one path of the command line. */
export interface SearchedPath {
  readonly name: string
  readonly found: readonly FoundSubmission[]
}

/** The name of each path, or that of a folder above it. */
export function namePaths(paths: readonly string[], { labs, isKnown }: Evidence): string[] {
  const places = paths.map((path) => {
    const own = withoutExtension(basename(path))
    const saysNothing = hasOriginalName(basename(path)) || isCommonName(own) || labNamed(own, labs) !== undefined
    const place = saysNothing && basename(dirname(path)) !== '' ? dirname(path) : path
    const name = place === path ? own : basename(place)
    return { name, key: keyOf(nameOf({ name })), folders: partsOf(dirname(place)) }
  })
  return places.map(({ name, key, folders }) => {
    if (isKnown(name)) return name
    const namesakes = places.filter((other) => other.key === key)
    const own = folders.filter((folder) => namesakes.some((other) => !other.folders.includes(folder)))
    return tellingFolders(own, name) || name
  })
}

/** Decides whose each upload may be, before the roster is asked. */
export function attribute(searched: readonly SearchedPath[], evidence: Evidence): FoundSubmission[] {
  const isAlone = searched.length === 1
  const downloads = isAlone ? searched : findDownloads(searched, evidence)
  return searched.flatMap((path) =>
    path.found.map((each) => {
      const isDownload = downloads.includes(path)
      if (!each.isNamedByPath) return isDownload ? each : { ...each, claimed: true }
      const named = isDownload ? withLikeliestName(each, evidence, isAlone) : each
      return isAlone || !mayNameStudent(named.owner.name) ? apartFromStored(named, evidence) : named
    }),
  )
}

/** A student's archive can hold folders with any names. So names count only inside the instructor's own downloads. */
function findDownloads(searched: readonly SearchedPath[], { isKnown, hasRoster }: Evidence): SearchedPath[] {
  const candidates = searched.filter(({ name }) => !isKnown(name))
  const ofPlatform = candidates.filter(({ found }) => found.some(({ owner }) => owner.id !== undefined))
  const lists = ofPlatform.length > 0 ? ofPlatform : candidates
  const most = Math.max(...lists.map(({ found }) => countPeople(found)))
  return candidates.filter((each) => {
    const people = countPeople(each.found)
    const isLargest = lists.includes(each) && people === most
    if (!isGenericFolder(each.name)) return isLargest && people > 1 && (hasRoster || ofPlatform.includes(each))
    return isLargest || !ARCHIVE.test(each.found[0]!.path) || (people > 1 && lists.includes(each))
  })
}

/** `downloads/wanda.zip` is Wanda's, and `ann/final.zip` is Ann's. */
function withLikeliestName(found: FoundSubmission, { isKnown, stored }: Evidence, isAlone: boolean): FoundSubmission {
  const { owner, innerName, source } = found
  if (innerName === undefined || isKnown(owner.name)) return found
  const renamed = { ...found, owner: { ...owner, name: withoutExtension(innerName) } }
  const id = nameOf(renamed.owner)
  if (isKnown(id)) return renamed
  if (!isAlone) return found
  if (!ARCHIVE.test(innerName)) {
    // Earlier releases stored such a student under the name of the class's folder.
    const isStored = stored.some((each) => each.id === owner.name)
    return isGenericFolder(owner.name) && mayNameStudent(id) && !isGenericFolder(id) && !isStored ? renamed : found
  }
  const hasOwnName = claimedName({ ...renamed, ownId: undefined, record: undefined }) !== undefined
  if (hasOwnName || (isGenericFolder(owner.name) && mayNameStudent(id))) return renamed

  // Version 0.12 took the archive's name without evidence.
  const earlier = stored.find((each) => each.id === id && !each.question)
  if (!earlier || stored.some((each) => each.id === owner.name)) return found
  const isSameArchive = lastTwo(earlier.path, innerName) === lastTwo(source, innerName)
  const remark =
    `The results also have the id "${id}", from ${earlier.path}. If that is the same student, ` +
    `write owners: { ${JSON.stringify(owner.name)}: ${JSON.stringify(id)} }`
  return isSameArchive ? { ...renamed, isStored: true } : { ...found, remark }
}

/** `bob/final.zip` must not overwrite the results of `ann/final.zip`. */
function apartFromStored(found: FoundSubmission, { isKnown, stored }: Evidence): FoundSubmission {
  const id = nameOf(found.owner)
  const earlier = stored.find((each) => each.id === id)
  if (!earlier || found.isStored || isKnown(id) || (isUnnamed(found) && claimedName(found))) return found
  const [old, own] = [earlier.path, found.source].map((path) => {
    const parts = partsOf(path)
    const named = parts.findLastIndex((part) => nameOf({ name: withoutExtension(part) }) === id)
    return parts.slice(0, Math.max(0, named))
  }) as [string[], string[]]
  const onlyIn = (folders: string[], others: string[]) =>
    tellingFolders(
      folders.filter((folder) => !others.includes(folder)),
      id,
    )
  if (!onlyIn(old, own) || !onlyIn(own, old)) return found
  const doubt = `the results already have the id "${id}", from ${earlier.path}`
  return { ...found, owner: { name: `${onlyIn(own, old)}/${id}` }, doubt }
}

/** `week-1/ann.zip` and `week-2/ann.zip` are one person's, but nothing says so of two `final.zip`. */
function tellingFolders(folders: readonly string[], name: string): string {
  const telling = folders.filter((folder) => !isGenericFolder(withoutExtension(folder)))
  return (telling.length > 0 || mayNameStudent(name) ? telling : folders).join('/')
}

function countPeople(found: readonly FoundSubmission[]): number {
  return new Set(found.map(({ owner }) => owner.id ?? nameOf(owner))).size
}

/** The archive and its folder, which stay the same if the instructor moves the submissions. */
function lastTwo(path: string, archive: string): string {
  const parts = partsOf(path)
  const at = parts.lastIndexOf(archive)
  return parts.slice(at - 1, at + 1).join('/')
}

function partsOf(path: string): string[] {
  return path.split(/[\\/]/)
}
