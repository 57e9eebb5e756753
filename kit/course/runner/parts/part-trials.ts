/** Runs the trials of `trials.ts` in a lab's runner, on the files on the disk. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { quickTests } from '../../catalog.ts'
import type { Findings, StepOutcome, StepRun } from '../outcomes/outcome.ts'
import type { LabRunner, RunEvents } from '../testing/run-labs.ts'
import { IS_DEBUGGED } from '../testing/signs-of-life.ts'
import { readLabParts, tasksOf } from './parts.ts'
import { readForTrial } from './solution-files.ts'
import { findByTrials, type Trial } from './trials.ts'

/** Undefined if there is nothing to find out, or if trials cannot run. */
export async function runPartTrials(
  root: string,
  runner: LabRunner,
  outcome: StepOutcome,
  events: Pick<RunEvents, 'silent'> = {},
): Promise<Findings | undefined> {
  const { lab, step } = outcome
  // A trial would halt at the learner's breakpoints, in code that is not theirs.
  if (IS_DEBUGGED) return undefined
  if (step.whole) return undefined

  const run = async (trial: Trial) => {
    const runs: StepRun[] = []
    const quick = { ...step, tests: quickTests(step) }
    const ended = await runner.run({ ...events, stepEnded: (each) => runs.push(each) }, [quick], trial)
    return ended === 'stopped' ? undefined : runs[0]
  }
  const read = (path: string) => readForTrial(root, path)

  // A test that fails in a trial writes its page again, but the learner wants to see the run of their own code.
  const trace = outcome.shown?.trace && join(root, outcome.shown.trace)
  const page = trace && existsSync(trace) && readFileSync(trace)
  try {
    return await findByTrials(outcome, { labParts: readLabParts(root, lab), tasks: tasksOf(root, lab), read, run })
  } finally {
    if (page) writeFileSync(trace, page)
  }
}
