/** The report for a learner: the output of `npm run lab`, as text and as one HTML page without scripts. */

import { counted } from '#kit/counted.ts'
import { indent, wrap } from '#terminal/layout.ts'
import { type FinalGrade, type FinalStep, finalSteps, totalOf } from '../grade/final-grade.ts'
import { describeLostPoints } from '../grade/lost-points.ts'
import { hasAllFunctions } from '../grade/partial-credit.ts'
import { describeMissingFile } from '../grade/questions.ts'
import { isHidden } from '../judge/hidden-tests.ts'
import { isHandIn } from '../shared/hand-in-steps.ts'
import type { JudgedPart, LabGrade, StepGrade, SubmissionGrade } from '../shared/results.ts'
import { pageOf } from './page.ts'
import { escapeMarkup, plainLine, plainText } from './plain-text.ts'
import { sandboxNote } from './sandbox-note.ts'

const WIDTH = 80
const ACCEPTED = 'Your teacher has given this step full points, so you can leave it as it is.'
const ONLY_SRC = 'Only your files in src are graded, so a change in given/ does not count.'
const PROVISIONAL = 'These points are provisional. Your teacher still has to look at your submission.'
const SHARE_WITHHELD =
  'Each part passes the quick tests together with our code. But the step as a whole fails, so the points of one part are deducted.'

export function studentText(grade: SubmissionGrade, final: FinalGrade): string {
  const lines = [plainLine(grade.name), ...remarks(grade, final), '']
  for (const lab of grade.labs) {
    lines.push(headingOf(lab), '')
    for (const step of toldSteps(lab, final)) {
      lines.push(`${MARKS[kindOf(step)]} ${step.step.padEnd(4)} ${titleOf(step)}: ${summaryOf(step)}`)
      const report = explain(grade, step)
      if (report !== '') lines.push('', ...indent(report.split('\n'), 6), '')
    }
    lines.push('')
  }
  return lines.join('\n')
}

export function studentPage(grade: SubmissionGrade, final: FinalGrade): string {
  const about = remarks(grade, final).map((line) => `<p>${escapeMarkup(line)}</p>`)
  return pageOf(grade.name, [...about, ...grade.labs.map((lab) => labSection(grade, lab, final))].join('\n'))
}

function remarks(grade: SubmissionGrade, final: FinalGrade): string[] {
  const { status, reason, group, labs, judged, submitted, replaced = [] } = grade
  const untold = totalOf(final.steps.filter(({ step }) => final.hidden === 'nothing' && isHidden(step)))
  return [
    describeGrade(final),
    ...(final.questions.length > 0 && !final.isMissing ? [PROVISIONAL] : []),
    ...(untold.points + untold.maxPoints > 0 ? [`Tests that are not listed: ${describePoints(untold)}`] : []),
    ...(group ? [`Handed in by ${plainLine(group)}`] : []),
    ...(judged ? [plainLine(`Upload: ${judged.join(', ')}${submitted ? `, handed in ${submitted}` : ''}`)] : []),
    ...(status === 'graded' ? [] : [`${status}: ${plainLine(reason ?? '')}`]),
    ...[...final.notes, ...describeLostPoints(grade, final, true)].map(plainLine),
    ...(replaced.length === 1 ? ['1 other submission does not count'] : []),
    ...(replaced.length > 1 ? [`${replaced.length} other submissions do not count`] : []),
    ...sandboxNote(labs),
  ]
}

function describeGrade(final: FinalGrade): string {
  if (final.isExcused) return 'Excused: there is no grade'
  return final.isMissing ? `There is no grade yet. The maximum is ${final.maxPoints} points` : describePoints(final)
}

function labSection(grade: SubmissionGrade, lab: LabGrade, final: FinalGrade): string {
  const steps = toldSteps(lab, final).map((step) => {
    const title = `<span class="${kindOf(step)}">${MARKS[kindOf(step)]}</span> ${step.step} ${escapeMarkup(titleOf(step))}`
    const line = `${title} <small>${escapeMarkup(summaryOf(step))}</small>`
    const report = explain(grade, step)
    if (report === '') return `<p class="step">${line}</p>`
    const open = kindOf(step) === 'bad' ? ' open' : ''
    return `<details${open}><summary>${line}</summary><pre>${escapeMarkup(report)}</pre></details>`
  })
  return `<section><h2>${escapeMarkup(headingOf(lab))}</h2>\n${steps.join('\n')}\n</section>`
}

