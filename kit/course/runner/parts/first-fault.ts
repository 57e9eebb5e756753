/**
 * In a first draft, several parts are wrong, and no single replacement makes a test pass. This file then finds the first
 * wrong part in the order of the step, and its plainest failing test. It tries each part with our code for all others.
 *
 * Guarantees: the test also fails with all of the learner's code. A part is at fault only if the test fails with it,
 * and passes with our version of it. Parts that share state of the learner's are tried together, and none of them is
 * blamed for certain if the test calls several.
 */
import type { Figure } from '../demos/figure.ts'
import { belongsTo } from '../demos/harm.ts'
import {
  type Fault,
  hasPassed,
  mistakesOf,
  type Part,
  partsWithout,
  type StepOutcome,
  type TestOutcome,
  timeLimitOf,
  titleWithoutSource,
} from '../outcomes/outcome.ts'
import { codeAroundParts, codeOfParts, isDeclared, type LabTexts } from './judged-code.ts'
import { reachedFrom, usesOwnState } from './own-state.ts'
import type { TrialPlace } from './trials.ts'
import { calledBy, guessAmong, likeliestFirst } from './where-to-begin.ts'

/** A part, or all parts of a file that share state of the learner's. */
type Unit = readonly Part[]

/** @param unconfirmed the written parts that may be wrong, in the order of the step */
export async function findFirstFault(
  outcome: StepOutcome,
  unconfirmed: readonly Part[],
  place: TrialPlace,
): Promise<Fault | undefined> {
  // A trial brings our imports along, so it says nothing about a name that is not defined.
  const mistakes = mistakesOf(outcome.tests).filter(
    ({ failure }) => timeLimitOf(failure) === undefined && failure?.name !== 'ReferenceError',
  )
  const sharing = outcome.parts.filter((part) => part.written && usesOwnState(place, part))
  const unitOf = (part: Part) => (sharing.includes(part) ? sharing.filter(({ file }) => file === part.file) : [part])
  // A mistake that is certain comes before a guess.
  const inOrder = unconfirmed.toSorted((a, b) => Number(sharing.includes(a)) - Number(sharing.includes(b)))
  const units = inOrder.map(unitOf).filter((unit, index, all) => index === all.findIndex(([a]) => a === unit[0]))

  let last: { unit: Unit; failing: readonly TestOutcome[] } | undefined
  for (const unit of units) {
    const failing = await failingWith(unit, sharing.includes(unit[0]!), mistakes, outcome, place)
    const test = failing.find(({ texts }) => !texts?.waitsFor)
    if (test) return describe(unit, test, failing)
    // The step comes back to these tests only after its other parts.
    if (failing.length > 0) last ??= { unit, failing }
  }
  return last && describe(last.unit, last.failing[0]!, last.failing)

  async function describe(unit: Unit, inTrial: TestOutcome, failing: readonly TestOutcome[]): Promise<Fault> {
    const own = mistakes.find(({ title }) => title === inTrial.title)!
    const isAlike = failAlike(own, inTrial)
    const shown = isAlike ? own : fromTrial(inTrial)
    const harm = figureFor(own, failing, outcome)
    const open = unit.filter((part) => unconfirmed.includes(part))
    const called = calledBy(inTrial, open)
    const suspects = called.length > 0 ? called : open
    // Our methods may have failed in the trial only because they cannot read the learner's data.
    const isCertain = suspects.length === 1 && (isAlike || !sharing.includes(unit[0]!))
    if (isCertain) {
      const part = suspects[0]!
      // A part may have failed its trial only because of the learner's state, or of a helper that both parts call.
      const others = partsWithout(unconfirmed, [part, ...sharing]).filter((other) => !shareHelper(part, other, place))
      return { shown, harm, blame: { kind: 'certain', part, hasMoreFaults: others.length > 0 && !outcome.leftOutBy } }
    }
    const candidates = likeliestFirst(suspects, outcome)
    const first = (await findHelpfulReplacement(candidates, unit, shown, outcome, place)) ?? candidates[0]!
    return { shown, harm, blame: guessAmong([first, ...partsWithout(candidates, [first])], outcome, place) }
  }
}

