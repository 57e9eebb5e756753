/**
 * The program that judges: `judge-lab.ts 3 20000 docker` judges every step of lab 3 and writes one line of JSON for each to file
 * descriptor 3 as soon as it is known. The second number is how many milliseconds the code may take for an answer. Steps may follow
 * (`3.2 3.4`); without them, all are judged.
 *
 * Of a lab that is judged apart, it never loads a submitted file: the tests get modules that ask a sandbox.
 */

import { writeSync } from 'node:fs'
import { join } from 'node:path'
import { readCatalog, type Step } from '#course/catalog.ts'
import type { Chapter } from '#course/lessons/lesson.ts'
import { readChapters } from '#course/lessons/read-chapters.ts'
import {
  judgeStep,
  mistakesOf,
  ranOutOfTime,
  type StepOutcome,
  type StepRun,
  type TestFailure,
  type TestOutcome,
  timeLimitOf,
  titleWithoutSource,
} from '#course/runner/outcomes/outcome.ts'
import { readLabParts } from '#course/runner/parts/parts.ts'
import { partsOfStep } from '#course/runner/parts/written-parts.ts'
import { reportFailure } from '#course/runner/reports/failure-report.ts'
import { wasNotRun } from '#course/runner/testing/collect-outcomes.ts'
import { createLabRunner, type LabRunner } from '#course/runner/testing/run-labs.ts'
import { createPaint } from '#course/terminal/paint.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { GradeStatus, JudgedStep, LessonProgress, TestGroup } from '../shared/results.ts'
import { isJudgedApart } from './apart/labs.ts'
import { type Apart, setApart } from './apart/set-apart.ts'
import { carrySubmission } from './carry-submission.ts'
import { completeLab } from './complete-lab.ts'
import { groupTests } from './group-tests.ts'
import { hiddenTestsOf, withHiddenTests } from './hidden-tests.ts'
import { highestLesson, type SceneResults, sceneResults, writeSceneTests } from './highest-lesson.ts'
import { findMinified } from './minified.ts'
import { findReaches } from './reaches.ts'
import { isolationNamed } from './sandbox/isolate.ts'
import { NoSandbox } from './sandbox/sandbox.ts'
import type { Ending } from './sandbox/watched-sandbox.ts'

const REPORT = 3
const REPORT_WIDTH = 80
/** The checker runs several labs at once; each takes no more than this of the machine. */
const TEST_FILES_AT_ONCE = 2
const TELL_TIME_EVERY_MS = 1_000
/**
 * Each call of the code costs more here than at home, so random tests try fewer seeds: others in each run. They still find each mutant, as
 * `SEED_SHARE=0.1 npm run mutants -- 1` and `SEED_SHARE=0.2 npm run mutants` show.
 */
const SEED_SHARE = 0.2
const SEED_SHARE_OF_SIMULATIONS = 0.1

const [number, answerWithin, isolation, ...stepIds] = process.argv.slice(2)
const known = readCatalog().find((each) => each.number === Number(number))
if (!known) throw new Error(`there is no lab ${number}`)
const lab = withHiddenTests(known, hiddenTestsOf(join(repositoryRoot, 'labs', known.name)))
const steps = lab.steps.filter((step) => stepIds.length === 0 || stepIds.includes(step.id)).map(withoutEngine)

const tell = (line: unknown) => writeSync(REPORT, `${JSON.stringify(line)}\n`)
const tellTime = () => {
  const { user, system } = process.cpuUsage()
  tell({ processorMs: Math.round((user + system) / 1000) })
}

