import type { Lab, Step } from '../../catalog.ts'
import { readGuide } from '../../guides/guide-files.ts'

/** Whether the step's guide has an experiment for the running cluster. An extension or a teacher's own step may not. */
export function hasExperiment(root: string, lab: Lab, step: Step): boolean {
  return /^#+ See it$/m.test(readGuide(root, lab, step))
}
