import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { stopOnSignal } from './interruption.ts'

const handlers = new Map<string | symbol, () => void>()
const stop = vi.fn(async () => {})

beforeEach(() => {
  stop.mockClear()
  vi.spyOn(process, 'on').mockImplementation((signal, handler) => {
    handlers.set(signal, handler)
    return process
  })
  vi.spyOn(process, 'exit').mockImplementation(() => undefined as never)
  vi.spyOn(console, 'error').mockImplementation(() => {})
})
afterEach(() => vi.restoreAllMocks())

/** All signals arrive while the cluster is stopping. Resolves with the exit code. */
function send(signals: readonly NodeJS.Signals[]): Promise<number> {
  const never = new Promise<never>(() => {})
  const { exitCode } = stopOnSignal({ stop, directory: clusterDirectory('demo'), broken: never, stopRequested: never })
  for (const signal of signals) handlers.get(signal)!()
  return exitCode
}

it.each<[string, NodeJS.Signals[], number]>([
  ['a closed window', ['SIGHUP', 'SIGHUP', 'SIGTERM'], 0],
  ['timeout', ['SIGTERM', 'SIGTERM'], 0],
  ['a cancelled CI job', ['SIGINT', 'SIGTERM', 'SIGTERM'], 130],
  ['one Ctrl-C after "down"', ['SIGTERM', 'SIGINT'], 130],
])('%s stops the whole cluster', async (_how, signals, exitCode) => {
  expect(await send(signals)).toBe(exitCode)
  expect(stop).toHaveBeenCalledOnce()
  expect(process.exit).not.toHaveBeenCalled()
})

it('a second Ctrl-C leaves at once, and names the command that cleans up', async () => {
  await send(['SIGINT', 'SIGINT'])
  expect(process.exit).toHaveBeenCalledWith(1)
  expect(console.error).toHaveBeenCalledWith(expect.stringContaining('"npm run cluster -- down --name demo"'))
})

it.each<[NodeJS.Signals, boolean]>([
  ['SIGINT', true],
  ['SIGTERM', false],
])('promises to keep the data only after Ctrl-C, because "down" may delete it: %s', async (signal, isPromised) => {
  await send([signal])
  expect(vi.mocked(console.error).mock.calls.join().includes('data is kept')).toBe(isPromised)
})
