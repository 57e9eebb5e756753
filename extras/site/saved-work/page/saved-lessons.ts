/**
 * The record of lessons, kept in the browser. Each lesson has a key of its own, so tabs cannot overwrite each other's.
 */
import {
  type LessonRecord,
  type LessonRecords,
  lessonRecordOf,
  mergeRecords,
  nameOf,
  PAUSE_SECONDS,
} from '#lessons/engine/record.ts'
import { keysWith, read, write } from './storage.ts'

const LESSON = 'kit.lesson.'
const NAME = 'kit.name'
const SAVE_TIME_AFTER_SECONDS = 5

/** A damaged entry counts as a lesson that is not begun. */
export function readRecord(id: string): LessonRecord {
  return lessonRecordOf(readEntry(id))
}

export function readRecords(): LessonRecords {
  const ids = keysWith(LESSON).map((key) => key.slice(LESSON.length))
  return Object.fromEntries(ids.map((id) => [id, readRecord(id)]))
}

/** It keeps the fields that only a newer version knows. */
export function changeRecord(id: string, change: Partial<LessonRecord>): void {
  write(LESSON + id, JSON.stringify({ ...readEntry(id), ...readRecord(id), ...change }))
}

/** The name that the learner has given for their download. It is empty if they have given none. */
export function readName(): string {
  return nameOf(read(NAME))
}

export function saveName(name: string): void {
  write(NAME, name || undefined)
}

/** For a record that comes in a file. */
export function importRecords(records: LessonRecords): void {
  for (const [id, record] of Object.entries(records)) changeRecord(id, mergeRecords(readRecord(id), record))
}

/** Adds up the time between keys and clicks, until the lesson is passed. A look at a lesson leaves no record. */
export function countTime(id: string): void {
  let lastMs = Date.now()
  const count = () => {
    const seconds = (Date.now() - lastMs) / 1000
    const isBegun = read(LESSON + id) !== undefined
    if (seconds < (isBegun ? SAVE_TIME_AFTER_SECONDS : PAUSE_SECONDS)) return
    lastMs = Date.now()
    const record = readRecord(id)
    if (seconds < PAUSE_SECONDS && !record.passed) changeRecord(id, { seconds: record.seconds + seconds })
  }
  for (const event of ['keydown', 'pointerdown']) addEventListener(event, count, { capture: true })
}

/** Gives the class `passed` to each link to a lesson that is passed. */
export function markPassedLessons(): void {
  for (const link of document.querySelectorAll<HTMLElement>('[data-lesson-id]')) {
    const isPassed = link.classList.toggle('passed', readRecord(link.dataset.lessonId!).passed)
    link.setAttribute('aria-description', isPassed ? 'Passed' : '')
  }
}

function readEntry(id: string): object {
  try {
    const entry: unknown = JSON.parse(read(LESSON + id) ?? 'null')
    return (typeof entry === 'object' && entry) || {}
  } catch {
    return {}
  }
}
