/**
 * `npm run compat -- [--against FILE] [--only 19,35] [--verbose] [--json] [--mine LABS]`: compares the output of the real kubectl on
 * our cluster with a recording from Kubernetes, or with the recording in FILE.
 *
 * FILE has a transcript in each line, as JSON: `command`, `stdin`, `exit` (a number, or "timeout" for a command that had to be stopped), `stdout` and
 * `stderr`. The environment variable COMPAT_TRANSCRIPTS can also name it.
 *
 * All commands run in their order on a control plane in memory with two simulated nodes. Exit code and output are compared, without the parts that
 * differ between any two clusters: identities, times, generated names, addresses. tests/recordings/kubectl/accepted.ts lists the accepted
 * differences, with their reasons. --only compares only these lines of the file (the commands before them run, too). --verbose shows all differences,
 * also the accepted ones; --json prints them as JSON.
 *
 * `npm run compat -- --server URL --token TOKEN [--only Deployment] [--verbose]`: compares our API server
 * with another one that runs on this machine. Both get the requests of tests/recordings/requests, and their
 * objects are deleted afterwards. --verbose shows each difference. --only takes words in the names of scenarios:
 * "Pod,Deployment", "refuse", "change", "read", "patches", or "rules": one request for each rule of upstream's
 * validation, also for pairs of fields and for updates.
 *
 * `npm run compat -- --record FOLDER [--only kubectl,scheduler]`: compares nothing, and records anew what upstream's programs in
 * FOLDER answer. tests/recordings/upstream/README.md lists the programs and the recordings.
 *
 * Exit code: 0 when nothing unexpected differs, 1 when something does, 2 for a wrong command line, 130
 * after Ctrl-C.
 */

import { existsSync, readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { createLog, silentLog } from '#kit/contracts/log.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { hasTool } from '#testing/tools.ts'
import { abortedByCtrlC, runCommand } from '#tests/command.ts'
import { checkOwnCode } from '#tests/own-code.ts'
import { recordedLines } from '#tests/recordings/files.ts'
import type { Transcript } from '#tests/recordings/kubectl/compare.ts'
import { replayCommands } from '#tests/recordings/kubectl/replay-commands.ts'
import { reportJson, reportLine, reportSummary } from '#tests/recordings/kubectl/report.ts'
import { recordAnew } from '#tests/recordings/record.ts'
import { compareServers, type OtherServer } from '#tests/recordings/requests/compare-servers.ts'

await runCommand(compat)

async function compat(args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: {
      against: { type: 'string', default: process.env.COMPAT_TRANSCRIPTS ?? '' },
      only: { type: 'string' },
      verbose: { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      mine: { type: 'string' },
      server: { type: 'string' },
      token: { type: 'string', default: '' },
      record: { type: 'string' },
    },
  })
  checkOwnCode(values.mine, values.server ? [] : [2, 3, 4])
  if (values.record !== undefined) {
    await recordAnew(values.record, values.only)
    return 0
  }
  if (values.server)
    return compatOfServer({ url: values.server, token: values.token, only: values.only }, values.verbose)
  if (values.against !== '' && !existsSync(values.against)) throw new UsageError(`There is no file ${values.against}.`)
  if (!hasTool('kubectl')) throw new UsageError('This needs kubectl; npm run doctor says how to get it.')
  const paint = createPaint(wantsColours(process.stdout))
  const { verbose, json } = values
  const signal = abortedByCtrlC()
  const log = verbose ? createLog('compat') : silentLog
  const result = await replayCommands(transcriptsIn(values.against), log, {
    signal,
    only: values.only === undefined ? undefined : numbersOf(values.only),
    onComparison: (comparison) => {
      if (!json) process.stdout.write(reportLine(comparison, { paint, verbose }))
    },
  })
  // The accepted differences belong to the kit's own recording. In another one, many never occur.
  const summary = values.against === '' ? result : { ...result, outdated: [] }
  process.stdout.write(json ? reportJson(result) : reportSummary(summary, paint))
  if (signal.aborted) return 130
  if (result.comparisons.length === 0) throw new UsageError('No command was compared. Check --only and --against.')
  return result.comparisons.some(({ unexpected }) => unexpected.length > 0) ? 1 : 0
}

async function compatOfServer(other: OtherServer, verbose: boolean): Promise<number> {
  let [count, different] = [0, 0]
  await compareServers(other, ({ name, differences }) => {
    count++
    if (differences.length === 0) return
    different++
    if (verbose) console.log([name, ...differences].join('\n  '))
  })
  console.log(`${count} requests compared, ${different} answered differently`)
  return different > 0 ? 1 : 0
}

function transcriptsIn(path: string): Transcript[] {
  if (path === '') return recordedLines<Transcript>('kubectl-transcripts.jsonl')
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n')
  const transcripts = lines.map((line, index) => {
    try {
      const transcript = JSON.parse(line) as Transcript
      if (typeof transcript.command === 'string') return transcript
    } catch {}
    throw new UsageError(`${path}: line ${index + 1} is no transcript: it needs "command"`)
  })
  if (transcripts.some((transcript) => 'http' in transcript)) {
    console.error(
      'The requests ("http") in this recording are not compared. To compare requests: npm run compat -- --server URL',
    )
  }
  return transcripts
}

/** "19,35-37" */
function numbersOf(text: string): Set<number> {
  const numbers = text.split(',').flatMap((part) => {
    const [, from, to] = /^(\d+)(?:-(\d+))?$/.exec(part.trim()) ?? []
    if (from === undefined) throw new UsageError(`--only takes line numbers such as 19 or 35-37, not "${part}"`)
    const first = Number(from)
    const last = Number(to ?? from)
    return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index)
  })
  return new Set(numbers)
}
