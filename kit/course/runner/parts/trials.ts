/** Prepares the code for the trials of `examine-parts.ts`, and reads their results. A terminal or a page runs them. */
import { withOurLoopsLimited } from '#loading/watch-loops.ts'
import { parseOwnFile } from '../../stubs/declarations.ts'
import { belongsTo } from '../demos/harm.ts'
import {
  blamedParts,
  type Findings,
  hasPassed,
  isEndless,
  mistakesOf,
  type Part,
  printingTest,
  type StepOutcome,
  type StepRun,
  type TestFailure,
  type TestOutcome,
  timeLimitOf,
  titleWithoutSource,
} from '../outcomes/outcome.ts'
import { examineParts, type RunTrial } from './examine-parts.ts'
import { findFirstFault } from './first-fault.ts'
import { codeOfParts, isDeclared, isPresent, type LabCode, withOurParts } from './judged-code.ts'
import { nameState, ownStateOf, usesOwnState } from './own-state.ts'
import { findRightParts } from './right-parts.ts'
import {
  beginAmongShared,
  calledBy,
  findLeakingState,
  findMissingPart,
  guessStart,
  NO_TRIALS,
  UNCLEAR_TRIALS,
} from './where-to-begin.ts'
import type { LabPart } from './written-parts.ts'

/** The share of another test's length below which a test counts as simpler. */
const MUCH_SHORTER = 2 / 3
/** A test with this many characters takes about four lines of a report, which is simple enough. */
const SHORT_LENGTH = 250

/** A run of some quick tests, on other code than the learner has saved. */
export interface Trial {
  /** The texts of some of the learner's files, by path from the root. Their loops are watched. */
  readonly texts: ReadonlyMap<string, string>
  /** The titles of the tests to run, without their sources. The others are skipped. Without titles, all run. */
  readonly titles?: readonly string[] | undefined
  /** The only question is whether all tests pass, so those after a failure need not run. */
  readonly stopsAtFailure?: boolean
}

export interface TrialPlace extends LabCode {
  readonly labParts: readonly LabPart[]
  /** Undefined if the run was stopped. */
  run(trial: Trial): Promise<Pick<StepRun, 'tests' | 'problem'> | undefined>
}

/** Undefined if there is nothing to find out. */
export async function findByTrials(outcome: StepOutcome, given: TrialPlace): Promise<Findings | undefined> {
  let isStopped = false
  const run: TrialPlace['run'] = async (trial) => {
    // After code that has blocked its process, each further trial could take as long again.
    const ran = isStopped ? undefined : await given.run(limitOurLoops(trial, outcome.parts))
    isStopped = !ran || isStuck(ran.problem)
    return ran
  }
  const place = { ...given, run }
  const mistake = findMissingPart(outcome, place) ?? (await findLeakingState(outcome, place))
  const found = await findRightAndWrong(outcome, mistake ?? (await findFault(outcome, place)), place)
  const findings = found && !mistake ? await choosePartAndTest(outcome, found, place) : found
  return withPlaceToBegin(outcome, findings, place, UNCLEAR_TRIALS)
}

/** What can be said under a debugger, or on a site that lacks the solution. */
export function findWithoutTrials(outcome: StepOutcome, code: LabCode): Findings | undefined {
  return withPlaceToBegin(outcome, findMissingPart(outcome, code), code, NO_TRIALS)
}

/** Makes sure that a mistake comes with a part to work on, and with the line of that part. */
function withPlaceToBegin(
  outcome: StepOutcome,
  findings: Findings | undefined,
  code: LabCode,
  reason: string,
): Findings | undefined {
  const suspect = findings?.suspect
  if (suspect) return { ...findings, suspect: { ...suspect, part: withLine(suspect.part, code) } }
  const start = findings?.start ?? guessStart({ ...outcome, ...findings }, code, reason)
  return start ? { ...findings, start: { ...start, part: withLine(start.part, code) } } : findings
}

