/**
 * Applies the list of `samples.ts`, and tells afterwards what was left out.
 *
 * Tests run in processes of their own. So a sampled run names a file in an environment variable, and each sweep appends
 * a line to it.
 */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { SAMPLES, type Sample, type Sweep, TESTS_LEFT_OUT } from './samples.ts'

interface Choice {
  readonly sweep: Sweep
  readonly kept: readonly string[]
  readonly leftOut: readonly string[]
}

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
export function sample<Case>(sweep: Sweep, cases: readonly Case[], nameOf: (each: Case) => string = String): Case[] {
  const logFile = process.env.TEST_SAMPLES_LOG
  if (!logFile) return [...cases]
  const rule: Sample = SAMPLES[sweep]
  const kept = 'first' in rule ? cases.slice(0, rule.first) : cases.filter((each) => rule.only.includes(nameOf(each)))
  if ('only' in rule && kept.length !== rule.only.length) {
    const unknown = rule.only.filter((name) => !cases.map(nameOf).includes(name))
    throw new Error(`The sweep ${sweep} has no case "${unknown.join('", "')}". Correct kit/testing/samples.ts.`)
  }
  const leftOut = cases.filter((each) => !kept.includes(each))
  const choice: Choice = { sweep, kept: kept.map(nameOf), leftOut: leftOut.map(nameOf) }
  appendFileSync(logFile, `${JSON.stringify(choice)}\n`)
  return kept
}

/** Matches the full name of each test that a sampled run keeps. Such a name ends with the test's title. */
export function keptTestsPattern(): RegExp {
  const titles = Object.values(TESTS_LEFT_OUT).flat()
  const escaped = titles.map((title) => title.replace(/[^\w ]/g, '\\$&'))
  return new RegExp(`^(?!.*(${escaped.join('|')})$)`)
}

/** A line for each sweep that has run. */
export function describeLeftOut(logFile: string): string {
  const entries = readFileSync(logFile, 'utf8').split('\n').filter(Boolean)
  const choices = entries.map((entry) => JSON.parse(entry) as Choice)
  const lines = Object.entries(SAMPLES).flatMap(([sweep, { cases }]) => {
    const own = choices.filter((choice) => choice.sweep === sweep)
    const leftOut = own.flatMap((choice) => choice.leftOut)
    if (leftOut.length === 0) return []
    const total = leftOut.length + own.flatMap((choice) => choice.kept).length
    const names = leftOut.length > MAX_NAMES ? [...leftOut.slice(0, MAX_NAMES - 1), '…', leftOut.at(-1)] : leftOut
    return [`  ${sweep}: ${leftOut.length} of ${total} ${cases} (${names.join(', ')})`]
  })
  if (lines.length === 0) return 'Nothing was left out: these tests have no sweep.'
  return ['Left out by kit/testing/samples.ts. To run a sweep whole: npm test -- <its name>', ...lines].join('\n')
}
