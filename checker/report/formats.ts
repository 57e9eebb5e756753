/**
 * The formats of `--format`: grades for people, programs and course platforms. Their tests are our steps. All texts are
 * text there, never HTML.
 */

import { versionNumber } from '#course/version-number.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { type FinalStep, finalGrade } from '../grade/final-grade.ts'
import { asksAboutNote } from '../grade/questions.ts'
import { writeTable } from '../intake/spreadsheet.ts'
import type { Isolation } from '../judge/sandbox/isolate.ts'
import type { Decisions } from '../shared/decisions.ts'
import { commandOf } from '../shared/hand-in-steps.ts'
import type { StepGrade, SubmissionGrade } from '../shared/results.ts'
import type { Answering } from './answers.ts'
import type { ClassRow } from './class-page.ts'
import { hasGrade } from './gradebook.ts'
import { escapeMarkup, plainJson, plainLine, plainText } from './plain-text.ts'
import { isProvisional, sandboxNote } from './sandbox-note.ts'
import { kindOf, studentText, summaryOf, toldSteps } from './student-page.ts'
import { tableOf } from './table.ts'

interface Printed {
  readonly grades: readonly SubmissionGrade[]
  readonly decisions: Decisions | undefined
  readonly isolation: Isolation
  readonly answering?: Answering
}

/** PrairieLearn takes no more than 1 MB in all. */
const MAX_OUTPUT = 10_000
const NBGRADER_COLUMNS = [
  'assignment',
  'duedate',
  'timestamp',
  'student_id',
  'last_name',
  'first_name',
  'email',
  'raw_score',
  'late_submission_penalty',
  'score',
  'max_score',
]

/** Those of autograders, which ask about one submission at a time. */
export const FORMATS_OF_ONE = {
  gradescope: ofOne(gradescopeOf, true),
  autolab: ofOne(autolabOf, true),
  check50: ofOne(check50Of, true),
  classroom50: ofOne(classroom50Of, true),
  prairielearn: ofOne(prairieLearnOf, false),
  exercism: ofOne(exercismOf, false),
}

/** Undefined when there is nothing to print. */
export const FORMATS: Readonly<Record<string, (printed: Printed) => string | undefined>> = {
  table: ({ grades, decisions, answering }) =>
    tableOf(grades, createPaint(wantsColours(process.stdout)), decisions, answering),
  json: ({ grades, isolation }) => plainJson(jsonOf(grades, isolation)),
  junit: ({ grades }) => junitOf(grades),
  tap: (printed) => tapOf(rowsOf(printed)),
  nbgrader: (printed) => nbgraderOf(rowsOf(printed)),
  ...FORMATS_OF_ONE,
}

/** @param needsGrade the format has no word for "grade again", so a failed run prints nothing, instead of 0 points */
function ofOne(write: (row: ClassRow) => unknown, needsGrade: boolean) {
  return (printed: Printed) => {
    const row = rowsOf(printed)[0]!
    if (needsGrade && row.grade.status === 'error') return undefined
    const result = write(row)
    return typeof result === 'string' ? result : plainJson(result)
  }
}

function rowsOf({ grades, decisions }: Printed): ClassRow[] {
  return grades.map((grade) => ({ grade, final: finalGrade(grade, decisions) }))
}

/** The steps as the student may see them, with the points that the instructor has decided. */
function stepsOf(row: ClassRow) {
  const { grade, final } = row
  return grade.labs
    .flatMap((lab) => toldSteps(lab, final))
    .map((step) => ({
      ...step,
      name: `${step.step} ${step.title}`,
      text: [...requestsForReview(row, [step]), explanationOf(step)].join('\n\n'),
    }))
}

function explanationOf(step: StepGrade): string {
  return step.status === 'passed' ? '' : plainText(step.report || step.detail || step.status).slice(0, MAX_OUTPUT)
}

