/**
 * The outcome of a step's tests as plain data. It is made from any test runner's results, and `../reports/` prints it.
 *
 * A step that was not begun does not count as wrong. Its failures only say "not implemented yet", so its report lists
 * the parts to write.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { LOOP_LIMIT_MS, type LoopPlace } from '#loading/loop-limit.ts'
import { ownerOf } from '#loading/stand-ins.ts'
import type { TestTexts } from '#testing/lab-test.ts'
import type { Lab, Step } from '../../catalog.ts'
import type { Figure } from '../demos/figure.ts'

export interface SourceLine {
  /** From the root. */
  readonly file: string
  readonly line: number
  readonly column: number
}

/** What the learner's code has printed, as lines. */
export interface Printed {
  /** While one test ran. */
  readonly output: readonly string[]
  /** Before the first test of the file, as at the top level of a module. */
  readonly earlyOutput?: readonly string[] | undefined
}

export type EndedTest = Pick<TestOutcome, 'title' | 'state'>

export interface TestFailure {
  /** `AssertionError`, `TypeError`, … */
  readonly name: string
  readonly message: string
  /** Printed values of a comparison; only assertions have them. */
  readonly expected?: string | undefined
  readonly actual?: string | undefined
  /** Lines that start with `-` (expected) and `+` (received). */
  readonly diff?: string | undefined
  /** The innermost line of the lab's `src` that the error passed through. */
  readonly code?: SourceLine | undefined
  /** The line of the test. */
  readonly test?: SourceLine | undefined
  /** The loop that did not end, if that is the failure. */
  readonly loop?: LoopPlace | undefined
  /** The imports to write, if one is wrong or missing. */
  readonly imports?: readonly string[] | undefined
  /** If this failure has ended a whole test file: the title of the test that was running. */
  readonly during?: string | undefined
  /** If a loop has ended a whole test file: the tests that had ended before. */
  readonly earlier?: readonly EndedTest[] | undefined
  /** If this failure has ended a whole test file: what the code had printed until then. */
  readonly printed?: Printed | undefined
}

export interface TestOutcome extends Printed {
  readonly title: string
  /** Where the test begins. */
  readonly place?: SourceLine | undefined
  readonly state: 'passed' | 'failed' | 'skipped'
  readonly texts?: TestTexts | undefined
  readonly seed?: number | undefined
  /** A page that shows what happened, from the root. */
  readonly trace?: string | undefined
  /** The symbols of the parts that it has called, as far as they are recorded. */
  readonly called?: readonly string[] | undefined
  readonly failure?: TestFailure | undefined
  /** The missing tools, if the test was skipped because of them. */
  readonly lacks?: string | undefined
  /** The test was skipped because of a `.only`, a `.skip`, or a choice of titles. */
  readonly isLeftOut?: boolean | undefined
  /** This result comes from a trial. With all of the learner's code, the test fails in another way, or waits. */
  readonly isFromTrial?: boolean
}

/** The results of the step's test files, in their order. */
export interface StepRun {
  readonly lab: Lab
  readonly step: Step
  readonly tests: readonly TestOutcome[]
  /** The test file or what it imports does not load, or an error escaped every test. */
  readonly problem?: TestFailure | undefined
  /** The step has slow test files, too. They have not run, because the quick ones do not pass. */
  readonly slowTestsWait?: boolean | undefined
  readonly ending?: Ending | undefined
  /** The learner has left tests out: with `-t`, or with `.only` or `.skip` in a test file. */
  readonly leftOutBy?: 'words' | 'marks' | undefined
}

/** Why the checker's sandbox has ended before the tests did. */
export interface Ending {
  /**
   * `broken`: the code ends its process or loops for ever. `timeout`: it waits for something. `error`: the sandbox
   * never started.
   */
  readonly status: 'broken' | 'timeout' | 'error' | 'memory'
  readonly detail: string
  /** The sandbox ended during a call. A test that expects an error could mistake that for the expected one. */
  readonly unanswered: boolean
}

/** A function or method that the learner has to write, and whether it is written yet. */
export interface Part {
  readonly symbol: string
  readonly task: string
  readonly file: string
  readonly written: boolean
  /** The learner has begun the part, but has left the stub's `throw` in it. So it does not count as written. */
  readonly hasLeftoverThrow?: boolean
  readonly isFileMissing?: boolean
  /** Where in the file it is to be written. */
  readonly line?: number | undefined
}

export type StepStatus =
  | 'passed'
  /** All its parts are as the stub left them. */
  | 'not begun'
  /** Some parts are begun or written, and the tests find no mistake in them. */
  | 'begun'
  | 'wrong'
  /** The code does not load, or no test was found. */
  | 'broken'
  /** All its tests need a tool that this machine lacks. */
  | 'skipped'
  /** The tests that have run find no mistake, but the learner has left others out. */
  | 'partly tested'

