/** Which step has a lab's first task, and the words for it. Pages use this file, too, so it must not read the catalog. */
import type { FirstTask, Lab, Step } from './catalog.ts'

/** The lab's first task, if it is a part of this step. */
export function firstTaskIn({ core }: Lab, { id, hints }: Step): FirstTask | undefined {
  // A teacher may have put another step first.
  const hasPart = hints.some(({ symbol }) => symbol === core.firstTask?.part)
  return id === core.steps[0] && hasPart ? core.firstTask : undefined
}

/** The summary of a step at that milestone. */
export const FIRST_TASK_DONE = 'your first task is done'

export function firstTaskSentence({ goal, minutes }: FirstTask): string {
  return `Your first task: ${goal} (about ${minutes} minutes)`
}