/** The lines of a trial's code are not those of the learner's file. */
export function fromTrial({ failure, ...test }: TestOutcome): TestOutcome {
  return { ...test, isFromTrial: true, trace: undefined, failure: failure && { ...failure, code: undefined } }
}

function shareHelper(a: Part, b: Part, place: TrialPlace): boolean {
  if (a.file !== b.file || !isDeclared(place, a)) return false
  const helpersOf = ({ file, symbol }: Part) => reachedFrom(place.read(file), symbol).slice(1)
  return helpersOf(a).some(({ body, symbol }) => body && helpersOf(b).some((each) => each.symbol === symbol))
}

/**
 * The demo has run all of the learner's code, so its figure may show the mistake of another part. It stays only if it
 * names the shown test, and if the blamed unit alone explains each failing test that it names.
 *
 * @param inTrial the tests that fail with only that unit of the learner's
 */
function figureFor(
  shown: TestOutcome,
  inTrial: readonly TestOutcome[],
  { harm, tests }: StepOutcome,
): Figure | undefined {
  if (!harm || !belongsTo(harm, shown.title)) return undefined
  const named = mistakesOf(tests).filter(({ title }) => belongsTo(harm, title))
  const isExplained = (test: TestOutcome) =>
    inTrial.some((again) => again.title === test.title && failAlike(test, again))
  return named.every(isExplained) ? harm : undefined
}

/** Those of the tests that fail because of this unit, as they have failed in the trial. */
async function failingWith(
  unit: Unit,
  hasOwnState: boolean,
  tests: readonly TestOutcome[],
  { step }: StepOutcome,
  place: TrialPlace,
): Promise<TestOutcome[]> {
  const tried = await runTests(codeOfParts(place, step.id, unit), tests, place)
  // On a busy machine, right code can run out of time, too.
  const failing = mistakesOf(tried).filter(({ failure }) => timeLimitOf(failure) === undefined)
  // Our methods may not work at all with the learner's fields, so there is nothing to compare with.
  if (hasOwnState) return failing
  // The cause may be something else in the file, such as a field or a given method that the learner has changed.
  const without = await runTests(codeAroundParts(place, step.id, unit[0]!.file), failing, place)
  return failing.filter(({ title }) => without.some((again) => again.title === title && again.state === 'passed'))
}

/** If the test passes with our version of one part of a unit, that part is the best guess. */
async function findHelpfulReplacement(
  candidates: readonly Part[],
  unit: Unit,
  test: TestOutcome,
  { step }: StepOutcome,
  place: TrialPlace,
): Promise<Part | undefined> {
  for (const candidate of candidates.length > 1 ? candidates : []) {
    const kept = unit.filter((part) => part !== candidate)
    if (hasPassed({ tests: await runTests(codeOfParts(place, step.id, kept), [test], place) })) return candidate
  }
  return undefined
}

/** No results if the code cannot be mixed, does not load, or does not end. */
async function runTests(
  texts: LabTexts | undefined,
  tests: readonly TestOutcome[],
  place: TrialPlace,
): Promise<readonly TestOutcome[]> {
  if (!texts || tests.length === 0) return []
  const run = await place.run({ texts, titles: tests.map(titleWithoutSource) })
  return run && !run.problem ? run.tests.filter(({ title }) => tests.some((test) => test.title === title)) : []
}

function failAlike(a: TestOutcome, b: TestOutcome): boolean {
  const describe = ({ failure, texts }: TestOutcome) =>
    JSON.stringify([failure?.message, failure?.actual, failure?.expected, texts?.input])
  return describe(a) === describe(b)
}
