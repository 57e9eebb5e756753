/**
 * The names of files that do not tell whose they are.
 *
 * `alice (1).zip` is Alice's second upload. But everybody's download from the page is `my-labs.zip`, and whoever
 * collects them in one folder gets `my-labs (1).zip`. Such files are different people until the instructor says otherwise.
 */

import type { Owner } from '../shared/submission.ts'
import { JSON_FILE, originalFolder } from './copy-names.ts'
import type { FoundSubmission } from './found-submission.ts'
import { keyOf, type Roster } from './roster.ts'

/** Folder names in every clone. */
const COMMON_NAME =
  /^(brain-and-muscle|labs|src|repo|repository|checkout|submission|project|kit)(-(main|master|[0-9a-f]{7,40}))*$/i
/** The page adds the name that the learner has given, if there is one. */
const DOWNLOAD = /^my-labs(?:-(?<name>.+))?$/i
/** What students and their file managers call an archive, if they do not name it after themselves. */
const NAME_OF_WORK =
  /^(my-labs|archive|assignment|code|download|files|final|hand-in|homework|hw|incident|solution|submission|week|work)s?[\d ._-]*$/i

/** What instructors and platforms call a folder or archive with the work of a class. */
const GENERIC_FOLDER = new RegExp(
  '^(all|assignment|blackboard|canvas|class|course|desktop|dl|download|export|gradescope|hand-?in|in|inbox|late|mail|' +
    String.raw`moodle|student|submission|temp|tmp|upload|w|week)s?[\d ._-]*$|^gradebook_|^\d{4}-\d\d-\d\d$`,
  'i',
)

export function isGenericFolder(name: string): boolean {
  return GENERIC_FOLDER.test(originalFolder(name))
}

export function mayNameStudent(name: string): boolean {
  return !NAME_OF_WORK.test(originalFolder(name)) && !isCommonName(originalFolder(name))
}

export function isCommonName(name: string): boolean {
  return COMMON_NAME.test(name)
}

/** True for a hand-in that still has the name that the kit has given it. */
export function hasOriginalName(name: string): boolean {
  return /^incident/i.test(name) && JSON_FILE.test(name)
}

function isDownloadName(name: string): boolean {
  return DOWNLOAD.test(originalFolder(name))
}

/** "alice (1)" is a second upload of "alice". */
export function nameOf({ name }: Owner): string {
  return isDownloadName(name) ? name : name.replace(/ ?\(\d+\)$/, '')
}

/** The name that a submission gives itself: in `student.txt`, in a tutorial's record, or as `my-labs-ann.zip`. */
export function claimedName({ ownId, record, owner }: FoundSubmission): string | undefined {
  return ownId ?? (record?.name || DOWNLOAD.exec(originalFolder(owner.name))?.groups?.name)
}

/** Calls `my-labs (1)` by the name of the first download. */
export function asOriginal(found: FoundSubmission): FoundSubmission {
  return isUnnamed(found) ? { ...found, owner: { ...found.owner, name: originalFolder(found.owner.name) } } : found
}

/**
 * Finds the submissions that share a name, and may all the same be those of different people. Returns an id for each
 * that no other has.
 */
export function findNamesakes(all: readonly FoundSubmission[], roster: Roster): Map<FoundSubmission, string> {
  const byName = new Map<string, FoundSubmission[]>()
  for (const found of all.filter(({ owner }) => owner.id === undefined)) {
    const name = keyOf(
      isUnnamed(found) ? (claimedName(found) ?? originalFolder(found.owner.name)) : nameOf(found.owner),
    )
    const key = `${isUnnamed(found)} ${name}`
    if (byName.has(key)) byName.get(key)!.push(found)
    else byName.set(key, [found])
  }
  return withOwnIds([...byName.values()].filter((sameName) => mayBeSeveralPeople(sameName, roster)).flat())
}

/** The id is the name of the file, or its path if another has the same name. */
export function withOwnIds(namesakes: readonly FoundSubmission[]): Map<FoundSubmission, string> {
  // All that was found in one folder or archive has the same object as its owner.
  const sources = new Map(namesakes.toReversed().map(({ owner, source }) => [owner, source]))
  const counts = new Map<string, number>()
  for (const { name } of sources.keys()) counts.set(name, (counts.get(name) ?? 0) + 1)
  const idOf = (owner: Owner) => (counts.get(owner.name)! > 1 ? sources.get(owner)! : owner.name)
  return new Map(namesakes.map((found) => [found, idOf(found.owner)]))
}

/** True if the name of its file or folder may be anybody's. */
export function isUnnamed({ owner }: FoundSubmission): boolean {
  return isDownloadName(owner.name) || isCommonName(originalFolder(owner.name))
}

function mayBeSeveralPeople(sameName: readonly FoundSubmission[], roster: Roster): boolean {
  if (new Set(sameName.map(({ owner }) => owner)).size < 2) return false
  const names = sameName.flatMap(({ record }) => (record?.name ? [keyOf(record.name)] : []))
  const name = keyOf(nameOf(sameName[0]!.owner))
  const ids = roster.flatMap(({ id, keys }) => (keys.includes(name) ? id : []))
  return isUnnamed(sameName[0]!) || new Set(names).size > 1 || new Set(ids).size > 1
}
