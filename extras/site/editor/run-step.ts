/**
 * Runs the tests of a step in a page's Worker, on the files that somebody has written there. The tests, Vitest, and the
 * words about a failure are those of `npm run lab`.
 *
 * After the verdict, the page can hand over the files of the solution. The answer is what trials with them have found.
 */

import { type Lab, quickTests, type Step } from '#course/catalog.ts'
import type { Figure } from '#course/runner/demos/figure.ts'
import { explainSyntax } from '#course/runner/outcomes/explain-syntax.ts'
import {
  faultOf,
  hasPassed,
  judgeStep,
  passedParts,
  reportedTest,
  type StepOutcome,
  type StepStatus,
  type TestFailure,
} from '#course/runner/outcomes/outcome.ts'
import { isFirstTaskDone, tryFirstTask } from '#course/runner/parts/first-task.ts'
import type { LabCode } from '#course/runner/parts/judged-code.ts'
import { describeOtherFault, explainOtherFault } from '#course/runner/parts/other-fault.ts'
import { findByTrials, findWithoutTrials, type Trial } from '#course/runner/parts/trials.ts'
import { partsOfStep, writtenParts } from '#course/runner/parts/written-parts.ts'
import { type Block, failureBlocks, findingRows, passingBlocks } from '#course/runner/reports/failure-report.ts'
import { milestoneBlocks } from '#course/runner/reports/first-task-report.ts'
import { summary } from '#course/runner/reports/lab-report.ts'
import { type RunTests, reachVerdicts } from '#course/runner/verdict/verdict.ts'
import type { Task } from '#course/stubs/generate-stub.ts'
import { withCallRecords } from '#loading/call-records.ts'
import { compileModule } from '#loading/compile-module.ts'
import { withWatchedLoops } from '#loading/watch-loops.ts'
import { completedFile } from '#loading/whose-file.ts'
import type { Host } from '#pages/linker/program.ts'
import { createPaint } from '#terminal/paint.ts'
import type { Texts } from '../course-data/lab-data.ts'
import { mayPause } from '../workers/may-pause.ts'
import { compileOwnFile, type OwnFiles } from '../workers/own-files.ts'
import { describeStages } from './describe-stages.ts'
import { type JudgedTest, judgeTest, type NamedTest } from './judge-test.ts'
import { runTests, WIDTH } from './run-tests.ts'

export interface StepToRun {
  readonly lab: Lab
  readonly step: Step
  readonly tasks: readonly Task[]
  readonly files: OwnFiles
  readonly stubs: Texts
  /** The files of the solution, as far as the site has them. Without this field, a failure gets no second run. */
  readonly solutions?: Texts | undefined
  /** The failure of a first run that did not end. This new Worker uses it instead of repeating that run. */
  readonly stuck?: TestFailure | undefined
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
  /** What `faultOf` says. */
  readonly fault?: string | null | undefined
}

/** The Worker sends this verdict before it runs more tests. The page uses it if those tests hang. */
export interface VerdictSoFar {
  readonly soFar: JudgedStep
}

export interface StepToExamine {
  /** Undefined if the site lacks them. No trials run then. */
  readonly solutions: Texts | undefined
  /** The index of the test that the page shows. It may have chosen another one, to go with a demo. */
  readonly shown: number | undefined
  /** The figure of that demo. */
  readonly harm: Figure | undefined
}

/** What trials change of a verdict. */
export interface ExaminedStep extends Pick<JudgedStep, 'report' | 'passedParts' | 'fault' | 'shown'> {
  /** It adds to the report about the test that fails. */
  readonly found: Block
  /** The test to show, with the figure if that still belongs to it. Without it, the page keeps its test. */
  readonly test?: JudgedTest | undefined
}

/** The limit of a test becomes hours, so that it does not time out during a pause. */
const DEBUGGER_FACTOR = 1_000
/** The modules that are the learner's, or may have imported one that is. */
const DEPENDS_ON_LEARNER = /^(labs|solutions|kit\/(testing|simulators|simulation|cluster))\//

