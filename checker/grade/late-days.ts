/**
 * Counts the days by which a submission is late. A student's own due date in Moodle counts if it is later than `due`,
 * or if there is no `due`.
 *
 * Moodle and Blackboard write times without a zone. Such a time is read in the instructor's `time_zone`, or else with
 * the offset of `due`. If the zone stays unknown, so does the exact number of days.
 */

import { isFromMoodle } from '../intake/owners.ts'
import { offsetMsAt, offsetMsOf, readTime, zoneIn } from '../intake/platform-time.ts'
import type { Decisions, Question } from '../shared/decisions.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { answerAbout } from './pasted-answers.ts'

export interface Lateness {
  /** The lowest possible number. */
  readonly days: number
  /** The share of the points that remains, from 0 to 1. */
  readonly kept: number
  /** Set if the deduction may be higher. */
  readonly question?: Question
}

const MINUTE_MS = 60 * 1000
const DAY_MS = 24 * 60 * MINUTE_MS
/** The zones of the world lie between these. */
const ANY_ZONE = ['+14:00', '-12:00']
const LOCAL_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC'

const WITHOUT_TIMES: Question = {
  text: 'These uploads have no time of submission, so they may be late',
  isAboutClass: true,
  lines: [
    {
      label: 'If you have collected them at the deadline, or have given late_days to each late one:',
      line: 'collected_at_deadline: true',
    },
  ],
}

/** Canvas has no times, but marks late submissions. */
export function isFromCanvas(grade: SubmissionGrade): boolean {
  return grade.entry !== undefined && !isFromMoodle(grade)
}

export function latenessOf(grade: SubmissionGrade, decisions: Decisions): Lateness {
  const { free_days = 0, percent_per_day = 0 } = decisions.late ?? {}
  const keptAfter = (days: number) => Math.max(0, 1 - (Math.max(0, days - free_days) * percent_per_day) / 100)
  const lateBy = (days: number): Lateness => ({ days, kept: keptAfter(days) })
  const askIfDeductionsDiffer = (possibleDays: readonly number[], question: Question): Lateness => {
    const lowest = lateBy(Math.min(...possibleDays))
    return possibleDays.every((days) => keptAfter(days) === lowest.kept) ? lowest : { ...lowest, question }
  }
  const { late_days, submitted = grade.submitted, upload } = decisions.students?.[grade.id] ?? {}
  const howLate = (reason: string): Question => ({
    text: `${reason}. By how many days?`,
    lines: [
      answerAbout(grade.id, 'To count it as on time:', 'late_days: 0', upload),
      answerAbout(grade.id, 'To count it as late, with your number of days:', 'late_days: 1', upload),
    ],
  })
  const unknown = (reason: string) => askIfDeductionsDiffer([0, Number.MAX_SAFE_INTEGER], howLate(reason))
  if (late_days !== undefined) return lateBy(late_days)
  // A date alone lasts until its end.
  const due = (decisions.due ?? grade.due)?.replace(/^\d{4}-\d\d-\d\d$/, '$&T23:59')
  if (submitted === undefined && due !== undefined && grade.isNotInWorksheet) {
    return unknown('The worksheet shows no submission. Download the worksheet again, because the work may be late')
  }
  if (grade.late && (submitted === undefined || due === undefined)) return unknown('Canvas says that it is late')
  if (submitted === undefined) {
    const isOnTime = decisions.collected_at_deadline || isFromCanvas(grade)
    return isOnTime ? lateBy(0) : askIfDeductionsDiffer([0, Number.MAX_SAFE_INTEGER], WITHOUT_TIMES)
  }
  if (due === undefined) return lateBy(0)
  if (readTime(submitted) === undefined) return unknown(`"${submitted}" cannot be read as a time, so it may be late`)
  if (grade.due !== undefined && readTime(grade.due) === undefined) {
    return unknown(`The student's own due date, "${grade.due}", cannot be read as a time, so the work may be late`)
  }
  const zone = decisions.time_zone ?? offsetIn(due)
  // A deadline without seconds includes its whole minute.
  const graceMs = /\d:\d\d:\d\d/.test(due) ? 0 : MINUTE_MS - 1
  const daysAt = (at: string) =>
    (zone ? [zone] : ANY_ZONE).map((each) => {
      const dueMs = Math.max(instantOf(due, each), instantOf(grade.due ?? due, each))
      return daysBetween(dueMs + graceMs, instantOf(at, each), each)
    })
  const lateness = askIfDeductionsDiffer(daysAt(submitted), {
    text: 'Which submissions are late depends on the time zone',
    isAboutClass: true,
    lines: [{ label: "If the course is in this computer's zone:", line: `time_zone: ${LOCAL_ZONE}` }],
  })
  const { changedAfterwards } = grade
  if (lateness.question || changedAfterwards === undefined || submitted !== grade.submitted) return lateness
  const reason =
    `The worksheet says "${submitted}", but the upload has a file of ${changedAfterwards}. ` +
    'Download the worksheet again, because the work may be late'
  return askIfDeductionsDiffer([lateness.days, Math.min(...daysAt(changedAfterwards))], howLate(reason))
}

/** Each day ends when the zone's clocks show the time of `due` again, so it can have 23 or 25 hours. */
function daysBetween(dueMs: number, submittedMs: number, zone: string): number {
  if (submittedMs <= dueMs) return 0
  const clockAt = (instantMs: number) => instantMs + offsetMsAt(zone, instantMs)
  // In the hour that repeats when summer time ends, a later instant can have an earlier time.
  return Math.max(1, Math.ceil((clockAt(submittedMs) - clockAt(dueMs)) / DAY_MS))
}

/**
 * Two offsets say nothing about the zone of the course: a time in `Z` is often a converted one, and `-12:00` means
 * "anywhere on earth".
 */
function offsetIn(time: string): string | undefined {
  return /(?!-12)[+-].+/.exec(zoneIn(time) ?? '')?.[0]
}

function instantOf(time: string, zone: string): number {
  const timeMs = readTime(time)!
  return zoneIn(time) ? timeMs : timeMs - offsetMsOf(zone, timeMs)
}
