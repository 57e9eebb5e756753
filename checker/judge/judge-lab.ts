/**
 * The program that judges: `judge-lab.ts steps 3 20000 docker 3.2 3.4` judges these steps of lab 3, and writes one line of JSON for each to
 * file descriptor 3 as soon as it is known. The second number is how many milliseconds the code may take for an answer.
 * With `--parts=3.2`, it then finds the right parts of that step, if the step fails. With `parts` in the place of `steps`,
 * it does only that, for steps that it has judged before.
 * `--tutorial FILE` names the bundle of a `TutorialJudge`.
 *
 * Of a lab that is judged over RPC, it never loads a submitted file: the tests get modules that ask a sandbox.
 */

import { randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { readCatalog, type Step, withoutContainerTests } from '#course/catalog.ts'
import {
  hasPassed,
  type StepOutcome,
  type StepRun,
  type TestOutcome,
  wasNotRun,
} from '#course/runner/outcomes/outcome.ts'
import {
  isEntangled,
  isPresent,
  type LabCode,
  type LabTexts,
  tasksOfOtherSteps,
} from '#course/runner/parts/judged-code.ts'
import { describeOtherFault, explainOtherFault } from '#course/runner/parts/other-fault.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import type { Trial } from '#course/runner/parts/trials.ts'
import { partsOfStep, writtenParts } from '#course/runner/parts/written-parts.ts'
import { reachVerdicts, type Verdict } from '#course/runner/verdict/verdict.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import type { GradeStatus, JudgedPart, JudgedStep } from '../shared/results.ts'
import { describeStep, notBegun } from './describe-step.ts'
import { hiddenTestsOf, visibleIdOf, withHiddenTests } from './hidden-tests.ts'
import { mayHaveRightParts } from './judge.ts'
import { judgeParts } from './judge-parts.ts'
import { migrateSubmission } from './migrate-submission.ts'
import { findMinified } from './minified.ts'
import { findReaches } from './reaches.ts'
import { isJudgedOverRpc } from './rpc/labs.ts'
import { isolationNamed } from './sandbox/isolate.ts'
import { NoSandbox } from './sandbox/sandbox.ts'
import { openBench, runTrial, type Sandboxed, withSandboxes } from './test-bench.ts'
import type { TutorialJudge } from './tutorial-judge.ts'

const REPORT = 3
const TELL_TIME_EVERY_MS = 1_000
/** Each call over RPC costs more than at home, so random tests try fewer seeds: others in each run. */
const SEED_SHARE = 0.2
const SEED_SHARE_OF_SIMULATIONS = 0.1
const NOT_MIXED = 'The mistake may be in the code of another step, because our code could not be put in its place'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { tutorial: { type: 'string' }, parts: { type: 'string', multiple: true } },
})
const { tutorial, parts: withParts = [] } = values
const [job, number, answerWithin, isolation, ...stepIds] = positionals
const known = readCatalog().find((each) => each.number === Number(number))
if (!known) throw new Error(`there is no lab ${number}`)
const folder = join(repositoryRoot, 'labs', known.name)
const lab = withHiddenTests(known, hiddenTestsOf(folder))
// Tests with real containers hand the code the machine's engine, and whoever has that has the machine. Without a sandbox they are left
// out, too, so that the same code gets the same points everywhere.
const steps = lab.steps.filter((step) => stepIds.includes(step.id)).map(withoutContainerTests)
if (isJudgedOverRpc()) process.env.SEED_SHARE = String(lab.number === 1 ? SEED_SHARE_OF_SIMULATIONS : SEED_SHARE)
// Without RPC, no second opinion plays the seeds that a learner has seen, so the only run does.
else delete process.env.RUN_SEED

const tell = (line: unknown) => writeSync(REPORT, `${JSON.stringify(line)}\n`)
const tellTime = () => {
  const { user, system } = process.cpuUsage()
  tell({ processorMs: Math.round((user + system) / 1000) })
}

