/** The lines that list labs and steps with what the tests said about them. */

import { counted } from '#kit/counted.ts'
import { indent, printable, spread, visibleWidth, wrap } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'
import { type Lab, namesOf, type Step } from '../../catalog.ts'
import { sizeOf, timeOf } from '../../core.ts'
import { FIRST_TASK_DONE } from '../../first-task.ts'
import type { Figure } from '../demos/figure.ts'
import { figureLines } from '../demos/figure-lines.ts'
import { WITH_YOUR_CODE, warningAbout } from '../demos/harm.ts'
import { lacksFile, mistakesOf, ranOutOfTime, type StepOutcome, type StepStatus } from '../outcomes/outcome.ts'
import { isFirstTaskDone } from '../parts/first-task.ts'
import { STUCK_AFTER_MS } from '../testing/signs-of-life.ts'
import { blockLines, findingRows, nextRows, passingBlocks, reportFailure, rows } from './failure-report.ts'
import { isLong, printedLines } from './printed-output.ts'
import { testRows } from './test-rows.ts'

/** Below a list of steps. */
export const STAR = '★ means advanced.'

export function labHeading(lab: Lab, paint: Paint): string {
  return `  ${paint.strong(`Lab ${lab.number} · ${lab.title}`)}`
}

/** One line: mark, id, title, and at the right edge what there is to know. */
export function stepLine(
  step: Step,
  right: string,
  status: StepStatus | undefined,
  paint: Paint,
  width: number,
): string {
  const title = `${step.title}${step.star ? ' ★' : ''}`
  const named = `${step.id.padEnd(4)} ${title}`
  const text = status === undefined ? paint.quiet(named) : named
  return spread(`  ${mark(status, paint)} ${text}`, paint.quiet(right), width - 2)
}

/** The line of a step that was judged. Tests that were given up are no wrong answer, and do not look like one. */
export function outcomeLine(outcome: StepOutcome, right: string, paint: Paint, width: number): string {
  return stepLine(outcome.step, right, ranOutOfTime(outcome) ? 'begun' : outcome.status, paint, width)
}

/** Many steps in a line or two, which leaves the screen to a failure: "✔ 3.1 to 3.3   ✖ 3.4   ○ 3.5 to 3.12". */
export function stepsInBrief(lab: Lab, outcomes: readonly StepOutcome[], paint: Paint, width: number): string[] {
  const markOf = (outcome: StepOutcome) => mark(ranOutOfTime(outcome) ? 'begun' : outcome.status, paint)
  const groups = [...new Set(outcomes.map(markOf))].map((shown) => {
    const steps = outcomes.filter((outcome) => markOf(outcome) === shown).map(({ step }) => step)
    return `${shown} ${namesOf(lab, steps)}`
  })
  if (groups.length === 1) return []
  const line = groups.join('   ')
  return [...indent(visibleWidth(line) <= width - 4 ? [line] : groups, 2), '']
}

export interface ReportOptions {
  /** Even though the step passes, show what the code has printed, and how it has failed with the other steps. */
  readonly showOutput?: boolean
  readonly watching?: boolean
  readonly guideLine?: number | undefined
}

/** The step's line, and below it what a step that did not pass needs said. */
export function stepReport(
  outcome: StepOutcome,
  paint: Paint,
  width: number,
  { showOutput = false, watching = false, guideLine }: ReportOptions = {},
): string[] {
  const line = verdictLine(outcome, paint, width)
  const aboutTests = testRows(outcome, paint, watching)
  const isPartlyTested = outcome.status === 'partly tested'
  if (isSettled(outcome) || isPartlyTested) {
    const whereToLook = showOutput ? '' : ` To see the test: npm run lab ${outcome.step.id}`
    const warning = outcome.otherFault
      ? indent(wrap(outcome.otherFault + whereToLook, width - 6), 4).map(paint.open)
      : []
    const verdict = [line, ...warning, ...skippedReport(outcome, paint, width)]
    const blocks = showOutput || isPartlyTested ? passingBlocks(outcome, paint, width - 8) : []
    if (isPartlyTested || (showOutput && aboutTests.length > 0)) blocks.push({ rows: aboutTests })
    if (blocks.length === 0) return verdict
    const again = isLong(printedLines(outcome, paint, width - 8)) ? ['', line] : []
    return [...verdict, '', ...indent(blockLines(blocks, paint, width - 8), 6), ...again]
  }
  const otherFaults = outcome.harm ? warningAbout(outcome.harm, outcome.shown?.title ?? '') : ''
  const next = [...aboutTests, ...nextRows(outcome, paint, watching, guideLine)]
  return [
    line,
    '',
    ...harmLines(outcome, paint, width),
    ...(otherFaults ? [...indent(wrap(otherFaults, width - 8), 6), ''] : []),
    ...indent(reportFailure(outcome, paint, width - 8, next), 6),
  ]
}

/** The first line of `stepReport`. The trials may change all others, because they choose the test to show. */
export function verdictLine(outcome: StepOutcome, paint: Paint, width: number): string {
  // Above the work that is to be done, its size says more than its hours, which the list of steps has.
  const size = outcome.status === 'not begun' && !lacksFile(outcome) && sizeOf(outcome.step)
  return outcomeLine(outcome, size || summary(outcome), paint, width)
}

/** What the mistake does to a cluster: the outcome first, then the part at fault, and then the run. */
export function harmLines(outcome: StepOutcome, paint: Paint, width: number): string[] {
  const { harm } = outcome
  if (!harm) return []
  const fault = rows(findingRows(outcome, paint), paint, width - 8)
  const about = wrap(`${harm.about} ${WITH_YOUR_CODE}`, width - 8)
  return [
    ...harmSentence(harm, paint, width),
    ...indent([...fault, '', ...about, ''], 6),
    ...indent(figureLines(harm, paint), 4),
    '',
  ]
}

