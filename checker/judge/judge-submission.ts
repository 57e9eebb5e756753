/**
 * Judges one submission: from the texts of its files to the points of its steps.
 *
 * It knows neither the student nor earlier results, and reads nothing but the kit. So it gives the same result wherever it runs.
 */

import { sep } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { withSlashes } from '#loading/component-sources.ts'
import type { LabGrade } from '../shared/results.ts'
import type { Submission } from '../shared/submission.ts'
import { gradeLab, judgeLab } from './judge.ts'
import { buildJudge } from './judge-program.ts'
import { explainMissingFiles } from './missing-files.ts'
import { createPristineTree, type KitParts } from './pristine-tree.ts'
import type { Bounds, Isolation } from './sandbox/isolate.ts'

export interface JudgingOptions {
  readonly parts: KitParts
  readonly isolation: Isolation
  /** For each lab. */
  readonly bounds: Bounds
  /** The ids of the steps whose parts are judged, too, if they do not pass. */
  readonly partial?: readonly string[] | undefined
  /** The path from the root of a module that exports a `TutorialJudge`. */
  readonly tutorialJudge?: string | undefined
  readonly judge?: typeof judgeLab
}

/** Runs a task when there is room for it. */
export type Limit = <Result>(task: () => Promise<Result>) => Promise<Result>

/**
 * Rejects when something else than the submission is at fault.
 *
 * @param labs those to judge; a lab may name only some of its steps
 * @param judged is called with each lab as soon as it is known
 */
export async function judgeSubmission(
  submission: Submission,
  labs: readonly Lab[],
  options: JudgingOptions,
  judged: (lab: LabGrade) => void,
  limit: Limit = (task) => task(),
): Promise<void> {
  const { parts } = options
  const tree = createPristineTree(parts, submission)
  try {
    if (!options.judge) await buildJudge(tree.root, options.tutorialJudge)
    const judge = async (lab: Lab) => {
      const begun = tree.edited.includes(lab.name)
      const grade = begun ? await limit(() => judgeBounded(lab, tree.root, options)) : gradeLab(lab, undefined)
      const submitted = submission.labs.get(lab.name)
      const stubs = parts.stubs.get(lab.name)?.files ?? new Map()
      judged(submitted ? explainMissingFiles(grade, lab, stubs, submitted) : grade)
    }
    // All must have ended before the tree goes.
    const ends = await Promise.allSettled(labs.map(judge))
    const failed = ends.find((end) => end.status === 'rejected')
    if (failed) throw failed.reason
  } finally {
    tree.remove()
  }
}

/** Results of an interrupted judge are dropped, and the earlier ones stay. */
async function judgeBounded(lab: Lab, folder: string, options: JudgingOptions): Promise<LabGrade> {
  const { judge = judgeLab, isolation, bounds, partial, tutorialJudge } = options
  // It may have waited for its turn since before Ctrl-C.
  bounds.signal?.throwIfAborted()
  const grade = await judge(lab, folder, isolation, bounds, partial, tutorialJudge)
  bounds.signal?.throwIfAborted()
  // The path of the tree is useless to the learner, and differs in each run.
  const relative = (text: string) => text.replaceAll(`${withSlashes(folder)}/`, '').replaceAll(folder + sep, '')
  const steps = grade.steps.map((step) => ({ ...step, detail: relative(step.detail), report: relative(step.report) }))
  return { ...grade, steps }
}