/** The submission's code. `src` cannot keep it, because rounds put our code there. */
const migratedFile = join(folder, 'migrated.json')
const begun = job === 'steps' ? migrate() : steps
const migrated = JSON.parse(readFileSync(migratedFile, 'utf8')) as { texts: [string, string][]; edited: string[] }
const own: LabTexts = new Map(migrated.texts)
const tasks = tasksOf(repositoryRoot, lab)
const parts = writtenParts(tasks, (file) => own.get(file))
const code: LabCode = {
  lab,
  tasks,
  edited: migrated.edited,
  read: (path) => own.get(path) ?? readFileSync(join(repositoryRoot, path), 'utf8'),
  // The submission cannot know the names of our helpers.
  suffix: `$${randomBytes(8).toString('hex')}`,
}
const bench = openBench({ lab, own, code, isolation: isolationNamed(isolation), answerWithinMs: Number(answerWithin) })
/** What is known about each small component that has been judged. */
const wholeSteps = new Map<Step, { readonly status: GradeStatus; readonly tests: readonly TestOutcome[] }>()

setInterval(tellTime, TELL_TIME_EVERY_MS).unref()
await (job === 'steps' ? judgeSteps() : tellParts(begun)).catch(tellNoSandbox)
await bench.close()
tellTime()
// Whoever started this process group ends what a submission may have left running in it.
process.exit(0)

/** Returns the steps that are begun. */
function migrate(): Step[] {
  const { submitted, untouched } = migrateSubmission(repositoryRoot, lab.name)
  const files = readFiles(join(folder, 'src'), true)
  const fromRoot = (path: string) => `labs/${lab.name}/src/${path}`
  const texts = [...files].map(([path, text]) => [fromRoot(path), text])
  const edited = [...files.keys()].filter((path) => !untouched.has(path)).map(fromRoot)
  writeFileSync(migratedFile, JSON.stringify({ texts, edited }))
  tell({ reaches: [...findMinified(submitted), ...findReaches(submitted)] })
  // Nobody passes a step with its stubs as they are: to run its tests would only take time.
  const isBegun = ({ files }: Step) => files.length === 0 || files.some((path) => !untouched.has(path))
  for (const step of steps) if (!isBegun(step)) tell(notBegun(step.id))
  return steps.filter(isBegun)
}

async function judgeSteps(): Promise<void> {
  const verdicts = await reachVerdicts(begun, {
    run: runInSandboxes,
    partsOf: (_, step) => partsOfStep(parts, lab, step),
    codeOf: () => code,
    judgedIdOf: visibleIdOf,
    onVerdict: tellVerdict,
  })
  const passedAlone = verdicts.filter(({ second }) => second && describe(second).status === 'passed')
  tellTime()
  // The rest comes last, so that it takes no time from a step with points. A failure here costs no step.
  await tellProgress().catch(console.error)
  await tellOtherFaults(passedAlone).catch(console.error)
  const failed = verdicts.filter(({ outcome }) => mayHaveRightParts(describe(outcome))).map(({ first }) => first.step)
  await tellParts(
    failed.filter(({ id }) => withParts.includes(id)),
    verdicts,
  ).catch(console.error)
}

function isFinished(step: Step): boolean {
  return parts.every((part) => part.written || part.step !== visibleIdOf(step.id))
}

async function tellParts(chosen: readonly Step[], verdicts: readonly Verdict[] = []): Promise<void> {
  const partsByStep: Record<string, JudgedPart[]> = {}
  for (const step of chosen) {
    const verdict = verdicts.find(({ first }) => first.step === step)
    partsByStep[step.id] = await judgeParts(bench, parts, step, verdict)
    tell({ parts: partsByStep })
  }
}

function tellNoSandbox(error: Error): never {
  if (!(error instanceof NoSandbox)) throw error
  tell({ noSandbox: error.message })
  process.exit(1)
}

async function tellOtherFaults(passedAlone: readonly Verdict[]): Promise<void> {
  const otherFaults: Record<string, string> = {}
  for (const { first } of passedAlone) {
    const { step } = first
    const failure = describe(first).status === 'timeout' ? {} : first
    const passes = async (trial: Trial) => hasPassed(await runTrial(bench, step, trial))
    otherFaults[step.id] = await explainOtherFault(code, visibleIdOf(step.id), failure, passes)
    tell({ otherFaults })
  }
}