/** If the failing test has not led to the only wrong part, the report is about the first wrong part instead. */
async function choosePartAndTest(outcome: StepOutcome, findings: Findings, place: TrialPlace): Promise<Findings> {
  const { confirmed = [], endlessTrial } = findings
  const blamed = blamedParts(findings)
  const isAmong = (parts: readonly Part[], { symbol }: Part) => parts.some((part) => part.symbol === symbol)
  const unconfirmed = outcome.parts.filter((part) => part.written && !isAmong(confirmed, part))
  const isElsewhere = findings.suspect !== undefined && !isAmong(outcome.parts, findings.suspect.part)
  // With only some of the tests, no part is confirmed, and the learner has asked about one test anyway.
  const isExplained =
    isElsewhere || (outcome.leftOutBy ? blamed.length > 0 : unconfirmed.every((part) => isAmong(blamed, part)))
  const hasCause = endlessTrial !== undefined || outcome.shown?.failure?.name === 'ReferenceError'
  if (outcome.status === 'wrong' && !hasCause && !isExplained) {
    const first = await findFirstFault(outcome, unconfirmed, place)
    if (first)
      return { ...first, confirmed: findings.confirmed, hasMoreFaults: first.hasMoreFaults && !outcome.leftOutBy }
  }
  const simpler = await findSimplerTest(outcome, blamed, place)
  const suspect = findings.suspect && { ...findings.suspect, test: simpler ?? findings.suspect.test }
  const chosen: Findings = simpler ? { ...findings, suspect, shown: simpler } : findings
  const shown = simpler ?? outcome.shown
  if (!outcome.harm || !shown || belongsTo(outcome.harm, shown.title)) return chosen
  // A figure about another situation still shows the harm of the only wrong part, unless its case comes later.
  const comesLater = simpler !== undefined && outcome.shown?.texts?.waitsFor !== undefined
  return unconfirmed.length > 1 || comesLater ? { ...chosen, harm: undefined } : chosen
}

/** Only the files of these parts are changed, because parsing all others would slow down each trial. */
function limitOurLoops(trial: Trial, parts: readonly Part[]): Trial {
  const texts = new Map(trial.texts)
  for (const [path, text] of trial.texts) {
    if (parts.some(({ file }) => file === path)) texts.set(path, withOurLoopsLimited(text))
  }
  return { ...trial, texts }
}

/**
 * A test file begins with its simplest cases, but a figure may have chosen a later test. That one tells the same
 * story as the figure, so it stays unless an earlier test of the blamed parts is clearly simpler.
 */
async function findSimplerTest(
  { tests, shown, parts }: StepOutcome,
  blamed: readonly Part[],
  place: TrialPlace,
): Promise<TestOutcome | undefined> {
  if (!shown || blamed.length === 0) return undefined
  const earlier = mistakesOf(tests.slice(0, tests.indexOf(shown)))
  const simpler = earlier.filter((test) => !timeLimitOf(test.failure) && isSimpler(test, shown))
  const texts = simpler.length > 0 && withOurParts(place, [...parts.filter((part) => !part.written), ...blamed])
  const run = texts ? await place.run({ texts, titles: simpler.map(titleWithoutSource) }) : undefined
  return simpler.find(({ title }) => run?.tests.some((again) => again.title === title && again.state === 'passed'))
}

function isSimpler(test: TestOutcome, other: TestOutcome): boolean {
  // A test that waits for a later part builds on the basic cases. While those fail, its own rule is not the broken one.
  if (other.texts?.waitsFor && !test.texts?.waitsFor) return true
  return lengthOf(other) > SHORT_LENGTH && lengthOf(test) < MUCH_SHORTER * lengthOf(other)
}

function lengthOf({ texts, failure }: TestOutcome): number {
  return [texts?.scenario, texts?.input, failure?.expected ?? failure?.message].join('').length
}

async function findRightAndWrong(
  outcome: StepOutcome,
  findings: Findings | undefined,
  place: TrialPlace,
): Promise<Findings | undefined> {
  // Some of the tests can find a fault, but they cannot show that a part is right.
  if (outcome.leftOutBy) return findings && { ...findings, confirmed: undefined }
  const written = outcome.parts.filter((part) => part.written)
  const isSettled = outcome.parts.length < 2 || findings?.confirmed?.length === written.length
  // Each trial of a test that was given up would take as long again.
  const isSlow = timeLimitOf(outcome.shown?.failure) !== undefined || isStuck(outcome.problem ?? findings?.endlessTrial)
  if (isSettled || isSlow) return findings
  const confirmed = await confirmParts({ ...outcome, ...findings }, written, place)
  // A part that gets a ✔ is no longer a candidate, unless all of them get one.
  const left = findings?.candidates?.filter((part) => confirmed.every(({ symbol }) => symbol !== part.symbol)) ?? []
  if (left.length === 0) return { ...findings, confirmed }
  const start = findings?.start && { ...findings.start, part: left[0]! }
  return { ...findings, confirmed, candidates: left, start }
}

