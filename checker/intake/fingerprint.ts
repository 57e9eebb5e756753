/**
 * What a later run must know about a student's uploads, to tell whether they are the same, newer or older. It depends
 * on their content and their own times, and not on the place where the instructor has saved them.
 */
import { basename } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { hashOf } from '../shared/hash-of.ts'
import type { Owner } from '../shared/submission.ts'
import type { Delivery } from './deliveries.ts'
import type { Upload } from './found-submission.ts'
import { readTime } from './platform-time.ts'
import { readNote } from './take-in.ts'
import { helpersOf, isSentAfterwards } from './versions.ts'

export interface Fingerprint {
  /** Stands for these uploads in this assignment. Answers name it as their `upload`. */
  readonly name: string
  /** A hash of all uploads, and one of those that were not sent afterwards, which decide the late days. */
  readonly all: string
  readonly timed: string
  /** The names of the files that the instructor has named beside the download. */
  readonly sentAfterwards: readonly string[]
  /** Numbers that grow with each upload, the most reliable first. 0 is unknown. */
  readonly order: readonly number[]
  readonly steps: Readonly<Record<string, StepCode>>
}

interface StepCode {
  /** A hash of the step's files and their helpers. */
  readonly code: string
  /** How many of the step's files have arrived. */
  readonly files: number
  /** The paths of the files and helpers that were sent afterwards. */
  readonly sent?: readonly string[]
}

const NAME_LENGTH = 8

/** @param steps the ids of the assignment's steps */
export function fingerprintOf(delivery: Delivery, catalog: readonly Lab[], steps: readonly string[]): Fingerprint {
  const { student, uploads = [] } = delivery
  const sent = uploads.filter(isSentAfterwards)
  const timed = uploads.length > sent.length ? uploads.filter((upload) => !sent.includes(upload)) : uploads
  const hashes = new Map(uploads.map((upload) => [upload, hashOfUpload(upload)]))
  const hashOfAll = (some: readonly Upload[]) =>
    hashOf([...new Set(some.flatMap((each) => hashes.get(each) ?? []))].sort())
  const all = hashOfAll(uploads)
  const ofSteps = catalog.flatMap((lab) =>
    lab.steps.filter(({ id }) => steps.includes(id)).map((step) => [step.id, codeOf(delivery, lab, step)]),
  )
  return {
    name: hashOf([all, steps]).slice(0, NAME_LENGTH),
    all,
    timed: hashOfAll(timed),
    sentAfterwards: sent.map(({ path }) => basename(path)),
    order: [...orderOnPlatform(student), Math.max(0, ...uploads.map(({ modifiedMs }) => modifiedMs))],
    steps: Object.fromEntries(ofSteps),
  }
}

/** Canvas has no times, but numbers its files. */
export function orderOnPlatform({ submitted = '', entry = '' }: Owner): number[] {
  const [, fileNumber = 0] = /_\d+_(\d+)_(?!\d+_)/.exec(entry) ?? []
  return [readTime(submitted) ?? 0, Number(fileNumber)]
}

/** Undefined for an upload without code, such as a PDF. */
function hashOfUpload({ work, files, unread, source, student }: Upload): string | undefined {
  const placed = [...(work?.values() ?? [])].flatMap((lab) => [...lab.values()])
  const paths = new Set([...placed, ...files.map(({ file }) => file)])
  const hashes = [...paths].map((path) => hashOf(readNote(path) ?? '')).sort()
  // Only its name and its time tell one unreadable archive from the next.
  if (unread.length > 0) hashes.push(basename(source), student.submitted ?? '')
  return hashes.length > 0 ? hashOf(hashes) : undefined
}

function codeOf({ work, uploads = [] }: Delivery, lab: Lab, step: Step): StepCode {
  const files = new Map([...(work?.get(lab.name) ?? [])].map(([path, file]) => [path, { file }]))
  const paths = [...step.files, ...helpersOf(step, lab, files)].filter((path) => files.has(path))
  const mailed = new Set(uploads.filter(isSentAfterwards).flatMap((upload) => upload.files.map(({ file }) => file)))
  const sent = paths.filter((path) => mailed.has(files.get(path)!.file))
  return {
    code: hashOf(paths.map((path) => [path, readNote(files.get(path)!.file)?.replaceAll('\r\n', '\n')])),
    files: step.files.filter((path) => files.has(path)).length,
    ...(sent.length > 0 && { sent }),
  }
}