/** An autograder cannot ask the teacher about a step that passed at home, so it tells the student to do that. */
function requestsForReview(
  { grade, final }: ClassRow,
  steps: readonly StepGrade[] = grade.labs.flatMap((lab) => lab.steps),
): string[] {
  return steps
    .filter(({ step }) => asksAboutNote(final.questions, step))
    .map(
      ({ step }) => `Step ${step} passed at home, according to your note, but not here. Ask your teacher to review it.`,
    )
}

function outputOf(row: ClassRow): string {
  const { status, reason, labs } = row.grade
  const problem = status === 'graded' ? [] : [`${status}: ${reason}`]
  return plainText([...problem, ...requestsForReview(row), ...row.final.notes, ...sandboxNote(labs)].join('\n'))
}

/** The whole batch, as in `results.json`. */
export function jsonOf(grades: readonly SubmissionGrade[], isolation: Isolation): unknown {
  return {
    version: 1,
    checkerVersion: versionNumber(),
    isolation: isolation.name,
    provisional: isolation.name === 'process' || isProvisional(grades.flatMap(({ labs }) => labs)),
    submissions: grades,
  }
}

/** One suite for each submission, one case for each step. */
export function junitOf(grades: readonly SubmissionGrade[]): string {
  const suites = grades.map((grade) => {
    const steps = grade.labs.flatMap((lab) => lab.steps)
    const cases = steps.map((step) => {
      const failure = `<failure message="${step.status}">${escapeMarkup(explanationOf(step))}</failure>`
      const result = { good: '', open: '<skipped/>', bad: failure }[kindOf(step)]
      const name = escapeMarkup(`${step.step} ${step.title}`)
      return `    <testcase classname="${escapeMarkup(grade.id)}" name="${name}">${result}</testcase>`
    })
    if (grade.status !== 'graded') {
      cases.push(`    <testcase name="grading"><error message="${escapeMarkup(grade.reason ?? '')}"/></testcase>`)
    }
    const count = (kind: string) => steps.filter((step) => kindOf(step) === kind).length
    const counts = `tests="${cases.length}" failures="${count('bad')}" skipped="${count('open')}" errors="${cases.length - steps.length}"`
    const about = sandboxNote(grade.labs).map(
      (note) => `    <properties><property name="about" value="${note}"/></properties>`,
    )
    const suite = `  <testsuite name="${escapeMarkup(grade.name)}" ${counts}>`
    return [suite, ...about, ...cases, '  </testsuite>'].join('\n')
  })
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites>', ...suites, '</testsuites>', ''].join('\n')
}