/** Which part a report blames, and how sure it is. */
export type Blame =
  | { readonly kind: 'none' }
  | { readonly kind: 'guess'; readonly part: Part; readonly why: string; readonly others: readonly Part[] }
  | { readonly kind: 'certain'; readonly part: Part; readonly why?: string; readonly hasMoreFaults?: boolean }

/** A blame, with the test and the figure that show the mistake, if they differ from those of the verdict. */
export interface Fault extends Pick<StepOutcome, 'shown' | 'harm'> {
  readonly blame: Blame
}

/** What trials with the solution have shown, whichever part is blamed: see `parts/trials.ts`. */
export interface Findings {
  /** The written parts with which all tests pass. */
  readonly confirmed?: readonly Part[] | undefined
  /** In a half-written step: a test that prints something once the solution stands in for the missing parts. */
  readonly printing?: TestOutcome | undefined
  /** Why a trial was given up: some code did not end in it. */
  readonly endlessTrial?: TestFailure | undefined
}

export interface StepOutcome extends StepRun, Findings {
  readonly status: StepStatus
  /** The test to show, if `failingTest` says so. */
  readonly shown?: TestOutcome | undefined
  /** What the mistake does to a cluster. */
  readonly harm?: Figure | undefined
  /** Undefined before the trials. */
  readonly blame?: Blame
  /** For the report, if the step passes only with our code for the other steps. */
  readonly otherFault?: string
  /** How such a step has failed with all of the learner's code. */
  readonly firstFailure?: FirstFailure
  /** The step that has caused that failure, and its function if that is known. */
  readonly faultyStep?: { readonly step: string; readonly symbol?: string } | undefined
  /** Known when the step did not pass. */
  readonly parts: readonly Part[]
}

export type FirstFailure = Pick<StepOutcome, 'shown' | 'problem'>

/** A step passes when all its parts are written and all its tests pass. */
export function judgeStep(ran: StepRun, partsOf: (step: Step) => readonly Part[]): StepOutcome {
  const parts = partsOf(ran.step)
  const run = { ...ran, tests: ran.tests.map((test) => withWaiting(test, parts, ran.step)) }
  const failed = run.tests.filter((test) => test.state === 'failed')
  const passed = run.tests.filter((test) => test.state === 'passed')
  const unwritten = parts.filter((part) => !part.written)
  if (isNotBegun(parts)) return { ...run, status: 'not begun', parts }
  if (run.problem?.loop) return { ...run, status: 'broken', parts }
  if (failed.length === 0 && !run.problem) {
    if (unwritten.length > 0) return { ...run, status: 'begun', parts }
    if (run.leftOutBy) return { ...run, status: 'partly tested', parts: [] }
    if (passed.length > 0) return { ...run, status: 'passed', parts: [] }
    if (run.tests.length > 0) return { ...run, status: 'skipped', parts: [] }
    const problem = { name: 'Error', message: `no test was found in ${run.step.tests.join(', ')}` }
    return { ...run, status: 'broken', parts: [], problem }
  }
  const mistakes = mistakesOf(run.tests)
  // A wrong answer says more than a test that was given up.
  const [first] = unwritten.length > 0 ? mistakes : [...mistakes, ...failed]
  const wrong = mistakes.find((test) => timeLimitOf(test.failure) === undefined) ?? first
  if (wrong) return { ...run, status: 'wrong', parts, shown: wrong }
  if (run.problem && !readNotImplemented(run.problem)) return { ...run, status: 'broken', parts }
  return { ...run, status: 'begun', parts, shown: failed[0] }
}

/** The unwritten part before which this test must not blame anything: see `waitsFor` in `lab-test.ts`. */
export function awaitedPart({ texts }: TestOutcome, parts: readonly Part[]): Part | undefined {
  return parts.find(({ symbol, written }) => !written && symbol === texts?.waitsFor)
}

/** A test that fails before its time is treated like one that has reached the stub of the awaited part. */
function withWaiting(test: TestOutcome, parts: readonly Part[], step: Step): TestOutcome {
  const part = test.state === 'failed' && awaitedPart(test, parts)
  if (!part) return test
  const { name, message } = new NotImplemented(step.id, part.symbol, part.task, part.file)
  return { ...test, failure: { name, message } }
}

/** Whether tests have run, and all of them have passed. */
export function hasPassed(run: Pick<StepRun, 'tests' | 'problem'> | undefined): boolean {
  const states = run?.tests.map(({ state }) => state) ?? []
  return !run?.problem && states.includes('passed') && !states.includes('failed')
}

