/**
 * Runs a lab's tests in the judge's process, with some code in the sandboxes.
 *
 * A step that fails needs a round for each of its parts, and most of a round would be the start of Vitest and of the
 * bundler. So the rounds share both, and each gets only a new program and new sandboxes.
 */

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { type Ending, hasPassed, type StepRun } from '#course/runner/outcomes/outcome.ts'
import { codeForSandbox, type LabCode, type LabTexts } from '#course/runner/parts/judged-code.ts'
import type { Trial } from '#course/runner/parts/trials.ts'
import { createLabRunner, type LabRunner, type RunEvents } from '#course/runner/testing/run-labs.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { withSecondOpinion } from './as-at-home/second-opinion.ts'
import { startRuns } from './as-at-home/start-runs.ts'
import { isHidden, visibleIdOf } from './hidden-tests.ts'
import { isJudgedOverRpc } from './rpc/labs.ts'
import { openWorkplace, runnerOptionsOf, startRpc, type Workplace } from './rpc/start-rpc.ts'
import type { Isolation } from './sandbox/isolate.ts'
import { permissionFlags } from './sandbox/process.ts'
import { NoSandbox } from './sandbox/sandbox.ts'

/** The checker runs several labs at once; each takes no more than this of the machine. */
const TEST_FILES_AT_ONCE = 2
/** A whole test file that runs as at home may take as long as this many answers. */
const ANSWERS_PER_FILE = 5
/** The code runs in Vitest's threads. They may write only in the pristine tree. */
const WITHOUT_RPC = { nodeFlags: permissionFlags(repositoryRoot) }

export interface BenchOptions {
  readonly lab: Lab
  /** All files of the submission's `src`. */
  readonly own: LabTexts
  readonly code: LabCode
  readonly isolation: Isolation
  /** How long the code may take for one answer. */
  readonly answerWithinMs: number
}

export interface Bench extends BenchOptions {
  /** Undefined where the code runs beside the tests. */
  readonly workplace: Workplace | undefined
  /** For steps of one round, which are either one whole component or none. */
  runnerOf(steps: readonly Step[]): Promise<LabRunner>
  close(): Promise<void>
}

export interface Sandboxed {
  /** One run of Vitest, perhaps of only the tests with these titles. */
  run(
    steps: readonly Step[],
    events: Pick<RunEvents, 'stepEnded' | 'errorEscaped'>,
    titles?: readonly string[],
  ): Promise<void>
  /** Why the sandbox of one of the step's test files has ended early. */
  endingOf(step: Step): Ending | undefined
}

export function openBench(options: BenchOptions): Bench {
  const { lab, isolation, answerWithinMs } = options
  const workplace = isJudgedOverRpc() ? openWorkplace(repositoryRoot, lab.name, isolation) : undefined
  const ordinarySteps = lab.steps.filter(({ whole }) => !whole)
  let last: { readonly selected: readonly Step[]; readonly runner: LabRunner } | undefined
  return {
    ...options,
    workplace,
    async runnerOf(steps) {
      const whole = steps.find((step) => step.whole)
      const selected = whole ? steps : ordinarySteps
      // Without RPC, Vitest has loaded the code of the last round.
      if (workplace && last?.selected === selected) return last.runner
      await last?.runner.close()
      const runner = await createLabRunner([{ lab, steps: selected }], {
        stuckAfterMs: answerWithinMs,
        maxWorkers: TEST_FILES_AT_ONCE,
        ...(workplace ? runnerOptionsOf(workplace, answerWithinMs, whole?.files) : WITHOUT_RPC),
      })
      last = { selected, runner }
      return runner
    },
    async close() {
      await Promise.all([last?.runner.close(), workplace?.close()])
    },
  }
}

/**
 * @param texts they take the place of some of the submission's files
 * @param round the steps that `use` will run
 */
export async function withSandboxes<Result>(
  { lab, own, code, isolation, answerWithinMs, workplace, runnerOf }: Bench,
  texts: LabTexts,
  round: readonly Step[],
  use: (sandboxed: Sandboxed) => Promise<Result>,
): Promise<Result> {
  const read = (path: string) => texts.get(path) ?? code.read(path)
  const judged = round.map(({ id }) => visibleIdOf(id))
  // Where the code runs beside the tests, their loader brings the stand-ins.
  const standIns = isJudgedOverRpc() ? codeForSandbox({ ...code, read }, judged) : []
  // An earlier round may have left our version of what is judged now.
  rmSync(join(repositoryRoot, 'labs', lab.name, 'src'), { recursive: true, force: true })
  writeFiles(repositoryRoot, new Map([...own, ...texts, ...standIns]))
  if (isJudgedOverRpc()) process.env.JUDGED_OVER_RPC = '1'
  const rpc = workplace && (await startRpc(workplace, isolation.start, answerWithinMs))
  const endingOverRpc = ({ tests }: Step) => rpc?.endOf(tests.map((test) => join(lab.name, test)))
  const filesOf = ({ tests }: Step) => tests.map((test) => `labs/${lab.name}/${test}`)
  // No sandbox ever holds a hidden test.
  const publicTests = round.filter(({ id }) => !isHidden(id)).flatMap(filesOf)
  const runAsAtHome = workplace && startRuns(workplace, isolation.start, publicTests, ANSWERS_PER_FILE * answerWithinMs)
  const lateEndings = new Map<string, Ending | undefined>()

  const confirm = async (run: StepRun, titles: readonly string[] | undefined): Promise<StepRun> => {
    const files = filesOf(run.step).filter((file) => publicTests.includes(file))
    if (!runAsAtHome || files.length === 0 || !hasPassed(run) || endingOverRpc(run.step)?.unanswered) return run
    const confirmed = await withSecondOpinion(run, files, runAsAtHome, titles)
    lateEndings.set(run.step.id, confirmed.ending)
    return confirmed
  }

  const result = await use({
    async run(steps, events, titles) {
      const runner = await runnerOf(steps)
      // The events keep their order, although a step's end waits for the second opinion.
      let told = Promise.resolve()
      const inTurn = (tell: () => Promise<void> | void) => {
        told = told.then(tell)
        // A failure is thrown below.
        told.catch(() => {})
      }
      const inOrder: RunEvents = {
        stepEnded: (run) => inTurn(async () => events.stepEnded(await confirm(run, titles))),
        errorEscaped: (run) => inTurn(() => events.errorEscaped?.(run)),
      }
      await runner.run(inOrder, steps, titles && { texts: new Map(), titles })
      await told
    },
    endingOf: (step) => lateEndings.get(step.id) ?? endingOverRpc(step),
  })
  await rpc?.close()
  return result
}

/** Runs one step. A sandbox that ends without an answer counts as a problem of the run. */
export function runTrial(bench: Bench, step: Step, { texts, titles }: Trial): Promise<StepRun> {
  return withSandboxes(bench, texts, [step], async ({ run, endingOf }) => {
    const runs: StepRun[] = []
    const keep = (each: StepRun) => runs.push(each)
    await run([step], { stepEnded: keep, errorEscaped: keep }, titles)
    const ending = endingOf(step)
    if (ending?.status === 'error') throw new NoSandbox(ending.detail)
    const last = runs.at(-1) ?? { lab: bench.lab, step, tests: [] }
    return ending?.unanswered ? { ...last, ending, problem: { name: 'Error', message: ending.detail } } : last
  })
}
