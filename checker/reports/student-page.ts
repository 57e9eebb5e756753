/** The report for a learner: the output of `npm run lab`, as text and as one HTML page without scripts. */
import { indent } from '#course/terminal/layout.ts'
import type { FinalGrade } from '../final-grade.ts'
import type { SubmissionGrade } from '../grade.ts'
import { isHidden } from '../hidden-tests.ts'
import { INCIDENTS_FOLDER, isIncident } from '../incidents/steps.ts'
import type { LabGrade, StepGrade } from '../judge.ts'
import { describeProgress, progressIn } from '../lessons/progress.ts'
import { pageOf } from './page.ts'
import { escapeMarkup, plainLine, plainText } from './plain-text.ts'
import { sandboxNote } from './sandbox-note.ts'

export function studentText(grade: SubmissionGrade, final: FinalGrade): string {
  const lines = [plainLine(grade.name), ...remarks(grade, final), '']
  for (const lab of grade.labs) {
    lines.push(headingOf(lab), '')
    for (const step of toldSteps(lab, final)) {
      lines.push(`${MARKS[kindOf(step)]} ${step.step.padEnd(4)} ${titleOf(step)}: ${summaryOf(grade, step)}`)
      const report = reportOf(step)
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

function remarks({ status, reason, group, labs, replaced = [] }: SubmissionGrade, final: FinalGrade): string[] {
  return [
    `${final.points} of ${final.maxPoints} points`,
    ...(group ? [`Handed in by ${plainLine(group)}`] : []),
    ...(status === 'graded' ? [] : [`${status}: ${plainLine(reason ?? '')}`]),
    ...final.notes.map(plainLine),
    ...(replaced.length > 0 ? [`${replaced.length} earlier submissions do not count`] : []),
    ...sandboxNote(labs),
  ]
}

function labSection(grade: SubmissionGrade, lab: LabGrade, final: FinalGrade): string {
  const steps = toldSteps(lab, final).map((step) => {
    const title = `<span class="${kindOf(step)}">${MARKS[kindOf(step)]}</span> ${step.step} ${escapeMarkup(titleOf(step))}`
    const line = `${title} <small>${escapeMarkup(summaryOf(grade, step))}</small>`
    const report = reportOf(step)
    if (report === '') return `<p class="step">${line}</p>`
    const open = kindOf(step) === 'bad' ? ' open' : ''
    return `<details${open}><summary>${line}</summary><pre>${escapeMarkup(report)}</pre></details>`
  })
  return `<section><h2>${escapeMarkup(headingOf(lab))}</h2>\n${steps.join('\n')}\n</section>`
}

function headingOf({ lab, name, title }: LabGrade): string {
  return name === INCIDENTS_FOLDER ? title : `Lab ${lab} · ${title}`
}

/** The steps as the student may see them. */
export function toldSteps(lab: LabGrade, { hidden }: FinalGrade): StepGrade[] {
  if (hidden === 'all') return [...lab.steps]
  return lab.steps
    .filter(({ step }) => hidden === 'count' || !isHidden(step))
    .map((step) => (isHidden(step.step) ? { ...step, detail: '', report: '' } : step))
}

const MARKS = { good: '✔', bad: '✖', open: '○' } as const

export function kindOf({ status }: StepGrade): keyof typeof MARKS {
  if (status === 'passed') return 'good'
  return status === 'not begun' || status === 'begun' || status === 'skipped' ? 'open' : 'bad'
}

function titleOf({ title, star }: StepGrade): string {
  return `${title}${star ? ' ★' : ''}`
}

export function summaryOf(grade: SubmissionGrade, step: StepGrade): string {
  const { status, points, maxPoints, passed, total } = step
  const progress = progressIn(grade, step)
  const tests = status === 'wrong' && total > 0 ? `${passed} of ${total} tests pass` : status
  return `${tests}, ${points} of ${maxPoints} points${progress ? `; ${describeProgress(progress)}` : ''}`
}

/** The report of an incident has the commands, which are of interest whatever the result. */
function reportOf({ step, status, report, detail }: StepGrade): string {
  return status === 'passed' && !isIncident(step) ? '' : plainText(report || detail)
}
