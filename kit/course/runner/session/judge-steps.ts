/**
 * Judges steps in a learner's terminal, by the rules of `verdict.ts`. Tests with real containers are no part of the
 * verdict: see `container-tests.ts`.
 */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Step, withoutContainerTests } from '../../catalog.ts'
import { explainSyntax } from '../outcomes/explain-syntax.ts'
import { hasPassed, type StepOutcome, type StepRun } from '../outcomes/outcome.ts'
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
  /** A step has failed. Others may still be running. */
  failed?(outcome: StepOutcome): void
}

/** In the order of the steps. If the run is stopped, those steps are missing that have no verdict yet. */
export async function judgeSteps(
  root: string,
  runner: Runner,
  steps: readonly Step[],
  { runsAllTests, titles, failed, ...events }: JudgeOptions = {},
): Promise<StepOutcome[]> {
  const failures = new Map<string, StepOutcome>()
  const run: RunTests = (chosen, texts, ended) => {
    const stepEnded = ({ problem, ...rest }: StepRun) =>
      ended({
        ...rest,
        problem: problem && explainSyntax(problem, (file) => readIfThere(join(root, file))),
        leftOutBy: titles ? 'words' : rest.tests.some(({ isLeftOut }) => isLeftOut) ? 'marks' : undefined,
      })
    const start = () => runner.run({ ...events, stepEnded, errorEscaped: stepEnded }, chosen, { texts, titles })
    const earlier = chosen[0] && failures.get(chosen[0].id)
    return earlier ? keepingTrace(root, earlier, start) : start()
  }
  const verdicts = await reachVerdicts(steps, {
    run,
    runsAllTests: runsAllTests || titles !== undefined,
    partsOf: (lab, step) => readParts(root, lab, step),
    // A second run would halt at the learner's breakpoints, in code that is not theirs. And somebody who asks for
    // one test wants to see how it fails.
    codeOf: (lab) => (IS_DEBUGGED || titles ? undefined : readLabCode(root, lab)),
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
