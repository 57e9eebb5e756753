import type { Lab, Step } from '../../catalog.ts'
import { readGuide } from '../../guides/guide-files.ts'
import { experimentIn } from '../../guides/terminal-pages.ts'

/** Whether the step's guide has an experiment for the running cluster. An extension or a teacher's own step may not. */
export function hasExperiment(root: string, lab: Lab, step: Step): boolean {
  return experimentIn(readGuide(root, lab, step)) !== undefined
}