function headingOf({ lab, title, steps }: LabGrade): string {
  return steps.some(({ step }) => isHandIn(step)) ? title : `Lab ${lab} · ${title}`
}

/** The steps as the student may see them. */
export function toldSteps(lab: LabGrade, final: FinalGrade): (StepGrade & FinalStep)[] {
  const steps = finalSteps(lab, final).map((step) => (isAccepted(step) ? { ...step, report: ACCEPTED } : step))
  if (final.hidden === 'all') return steps
  return steps
    .filter(({ step }) => final.hidden === 'count' || !isHidden(step))
    .map((step) => (isHidden(step.step) ? { ...step, detail: '', report: '', otherFault: '', parts: [] } : step))
}

/** The instructor has overruled a failure, so the report must not ask for a change of the code. */
function isAccepted({ step, status, decided, points }: StepGrade & FinalStep): boolean {
  return status !== 'passed' && decided === 'full' && points > 0 && !isHandIn(step)
}

const MARKS = { good: '✔', bad: '✖', open: '○' } as const

export function kindOf(step: StepGrade & Pick<FinalStep, 'share'>): keyof typeof MARKS {
  const { status } = step
  if (status === 'passed' || hasAllFunctions(step)) return 'good'
  return status === 'not begun' || status === 'begun' || status === 'skipped' ? 'open' : 'bad'
}

function titleOf({ title, star }: StepGrade): string {
  return `${title}${star ? ' ★' : ''}`
}

export function summaryOf(step: StepGrade & FinalStep): string {
  const { progress } = step
  return `${resultOf(step)}, ${describePoints(step)}${progress ? `; ${progress.summary}` : ''}`
}

function resultOf({ status, share, passed, total, leftOut, parts }: StepGrade & FinalStep): string {
  if (share?.unit === 'parts' && parts?.length && parts.every((part) => part.passed))
    return `${share.passed} of ${share.total} parts count`
  if (share && hasAllFunctions({ share })) return 'all that was asked for passes'
  if (share) return `${share.passed} of ${share.total} ${share.unit} pass`
  if (status !== 'wrong' || total === 0) return status
  return `${passed} of ${total} tests pass${leftOut ? ` (the checker leaves out ${leftOut} more)` : ''}`
}

function describePoints({ points, maxPoints }: Pick<FinalStep, 'points' | 'maxPoints'>): string {
  return maxPoints === 0 && points > 0 ? counted(points, 'bonus point') : `${points} of ${maxPoints} points`
}

function explain(grade: SubmissionGrade, step: StepGrade & FinalStep): string {
  const difference = step.status === 'passed' ? '' : plainText(differenceFromHome(grade, step))
  return [wrap(difference, WIDTH).join('\n'), reportOf(step)].filter((text) => text !== '').join('\n\n')
}

/** Empty if nothing suggests that the student has seen this failing step pass. */
function differenceFromHome(grade: SubmissionGrade, step: StepGrade): string {
  const missing = describeMissingFile(grade, step)
  const noted = 'According to your note, this step passed on your computer'
  if (grade.passedAtHome?.includes(step.step)) {
    return missing ? `${noted}, but ${missing}.` : `${noted}, but it fails in the checker. ${ONLY_SRC}`
  }
  if (missing) return `This step fails because ${missing}.`
  if (!grade.changedSincePass?.includes(step.step)) return ''
  return `${noted}, but its files have changed since. ${ONLY_SRC}`
}

/** The report of a hand-in says what the student did, which is of interest whatever the result. */
function reportOf({ step, status, report, detail, share, parts = [], otherFault }: StepGrade & FinalStep): string {
  if (status === 'passed' && !isHandIn(step)) return otherFault ? wrap(plainText(otherFault), WIDTH).join('\n') : ''
  if (!share || parts.length === 0) return plainText(report || detail)
  const marks = parts.map((part) => `${markOf(part)} ${part.name}`)
  const withheld = share.unit === 'parts' && parts.every(({ passed }) => passed) ? wrap(SHARE_WITHHELD, WIDTH) : []
  // The report of a begun step opens with a list of its parts, from before they were judged.
  const rest = status === 'begun' ? report.split('\n\n').slice(1).join('\n\n') : report || detail
  return plainText(['Parts', ...indent(marks, 2), ...withheld, '', rest].join('\n'))
}

function markOf({ passed, isUnwritten, doubt }: JudgedPart): string {
  if (passed) return MARKS.good
  if (isUnwritten) return MARKS.open
  return doubt ? '◐' : MARKS.bad
}
