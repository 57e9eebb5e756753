/**
 * Gives each request to an API server a deadline, and repeats it when that is safe.
 *
 * | what happened | repeated |
 * |---|---|
 * | 429, or a server error with `Retry-After` | yes: the server has done nothing |
 * | the connection was reset | a read only: a write may have happened |
 * | another connection error or server error | only for a caller that says `idempotent` |
 *
 * The pause doubles, has a random part so that clients do not all return at once, and is never shorter than
 * `Retry-After`.
 * Source: client-go `rest/with_retry.go`.
 */
import { StatusError } from '../api/status-error.ts'
import { ConnectionError } from '../contracts/api-client.ts'
import { type Clock, systemClock, type Timer } from '../contracts/clock.ts'
import type { ApiCall, Transport } from './rest-client.ts'

export interface RetryOptions {
  readonly clock?: Clock
  /** Returns a number in [0, 1). */
  readonly random?: () => number
  /** The deadline of a request, with all its attempts. */
  readonly timeoutMs?: number
  readonly attemptTimeoutMs?: number
  /** A watch without any event for so long ends, because its connection may be dead. The caller resumes it. */
  readonly watchIdleMs?: number
  /** No write of this caller does harm when it arrives twice. */
  readonly idempotent?: boolean
  /** Is called before each pause. */
  readonly onRetry?: (error: Error) => void
}

/** An API server gives up on a request after 60 seconds, and its answer says more than our timeout. */
const TIMEOUT_MS = 70_000
/** API servers send a bookmark every minute. */
const WATCH_IDLE_MS = 10 * 60_000
const FIRST_PAUSE_MS = 200
const MAX_PAUSE_MS = 10_000
/** The caller's own loop is a better place to wait for a server that resets every connection. */
const MAX_RESETS = 2

/** A request that runs out of time rejects with its last error, or with a ConnectionError if the server was silent. */
export function withRetries(transport: Transport, options: RetryOptions = {}): Transport {
  const { clock = systemClock, random = Math.random, timeoutMs = TIMEOUT_MS, attemptTimeoutMs = timeoutMs } = options
  const pauses = new Set<() => void>()
  let timesClosed = 0

  const pause = (ms: number) =>
    new Promise<void>((resolve) => {
      const wake = () => {
        timer.cancel()
        pauses.delete(wake)
        resolve()
      }
      const timer = clock.setTimer(ms, wake)
      pauses.add(wake)
    })

  async function call<T>(request: ApiCall): Promise<T> {
    const deadlineMs = clock.now() + timeoutMs
    const timesClosedBefore = timesClosed
    for (let failures = 0; ; failures++) {
      try {
        return await callWithin<T>(transport, request, Math.min(attemptTimeoutMs, deadlineMs - clock.now()), clock)
      } catch (error) {
        if (timesClosed > timesClosedBefore || !mayRepeat(request, error, failures, options)) throw error
        const backoffMs = Math.min(FIRST_PAUSE_MS * 2 ** failures, MAX_PAUSE_MS)
        const pauseMs = retryAfterMs(error) + (backoffMs * (1 + random())) / 2
        if (clock.now() + pauseMs >= deadlineMs) throw error
        options.onRetry?.(error as Error)
        await pause(pauseMs)
        if (timesClosed > timesClosedBefore || clock.now() >= deadlineMs) throw error
      }
    }
  }

  return {
    call,
    watch: (request, signal) => watchUntilIdle(transport, request, signal, options.watchIdleMs ?? WATCH_IDLE_MS, clock),
    close() {
      timesClosed++
      for (const wake of pauses) wake()
      transport.close()
    },
  }
}

/** The pause that the server has asked for, or 0. */
export function retryAfterMs(error: unknown): number {
  return error instanceof StatusError ? (error.details?.retryAfterSeconds ?? 0) * 1000 : 0
}

function mayRepeat(request: ApiCall, error: unknown, failures: number, { idempotent = false }: RetryOptions): boolean {
  if (error instanceof ConnectionError) {
    const wasReset = (error.cause as { code?: string } | undefined)?.code === 'ECONNRESET'
    return idempotent || (request.method === 'GET' && wasReset && failures < MAX_RESETS)
  }
  if (!(error instanceof StatusError)) return false
  // A disruption budget also answers 429. That is a decision, which the caller must hear.
  if (error.code === 429) return !request.path.endsWith('/eviction')
  return error.code >= 500 && (idempotent || retryAfterMs(error) > 0)
}

function callWithin<T>(transport: Transport, request: ApiCall, timeoutMs: number, clock: Clock): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = new AbortController()
    const answer = transport.call<T>(request, abort.signal)
    const timer = clock.setTimer(timeoutMs, () => {
      reject(
        new ConnectionError(`${request.method} ${request.path}: no answer within ${Math.ceil(timeoutMs / 1000)} s`),
      )
      abort.abort()
    })
    answer.then(resolve, reject).finally(() => timer.cancel())
  })
}

async function* watchUntilIdle(
  transport: Transport,
  request: ApiCall,
  signal: AbortSignal,
  idleMs: number,
  clock: Clock,
): ReturnType<Transport['watch']> {
  const abort = new AbortController()
  let timer: Timer
  let sawEvent = false
  const end = () => {
    timer.cancel()
    abort.abort()
  }
  // A timer for each event would cost more than the event.
  const check = () => {
    if (!sawEvent) return end()
    sawEvent = false
    timer = clock.setTimer(idleMs, check)
  }
  timer = clock.setTimer(idleMs, check)
  signal.addEventListener('abort', end)
  if (signal.aborted) end()
  try {
    for await (const event of transport.watch(request, abort.signal)) {
      sawEvent = true
      yield event
    }
  } finally {
    signal.removeEventListener('abort', end)
    timer.cancel()
  }
}
