/** Shortens the failure of a random stage to the faults and changes that matter. */
import { shrink } from '../faults/shrink.ts'
import type { Judge } from './judge.ts'

const MAX_RUNS = 40

export interface FailedRun {
  readonly judge: Judge
  readonly error: unknown
}

/**
 * A run without planned steps is returned as it is.
 *
 * @param play plays the scene with this judge, and returns its error, if it fails
 */
export async function shorten(failed: FailedRun, play: (judge: Judge) => Promise<unknown>): Promise<FailedRun> {
  const playOnly = async (steps: number[]) => {
    const judge = failed.judge.replayOf(steps)
    return outcomeOf({ judge, error: await play(judge) })
  }
  if (!failed.judge.problem) return failed
  return shrink(outcomeOf(failed), playOnly, MAX_RUNS)
}

/** A shorter run has other names and numbers, so the first words of the message stand for the rule. */
function outcomeOf(run: FailedRun) {
  const { problem, playedSteps } = run.judge
  const rule = problem?.message.split(' ').slice(0, 3).join(' ')
  return { ...run, steps: playedSteps.map(({ number }) => number), violation: problem && { rule } }
}
