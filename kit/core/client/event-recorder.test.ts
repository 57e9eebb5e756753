import { expect, it } from 'vitest'
import { StatusError } from '../api/status-error.ts'
import type { ApiClient } from '../contracts/api-client.ts'
import { systemClock } from '../contracts/clock.ts'
import { createEventRecorder } from './event-recorder.ts'

it('warns about a refused Event, unless its namespace is being deleted', async () => {
  const refusals = [
    new StatusError(403, 'Forbidden', 'terminating', { causes: [{ reason: 'NamespaceTerminating' }] }),
    new StatusError(403, 'Forbidden', 'no permission'),
  ]
  const client = { create: () => Promise.reject(refusals.shift()) } as unknown as ApiClient
  const warnings: string[] = []
  const log = { info() {}, warn: (line: string) => warnings.push(line), error() {} }
  const recorder = createEventRecorder({ client, clock: systemClock, log, component: 'kubelet' })
  for (const name of ['web', 'db']) recorder.record({ apiVersion: 'v1', kind: 'Pod', name }, 'Normal', 'Killing', '')
  await recorder.flush()
  expect(warnings).toEqual([expect.stringContaining('no permission')])
})
