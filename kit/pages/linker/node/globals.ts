/** Node's global variables that a browser lacks. */
import { Buffer } from 'buffer'

const turns = new MessageChannel()
const waiting: (() => void)[] = []
turns.port1.addEventListener('message', () => waiting.shift()?.())
turns.port1.start()

/** Not all browsers have a scheduler. */
const { scheduler, reportError } = globalThis as {
  scheduler?: { postTask(run: () => void): Promise<void> }
  reportError?: (error: unknown) => void
}

/**
 * After the events that wait already: browsers make timers of 0 ms wait for 4. A simulated cluster calls this for each
 * of its events, and a task of the scheduler costs much less than a message.
 */
function setImmediate(run: (...values: unknown[]) => void, ...values: unknown[]): void {
  if (scheduler) scheduler.postTask(() => run(...values)).catch(reportError)
  else {
    waiting.push(() => run(...values))
    turns.port2.postMessage(undefined)
  }
}

const process = {
  env: {},
  argv: [],
  platform: 'linux',
  version: 'v20.19.0',
  versions: { node: '20.19.0' },
  cwd: () => '/',
  on() {},
  nextTick: (run: (...values: unknown[]) => void, ...values: unknown[]) => queueMicrotask(() => run(...values)),
}

Object.assign(globalThis, { Buffer, global: globalThis, process, setImmediate })
