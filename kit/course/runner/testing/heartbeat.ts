/**
 * Vitest loads this in the worker before every test file of a lab. It posts which test begins, and every second that
 * the worker's event loop still turns: code in an endless loop cannot say that it is in one, but falls silent. It also
 * keeps what the code prints.
 */
import { setMaxListeners } from 'node:events'
import { BroadcastChannel } from 'node:worker_threads'
import { afterAll, afterEach, beforeEach, expect, inject, type RunnerTask } from 'vitest'
import { limitLoops } from '#loading/loop-limit.ts'
import type { EndedTest } from '../outcomes/outcome.ts'
import { HEARTBEAT_MS, SIGNS_CHANNEL, type SignOfLife } from './signs-of-life.ts'
import { recordOutput } from './test-output.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** By the absolute path of a test file. */
    readonly stepOf?: Readonly<Record<string, string>>
    /** The tests after one that fails are skipped. */
    readonly stopsAtFailure?: boolean
  }
}

declare global {
  /** Ends the signs of the test file that this worker has run before. */
  var endHeartbeat: (() => void) | undefined
}

// A component may wait on its signal once for each pod. Node would warn of a leak.
setMaxListeners(0)
// Every open channel gets every message. In a worker that runs hundreds of files, old channels would take most of the
// time.
globalThis.endHeartbeat?.()
const channel = new BroadcastChannel(SIGNS_CHANNEL)
channel.unref()
const file = expect.getState().testPath ?? ''
let test: string | undefined
let hasFailed = false
const earlier: EndedTest[] = []
// Its own parts must be the learner's; see kit/loading/stand-ins.ts.
globalThis.judgedStep = inject('stepOf')?.[file]
const post = (more?: Omit<SignOfLife, 'file' | 'test'>) => channel.postMessage({ file, test, ...more })
// Plain Vitest prints the output itself.
const output = inject('ownCode') ? undefined : recordOutput((printed) => post({ printed }))
const startLoop = limitLoops((loop) =>
  post({ loop, run: globalThis.describeRun?.(), earlier, printed: output?.read() }),
)
Object.assign(globalThis, { startLoop, forgetOutput: output?.beginTest })

beforeEach(({ task, skip }) => {
  if (hasFailed && inject('stopsAtFailure')) skip()
  test = titleOf(task)
  output?.beginTest()
  post({ printed: output?.read() })
})
afterEach(({ task }) => {
  test = undefined
  const state = task.result?.state
  earlier.push({ title: titleOf(task), state: state === 'pass' ? 'passed' : state === 'fail' ? 'failed' : 'skipped' })
  hasFailed ||= task.result?.state === 'fail' && !task.meta.finished
  task.meta.printed = output?.read()
})
post()
const timer = setInterval(post, HEARTBEAT_MS).unref()
// A thread that waits to be reused must not vouch for another one, which may be blocked in the same file.
afterAll(() => clearInterval(timer))
globalThis.endHeartbeat = () => {
  clearInterval(timer)
  channel.close()
}

/** What the test is about and what it says. */
function titleOf(task: RunnerTask): string {
  return task.suite ? `${titleOf(task.suite)}: ${task.name}` : task.name
}
