/**
 * A sweep is a test that repeats one check for many cases. With `npm test -- --sampled`, and so in CI, it checks only a
 * fixed sample, which its own file names.
 *
 * Tests run in processes of their own. So a sampled run names a file in an environment variable, and each sweep appends
 * a line to it. Afterwards, the run tells what was left out.
 */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { expect } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { withSlashes } from '#loading/component-sources.ts'

export type Sample = {
  /** What the report calls the cases, such as "seeds". */
  readonly of: string
} & (
  | { /** So many cases from the beginning. */ readonly first: number }
  | { /** The cases with these names. */ readonly only: readonly string[] }
)

interface Choice {
  readonly file: string
  readonly of: string
  readonly total: number
  readonly leftOut: readonly string[]
}

export const ONE_STEP_OF_EACH_LAB: readonly string[] = ['1.2', '2.4', '3.4', '4.3', '5.2', '6.2']

const MAX_NAMES = 4

/** From now on, the tests that this process starts run their samples. */
export function beginSampling(logFile: string): void {
  writeFileSync(logFile, '')
  process.env.TEST_SAMPLES_LOG = logFile
}

/**
 * The cases that this run has to check: all of them, unless the run is sampled. A sweep with groups, such as the causes
 * of each incident, calls this function for each group.
 */
export function sample<Case>(cases: readonly Case[], rule: Sample, nameOf: (each: Case) => string = String): Case[] {
  const logFile = process.env.TEST_SAMPLES_LOG
  if (!logFile) return [...cases]
  const file = withSlashes(relative(repositoryRoot, expect.getState().testPath!))
  const kept = 'first' in rule ? cases.slice(0, rule.first) : cases.filter((each) => rule.only.includes(nameOf(each)))
  if ('only' in rule && kept.length !== rule.only.length) {
    const unknown = rule.only.filter((name) => !cases.map(nameOf).includes(name))
    throw new Error(`The sweep has no case "${unknown.join('", "')}". Correct the sample of ${rule.of} in ${file}.`)
  }
  const leftOut = cases.filter((each) => !kept.includes(each))
  const choice: Choice = { file, of: rule.of, total: cases.length, leftOut: leftOut.map(nameOf) }
  appendFileSync(logFile, `${JSON.stringify(choice)}\n`)
  return kept
}

/** A line for each sweep that has run. */
export function describeLeftOut(logFile: string): string {
  const sweeps = new Map<string, Choice[]>()
  for (const entry of readFileSync(logFile, 'utf8').split('\n').filter(Boolean)) {
    const choice = JSON.parse(entry) as Choice
    const key = `${choice.file} ${choice.of}`
    sweeps.set(key, [...(sweeps.get(key) ?? []), choice])
  }
  const lines = [...sweeps.values()].flatMap((groups) => {
    const { file, of } = groups[0]!
    const leftOut = groups.flatMap((group) => group.leftOut)
    if (leftOut.length === 0) return []
    const total = groups.reduce((sum, group) => sum + group.total, 0)
    const names = leftOut.length > MAX_NAMES ? [...leftOut.slice(0, MAX_NAMES - 1), '…', leftOut.at(-1)] : leftOut
    return [`  ${file}: ${leftOut.length} of ${total} ${of} (${names.join(', ')})`]
  })
  if (lines.length === 0) return 'No case was left out: these tests have no sweep.'
  return ['Left out of the sweeps. To run one whole: npm test -- <its file>', ...lines.sort()].join('\n')
}