async function confirmParts(outcome: StepOutcome, written: readonly Part[], place: TrialPlace): Promise<Part[]> {
  const candidates = written.filter((part) => isPresent(place, part) && part.symbol !== outcome.problem?.loop?.symbol)
  // A trial has already shown that a test fails with this part, even if our code stands in for the others.
  const wrong = outcome.status === 'wrong' ? outcome.suspect?.part.symbol : undefined
  return findRightParts(candidates, async (own) => {
    if (own.some(({ symbol }) => symbol === wrong)) return false
    const texts = codeOfParts(place, outcome.step.id, own)
    return texts !== undefined && hasPassed(await place.run({ texts, stopsAtFailure: true }))
  })
}

/** The code has blocked its process, and not in a loop that is watched. */
function isStuck(problem: TestFailure | undefined): boolean {
  return isEndless(problem) && !problem?.loop
}

async function findFault(outcome: StepOutcome, place: TrialPlace): Promise<Findings | undefined> {
  const { labParts, tasks } = place
  // A learner may have written a chore anew, so it can be at fault, too.
  const chores = tasks.filter(({ isChore, symbol }) => isChore && labParts.every((part) => part.symbol !== symbol))
  const otherParts = [
    ...chores.map((chore) => ({ ...chore, written: true })),
    ...labParts.filter((part) => part.written && part.step !== outcome.step.id),
  ]
  const unwritten = outcome.parts.filter((part) => !part.written)
  let printing: TestOutcome | undefined
  const runTrial: RunTrial = async (replaced, tests) => {
    if (tests.length === 0) return []
    const texts = withOurParts(place, [...unwritten, ...replaced])
    if (!texts) throw new TrialFailed()
    const run = await place.run({ texts, titles: tests.map(titleWithoutSource) })
    if (!run || run.problem) throw new TrialFailed(run?.problem)
    if (outcome.status === 'begun') printing ??= printingTest(run)
    return notPassed(tests, run.tests, outcome)
  }

  try {
    const examined = await examineParts(outcome, otherParts, runTrial)
    const findings = examined && { ...examined, printing }
    if (!findings?.suspect) return findings
    const { part, test } = findings.suspect
    const ownState = ownStateOf(place, [part])
    if (ownState.length === 0) return findings
    const sharing = labParts.filter((each) => each.file === part.file && each.written && usesOwnState(place, each))
    const called = calledBy(test, sharing)
    if (called.length <= 1) return { ...findings, ownState: nameState(ownState) }
    // In a half-written step, the next move is the next part.
    const shared = outcome.status === 'wrong' ? beginAmongShared(part, called, place) : { isUnclear: true }
    return { ...findings, suspect: undefined, ...shared }
  } catch (error) {
    if (!(error instanceof TrialFailed)) throw error
    return { isUnclear: true, endlessTrial: isEndless(error.problem) ? error.problem : undefined }
  }
}

/** The mixed code does not load or does not end, or the run was stopped. */
class TrialFailed extends Error {
  readonly problem: TestFailure | undefined

  constructor(problem?: TestFailure) {
    super()
    this.problem = problem
  }
}

/** A slow test does not run in a trial. If it has found a mistake, it still counts as failed. If it waits, it does not. */
function notPassed(tests: readonly TestOutcome[], ran: readonly TestOutcome[], { status }: StepOutcome): TestOutcome[] {
  return tests.flatMap((test) => {
    const again = ran.filter(({ title }) => title === test.title)
    if (again.length === 0) return status === 'wrong' ? [test] : []
    return again.filter(({ state }) => state !== 'passed')
  })
}

/** A written part has no `throw` that would mark its line. */
function withLine(part: Part, code: LabCode): Part {
  if (!isDeclared(code, part)) return part
  const text = code.read(part.file)
  const declaration = parseOwnFile(part.file, text).declarations.find(({ symbol }) => symbol === part.symbol)!
  return { ...part, line: text.slice(0, declaration.start).split('\n').length }
}
