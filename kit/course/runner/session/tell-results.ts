/** Prints the results of a run: the lab's heading, its steps in brief, and then the report about one step. */

import { TO_LESSONS } from '#loading/ways-in.mjs'
import { indent, spread, wrap } from '#terminal/layout.ts'
import { namesOf, readCatalog, type Step } from '../../catalog.ts'
import { coreSteps, isInCore } from '../../core.ts'
import { firstTaskIn } from '../../first-task.ts'
import { demoReport } from '../demos/demo-report.ts'
import { writeLastRun } from '../hints/last-run.ts'
import { lacksFile, type StepOutcome } from '../outcomes/outcome.ts'
import { isFirstTaskDone } from '../parts/first-task.ts'
import { type Block, blockLines } from '../reports/failure-report.ts'
import { firstTaskBlocks, milestoneBlocks, onwardRows } from '../reports/first-task-report.ts'
import {
  earned,
  harmLines,
  isSettled,
  labHeading,
  otherOutputReport,
  scoreOf,
  skippedReport,
  stepReport,
  stepsInBrief,
  verdictLine,
} from '../reports/lab-report.ts'
import { unwrittenSteps } from '../reports/stand-in-report.ts'
import {
  afterEarlyDemo,
  afterOtherFault,
  type Clusters,
  endOfCore,
  endOfLab,
  endOfStep,
  endOfWholeStep,
  explanationOffer,
  restOfLab,
} from '../reports/what-next.ts'
import type { LabRunner } from '../testing/run-labs.ts'
import type { DiagnosticSearch } from './diagnostic-rows.ts'
import { hasExperiment } from './experiment.ts'
import { importWarningLines } from './import-warnings.ts'
import { findNextEmptyFile, findNextLab, findNextStep } from './next-step.ts'
import type { Session } from './session.ts'
import { tellFailure } from './tell-failure.ts'

/** What a screen of 24 lines has left. The words about skipped tests take two of them. */
const LINES_BELOW_DEMO = 3

export interface Results extends Clusters {
  /** Of all steps that were asked for. */
  readonly outcomes: readonly StepOutcome[]
  /** The steps that pass now, and did not pass in the last run. */
  readonly newlyGreen: readonly StepOutcome[]
  readonly isLabUntouched: boolean
  /** All steps of the core had passed before this run. */
  readonly wasCoreFinished: boolean
  /** Undefined if no test has run. */
  readonly runner: LabRunner | undefined
  /** The search for type errors in the shown step, if it has already begun. */
  readonly diagnosticSearch: DiagnosticSearch | undefined
}

/** @param shown the step that the report is about. Undefined if a whole lab has none that is open */
export async function tellResults(shown: StepOutcome | undefined, session: Session, results: Results): Promise<void> {
  const { root, lab, steps, paint, width, say } = session
  const { outcomes } = results
  // The lab's points and its other steps would only dwarf the first task.
  const isAtStart = shown !== undefined && isAtFirstTask(shown) && earned(outcomes) === 0
  const score = steps.length > 1 && shown && !isAtStart ? paint.quiet(scoreOf(outcomes)) : ''
  say(['', spread(labHeading(lab, paint), score, width - 2), ''])
  say(importWarningLines(root, lab, paint, width))
  const others = outcomes.filter(({ step }) => step !== shown?.step)
  say(otherOutputReport(others, paint, width))
  if (!shown) {
    say([...outcomes.flatMap((outcome) => stepReport(outcome, paint, width)), ''])
    say([...indent(endOfLab(lab, outcomes, results, paint), 2), ''])
    return
  }

  if (!isAtStart || others.some(({ status }) => status !== 'not begun')) say(stepsInBrief(lab, outcomes, paint, width))
  if (isSettled(shown)) await tellSettledStep(shown, session, results)
  else await tellOpenStep(shown, session, results)
}

function isAtFirstTask({ lab, step, status, parts }: StepOutcome): boolean {
  const task = firstTaskIn(lab, step)
  const isOnlyTaskWritten = parts.every(({ written, symbol }) => !written || symbol === task?.part)
  return task !== undefined && status !== 'passed' && isOnlyTaskWritten
}

