/** Finds the demo of a step. `kit/testing/demo.ts` says what a demo is. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '../../catalog.ts'

/** Commands for a simulated cluster with two nodes. */
export interface DemoScript {
  readonly about: string
  /** They prepare the cluster. A terminal has no room to show them. */
  readonly setUp: string
  readonly commands: readonly string[]
}

/** A module is given by its path from the root. Its `situation` plays in the picture of the cluster. */
export type DemoSource =
  { readonly script: DemoScript } | { readonly module: string; readonly situation?: DemoScript | undefined }

/** Undefined if the step has none, as a teacher's own step may. */
export function findDemo(root: string, lab: Lab, step: Step): DemoSource | undefined {
  const path = `labs/${lab.name}/tests/demos/step-${step.id.split('.')[1]}`
  const file = join(root, `${path}.sh`)
  const script = existsSync(file) ? parseScript(readFileSync(file, 'utf8')) : undefined
  if (existsSync(join(root, `${path}.ts`))) return { module: `${path}.ts`, situation: script }
  return script && { script }
}

/** The first paragraph is a comment about the demo, and the last one has a command in each line. */
function parseScript(text: string): DemoScript {
  const [comment = '', ...paragraphs] = text.replaceAll('\r\n', '\n').trim().split('\n\n')
  return {
    about: comment.replace(/^# ?/gm, '').replaceAll('\n', ' '),
    setUp: paragraphs.slice(0, -1).join('\n'),
    commands: paragraphs.at(-1)?.split('\n') ?? [],
  }
}
