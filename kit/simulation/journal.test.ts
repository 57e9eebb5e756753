/** The journal finds the writer of a change among the transactions that were sent, some of which were lost. */
import { expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { EventLoop } from './event-loop.ts'
import { Recorder } from './journal.ts'

const key = '/registry/pods/default/db-0'

it('does not take a lost deletion for a later one of the same key', () => {
  const loop = { elapsedMs: 0, origin: {} }
  const pods = { resource: resources.pods, storagePrefix: 'pods' } as KindRow
  const journal = new Recorder(loop as EventLoop, [pods], 10)
  const put = (modRevision: number) => {
    const value = JSON.stringify({ metadata: { name: 'db-0', uid: 'a' } })
    journal.record({ type: 'put', key, value, modRevision, bytes: value.length })
  }
  const sendDeletion = (by: string, modRevision: number) => {
    loop.origin = { request: { by, method: 'DELETE', path: '/api/v1/namespaces/default/pods/db-0' } }
    journal.expect({ compare: { key, modRevision }, success: { delete: { key } } })
  }

  put(1)
  sendDeletion('user', 1)
  put(2)
  sendDeletion('kubelet-node-1', 2)
  journal.record({ type: 'delete', key, value: undefined, modRevision: 3, bytes: 0 })

  expect(journal.writes.at(-1)).toMatchObject({ verb: 'delete', by: 'kubelet-node-1' })
})
