/**
 * What is next? `npm run lab` and the terminal of a cluster under `--watch` both ask here.
 *
 * Guarantees: a finished step is never next, and a step is finished only if its present code has passed its tests.
 */
import { emptyFileSteps, type Lab, readCatalog, type Step } from '../../catalog.ts'
import { coreSteps, extensionsOf, inLearningOrder, inSuggestedOrder, isInCore } from '../../core.ts'
import { isNotBegun, type Part, type StepOutcome } from '../outcomes/outcome.ts'
import { readLabParts } from '../parts/parts.ts'
import { isSettled } from '../reports/lab-report.ts'
import { createLabRunner } from '../testing/run-labs.ts'
import { judgeSteps } from './judge-steps.ts'
import { knownVerdicts, prepareVerdicts } from './known-verdicts.ts'

/** A step is `untested` if all its parts are written, and no verdict is known. */
export type StepState = 'untouched' | 'begun' | 'untested' | 'finished'

export interface StepProgress {
  readonly lab: Lab
  readonly step: Step
  readonly state: StepState
  /** Of this step, only the lab's first task is written. */
  readonly hasOnlyFirstTask?: boolean
}

/** What is known about the lab's steps without running a test. */
export function readProgress(root: string, lab: Lab): StepProgress[] {
  const parts = readLabParts(root, lab)
  const passes = knownVerdicts(root, lab)
  function stateOf(step: Step, own: readonly Part[]): StepState {
    if (own.some(({ written }) => !written)) return isNotBegun(own) ? 'untouched' : 'begun'
    if (passes(step) === undefined) return 'untested'
    return passes(step) ? 'finished' : 'begun'
  }
  return lab.steps.map((step) => {
    const own = parts.filter((part) => part.step === step.id)
    return { lab, step, state: stateOf(step, own), hasOnlyFirstTask: hasOnlyFirstTask(lab, own) }
  })
}

/** The same for a step whose tests have just run. */
export function progressOf(outcome: StepOutcome): StepProgress {
  const { lab, step, status, parts } = outcome
  if (isSettled(outcome)) return { lab, step, state: 'finished' }
  const state = status === 'not begun' ? 'untouched' : 'begun'
  return { lab, step, state, hasOnlyFirstTask: hasOnlyFirstTask(lab, parts) }
}

/**
 * The next step in these labs. One finishes what one has begun: a core step, then the core of a lab, then an optional
 * step. After that come the other cores, and last the other optional steps.
 *
 * The README sends everybody to the first task of the first lab. So that task alone does not outrank work in another lab.
 */
export function chooseNext(progress: readonly StepProgress[]): StepProgress | undefined {
  const labs = inSuggestedOrder([...new Set(progress.map(({ lab }) => lab))])
  const openAmong = (steps: readonly Step[]) => inOrderOf(steps, progress).filter(isOpen)
  const core = openAmong(labs.flatMap(coreSteps))
  const optional = openAmong(labs.flatMap(extensionsOf))
  const isWorkedOn = (each: StepProgress) => isTouched(each) && !(each.hasOnlyFirstTask && each.lab === labs[0])
  const begunLabs = new Set(progress.filter((each) => isWorkedOn(each) && !each.step.whole).map(({ lab }) => lab))
  return (
    core.find(isWorkedOn) ??
    core.find((each) => isTouched(each) && begunLabs.has(each.lab)) ??
    core.find(({ lab }) => begunLabs.has(lab)) ??
    core.find(isTouched) ??
    optional.find(isTouched) ??
    core[0] ??
    optional[0]
  )
}

/** The first of these steps that is not finished. One that is begun comes before an untouched one. */
export function firstOpen(steps: readonly Step[], progress: readonly StepProgress[]): StepProgress | undefined {
  const open = inOrderOf(steps, progress).filter(isOpen)
  return open.find(isTouched) ?? open[0]
}

/** The labs whose core is not finished, in the order that we suggest. */
export function labsWithOpenCore(progress: readonly StepProgress[]): Lab[] {
  const open = progress.filter((each) => isOpen(each) && isInCore(each.lab, each.step))
  return inSuggestedOrder([...new Set(open.map(({ lab }) => lab))])
}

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
  const progress = readProgress(root, lab)
  // After an optional step, one that the learner has left half done comes before the later ones.
  const leftBehind = isInCore(lab, after) ? [] : inOrderOf(extensionsOf(lab), progress).filter(isTouched)
  const ahead = [...new Set([...stepsAhead(lab, after), ...leftBehind.map(({ step }) => step)])]
  const candidates = inOrderOf(ahead, progress).filter(({ step }) => step.id !== after.id)
  const untested = candidates.filter(({ state }) => state === 'untested').map(({ step }) => step)
  const passed = untested.length > 0 ? await passingSteps(root, lab, untested, signal) : []
  const rest = candidates.filter(({ step }) => !passed.includes(step))
  return firstOpen(ahead, rest)?.step
}

/** The whole step to write after this one has passed. Undefined if only the examination and the finale are left. */
export function findNextEmptyFile(root: string, after: Step): Step | undefined {
  const labs = readCatalog(root)
  const others = emptyFileSteps(labs).filter(({ id }) => id !== after.id)
  // The tests of such a step take long, so one that is written but untested counts as done here.
  const progress = labs.flatMap((lab) => readProgress(root, lab)).filter(({ state }) => state !== 'untested')
  return firstOpen(others, progress)?.step
}

/** The core is finished first, also if the learner has skipped one of its steps. */
export function stepsAhead(lab: Lab, after: Step): Step[] {
  if (isInCore(lab, after)) return coreSteps(lab).filter(({ id }) => id !== after.id)
  const steps = inLearningOrder(lab)
  return steps.slice(steps.findIndex(({ id }) => id === after.id) + 1)
}

/** The other lab whose core comes next. Undefined if all other cores are finished. */
export function findNextLab(root: string, after: Lab): Lab | undefined {
  const others = readCatalog(root).filter(({ number }) => number !== after.number)
  const cores = others.flatMap((lab) => inOrderOf(coreSteps(lab), readProgress(root, lab)))
  return chooseNext(cores)?.lab
}

function inOrderOf(steps: readonly Step[], progress: readonly StepProgress[]): StepProgress[] {
  return steps.flatMap(({ id }) => progress.filter(({ step }) => step.id === id))
}

function hasOnlyFirstTask({ core }: Lab, parts: readonly Part[]): boolean {
  const written = parts.filter((part) => part.written)
  return written.length === 1 && written[0]!.symbol === core.firstTask?.part
}

function isOpen({ state }: StepProgress): boolean {
  return state !== 'finished'
}

function isTouched({ state }: StepProgress): boolean {
  return state !== 'untouched'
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
