/**
 * Judges steps in a learner's terminal, by the rules of `verdict.ts`: for `npm run lab`, and for a cluster under
 * `--watch`. Tests with real containers are no part of the verdict: see `container-tests.ts`.
 */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ownerOf, withoutJudgedStep } from '#loading/stand-ins.ts'
import { withWatchedLoops } from '#loading/watch-loops.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { type Step, withoutContainerTests } from '../../catalog.ts'
import { explainSyntax } from '../outcomes/explain-syntax.ts'
import { hasPassed, type StepOutcome, type StepRun } from '../outcomes/outcome.ts'
import { type LabTexts, withOurParts } from '../parts/judged-code.ts'
import { describeOtherFault, findCause } from '../parts/other-fault.ts'
import { keepingTrace, readLabCode, runTrial } from '../parts/part-trials.ts'
import { readParts } from '../parts/parts.ts'
import { isSettled } from '../reports/lab-report.ts'
import type { LabRunner, RunEvents } from '../testing/run-labs.ts'
import { IS_DEBUGGED } from '../testing/signs-of-life.ts'
import { type RunTests, reachVerdicts } from '../verdict/verdict.ts'

type Runner = Pick<LabRunner, 'run'>
type OtherFault = Pick<StepOutcome, 'otherFault' | 'firstFailure' | 'faultyStep'>

export interface JudgeOptions extends Pick<RunEvents, 'progress' | 'silent'> {
  /** Scripts get the counts of all tests. */
  readonly runsAllTests?: boolean
  /** Only the tests with these titles run, and they give no points. */
  readonly titles?: readonly string[] | undefined
  /** Our code for the parts that are not written. The steps then count as finished, and get no second run. */
  readonly standIns?: LabTexts
  /** A step has failed. Others may still be running. */
  failed?(outcome: StepOutcome): void
}

/** In the order of the steps. If the run is stopped, those steps are missing that have no verdict yet. */
export async function judgeSteps(
  root: string,
  runner: Runner,
  steps: readonly Step[],
  { runsAllTests, titles, standIns, failed, ...events }: JudgeOptions = {},
): Promise<StepOutcome[]> {
  const failures = new Map<string, StepOutcome>()
  const run: RunTests = (chosen, texts, ended) => {
    const stepEnded = ({ problem, ...rest }: StepRun) =>
      ended({
        ...rest,
        problem: problem && explainSyntax(problem, (file) => readIfThere(join(root, file))),
        leftOutBy: titles ? 'words' : rest.tests.some(({ isLeftOut }) => isLeftOut) ? 'marks' : undefined,
      })
    const start = () =>
      runner.run({ ...events, stepEnded, errorEscaped: stepEnded }, chosen, { texts: standIns ?? texts, titles })
    const earlier = chosen[0] && failures.get(chosen[0].id)
    return earlier ? keepingTrace(root, earlier, start) : start()
  }
  const verdicts = await reachVerdicts(steps, {
    run,
    runsAllTests: runsAllTests || titles !== undefined,
    partsOf: (lab, step) => (standIns ? [] : readParts(root, lab, step)),
    // A second run would halt at the learner's breakpoints, in code that is not theirs. And somebody who asks for
    // one test wants to see how it fails.
    codeOf: (lab) => (IS_DEBUGGED || titles || standIns ? undefined : readLabCode(root, lab)),
    onVerdict({ first, second }) {
      if (second || isSettled(first)) return
      failures.set(first.step.id, first)
      failed?.(first)
    },
  })
  const isStopped = verdicts.length < steps.length
  const outcomes: StepOutcome[] = []
  for (const { outcome, first, second } of verdicts) {
    if (second?.status !== 'passed') {
      outcomes.push(outcome)
      continue
    }
    const fault = isStopped ? undefined : await keepingTrace(root, first, () => findOtherFault(root, runner, first))
    if (!fault) break
    outcomes.push({ ...outcome, ...fault })
  }
  return outcomes
}

/**
 * A test ends at the first part that is not written. In a cluster, our code stands in for such parts, so this tests that
 * mixture, too. Returns the outcome of the mixture if it fails, and otherwise the given one.
 */
export async function judgeWithStandIns(root: string, runner: Runner, outcome: StepOutcome): Promise<StepOutcome> {
  const { lab, step, status, parts, leftOutBy } = outcome
  if ((status !== 'begun' && status !== 'not begun') || leftOutBy) return outcome
  const code = readLabCode(root, lab)
  const unwritten = new Set(parts.filter(({ written }) => !written).map(({ symbol }) => ownerOf(symbol)))
  const texts = withOurParts(
    code,
    code.tasks.filter(({ symbol }) => unwritten.has(ownerOf(symbol))),
  )
  if (!texts) return { ...outcome, status: 'broken' }
  const standIns = new Map(texts)
  // A file without a written part has become ours as a whole. But a cluster runs all else that the learner has in it.
  for (const file of code.edited.filter((each) => texts.get(each) === code.read(solutionFile(each)))) {
    standIns.set(file, withoutJudgedStep(withWatchedLoops(file, code.read(file))))
  }
  const [mixed] = await judgeSteps(root, runner, [step], { standIns })
  return mixed && mixed.status !== 'passed' ? { ...mixed, parts } : outcome
}

/** Why a step has passed only its second run. Undefined if the search is stopped. */
async function findOtherFault(root: string, runner: Runner, first: StepOutcome): Promise<OtherFault | undefined> {
  const { lab, step, shown, problem } = first
  let isStopped = false
  const cause = await findCause(readLabCode(root, lab), step.id, first, async (trial) => {
    const run = isStopped ? undefined : await runTrial(runner, withoutContainerTests(step), trial, {})
    isStopped = !run
    return hasPassed(run)
  })
  if (isStopped) return undefined
  return { otherFault: describeOtherFault(step.id, cause?.words), firstFailure: { shown, problem }, faultyStep: cause }
}

function readIfThere(path: string): string | undefined {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined
}
