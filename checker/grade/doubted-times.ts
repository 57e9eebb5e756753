/** Deadlines, worksheets and answers about lateness that do not fit the uploads. */
import { counted } from '#kit/counted.ts'
import { isFromMoodle } from '../intake/owners.ts'
import { readTime } from '../intake/platform-time.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import type { Disagreement } from './disagreements.ts'
import type { GradedRun, History, LateAnswer, WrittenAssignment } from './history.ts'
import { latenessOf } from './late-days.ts'

/** A few students hand in early or have an extension, so even a wrong deadline leaves some on time. */
const MOST_OF_CLASS = 0.75
const HALF_A_YEAR_MS = 183 * 24 * 60 * 60 * 1000

export function doubtDeadline(decisions: Decisions, { grades, steps }: GradedRun): Disagreement[] {
  const { due, late, students = {}, reused = [] } = decisions
  const ask = (text: string, holds: readonly SubmissionGrade[]): Disagreement[] => {
    const about = { kind: 'deadline', detail: `due: ${due ?? 'none'}`, scope: steps }
    return holds.length > 0 ? [{ ...about, text, label: 'If that is what you mean:', holds }] : []
  }
  if (late?.percent_per_day === undefined) {
    const expectsDeduction = (grade: SubmissionGrade) =>
      (late ?? students[grade.id]?.late_days ?? students[grade.id]?.submitted) !== undefined &&
      latenessOf(grade, decisions).days > (late?.free_days ?? 0)
    return ask('Late days cost nothing, because "late" has no percent_per_day. Add it', grades.filter(expectsDeduction))
  }
  // Last week's deadline has a question of its own.
  if (late.percent_per_day === 0 || reused.some(({ student }) => student === undefined)) return []

  const timeOf = (grade: SubmissionGrade) => students[grade.id]?.submitted ?? grade.submitted
  const timed = grades.filter((grade) => timeOf(grade) !== undefined)
  const unanswered = timed.filter(({ id }) => students[id]?.late_days === undefined)
  const withoutDue = unanswered.filter((grade) => (due ?? grade.due) === undefined)
  if (withoutDue.length > 0) return ask('No deadline is known, so "late" deducts nothing. Add "due"', withoutDue)

  const isFarAhead = (grade: SubmissionGrade) =>
    (readTime(due ?? '') ?? 0) - (readTime(timeOf(grade)!) ?? Infinity) > HALF_A_YEAR_MS
  if (timed.every(isFarAhead)) return ask('The deadline is over half a year after all uploads. Check it', unanswered)

  const overdue = timed.filter((grade) => latenessOf(grade, { ...decisions, students: {} }).days > 0)
  const isOneUpload = new Set(overdue.map(({ path }) => path)).size < 2
  if (isOneUpload || overdue.length <= timed.length * MOST_OF_CLASS) return []
  return ask(
    `The deadline makes ${overdue.length} of ${timed.length} students late. Check its date and its time zone`,
    unanswered.filter((grade) => latenessOf(grade, decisions).kept < 1),
  )
}

