import { expect, it, vi } from 'vitest'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createStatusWriter } from '#kubelet/given/status/status-writer.ts'
import { PodWorkers } from '#kubelet/given/sync/pod-workers.ts'
import type { SyncParts } from '#kubelet/given/sync/sync-parts.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

const podAt = (resourceVersion: string): Stored<Pod> => ({
  metadata: { name: 'web', namespace: 'default', uid: 'u', resourceVersion, creationTimestamp: '' },
})

it('an answer that arrives after a later watch event does not replace the newer pod', async () => {
  const client = { update: async () => podAt('2') } as unknown as ApiClient
  const statuses = createStatusWriter({ client, clock: new VirtualClock(), log: silentLog })
  statuses.seen(podAt('1'))
  statuses.write('u', () => ({ phase: 'Running' }))
  statuses.seen(podAt('3'))
  await statuses.flush('u')
  expect(statuses.newest('u')).toEqual(podAt('3'))
})

it('a deletion wakes the worker of the pod, also if the status writer has read that version first', () => {
  const statuses = createStatusWriter({ client: {} as ApiClient, clock: new VirtualClock(), log: silentLog })
  const parts = { statuses, prober: { onChange() {} }, tokens: { onRenewed() {} }, certificates: { onAnswered() {} } }
  const workers = new PodWorkers(parts as unknown as SyncParts)
  workers.pause()
  workers.update(podAt('1'), false)
  const wake = vi.spyOn(workers, 'wake')
  const deleted = { metadata: { ...podAt('3').metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } }
  for (const pod of [podAt('2'), deleted]) {
    statuses.seen(pod)
    workers.update(pod, false)
    expect(wake).toHaveBeenCalledTimes(pod === deleted ? 1 : 0)
  }
})

it('a status is written only if it differs from the stored one, which has no null fields', async () => {
  const update = vi.fn(async () => podAt('2'))
  const client = { update } as unknown as ApiClient
  const statuses = createStatusWriter({ client, clock: new VirtualClock(), log: silentLog })
  const ready = { type: 'Ready', status: 'True' }
  statuses.seen({ ...podAt('1'), status: { phase: 'Running', conditions: [ready] } })
  const write = (status: object) => {
    statuses.write('u', () => status)
    return statuses.flush('u')
  }
  await write({ conditions: [{ ...ready, lastProbeTime: null }], phase: 'Running', reason: undefined })
  expect(update).toHaveBeenCalledTimes(0)
  await write({ phase: 'Running', conditions: [] })
  expect(update).toHaveBeenCalledTimes(1)
})

it.each([
  ['stops without an error if the watch then reports that the pod is gone', true],
  ['is logged and repeated if the pod still exists', false],
])('a write that is forbidden %s', async (_case, isGone) => {
  const update = vi.fn(() => Promise.reject(new StatusError(403, 'Forbidden', 'no relationship found')))
  const clock = new VirtualClock()
  const log = { ...silentLog, error: vi.fn() }
  const statuses = createStatusWriter({ client: { update } as unknown as ApiClient, clock, log })
  const workers = new PodWorkers({
    statuses,
    prober: { onChange() {} },
    tokens: { onRenewed() {} },
    certificates: { onAnswered() {} },
  } as never)
  workers.pause()
  workers.update(podAt('1'), false)
  statuses.write('u', () => ({ phase: 'Running' }))
  await clock.advanceAsync(100)
  if (isGone) workers.remove(podAt('2'))
  await clock.advanceAsync(10_000)
  expect(update.mock.calls.length > 1).toBe(!isGone)
  expect(log.error.mock.calls.length > 0).toBe(!isGone)
})
