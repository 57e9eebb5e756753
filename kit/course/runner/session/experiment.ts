import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '../../catalog.ts'

/** Whether the step's guide has an experiment for the running cluster. An extension or a teacher's own step may not. */
export function hasExperiment(root: string, lab: Lab, step: Step): boolean {
  const path = join(root, 'labs', lab.name, 'README.md')
  const sections = existsSync(path) ? readFileSync(path, 'utf8').split(/^(?=## )/m) : []
  return /^#+ See it\s*$/m.test(sections.find((each) => each.startsWith(`## ${step.id} `)) ?? '')
}