/** Moodle's times are in the worksheet and its code is in the download, so either can be older than the other. */
export function doubtWorksheet(decisions: Decisions, run: GradedRun, earlier?: WrittenAssignment): Disagreement[] {
  const { grades, uploads, cells, roster = [] } = run
  const outdated = grades.filter((grade) => {
    const trusted = { ...grade, changedAfterwards: undefined, isNotInWorksheet: undefined }
    const onTime = { ...decisions, collected_at_deadline: true }
    return latenessOf(grade, onTime).question && !latenessOf(trusted, onTime).question
  })
  const sheet = new Map(cells.map(({ student, person }) => [student, person]))
  const unread = grades.filter((grade) => {
    const { submitted, due } = sheet.get(grade.id) ?? {}
    if (grade.submitted !== undefined || submitted === undefined) return false
    const { kept, question } = latenessOf({ ...grade, submitted, due }, decisions)
    return question !== undefined || kept !== latenessOf(grade, decisions).kept
  })
  const hasDownload = run.isWhole && grades.some(isFromMoodle) && !grades.some(({ question }) => question)
  const absent = roster.filter(({ id, name, submitted }) => {
    const isDecided = [id, name, `${name}_${id}`].some((key) => decisions.owners?.[key])
    return hasDownload && submitted && !uploads.has(id) && !earlier?.grades.has(id) && !isDecided
  })
  return [
    ...(outdated.length > 1 ? outdated : []).map((grade) => ({
      kind: 'worksheet',
      text: "The worksheet lacks the times of these uploads, so they may be late. Export this assignment's worksheet again",
      detail: grade.name,
      scope: run.steps,
      label: 'To be asked about each student instead:',
      holds: [grade],
      hidesOthers: true,
    })),
    ...unread.map((grade) => ({
      kind: 'times',
      text: 'The worksheet shows late uploads, but only the times of the roster count. Name the worksheet as the roster',
      detail: `${grade.name}: ${sheet.get(grade.id)!.submitted}`,
      label: 'To count them as on time:',
      holds: [grade],
    })),
    ...absent.map(({ name, submitted }) => ({
      kind: 'absent',
      text: 'The worksheet shows uploads that the download lacks. Download the submissions again',
      detail: `${name}: ${submitted}`,
      label: 'To give no grade:',
      holds: [],
    })),
  ]
}

/** Finds answers whose reason has changed since they were given. Adds the reasons of new answers to the history. */
export function doubtLateAnswers(
  decisions: Decisions,
  run: GradedRun,
  { lateAnswers }: History,
  earlier?: WrittenAssignment,
): Disagreement[] {
  if (!decisions.late?.percent_per_day) return []
  const earlierLines = earlier?.setup?.lines ?? []
  const deadline = earlierLines.find((line) => line.startsWith('due: '))?.slice('due: '.length)
  return run.grades.flatMap((grade) => {
    const { id, name, submitted, due, late } = grade
    const { late_days: days, submitted: time } = decisions.students?.[id] ?? {}
    const { timed } = run.uploads.get(id)!
    const written = earlier?.grades.get(id)
    const key = JSON.stringify([id, run.steps, timed])
    const now: LateAnswer = { days, deadline: decisions.due, submitted, due, late }
    const hadAnswer = earlierLines.some((line) => line.startsWith(`students: ${id}: `) && line.includes('late_days'))
    const inherited = hadAnswer && written?.upload.timed === timed ? { ...written.times, days, deadline } : now
    const stored = lateAnswers.get(key) ?? inherited
    const unanswered = latenessOf(grade, { ...decisions, students: {} })
    // An answer is about the run that has asked for it. Without a question, it is about the run that first has it.
    const then = days !== undefined && (stored.days ?? days) === days ? { ...stored, days } : now
    if (days !== undefined || (unanswered.question && stored.days === undefined)) lateAnswers.set(key, then)

    const isOldTime = earlierLines.includes(`students: ${id}: submitted: ${time}`) && written !== undefined
    const hasChanged = days === undefined ? isOldTime && written.upload.timed !== timed : hasOtherReason(then, now)
    if (!hasChanged || (!unanswered.question && unanswered.kept === latenessOf(grade, decisions).kept)) return []
    const answer = days === undefined ? `submitted: ${time}` : `late_days: ${days}`
    const without = unanswered.question ? '' : `. Without it, the upload has ${counted(unanswered.days, 'late day')}`
    return {
      kind: 'late',
      text: 'The deadline or the time of an upload has changed since your answer about it. Correct or delete that answer',
      detail: `${name} (${id}) has ${answer}${without}`,
      scope: [key, now],
      label: 'To keep it:',
      holds: [grade],
    }
  })
}

function hasOtherReason(then: LateAnswer, now: LateAnswer): boolean {
  if (then.submitted !== now.submitted) return true
  // A student whose lateness was forgiven stays forgiven when the deadline moves.
  return now.days !== 0 && (then.late !== now.late || then.due !== now.due || then.deadline !== now.deadline)
}
