/** What the terminal of `npm start -- --watch` says about the tests of a save. */
import { type Lab, namesOf, type Step } from '#course/catalog.ts'
import {
  couldNotBeTested,
  failingTest,
  hasMistake,
  mistakesOf,
  type Part,
  passedParts,
  reportedProblem,
  type StepOutcome,
  titleWithoutSource,
} from '#course/runner/outcomes/outcome.ts'
import { isFirstTaskDone } from '#course/runner/parts/first-task.ts'
import type { LabCode } from '#course/runner/parts/judged-code.ts'
import { milestoneSentence } from '#course/runner/reports/first-task-report.ts'
import { counted, listed } from '#kit/counted.ts'
import { emptyParts } from './own-functions.ts'
import { shortened } from './shortened.ts'

/** Only `right` code may run where a mistake does harm, and only `wrong` code may be said to fail. */
export type TestVerdict = 'right' | 'wrong' | 'untestable'

/** Right code can have skipped tests, too, or run out of time on a busy machine. Then it is `untestable`. */
export function verdictOf(outcomes: readonly StepOutcome[]): TestVerdict {
  const failures = outcomes.filter(hasFailed)
  if (failures.length === 0) return 'right'
  const isWrong = (outcome: StepOutcome) => (outcome.otherFault || hasMistake(outcome)) && !couldNotBeTested(outcome)
  return failures.some(isWrong) ? 'wrong' : 'untestable'
}

/**
 * Whether the tests speak against running this code. Parts that are not written are no failure, but skipped tests are.
 * So is a step that passes only with our code for other steps, because the cluster runs the learner's code for those.
 */
export function hasFailed(outcome: StepOutcome): boolean {
  const { status, leftOutBy, otherFault, blame } = outcome
  if (leftOutBy || otherFault || status === 'skipped') return true
  // A method may fail beside our other methods only because it stores its data in another way.
  return hasMistake(outcome) && !(status === 'begun' && blame?.kind === 'guess')
}

/** @param groups of steps, in the order in which they are tested */
export function describePlan(lab: Lab, groups: readonly (readonly Step[])[]): string {
  const stepsOf = (group: readonly Step[]) => lab.steps.filter(({ id }) => group.some((step) => step.id === id))
  const names = groups.map((group) => namesOf(lab, stepsOf(group)))
  return `Testing ${groups[0]!.length === 1 ? 'step' : 'steps'} ${names.join(', and then ')}.`
}

/**
 * @param outcomes none has failed. Those of unfinished steps have the findings of the trials, such as `confirmed`
 * @param saved the symbols of the functions that the save has changed
 */
export function describeSuccesses(lab: Lab, outcomes: readonly StepOutcome[], saved: readonly string[]): string[] {
  const passed = lab.steps.filter(({ id }) =>
    outcomes.some(({ step, status }) => step.id === id && status === 'passed'),
  )
  const names = namesOf(lab, passed)
  const passes = passed.length === 1 ? `Step ${names} passes its tests.` : `Steps ${names} pass their tests.`
  const unfinished = outcomes.filter(({ status }) => status !== 'passed')
  return [...(passed.length > 0 ? [passes] : []), ...unfinished.map((each) => describeUnfinished(each, saved))]
}

export function describeMissingNote({ step: { id } }: StepOutcome): string {
  return `Step ${id} also has tests with real containers. To run them, and to get its pass note: npm run lab ${id}`
}

/** About steps that only use the saved code. They must not sound like what the learner has just finished. */
export function describeOtherSteps(lab: Lab, outcomes: readonly StepOutcome[]): string[] {
  const steps = lab.steps.filter(({ id }) => outcomes.some(({ step }) => step.id === id))
  if (steps.length === 0) return []
  return [`The tests of ${namesOf(lab, steps)} use this code, too, and find no mistake in it.`]
}

function describeUnfinished(outcome: StepOutcome, saved: readonly string[]): string {
  const { lab, step, parts } = outcome
  if (isFirstTaskDone(outcome)) return milestoneSentence(lab)
  if (hasMistake(outcome)) {
    return `Step ${step.id} is not finished, and a later test may fail. To see why: npm run lab ${step.id}`
  }
  const passes = describePassedParts(outcome, saved)
  if (passes) return passes
  const written = parts.filter(({ written, symbol }) => written && saved.includes(symbol)).map(({ symbol }) => symbol)
  return written.length > 0
    ? `The tests find no mistake in ${listed(written)} so far. Some of them wait for later functions.`
    : `Step ${step.id} is not finished. So far, its tests find no mistake.`
}

