/**
 * Where a learner should begin if the trials have blamed no part, or could not run. The answer always comes with its
 * reason, and a guess says that it is one.
 */
import {
  type Blame,
  type Fault,
  hasPassed,
  isEndless,
  mistakesOf,
  type Part,
  partsWithout,
  type SourceLine,
  type StepOutcome,
  type TestOutcome,
  timeLimitOf,
  titleWithoutSource,
  wasNotRun,
} from '../outcomes/outcome.ts'
import { isDeclared, type LabCode, lacksExport } from './judged-code.ts'
import { nameState, ownStateOf, reachedFrom } from './own-state.ts'
import type { TrialPlace } from './trials.ts'

const UNCLEAR_TRIALS = 'replacing your functions with ours has not singled one out'
const OUT_OF_TIME = 'a test that does not end is not repeated with our solution'

/**
 * Blames nothing if the step has no mistake, or if its code does not load: that error has a place of its own.
 *
 * @param reason why this is only a guess, to follow the word "because"
 */
export function guessFromRun(outcome: StepOutcome, code: LabCode, reason = UNCLEAR_TRIALS): Blame {
  const { status, shown, problem, endlessTrial, tests, parts, confirmed } = outcome
  const wasCutShort = isEndless(problem) || wasNotRun(problem)
  const hasRun = status === 'wrong' || endlessTrial || (status === 'broken' && (wasCutShort || tests.length > 0))
  if (!hasRun) return { kind: 'none' }
  const failure = endlessTrial ?? (status === 'wrong' ? shown?.failure : problem)
  const written = parts.filter((part) => part.written)
  const called = shown ? calledBy(shown, written) : []

  const thrower = failure?.code && partAt(failure.code, [...called, ...written], code)
  const why = `${failure?.loop ? 'The loop is' : 'The error was thrown'} in this function, or in a helper of it.`
  if (thrower) return { kind: 'guess', part: thrower, why, others: [] }

  const choices = [partsWithout(called, confirmed), called, partsWithout(written, confirmed), written]
  const suspects = likeliestFirst(choices.find((some) => some.length > 0) ?? [], outcome)
  const hasTimedOut = timeLimitOf(failure) !== undefined || isEndless(failure)
  return guessAmong(suspects, outcome, code, hasTimedOut ? OUT_OF_TIME : reason)
}

/** @param suspects the likeliest first */
export function guessAmong(
  suspects: readonly Part[],
  { confirmed }: StepOutcome,
  code: LabCode,
  reason = UNCLEAR_TRIALS,
): Blame {
  const [part, ...others] = suspects
  if (!part) return { kind: 'none' }
  const state = nameState(ownStateOf(code, suspects))
  let why = `This is a guess, because ${reason}.`
  if (others.length > 0 && partsWithout(suspects, confirmed).length === 0) {
    why += ' Each passes the quick tests with our code for the rest.'
  } else if (state && reason === UNCLEAR_TRIALS) {
    why += ` You store data in ${state}, which is fine, but our functions do not know that data.`
  }
  return { kind: 'guess', part, why, others }
}

/** A part that the tests cannot call, because it was renamed or has lost its `export`. */
export function findMissingPart({ parts, shown, problem }: StepOutcome, code: LabCode): Fault | undefined {
  if (!/is not a (function|constructor)|export named/.test((shown?.failure ?? problem)?.message ?? '')) return undefined
  const part = parts.find((each) => lacksExport(code, each))
  if (!part) return undefined
  const [owner, method] = part.symbol.split('.')
  const what = method ? `a class \`${owner}\` with a method \`${method}\`` : `a function \`${owner}\``
  const why = `The tests cannot find it. The file must export ${what}, under exactly this name.`
  return { blame: { kind: 'certain', part, why } }
}

/** A variable at the top level of a file keeps its value from one test to the next. */
export async function findLeakingState(outcome: StepOutcome, place: TrialPlace): Promise<Fault | undefined> {
  const { status, shown, parts, leftOutBy } = outcome
  if (status !== 'wrong' || !shown || leftOutBy || timeLimitOf(shown.failure) !== undefined) return undefined
  const variablesOf = (some: readonly Part[]) => ownStateOf(place, some).filter((state) => !state.startsWith('this.'))
  const variables = variablesOf(parts)
  if (variables.length === 0) return undefined
  if (!hasPassed(await place.run({ texts: new Map(), titles: [titleWithoutSource(shown)] }))) return undefined
  const part = [...calledBy(shown, parts), ...parts].find((each) => variablesOf([each]).length > 0)!
  const why =
    'This test passes when it runs alone, so an earlier test has probably left a value in ' +
    `${nameState(variables)}. A static field, or a variable at the top level of a file, is shared by all tests. ` +
    (part.symbol.includes('.') ? 'Make it an ordinary field of the class.' : 'Declare it inside the function.')
  return { blame: { kind: 'guess', part, why, others: [] }, harm: undefined }
}

/** A part that a test has not called cannot have made it fail. */
export function calledBy<Some extends Part>({ called }: TestOutcome, parts: readonly Some[]): Some[] {
  return parts.filter(({ symbol }) => called?.includes(symbol) ?? true)
}

/** Sorts by the share of failures among the tests that have called a part. Equal parts keep the order of the step. */
export function likeliestFirst(parts: readonly Part[], { tests }: StepOutcome): Part[] {
  const passed = tests.filter(({ state }) => state === 'passed')
  const failureShare = ({ symbol }: Part) => {
    const count = (some: readonly TestOutcome[]) => some.filter(({ called }) => called?.includes(symbol)).length
    const failures = count(mistakesOf(tests))
    return failures / Math.max(1, failures + count(passed))
  }
  return parts.toSorted((a, b) => failureShare(b) - failureShare(a))
}

/** The part that contains this line, or else the first one that uses the helper with that line. */
function partAt({ file, line }: SourceLine, parts: readonly Part[], code: LabCode): Part | undefined {
  const inFile = parts.filter((part) => part.file === file && isDeclared(code, part))
  if (inFile.length === 0) return undefined
  const text = code.read(file)
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length
  const holderOf = (part: Part) =>
    reachedFrom(text, part.symbol).find(({ start, end }) => lineAt(start) <= line && line <= lineAt(end))
  return inFile.find((part) => holderOf(part)?.symbol === part.symbol) ?? inFile.find(holderOf)
}
