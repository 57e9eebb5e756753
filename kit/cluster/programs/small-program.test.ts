/** A small component that throws or returns ends its process. */
import { setImmediate } from 'node:timers/promises'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { pause, systemClock } from '#kit/contracts/clock.ts'
import { startSmall } from './small-program.ts'

vi.mock('./api-server-connection.ts', () => ({ connectionOf: () => ({}) }))
vi.mock('#kit/client/api-client.ts', () => ({ createApiClient: () => ({ close() {} }) }))

beforeEach(() => {
  vi.spyOn(process, 'exit').mockImplementation(() => undefined as never)
  vi.spyOn(process, 'prependListener').mockReturnThis()
  vi.spyOn(console, 'error').mockImplementation(() => {})
})
afterEach(() => vi.restoreAllMocks())

async function faultyScheduler(): Promise<void> {
  throw new TypeError('spec is undefined')
}

it.each([
  ['throws', faultyScheduler, /has ended: spec is undefined.*at faultyScheduler/s],
  ['returns', async () => {}, /has ended: its function has returned/],
])('a component that %s ends the process, and the log says why', async (_, component, why) => {
  await startSmall('kube-scheduler', '', component)
  await setImmediate()
  expect(process.exit).toHaveBeenCalledWith(1)
  expect(vi.mocked(console.error).mock.calls.join('\n')).toMatch(why)
})

it('a component may return when it is stopped', async () => {
  const running = await startSmall('kube-scheduler', '', ({ signal }) => pause(systemClock, 60_000, signal))
  await running.stop()
  await setImmediate()
  expect(process.exit).not.toHaveBeenCalled()
})
