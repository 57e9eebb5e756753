/** The scheduler shortens the notes of its Events, because the API server refuses more than 1,024 bytes. */
import { expect, it } from 'vitest'
import type { Event } from '#kit/api/objects.ts'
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
