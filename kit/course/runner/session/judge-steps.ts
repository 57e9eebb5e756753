/**
 * Runs and judges steps for a learner. The slow test files of a step run only once its quick ones pass, so a failure is
 * told at once. Tests with real containers are no part of the verdict: see `container-tests.ts`.
 */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { quickTests, type Step, withoutContainerTests } from '../../catalog.ts'
import { explainSyntax } from '../outcomes/explain-syntax.ts'
import { hasPassed, judgeStep, type StepOutcome, type StepRun } from '../outcomes/outcome.ts'
import { codeOfStepAlone } from '../parts/judged-code.ts'
import { explainOtherFault, mayBeOtherFault } from '../parts/other-fault.ts'
import { keepingTrace, readLabCode, runTrial } from '../parts/part-trials.ts'
import { readParts, readStub } from '../parts/parts.ts'
import type { Trial } from '../parts/trials.ts'
import { isSettled } from '../reports/lab-report.ts'
import type { LabRunner, RunEvents } from '../testing/run-labs.ts'
import { IS_DEBUGGED } from '../testing/signs-of-life.ts'

type Runner = Pick<LabRunner, 'run'>

export interface JudgeOptions extends Pick<RunEvents, 'progress' | 'silent'> {
  /** Scripts get the counts of all tests. */
  readonly runsAllTests?: boolean
  /** A step has failed. Others may still be running. */
  failed?(outcome: StepOutcome): void
}

/** In the order of the steps. If the run is stopped, those steps are missing that have no verdict yet. */
export async function judgeSteps(
  root: string,
  runner: Runner,
  steps: readonly Step[],
  options: JudgeOptions = {},
): Promise<StepOutcome[]> {
  const first = await judgeOnce(root, runner, steps, options)
  // A second run would halt at the learner's breakpoints, in code that is not theirs.
  if (IS_DEBUGGED || first.length < steps.length) return first
  const outcomes: StepOutcome[] = []
  for (const outcome of first) {
    const final = isSettled(outcome)
      ? outcome
      : await keepingTrace(root, outcome, () => judgeAlone(root, runner, outcome, options))
    if (!final) break
    outcomes.push(final)
  }
  return outcomes
}

/** Gives a step that has failed its second run, with our code for the other steps. Undefined if that is stopped. */
async function judgeAlone(
  root: string,
  runner: Runner,
  first: StepOutcome,
  { failed: _, ...options }: JudgeOptions,
): Promise<StepOutcome | undefined> {
  const { lab, step } = first
  const code = readLabCode(root, lab)
  const texts = mayBeOtherFault(code, first, (path) => readStub(root, lab, path)) && codeOfStepAlone(code, step.id)
  if (!texts) return first
  const [alone] = await judgeOnce(root, runner, [step], options, { texts })
  if (alone?.status !== 'passed') return alone && first
  let isStopped = false
  const otherFault = await explainOtherFault(code, step.id, first, async (trial) => {
    const run = isStopped ? undefined : await runTrial(runner, withoutContainerTests(step), trial, {})
    isStopped = !run
    return hasPassed(run)
  })
  return isStopped ? undefined : { ...alone, otherFault }
}

async function judgeOnce(
  root: string,
  runner: Runner,
  steps: readonly Step[],
  { runsAllTests, failed, ...events }: JudgeOptions,
  trial?: Trial,
): Promise<StepOutcome[]> {
  const firstTests = (step: Step) => (runsAllTests || quickTests(step).length === 0 ? step.tests : quickTests(step))
  const laterTests = (step: Step) =>
    withoutContainerTests(step).tests.filter((test) => !firstTests(step).includes(test))
  const outcomes = new Map<Step, StepOutcome>()

  /** @param passed the outcomes of the test files that have run before */
  const run = (chosen: readonly Step[], testsOf: typeof firstTests, passed?: ReadonlyMap<Step, StepOutcome>) => {
    const stepOf = ({ step }: StepRun) => chosen.find(({ id }) => id === step.id)!
    const judge = (ended: StepRun) => {
      const step = stepOf(ended)
      const tests = [...(passed?.get(step)?.tests ?? []), ...ended.tests]
      const problem = ended.problem && explainSyntax(ended.problem, (file) => readIfThere(join(root, file)))
      const slowTestsWait = !passed && laterTests(step).length > 0
      const outcome = judgeStep({ ...ended, step, tests, problem, slowTestsWait }, () =>
        readParts(root, ended.lab, step),
      )
      outcomes.set(step, outcome)
      if (!isSettled(outcome)) failed?.(outcome)
    }
    const errorEscaped = (ended: StepRun) => {
      if (outcomes.get(stepOf(ended))?.status === 'passed') judge(ended)
    }
    const narrowed = chosen.map((step) => ({ ...step, tests: testsOf(step) }))
    return runner.run({ ...events, stepEnded: judge, errorEscaped }, narrowed, trial)
  }

  const ended = await run(steps, firstTests)
  const passed = new Map([...outcomes].filter(([, outcome]) => isSettled(outcome) && outcome.slowTestsWait))
  for (const step of passed.keys()) outcomes.delete(step)
  if (ended === 'ended' && passed.size > 0) await run([...passed.keys()], laterTests, passed)
  return steps.flatMap((step) => outcomes.get(step) ?? [])
}

function readIfThere(path: string): string | undefined {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined
}
