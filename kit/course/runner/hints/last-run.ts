/** Where the learner was at the last `npm run lab`. `npm run hint` helps there, and the debugger begins there. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { faultOf, reportedTitle, type StepOutcome } from '../outcomes/outcome.ts'
import { IS_DEBUGGED } from '../testing/signs-of-life.ts'

export interface LastRun {
  /** The id of the step that the report was about. */
  readonly step: string
  /** The title of the test that the report was about, if there was one. */
  readonly test?: string | undefined
  /** By the id of a step: what `faultOf` has said about its last run. */
  readonly faults: Readonly<Record<string, string | null | undefined>>
  /** The ids of the steps that passed when they last ran. A step that is not among them can turn green. */
  readonly green: readonly string[]
}

/**
 * @param shown the step that the report was about
 * @param all every step that has run
 */
export function writeLastRun(root: string, shown: StepOutcome, all: readonly StepOutcome[]): void {
  const { id } = shown.step
  const before = readLastRun(root)
  const green = new Set(before?.green)
  for (const { step, status } of all.filter(({ leftOutBy }) => !leftOutBy)) {
    if (status !== 'passed') green.delete(step.id)
    // Beside a failure, there was no room for a demo.
    else if (shown.status === 'passed' || shown.status === 'not begun') green.add(step.id)
  }
  // Under a debugger, no trials run. So such a run finds neither the faulty part, nor the failing test of a half-written
  // step again.
  const keepsFault = shown.leftOutBy || (IS_DEBUGGED && shown.status !== 'passed' && before?.faults[id] !== undefined)
  const faults = { ...before?.faults, ...(!keepsFault && { [id]: faultOf(shown) }) }
  const keepsTest = IS_DEBUGGED && shown.status === 'begun' && before?.step === id
  const test = (keepsTest && before.test) || reportedTitle(shown)
  const lastRun: LastRun = { step: id, test, faults, green: [...green] }
  try {
    mkdirSync(join(root, '.lab'), { recursive: true })
    writeFileSync(fileIn(root), `${JSON.stringify(lastRun)}\n`)
  } catch {
    // The tests also run in a folder that is not writable.
  }
}

/** Undefined if there was no run, or if the file is damaged. */
export function readLastRun(root: string): LastRun | undefined {
  try {
    const { step, test, faults, green = [] } = JSON.parse(readFileSync(fileIn(root), 'utf8')) as LastRun
    if (typeof step !== 'string') return undefined
    return { step, test: typeof test === 'string' ? test : undefined, faults: { ...faults }, green: [...green] }
  } catch {
    return undefined
  }
}

function fileIn(root: string): string {
  return join(root, '.lab', 'last-run.json')
}
