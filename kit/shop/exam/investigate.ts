/**
 * What follows a failed run of the examination: it is shortened, and then played with our components in the place of
 * the learner's, to find the file at fault.
 *
 * Guarantee: a file is named only if the failure goes away with our component in its place, and stays with ours in all
 * other places.
 */
import { shrink } from '#simulation/faults/shrink.ts'
import type { ExamRun, RunPlan } from './run.ts'

/** Plays a run with these files of the learner's, and with our components in all other places. */
export type PlayWith = (files: readonly string[], plan: RunPlan) => Promise<ExamRun>

const MAX_SHORTENING_RUNS = 30
/**
 * Other components have other timing, so the same plan can just miss the mistake. These delays cover the ten seconds
 * between two heartbeats.
 */
const DELAYS_MS = [0, 5_000, 2_500, 7_500]

export function shorten(play: PlayWith, files: readonly string[], seed: number, failed: ExamRun): Promise<ExamRun> {
  return shrink(failed, (only) => play(files, { seed, only }), MAX_SHORTENING_RUNS)
}

/**
 * Returns undefined if no single file explains the failure.
 *
 * @param plan with all the files, it breaks this rule
 */
export async function findFileAtFault(
  play: PlayWith,
  files: readonly string[],
  plan: RunPlan,
  rule: string,
): Promise<string | undefined> {
  const fails = async (own: readonly string[], delayMs = 0) =>
    (await play(own, { ...plan, delayMs })).violation?.rule === rule
  for (const delayMs of DELAYS_MS) {
    for (const file of files) {
      const others = files.filter((other) => other !== file)
      if ((await fails([file], delayMs)) && !(await fails(others))) return file
    }
  }
  return undefined
}
