/**
 * A grade that is in doubt is a question to the instructor, never a number: it reaches no gradebook and no student
 * until the decisions answer it. Each question comes with answers that can be pasted there.
 */

import { counted } from '#kit/counted.ts'
import { visibleIdOf } from '../judge/hidden-tests.ts'
import { hasRenamedFile, missingImportOf } from '../judge/missing-files.ts'
import type { Decisions, Question, ReusedDecision } from '../shared/decisions.ts'
import type { KeptStep, PartDoubt, StepGrade, SubmissionGrade } from '../shared/results.ts'
import { acceptance } from './change-questions.ts'
import { holdBack } from './disagreements.ts'
import { latenessOf } from './late-days.ts'
import { countedParts, earnsShare, shareOf } from './partial-credit.ts'
import { answerAbout, joinAnswers, pointsField } from './pasted-answers.ts'
import { isListed, round, weightOf } from './weights.ts'

const MAX_REASON_LENGTH = 160
const PASSED_AT_HOME = 'passed all its tests at home'
const POSSIBLE_CAUSES =
  "The cause may be our sandbox, a random or newer test, edited tests or given code, or a forged note. Read the student's report and code"
const ASK_FOR_FILE = "If the file is the student's own, ask for it and grade again. Otherwise, decide the points"

const NOTHING_BEGUN = 'Files were handed in, but none of these steps is begun in them'
const IDLE_REPOSITORIES = 'In these repositories, none of these steps is begun'

const PART_DOUBTS: Readonly<Record<PartDoubt, string>> = {
  'not mixed': 'our other parts could not be put into the file',
  'not loaded': 'the file does not run with our other parts in it',
  timeout: 'the tests did not finish in time',
  'own state': "our other parts cannot work with the student's own fields",
}

/** @param counts whether the student gets a grade, which an oral mark alone can cause */
export function questionsAbout(grade: SubmissionGrade, decisions: Decisions, counts: boolean): Question[] {
  const { id, question, submitted } = grade
  const { submitted: decidedTime } = decisions.students?.[id] ?? {}
  const isTimed = (decidedTime ?? submitted) !== undefined && (decisions.late?.percent_per_day ?? 0) > 0
  const reused = (decisions.reused ?? []).filter(
    ({ student, isColumn }) => isColumn || (student === undefined ? isTimed : student === id),
  )
  const owner = { label: "With the student's id in place of ID:", line: `owners: { ${JSON.stringify(id)}: ID }` }
  const nobody = { label: 'To leave it out:', line: `owners: { ${JSON.stringify(id)}: [] }` }
  const held = decisions.held?.get(id) ?? []
  const isAskedWithClass = held.some(({ isAboutIdleWork }) => isAboutIdleWork)
  return [
    ...(question ? [{ text: `Unknown student: ${question}. Whose is it?`, lines: [owner, nobody] }] : []),
    ...reused.map((each) => questionAboutReuse(each, decisions.reused!)),
    ...questionsAboutLateDays(grade, decisions),
    ...held,
    ...(isAskedWithClass ? [] : questionsAboutPoints(grade, decisions, counts)),
  ]
}

/** A student who skips a week still has a repository. That is ordinary, so all such students are one question. */
export function askAboutIdleRepositories(repositories: readonly SubmissionGrade[], decisions: Decisions): Decisions {
  const idle = repositories.flatMap((grade) => {
    const question = questionsAboutPoints(grade, decisions, true).find(({ isAboutIdleWork }) => isAboutIdleWork)
    return question && !grade.question ? { id: grade.id, name: grade.name, lines: question.lines } : []
  })
  if (idle.length === 0) return decisions
  const advice = 'To decide otherwise for somebody, delete their entry from the line that you paste.'
  return holdBack(
    decisions,
    idle.map(({ id }) => id),
    {
      text: IDLE_REPOSITORIES,
      isAboutIdleWork: true,
      details: [...idle.map(({ id, name }) => name || id), ...(idle.length > 1 ? [advice] : [])],
      lines: idle[0]!.lines.map((_, at) => joinAnswers(idle.map(({ lines }) => lines[at]!))),
    },
  )
}

export function questionAboutMaximum({ id, labs }: SubmissionGrade): Question {
  const steps = labs.flatMap((lab) => lab.steps.map(({ step }) => step))
  return {
    text: 'The maximum is 0, because no step counts in it. Change weights or bonus, or excuse the student',
    lines: [answerAbout(id, 'To give no grade:', `excused: ${listOf(steps)}`)],
  }
}

