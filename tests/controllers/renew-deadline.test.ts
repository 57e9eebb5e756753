/** A leader that cannot renew its Lease stops before another candidate may begin, however its requests fail. */
import { expect, it } from 'vitest'
import { runAsLeader } from '#controllers/given/leader-election/elector.ts'
import { RENEW_DEADLINE_MS } from '#controllers/leader-election/election.ts'
import type { Lease } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

it.each([
  ['three renewals are refused, and the fourth hangs', [0, 0, 0, 60_000]],
  ['a renewal is refused just before the deadline', [7_900]],
])('stops at the deadline if %s', async (_, delaysMs) => {
  const clock = new VirtualClock(0)
  const client = {
    get: () => Promise.reject(new StatusError(404, 'NotFound', 'there is no Lease')),
    create: async (_: unknown, lease: Lease) => ({ ...lease, metadata: { ...lease.metadata, resourceVersion: '1' } }),
    update: () => new Promise((_, reject) => clock.setTimer(delaysMs.shift() ?? 0, () => reject(new Error('refused')))),
  } as unknown as ApiClient
  const stoppedAtMs: number[] = []
  const lead = () => ({ stop: async () => void stoppedAtMs.push(clock.now()) })
  runAsLeader({ component: 'test', identity: 'a', client, clock, log: silentLog, lead })
  await clock.advanceAsync(0)
  await clock.advanceAsync(20_000)
  expect(stoppedAtMs).toEqual([RENEW_DEADLINE_MS])
})
