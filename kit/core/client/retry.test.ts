import { expect, it } from 'vitest'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { StatusError } from '../api/status-error.ts'
import { ConnectionError } from '../contracts/api-client.ts'
import type { Transport } from './rest-client.ts'
import { type RetryOptions, withRetries } from './retry.ts'

const busy = (retryAfterSeconds?: number) => new StatusError(429, 'TooManyRequests', 'busy', { retryAfterSeconds })
const reset = new ConnectionError('reset', { cause: { code: 'ECONNRESET' } })
const refused = new ConnectionError('refused', { cause: { code: 'ECONNREFUSED' } })
const failed = new StatusError(500, 'InternalError', 'failed')

/** A server that fails in these ways, and then answers. */
function serverWith(faults: (Error | 'silence')[], options: RetryOptions = {}) {
  const clock = new VirtualClock(0)
  const attempts: { atMs: number; signal: AbortSignal | undefined }[] = []
  const server: Transport = {
    async call<T>(_: unknown, signal?: AbortSignal) {
      attempts.push({ atMs: clock.now(), signal })
      const fault = faults.shift()
      if (fault === 'silence') await new Promise(() => {})
      if (fault) throw fault
      return 'answer' as T
    },
    async *watch(_, signal) {
      yield { type: 'ADDED', object: {} }
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
    },
    close() {},
  }
  const transport = withRetries(server, { clock, random: () => 0, ...options })
  const send = (method: string, path = '/pods') =>
    transport.call({ method, path }).catch((error: Error) => error.message)
  return { clock, attempts, transport, send }
}

it.each<[string, string, string, Error, string]>([
  ['repeats a write after 429', 'POST', '/pods', busy(), 'answer'],
  ['repeats a read after a reset', 'GET', '/pods', reset, 'answer'],
  ['does not repeat a write after a reset', 'POST', '/pods', reset, 'reset'],
  ['does not repeat a write after a server error', 'POST', '/pods', failed, 'failed'],
  ['says at once that no server listens', 'GET', '/pods', refused, 'refused'],
  ['passes on the refusal of a disruption budget', 'POST', '/pods/a/eviction', busy(10), 'busy'],
])('%s', async (_, method, path, fault, outcome) => {
  const { clock, send } = serverWith([fault])
  const result = send(method, path)
  await clock.advanceAsync(60_000)
  expect(await result).toBe(outcome)
})

it('doubles its pause, and adds Retry-After', async () => {
  const { clock, send, attempts } = serverWith([busy(), busy(), busy(5)])
  void send('GET')
  await clock.advanceAsync(60_000)
  expect(attempts.map(({ atMs }) => atMs)).toEqual([0, 100, 300, 5_700])
})

it('repeats everything for an idempotent caller, until the deadline', async () => {
  const faults = [refused, failed, 'silence' as const, ...Array.from({ length: 100 }, () => busy())]
  const { clock, send, attempts } = serverWith(faults, { idempotent: true, timeoutMs: 20_000, attemptTimeoutMs: 5_000 })
  const result = send('DELETE')
  await clock.advanceAsync(20_000)
  expect(await result).toBe('busy')
  expect(attempts.length).toBeGreaterThan(4)
})

it('gives up on a silent server, and drops the connection', async () => {
  const { clock, send, attempts } = serverWith(['silence'])
  const result = send('GET')
  await clock.advanceAsync(70_000)
  expect(await result).toBe('GET /pods: no answer within 70 s')
  expect(attempts.map(({ signal }) => signal?.aborted)).toEqual([true])
})

it('ends a pause when it is closed', async () => {
  const { clock, send, transport } = serverWith([busy(30)])
  const result = send('GET')
  await clock.advanceAsync(1)
  transport.close()
  expect(await result).toBe('busy')
})

it('ends a watch that has become silent', async () => {
  const { clock, transport } = serverWith([], { watchIdleMs: 1_000 })
  const events = transport.watch({ method: 'GET', path: '/pods' }, new AbortController().signal)[Symbol.asyncIterator]()
  await events.next()
  const next = events.next()
  await clock.advanceAsync(2_000)
  expect((await next).done).toBe(true)
})