/** @param steps with the points that they give without the answers about other uploads */
export function questionsAboutOldPoints(
  grade: SubmissionGrade,
  decisions: Decisions,
  steps: readonly { readonly step: string; readonly points: number }[],
): Question[] {
  const { upload, outdated, excused } = decisions.students?.[grade.id] ?? {}
  const doubted = stepsInDoubt(grade, decisions).map(({ step }) => step)
  return steps.flatMap(({ step, points }) => {
    const old = outdated?.points?.[step]
    if (old === undefined || old === points || isListed(step, excused) || doubted.includes(step)) return []
    const answer = (label: string, value: number) => answerAbout(grade.id, label, pointsField([[step, value]]), upload)
    return {
      text: `You gave ${step} ${counted(old, 'point')} for another upload. This upload earns ${points}`,
      lines: [answer('To give the same points again:', old), answer('To give what it earns:', points)],
    }
  })
}

function questionsAboutLateDays(grade: SubmissionGrade, decisions: Decisions): Question[] {
  const { upload, outdated } = decisions.students?.[grade.id] ?? {}
  const { days, kept, question } = latenessOf(grade, decisions)
  const old = outdated?.late_days
  if (old === undefined) return question ? [question] : []
  const before = `You gave late_days: ${old} for another upload`
  if (question) return [question.isAboutClass ? question : { ...question, text: `${before}. ${question.text}` }]
  if (latenessOf(grade, { ...decisions, students: { [grade.id]: { late_days: old } } }).kept === kept) return []
  const answer = (label: string, value: number) => answerAbout(grade.id, label, `late_days: ${value}`, upload)
  return [
    {
      text: `${before}. This upload counts as ${days === 0 ? 'on time' : `${counted(days, 'day')} late`}`,
      lines: [answer('To give the same days again:', old), answer('To count it that way:', days)],
    },
  ]
}

/** The steps whose points the instructor has to decide. */
export function stepsInDoubt(grade: SubmissionGrade, decisions: Decisions): KeptStep[] {
  if (grade.status !== 'graded') return []
  return undecidedSteps(grade, decisions).filter((step) => doubtsAbout(grade, step, decisions).length > 0)
}

/** Whether one of the open questions is about the pass note of this step. */
export function asksAboutNote(questions: readonly string[], step: string): boolean {
  return questions.some((question) => question.startsWith(`${step} ${PASSED_AT_HOME}`))
}

function questionAboutReuse(reused: ReusedDecision, all: readonly ReusedDecision[]): Question {
  const { student, field, isColumn } = reused
  const alike = all.filter((each) => each.field === field)
  const steps = [...new Set(alike.flatMap((each) => each.steps))]
  const newSteps = [...new Set(alike.flatMap((each) => each.newSteps))]
  const past = steps.length > 0 ? `was written for ${steps.join(', ')}` : 'has points already'
  const advice = isColumn
    ? 'Give each assignment its own column on the platform, export again, and name that column'
    : 'If the value is left over from that assignment, change or delete it'
  return {
    text: `${field} ${past}. ${advice}`,
    details: alike.length > 1 ? [`Students: ${alike.map((each) => each.student).join(', ')}`] : [],
    lines: [
      ...(isColumn ? [] : [acceptance(alike, 'If you mean the same value again:')]),
      { label: 'If this is the same assignment:', line: `also_for: ${listOf(newSteps)}` },
    ],
    isAboutClass: student === undefined || alike.length > 1,
  }
}

function listOf(steps: readonly string[]): string {
  return `[${steps.map((step) => `"${step}"`).join(', ')}]`
}

export function undecidedSteps({ id, labs }: SubmissionGrade, decisions: Decisions): KeptStep[] {
  const { confirmed, confirmedSteps = [], points = {}, excused = [] } = decisions.students?.[id] ?? {}
  if (confirmed) return []
  const settled = [...excused, ...confirmedSteps]
  return labs.flatMap((lab) => lab.steps).filter(({ step }) => points[step] === undefined && !isListed(step, settled))
}

