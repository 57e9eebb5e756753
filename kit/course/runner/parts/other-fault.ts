/**
 * A step may pass only with our code for the other steps: see `judged-code.ts`. It has its points then, but a cluster
 * would still run the learner's other code. So the report names the function that made the step fail.
 */
import type { Task } from '../../stubs/generate-stub.ts'
import { type FirstFailure, timeLimitOf, titleWithoutSource } from '../outcomes/outcome.ts'
import { isDeclared, type LabCode, tasksOfOtherSteps, withOurParts } from './judged-code.ts'
import type { Trial } from './trials.ts'

/** What has made the step fail. */
export interface Cause {
  /** As a report names it. */
  readonly words: string
  readonly step: string
  /** Undefined if only the file is known. */
  readonly symbol?: string
}

/** Returns the sentences for the report. */
export async function explainOtherFault(
  code: LabCode,
  stepId: string,
  failure: FirstFailure,
  passes: (trial: Trial) => Promise<boolean>,
): Promise<string> {
  return describeOtherFault(stepId, (await findCause(code, stepId, failure, passes))?.words)
}

export function describeOtherFault(stepId: string, cause = 'your code for the other steps'): string {
  return (
    `Step ${stepId} counts, because it passes with our code for the other steps. But it failed with ${cause}, ` +
    'and a cluster with --mine would run that code.'
  )
}

export async function findCause(
  code: LabCode,
  stepId: string,
  { shown, problem }: FirstFailure,
  passes: (trial: Trial) => Promise<boolean>,
): Promise<Cause | undefined> {
  const others = tasksOfOtherSteps(code, stepId)
  if (!shown) {
    const looping = others.find(({ symbol }) => symbol === problem?.loop?.symbol)
    if (looping) return nameFunction(looping)
    const broken =
      others.find(({ file }) => file === problem?.code?.file) ?? others.find((task) => !isDeclared(code, task))
    return broken && nameFile(broken)
  }
  // Each trial of a test that was given up would take as long again.
  if (timeLimitOf(shown.failure) !== undefined) return undefined

  // A binary search: the test fails with our code for the first `tooFew` functions, and passes for the first `enough`.
  let tooFew = 0
  let enough = others.length
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2)
    const last = others[middle - 1]!
    const endOfFile = others.findLastIndex(({ file }) => file === last.file) + 1
    const texts = withOurParts(code, others.slice(0, middle)) ?? withOurParts(code, others.slice(0, endOfFile))
    if (texts && (await passes({ texts, titles: [titleWithoutSource(shown)] }))) enough = middle
    else tooFew = middle
  }
  const found = others[tooFew]!
  // Our last function of a file brings our whole file along. So the mistake may be outside of that function.
  const wasCalled = !shown.called?.length || shown.called.includes(found.symbol)
  return wasCalled && withOurParts(code, [found]) ? nameFunction(found) : nameFile(found)
}

function nameFunction({ symbol, step, file }: Task): Cause {
  return { words: `your ${symbol} (step ${step}, ${file})`, step, symbol }
}

function nameFile({ step, file }: Task): Cause {
  return { words: `your ${file} (step ${step})`, step }
}