const { submitted, untouched } = carrySubmission(repositoryRoot, lab.name)
tell({ reaches: [...findMinified(submitted), ...findReaches(submitted)] })
// Nobody passes a step with its stubs as they are: to run its tests would only take time.
const isBegun = ({ files }: Step) => files.length === 0 || files.some((path) => !untouched.has(path))
const begun = steps.filter(isBegun)
for (const step of steps) if (!begun.includes(step)) tell(notBegun(step.id))
setInterval(tellTime, TELL_TIME_EVERY_MS).unref()
process.env.SEED_SHARE = String(lab.number === 1 ? SEED_SHARE_OF_SIMULATIONS : SEED_SHARE)
const answerWithinMs = Number(answerWithin)
const parts = readLabParts(repositoryRoot, lab)
const isFinished = (step: Step) => partsOfStep(parts, lab, step).every(({ written }) => written)
let apart: Apart | undefined
/** What is known about each small component that has been judged. */
const wholeSteps = new Map<Step, { readonly status: GradeStatus; readonly scenes: SceneResults }>()
await judgeRound(begun.filter((step) => !step.whole && isFinished(step)))
// Their unfinished files are no help to others.
await judgeRound(begun.filter((step) => !step.whole && !isFinished(step)))
for (const step of begun) if (step.whole) await judgeRound([step])
tellTime()
// Lessons come last, so that they take no time from a step with points. A failure here costs only the lessons.
await judgeLessons().catch(console.error)
tellTime()
// Whoever started this process group ends what a submission may have left running in it.
process.exit(0)

function tellNoSandbox(error: Error): never {
  if (!(error instanceof NoSandbox)) throw error
  tell({ noSandbox: error.message })
  process.exit(1)
}

/**
 * Vitest's start costs more than most steps, so they share one. Code that blocks its process or leaves something running must cost no
 * other step: what may have suffered from it gets a run of its own.
 */
async function judgeRound(round: readonly Step[]): Promise<void> {
  if (round.length === 0) return
  await withSandboxes(round, async () => {
    for (const step of await judgeTogether(round)) await judgeTogether([step])
  }).catch(tellNoSandbox)
}

async function withSandboxes(round: readonly Step[], judge: () => Promise<unknown>): Promise<void> {
  const putBack = completeLab(repositoryRoot, lab, parts, round)
  if (isJudgedApart()) {
    process.env.JUDGED_APART = '1'
    const isolated = isolationNamed(isolation)
    const only = round.find(({ whole }) => whole)?.files
    apart = await setApart(repositoryRoot, lab.name, isolated, answerWithinMs, only)
  }
  await judge()
  await apart?.close()
  putBack()
}

/**
 * Judges steps in one run of Vitest. Returns those to judge alone: their turn never came, because others blocked all processes, or an error
 * came that no test waited for.
 */
async function judgeTogether(together: readonly Step[]): Promise<Step[]> {
  const runner = await createRunner(together)
  const again: Step[] = []
  const take = (run: StepRun) => {
    if (together.length > 1 && wasNotRun(run.problem)) again.push(run.step)
    else tellStep(run)
  }
  await runner.run({
    stepEnded(run) {
      take(run)
    },
    errorEscaped(run) {
      // Test files share threads, so the error may be what is left of another step.
      if (apart && together.length > 1) again.push(run.step)
      else take(run)
    },
  })
  await runner.close()
  return again
}

function createRunner(together: readonly Step[]): Promise<LabRunner> {
  return createLabRunner([{ lab, steps: together }], {
    stuckAfterMs: answerWithinMs,
    maxWorkers: TEST_FILES_AT_ONCE,
    ...apart?.runnerOptions,
  })
}

function tellStep(run: StepRun): void {
  const judged = describe(run)
  tell(judged)
  if (!run.step.whole || 'noSandbox' in judged) return
  // After its sandbox has ended, a scene fails whatever the code would do.
  const tests = endingOf(run.step) ? run.tests.filter(({ state }) => state === 'passed') : run.tests
  wholeSteps.set(run.step, { status: judged.status, scenes: sceneResults(tests) })
}

/** Tells the highest lesson of each chapter whose file is begun. */
async function judgeLessons(): Promise<void> {
  const lessons: Record<string, LessonProgress> = {}
  for (const [step, { status, scenes }] of wholeSteps) {
    const chapter = readChapters(repositoryRoot).find((each) => each.step === step.id)
    if (!chapter || status === 'not begun') continue
    const count = chapter.lessons.length
    const play = (titles: readonly string[]) => playScenes(step, chapter, titles)
    const highest = status === 'passed' ? count : await highestLesson(chapter, scenes, play)
    lessons[step.id] = { highest, name: chapter.lessons[highest - 1]?.name, count }
    tell({ lessons })
  }
}

