/**
 * Takes from a submission what is the learner's, and nothing else: the regular `.ts` files below `labs/NN-name/src`.
 *
 * Tests, configuration, scripts, installed packages and hooks of a submission never reach the pristine tree, so they
 * are inert. Links are refused, since they could bring in (or point the grader at) what is not the learner's.
 */
import { closeSync, constants, fstatSync, lstatSync, openSync, readSync } from 'node:fs'
import { decodeText } from '#kit/decode-text.ts'
import type { Submission } from '../shared/submission.ts'

export interface IntakeLimits {
  readonly filesPerLab: number
  readonly bytesPerFile: number
  readonly bytesPerLab: number
  readonly depth: number
}

export const LIMITS: IntakeLimits = {
  filesPerLab: 300,
  bytesPerFile: 512 * 1024,
  bytesPerLab: 4 * 1024 * 1024,
  depth: 8,
}

/** Where a learner's files lie on this machine, by lab folder name and path under `src`. */
export type Work = ReadonlyMap<string, ReadonlyMap<string, string>>

/** The submission cannot be graded; the message says what is wrong with it. */
export class RejectedSubmission extends Error {
  override readonly name = 'RejectedSubmission'
}

export const NO_CODE = 'it contains no code of a lab'

/** @param labNames the labs to grade; others are ignored */
export function takeIn(work: Work, labNames: readonly string[], limits = LIMITS): Submission {
  const wanted = [...work].filter(([lab]) => labNames.includes(lab))
  if (wanted.length === 0) throw new RejectedSubmission(NO_CODE)
  return { labs: new Map(wanted.map(([lab, files]) => [lab, readLab(files, `labs/${lab}/src`, limits)])) }
}

function readLab(files: ReadonlyMap<string, string>, shown: string, limits: IntakeLimits): Map<string, string> {
  if (files.size > limits.filesPerLab)
    throw new RejectedSubmission(`${shown} has more than ${limits.filesPerLab} files`)
  const texts = new Map<string, string>()
  let bytes = 0
  for (const [path, file] of files) {
    if (path.split('/').length > limits.depth) throw new RejectedSubmission(`${shown}/${path} is nested too deeply`)
    const text = readRegularFile(file, `${shown}/${path}`, limits.bytesPerFile)
    bytes += text.length
    if (bytes > limits.bytesPerLab) throw new RejectedSubmission(`${shown} is larger than ${limits.bytesPerLab} bytes`)
    texts.set(path, text)
  }
  return texts
}

/** The text of a small file beside the code. Undefined if there is none, and for links, which might lead anywhere. */
export function readNote(path: string): string | undefined {
  try {
    return readRegularFile(path, path, LIMITS.bytesPerFile)
  } catch {
    return undefined
  }
}

/** Opens without following a link that took the file's place meanwhile, and reads no more than allowed. */
export function readRegularFile(path: string, shown: string, maxBytes: number): string {
  const notRegular = () => new RejectedSubmission(`${shown} is a link or not a regular file`)
  if (!lstatSync(path).isFile()) throw notRegular()
  const handle = openSync(path, constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0))
  try {
    const stats = fstatSync(handle)
    if (!stats.isFile()) throw notRegular()
    const buffer = Buffer.allocUnsafe(Math.min(stats.size, maxBytes) + 1)
    let length = 0
    for (let read = -1; read !== 0 && length < buffer.length; length += read) {
      read = readSync(handle, buffer, length, buffer.length - length, null)
    }
    if (length > maxBytes) throw new RejectedSubmission(`${shown} is larger than ${maxBytes} bytes`)
    return decodeText(buffer.subarray(0, length))
  } finally {
    closeSync(handle)
  }
}
