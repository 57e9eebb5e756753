/** The record of lessons in a submission. Students can write anything into it, so it only feeds the class page. */
import { lstatSync } from 'node:fs'
import { basename, join } from 'node:path'
import { type LessonRecords, mergeRecords, parseRecord, RECORD_FILE } from '#course/lessons/record.ts'
import { readRegularFile } from '../intake.ts'

export const RECORD_NAME = basename(RECORD_FILE)
/** The record of a hundred lessons has about 20,000 bytes. */
export const MAX_RECORD_BYTES = 64 * 1024

export interface SubmittedRecord {
  readonly lessonRecords?: LessonRecords
  /** For the instructor. */
  readonly remarks?: readonly string[]
}

/** @param folder holds the labs of a submission */
export function findRecordFile(folder: string): string | undefined {
  const file = join(folder, RECORD_NAME)
  return lstatSync(file, { throwIfNoEntry: false }) && file
}

/** Merges the records of one student's uploads, the latest first. A damaged one is left out, with a remark. */
export function readSubmittedRecords(files: readonly string[]): SubmittedRecord {
  const all = files.map(readOrUndefined)
  const merged = new Map<string, LessonRecords[string]>()
  for (const [id, record] of all.flatMap((records) => Object.entries(records ?? {}))) {
    merged.set(id, mergeRecords(merged.get(id) ?? record, record))
  }
  const remark = `${RECORD_FILE} is damaged or too large, and was left out. The points do not depend on it`
  return {
    ...(merged.size > 0 && { lessonRecords: Object.fromEntries(merged) }),
    ...(all.includes(undefined) && { remarks: [remark] }),
  }
}

function readOrUndefined(file: string): LessonRecords | undefined {
  try {
    return parseRecord(readRegularFile(file, RECORD_FILE, MAX_RECORD_BYTES))
  } catch {
    return undefined
  }
}
