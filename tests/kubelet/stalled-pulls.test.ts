/** Pulls on a mock engine whose downloads are slow, or stall. */
import { PassThrough } from 'node:stream'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'

const LOGINS = ['alice', 'bob'].map((username) => ({ serverAddress: 'hub.test', username }))
const STALLED = expect.stringContaining('no progress for 300 seconds')

beforeEach(() => {
  vi.stubEnv('DOCKER_CONFIG', '/nowhere')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
})

/** Returns a function that begins a pull. */
function mockEngine() {
  const requests: { answer: PassThrough; signal: AbortSignal }[] = []
  const engine = connectDocker({
    info: async () => ({}),
    getImage: () => ({ inspect: async () => ({ RepoDigests: ['hub.test/web@sha256:1'] }) }),
    async pull(_: string, { abortSignal }: { abortSignal: AbortSignal }) {
      const answer = new PassThrough()
      requests.push({ answer, signal: abortSignal })
      return answer
    },
  } as never)
  return async () => {
    const outcome = engine.pullImage('hub.test/web', LOGINS).then(() => 'pulled', String)
    while (requests.length === 0) await new Promise(setImmediate)
    const { answer, signal } = requests.pop()!
    async function reportEachMinute(byteCounts: readonly number[]): Promise<void> {
      for (const current of byteCounts) {
        answer.write(`${JSON.stringify({ id: 'layer', status: 'Downloading', progressDetail: { current } })}\n`)
        await vi.advanceTimersByTimeAsync(60_000)
      }
    }
    return { outcome, answer, signal, reportEachMinute }
  }
}

it('a pull that only repeats its byte count is cancelled, and not tried with the next login', async () => {
  const pull = await mockEngine()()
  await pull.reportEachMinute([1, 5, 5, 5, 5, 5, 5])
  expect(await pull.outcome).toEqual(STALLED)
  expect(pull.signal.aborted).toBe(true)
})

it("a pull that waits for its turn counts another one's progress, and does not blame the network", async () => {
  const beginPull = mockEngine()
  const [moving, waiting] = [await beginPull(), await beginPull()]
  waiting.answer.write(`${JSON.stringify({ id: 'other', status: 'Waiting' })}\n`)
  await moving.reportEachMinute([1, 2, 3, 4, 5, 6, 7, 8])
  expect(waiting.signal.aborted).toBe(false)

  moving.answer.end()
  await vi.advanceTimersByTimeAsync(300_000)
  expect(await waiting.outcome).toContain('behind other downloads')
})

it('a retry leaves a stalled download that another pull keeps alive, and follows a new one however slow', async () => {
  const beginPull = mockEngine()
  await (await beginPull()).reportEachMinute([1, 2, 2, 2, 2, 2])

  const rejoined = await beginPull()
  await rejoined.reportEachMinute([2])
  expect(await rejoined.outcome).toEqual(STALLED)

  const fresh = await beginPull()
  await fresh.reportEachMinute([1, 2, 3, 4, 5, 6, 7, 8])
  fresh.answer.end()
  expect(await fresh.outcome).toBe('pulled')
})