/** The steps of a round share a program. Our code stands in for the unwritten parts of all other steps. */
async function runInSandboxes(
  chosen: readonly Step[],
  texts: LabTexts,
  ended: (run: StepRun) => void,
): Promise<'ended'> {
  const rounds = [
    chosen.filter((step) => !step.whole && isFinished(step)),
    chosen.filter((step) => !step.whole && !isFinished(step)),
    ...chosen.filter((step) => step.whole).map((step) => [step]),
  ]
  for (const round of rounds.filter(({ length }) => length > 0)) {
    await withSandboxes(bench, texts, round, (sandboxed) =>
      runSteps(sandboxed, round, (run) => ended({ ...run, ending: sandboxed.endingOf(run.step) })),
    )
  }
  return 'ended'
}

/**
 * Vitest's start costs more than most steps, so they share one. Code that blocks its process or leaves something running must cost no
 * other step. So a step gets a run of its own if its turn never came, or if an error came that no test waited for.
 */
async function runSteps(sandboxed: Sandboxed, together: readonly Step[], take: (run: StepRun) => void): Promise<void> {
  if (together.length === 0) return
  const again: Step[] = []
  await sandboxed.run(together, {
    stepEnded(run) {
      if (together.length > 1 && wasNotRun(run.problem)) again.push(run.step)
      else take(run)
    },
    errorEscaped(run) {
      // Test files share threads, so the error may be what is left of another step.
      if (isJudgedOverRpc() && together.length > 1) again.push(run.step)
      else take(run)
    },
  })
  for (const step of again) await runSteps(sandboxed, [step], take)
}

function describe(outcome: StepOutcome): JudgedStep {
  const judged = describeStep(outcome)
  return judged instanceof NoSandbox ? tellNoSandbox(judged) : judged
}

/** Whether the step may have failed only because our code for the other steps does not fit into the submission. */
function hasMixFailed({ first, second, mayBeOtherFault }: Verdict): boolean {
  const id = visibleIdOf(first.step.id)
  if (!second) return mayBeOtherFault && isEntangled(code, id)
  // Our file replaces one that does not parse, and lacks the helpers that the student may have exported from it.
  const mayLackHelper = tasksOfOtherSteps(code, id).some((task) => !isPresent(code, task))
  return describe(second).status === 'broken' && (describe(first).status === 'wrong' || mayLackHelper)
}

function tellVerdict(verdict: Verdict): void {
  const { step, tests, ending } = verdict.outcome
  const judged = describe(verdict.outcome)
  if (verdict.due) tell({ reopened: step.id })
  else if (verdict.second && judged.status === 'passed') {
    // The search for the function at fault comes later, and may run out of time.
    tell({ ...judged, otherFault: describeOtherFault(visibleIdOf(step.id)) })
  } else tell(hasMixFailed(verdict) ? { ...judged, doubt: NOT_MIXED } : judged)
  if (!step.whole) return
  // After its sandbox has ended, a scene fails whatever the code would do.
  const played = ending ? tests.filter(({ state }) => state === 'passed') : tests
  wholeSteps.set(step, { status: judged.status, tests: played })
}

/** Tells a tutorial's fields for each step that is judged as a whole, and is begun. */
async function tellProgress(): Promise<void> {
  if (tutorial === undefined || wholeSteps.size === 0) return
  const { judgeProgress }: TutorialJudge = await import(pathToFileURL(join(repositoryRoot, tutorial)).href)
  const addedFields: Record<string, object | undefined> = {}
  for (const [step, { status, tests }] of wholeSteps) {
    if (status === 'not begun') continue
    const runTests = (file: string) => runTestFile(step, file)
    addedFields[step.id] = await judgeProgress(repositoryRoot, {
      id: step.id,
      hasPassed: status === 'passed',
      tests,
      runTests,
    })
    tell({ addedFields })
  }
}

/** Runs another test file in the place of the step's own. */
function runTestFile(step: Step, file: string): Promise<readonly TestOutcome[]> {
  const withFile = { ...step, tests: [file] }
  return withSandboxes(bench, new Map(), [step], async ({ run, endingOf }) => {
    let outcomes: readonly TestOutcome[] = []
    await run([withFile], {
      stepEnded({ tests }) {
        outcomes = tests
      },
    })
    const ending = endingOf(withFile)
    if (ending?.status === 'error') throw new NoSandbox(ending.detail)
    return outcomes
  })
}
