/**
 * Finds the submissions in delivered files: a checkout, parts of one, an archive of these, or a download from a course
 * platform with a folder or file for each student.
 *
 * Outer folders are ignored, except for the outermost one that names the student.
 */
import { lstatSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { isJunk, listFolder } from '#kit/system/junk-files.ts'
import type { Owner } from '../shared/submission.ts'
import { Allowance } from './allowance.ts'
import { ARCHIVE, CODE, JSON_FILE, withoutExtension } from './copy-names.ts'
import { hasOriginalName } from './download-names.ts'
import { arrange, findCode, findLabsFolder, holdsWork, labNamed, listArrived, type SubmittedFile } from './find-code.ts'
import type { FoundSubmission } from './found-submission.ts'
import { assignmentOf, hasOwners, ownerOf } from './owners.ts'
import { attribute, type Evidence, namePaths, type SearchedPath } from './path-names.ts'
import { findRecord, type RecordFile, type SubmittedRecord } from './submitted-record.ts'
import { NO_CODE, RejectedSubmission, readNote, type Work } from './take-in.ts'
import { archiveKind, unpack } from './unpack.ts'

export interface Search {
  readonly labs: readonly Lab[]
  /** With it, an add-on's hand-ins are wanted in the place of code. */
  readonly handIns?: HandInSearch | undefined
  /** That of a tutorial, if the kit has one. */
  readonly recordFile?: RecordFile | undefined
  /** The ids of the steps that are graded. Without them, all code counts. */
  readonly steps?: readonly string[] | undefined
  /** An empty folder for unpacked archives. It must exist until the submissions have been read. */
  readonly scratch: string
  /** The folder of results, which is not a submission even if it lies among them. */
  readonly results?: string | undefined
  /** The name of the assignment, if the folder of its repositories does not tell it. */
  readonly assignment?: string | undefined
}

/** How an add-on recognizes its hand-ins, which are JSON files. */
export interface HandInSearch {
  /** The reason why an upload without any is rejected. */
  readonly nothingFound: string
  /** @param isOfOneStudent otherwise, the folders in it may be those of students, and must not be searched */
  holdsWork(folder: string, isOfOneStudent: boolean): boolean
  workInFolder(folder: string): Work
  workInFile(file: string): Work
}

const MAX_DEPTH = 12
/** Files with text that students entered on the platform. */
const ENTERED = [
  [/_text\.html$|_assignsubmission_onlinetext/, 'submitted as text on the platform, without a file'],
  [/_link\.html$/, 'submitted as a link, without a file'],
] as const

export async function findSubmissions(
  paths: readonly string[],
  search: Search,
  evidence: Evidence,
): Promise<FoundSubmission[]> {
  const searched: SearchedPath[] = []
  const run = Allowance.ofRun()
  for (const [index, name] of namePaths(paths, evidence).entries()) {
    const path = paths[index]!
    const above = basename(dirname(path))
    const isUnnamed = search.handIns !== undefined && hasOriginalName(basename(path))
    const download =
      ownerOf(dirname(path), basename(path)) ?? (isUnnamed ? ownerOf(dirname(dirname(path)), above) : undefined)
    const place: Place = {
      owners: download?.owners ?? [{ name }],
      path,
      source: path,
      inner: [],
      known: download !== undefined || (search.handIns !== undefined && paths.length > 1 && isPlainFolder(path)),
      assignment: assignmentOf(above) ?? search.assignment,
    }
    const inside = await new Finder(search).search(path, place, 0, run)
    // A single folder or archive without labs is one refused submission.
    const any = inside.some((each) => hasContent(each) || each.owner.id !== undefined)
    const found = any ? inside : [{ ...inside[0]!, ...arrivedIn(inside), owner: place.owners[0]!, source: path }]
    const withOrigin = (each: FoundSubmission): FoundSubmission => {
      if (!place.owners.includes(each.owner)) return each
      const [, innerName] = each.source.slice(path.length).split('/')
      const mayBeStudent = !place.known && innerName && !labNamed(withoutExtension(innerName), search.labs)
      return { ...each, isNamedByPath: true, ...(mayBeStudent && { innerName }) }
    }
    searched.push({ name, found: found.map(withOrigin) })
  }
  return attribute(searched, evidence)
}

/** Not the download of a platform. */
function isPlainFolder(path: string): boolean {
  return orFalse(() => !hasOwners(path)) && assignmentOf(basename(path)) === undefined
}

interface Place {
  readonly owners: readonly Owner[]
  /** On the command line. */
  readonly path: string
  readonly source: string
  /** The folders and archives between the name of the owners and this place. */
  readonly inner: readonly string[]
  /** The innermost archive, if the owners have packed it. */
  readonly archive?: string | undefined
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
  readonly #results: string | undefined
  readonly #handIns: HandInSearch | undefined
  readonly #recordFile: RecordFile | undefined

  constructor({ labs, scratch, results, handIns, recordFile }: Search) {
    this.#handIns = handIns
    this.#recordFile = recordFile
    this.#labs = labs
    this.#scratch = scratch
    this.#results = results
  }

  /** What cannot be read costs only the submission that it belongs to. */
  async search(path: string, place: Place, depth: number, allowance: Allowance): Promise<FoundSubmission[]> {
    try {
      const inside = await this.#search(path, place, depth, allowance)
      const problem = this.#handIns?.nothingFound ?? NO_CODE
      return inside.map((each) => (each.problem === NO_CODE ? { ...each, problem } : each))
    } catch (error) {
      return unreadable(place, `it cannot be read: ${(error as Error).message}`)
    }
  }

  #holdsWork(path: string, isOfOneStudent: boolean): boolean {
    return this.#handIns
      ? this.#handIns.holdsWork(path, isOfOneStudent)
      : holdsWork(path, this.#labs) || this.#recordIn(path) !== undefined
  }

  #recordIn(folder: string): SubmittedRecord | undefined {
    return this.#recordFile && findRecord(folder, this.#recordFile)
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
    if (findLabsFolder(path, this.#labs)) return this.#found(path, place, depth, allowance)

    const entries = readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules' && !isJunk(name))
      .filter(({ name }) => join(path, name) !== this.#results)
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
      for (const name of archives) {
        others.push(...(await this.search(join(path, name), enter(place, name), depth + 1, allowance)))
      }
      return [...(await this.#found(path, place, depth, allowance, archives)), ...others.filter(mayHoldCode)]
    }

    const folders = entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
    const owned = place.known ? [] : entries.map(({ name }) => name).filter((name) => ownerOf(path, name) !== undefined)
    const names = [...new Set([...folders, ...archives, ...owned])].sort()
    // Code that no lab knows, such as a helper, or that lies beside the folder with the labs.
    const files = entries
      .filter((entry) => entry.isFile() && CODE.test(entry.name) && !owned.includes(entry.name))
      .map(({ name }) => ({ from: [name], file: join(path, name) }))
    if (names.length === 0) return nothing(place, undefined, files)
    const inside: FoundSubmission[] = []
    for (const { from, ...next } of this.#placesIn(path, names, place)) {
      if (typeof from === 'string') inside.push(...(await this.search(from, next, depth + 1, allowance)))
      else inside.push(...found(arrange(from, this.#labs, undefined), next, from))
    }
    const isOfOneOwner = inside.some((each) => hasContent(each) && place.owners.includes(each.owner))
    if (files.length > 0 && (place.known || isOfOneOwner)) {
      inside.push(...nothing(place, undefined, files).map((each) => ({ ...each, isAttachment: true })))
    }
    if (!place.known) return inside
    // Other files of a student, such as a report or a picture, get no row of their own.
    const withLabs = inside.filter(mayHoldCode)
    return withLabs.length > 0 ? withLabs : [inside[0]!]
  }

  /** True for the folder of a class, also if there are other files in it. */
  #holdsPeople(path: string): boolean {
    return readdirSync(path, { withFileTypes: true }).some(({ name, parentPath }) => {
      const folder = join(parentPath, name)
      const isPart = ['src', 'labs'].includes(name) || labNamed(name, this.#labs) !== undefined
      if (isPart || !orFalse(() => lstatSync(folder).isDirectory())) return false
      if (this.#handIns && name.startsWith('.')) return false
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
      if (place.known) return [{ ...enter(place, name), from: file }]
      const ofStudent = { ...enter(place, name), inner: [], archive: undefined, known: true }
      const owned = ownerOf(path, name)
      if (owned) {
        const next = { ...ofStudent, owners: owned.owners }
        if (!owned.file) return [{ ...next, from: file }]
        if (!CODE.test(owned.file)) return [{ ...next, inner: [owned.file], from: file }]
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
      const next = { assignment, lab: lab ?? place.lab, from: file }
      if (isNobodys) return [{ ...enter(place, name), ...next }]
      return [{ ...ofStudent, ...next, owners: [{ name: withoutExtension(name) }] }]
    })
  }

  async #searchFile(path: string, place: Place, depth: number, outer: Allowance): Promise<FoundSubmission[]> {
    const name = basename(path)
    if (ENTERED.some(([pattern]) => pattern.test(name))) return nothing(place)
    const kind = archiveKind(path)
    if (this.#handIns && !kind && !ARCHIVE.test(name) && (depth === 0 || JSON_FILE.test(name))) {
      return found(this.#handIns.workInFile(path), place)
    }
    // A report or a picture holds no code.
    const refuse = kind || ARCHIVE.test(name) ? unreadable : nothing
    if (lstatSync(path).size === 0) return refuse(place, `${name} is empty`)
    if (!kind) return refuse(place, `${name} is neither a folder nor a zip, tar.gz or tar archive`)
    const folder = join(mkdtempSync(join(this.#scratch, 'archive-')), withoutExtension(name))
    mkdirSync(folder)
    const allowance = outer.forArchive(lstatSync(path).size)
    try {
      await unpack(path, kind, folder, allowance, this.#handIns ? JSON_FILE : CODE, this.#recordFile?.name)
    } catch (error) {
      if (error instanceof RejectedSubmission) return unreadable(place, error.message)
      throw error
    }
    return this.search(folder, { ...place, archive: path }, depth + 1, allowance)
  }

  /** @param searched the archives in the folder that count as uploads of their own */
  async #found(
    path: string,
    place: Place,
    depth: number,
    allowance: Allowance,
    searched: readonly string[] = [],
  ): Promise<FoundSubmission[]> {
    const ownId = readOwnId(path)
    if (this.#handIns) return found(this.#handIns.workInFolder(path), place).map((each) => ({ ...each, ownId }))
    const within = labNamed(basename(path), this.#labs) ?? place.lab
    const record = this.#recordIn(path)
    const arrived = listArrived(path).filter(({ from }) => !searched.includes(from.join('/')))
    const code = arrived.filter(({ from }) => CODE.test(from.at(-1)!))
    // An archive inside the work is not judged, but the code in it has arrived.
    const packed: FoundSubmission[] = []
    for (const { from, file } of arrived.filter(({ from }) => ARCHIVE.test(from.at(-1)!))) {
      const inside = { ...enter(place, ...from), owners: place.owners.slice(0, 1), known: true }
      packed.push(...(await this.search(file, inside, depth + 1, allowance)))
    }
    return found(findCode(path, this.#labs, within), place, code).map((each) => ({
      ...each,
      ...arrivedIn([each, ...packed]),
      ...(each.work && { ownId }),
      record,
    }))
  }
}

function enter(place: Place, ...names: string[]): Place {
  return { ...place, source: [place.source, ...names].join('/'), inner: [...place.inner, ...names] }
}

function hasContent({ work, record }: FoundSubmission): boolean {
  return work !== undefined || record !== undefined
}

function mayHoldCode(found: FoundSubmission): boolean {
  return hasContent(found) || found.files.length > 0 || found.unread.length > 0
}

function arrivedIn(all: readonly FoundSubmission[]): Pick<FoundSubmission, 'files' | 'unread'> {
  return { files: all.flatMap(({ files }) => files), unread: all.flatMap(({ unread }) => unread) }
}

function found(work: Work, place: Place, code: readonly SubmittedFile[] = []): FoundSubmission[] {
  const empty = nothing(place, undefined, code)
  if (work.size === 0) return empty
  const files = [...work.values()].flatMap((own) => [...own.values()])
  const modifiedMs = files.reduce((latest, file) => Math.max(latest, lstatSync(file).mtimeMs), 0)
  return empty.map(({ problem: _, ...each }) => ({ ...each, work, modifiedMs }))
}

function nothing(place: Place, problem?: string, code: readonly SubmittedFile[] = []): FoundSubmission[] {
  const { owners, path, source, assignment, inner, archive } = place
  problem ??= ENTERED.find(([pattern]) => pattern.test(source))?.[1] ?? NO_CODE
  const files = code.map(({ from, file }) => ({ from: [...inner, ...from], file }))
  const common = { path, source, assignment, archive, work: undefined, files, unread: [], problem, modifiedMs: 0 }
  return owners.map((owner) => ({ owner, ...common }))
}

function unreadable(place: Place, problem: string): FoundSubmission[] {
  const unread = [`${basename(place.source)} was refused (${problem})`]
  return nothing(place, problem).map((each) => ({ ...each, unread }))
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
  const name = text?.slice(0, 200).split('\n')[0]?.trim()
  // A name in an unknown encoding would be garbled, so the submission counts as one without a name.
  return name && !/[\0\ufffd]/.test(name) ? name : undefined
}
