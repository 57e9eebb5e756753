/** The scheduler's Events: long notes, which the API server would refuse, and the warnings about refusals. */
import { expect, it } from 'vitest'
import type { Event } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { createEventRecorder } from '#scheduler/given/event-recorder.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

function noteOf(note: string): string {
  let written: Event | undefined
  const client = {
    async create(_resource: unknown, event: Event) {
      written = event
      return event
    },
  } as unknown as ApiClient
  const log = { info() {}, warn() {}, error() {} }
  const pod = { metadata: { namespace: 'default', name: 'web', uid: 'uid-1' } }
  const recorder = createEventRecorder(client, new VirtualClock(), log)
  recorder.record(pod, { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note })
  return written?.note ?? ''
}

it('keeps a note that the API server takes', () => {
  expect(noteOf('x'.repeat(1024))).toBe('x'.repeat(1024))
})

it('cuts a longer note between two characters, whatever their size', () => {
  expect(noteOf('x'.repeat(1025))).toBe(`${'x'.repeat(1020)} ...`)
  expect(noteOf('é'.repeat(600))).toBe(`${'é'.repeat(510)} ...`)
  expect(noteOf(`x${'€'.repeat(401)}`)).toBe(`x${'€'.repeat(339)} ...`)
})

it('warns about a refused Event, unless its namespace is being deleted', async () => {
  const refusals = [
    new StatusError(403, 'Forbidden', 'terminating', { causes: [{ reason: 'NamespaceTerminating' }] }),
    new StatusError(403, 'Forbidden', 'no permission'),
  ]
  const client = { create: () => Promise.reject(refusals.shift()) } as unknown as ApiClient
  const warnings: string[] = []
  const log = { info() {}, warn: (line: string) => warnings.push(line), error() {} }
  const recorder = createEventRecorder(client, new VirtualClock(), log)
  for (const name of ['web', 'db']) {
    recorder.record({ metadata: { name } }, { type: 'Normal', reason: 'Scheduled', action: 'Binding', note: '' })
  }
  await new Promise(setImmediate)
  expect(warnings).toEqual([expect.stringContaining('no permission')])
})
