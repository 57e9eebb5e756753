/** Where the learner was at the last `npm run lab`. `npm run hint` helps there. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { StepOutcome } from './outcome.ts'

export interface LastRun {
  /** The id of the step that the report was about. */
  readonly step: string
  /** By the id of a step: the symbol of the part in which its last report has named a mistake. */
  readonly faults: Readonly<Record<string, string | undefined>>
}

export function writeLastRun(root: string, { step, status, suspect, shown, parts }: StepOutcome): void {
  const called = parts.findLast(({ symbol, written }) => written && shown?.called?.includes(symbol))
  const part = suspect?.part ?? (status === 'wrong' ? called : undefined)
  const lastRun: LastRun = { step: step.id, faults: { ...readLastRun(root)?.faults, [step.id]: part?.symbol } }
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
    const { step, faults } = JSON.parse(readFileSync(fileIn(root), 'utf8')) as LastRun
    return typeof step === 'string' ? { step, faults: { ...faults } } : undefined
  } catch {
    return undefined
  }
}

function fileIn(root: string): string {
  return join(root, '.lab', 'last-run.json')
}
