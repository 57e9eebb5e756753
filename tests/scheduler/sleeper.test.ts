/** The pause that the small scheduler is given. */
import { expect, it } from 'vitest'
import type { Context } from '#kit/contracts/component-context.ts'
import { createSleeper } from '#scheduler/given/small/sleeper.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

function setUp() {
  const clock = new VirtualClock()
  const shutdown = new AbortController()
  const context: Pick<Context, 'clock' | 'signal'> = { clock, signal: shutdown.signal }
  const { sleep, wake } = createSleeper(context as Context)
  /** How long a sleep of one second takes. */
  async function timeSleep(): Promise<number> {
    const startMs = clock.now()
    const slept = sleep(1_000).then(() => clock.now() - startMs)
    await clock.advanceAsync(1_000)
    return slept
  }
  return { clock, shutdown, wake, timeSleep }
}

it('ends a sleep when it is woken, and only that one', async () => {
  const { clock, wake, timeSleep } = setUp()
  clock.setTimer(300, wake)
  expect([await timeSleep(), await timeSleep()]).toEqual([300, 1_000])
})

it('does not miss a wake-up that comes between two sleeps', async () => {
  const { wake, timeSleep } = setUp()
  await timeSleep()
  wake()
  expect(await timeSleep()).toBe(0)
})

it('ends a sleep at the shutdown', async () => {
  const { clock, shutdown, timeSleep } = setUp()
  clock.setTimer(300, () => shutdown.abort())
  expect(await timeSleep()).toBe(300)
})
