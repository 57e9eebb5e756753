/**
 * A lab's first task is one part of a step, and the learner's first milestone. Most tests of that step wait for its other
 * parts, so the task is tried with our code in their place. The result chooses the report, and changes no points.
 */
import { quickTests, type Step } from '../../catalog.ts'
import {
  hasPassed,
  judgeStep,
  mistakesOf,
  passedParts,
  type StepOutcome,
  type StepRun,
  timeLimitOf,
} from '../outcomes/outcome.ts'
import { fromTrial } from './first-fault.ts'
import { codeOfParts, type LabCode } from './judged-code.ts'
import { usesOwnState } from './own-state.ts'
import type { Trial } from './trials.ts'
import { writtenFirstTask } from './written-parts.ts'

type RunTrial = (step: Step, trial: Trial) => Promise<Pick<StepRun, 'tests' | 'problem'> | undefined>

export function isFirstTaskDone(outcome: StepOutcome): boolean {
  const part = outcome.status === 'begun' && outcome.confirmed && writtenFirstTask(outcome)
  return Boolean(part) && passedParts(outcome).length > 0
}

/**
 * Returns the outcome to report: the task is confirmed, or the tests that have waited now show its mistake. If the learner
 * is not at the first task, or the trial cannot tell, the outcome stays as it is.
 */
export async function tryFirstTask(outcome: StepOutcome, code: LabCode, run: RunTrial): Promise<StepOutcome> {
  const { step, status, leftOutBy, parts } = outcome
  const part = status === 'begun' && !leftOutBy ? writtenFirstTask(outcome) : undefined
  const texts = part && codeOfParts(code, step.id, [part])
  const tried = texts && (await run({ ...step, tests: quickTests(step) }, { texts }))
  if (!part || !tried || tried.problem) return outcome
  if (hasPassed(tried)) {
    return { ...outcome, confirmed: [part], printing: tried.tests.find(({ output }) => output.length > 0) }
  }

  // Our code does not know the learner's own fields, so a test may fail although the task is solved.
  if (usesOwnState(code, part)) return outcome
  const mistakes = mistakesOf(tried.tests).filter(({ failure }) => timeLimitOf(failure) === undefined)
  const tests = outcome.tests.map((test) => {
    const mistake = mistakes.find(({ title }) => title === test.title)
    return mistake && test.state === 'failed' ? fromTrial(mistake) : test
  })
  return judgeStep({ ...outcome, tests }, () => parts)
}