/** Code that has answered every call, and ends after that, has done what was asked. So that end does not count. */
export function earlyEndOf({ status, ending }: StepOutcome): Ending | undefined {
  return status === 'passed' && !ending?.unanswered ? undefined : ending
}

export function lacksFile({ parts }: StepOutcome): boolean {
  return parts.some((part) => part.isFileMissing)
}

export function isNotBegun(parts: readonly Part[]): boolean {
  return parts.length > 0 && parts.every((part) => !part.written && !part.hasLeftoverThrow)
}

/**
 * The parts that get a ✔. Where no trials have run, the calls decide: a test that passes has called the
 * part, and no test that finds a mistake has. The methods of a class share what they store, so they wait for each other.
 */
export function passedParts({
  status,
  tests,
  parts,
  confirmed,
  leftOutBy,
}: Pick<StepOutcome, 'status' | 'tests' | 'parts' | 'confirmed' | 'leftOutBy'>): readonly Part[] {
  if (status === 'passed') return parts
  if (leftOutBy) return []
  // Trials run only the quick tests, and each part apart from the others. Beside a failure, not all parts can be right.
  if (confirmed) return confirmed.length < parts.length ? confirmed : []
  const calledBy = (some: readonly TestOutcome[]) => new Set(some.flatMap(({ called }) => called ?? []))
  const good = calledBy(tests.filter(({ state }) => state === 'passed'))
  const suspect = calledBy(mistakesOf(tests))
  const unfinished = new Set(parts.filter(({ written }) => !written).map(({ symbol }) => ownerOf(symbol)))
  return parts.filter(({ symbol }) => !unfinished.has(ownerOf(symbol)) && good.has(symbol) && !suspect.has(symbol))
}

/**
 * The symbol of the part that has an endless loop, that the trials have found, or with which to begin. Before the trials,
 * it is the only part that the failing test has called. Null if there is a mistake in an unknown part, and undefined if
 * there is none.
 * In a whole component, it is the first stage that fails: `stage 2`.
 */
export function faultOf(outcome: StepOutcome): string | null | undefined {
  const { lab, status, blame, shown, parts } = outcome
  const blamed = blamedParts(outcome)[0]?.symbol
  const stage = /^Stage \d+(?= of )/.exec(shown?.title ?? '')?.[0]
  if (stage) return stage.toLowerCase()
  const loop = (outcome.problem ?? outcome.endlessTrial)?.loop
  if (loop) {
    const symbols = [...parts, ...lab.steps.flatMap(({ hints }) => hints)].map(({ symbol }) => symbol)
    return symbols.find((symbol) => symbol === loop.symbol) ?? blamed ?? null
  }
  if (status !== 'wrong') return blamed
  if (blame) return blamed ?? null
  const called = parts.filter(({ symbol, written }) => written && shown?.called?.includes(symbol))
  return called.length === 1 ? called[0]!.symbol : null
}

/**
 * The one test that a report is about. Its output is shown, and the debugger begins with it. That is the test that
 * fails, or else the first one in which the code has printed something.
 */
export function reportedTest(outcome: StepOutcome): TestOutcome | undefined {
  return failingTest(outcome) ?? printingTest(outcome) ?? outcome.tests.find(({ earlyOutput }) => earlyOutput?.length)
}

export function printingTest({ tests, printing }: Pick<StepOutcome, 'tests' | 'printing'>): TestOutcome | undefined {
  return tests.find(({ output }) => output.length > 0) ?? printing
}

/** The test that shows a mistake: in this step, in a trial of a half-written step, or in another step. */
export function failingTest({ status, shown, firstFailure }: StepOutcome): TestOutcome | undefined {
  return status === 'wrong' || shown?.isFromTrial ? shown : firstFailure?.shown
}

/** The failure that has ended a whole test file, if the report is about one. */
export function reportedProblem(outcome: StepOutcome): TestFailure | undefined {
  const { status, problem, endlessTrial, firstFailure } = outcome
  if (status === 'wrong' || firstFailure?.shown) return undefined
  return status === 'broken' ? problem : (endlessTrial ?? firstFailure?.problem)
}

/** The title of the test that a report is about, also if that test has never ended. */
export function reportedTitle(outcome: StepOutcome): string | undefined {
  const test = failingTest(outcome) ?? printingTest(outcome)
  return reportedProblem(outcome)?.during ?? (test && titleWithoutSource(test))
}

/** The likeliest part comes first. */
export function blamedParts({ blame }: Pick<StepOutcome, 'blame'>): readonly Part[] {
  if (blame?.kind === 'guess') return [blame.part, ...blame.others]
  return blame?.kind === 'certain' ? [blame.part] : []
}

export function hasMistake({ status, shown, endlessTrial }: StepOutcome): boolean {
  return status === 'wrong' || status === 'broken' || Boolean(shown?.isFromTrial || endlessTrial)
}