/** Undefined if none of the saved functions is confirmed. */
export function describePassedParts(outcome: StepOutcome, saved: readonly string[]): string | undefined {
  const symbols = passedParts(outcome)
    .map(({ symbol }) => symbol)
    .filter((symbol) => saved.includes(symbol))
  if (symbols.length === 0) return undefined
  return `${listed(symbols)} ${symbols.length === 1 ? 'passes its' : 'pass their'} tests.`
}

/** @param part as the terminal names it */
export function describeSecondRound(outcome: StepOutcome, part: string): string {
  const { step, tests } = outcome
  return [
    `Next: the planned second round of ${part}`,
    `    Its comment says what to add. Until that works, step ${step.id} fails ${counted(mistakesOf(tests).length, 'test')}:`,
    `    ${shortened(symptomOf(outcome) ?? '')}`,
    `    To see more: npm run lab ${step.id}`,
  ].join('\n')
}

export function describeFailure(outcome: StepOutcome): string {
  const { id } = outcome.step
  return `Step ${id} ${howItFails(outcome)}. To see why: npm run lab ${id}`
}

function howItFails(outcome: StepOutcome): string {
  const { status, tests, problem, otherFault } = outcome
  if (problem?.loop) return `has a loop that does not end, at ${problem.loop.file}:${problem.loop.line}`
  if (couldNotBeTested(outcome)) return 'could not be tested, because its tests have run out of time or crashed'
  if (status === 'wrong') return `fails ${mistakesOf(tests).length} of ${counted(tests.length, 'test')}`
  if (status === 'broken') return 'cannot run its tests'
  if (otherFault) return 'fails with your code of another step'
  return hasMistake(outcome) ? 'fails a test that needs its later parts' : 'has skipped tests'
}

/** What the report of `npm run lab` begins with: the symptom, and the function at fault. */
export function explainFailure(outcome: StepOutcome, code: Pick<LabCode, 'read'>): string[] {
  if (couldNotBeTested(outcome)) return []
  return [symptomOf(outcome), faultOf(outcome, code)].flatMap((line) => (line ? shortened(line) : []))
}

function symptomOf(outcome: StepOutcome): string | undefined {
  const { harm, tests } = outcome
  if (harm) return harm.outcome
  const test = failingTest(outcome)
  if (test) {
    const { failure } = test
    const error = failure && failure.name !== 'AssertionError' && failure.message.split('\n')[0]
    // The name of a test may continue that of its suite, as in "A namespace: that is empty loses its finalizer".
    const title = titleWithoutSource(test).replace(/: (?=(that|whose) )/, ' ')
    return `The test "${title}" fails${error ? `: ${error}` : '.'}`
  }
  const problem = reportedProblem(outcome)
  if (problem) return `${problem.name}: ${problem.message.split('\n')[0]}`
  const marked = tests.find(({ isLeftOut }) => isLeftOut)?.place?.file
  if (marked) return `Remove the .only or .skip from ${marked}, and save your code again.`
  const tool = tests.find(({ lacks }) => lacks)?.lacks
  return tool && `They need ${tool}. To get what is missing: npm run doctor`
}

function faultOf({ blame, faultyStep }: StepOutcome, code: Pick<LabCode, 'read'>): string | undefined {
  if (faultyStep) return `Fault in ${faultyStep.symbol ?? 'your code'} of step ${faultyStep.step}.`
  if (!blame || blame.kind === 'none') return undefined
  const { part } = blame
  const named = `${part.symbol} (${part.file}${part.line === undefined ? '' : `:${part.line}`})`
  if (isEmpty(part, code)) return `Fault in ${named}, which is empty.`
  if (blame.kind === 'certain')
    return `Fault in ${named}${blame.why ? `. ${blame.why}` : ', or a helper of yours that it calls.'}`
  const others = blame.others.map(({ symbol }) => symbol)
  return `Begin with ${named}. ${blame.why}${others.length > 0 ? ` Then check ${listed(others)}.` : ''}`
}

function isEmpty({ file, symbol, isFileMissing }: Part, code: Pick<LabCode, 'read'>): boolean {
  return !isFileMissing && emptyParts(file, code.read(file)).includes(symbol)
}