/** https://testanything.org/tap-version-14-specification.html, for the whole batch. */
function tapOf(rows: readonly ClassRow[]): string {
  const all = rows.flatMap((row) => stepsOf(row).map((step) => ({ step, name: `${row.grade.name}: ${step.name}` })))
  const lines = all.flatMap(({ step, name }, index) => {
    const kind = kindOf(step)
    const title = plainLine(name).replace(/[\\#]/g, '\\$&')
    const line = `${kind === 'bad' ? 'not ok' : 'ok'} ${index + 1} - ${title}${kind === 'open' ? ` # SKIP ${step.status}` : ''}`
    // A JSON text is YAML, too.
    return kind === 'bad' ? [line, '  ---', `  message: ${JSON.stringify(step.text)}`, '  ...'] : [line]
  })
  return ['TAP version 14', `1..${all.length}`, ...lines].join('\n')
}

/** As nbgrader exports grades: https://nbgrader.readthedocs.io */
function nbgraderOf(rows: readonly ClassRow[]): string {
  const graded = rows.filter(hasGrade)
  return writeTable(
    NBGRADER_COLUMNS,
    graded.map(({ grade, final }) => ({
      assignment: 'brain-and-muscle',
      student_id: plainText(grade.id),
      last_name: plainLine(grade.name),
      timestamp: grade.submitted ?? '',
      raw_score: String(grade.points),
      score: String(final.points),
      max_score: String(final.maxPoints),
    })),
  )
}

/** https://gradescope-autograders.readthedocs.io/en/latest/specs/ */
export function gradescopeOf(row: ClassRow): unknown {
  return {
    score: row.final.points,
    output: outputOf(row),
    output_format: 'text',
    tests: stepsOf(row).map((step) => ({
      number: step.step,
      name: step.title,
      score: step.points,
      max_score: step.maxPoints,
      status: step.status === 'passed' ? 'passed' : 'failed',
      output: step.text,
      output_format: 'text',
    })),
  }
}

/** https://docs.prairielearn.com/externalGrading/ */
export function prairieLearnOf(row: ClassRow): unknown {
  const { points, maxPoints } = row.final
  return {
    gradable: row.grade.status === 'graded' && maxPoints > 0,
    score: maxPoints > 0 ? Math.min(1, Math.max(0, points / maxPoints)) : 0,
    output: outputOf(row),
    tests: stepsOf(row).map(({ name, points, maxPoints, text }) => {
      return { name, points, max_points: maxPoints, output: text }
    }),
  }
}

/** https://docs.autolabproject.com/lab/: what the student reads, and on the last line the points of each problem. */
function autolabOf(row: ClassRow): string {
  const scores = Object.fromEntries(stepsOf(row).map(({ step, points }) => [step, points]))
  return [...requestsForReview(row), studentText(row.grade, row.final), JSON.stringify({ scores })].join('\n')
}

/** https://cs50.github.io/check50/json_specification.html. `null` is what was not tried. */
function check50Of(row: ClassRow): unknown {
  const results = stepsOf(row).map((step) => ({
    name: step.step,
    description: step.title,
    passed: { good: true, open: null, bad: false }[kindOf(step)],
    log: step.text.split('\n').filter(Boolean),
    cause: step.status === 'passed' ? null : { rationale: summaryOf(step), help: null },
    data: {},
    dependency: null,
  }))
  return { slug: 'brain-and-muscle', results, version: '3.0.0' }
}

/** https://exercism.org/docs/building/tooling/test-runners/interface */
function exercismOf(row: ClassRow): unknown {
  const steps = stepsOf(row)
  const failed = row.grade.status !== 'graded'
  const passed = steps.length > 0 && steps.every((step) => step.status === 'passed')
  return {
    version: 3,
    status: failed ? 'error' : passed ? 'pass' : 'fail',
    message: failed ? outputOf(row) : null,
    tests: steps.map((step, index) => ({
      name: step.name,
      status: step.status === 'passed' ? 'pass' : step.status === 'wrong' ? 'fail' : 'error',
      message: step.status === 'passed' ? null : step.text,
      output: null,
      test_code: commandOf(step.step),
      task_id: index + 1,
    })),
  }
}

/**
 * https://github.com/foundation50/classroom50/wiki/Advanced-Autograding: the platform's runner says what was submitted.
 * It takes only whole numbers from 0 to the maximum.
 */
function classroom50Of(row: ClassRow): unknown {
  const { env } = process
  const repository = `${env.GITHUB_SERVER_URL ?? 'https://github.com'}/${env.GITHUB_REPOSITORY ?? ''}`
  const commit = env.COMMIT_URL ?? `${repository}/commit/${env.GITHUB_SHA ?? ''}`
  const tag = env.SUBMISSION_TAG ?? ''
  const scores = ({ points, maxPoints }: Pick<FinalStep, 'points' | 'maxPoints'>) => ({
    score: Math.round(Math.max(0, Math.min(points, maxPoints))),
    'max-score': Math.round(maxPoints),
  })
  return {
    schema: 'classroom50/result/v1',
    classroom: env.CLASSROOM ?? '',
    assignment: env.ASSIGNMENT ?? '',
    submission: tag,
    commit,
    release: env.RELEASE_URL ?? `${repository}/releases/tag/${encodeURIComponent(tag)}`,
    review: env.REVIEW_URL || commit,
    datetime: new Date().toISOString().replace(/\.\d+/, ''),
    tests: stepsOf(row).map((step) => ({
      'test-name': step.name,
      passed: step.status === 'passed',
      ...scores(step),
    })),
    ...scores(row.final),
  }
}