export function partsWithout(parts: readonly Part[], removed: readonly Part[] = []): Part[] {
  return parts.filter((part) => removed.every(({ symbol }) => symbol !== part.symbol))
}

/** The title of a test ends with its source, for reports that show nothing else of the test. */
export function titleWithoutSource({ title, texts }: TestOutcome): string {
  const suffix = ` (${texts?.source})`
  return title.endsWith(suffix) ? title.slice(0, -suffix.length) : title
}

/** The tests that fail, except for those that only wait for a part that is not written. */
export function mistakesOf(tests: readonly TestOutcome[]): TestOutcome[] {
  return tests.filter((test) => test.state === 'failed' && !readNotImplemented(test.failure))
}

/**
 * The unwritten part that a failure names. `expect(…).toThrow('gone')` shortens the message of an unexpected error, so
 * this also searches the failure's actual value, which has the full text.
 */
export function readNotImplemented(
  failure: { readonly message: string; readonly actual?: unknown } | undefined,
): { file: string; symbol: string; step: string } | undefined {
  const text = `${failure?.message}\n${failure?.actual}`
  const match = /not implemented yet: (\S+), `([^`]+)` \(step (\d+\.\d+)/.exec(text)
  return match ? { file: match[1]!, symbol: match[2]!, step: match[3]! } : undefined
}

/**
 * Whether every failure is a timeout. On a busy machine, this happens to right code, too. The timeout of a hook is
 * reported as the run's `problem`, and not as the failure of a test.
 */
export function ranOutOfTime({ status, tests, problem }: Pick<StepOutcome, 'status' | 'tests' | 'problem'>): boolean {
  if (status !== 'wrong' && status !== 'broken') return false
  const failures = [...mistakesOf(tests).map(({ failure }) => failure), ...(problem ? [problem] : [])]
  return failures.length > 0 && failures.every((failure) => timeLimitOf(failure) !== undefined)
}

/**
 * Whether the tests have ended without a word about the code: they have run out of time, or their process has crashed.
 * Such a step has not passed, but nobody may say that it fails.
 */
export function couldNotBeTested(outcome: Pick<StepOutcome, 'status' | 'tests' | 'problem' | 'firstFailure'>): boolean {
  const { status, tests, problem, firstFailure } = outcome
  if (status !== 'wrong' && status !== 'broken' && !firstFailure) return false
  const failed = firstFailure ? [firstFailure.shown] : mistakesOf(tests)
  const failures = [...failed.map((test) => test?.failure), firstFailure?.problem ?? problem].filter(Boolean)
  return failures.length > 0 && failures.every((failure) => timeLimitOf(failure) !== undefined || wasNotRun(failure))
}

/** The milliseconds after which a test was given up, if that is why it failed. */
export function timeLimitOf(failure: { readonly message: string } | undefined): number | undefined {
  const limit = /^(?:Test|Hook) timed out in (\d+)ms/.exec(failure?.message ?? '')?.[1]
  return limit === undefined ? undefined : Number(limit)
}

/** The message for code that blocks its process or page. @param test the one that was running */
export function stuckMessage(test: string | undefined, silentMs: number): string {
  const message = `did not finish within ${Math.round(silentMs / 1000)} seconds. Is there an endless loop in your code?`
  return test ? `"${test}" ${message}` : message
}

/** @param test the one that was running */
/** @param run lines about the test's run. By default, they are about the test that runs in this thread */
export function loopFailure(loop: LoopPlace, test: string | undefined, run = globalThis.describeRun?.()): TestFailure {
  const { symbol, ...code } = loop
  const which = symbol ? `A loop in \`${symbol}\`` : 'A loop'
  const message = `${which} was still running after ${LOOP_LIMIT_MS / 1000} seconds. Is it an endless loop?`
  const lines = test ? [`${message} The test was "${test}".`, ...(run ?? [])] : [message]
  return { name: 'Error', message: lines.join('\n'), code, loop, during: test }
}

/** Whether it comes from `stuckMessage` or `loopFailure`. */
export function isEndless(problem: TestFailure | undefined): boolean {
  return problem?.message.includes('an endless loop') ?? false
}

/** It follows the name of a test file. */
export const NOT_RUN = 'did not run: the file is missing, or its process has crashed'

/** Whether the step's turn never came: what stopped it may belong to another step of the same run. */
export function wasNotRun(problem: TestFailure | undefined): boolean {
  return problem?.message.endsWith(NOT_RUN) ?? false
}

/** The problem of a test file in which there was an error that no test waited for. */
export function escapedFailure(failure: TestFailure): TestFailure {
  const thrown = `${failure.name}: ${failure.message}`
  return { ...failure, message: `an error outside of any test: ${thrown}\nPerhaps an "await" is missing.` }
}
