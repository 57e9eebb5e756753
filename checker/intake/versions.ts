/**
 * Chooses among the versions of each file, if a student has handed in more than one: in several archives, or as
 * `queue.ts` beside `queue (1).ts` or `Queue.ts`.
 *
 * The latest version counts, unless an earlier one has more parts written. So two archives with different steps of a
 * lab add up, also if each contains the stubs of the other steps. The choice may be a guess: `unjudged.ts` asks then.
 */
import { lstatSync } from 'node:fs'
import { basename, posix } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { isGeneratedStub } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { specifiersIn, withEnding } from '#loading/import-endings.ts'
import { unwrittenParts } from '#loading/stand-ins.ts'
import { isBackup, originalFile, withoutTextEnding } from './copy-names.ts'
import { nameOf } from './download-names.ts'
import { labNamed } from './find-code.ts'
import type { Upload } from './found-submission.ts'
import { readTime } from './platform-time.ts'
import { LIMITS, readNote } from './take-in.ts'

/** Of one file. More are not read. */
const MAX_VERSIONS = 20

export interface Version {
  readonly upload: Upload
  readonly file: string
}

/** The versions that are judged, by path under the lab's `src`. */
export type ChosenFiles = ReadonlyMap<string, Version>

export interface Content {
  readonly text: string
  readonly unwritten: ReadonlySet<string>
  /** True for a stub, also of an earlier release, in which nothing is written. */
  readonly isUntouched: boolean
}

/** @param uploads the latest first */
export function chooseFiles(lab: Lab, uploads: readonly Upload[]): ChosenFiles {
  const stepFiles = new Set(lab.steps.flatMap((step) => step.files))
  const versions = new Map<string, (Version & { rank: number[] })[]>()
  for (const upload of uploads) {
    const files = upload.work?.get(lab.name) ?? new Map<string, string>()
    const backups = new Set(upload.files.flatMap(({ from, file }) => (isBackup(from) ? file : [])))
    const add = (path: string, file: string) => {
      const first = files.get(path) ?? file
      const rank = [Number(!backups.has(file)), ...rankOf(upload, lab), modifiedMsOf(first), Number(!upload.archive)]
      if (!versions.has(path)) versions.set(path, [])
      versions.get(path)!.push({ upload, file, rank })
    }
    for (const [path, file] of files) {
      // The bundler ignores case, so `Queue.ts` would take the place of `queue.ts` if it kept its name.
      if (stepFiles.has(path) || !stepFiles.has(path.toLowerCase())) add(path, file)
    }
    // A copy also stays under its own name, because it may be a helper that the student imports.
    for (const [path, file] of files) {
      const original = originalFile(path).toLowerCase()
      if (!stepFiles.has(path) && stepFiles.has(original)) add(original, file)
    }
  }

  const chosen = new Map<string, Version>()
  for (const [path, all] of versions) {
    all.sort((a, b) => compare(b.rank, a.rank))
    chosen.set(path, all.length > 1 && stepFiles.has(path) ? mostWritten(all, lab, path) : all[0]!)
  }
  if (uploads.length > 1) placeLooseHelpers(chosen, lab, uploads)
  return chosen
}

function mostWritten(versions: readonly Version[], lab: Lab, path: string): Version {
  const lacking = versions.slice(0, MAX_VERSIONS).map(({ file }) => {
    const { isUntouched, unwritten } = readContent(file, lab, path)
    return isUntouched ? Number.POSITIVE_INFINITY : unwritten.size
  })
  return versions[lacking.indexOf(Math.min(...lacking))]!
}

/** A helper that is handed in without its folder belongs where the code imports it from. */
function placeLooseHelpers(chosen: Map<string, Version>, lab: Lab, uploads: readonly Upload[]): void {
  const loose = new Map<string, Version>()
  for (const upload of uploads.filter(({ work }) => !work).reverse()) {
    for (const { from, file } of upload.files) {
      if (!isBackup(from)) loose.set(withoutTextEnding(from.at(-1)!), { upload, file })
    }
  }
  if (loose.size === 0) return
  for (const path of lab.steps.flatMap((step) => helpersOf(step, lab, chosen))) {
    const helper = loose.get(posix.basename(path))
    const present = chosen.get(path)
    if (helper && (!present || replaces(helper, present))) chosen.set(path, helper)
  }
}

