/**
 * Process entry: runs the tests of each begun step that uses a saved file, and sends the results to `run-tests.ts`. Its
 * argument is a `TestJob` as JSON. In the process that manages the cluster, a learner's mistake could end that process.
 *
 * These runs give no points, and write no pass note, because the tests with Docker are left out.
 */
import { type Lab, readCatalog, type Step, withoutContainerTests } from '#course/catalog.ts'
import { startHarmSearch } from '#course/runner/demos/harm-search.ts'
import { isNotBegun, type StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { readLabCode, runPartTrials } from '#course/runner/parts/part-trials.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { judgeSteps, judgeWithStandIns } from '#course/runner/session/judge-steps.ts'
import { createLabRunner, type LabRunner } from '#course/runner/testing/run-labs.ts'
import { filesLoadedBy } from '#course/runner/verdict/loaded-files.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { describeFailure, describePlan, describeSuccesses, explainFailure, hasFailed } from './save-verdict.ts'

export interface TestJob {
  readonly lab: number
  /** The files whose code has not been tested, from the root. */
  readonly files: readonly string[]
  /** Those of them whose steps come first. Default: all. */
  readonly newest?: readonly string[]
}

export type TestMessage =
  | { readonly kind: 'plan' | 'success' | 'failure'; readonly text: string }
  | { readonly kind: 'done'; readonly hasPassed: boolean }

const { lab: labNumber, files: saved, newest = saved }: TestJob = JSON.parse(process.argv[2]!)
const lab: Lab = readCatalog().find(({ number }) => number === labNumber)!
const code = readLabCode(root, lab)
const steps = lab.steps.map(withoutContainerTests).filter((step) => isBegun(step) && usesSavedFile(step))
await send({ kind: 'done', hasPassed: steps.length === 0 || (await testSteps()) })
process.exit()

async function testSteps(): Promise<boolean> {
  // The learner waits for the steps that they are working on. If one fails, the others would only repeat that.
  const first = steps.filter((step) => hasFileOf(newest, step))
  const groups = [first, steps.filter((step) => !first.includes(step))].filter((group) => group.length > 0)
  await send({ kind: 'plan', text: describePlan(lab, groups) })
  const runner = await createLabRunner([{ lab, steps }], { watchesLoops: true })
  // A newer save has made this run useless, or the cluster has stopped.
  process.once('disconnect', () => runner.stop())
  const whileWanted: LabRunner = {
    ...runner,
    run: async (...all) => (process.connected ? runner.run(...all) : 'stopped'),
  }
  let hasPassed = true
  for (const group of groups) hasPassed &&= await testGroup(whileWanted, group)
  await runner.close()
  return hasPassed
}

/** Returns whether all these steps are free of mistakes. */
async function testGroup(runner: LabRunner, group: readonly Step[]): Promise<boolean> {
  const outcomes: StepOutcome[] = []
  for (const judged of await judgeSteps(root, runner, group)) {
    const outcome = await judgeWithStandIns(root, runner, judged)
    // The trials tell which parts of an unfinished step are right.
    outcomes.push(outcome.status === 'begun' && !hasFailed(outcome) ? await examine(runner, outcome) : outcome)
  }
  const successes = outcomes.filter((outcome) => !hasFailed(outcome))
  for (const text of describeSuccesses(lab, successes)) await send({ kind: 'success', text })

  // As in the report of `npm run lab`, one failure is explained. It comes last, so that it stays on the screen.
  const failures = outcomes.filter(hasFailed)
  const shown = failures.find(({ otherFault }) => !otherFault) ?? failures[0]
  if (!shown) return outcomes.length === group.length
  const others = failures.filter((outcome) => outcome !== shown)
  const explanation = explainFailure(await examine(runner, shown), code).map((line) => `    ${line}`)
  for (const other of others) await send({ kind: 'failure', text: describeFailure(other) })
  await send({ kind: 'failure', text: [describeFailure(shown), ...explanation].join('\n') })
  return false
}

/** Adds what `npm run lab` finds out after the tests: the harm that a mistake does, and the part at fault. */
async function examine(runner: LabRunner, outcome: StepOutcome): Promise<StepOutcome> {
  if (outcome.otherFault || !process.connected) return outcome
  const withHarm = await startHarmSearch(root, lab, undefined).withHarm(outcome)
  return { ...withHarm, ...(await runPartTrials(root, runner, withHarm)) }
}

function filesOf({ files }: Step): string[] {
  return files.map((file) => `labs/${lab.name}/src/${file}`)
}

function hasFileOf(files: readonly string[], step: Step): boolean {
  return filesOf(step).some((file) => files.includes(file))
}

/** A change to a function that we have written counts, too, because the cluster runs it. */
function isBegun(step: Step): boolean {
  const isEdited = filesOf(step).some((file) => saved.includes(file) && code.edited.includes(file))
  return (isEdited && !step.whole) || !isNotBegun(readParts(root, lab, step))
}

/** The tests of a small component run with our code for all other steps, and those of other steps without it. */
function usesSavedFile(step: Step): boolean {
  const isUsable = (file: string) =>
    lab.steps.every((other) => !(step.whole || other.whole) || !filesOf(other).includes(file))
  const tests = step.tests.map((test) => `labs/${lab.name}/${test}`)
  if (hasFileOf(saved, step)) return tests.length > 0
  const loaded = filesLoadedBy(tests, code.read)
  return saved.some((file) => isUsable(file) && loaded.has(solutionFile(file)))
}

function send(message: TestMessage): Promise<unknown> {
  return new Promise((resolve) => process.send!(message, undefined, undefined, resolve))
}
