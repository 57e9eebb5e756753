/**
 * Which test files are running, in which test each of them is, and how long each has been silent.
 *
 * Workers report this on a separate channel (see `heartbeat.ts`). Vitest's messages come in batches that a blocked
 * worker never sends, while what is posted here arrives even when the next statement loops for ever. A worker whose
 * event loop turns posts every second, so silence means blocked: code that merely waits, for a socket or a container,
 * is not silent.
 */
import { url as inspectorUrl } from 'node:inspector'
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads'
import type { LoopPlace } from '#loading/loop-limit.ts'
import type { EndedTest, Printed } from '../outcomes/outcome.ts'

/** It joins the threads of this process, and no other process. */
export const SIGNS_CHANNEL = 'brain-and-muscle.signs-of-life'
export const HEARTBEAT_MS = 1_000
/** A worker that missed three heartbeats will not end its test when asked to. */
export const DEAF_AFTER_MS = 3 * HEARTBEAT_MS
/** Code that a debugger has halted is silent, too, but it is in no endless loop. */
export const IS_DEBUGGED = inspectorUrl() !== undefined
/** When the learner is told. */
export const SILENT_AFTER_MS = IS_DEBUGGED ? Number.POSITIVE_INFINITY : 10_000
/** Nobody waits longer for code that blocks its worker. */
export const STUCK_AFTER_MS = IS_DEBUGGED ? Number.POSITIVE_INFINITY : 30_000

/** On a busy machine, code gets at most so many times longer before it counts as blocked. */
const TIMEOUT_FACTOR = 5

/**
 * A clock that goes slower while other programs take the processor from this one. It begins at 0, and its milliseconds
 * are those in which the code could have done something.
 */
export class WorkClock {
  #nowMs = 0
  #readMs = Date.now()
  #usedMs = usedMs()

  now(): number {
    const passedMs = Date.now() - this.#readMs
    const workedMs = usedMs() - this.#usedMs
    this.#readMs += passedMs
    this.#usedMs += workedMs
    this.#nowMs += Math.min(passedMs, Math.max(workedMs, passedMs / TIMEOUT_FACTOR))
    return this.#nowMs
  }
}

/** The processor time of this process. */
function usedMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

export interface SignOfLife {
  /** The test file, as an absolute path. */
  readonly file: string
  /** The test that it is in; undefined while the file loads and between tests. */
  readonly test: string | undefined
  /** A loop that the worker has given up. */
  readonly loop?: LoopPlace
  /** With a loop: the lines about the test's run, and the tests that have ended before it. */
  readonly run?: readonly string[]
  readonly earlier?: readonly EndedTest[]
  /** What the code has printed so far, if that is news. */
  readonly printed?: Printed
}

export interface SilentFile extends SignOfLife {
  readonly silentMs: number
}

/** Pure: every call gets the time. */
export class SignsOfLife {
  readonly #running = new Map<string, { test: string | undefined; lastSignMs: number }>()
  readonly #ended = new Set<string>()

  sign({ file, test }: SignOfLife, nowMs: number): void {
    if (!this.#ended.has(file)) this.#running.set(file, { test, lastSignMs: nowMs })
  }

  /** The file's verdict is known; what its worker still says does not count. */
  ended(file: string): void {
    this.#running.delete(file)
    this.#ended.add(file)
  }

  /** The running files without a sign for at least this long. */
  silent(forMs: number, nowMs: number): SilentFile[] {
    return [...this.#running]
      .map(([file, { test, lastSignMs }]) => ({ file, test, silentMs: nowMs - lastSignMs }))
      .filter(({ silentMs }) => silentMs >= forMs)
  }
}

interface SignListener {
  /** Hears the signs that are still queued. A worker's results come through another port, and can overtake them. */
  drain(): void
  stop(): void
}

export function listenForSigns(heard: (sign: SignOfLife) => void): SignListener {
  const channel = new BroadcastChannel(SIGNS_CHANNEL)
  channel.unref()
  channel.onmessage = (message: unknown) => heard((message as { data: SignOfLife }).data)
  // Node accepts a BroadcastChannel here, although its types do not.
  const receive = () => receiveMessageOnPort(channel as unknown as MessagePort)
  let isOpen = true
  return {
    drain() {
      if (!isOpen) return
      for (let next = receive(); next; next = receive()) heard(next.message as SignOfLife)
    },
    stop() {
      isOpen = false
      channel.close()
    },
  }
}
