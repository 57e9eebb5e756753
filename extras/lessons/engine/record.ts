/**
 * What a learner has done in each lesson. It is kept for the learner to see, and the kit sends it nowhere.
 *
 * It travels with the download, as one small file. Anybody can edit this file, so it is never trusted and gives no
 * points.
 */
import type { Question } from './lesson.ts'

export interface LessonRecord {
  /** The time at work. Pauses do not count. */
  readonly seconds: number
  readonly runs: number
  /** How many hints were shown. */
  readonly hints: number
  readonly sawLines: boolean
  /** The learner has put our checkpoint of this lesson into their file, here or to begin the next lesson. */
  readonly tookCheckpoint: boolean
  /** The index of the answer that was given first. Read it with `firstAnswerOf`, because a question can change. */
  readonly firstAnswer?: number | undefined
  /** The checksum of the question that was answered. */
  readonly asked?: number | undefined
  /** The learner has watched our lines pass. Without `passed`, they have only answered and watched. */
  readonly watched?: boolean | undefined
  /** When the learner last worked on it before it was passed, in milliseconds since 1970. */
  readonly workedAt?: number | undefined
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
const MAX_NAME_LENGTH = 80

/** A later version of the kit has written the record. It is not damaged, and this version must leave it alone. */
export class NewerRecordError extends Error {}

/** @param name the learner's, if they have given it for a download */
export function recordText(lessons: LessonRecords, name?: string): string {
  return `${JSON.stringify({ version: VERSION, name: name || undefined, lessons }, null, 2)}\n`
}

/** Throws if the text is no record. A field that makes no sense counts as empty. */
export function parseRecord(text: string): LessonRecords {
  const { version, lessons } = (JSON.parse(text) ?? {}) as { version?: unknown; lessons?: unknown }
  if (typeof version === 'number' && version > VERSION) throw new NewerRecordError('a newer version has written it')
  if (version !== VERSION || typeof lessons !== 'object' || lessons === null) {
    throw new Error(`it is not a record of lessons in version ${VERSION}`)
  }
  const entries = Object.entries(lessons).filter(([id]) => LESSON_ID.test(id))
  return Object.fromEntries(entries.map(([id, value]) => [id, lessonRecordOf(value)]))
}

/** The learner's name in the text of a record, as one short line. It is empty if they have given none. */
export function parseName(text: string): string {
  return nameOf((JSON.parse(text) as { name?: unknown } | null)?.name)
}

export function nameOf(value: unknown): string {
  if (typeof value !== 'string') return ''
  return value
    .replace(/[\p{Cc}\p{Bidi_Control}\s]+/gu, ' ')
    .trim()
    .slice(0, MAX_NAME_LENGTH)
}

/** Makes a record of any value. Of `undefined`, it makes that of a lesson that is not begun. */
export function lessonRecordOf(value: unknown): LessonRecord {
  const fields = (value ?? {}) as Record<string, unknown>
  const count = (field: unknown) =>
    typeof field === 'number' && field >= 0 ? Math.min(Math.round(field), MAX_COUNT) : undefined
  const integer = (field: unknown) => (Number.isSafeInteger(field) ? (field as number) : undefined)
  return {
    seconds: count(fields.seconds) ?? 0,
    runs: count(fields.runs) ?? 0,
    hints: count(fields.hints) ?? 0,
    sawLines: fields.sawLines === true,
    tookCheckpoint: fields.tookCheckpoint === true,
    firstAnswer: count(fields.firstAnswer),
    asked: integer(fields.asked),
    watched: fields.watched === true || undefined,
    workedAt: integer(fields.workedAt),
    passed: fields.passed === true,
  }
}

/** For a record that comes from another place. Merging the same one twice changes nothing. */
export function mergeRecords(own: LessonRecord, other: LessonRecord): LessonRecord {
  const answered = [own, other].filter(({ firstAnswer }) => firstAnswer !== undefined)
  const first = answered.find(({ asked }) => asked !== undefined) ?? answered[0]
  return {
    seconds: Math.max(own.seconds, other.seconds),
    runs: Math.max(own.runs, other.runs),
    hints: Math.max(own.hints, other.hints),
    sawLines: own.sawLines || other.sawLines,
    tookCheckpoint: own.tookCheckpoint || other.tookCheckpoint,
    firstAnswer: first?.firstAnswer,
    asked: first?.asked,
    watched: own.watched || other.watched,
    workedAt: Math.max(own.workedAt ?? 0, other.workedAt ?? 0) || undefined,
    passed: own.passed || other.passed,
  }
}

/** What the record keeps of an answer. */
export function answerRecord(question: Question, firstAnswer: number): Pick<LessonRecord, 'firstAnswer' | 'asked'> {
  return { firstAnswer, asked: checksumOf(question) }
}

/** Undefined if the learner has not answered, or has answered the question when it had other words. */
export function firstAnswerOf({ firstAnswer, asked }: LessonRecord, question: Question): number | undefined {
  const isAnswer = firstAnswer !== undefined && firstAnswer < question.answers.length
  return isAnswer && asked === checksumOf(question) ? firstAnswer : undefined
}

/** "6 minutes, 3 runs, 1 hint". It is empty for a lesson that is not begun. */
export function describeRecord(record: LessonRecord): string {
  const { seconds, runs, hints, sawLines, tookCheckpoint, watched, passed } = record
  const counted = (count: number, noun: string) => count > 0 && `${count} ${noun}${count === 1 ? '' : 's'}`
  const sawOurs = watched && !passed ? 'watched' : sawLines && 'saw the lines'
  const words = [
    counted(Math.ceil(seconds / 60), 'minute'),
    counted(runs, 'run'),
    counted(hints, 'hint'),
    tookCheckpoint ? 'took the checkpoint' : sawOurs,
  ]
  return words.filter(Boolean).join(', ')
}

/** FNV-1a, of the words and the order of the answers. The replies do not count. */
function checksumOf({ text, answers }: Question): number {
  let hash = 0x811c9dc5
  for (const character of [text, ...answers.map((answer) => answer.text)].join('\n')) {
    hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193)
  }
  return hash >>> 0
}
