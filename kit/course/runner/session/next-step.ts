/**
 * What is next? `npm run lab` and the terminal of a cluster under `--watch` both ask here.
 *
 * Guarantees: a finished step is never next, and a core counts as finished only if each of its steps has passed.
 */
import { type Lab, readCatalog, type Step } from '../../catalog.ts'
import { coreSteps, inLearningOrder, inSuggestedOrder, isInCore } from '../../core.ts'
import { isNotBegun } from '../outcomes/outcome.ts'
import { readLabParts } from '../parts/parts.ts'
import { isSettled } from '../reports/lab-report.ts'
import { createLabRunner } from '../testing/run-labs.ts'
import { judgeSteps } from './judge-steps.ts'
import { knownVerdicts, prepareVerdicts } from './known-verdicts.ts'

/**
 * The step to do after this one has passed. Undefined at the end of the core, and at the end of the lab. If a step on the
 * way is written but has not been tested, its tests run now.
 */
export async function findNextStep(
  root: string,
  lab: Lab,
  after: Step,
  signal?: AbortSignal,
): Promise<Step | undefined> {
  const ahead = stepsAhead(lab, after)
  const open = firstOpenStep(root, lab, ahead)
  const passes = knownVerdicts(root, lab)
  const untested = ahead.slice(0, open && ahead.indexOf(open)).filter((step) => passes(step) === undefined)
  if (untested.length === 0) return open
  const passed = await passingSteps(root, lab, untested, signal)
  return untested.find((step) => !passed.includes(step)) ?? open
}

/** The core is finished first, also if the learner has skipped one of its steps. */
export function stepsAhead(lab: Lab, after: Step): Step[] {
  if (isInCore(lab, after)) return coreSteps(lab).filter(({ id }) => id !== after.id)
  const steps = inLearningOrder(lab)
  return steps.slice(steps.findIndex(({ id }) => id === after.id) + 1)
}

/**
 * A step is open if it has an unwritten part, or has failed with its present code. One that is begun comes first. This
 * runs no tests.
 */
export function firstOpenStep(root: string, lab: Lab, steps: readonly Step[]): Step | undefined {
  const parts = readLabParts(root, lab)
  const partsOf = ({ id }: Step) => parts.filter(({ step }) => step === id)
  const passes = knownVerdicts(root, lab)
  const open = steps.filter((step) => partsOf(step).some(({ written }) => !written) || passes(step) === false)
  return open.find((step) => !isNotBegun(partsOf(step))) ?? open[0]
}

/** The next lab whose core is open. After the last lab come those that the learner has skipped. */
export function findNextLab(root: string, after: Lab): Lab | undefined {
  const labs = inSuggestedOrder(readCatalog(root))
  const index = labs.findIndex(({ number }) => number === after.number)
  return [...labs.slice(index + 1), ...labs.slice(0, index)].find((lab) => firstOpenStep(root, lab, coreSteps(lab)))
}

async function passingSteps(root: string, lab: Lab, steps: readonly Step[], signal?: AbortSignal): Promise<Step[]> {
  const keepVerdicts = prepareVerdicts(root, lab)
  const runner = await createLabRunner([{ lab, steps }], { root, watchesLoops: true })
  signal?.addEventListener('abort', () => runner.stop())
  try {
    const outcomes = signal?.aborted ? [] : await judgeSteps(root, runner, steps)
    keepVerdicts(outcomes)
    return steps.filter(({ id }) => outcomes.some((outcome) => outcome.step.id === id && isSettled(outcome)))
  } finally {
    await runner.close()
  }
}
