/**
 * Runs first in a program that is bundled with `--mine`, and reports what the learner's code does. All reports go into
 * the component's log, because that also leaves a container. `cli/own-code/log-reader.ts` reads them. After its time,
 * a line has one of these forms:
 *
 *     trace started successfully
 *     trace called labs/03-scheduler/src/queue.ts:SchedulingQueue.add
 *     trace printed node-1 gets 75
 *     trace continued a further line of the same message
 *     trace refused-by-api-server pod default/web: Binding "web" is invalid: …
 *     trace refused-by-kernel rules not applied: …
 *     trace threw pod default/web: a value that is not an Error
 *     trace blocked in SchedulingQueue.add (labs/03-scheduler/src/queue.ts:78)
 *     trace unblocked in SchedulingQueue.add (labs/03-scheduler/src/queue.ts:78)
 */
import { basename } from 'node:path'
import { createLog, describeError, failureListeners, PLACE_OF_BUG } from '#kit/contracts/log.ts'
import { watchBlockingLoops } from './blocking-loops.ts'
import type { LoopPlace } from './loop-limit.ts'
import { createRefusalFilter } from './refusals.ts'

const TICK_MS = 250
/** Usually, only the first call of a function is reported. The finale wants to hear of later ones, too. */
const REPEAT_CALLS_MS = 1_000
/** No timer fires during an endless loop, so one that prints cannot fill the disk. */
const MAX_LINES_PER_TICK = 500
/** A line of `createLog`, or a warning of Node. */
const NOT_THE_LEARNERS = /^(\d{4}-\d\d-\d\dT\S+ (info |warn |error) |\(node:\d+\) )/

const writeToLog = process.stderr.write.bind(process.stderr)
const called = new Set<string>()
const refuserOf = createRefusalFilter(() => performance.now())
/** The kinds of failure that have been reported. The component's own lines have the further ones. */
const reportedFailures = new Set<string>()
let printedLines = 0
/** The learner's code is about to write a line with the component's `log`. */
let isOwnLogLine = false

const loops = watchBlockingLoops({
  onBlocked: (place) => report(`blocked ${describe(place)}`),
  onEnded: (place) => report(`unblocked ${describe(place)}`),
  nowMs: () => performance.now(),
  cpuMs() {
    const { user, system } = process.cpuUsage()
    return (user + system) / 1000
  },
})

Object.assign(globalThis, { startLoop: loops.startLoop, noteCall, noteLog, noteStart })
// In a container, the log is a pipe. Once that is full, Node would keep further lines until a blocking loop ends.
Reflect.get(process.stderr, '_handle')?.setBlocking?.(true)
process.stdout.write = write
process.stderr.write = write
process.on('uncaughtException', endIfStillLoading)
setInterval(() => {
  loops.tick()
  printedLines = 0
}, TICK_MS).unref()
if (process.env.CLUSTER_REPEATS_CALLS) setInterval(() => called.clear(), REPEAT_CALLS_MS).unref()
failureListeners.push(reportFailure)

function report(text: string): void {
  writeToLog(`${new Date().toISOString()} trace ${text}\n`)
}

function describe({ symbol, file, line }: LoopPlace): string {
  return `${symbol ? `in ${symbol}` : 'at the top level'} (${file}:${line})`
}

function noteStart(): void {
  report('started successfully')
}

function noteCall(name: string): void {
  if (called.has(name)) return
  called.add(name)
  report(`called ${name}`)
}

function reportFailure(message: string, cause: unknown): void {
  const refuser = refuserOf(message, cause)
  const isThrownValue = cause !== undefined && !(cause instanceof Error)
  const kind = refuser ? `refused-by-${refuser}` : isThrownValue && 'threw'
  if (!kind || reportedFailures.has(kind)) return
  reportedFailures.add(kind)
  const words = cause === undefined ? '' : describeError(cause)
  const text = message.includes(words) ? message : `${message}: ${words}`
  report(`${kind} ${text.trim().replace(/\s+/g, ' ')}`)
}

function noteLog(message: unknown): unknown {
  isOwnLogLine = true
  return message
}

function write(chunk: string | Uint8Array, ...rest: unknown[]): boolean {
  const text = Buffer.from(chunk).toString().replace(/\n$/, '')
  if (isOwnLogLine && !PLACE_OF_BUG.test(text)) print(text.replace(/^\d{4}-\S+ /, ''))
  else if (NOT_THE_LEARNERS.test(text)) writeToLog(chunk)
  else print(text)
  isOwnLogLine = false
  const callback = rest.at(-1)
  if (typeof callback === 'function') callback(null)
  return true
}

function print(text: string): void {
  for (const [index, line] of text.split('\n').entries()) {
    printedLines++
    if (printedLines <= MAX_LINES_PER_TICK) report(`${index === 0 ? 'printed' : 'continued'} ${line}`)
    if (printedLines === MAX_LINES_PER_TICK + 1) report('printed … lines are left out here, because they come too fast')
  }
}

/** The top level of a file runs before the program has its own handler. Node would print a line of the bundle. */
function endIfStillLoading(error: unknown): void {
  if (process.listenerCount('uncaughtException') > 1) return
  createLog(basename(process.argv[1]!, '.mjs')).error('could not start', error)
  process.exit(1)
}