/** Each path is compared with every file that is left over, so their number is limited. */
const MAX_PATHS = LIMITS.filesPerLab

/** The paths of the student's own files that a step imports, directly or not. They may be missing. */
export function helpersOf(step: Step, lab: Lab, chosen: ReadonlyMap<string, Pick<Version, 'file'>>): string[] {
  const stepFiles = new Set(lab.steps.flatMap(({ files }) => files))
  const paths = new Set(step.files)
  // The set grows while it is read.
  for (const path of paths) {
    const file = chosen.get(path)?.file
    const targetOf = (specifier: string) =>
      specifier.startsWith('.') ? posix.join(path, '..', specifier) : specifier.replace(/^#\w+\//, '')
    for (const specifier of specifiersIn((file && readNote(file)) ?? '')) {
      const target = targetOf(withEnding(specifier, (each) => chosen.has(targetOf(each))))
      if (stepFiles.has(target) || paths.size >= MAX_PATHS) continue
      if (chosen.has(target)) paths.add(target)
      else if (/^\.\.?\/./.test(specifier) && !target.startsWith('..')) paths.add(target.replace(/(\.[jt]s)?$/, '.ts'))
    }
  }
  return [...paths].slice(step.files.length)
}

export function readContent(file: string, lab: Lab, path: string): Content {
  const text = (readNote(file) ?? '').replaceAll('\r\n', '\n')
  const unwritten = new Set(unwrittenParts(text).map(({ symbol }) => symbol))
  // A stub has this tag above each part.
  const parts = text.split('@lab ').length - 1
  const isUntouched =
    unwritten.size > 0 ? unwritten.size >= parts : isGeneratedStub(repositoryRoot, lab.name, path, text)
  return { text, unwritten, isUntouched }
}

/** True only if it is certain that the same student has handed in `next` after `earlier`. */
export function replaces(next: Version, earlier: Version): boolean {
  const [a, b] = [next.upload, earlier.upload]
  const age = modifiedMsOf(next.file) - modifiedMsOf(earlier.file)
  if (isSentAfterwards(a) !== isSentAfterwards(b)) return follows(a, b) && (age >= 0 || !b.archive)
  if (submittedMsOf(a) !== submittedMsOf(b)) return follows(a, b)
  // The times of two repositories do not tell which one is meant, and neither do those of two folders in an archive.
  const hasSameName = (a.owner.id ?? nameOf(a.owner)) === (b.owner.id ?? nameOf(b.owner))
  const arePackedApart = a.archive !== undefined && b.archive !== undefined && a.archive !== b.archive
  return hasSameName && arePackedApart && age > 0 && a.modifiedMs >= b.modifiedMs
}

/** True if the platform or the instructor says that the same student has handed in `next` after `earlier`. */
export function follows(next: Upload, earlier: Upload): boolean {
  const orderOf = (upload: Upload) => [Number(isSentAfterwards(upload)), submittedMsOf(upload)]
  return next.sender === earlier.sender && compare(orderOf(next), orderOf(earlier)) > 0
}

/** A file that the instructor names beside the download. */
export function isSentAfterwards({ isNamedByPath, owner }: Upload): boolean {
  return isNamedByPath === true && owner.id === undefined
}

function rankOf(upload: Upload, lab: Lab): number[] {
  // A student may submit the whole kit twice, as `lab3.zip` and `lab6.zip`. Platforms add names before the file name.
  const name = basename(upload.source).replace(/\.[a-z.]+$/i, '')
  const number = /(?:^|_)lab[ _-]*0*(\d)(?!\d)[^_]*$/i.exec(name)?.[1] ?? /(?:^|_)0(\d)-[a-z-]+$/.exec(name)?.[1]
  const isForOtherLab = number !== undefined && labNamed(`lab${number}`, [lab]) === undefined
  const isOffPlatform = upload.owner.id === undefined
  return [Number(!isForOtherLab), Number(isSentAfterwards(upload)), Number(isOffPlatform), submittedMsOf(upload)]
}

export function submittedMsOf({ student }: Upload): number {
  return readTime(student.submitted ?? '') ?? 0
}

export function modifiedMsOf(file: string): number {
  return lstatSync(file).mtimeMs
}

export function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, index) => value !== b[index])
  return at < 0 ? 0 : a[at]! - b[at]!
}