async function tellOpenStep(shown: StepOutcome, session: Session, results: Results): Promise<void> {
  const { root, lab, steps, wantsDemo, lessonPlace, watching, signal, paint, width, line, say } = session
  const { outcomes, isLabUntouched, runner, diagnosticSearch } = results
  const isUntouched = shown.status === 'not begun' && shown.tests.length === 0 && !lacksFile(shown)
  const isCoreFinished = coreSteps(lab).every((step) => outcomes.some((each) => each.step === step && isSettled(each)))
  if (steps.length > 1 && isCoreFinished && isUntouched) {
    writeLastRun(root, shown, outcomes)
    say(coreEnding(coreSteps(lab).at(-1), session, results))
    return
  }

  if (wantsDemo) {
    const demo = shown.harm ? harmLines(shown, paint, width) : await playDemo(shown.step, session)
    say([verdictLine(shown, paint, width), '', ...demo, ...indent(afterEarlyDemo(shown, paint, watching), 2), ''])
    return
  }

  const linesOf = (blocks: readonly Block[]) => [...indent(blockLines(blocks, paint, width - 4), 2), '']
  const task = firstTaskIn(lab, shown.step)
  // For somebody who has finished another step, it is no longer the first task.
  if (task && isUntouched && (isLabUntouched || steps.length === 1)) {
    writeLastRun(root, shown, outcomes)
    say(linesOf(firstTaskBlocks(shown, task, results, paint, watching)))
    if (isLabUntouched) say(await lessonsOffer(session))
    return
  }

  if (isFirstTaskDone(shown)) {
    writeLastRun(root, shown, outcomes)
    diagnosticSearch?.end()
    const onward = onwardRows(shown, findNextLab(root, lab), results, paint)
    say(linesOf(milestoneBlocks(shown, paint, width - 4, onward)))
    say([...indent(restOfLab(lab, paint), 2), ''])
    return
  }

  const lastLines = lessonPlace
    ? [`  This step passes at the end of its chapter. You are in ${lessonPlace}: npm run lesson`, '']
    : []
  await tellFailure(shown, {
    root,
    runner,
    outcomes,
    paint,
    width,
    line,
    watching,
    lastLines,
    signal,
    diagnosticSearch,
  })
}

async function tellSettledStep(shown: StepOutcome, session: Session, results: Results): Promise<void> {
  const { root, lab, steps, wantsDemo, watching, signal, paint, width, say } = session
  const { outcomes, newlyGreen, cluster, start, wasCoreFinished } = results
  writeLastRun(root, shown, outcomes)
  say([...stepReport(shown, paint, width, { showOutput: true, watching }), ''])
  if (shown.status !== 'passed') return

  if (shown.otherFault && !wantsDemo) {
    say([...indent(afterOtherFault(shown, paint), 2), ''])
    return
  }

  const playsDemo = wantsDemo || newlyGreen.includes(shown)
  const demo = playsDemo ? await playDemo(shown.step, session) : []
  const isWholeLab = steps.length > 1 && outcomes.every(isSettled)
  const nextStep = shown.step.whole ? undefined : await findNextStep(root, lab, shown.step, signal)
  if (signal?.aborted) return
  if (!isWholeLab && !nextStep && isInCore(lab, shown.step) && !wasCoreFinished) {
    say([...demo, `  ${explanationOffer(shown.step, paint)}`, '', ...coreEnding(shown.step, session, results)])
    return
  }
  const onward = { nextStep, cluster, start, experiment: hasExperiment(root, lab, shown.step) ? shown.step : undefined }
  let end: string[]
  if (isWholeLab) end = endOfLab(lab, outcomes, results, paint)
  else if (shown.step.whole) end = endOfWholeStep(shown.step, findNextEmptyFile(root, shown.step), paint)
  else end = endOfStep(lab, shown.step, onward, paint, watching)
  const hasSkipped = skippedReport(shown, paint, width).length > 0
  say([...demo, ...indent(demo.length > 0 ? end.slice(0, hasSkipped ? 1 : LINES_BELOW_DEMO) : end, 2)])
  if (demo.length > 0) return
  if (!playsDemo && !watching) {
    say([`  ${paint.link(`npm run lab ${shown.step.id} -- --demo`)} shows your code at work again.`])
  }
  say([...standInLines(shown.step, session), ''])
}

function playDemo(step: Step, { root, lab, paint, width, signal, showProgress }: Session): Promise<string[]> {
  showProgress(step, 'starting its demo')
  return demoReport(root, lab, step, { paint, width, rows: process.stdout.rows || undefined, signal })
}

/** @param last the step that has finished the core */
function coreEnding(last: Step | undefined, session: Session, { cluster, start }: Clusters): string[] {
  const { root, lab, paint, width } = session
  const experiment = last && hasExperiment(root, lab, last) ? last : undefined
  const afterCore = { nextLab: findNextLab(root, lab), labs: readCatalog(root), cluster, start, experiment }
  return [...indent(endOfCore(lab, afterCore, paint, width - 4), 2), '']
}

function standInLines(step: Step, { root, lab, paint, width }: Session): string[] {
  const others = step.whole ? [] : unwrittenSteps(root, lab)
  if (others.length === 0) return []
  const standIns = `The solution stands in for what you have not written in ${namesOf(lab, others)}.`
  return indent(wrap(standIns, width - 4).map(paint.quiet), 2)
}

async function lessonsOffer({ findChapter, paint }: Session): Promise<string[]> {
  const chapter = await findChapter?.()
  return chapter ? [`  ${TO_LESSONS.words}: ${paint.link(`npm run lesson ${chapter}`)}`, ''] : []
}