export async function run(toRun: StepToRun, host: Host): Promise<JudgedStep> {
  const { lab, step, tasks, files, only, solutions } = toRun
  globalThis.judgedStep = step.id
  if (Object.values(files).some(mayPause)) process.env.TEST_TIMEOUT_FACTOR = String(DEBUGGER_FACTOR)
  const code = codeOf(toRun, solutions ?? {}, host)
  const labParts = writtenParts(tasks, (file) => files[file])
  const parts = partsOfStep(labParts, lab, step)
  const describe = (outcome: StepOutcome) => describeStep({ ...outcome, parts })
  if (only !== undefined) {
    defineFiles(toRun, new Map(), host)
    const results = await runTests(lab, step, { isChosen: (_, index) => index === only }, host)
    const problem = results.problem && explainSyntax(results.problem, (file) => files[file])
    return describe(withSyntaxError(judgeStep({ lab, step, tests: results.tests, problem }, () => parts)))
  }

  const [verdict] = await reachVerdicts([step], {
    run: runnerOf(toRun, host),
    partsOf: () => parts,
    codeOf: () => solutions && code,
    onVerdict({ outcome, due }) {
      if (due) host.say({ soFar: describe(outcome) } satisfies VerdictSoFar)
    },
  })
  const { first, second } = verdict!
  if (second?.status === 'passed') {
    host.say({ soFar: withOtherFault(describe(second), first, describeOtherFault(step.id)) } satisfies VerdictSoFar)
    const passes = async (trial: Trial) => hasPassed(await runTrial(toRun, step.tests, trial, host))
    return withOtherFault(describe(second), first, await explainOtherFault(code, step.id, first, passes))
  }

  const judged = withSyntaxError(verdict!.outcome)
  const tried =
    solutions && (await tryFirstTask(judged, code, ({ tests }, trial) => runTrial(toRun, tests, trial, host)))
  const outcome = await withAllTests(tried ?? judged, host)
  host.listen(async ({ solutions: ours, shown, harm }: StepToExamine): Promise<ExaminedStep> => {
    const reported = shown === undefined ? outcome : { ...outcome, shown: outcome.tests[shown], harm }
    const run = (trial: Trial) => runTrial(toRun, quickTests(step), trial, host)
    const findings = ours
      ? await findByTrials(reported, { ...codeOf(toRun, ours, host), labParts, run })
      : findWithoutTrials(reported, code)
    const examined = { ...reported, ...findings }
    const test = shown === undefined ? undefined : (examined.shown as NamedTest)
    return {
      ...describeParts(examined),
      shown: test && outcome.tests.findIndex(({ title }) => title === test.title),
      test: test && { ...judgeTest(outcome, test, WIDTH), harm: examined.harm },
      found: { rows: findingRows(examined, createPaint(true)) },
    }
  })
  return describe(outcome)
}

function runnerOf(toRun: StepToRun, host: Host): RunTests {
  const { lab, files, stuck } = toRun
  let loadedTexts: Trial['texts'] | undefined
  const runFiles = (step: Step, texts: Trial['texts']) => {
    // The slow tests use the modules that the quick ones have loaded.
    if (texts === loadedTexts) return runTests(lab, step, { isChosen: () => true }, host)
    loadedTexts = texts
    return runTrial(toRun, step.tests, { texts }, host)
  }
  return async (steps, texts, ended) => {
    for (const step of steps) {
      const isKnown = stuck !== undefined && texts.size === 0
      const { tests, problem } = isKnown ? { tests: [], problem: stuck } : await runFiles(step, texts)
      ended({ lab, step, tests, problem: problem && explainSyntax(problem, (file) => files[file]) })
    }
    return 'ended'
  }
}

/** The page also lists the slow tests that have not run. */
async function withAllTests(outcome: StepOutcome, host: Host): Promise<StepOutcome> {
  const { lab, step, tests, slowTestsWait, problem } = outcome
  if (!slowTestsWait || problem) return outcome
  const slow = step.tests.filter((test) => !quickTests(step).includes(test))
  // A test file lists its tests only when it is loaded anew.
  host.unload((path) => slow.some((test) => path === `labs/${lab.name}/${test}`))
  const listed = await runTests(lab, { ...step, tests: slow }, { isChosen: () => false }, host)
  return { ...outcome, tests: [...tests, ...listed.tests] }
}

/** Code that was typed beside a stub begins no part, but the learner must hear of its error. */
function withSyntaxError(outcome: StepOutcome): StepOutcome {
  const { status, problem } = outcome
  const hidesError = status === 'not begun' && /syntax ?error/i.test(`${problem?.name} ${problem?.message}`)
  return hidesError ? { ...outcome, status: 'broken' } : outcome
}

