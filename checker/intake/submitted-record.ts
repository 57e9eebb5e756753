/** The record of lessons in a submission. Students can write anything into it, so it never gives points. */
import { lstatSync } from 'node:fs'
import { basename, join } from 'node:path'
import { type LessonRecords, mergeRecords, parseName, parseRecord, RECORD_FILE } from '#lessons/engine/record.ts'
import { readRegularFile } from './take-in.ts'

export const RECORD_NAME = basename(RECORD_FILE)
/** The record of a hundred lessons has about 30,000 bytes. */
export const MAX_RECORD_BYTES = 64 * 1024

export interface SubmittedRecord {
  /** Undefined if the file is damaged. */
  readonly lessons: LessonRecords | undefined
  /** The name that the learner has given to the download, or an empty string. */
  readonly name: string
}

export interface MergedRecords {
  readonly lessonRecords?: LessonRecords
  /** For the instructor. */
  readonly remarks?: readonly string[]
}

/** @param folder holds the labs of a submission, or its folder `labs` */
export function findRecordFile(folder: string): string | undefined {
  const labs = join(folder, 'labs')
  const places = lstatSync(labs, { throwIfNoEntry: false })?.isDirectory() ? [labs, folder] : [folder]
  return places.map((place) => join(place, RECORD_NAME)).find((file) => lstatSync(file, { throwIfNoEntry: false }))
}

export function readSubmittedRecord(file: string): SubmittedRecord {
  try {
    const text = readRegularFile(file, RECORD_FILE, MAX_RECORD_BYTES)
    return { lessons: parseRecord(text), name: parseName(text) }
  } catch {
    return { lessons: undefined, name: '' }
  }
}

/** Merges the records of one student's uploads, the latest first. A damaged one is left out, with a remark. */
export function mergeSubmittedRecords(all: readonly SubmittedRecord[]): MergedRecords {
  const merged = new Map<string, LessonRecords[string]>()
  for (const [id, record] of all.flatMap(({ lessons }) => Object.entries(lessons ?? {}))) {
    merged.set(id, mergeRecords(merged.get(id) ?? record, record))
  }
  const remark = `${RECORD_FILE} is damaged, too large or of a newer version, and was left out. The points do not depend on it`
  return {
    ...(merged.size > 0 && { lessonRecords: Object.fromEntries(merged) }),
    ...(all.some(({ lessons }) => !lessons) && { remarks: [remark] }),
  }
}
