/** Prepares the code for the trials of `examine-parts.ts`, and reads their results. A terminal or a page runs them. */
import { solutionFile } from '#loading/whose-file.ts'
import { withWatchedLoops } from '../../slips/watch-loops.ts'
import { parseOwnFile } from '../../stubs/declarations.ts'
import type { Task } from '../../stubs/generate-stub.ts'
import { mixParts } from '../../stubs/mix-parts.ts'
import {
  type Findings,
  isEndless,
  type Part,
  type StepOutcome,
  type StepRun,
  type TestFailure,
  type TestOutcome,
  timeLimitOf,
  titleWithoutSource,
} from '../outcomes/outcome.ts'
import { examineParts, type RunTrial } from './examine-parts.ts'
import { usesOwnState } from './own-state.ts'
import { findRightParts, withOurParts } from './right-parts.ts'
import type { LabPart } from './written-parts.ts'

/** A run of some quick tests, on other code than the learner has saved. */
export interface Trial {
  /** The texts of some of the learner's files, by path from the root. Their loops are watched. */
  readonly texts: ReadonlyMap<string, string>
  /** The titles of the tests to run, without their sources. The others are skipped. Without titles, all run. */
  readonly titles?: readonly string[]
}

export interface TrialPlace {
  readonly labParts: readonly LabPart[]
  /** Of the lab. A learner may have written a chore anew, so it can be at fault, too. */
  readonly tasks: readonly Task[]
  /** A file of the learner's or of the solution, by its path from the root. */
  read(path: string): string
  /** Undefined if the run was stopped. */
  run(trial: Trial): Promise<Pick<StepRun, 'tests' | 'problem'> | undefined>
}

/** Undefined if there is nothing to find out. */
export async function findByTrials(outcome: StepOutcome, place: TrialPlace): Promise<Findings | undefined> {
  const findings = await findFault(outcome, place)
  const written = outcome.parts.filter((part) => part.written)
  const isSettled = outcome.parts.length < 2 || findings?.confirmed?.length === written.length
  // Each trial of a test that was given up would take as long again.
  const isSlow = timeLimitOf(outcome.shown?.failure) !== undefined || isStuck(outcome.problem ?? findings?.endlessTrial)
  return isSettled || isSlow ? findings : { ...findings, confirmed: await confirmParts(outcome, written, place) }
}

async function confirmParts(outcome: StepOutcome, written: readonly Part[], place: TrialPlace): Promise<Part[]> {
  const ofStep = place.tasks.filter(({ step }) => step === outcome.step.id)
  const read = (path: string) =>
    solutionFile(path) === path ? place.read(path) : withWatchedLoops(path, place.read(path))
  let isStopped = false
  const candidates = written.filter(({ symbol }) => symbol !== outcome.problem?.loop?.symbol)
  return findRightParts(candidates, async (own) => {
    const replaced = ofStep.filter((task) => own.every(({ symbol }) => symbol !== task.symbol))
    const texts = withOurParts(replaced, own, read)
    if (!texts || isStopped) return false
    const run = await place.run({ texts })
    isStopped = !run || isStuck(run.problem)
    return run !== undefined && !run.problem && run.tests.every(({ state }) => state !== 'failed')
  })
}

/** The code has blocked its process, and not in a loop that is watched. */
function isStuck(problem: TestFailure | undefined): boolean {
  return isEndless(problem) && !problem?.loop
}

async function findFault(outcome: StepOutcome, place: TrialPlace): Promise<Findings | undefined> {
  const { labParts, tasks, read } = place
  const chores = tasks.filter(({ isChore, symbol }) => isChore && labParts.every((part) => part.symbol !== symbol))
  const otherParts = [
    ...chores.map((chore) => ({ ...chore, written: true })),
    ...labParts.filter((part) => part.written && part.step !== outcome.step.id),
  ]
  const unwritten = outcome.parts.filter((part) => !part.written)
  const runTrial: RunTrial = async (replaced, tests) => {
    if (tests.length === 0) return []
    const texts = mixedTexts([...unwritten, ...replaced], read)
    const run = await place.run({ texts, titles: tests.map(titleWithoutSource) })
    if (!run || run.problem) throw new TrialFailed(run?.problem)
    return notPassed(tests, run.tests, outcome)
  }

  try {
    const findings = await examineParts(outcome, otherParts, runTrial)
    if (!findings?.suspect) return findings
    const { part, test } = findings.suspect
    const text = read(part.file)
    if (usesOwnState(part.symbol, text, read(solutionFile(part.file)))) {
      return { ...findings, suspect: undefined, isUnclear: true }
    }
    return { ...findings, suspect: { part: withLine(part, text), test } }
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

function mixedTexts(parts: readonly Part[], read: TrialPlace['read']): Map<string, string> {
  const texts = new Map<string, string>()
  for (const file of new Set(parts.map((part) => part.file))) {
    const symbols = parts.filter((part) => part.file === file).map(({ symbol }) => symbol)
    try {
      // The loops get their lines first, because the solution's parts move them.
      texts.set(file, mixParts(withWatchedLoops(file, read(file)), read(solutionFile(file)), symbols))
    } catch {
      throw new TrialFailed()
    }
  }
  return texts
}

/** A written part has no `throw` that would mark its line. */
function withLine(part: Part, text: string): Part {
  const declaration = parseOwnFile(part.file, text).declarations.find(({ symbol }) => symbol === part.symbol)
  return { ...part, line: declaration && text.slice(0, declaration.start).split('\n').length }
}
