/**
 * Runs the tests of a step in a page's Worker, on the files that somebody has written there. The tests, Vitest, and the
 * words about a failure are those of `npm run lab`.
 *
 * After the verdict, the page can hand over the files of the solution. The answer is what trials with them have found.
 */

import { type Lab, quickTests, type Step } from '#course/catalog.ts'
import { explainSyntax } from '#course/runner/outcomes/explain-syntax.ts'
import {
  faultOf,
  hasPassed,
  judgeStep,
  passedParts,
  type StepOutcome,
  type StepStatus,
} from '#course/runner/outcomes/outcome.ts'
import { codeOfStepAlone, type LabCode } from '#course/runner/parts/judged-code.ts'
import { explainOtherFault, type FirstFailure, mayBeOtherFault } from '#course/runner/parts/other-fault.ts'
import { findByTrials, type Trial } from '#course/runner/parts/trials.ts'
import { partsOfStep, writtenParts } from '#course/runner/parts/written-parts.ts'
import { type Block, failureBlocks, findingRows } from '#course/runner/reports/failure-report.ts'
import { summary } from '#course/runner/reports/lab-report.ts'
import { withWatchedLoops } from '#course/slips/watch-loops.ts'
import type { Task } from '#course/stubs/generate-stub.ts'
import { createPaint } from '#course/terminal/paint.ts'
import { withCallRecords } from '#loading/call-records.ts'
import type { Host } from '../linker/program.ts'
import { type JudgedTest, judgeTest } from './judge-test.ts'
import type { Texts } from './lab-data.ts'
import { defineOwnFile, type OwnFiles } from './own-files.ts'
import { runTests } from './run-tests.ts'

export interface StepToRun {
  readonly lab: Lab
  readonly step: Step
  readonly tasks: readonly Task[]
  readonly files: OwnFiles
  readonly stubs: Texts
  /** Makes this the second run of a step that has failed, with our code for the other steps. */
  readonly alone?: { readonly failure: FirstFailure; readonly solutions: Texts } | undefined
  /** The index of a test that runs alone. With `none`, the tests are only listed. */
  readonly only?: number | 'none' | undefined
}

export interface JudgedStep {
  readonly status: StepStatus
  readonly summary: string
  /** Colours are those of a terminal: escape sequences. */
  readonly report: readonly Block[]
  readonly tests: readonly JudgedTest[]
  /** The index of the test whose report stands for the step's. */
  readonly shown?: number | undefined
  readonly passedParts: readonly string[]
  /** Set if another step may have caused the failure, so that the step needs its second run. */
  readonly failure?: FirstFailure | undefined
  /** What `faultOf` says. */
  readonly fault?: string | null | undefined
}

export interface StepToExamine {
  readonly solutions: Texts
  /** The index of the test that the page shows. It may have chosen another one, to go with a demo. */
  readonly shown: number | undefined
}

/** What trials change of a verdict. `found` adds to the report about the test that fails. */
export type ExaminedStep = Pick<JudgedStep, 'report' | 'passedParts' | 'fault'> & { readonly found: Block }

/** A line of the report has so many characters. They fit its pane on a screen that is 1280 pixels wide. */
const WIDTH = 62
/** The modules that are the learner's, or may have imported one that is. */
const DEPENDS_ON_LEARNER = /^(labs|solutions|kit\/(testing|simulation|cluster))\//