function harmSentence({ outcome }: Figure, paint: Paint, width: number): string[] {
  const lines = wrap(printable(outcome), width - 8).map((line) => paint.strong(paint.bad(line)))
  return indent(lines, 6)
}

/** @param outcome of only the tests with real containers */
export function containerReport(outcome: StepOutcome, paint: Paint, width: number): string[] {
  const about = `The tests of ${outcome.step.id} with real containers`
  if (outcome.status === 'passed') return [`  ${paint.good('✔')} ${about} pass, too.`]
  if (outcome.status === 'skipped') return [`  ${paint.quiet(`${about} need Docker:`)} ${paint.link('npm run doctor')}`]
  return ['', `  ${about} have found a mistake.`, '', ...stepReport(outcome, paint, width), '']
}

/** A report is about one step. If others have printed something, the learner must hear where to find that. */
export function otherOutputReport(others: readonly StepOutcome[], paint: Paint, width: number): string[] {
  const ids = others.filter((outcome) => printedLines(outcome, paint, width).length > 0).map(({ step }) => step.id)
  const command = paint.link(`npm run lab ${ids[0]}`)
  const text = `Your code has printed something in the tests of ${ids.join(', ')}.`
  return ids.length > 0 ? [...indent([...wrap(text, width - 4), `To see it: ${command}`], 2), ''] : []
}

/** Why tests were skipped, and what that means. */
export function skippedReport({ status, tests }: StepOutcome, paint: Paint, width: number): string[] {
  const lacked = tests.flatMap(({ state, lacks }) => (state === 'skipped' && lacks ? lacks : []))
  if (lacked.length === 0) return []
  const meaning = status === 'passed' ? 'The step counts without them.' : 'The step has no points without them.'
  const text = `The skipped tests need ${[...new Set(lacked)].join(' and ')}. ${meaning} To get what is missing:`
  return indent(wrap(`${text} ${paint.link('npm run doctor')}`, width - 6), 4)
}

/** Whether there is nothing to say about this step but its line. */
export function isSettled({ status }: Pick<StepOutcome, 'status'>): boolean {
  return status === 'passed' || status === 'skipped'
}

/** While code blocks its worker: what it was in the middle of, and the ways out. */
export function silenceReport(
  test: string | undefined,
  silentMs: number,
  watching: boolean,
  paint: Paint,
  width: number,
): string[] {
  const seconds = (ms: number) => `${Math.round(ms / 1000)} s`
  const what = test === undefined ? 'The test file has been loading' : `"${test}" has been running`
  const limit = Number.isFinite(STUCK_AFTER_MS) ? ` After ${seconds(STUCK_AFTER_MS)}, the runner gives up.` : ''
  const wayOut = watching ? 'Save a file to start again, or press q to quit.' : `Press Ctrl-C to stop.${limit}`
  const text = `${what} for ${seconds(silentMs)}. Is there an endless loop in your code? ${wayOut}`
  return ['', ...indent(wrap(text, width - 8), 6).map(paint.open), '']
}

/** The text at the right end of a step's line. */
export function summary(outcome: StepOutcome): string {
  if (lacksFile(outcome)) return 'a file is missing'
  const passed = outcome.tests.filter((test) => test.state === 'passed').length
  const skipped = outcome.tests.filter((test) => test.state === 'skipped').length
  const tests = outcome.slowTestsWait ? 'quick tests' : 'tests'
  switch (outcome.status) {
    case 'passed':
      return `${counted(passed, 'test')}${skipped > 0 ? `, ${skipped} skipped` : ''}   ${points(outcome.step.points)}`
    case 'not begun':
      return ['not begun', timeOf([outcome.step])].filter((text) => text !== '').join(', ')
    case 'skipped':
      return 'not tested: a tool is missing (npm run doctor)'
    case 'partly tested':
      return `${counted(passed, 'test')} passed, ${skipped} left out`
    case 'broken':
      return outcome.problem?.loop ? 'does not end' : 'does not run'
    case 'begun':
      if (isFirstTaskDone(outcome)) return FIRST_TASK_DONE
      return outcome.parts.length > 0
        ? `${outcome.parts.filter((part) => part.written).length} of ${outcome.parts.length} parts written`
        : 'begun'
    case 'wrong':
      if (outcome.parts.some((part) => !part.written)) return failures(outcome)
      return `${ranOutOfTime(outcome) ? 'out of time: ' : ''}${passed} of ${outcome.tests.length - skipped} ${tests} pass`
  }
}

function failures({ tests }: StepOutcome): string {
  const { length } = mistakesOf(tests)
  return length === 1 ? '1 test fails' : `${length} tests fail`
}

/** Points are given for steps that pass as a whole. */
export function earned(outcomes: readonly Pick<StepOutcome, 'status' | 'step'>[]): number {
  return outcomes.filter((each) => each.status === 'passed').reduce((sum, each) => sum + each.step.points, 0)
}

export function scoreOf(outcomes: readonly StepOutcome[]): string {
  return `${earned(outcomes)} of ${points(outcomes.reduce((sum, { step }) => sum + step.points, 0))}`
}

export function points(amount: number): string {
  return counted(amount, 'point')
}

function mark(status: StepStatus | undefined, paint: Paint): string {
  switch (status) {
    case 'passed':
      return paint.good('✔')
    case 'wrong':
    case 'broken':
      return paint.bad('✖')
    case 'not begun':
    case 'begun':
      return paint.open('○')
    case 'skipped':
    case 'partly tested':
      return paint.open('↷')
    default:
      return paint.quiet('·')
  }
}
