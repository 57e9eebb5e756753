/**
 * Where a learner is in the course, by their record.
 *
 * These functions know only ids and their order. So they give the same answer when a lesson is inserted behind the
 * learner, and they work for any stop on the way that has an entry in the record.
 */
import type { LessonRecord, LessonRecords } from './record.ts'

export interface Stop {
  readonly id: string
  /** It does not count towards a finished chapter, and nobody is sent back to it. */
  readonly isOptional?: boolean
}

interface Stops<Each extends Stop> {
  readonly lessons: readonly Each[]
}

/**
 * The last lesson is passed, and not only by way of a checkpoint: the learner has passed most lessons, or has taken no
 * checkpoint at all.
 */
export function isFinished({ lessons }: Stops<Stop>, records: LessonRecords): boolean {
  const own = lessons.filter(({ isOptional }) => !isOptional).map(({ id }) => records[id])
  const hasPassedMost = own.filter((record) => record?.passed).length > own.length / 2
  return own.at(-1)?.passed === true && (hasPassedMost || !own.some((record) => record?.tookCheckpoint))
}

/** Where the learner goes on in this chapter. Undefined if it is finished, or if they have watched all that is left. */
export function nextLesson<Each extends Stop>(chapter: Stops<Each>, records: LessonRecords): Each | undefined {
  if (isFinished(chapter, records)) return undefined
  const { lessons } = chapter
  return (
    firstOpenFrom(lastWorkedOn(lessons, records), lessons, records) ??
    lessons.find((lesson) => !lesson.isOptional && !isDone(lesson, records))
  )
}

/** Where Continue leads: to the lesson that was last worked on, or to what follows it. */
export function currentLesson<Each extends Stop>(
  chapters: readonly Stops<Each>[],
  records: LessonRecords,
): Each | undefined {
  const last = lastWorkedOn(
    chapters.flatMap(({ lessons }) => lessons),
    records,
  )
  const at = last ? chapters.findIndex(({ lessons }) => lessons.includes(last)) : 0
  const inOrder = [...chapters.slice(at), ...chapters.slice(0, at)]
  return (
    firstOpenFrom(last, chapters[at]?.lessons ?? [], records) ??
    inOrder.map((chapter) => nextLesson(chapter, records)).find((lesson) => lesson !== undefined)
  )
}

/** A time for `workedAt`. It is later than all others, also if the record comes from a machine whose clock is ahead. */
export function workedNow(records: LessonRecords): number {
  return Object.values(records).reduce((latest, { workedAt = 0 }) => Math.max(latest, workedAt + 1), Date.now())
}

/** Continue follows the lesson that was last worked on. A lesson that is passed does not draw it back. */
export function withWorkTime(records: LessonRecords, id: string, change: Partial<LessonRecord>): Partial<LessonRecord> {
  return records[id]?.passed ? change : { ...change, workedAt: workedNow(records) }
}

function firstOpenFrom<Each extends Stop>(
  first: Each | undefined,
  lessons: readonly Each[],
  records: LessonRecords,
): Each | undefined {
  return lessons.slice(first ? lessons.indexOf(first) : 0).find((lesson) => !isDone(lesson, records))
}

/** Older records have no times. There, it is the furthest lesson that was run or passed. */
function lastWorkedOn<Each extends Stop>(lessons: readonly Each[], records: LessonRecords): Each | undefined {
  const timeOf = ({ id }: Stop) => records[id]?.workedAt ?? 0
  const begun = lessons.filter((each) => timeOf(each) > 0 || isDone(each, records) || records[each.id]?.runs)
  return begun.toSorted((a, b) => timeOf(a) - timeOf(b)).at(-1)
}

function isDone({ id }: Stop, records: LessonRecords): boolean {
  return records[id]?.passed === true || records[id]?.watched === true
}
