/**
 * Finds the code in a submitted folder, and its places in a checkout, `labs/NN-name/src`. Files stay where they are.
 *
 * Students submit their code in many forms: only `src`, only the changed files, a folder `lab3`. The lab of a file follows from its folder, or
 * otherwise from its name. Where two files of the labs have the same name, its exports decide. A file that matches no
 * lab is ignored.
 */
import { lstatSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { isJunk, listFolder } from '#kit/system/junk-files.ts'
import { exportsOf } from '../shared/exports-of.ts'
import { ARCHIVE, CODE, copyNumber, isBackup, originalFile, originalFolder, withoutTextEnding } from './copy-names.ts'
import { readNote, type Work } from './take-in.ts'

/** `lab3`, `Lab 03`, `lab_3 (1)`. Not `lab-3-ann`, which is somebody's repository. */
const SHORT_NAME = /^lab[ _-]*0*(?<number>\d)$/i
const COPY = /([ _-]*(\(\d+\)|copy|main|master))+$/i
/** Other files of a checkout. */
const NOT_THEIRS = new Set(['node_modules', 'kit', 'checker', 'solutions', 'given', 'tests', 'docs'])
/** Students may use these names, too, as C. Li does. So such a folder is the kit's only if it has these subfolders. */
const TOOL_FOLDERS = new Map([
  ['cli', ['doctor', 'update']],
  ['authoring', ['gate', 'mutants']],
])
/** The add-ons in a student's checkout, which may have more of them than this kit. Only their folders are the kit's. */
export const IN_ADD_ON = /(^|\/)extras\/(incidents|lessons|site)(\/|$)/
const MAX_DEPTH = 16

/** The lab in the name of a folder or archive: `06-kube-proxy (1)` or `lab6`. */
export function labNamed(name: string, labs: readonly Lab[]): Lab | undefined {
  const plain = name.replace(COPY, '')
  const number = Number(SHORT_NAME.exec(plain)?.groups?.number)
  return labs.find((lab) => lab.name === plain.replace(/ \d$/, '') || lab.number === number)
}

/** The folder that holds the labs under their names: `labs` in a checkout, or the folder itself. */
export function findLabsFolder(folder: string, labs: readonly Lab[]): string | undefined {
  return [join(folder, 'labs'), folder].find(
    (place) => isFolder(place) && labs.some(({ name }) => statOf(join(place, name, 'src'))),
  )
}

/** True for a folder with the code of one student, whose subfolders are not other students. */
export function holdsWork(folder: string, labs: readonly Lab[]): boolean {
  const isLab = (name: string) => {
    const inside = listFolder(join(folder, name))
    return inside.includes('src') || inside.some((file) => CODE.test(file))
  }
  return readdirSync(folder, { withFileTypes: true }).some((entry) =>
    entry.isDirectory()
      ? entry.name === 'src' || (labNamed(entry.name, labs) !== undefined && isLab(entry.name))
      : CODE.test(entry.name) && homeOf({ from: [entry.name], file: join(folder, entry.name) }, labs) !== undefined,
  )
}

/** @param within the lab in the name of the folder, if there is one */
export function findCode(folder: string, labs: readonly Lab[], within?: Lab): Work {
  const place = findLabsFolder(folder, labs)
  // `06-kube-proxy (1)` and `labs (1)` are second downloads.
  const isMisnamed = (name: string) => (labNamed(name, labs)?.name ?? name) !== name
  const hasCopies = readdirSync(folder).some((name) => name !== 'labs' && originalFolder(name) === 'labs')
  if (!place || hasCopies || readdirSync(place).some(isMisnamed)) {
    const isTheirs = (name: string, parts: readonly string[]) =>
      !name.startsWith('.') && (!NOT_THEIRS.has(name) || parts.includes('src'))
    return arrange(filesBelow(hasCopies ? folder : (place ?? folder), isTheirs), labs, within)
  }
  return new Map(
    labs.flatMap(({ name }) => {
      const folders = [join(place, name), join(place, name, 'src')]
      const link = folders.find((each) => statOf(each)?.isSymbolicLink())
      if (link) return [[name, new Map([['', link]])]]
      if (!folders.every(isFolder)) return []
      const files = filesBelow(folders[1]!, () => true)
      const code = files.filter(({ from, isLink }) => isLink || CODE.test(from.at(-1)!))
      return [[name, new Map(code.map(({ from, file }) => [withoutTextEnding(from.join('/')), file]))]]
    }),
  )
}

/** All code and archives below a folder, wherever they lie, except in the kit's own folders. */
export function listArrived(folder: string): SubmittedFile[] {
  const isTheirs = (name: string, parts: readonly string[]) => parts.includes('src') || !isOfKit(name, parts)
  const isWanted = (name: string) => CODE.test(name) || ARCHIVE.test(name)
  return filesBelow(folder, isTheirs).filter(({ from, isLink }) => !isLink && isWanted(from.at(-1)!))
}

function isOfKit(name: string, parts: readonly string[]): boolean {
  // Up to version 2.0, each lab had a folder of lessons.
  if (name.startsWith('.') || NOT_THEIRS.has(name) || name === 'lessons') return true
  return IN_ADD_ON.test([...parts, name].join('/'))
}

export interface SubmittedFile {
  /** The parts of its path, possibly with unknown outer folders. */
  readonly from: readonly string[]
  /** Where it lies on this machine. */
  readonly file: string
  readonly isLink?: boolean
}

function filesBelow(
  folder: string,
  isWanted: (name: string, parts: readonly string[]) => boolean,
  parts: readonly string[] = [],
): SubmittedFile[] {
  if (parts.length > MAX_DEPTH) return []
  const entries = readdirSync(join(folder, ...parts), { withFileTypes: true })
  return entries
    .filter(({ name }) => !isJunk(name) && isWanted(name, parts))
    .flatMap((entry) => {
      const from = [...parts, entry.name]
      const file = join(folder, ...from)
      if (entry.isDirectory()) return isToolFolder(file) ? [] : filesBelow(folder, isWanted, from)
      return [{ from, file, isLink: !entry.isFile() }]
    })
}

function isToolFolder(folder: string): boolean {
  return TOOL_FOLDERS.get(basename(folder))?.every((name) => isFolder(join(folder, name))) ?? false
}

/**
 * Finds the places of single files. Of several for one place, the latest gets it, and the others are named as its
 * copies.
 */
export function arrange(files: readonly SubmittedFile[], labs: readonly Lab[], within: Lab | undefined): Work {
  const code = files
    .filter(({ from }) => CODE.test(from.at(-1)!))
    .map((each) => ({ ...each, modifiedMs: lstatSync(each.file).mtimeMs, copy: copyNumber(each.from.join('/')) }))
    .sort(
      (a, b) => Number(isBackup(a.from)) - Number(isBackup(b.from)) || b.copy - a.copy || b.modifiedMs - a.modifiedMs,
    )
  const inNamedLab = code.flatMap((file) => homeOf(file, labs, within) ?? [])
  // A course has its own numbers, so `lab1.zip` may hold the files of our lab 3.
  const inAnyLab = inNamedLab.every(isOfStep) ? [] : code.flatMap((file) => homeOf(file, labs, 'any') ?? [])
  const isMisnumbered = inAnyLab.filter(isOfStep).length > 2 * inNamedLab.filter(isOfStep).length
  const homes = isMisnumbered ? inAnyLab : inNamedLab
  // A file that the learner has added belongs to the lab of the others in its folder.
  const strangers = code.flatMap(({ from, file }) => {
    const path = from.join('/')
    const beside = homes.filter((home) => path.startsWith(home.src))
    const [home] = beside
    if (!home || homes.some((each) => each.file === file) || beside.some(({ lab }) => lab !== home.lab)) return []
    return [{ ...home, file, path: plainName(path.slice(home.src.length)) }]
  })
  const work = new Map<string, Map<string, string>>()
  for (const { lab, path, file } of [...homes, ...strangers]) {
    const own = work.get(lab.name) ?? new Map<string, string>()
    own.set(own.has(path) ? path.replace(/\.ts$/, ` (${own.size}).ts`) : path, file)
    work.set(lab.name, own)
  }
  return work
}

interface Home {
  readonly file: string
  readonly lab: Lab
  /** The part of the path that corresponds to `src`, with a final slash unless it is empty. */
  readonly src: string
  /** The path under `src`. */
  readonly path: string
}

function isOfStep({ lab, path }: Home): boolean {
  return lab.steps.some(({ files }) => files.includes(path))
}

/** @param within with `any`, the names of folders do not decide the lab */
function homeOf({ from, file }: SubmittedFile, labs: readonly Lab[], within?: Lab | 'any'): Home | undefined {
  const named = from.findLastIndex((part, index) => index < from.length - 1 && labNamed(part, labs) !== undefined)
  const lab = within === 'any' ? undefined : named >= 0 ? labNamed(from[named]!, labs) : within
  const src = from.indexOf('src', named + 1)
  const start = (src < 0 ? named : src) + 1
  const at = (index: number) => [...from.slice(0, index), ''].join('/')
  const known = (lab ? [lab] : labs).flatMap((each) =>
    [...new Set(each.steps.flatMap((step) => step.files))].map((path) => ({ lab: each, path })),
  )
  const own = plainName(from.slice(start).join('/'))
  for (const name of [own, originalFile(own)]) {
    // First by the longest known end of the path, then by the file's name alone.
    const parts = name.split('/')
    for (let index = 0; index < parts.length - 1; index++) {
      const home = known.find(({ path }) => path === parts.slice(index).join('/'))
      if (home) return { ...home, file, src: at(start + index) }
    }
    const sameName = known.filter(({ path }) => path.split('/').at(-1) === parts.at(-1))
    const fitting = sameName.length > 1 ? closestByExports(file, sameName) : sameName
    const home = fitting.length === 1 ? fitting[0] : fitting.find(({ path }) => path === parts.at(-1))
    if (home) return { ...home, file, src: at(from.length - 1) }
  }
  return lab && { lab, file, src: at(start), path: own }
}

/** The places whose solution has the most exports in common with the file. */
function closestByExports<Place extends Pick<Home, 'lab' | 'path'>>(file: string, places: readonly Place[]): Place[] {
  const own = new Set(exportsOf(readNote(file) ?? ''))
  const shared = places.map(({ lab, path }) => {
    const solution = readNote(join(repositoryRoot, 'solutions', lab.name, path)) ?? ''
    return exportsOf(solution).filter((name) => own.has(name)).length
  })
  return places.filter((_, index) => shared[index] === Math.max(...shared))
}

function plainName(path: string): string {
  return withoutTextEnding(path.normalize('NFC'))
}

function statOf(path: string) {
  return lstatSync(path, { throwIfNoEntry: false })
}

function isFolder(path: string): boolean {
  return statOf(path)?.isDirectory() ?? false
}