async function playScenes(step: Step, chapter: Chapter, titles: readonly string[]): Promise<SceneResults> {
  const scenes = { ...step, tests: [writeSceneTests(repositoryRoot, chapter, titles)] }
  let results: SceneResults = new Map()
  await withSandboxes([step], async () => {
    const runner = await createRunner([scenes])
    await runner.run({
      stepEnded({ tests }) {
        results = sceneResults(tests)
      },
    })
    await runner.close()
    const ending = endingOf(scenes)
    if (ending?.status === 'error') throw new NoSandbox(ending.detail)
  })
  return results
}

function endingOf({ tests }: Step): Ending | undefined {
  return apart?.endOf(tests.map((test) => join(lab.name, test)))
}

/**
 * Tests with real containers hand the component a connection to the machine's engine, and whoever has that has the machine. Without a
 * sandbox they are left out, too, so that the same code gets the same points everywhere.
 */
function withoutEngine(step: Step): Step {
  return { ...step, tests: step.tests.filter((test) => !test.endsWith('.docker.test.ts')) }
}

/** On a busy machine, what comes late looks like what never comes. Tests of controllers say themselves what they waited for. */
function isLate(failure: TestFailure | undefined): boolean {
  return timeLimitOf(failure) !== undefined || failure?.message.startsWith('waited in vain') === true
}

/** The error of Node if a sandbox without control groups has no memory left for a buffer. */
function isOutOfMemory(failure: TestFailure | undefined): boolean {
  return failure?.message.includes('Array buffer allocation failed') ?? false
}

function notBegun(step: string): JudgedStep {
  return { step, status: 'not begun', passed: 0, total: 0, detail: '', report: '' }
}

function describe(run: StepRun): JudgedStep | { readonly noSandbox: string } {
  const outcome = judgeStep(run, (each) => partsOfStep(parts, lab, each))
  const { step, tests, shown, problem } = outcome
  const ending = endingOf(step)
  // Code that has answered every call, and ends after that, has done what was asked.
  const end = outcome.status === 'passed' && !ending?.unanswered ? undefined : ending
  if (end?.status === 'error') return { noSandbox: end.detail }
  const limit = ranOutOfTime(outcome, isLate) ? 'timeout' : isOutOfMemory(shown?.failure) ? 'memory' : undefined
  const status = end?.status ?? limit ?? outcome.status
  const page = () =>
    outcome.status === 'passed' ? '' : reportFailure(outcome, createPaint(false), REPORT_WIDTH, false).join('\n')
  const counted = tests.filter((test) => !isLeftOut(test))
  const leftOut = tests.length - counted.length
  const failed = mistakesOf(tests).map(titleWithoutSource)
  return {
    step: step.id,
    status,
    passed: tests.filter((test) => test.state === 'passed').length,
    total: counted.length,
    ...(leftOut > 0 && { leftOut }),
    ...(status !== 'passed' && { failed, groups: groupsOf(outcome, counted) }),
    detail: end?.detail ?? problem?.message ?? (shown ? `${shown.title}: ${shown.failure?.message ?? ''}` : ''),
    report: status === 'passed' ? '' : [...(end ? [end.detail, ''] : []), page()].join('\n'),
  }
}

/** A test is also skipped if a hook before it fails. That one counts, because the code is at fault. */
function isLeftOut({ state, texts, lacks }: TestOutcome): boolean {
  return state === 'skipped' && (texts?.watchesGivenCode === true || lacks !== undefined)
}

function groupsOf({ step, problem }: StepOutcome, tests: readonly TestOutcome[]): TestGroup[] {
  if (step.whole && readChapters(repositoryRoot).some((chapter) => chapter.step === step.id)) return []
  // An only function is not right while a test fails, and doing nothing passes some of its groups.
  if (partsOfStep(parts, lab, step).length === 1) return [{ name: 'all tests', passed: false }]
  return [...groupTests(tests), ...(problem ? [{ name: 'the test files run to their end', passed: false }] : [])]
}
