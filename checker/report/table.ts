/** Grades as a table in the terminal, after the instructor's decisions. */

import { versionNumber } from '#course/version-number.ts'
import { padEnd } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'
import { describeTotal, finalGrade, finalSteps, totalOf } from '../grade/final-grade.ts'
import { describeLostPoints } from '../grade/lost-points.ts'
import { stepsThatNeedALook } from '../grade/needs-a-look.ts'
import { createNamer } from '../intake/roster.ts'
import type { Decisions, Question } from '../shared/decisions.ts'
import type { LabGrade, StepGrade, SubmissionGrade } from '../shared/results.ts'
import { type Answering, howToAnswer, questionsAboutClass, withAnswers } from './answers.ts'
import { plainLine, plainText } from './plain-text.ts'
import { sandboxNote } from './sandbox-note.ts'

const MIN_CELL = 4

/** Marks in the table for a step without points. */
const MARKS: Readonly<Record<string, string>> = {
  'not begun': '·',
  begun: '○',
  skipped: '↷',
  broken: '!',
  timeout: 'T',
  output: 'O',
  memory: 'M',
  error: 'E',
}
const LEGEND =
  '· not begun  ○ begun  0 wrong  ! does not run  T time limit  O output limit  M memory limit  E error  ↷ not judged'

export function tableOf(
  grades: readonly SubmissionGrade[],
  paint: Paint,
  decisions?: Decisions,
  answering: Answering = {},
): string {
  const nameOf = createNamer(grades)
  const steps = columnsOf(grades)
  const rows = grades.map((grade) => ({ grade, final: finalGrade(grade, decisions) }))
  const titles = steps.map((step) => `.${step}`)
  const numbers = rows.flatMap(({ final }) => final.steps.map(({ points }) => String(points)))
  const cellWidth = [...titles, ...numbers].reduce((width, text) => Math.max(width, text.length + 1), MIN_CELL)
  const columns = titles.map((title) => title.padStart(cellWidth)).join('')
  const titleWidth = Math.max(24, ...grades.flatMap((grade) => grade.labs.map((lab) => lab.title.length + 7)))
  const lines = ['', `  ${paint.quiet(`${' '.repeat(titleWidth - 2)}${columns}   points`)}`]
  for (const { grade, final } of rows) {
    const name = plainLine(nameOf(grade))
    const total = final.isExcused ? 'excused' : describeTotal(final)
    const remarks = [
      ...[final.notes, final.privateNote ?? []].flat().map((note) => `    ${plainLine(note)}`),
      ...[...(grade.remarks ?? []), ...describeLostPoints(grade, final), ...stepsThatNeedALook(grade, final)].map(
        (remark) => `    ${plainLine(remark)}`,
      ),
      ...withAnswers(grade.id, final, answering).flatMap((question) => questionLines(question, paint)),
    ]
    if (grade.status !== 'graded') {
      lines.push(
        `  ${padEnd(paint.strong(name), titleWidth)}${paint.bad(grade.status)}: ${plainLine(grade.reason ?? '')}`,
        ...(final.counts && grade.status === 'rejected' ? [`    ${total}`] : []),
        ...remarks,
        '',
      )
      continue
    }
    lines.push(`  ${padEnd(paint.strong(name), titleWidth - 2 + steps.length * cellWidth)}   ${paint.strong(total)}`)
    for (const lab of grade.labs) {
      lines.push(labRow({ ...lab, steps: finalSteps(lab, final) }, titleWidth, cellWidth, steps, paint))
    }
    for (const { step, progress } of final.steps) if (progress) lines.push(`    ${step} ${progress.summary}`)
    lines.push(...remarks)
    for (const source of grade.replaced ?? []) lines.push(`    does not count: ${plainLine(source)}`)
    lines.push('')
  }
  for (const question of questionsAboutClass(
    rows.map(({ final }) => final),
    answering,
  )) {
    lines.push(`  ${paint.strong('The class')}`, ...questionLines(question, paint), '')
  }
  const hasQuestions = answering.withoutRow?.length || rows.some(({ final }) => final.questions.length > 0)
  if (hasQuestions) lines.push(`  ${howToAnswer(answering)}`, '')
  const basis = (answering.basis ?? []).map(plainLine)
  const notes = [...basis, ...sandboxNote(grades.flatMap(({ labs }) => labs))].map((note) => `  ${note}`)
  const version = paint.quiet(`Brain & Muscle ${versionNumber()}`)
  return [...lines, `  ${paint.quiet(LEGEND)}`, ...notes, `  ${version}`, ''].join('\n')
}

/** Nothing is cut or wrapped, so that each line can be pasted. */
function questionLines({ text, lines, details = [] }: Question, paint: Paint): string[] {
  const whole = (each: string) => plainText(each).replace(/[\n\t]/g, ' ')
  return [
    `    ${paint.bad('?')} ${whole(text)}`,
    ...details.map((detail) => `      ${whole(detail)}`),
    ...lines.flatMap(({ label, line }) => [`      ${paint.quiet(label)}`, `        ${whole(line)}`]),
  ]
}

/** The numbers of all steps after the lab's: `2` of step 3.2, and `2h` of its hidden tests. */
function columnsOf(grades: readonly SubmissionGrade[]): string[] {
  const numbers = grades.flatMap(({ labs }) => labs.flatMap((lab) => lab.steps.map(numberOf)))
  return [...new Set(numbers)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
}

function numberOf({ step }: StepGrade): string {
  return step.split('.')[1] ?? step
}

function labRow(
  lab: LabGrade,
  titleWidth: number,
  cellWidth: number,
  columns: readonly string[],
  paint: Paint,
): string {
  const cells = columns
    .map((column) => lab.steps.find((step) => numberOf(step) === column))
    .map((step) => (step ? cell(step, cellWidth, paint) : ' '.repeat(cellWidth)))
    .join('')
  const { points, maxPoints } = totalOf(lab.steps)
  return `    ${padEnd(`${lab.lab}  ${lab.title}`, titleWidth - 4)}${cells}   ${points} of ${maxPoints}`
}

function cell(step: StepGrade, width: number, paint: Paint): string {
  const text = step.points !== 0 ? String(step.points) : (MARKS[step.status] ?? '0')
  const padded = text.padStart(width)
  if (step.points > 0) return paint.good(padded)
  return step.status === 'not begun' ? paint.quiet(padded) : paint.bad(padded)
}
