/** `npm run checker -- HAND-INS… --incident 3,7`: the command line, and the composition root of grading incidents. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { createProgressLine } from '#course/terminal/progress-line.ts'
import { UsageError, wholeNumber } from '#course/terminal/usage-error.ts'
import { needsCode, WHY_NO_CODE } from '#incidents/components/bug.ts'
import { hasBugs } from '#incidents/components/read-bug.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { strongestIsolation, whyNoSandbox } from '../choose-isolation.ts'
import { readRoster } from '../delivery/roster.ts'
import { processIsolation } from '../isolate.ts'
import { plainLine } from '../reports/plain-text.ts'
import { findHandIns } from './find-hand-ins.ts'
import { createGrader } from './grade-hand-in.ts'
import { gradeIncidents } from './grade-incidents.ts'
import { tableOf, writeReports } from './reports.ts'

const INTERRUPTED = 130

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      incident: { type: 'string', multiple: true, default: [] },
      roster: { type: 'string' },
      'id-column': { type: 'string' },
      'own-seeds': { type: 'boolean', default: false },
      out: { type: 'string' },
      timeout: { type: 'string', default: '300' },
      trust: { type: 'boolean', default: false },
    },
  })
  const numbers = new Set(
    values.incident
      .flatMap((word) => word.split(','))
      .map((word) => wholeNumber('--incident', word.trim(), 1, INCIDENTS.length)),
  )
  const incidents = [...numbers].map((number) => INCIDENTS[number - 1]!)
  const timeoutMs = 1000 * wholeNumber('--timeout', values.timeout, 1, 86_400)
  if (incidents.some(needsCode) && !hasBugs(root))
    throw new UsageError(`An incident of a component cannot be graded here. ${WHY_NO_CODE}`)
  if (positionals.length === 0)
    throw new UsageError('Name the hand-ins, for example: npm run checker -- ../hand-ins/* --incident 3')
  const missing = [...positionals, values.roster ?? '.'].find((path) => !existsSync(path))
  if (missing !== undefined) throw new UsageError(`There is no file or folder ${missing}.`)
  const roster = values.roster ? readRoster(resolve(values.roster), values['id-column']) : []
  const found = findHandIns(
    positionals.map((path) => resolve(path)),
    { roster },
  )
  const isolation = values.trust ? processIsolation : await strongestIsolation()
  if (isolation === processIsolation && !values.trust)
    throw new UsageError(`No sandbox is available. ${whyNoSandbox()} If you trust the hand-ins, add --trust.`)

  const interrupt = new AbortController()
  const stop = () => interrupt.abort()
  const line = createProgressLine(process.stderr)
  process.on('SIGINT', stop).on('SIGTERM', stop)
  try {
    line.show('replaying …')
    const bounds = { timeoutMs, stuckAfterMs: 20_000, outputBytes: 16 * 2 ** 20, signal: interrupt.signal }
    const grades = await gradeIncidents(found, {
      incidents,
      roster,
      ownSeeds: values['own-seeds'],
      judge: await createGrader(root, isolation, bounds),
      onGraded: ({ student }) => line.show(`replaying … ${plainLine(student.id)} is done`),
    }).finally(() => line.clear())
    const sandbox =
      isolation === processIsolation ? 'Provisional: the replay ran without a sandbox.' : `Sandbox: ${isolation.name}.`
    console.log(`${tableOf(grades)}\n\n${sandbox}`)
    console.log(
      values.out ? writeReports(resolve(values.out), grades, sandbox) : 'For reports with the commands, add --out DIR.',
    )
    return 0
  } catch (error) {
    if (!interrupt.signal.aborted) throw error
    console.error('Stopped. Nothing was written.')
    return INTERRUPTED
  } finally {
    process.off('SIGINT', stop).off('SIGTERM', stop)
  }
}
