/**
 * Finds the submissions in delivered files: a checkout, parts of one, an archive of these, or a download from a course
 * platform with a folder or file for each student.
 *
 * Outer folders are ignored, except for the outermost one that names the student.
 */
import { lstatSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { isLitter, listFolder } from '#kit/system/litter.ts'
import type { Owner } from '../shared/submission.ts'
import { Allowance } from './allowance.ts'
import { ARCHIVE, CODE, JSON_FILE } from './copy-names.ts'
import { isCommonName } from './download-names.ts'
import { arrange, findCode, findLabsFolder, holdsWork, labNamed, type SubmittedFile } from './find-code.ts'
import { arrangeHandIns, handInsBelow, hasOriginalName, holdsHandIns, NO_HAND_IN } from './find-hand-ins.ts'
import type { FoundSubmission } from './found-submission.ts'
import { assignmentOf, hasOwners, ownerOf } from './owners.ts'
import { findRecordFile, readSubmittedRecord } from './submitted-record.ts'
import { NO_CODE, RejectedSubmission, readNote, type Work } from './take-in.ts'
import { archiveKind, unpack } from './unpack.ts'

export interface Search {
  readonly labs: readonly Lab[]
  /** True if hand-ins of incidents are wanted, in the place of code. */
  readonly wantsHandIns?: boolean
  /** An empty folder for unpacked archives. It must exist until the submissions have been read. */
  readonly scratch: string
  /** The name of the assignment, if the folder of its repositories does not tell it. */
  readonly assignment?: string | undefined
}

const MAX_DEPTH = 12
/** Files with text that students entered on the platform. */
const ENTERED = [
  [/_text\.html$|_assignsubmission_onlinetext/, 'submitted as text on the platform, without a file'],
  [/_link\.html$/, 'submitted as a link, without a file'],
] as const

export async function findSubmissions(paths: readonly string[], search: Search): Promise<FoundSubmission[]> {
  const found: FoundSubmission[] = []
  const run = Allowance.ofRun()
  // `/home/*/k8s-labs`: the common part is not a student's name.
  const allAlike = paths.length > 2 && new Set(paths.map((path) => basename(path))).size === 1
  for (const path of paths) {
    const own = withoutExtension(basename(path))
    const above = basename(dirname(path))
    const isUnnamed = search.wantsHandIns === true && hasOriginalName(basename(path))
    const saysNothing = isUnnamed || allAlike || isCommonName(own) || labNamed(own, search.labs) !== undefined
    const name = saysNothing && above !== '' ? above : own
    const download =
      ownerOf(dirname(path), basename(path)) ?? (isUnnamed ? ownerOf(dirname(dirname(path)), above) : undefined)
    const place: Place = {
      owners: download?.owners ?? [{ name }],
      source: path,
      known: download !== undefined || (search.wantsHandIns === true && paths.length > 1 && isPlainFolder(path)),
      assignment: assignmentOf(above) ?? search.assignment,
    }
    const inside = await new Finder(search).search(path, place, 0, run)
    const only = paths.length === 1 && inside.length === 1 ? inside[0] : undefined
    if (only && hasContent(only) && !place.known && only.owner === place.owners[0]) {
      const [, innerName] = only.source.slice(path.length).split('/')
      if (innerName && !labNamed(withoutExtension(innerName), search.labs)) return [{ ...only, innerName }]
    }
    // A single folder or archive without labs is one refused submission.
    const any = inside.some((each) => each.work || each.record || each.owner.id !== undefined)
    const several = inside.map((each) =>
      paths.length > 1 && each.owner.name !== name ? { ...each, claimed: true } : each,
    )
    found.push(...(any ? several : [{ ...inside[0]!, owner: place.owners[0]!, source: path }]))
  }
  return found
}

/** Not the download of a platform. */
function isPlainFolder(path: string): boolean {
  return orFalse(() => !hasOwners(path)) && assignmentOf(basename(path)) === undefined
}

interface Place {
  readonly owners: readonly Owner[]
  readonly source: string
  /** True if the owners are students. Then all inner folders belong to them. */
  readonly known: boolean
  readonly assignment?: string | undefined
  /** The lab in the name of an outer folder. */
  readonly lab?: Lab | undefined
}

interface PlaceToSearch extends Place {
  readonly from: string | readonly SubmittedFile[]
}

class Finder {
  readonly #labs: readonly Lab[]
  readonly #scratch: string
  readonly #wantsHandIns: boolean

  constructor({ labs, scratch, wantsHandIns = false }: Search) {
    this.#wantsHandIns = wantsHandIns
    this.#labs = labs
    this.#scratch = scratch
  }

  /** What cannot be read costs only the submission that it belongs to. */
  async search(path: string, place: Place, depth: number, allowance: Allowance): Promise<FoundSubmission[]> {
    try {
      const inside = await this.#search(path, place, depth, allowance)
      const reword = (each: FoundSubmission) => (each.problem === NO_CODE ? { ...each, problem: NO_HAND_IN } : each)
      return this.#wantsHandIns ? inside.map(reword) : inside
    } catch (error) {
      return nothing(place, `it cannot be read: ${(error as Error).message}`)
    }
  }

  #holdsWork(path: string, isOfOneStudent: boolean): boolean {
    return this.#wantsHandIns
      ? holdsHandIns(path, isOfOneStudent)
      : holdsWork(path, this.#labs) || findRecordFile(path) !== undefined
  }

  async #search(path: string, place: Place, depth: number, allowance: Allowance): Promise<FoundSubmission[]> {
    const stat = lstatSync(path, { throwIfNoEntry: false })
    if (!stat) return nothing(place, 'there is no such file or folder')
    if (depth > MAX_DEPTH || stat.isSymbolicLink()) return nothing(place)
    if (stat.isFile()) {
      const inFile = await this.#searchFile(path, place, depth, allowance)
      const isAttachment = !ARCHIVE.test(path) && !inFile.some(({ work }) => work)
      return isAttachment ? inFile.map((each) => ({ ...each, isAttachment })) : inFile
    }
    if (findLabsFolder(path, this.#labs)) return this.#found(path, place)

    const entries = readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules' && !isLitter(name))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
    if (listFolder(path).length === 0) return nothing(place, 'it is empty')
    const isArchive = (name: string) => {
      const file = join(path, name)
      return orFalse(() => lstatSync(file).isFile() && (ARCHIVE.test(name) || archiveKind(file) !== undefined))
    }
    const archives = entries.flatMap(({ name }) => (isArchive(name) ? [name] : []))
    if (
      (place.known || !hasOwners(path)) &&
      this.#holdsWork(path, place.known) &&
      (place.known || !this.#holdsPeople(path))
    ) {
      const others: FoundSubmission[] = []
      for (const name of archives) others.push(...(await this.search(join(path, name), place, depth + 1, allowance)))
      return [...this.#found(path, place), ...others.filter(hasContent)]
    }

    const folders = entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
    const owned = place.known ? [] : entries.map(({ name }) => name).filter((name) => ownerOf(path, name) !== undefined)
    const names = [...new Set([...folders, ...archives, ...owned])].sort()
    if (names.length === 0) return nothing(place)
    const inside: FoundSubmission[] = []
    for (const { from, ...next } of this.#placesIn(path, names, place)) {
      if (typeof from === 'string') inside.push(...(await this.search(from, next, depth + 1, allowance)))
      else inside.push(...found(arrange(from, this.#labs, undefined), next))
    }
    if (!place.known) return inside
    // Other files of a student, such as a report or a picture, get no row of their own.
    const withLabs = inside.filter(hasContent)
    return withLabs.length > 0 ? withLabs : [inside[0]!]
  }

  /** True for the folder of a class, also if there are other files in it. */
  #holdsPeople(path: string): boolean {
    return readdirSync(path, { withFileTypes: true }).some(({ name, parentPath }) => {
      const folder = join(parentPath, name)
      const isPart = ['src', 'labs'].includes(name) || labNamed(name, this.#labs) !== undefined
      if (isPart || !orFalse(() => lstatSync(folder).isDirectory())) return false
      if (this.#wantsHandIns && name.startsWith('.')) return false
      return orFalse(() => findLabsFolder(folder, this.#labs) !== undefined || this.#holdsWork(folder, false))
    })
  }

  /**
   * The folders and archives to search next, with their owners; or single files of one owner, which belong together.
   */
  #placesIn(path: string, names: readonly string[], place: Place): PlaceToSearch[] {
    const single = new Map<string, SubmittedFile[]>()
    return names.flatMap((name): PlaceToSearch[] => {
      const file = join(path, name)
      const source = `${place.source}/${name}`
      if (place.known) return [{ ...place, source, from: file }]
      const owned = ownerOf(path, name)
      if (owned) {
        const next = { ...place, owners: owned.owners, source, known: true }
        if (!owned.file || !CODE.test(owned.file)) return [{ ...next, from: file }]
        const id = owned.owners[0]!.id!
        const files = single.get(id) ?? []
        single.set(id, files)
        return files.push({ from: [owned.file], file }) === 1 ? [{ ...next, from: files }] : []
      }
      // The only folder, or one for a lab, does not name a student.
      const lab = labNamed(withoutExtension(name), this.#labs)
      const assignment = assignmentOf(basename(path)) ?? place.assignment
      const isRepository = assignment !== undefined && name.startsWith(`${assignment}-`)
      const isNobodys = !isRepository && (lab !== undefined || (names.length === 1 && place.lab === undefined))
      const next = { ...place, source, assignment, lab: lab ?? place.lab, from: file }
      return [isNobodys ? next : { ...next, owners: [{ name: withoutExtension(name) }], known: true }]
    })
  }

  async #searchFile(path: string, place: Place, depth: number, outer: Allowance): Promise<FoundSubmission[]> {
    const name = basename(path)
    if (ENTERED.some(([pattern]) => pattern.test(name))) return nothing(place)
    const kind = archiveKind(path)
    if (this.#wantsHandIns && !kind && !ARCHIVE.test(name) && (depth === 0 || JSON_FILE.test(name))) {
      return found(arrangeHandIns([path]), place)
    }
    if (lstatSync(path).size === 0) return nothing(place, `${name} is empty`)
    if (!kind) return nothing(place, `${name} is neither a folder nor a zip, tar.gz or tar archive`)
    const folder = join(mkdtempSync(join(this.#scratch, 'archive-')), withoutExtension(name))
    mkdirSync(folder)
    const allowance = outer.forArchive(lstatSync(path).size)
    try {
      await unpack(path, kind, folder, allowance, this.#wantsHandIns ? JSON_FILE : CODE)
    } catch (error) {
      if (error instanceof RejectedSubmission) return nothing(place, error.message)
      throw error
    }
    return this.search(folder, place, depth + 1, allowance)
  }

  #found(path: string, place: Place): FoundSubmission[] {
    if (this.#wantsHandIns) return found(arrangeHandIns(handInsBelow(path)), place, readOwnId(path))
    const within = labNamed(basename(path), this.#labs) ?? place.lab
    const recordFile = findRecordFile(path)
    const record = recordFile === undefined ? undefined : readSubmittedRecord(recordFile)
    return found(findCode(path, this.#labs, within), place, readOwnId(path)).map((each) => ({ ...each, record }))
  }
}

function hasContent({ work, record }: FoundSubmission): boolean {
  return work !== undefined || record !== undefined
}

function found(work: Work, place: Place, ownId?: string): FoundSubmission[] {
  if (work.size === 0) return nothing(place)
  const { owners, source, assignment } = place
  const files = [...work.values()].flatMap((own) => [...own.values()])
  const modifiedMs = files.reduce((latest, file) => Math.max(latest, lstatSync(file).mtimeMs), 0)
  return owners.map((owner) => ({ owner, source, assignment, work, ownId, modifiedMs }))
}

function nothing({ owners, source, assignment }: Place, problem?: string): FoundSubmission[] {
  problem ??= ENTERED.find(([pattern]) => pattern.test(source))?.[1] ?? NO_CODE
  return owners.map((owner) => ({ owner, source, assignment, work: undefined, problem, modifiedMs: 0 }))
}

function withoutExtension(name: string): string {
  return name.normalize('NFC').replace(ARCHIVE, '').replace(JSON_FILE, '')
}

/** For a question about an entry that may be unreadable. The search of that entry reports the error. */
function orFalse(ask: () => boolean): boolean {
  try {
    return ask()
  } catch {
    return false
  }
}

/** From the folder with the labs, or its parent folder. */
function readOwnId(folder: string): string | undefined {
  const text = readNote(join(folder, 'student.txt')) ?? readNote(join(dirname(folder), 'student.txt'))
  return text?.slice(0, 200).split('\n')[0]?.trim() || undefined
}
