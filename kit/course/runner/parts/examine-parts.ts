/**
 * Which written parts are right, and which one is at fault. A test calls several parts, so its result alone does not
 * tell. This file finds out by trials: it runs tests again, with the solution in the place of some parts.
 *
 * Guarantees: a part is confirmed only if every test passes with it, also those that wait for later parts. That does
 * not depend on the parts after it, so writing them cannot take a confirmation back. A part is at fault only if the
 * failing test passes as soon as this one part is replaced, and still fails if all the others are.
 */
import {
  awaitedPart,
  type Findings,
  type Part,
  readNotImplemented,
  type StepOutcome,
  type TestOutcome,
  timeLimitOf,
} from '../outcomes/outcome.ts'

/**
 * Runs tests with the solution in the place of these parts, and of those that are not written. Resolves with the tests
 * that did not pass.
 */
export type RunTrial = (replaced: readonly Part[], tests: readonly TestOutcome[]) => Promise<readonly TestOutcome[]>

export interface Evidence extends Findings {
  /** One part is at fault for certain. Of several parts, it may be any. */
  readonly suspects: readonly Part[]
  /** In a half-written step: the waiting test that has failed in a trial. */
  readonly laterTest?: TestOutcome
}

/** @param otherParts the lab's chores, and the written parts of its other steps */
export async function examineParts(
  outcome: StepOutcome,
  otherParts: readonly Part[],
  runTrial: RunTrial,
): Promise<Evidence> {
  const { status, shown } = outcome
  if (status === 'begun') return confirmInOrder(outcome, runTrial)
  // Each trial of a test that was given up would take as long again.
  if (status !== 'wrong' || !shown || timeLimitOf(shown.failure) !== undefined) return { suspects: [] }
  const suspects = suspectsOf(shown, outcome, otherParts)
  const part = await findFault(suspects, shown, runTrial)
  if (!part) return { suspects: [] }
  // The part may only have brought out the mistake of another one, for example by making its input.
  const others = suspects.filter((each) => each !== part)
  const othersExplainIt = others.length > 0 && (await runTrial(others, [shown])).length === 0
  if (!othersExplainIt) return { suspects: [part] }
  const other = others.length === 1 ? others[0] : await findFault(others, shown, runTrial)
  return { suspects: [...(other ? [other] : others), part] }
}

/** Runs the tests that wait. While one fails, the learner's parts give way to the solution, from the last one on. */
async function confirmInOrder({ parts, tests }: StepOutcome, runTrial: RunTrial): Promise<Evidence> {
  const written = parts.filter((part) => part.written)
  const waiting = tests.filter(({ failure }) => readNotImplemented(failure))
  let failing: readonly TestOutcome[] = waiting.filter((test) => !awaitedPart(test, parts))
  // Without the tests that must not blame anything yet, this can find a fault, but cannot confirm a part.
  const hasAllTests = failing.length === waiting.length
  let found: Evidence = { suspects: [] }
  for (let count = written.length; count > 0; count--) {
    failing = await runTrial(written.slice(count), failing)
    const [test] = failing
    if (!test) return { ...found, confirmed: hasAllTests ? written.slice(0, count) : [] }
    found = { suspects: [written[count - 1]!], laterTest: test }
  }
  // If a test fails without any part of this step, the cause is elsewhere.
  const isCauseHere = found.laterTest && (await runTrial(written, [found.laterTest])).length === 0
  return isCauseHere ? found : { suspects: [] }
}

/** The parts that the test has called, and those of the step whose calls may not be recorded. */
function suspectsOf(test: TestOutcome, { parts, tests }: StepOutcome, otherParts: readonly Part[]): Part[] {
  const isCalled = ({ symbol }: Part) => test.called?.includes(symbol) ?? false
  const isRecorded = ({ symbol }: Part) => tests.some(({ called }) => called?.includes(symbol))
  const own = parts.filter((part) => part.written && (isCalled(part) || !isRecorded(part)))
  return [...otherParts.filter(isCalled), ...own]
}

/** A binary search. It begins with the later parts, because the newest code has most mistakes. */
async function findFault(suspects: readonly Part[], test: TestOutcome, runTrial: RunTrial): Promise<Part | undefined> {
  const passesWithout = async (parts: readonly Part[]) => (await runTrial(parts, [test])).length === 0
  let left = suspects
  while (left.length > 0) {
    const middle = Math.floor(left.length / 2)
    const later = left.slice(middle)
    if (!(await passesWithout(later))) left = left.slice(0, middle)
    else if (later.length === 1) return later[0]
    else left = later
  }
  return undefined
}
