/**
 * What a learner has done in each lesson. It is kept for the learner to see, and the kit sends it nowhere.
 *
 * It travels with the download, as one small file. Anybody can edit this file, so it is never trusted and gives no
 * points.
 */
import type { Chapter, Lesson } from './lesson.ts'

export interface LessonRecord {
  /** The time at work. Pauses do not count. */
  readonly seconds: number
  readonly runs: number
  /** How many hints were shown. */
  readonly hints: number
  readonly sawLines: boolean
  readonly tookCheckpoint: boolean
  /** The index of the answer that was given first. */
  readonly firstAnswer?: number | undefined
  readonly passed: boolean
}

/** By the id of the lesson. */
export type LessonRecords = Readonly<Record<string, LessonRecord>>

/** From the folder of the kit, and in the download. */
export const RECORD_FILE = 'labs/lesson-record.json'
/** A longer time without a key, a click or a save counts as a pause. */
export const PAUSE_SECONDS = 180

/** "scheduler-10", "scheduler-outline" or "shop-open" */
export const LESSON_ID = /^[a-z]{1,30}-[a-z\d-]{1,60}$/

const VERSION = 1
const MAX_COUNT = 1_000_000

export function recordText(lessons: LessonRecords): string {
  return `${JSON.stringify({ version: VERSION, lessons }, null, 2)}\n`
}

/** Throws if the text is no record. A field that makes no sense counts as empty. */
export function parseRecord(text: string): LessonRecords {
  const { version, lessons } = (JSON.parse(text) ?? {}) as { version?: unknown; lessons?: unknown }
  if (version !== VERSION || typeof lessons !== 'object' || lessons === null) {
    throw new Error(`it is not a record of lessons in version ${VERSION}`)
  }
  const entries = Object.entries(lessons).filter(([id]) => LESSON_ID.test(id))
  return Object.fromEntries(entries.map(([id, value]) => [id, lessonRecordOf(value)]))
}

/** Makes a record of any value. Of `undefined`, it makes that of a lesson that is not begun. */
export function lessonRecordOf(value: unknown): LessonRecord {
  const fields = (value ?? {}) as Record<string, unknown>
  const count = (field: unknown) =>
    typeof field === 'number' && field >= 0 ? Math.min(Math.round(field), MAX_COUNT) : undefined
  return {
    seconds: count(fields.seconds) ?? 0,
    runs: count(fields.runs) ?? 0,
    hints: count(fields.hints) ?? 0,
    sawLines: fields.sawLines === true,
    tookCheckpoint: fields.tookCheckpoint === true,
    firstAnswer: count(fields.firstAnswer),
    passed: fields.passed === true,
  }
}

/** For a record that comes from another place. Merging the same one twice changes nothing. */
export function mergeRecords(own: LessonRecord, other: LessonRecord): LessonRecord {
  return {
    seconds: Math.max(own.seconds, other.seconds),
    runs: Math.max(own.runs, other.runs),
    hints: Math.max(own.hints, other.hints),
    sawLines: own.sawLines || other.sawLines,
    tookCheckpoint: own.tookCheckpoint || other.tookCheckpoint,
    firstAnswer: own.firstAnswer ?? other.firstAnswer,
    passed: own.passed || other.passed,
  }
}

/** The lesson after the highest one that is passed. Undefined if the chapter is finished. */
export function nextLesson<Each extends Pick<Lesson, 'id'>>(
  { lessons }: { readonly lessons: readonly Each[] },
  records: LessonRecords,
): Each | undefined {
  return lessons[lessons.findLastIndex(({ id }) => records[id]?.passed) + 1]
}

/**
 * Where the learner is: in the last chapter in which they have passed a lesson, or else in the next one that is not
 * finished.
 */
export function currentLesson<Each extends Pick<Lesson, 'id'>>(
  chapters: readonly { readonly lessons: readonly Each[] }[],
  records: LessonRecords,
): Each | undefined {
  const last = Math.max(
    0,
    chapters.findLastIndex(({ lessons }) => lessons.some(({ id }) => records[id]?.passed)),
  )
  const inOrder = [...chapters.slice(last), ...chapters.slice(0, last)]
  return inOrder.map((chapter) => nextLesson(chapter, records)).find((lesson) => lesson !== undefined)
}

/**
 * What must happen to the learner's file before a lesson begins.
 *
 * `replace`: it has no work of theirs, so it becomes the checkpoint before the lesson. `ask`: it has work that has not
 * passed the lesson before this one. `keep`: they go on with it.
 */
export function prepareFile(
  { id, number }: Lesson,
  file: { readonly text: string; readonly stub: string; readonly checkpoints: readonly string[] },
  { lessons }: Pick<Chapter, 'lessons'>,
  records: LessonRecords,
): 'replace' | 'ask' | 'keep' {
  const { text, stub, checkpoints } = file
  const hasPassedFrom = (first: number) => lessons.some((each) => each.number >= first && records[each.id]?.passed)
  const checkpoint = checkpoints.indexOf(text)
  if (checkpoints[number - 1] === undefined || checkpoint === number - 1 || checkpoint === number) return 'keep'
  // Somebody who has only looked at a later lesson has its checkpoint, too.
  if (checkpoint > number && hasPassedFrom(number)) return 'keep'
  if (checkpoint !== -1 || text === stub) return 'replace'
  return hasPassedFrom(number - 1) || (records[id]?.runs ?? 0) > 0 ? 'keep' : 'ask'
}

/** "6 minutes, 3 runs, 1 hint, predicted right". It is empty for a lesson that is not begun. */
export function describeRecord(record: LessonRecord, rightAnswer: number): string {
  const { seconds, runs, hints, sawLines, tookCheckpoint, firstAnswer } = record
  const counted = (count: number, noun: string) => count > 0 && `${count} ${noun}${count === 1 ? '' : 's'}`
  const words = [
    counted(Math.ceil(seconds / 60), 'minute'),
    counted(runs, 'run'),
    counted(hints, 'hint'),
    tookCheckpoint ? 'took the checkpoint' : sawLines && 'saw the lines',
    firstAnswer !== undefined && `predicted ${firstAnswer === rightAnswer ? 'right' : 'wrong'}`,
  ]
  return words.filter(Boolean).join(', ')
}
