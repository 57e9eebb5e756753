/**
 * A grade that is in doubt is a question to the instructor, never a number: it reaches no gradebook and no student
 * until the decisions answer it. Each question names the field that does.
 */

import { visibleIdOf } from '../judge/hidden-tests.ts'
import { hasRenamedFile } from '../judge/missing-files.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { PartDoubt, StepGrade, SubmissionGrade } from '../shared/results.ts'
import { latenessOf } from './late-days.ts'
import { isInChapter } from './lesson-progress.ts'
import { earnsShare, shareOf } from './partial-credit.ts'

export const NO_MAXIMUM =
  'The maximum is 0, because no step counts in it. Change weights or bonus, or write all steps under excused'

const MAX_REASON_LENGTH = 160
const PASSED_AT_HOME = 'passed all its tests at home'

const PART_DOUBTS: Readonly<Record<PartDoubt, string>> = {
  'not mixed': 'our other parts could not be put into the file',
  'not loaded': 'the file does not run with our other parts in it',
  timeout: 'the tests did not finish in time',
  'own state': "our other parts cannot work with the student's own fields",
}

/** Whoever is excused from a step is excused from its hidden tests, too. */
export function isExcusedFrom(step: string, excused: readonly string[]): boolean {
  return excused.includes(step) || excused.includes(visibleIdOf(step))
}

export function questionsAbout(grade: SubmissionGrade, decisions: Decisions): string[] {
  const { id, question, submitted } = grade
  const { confirmed, submitted: decidedTime } = decisions.students?.[id] ?? {}
  const isTimed = (decidedTime ?? submitted) !== undefined && (decisions.late?.percent_per_day ?? 0) > 0
  const reused = (decisions.reused ?? []).filter(({ student }) => (student === undefined ? isTimed : student === id))
  return [
    ...(question ? [`Unknown student: ${question}. Whose is it? Write owners: { "${id}": ID }`] : []),
    ...reused.map(
      ({ field, steps }) =>
        `${field} was written for ${steps.join(', ')}. ` +
        'Give each assignment its own file of decisions, with --overrides',
    ),
    ...[latenessOf(grade, decisions).question ?? []].flat(),
    ...(confirmed
      ? []
      : doubtsAboutPoints(grade, decisions).map(
          (doubt) => `${doubt}. In your decisions, write points or confirmed: true`,
        )),
  ]
}

/** Whether one of the open questions is about the pass note of this step. */
export function asksAboutNote(questions: readonly string[], step: string): boolean {
  return questions.some((question) => question.startsWith(`${step} ${PASSED_AT_HOME}`))
}

function doubtsAboutPoints(grade: SubmissionGrade, decisions: Decisions): string[] {
  const { id, status, labs, ambiguous = [], passedAtHome = [] } = grade
  const { points = {}, excused = [] } = decisions.students?.[id] ?? {}
  const all = labs.flatMap((lab) => lab.steps)
  const open = all.filter(({ step }) => points[step] === undefined && !isExcusedFrom(step, excused))
  if (status === 'rejected') {
    return open.some(({ key }) => key !== '') ? ['The points are those of an earlier submission'] : []
  }
  if (status === 'error') return []
  const failed = open.filter((step) => step.status !== 'passed')
  const doubts = [
    ...failed.filter(({ step }) => passedAtHome.includes(step)).map(describeDifference),
    ...ambiguous
      .filter(({ steps }) => failed.some(({ step }) => steps.includes(step)))
      .map(({ path }) => `${path} was handed in more than once, and the version that was judged does not pass`),
    ...failed.filter(hasRenamedFile).map(({ step }) => `${step}: a file seems to have been renamed`),
    ...failed
      .filter(({ status, doubt }) => !doubt && ['skipped', 'error'].includes(status))
      .map(({ step }) => `${step} was not judged`),
    ...failed
      .filter((step) => step.status === 'timeout' && !(step.lessons && earnsShare(step, decisions)))
      .map(({ step }) => `${step} was not judged within the time limit. --again with a higher --timeout may judge it`),
    ...failed
      .filter((step) => step.status !== 'timeout' && earnsShare(step, decisions) && !shareOf(step))
      .map(
        ({ step }) => `${step}: the share for partial credit is not known. --again with a higher --timeout finds it`,
      ),
    ...failed.filter((step) => earnsShare(step, decisions)).flatMap(doubtsAboutParts),
    ...open.flatMap((step) => doubtsAboutStep(grade, step).map((doubt) => `${step.step}: ${doubt}`)),
  ]
  const isEmpty = open.length === all.length && all.length > 0 && all.every((step) => step.status === 'not begun')
  const isWatcher = all.some((step) => isInChapter(grade, step))
  return isEmpty && !isWatcher && doubts.length === 0
    ? ['Files were handed in, but none of these steps is begun in them']
    : doubts
}

/** Hidden tests have ids of their own, such as `3.2h`, so they never come here. */
function describeDifference({ step, status, passed, total, failed, detail }: StepGrade): string {
  const result = total > 0 ? `${passed} of ${total} tests pass` : `its status is "${status}"`
  const reason = (failed?.[0] ?? detail).split('\n', 1)[0]!.slice(0, MAX_REASON_LENGTH)
  return (
    `${step} ${PASSED_AT_HOME}, according to the student's note, but here ${result}` +
    `${reason && ` (${reason})`}. A note can be forged, so read the student's report and code, ` +
    `or have them show you "npm run lab ${step}"`
  )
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
export function doubtsAboutStep({ doubts = [] }: SubmissionGrade, { step, status, doubt }: StepGrade): string[] {
  const result = status === 'passed' ? 'passed' : 'failed'
  const own = doubts.filter((each) => each.step === step && (each.onlyIf ?? result) === result)
  return [...(doubt ? [doubt] : []), ...own.map(({ text }) => text)]
}