export async function run(toRun: StepToRun, host: Host): Promise<JudgedStep> {
  const { lab, step, tasks, files, only, alone } = toRun
  globalThis.judgedStep = step.id
  const code = codeOf(toRun, alone?.solutions ?? {})
  const replaced = alone ? codeOfStepAlone(code, step.id) : new Map()
  if (!replaced) return { status: 'skipped', summary: '', report: [], tests: [], passedParts: [] }
  defineFiles(files, replaced, host)
  const labParts = writtenParts(tasks, (file) => files[file])
  const parts = partsOfStep(labParts, lab, step)
  const quick = quickTests(step)
  let slowTestsWait = false
  const skipsFile = (test: string, isAllWell: boolean) => {
    if (only !== undefined || quick.length === 0 || quick.includes(test)) return false
    // The first slow file decides for all.
    const isFirst = test === step.tests.find((each) => !quick.includes(each))
    if (isFirst) slowTestsWait = !isAllWell || parts.some(({ written }) => !written)
    return slowTestsWait
  }
  const isChosen = (_: string, index: number) => only === undefined || index === only
  const results = await runTests(lab, step, { isChosen, skipsFile }, host)
  const problem = results.problem && explainSyntax(results.problem, (file) => files[file])
  const verdict = judgeStep({ lab, step, tests: results.tests, problem, slowTestsWait }, () => parts)
  // Code that was typed beside a stub begins no part, but the learner must hear of its error.
  const hidesError = verdict.status === 'not begun' && results.problem?.name === 'SyntaxError'
  const outcome: StepOutcome = hidesError ? { ...verdict, status: 'broken' } : verdict

  host.listen(async ({ solutions, shown }: StepToExamine): Promise<ExaminedStep> => {
    const reported = shown === undefined ? outcome : { ...outcome, shown: outcome.tests[shown] }
    const findings = await findByTrials(reported, {
      ...codeOf(toRun, solutions),
      labParts,
      run: (trial) => runTrial(toRun, quick, trial, host),
    })
    const examined = { ...reported, ...findings }
    return { ...describeParts(examined), found: { rows: findingRows(examined, createPaint(true)) } }
  })

  const { status } = outcome
  const firstToShow = status === 'wrong' ? outcome.shown : outcome.tests.find(({ output }) => output.length > 0)
  const shown = status === 'wrong' || status === 'passed' ? Math.max(0, outcome.tests.indexOf(firstToShow!)) : undefined
  const tests = results.tests.map((test) => judgeTest(outcome, test, WIDTH))
  const judged = { status, summary: summary(outcome), tests, shown, ...describeParts({ ...outcome, parts }) }
  if (!alone) {
    const needsSecondRun = mayBeOtherFault(code, outcome, (path) => toRun.stubs[path] ?? '')
    return { ...judged, failure: needsSecondRun ? { shown: outcome.shown, problem } : undefined }
  }
  if (status !== 'passed') return judged
  const passes = async (trial: Trial) => hasPassed(await runTrial(toRun, step.tests, trial, host))
  const otherFault = await explainOtherFault(code, step.id, alone.failure, passes)
  return {
    ...judged,
    shown: undefined,
    report: [{ heading: 'Another step has a mistake' }, { rows: [['Note', otherFault]] }],
  }
}

function codeOf({ lab, tasks, files, stubs }: StepToRun, solutions: Texts): LabCode {
  // The site of an edition lacks the texts of the solution. Its modules can still stand in for whole files.
  const wholeFile = (path: string) => `export * from '${'../'.repeat(path.split('/').length)}${path}'`
  const read = (path: string) => files[path] ?? solutions[path] ?? wholeFile(path)
  const edited = Object.keys(files).filter((path) => files[path] !== stubs[path])
  return { lab, tasks, edited, read, prepare: withWatchedLoops }
}

function describeParts(outcome: StepOutcome): Pick<JudgedStep, 'report' | 'passedParts' | 'fault'> {
  return {
    report: outcome.status === 'passed' ? [] : failureBlocks(outcome, createPaint(true), WIDTH),
    passedParts: passedParts(outcome).map(({ symbol }) => symbol),
    fault: faultOf(outcome),
  }
}

function runTrial({ lab, step, files }: StepToRun, tests: readonly string[], { texts, titles }: Trial, host: Host) {
  host.unload((path) => DEPENDS_ON_LEARNER.test(path))
  defineFiles(files, texts, host)
  return runTests(lab, { ...step, tests }, { isChosen: (title) => titles?.includes(title) ?? true }, host)
}

function defineFiles(files: OwnFiles, replaced: Trial['texts'], host: Host): void {
  for (const [path, text] of Object.entries(files)) {
    defineFile(path, replaced.get(path) ?? withWatchedLoops(path, text), host)
  }
}

/** A file that is no TypeScript throws in the line of its error. As in the terminal, only steps that import it fail. */
function defineFile(path: string, text: string, host: Host): void {
  try {
    defineOwnFile(path, withCallRecords(text), host)
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } }
    const words = JSON.stringify(message.replace('Error transforming ', ''))
    host.define(path, `${'\n'.repeat((loc?.line ?? 1) - 1)}throw new SyntaxError(${words})`)
  }
}
