/** The record of lessons in a folder of the kit. It is the same file as in the download of a page. */
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { printable } from '../terminal/layout.ts'
import type { Chapter } from './lesson.ts'
import { readChapters } from './read-chapters.ts'
import {
  type LessonRecord,
  type LessonRecords,
  lessonRecordOf,
  nextLesson,
  parseRecord,
  RECORD_FILE,
  recordText,
} from './record.ts'

/** A damaged file is set aside, and the record begins again. */
export function readRecords(root: string): LessonRecords {
  const path = join(root, RECORD_FILE)
  if (!existsSync(path)) return {}
  const text = readFileSync(path, 'utf8').replace(/^\uFEFF/, '')
  try {
    return parseRecord(text)
  } catch (error) {
    renameSync(path, `${path}.damaged`)
    console.error(
      `${RECORD_FILE} cannot be read: ${printable((error as Error).message)}. It is now ${RECORD_FILE}.damaged. ` +
        'Your code is unchanged.',
    )
    return {}
  }
}

export function readRecord(root: string, id: string): LessonRecord {
  return lessonRecordOf(readRecords(root)[id])
}

export function changeRecord(root: string, id: string, change: Partial<LessonRecord>): void {
  const records = readRecords(root)
  writeRecords(root, { ...records, [id]: lessonRecordOf({ ...records[id], ...change }) })
}

/** Returns whether there was something to forget. */
export function forgetChapter(root: string, { lessons }: Chapter): boolean {
  const entries = Object.entries(readRecords(root))
  const kept = entries.filter(([id]) => lessons.every((lesson) => lesson.id !== id))
  if (kept.length < entries.length) writeRecords(root, Object.fromEntries(kept))
  return kept.length < entries.length
}

/** "lesson 4 of 11", by the step of each chapter that is begun and not finished. */
export function placesInChapters(root: string): Map<string, string> {
  const records = readRecords(root)
  const places = new Map<string, string>()
  for (const chapter of Object.keys(records).length > 0 ? readChapters(root) : []) {
    const next = nextLesson(chapter, records)
    const isBegun = chapter.lessons.some(({ id }) => id in records)
    if (next && isBegun) places.set(chapter.step, `lesson ${next.number} of ${chapter.lessons.length}`)
  }
  return places
}

/** A crash in the middle leaves the old file. */
function writeRecords(root: string, records: LessonRecords): void {
  const path = join(root, RECORD_FILE)
  if (Object.keys(records).length === 0) {
    rmSync(path, { force: true })
    return
  }
  writeFileSync(`${path}.${process.pid}`, recordText(records))
  renameSync(`${path}.${process.pid}`, path)
}