function questionsAboutPoints(grade: SubmissionGrade, decisions: Decisions, counts: boolean): Question[] {
  const all = grade.labs.flatMap((lab) => lab.steps)
  const open = undecidedSteps(grade, decisions)
  const fullPoints = open.map(({ step, maxPoints }) => [step, round(maxPoints * weightOf(step, decisions))] as const)
  const { upload } = decisions.students?.[grade.id] ?? {}
  const aboutAll = (text: string, toConfirm: string): Question => ({
    text,
    lines: [
      answerAbout(grade.id, toConfirm, 'confirmed: true', upload),
      answerAbout(grade.id, 'To give full points:', pointsField(fullPoints), upload),
    ],
  })
  if (grade.status === 'rejected') {
    if (open.some(({ key }) => key !== '')) {
      return [aboutAll('The points are those of an earlier submission', 'To keep these points:')]
    }
    const unread = `The submission was rejected, so no code was judged for ${open.map(({ step }) => step).join(', ')}`
    return counts && open.length > 0 ? [aboutAll(unread, 'To give no points for the code:')] : []
  }
  if (grade.status === 'error') return []
  const questions = open.flatMap((step) => doubtsAbout(grade, step, decisions).map((text) => ({ text, lines: [] })))
  const isEmpty = open.length === all.length && all.length > 0 && all.every((step) => step.status === 'not begun')
  const isUnderWay = all.some((step) => decisions.tutorial?.progressOf(grade, step)?.isUnderWay)
  if (!isEmpty || isUnderWay || questions.length > 0) return questions
  return [{ ...aboutAll(NOTHING_BEGUN, 'To give no points:'), isAboutIdleWork: true }]
}

/** Each begins with the step's id. */
function doubtsAbout(grade: SubmissionGrade, step: StepGrade, decisions: Decisions): string[] {
  const { step: id, status } = step
  const doubts = doubtsAboutStep(grade, step).map((doubt) => `${id}: ${doubt}`)
  if (status === 'passed') return doubts

  const missing = describeMissingFile(grade, step)
  if (grade.passedAtHome?.includes(id)) {
    const difference = missing ? `${missing}. ${ASK_FOR_FILE}` : describeDifference(step)
    doubts.push(`${id} ${PASSED_AT_HOME}, according to the student's note, but ${difference}`)
  } else if (missing) doubts.push(`${id}: ${missing}. ${ASK_FOR_FILE}`)
  for (const { path } of grade.ambiguous?.filter(({ steps }) => steps.includes(visibleIdOf(id))) ?? []) {
    doubts.push(`${id}: ${path} was handed in more than once, and the version that was judged does not pass`)
  }
  if (hasRenamedFile(step)) doubts.push(`${id}: a file seems to have been renamed`)
  if (!step.doubt && ['skipped', 'error'].includes(status)) doubts.push(`${id} was not judged`)

  const isPartial = earnsShare(step, decisions)
  if (status === 'timeout' && !(isPartial && decisions.tutorial?.shareOf(step))) {
    doubts.push(`${id} was not judged within the time limit. --again with a higher --timeout may judge it`)
  }
  if (status !== 'timeout' && isPartial && !shareOf(step, decisions)) {
    doubts.push(`${id}: the share for partial credit is not known. --again with a higher --timeout finds it`)
  }
  return isPartial ? [...doubts, ...doubtsAboutParts({ ...step, parts: countedParts(step, decisions) })] : doubts
}

/** A clause about a file that a failing step lacks, for the instructor and for the student. */
export function describeMissingFile({ notHandedIn }: SubmissionGrade, step: StepGrade): string | undefined {
  const files = notHandedIn?.[step.step]
  if (files) return `${files.join(' and ')} ${files.length === 1 ? 'was' : 'were'} not handed in`
  const helper = missingImportOf(step)
  return helper && `the code imports ${helper}, which was not handed in as a TypeScript file in the lab's src`
}

/** Hidden tests have ids of their own, such as `3.2h`, so they never come here. */
function describeDifference({ status, passed, total, failed, detail }: StepGrade): string {
  const isUnfinished = status === 'begun' || status === 'not begun'
  const result = total > 0 ? `${passed} of ${total} tests pass` : `its status is "${status}"`
  const cause = isUnfinished ? 'some of its functions are not written' : (failed?.[0] ?? detail)
  const reason = cause.split('\n', 1)[0]!.slice(0, MAX_REASON_LENGTH)
  return `here ${result}${reason && ` (${reason})`}. ${POSSIBLE_CAUSES}`
}

function doubtsAboutParts({ step, status, parts = [] }: StepGrade): string[] {
  return Object.entries(PART_DOUBTS).flatMap(([kind, reason]) => {
    // That code does not run without our parts either.
    if (kind === 'not loaded' && status === 'broken') return []
    const names = parts.filter(({ doubt }) => doubt === kind).map(({ name }) => name)
    return names.length > 0
      ? `${step}: ${names.join(', ')} could not be judged for partial credit, because ${reason}`
      : []
  })
}

/** Those that the judge has, and those that the files raise. */
function doubtsAboutStep({ doubts = [] }: SubmissionGrade, { step, status, doubt }: StepGrade): string[] {
  const result = status === 'passed' ? 'passed' : 'failed'
  const own = doubts.filter((each) => each.step === visibleIdOf(step) && (each.onlyIf ?? result) === result)
  return [...(doubt ? [doubt] : []), ...own.map(({ text }) => text)]
}
