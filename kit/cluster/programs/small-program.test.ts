/** A small component that throws, or that returns and leaves nothing running, ends its process. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { startSmall } from './small-program.ts'

vi.mock('./api-server-connection.ts', () => ({ connectionOf: () => ({}) }))
vi.mock('#kit/client/api-client.ts', () => ({ createApiClient: () => ({ close() {} }) }))

beforeEach(() => {
  vi.useFakeTimers()
  vi.spyOn(process, 'exit').mockImplementation(() => undefined as never)
  vi.spyOn(process, 'prependListener').mockReturnThis()
  vi.spyOn(console, 'error').mockImplementation(() => {})
  vi.spyOn(console, 'log').mockImplementation(() => {})
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
})

function start(component: (context: Context) => Promise<void>) {
  return startSmall('kube-scheduler', '', (context) => runComponent(component, context))
}

async function faultyScheduler(): Promise<void> {
  throw new TypeError('spec is undefined')
}

it.each([
  ['throws', faultyScheduler, /has ended: spec is undefined.*at faultyScheduler/s],
  ['returns', async () => {}, /has ended: its function has returned/],
])('a component that %s ends the process, and the log says why', async (_, component, why) => {
  await start(component)
  await vi.advanceTimersByTimeAsync(2_000)
  expect(process.exit).toHaveBeenCalledWith(1)
  expect(vi.mocked(console.error).mock.calls.join('\n')).toMatch(why)
})

it('a component that has returned lives until its last timer has fired', async () => {
  await start(async ({ clock, signal }) => void pause(clock, 60_000, signal))
  await vi.advanceTimersByTimeAsync(60_000)
  expect(process.exit).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(2_000)
  expect(process.exit).toHaveBeenCalledWith(1)
})

it('a component that has returned lives while it waits for its machine', async () => {
  const machine = { runtime: { pull: () => new Promise<void>((resolve) => setTimeout(resolve, 60_000)) } }
  const kubelet = async (_: Context, { runtime }: typeof machine) => void runtime.pull()
  await startSmall('kubelet', '', (context) => runComponent(kubelet, context, machine))
  await vi.advanceTimersByTimeAsync(60_000)
  expect(process.exit).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(2_000)
  expect(process.exit).toHaveBeenCalledWith(1)
})

it('a component may return when it is stopped', async () => {
  const running = await start(({ clock, signal }) => pause(clock, 60_000, signal))
  await running.stop()
  await vi.advanceTimersByTimeAsync(5_000)
  expect(process.exit).not.toHaveBeenCalled()
})
