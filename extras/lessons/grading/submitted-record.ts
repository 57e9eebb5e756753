/** Reads the record of lessons in a submission. Students can write anything into it, so it never gives points. */
import { basename } from 'node:path'
import type { Delivery } from '../../../checker/intake/deliveries.ts'
import { MAX_RECORD_BYTES, type RecordFile, type SubmittedRecord } from '../../../checker/intake/submitted-record.ts'
import { readRegularFile } from '../../../checker/intake/take-in.ts'
import { type LessonRecords, mergeRecords, parseName, parseRecord, RECORD_FILE } from '../engine/record.ts'

interface RecordWithLessons extends SubmittedRecord {
  /** Undefined if the file is damaged. */
  readonly lessons?: LessonRecords
}

const LEFT_OUT = `${RECORD_FILE} is damaged, too large or of a newer version, and was left out. The points do not depend on it`

export const LESSON_RECORD: RecordFile = { name: basename(RECORD_FILE), read: readRecord }

/** Merges the records of one student's uploads, the latest first. Undefined if none of them has a lesson. */
export function lessonRecordsOf({ uploads = [] }: Delivery): LessonRecords | undefined {
  const all: RecordWithLessons[] = uploads.flatMap(({ record }) => record ?? [])
  const merged = new Map<string, LessonRecords[string]>()
  for (const [id, record] of all.flatMap(({ lessons }) => Object.entries(lessons ?? {}))) {
    merged.set(id, mergeRecords(merged.get(id) ?? record, record))
  }
  return merged.size > 0 ? Object.fromEntries(merged) : undefined
}

function readRecord(file: string): RecordWithLessons {
  try {
    const text = readRegularFile(file, RECORD_FILE, MAX_RECORD_BYTES)
    return { lessons: parseRecord(text), name: parseName(text) }
  } catch {
    return { name: '', remark: LEFT_OUT }
  }
}
