/**
 * The record of lessons in a folder of the kit. It is the same file as in the download of a page.
 *
 * Nothing in it is ever dropped: a change keeps the lessons and fields that this version does not know.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { replaceFile, setAside } from '#kit/system/files.mjs'
import { printable } from '#terminal/layout.ts'
import { UsageError } from '#terminal/usage-error.ts'
import type { Chapter } from './lesson.ts'
import { nextLesson } from './progress.ts'
import { readChapters } from './read-chapters.ts'
import {
  type LessonRecord,
  type LessonRecords,
  lessonRecordOf,
  mergeRecords,
  NewerRecordError,
  parseRecord,
  RECORD_FILE,
  recordText,
} from './record.ts'

/** The file as it is, with all that this version does not know. */
interface Content {
  readonly name?: string | undefined
  readonly lessons: Readonly<Record<string, object>>
}

/** A damaged file is set aside, and the record begins again. Throws a UsageError if a newer version has written it. */
export function readRecords(root: string): LessonRecords {
  return parseRecord(readText(root))
}

export function readRecord(root: string, id: string): LessonRecord {
  return lessonRecordOf(readRecords(root)[id])
}

export function changeRecord(root: string, id: string, change: Partial<LessonRecord>): void {
  changeContent(root, ({ lessons }) => ({
    lessons: { ...lessons, [id]: withChange(lessons[id], (record) => ({ ...record, ...change })) },
  }))
}

/** For a record that comes from a download. */
export function importRecords(root: string, records: LessonRecords, name: string): void {
  changeContent(root, (own) => {
    const merged = Object.entries(records).map(([id, other]) => [
      id,
      withChange(own.lessons[id], (record) => mergeRecords(record, other)),
    ])
    return { name: own.name || name || undefined, lessons: { ...own.lessons, ...Object.fromEntries(merged) } }
  })
}

export function hasBegunChapter(root: string, { lessons }: Chapter): boolean {
  const records = readRecords(root)
  return lessons.some(({ id }) => id in records)
}

export function forgetChapter(root: string, chapter: Chapter): void {
  const isKept = ([id]: [string, object]) => chapter.lessons.every((lesson) => lesson.id !== id)
  changeContent(root, ({ lessons }) => ({ lessons: Object.fromEntries(Object.entries(lessons).filter(isKept)) }))
}

/** "lesson 4 of 11", by the step of each chapter that is begun and not finished. */
export function placesInChapters(root: string): Map<string, string> {
  const places = new Map<string, string>()
  const records = readRecordsOrNone(root)
  for (const chapter of Object.keys(records).length > 0 ? readChapters(root) : []) {
    const next = nextLesson(chapter, records)
    const isBegun = chapter.lessons.some(({ id }) => id in records)
    if (next && isBegun) places.set(chapter.step, `lesson ${next.number} of ${chapter.lessons.length}`)
  }
  return places
}

/** The labs can do without a record that this version cannot read. */
function readRecordsOrNone(root: string): LessonRecords {
  try {
    return readRecords(root)
  } catch (error) {
    if (error instanceof UsageError) return {}
    throw error
  }
}

function withChange(entry: unknown, change: (record: LessonRecord) => LessonRecord): object {
  return { ...(typeof entry === 'object' && entry), ...lessonRecordOf(change(lessonRecordOf(entry))) }
}

/** The text of a valid record. */
function readText(root: string): string {
  const path = join(root, RECORD_FILE)
  if (!existsSync(path)) return recordText({})
  const text = decodeText(readFileSync(path))
  try {
    parseRecord(text)
    return text
  } catch (error) {
    if (error instanceof NewerRecordError) {
      throw new UsageError(
        `A newer version of the kit has written ${RECORD_FILE}, so this one leaves it alone. ` +
          'Run npm run update, or move that file away to begin a new record.',
      )
    }
    const aside = RECORD_FILE + setAside(path).slice(path.length)
    console.error(
      `${RECORD_FILE} cannot be read: ${printable((error as Error).message)}. It is now ${aside}. Your code is unchanged.`,
    )
    return recordText({})
  }
}

/** A crash in the middle leaves the old file. */
function changeContent(root: string, change: (content: Content) => Content): void {
  const path = join(root, RECORD_FILE)
  const content: Content = JSON.parse(readText(root))
  replaceFile(path, `${JSON.stringify({ ...content, ...change(content) }, null, 2)}\n`)
}