function describeStep(outcome: StepOutcome): JudgedStep {
  const { status } = outcome
  const firstToShow = reportedTest(outcome)
  const shown = status === 'wrong' || status === 'passed' ? Math.max(0, outcome.tests.indexOf(firstToShow!)) : undefined
  // All of them come from `runTests`.
  const tests = outcome.tests.map((test) => judgeTest(outcome, test as NamedTest, WIDTH))
  const described = describeParts(outcome)
  const stages = describeStages(tests, shown === undefined ? undefined : tests[shown])
  return { status, tests, shown, ...described, ...(stages && { summary: `${described.summary}. ${stages}` }) }
}

function withOtherFault(judged: JudgedStep, first: StepOutcome, otherFault: string): JudgedStep {
  const failure = passingBlocks({ ...first, firstFailure: first }, createPaint(true), WIDTH)
  const note: Block = { rows: [['Note', otherFault]] }
  // The list must not call the test green that the report shows failing.
  const tests = judged.tests.map((test, index) => {
    if (!first.shown || first.tests[index] !== first.shown) return test
    const failed = judgeTest(first, first.shown as NamedTest, WIDTH)
    return { ...failed, report: failed.report.toSpliced(1, 0, note) }
  })
  return { ...judged, tests, shown: undefined, report: [{ heading: 'Another step has a mistake' }, note, ...failure] }
}

function codeOf({ lab, tasks, files, stubs }: StepToRun, solutions: Texts, host: Host): LabCode {
  // The site of an edition lacks the texts of the solution. Its modules can still stand in for whole files.
  const wholeFile = (path: string) => `export * from '${'../'.repeat(path.split('/').length)}${path}'`
  const readOurs = (path: string) => (path.startsWith('solutions/') ? wholeFile(path) : (host.read(path) ?? ''))
  const read = (path: string) => files[path] ?? solutions[path] ?? readOurs(path)
  const edited = Object.keys(files).filter((path) => files[path] !== stubs[path])
  return { lab, tasks, edited, read, prepare: withWatchedLoops }
}

function describeParts(outcome: StepOutcome): Pick<JudgedStep, 'summary' | 'report' | 'passedParts' | 'fault'> {
  return {
    summary: summary(outcome),
    report: reportOf(outcome),
    passedParts: passedParts(outcome).map(({ symbol }) => symbol),
    fault: faultOf(outcome),
  }
}

function reportOf(outcome: StepOutcome): Block[] {
  if (outcome.status === 'passed') return []
  const paint = createPaint(true)
  return isFirstTaskDone(outcome) ? milestoneBlocks(outcome, paint, WIDTH, []) : failureBlocks(outcome, paint, WIDTH)
}

function runTrial(toRun: StepToRun, tests: readonly string[], { texts, titles }: Trial, host: Host) {
  const { lab, step } = toRun
  host.unload((path) => DEPENDS_ON_LEARNER.test(path))
  defineFiles(toRun, texts, host)
  return runTests(lab, { ...step, tests }, { isChosen: (title) => titles?.includes(title) ?? true }, host)
}

/** A browser compiles each function of TypeScript's compiler at its first call. This makes most of those calls early. */
export function warmUp(): void {
  const sample = `
    import { type Log, warn } from './log.ts'
    export function count(items: readonly string[], log?: Log): Map<string, number> {
      const counts = new Map<string, number>()
      for (const item of items.filter((each) => each !== '')) counts.set(item, (counts.get(item) ?? 0) + 1)
      if (counts.size === 0) warn({ log, text: 'none' } as const)
      return counts
    }`
  compileFile('sample.ts', withWatchedLoops('sample.ts', sample))
}

/** A step imports few of the lab's files, so each is compiled only when it is needed. */
function defineFiles({ files, stubs }: StepToRun, replaced: Trial['texts'], host: Host): void {
  for (const [path, text] of Object.entries(files)) {
    const compile = text === stubs[path] && !replaced.has(path) ? compileStub : compileFile
    host.define(path, () => compile(path, replaced.get(path) ?? withWatchedLoops(path, text)))
  }
}

/** An unchanged stub is our own code, so the quicker compiler will do. */
function compileStub(path: string, text: string): string {
  return compileModule(completedFile(path, withCallRecords(text)), path)
}

/** A file that is no TypeScript throws in the line of its error. As in the terminal, only steps that import it fail. */
function compileFile(path: string, text: string): string {
  try {
    return compileOwnFile(path, withCallRecords(text))
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } }
    const words = JSON.stringify(message)
    return `${'\n'.repeat((loc?.line ?? 1) - 1)}throw new SyntaxError(${words})`
  }
}
