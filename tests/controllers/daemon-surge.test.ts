/** An update of a DaemonSet with `maxSurge`, on a node that gets a NoSchedule taint in the meantime. */
import { expect, it } from 'vitest'
import { surgePlan } from '#controllers/given/daemon-set/surge.ts'
import { pod } from '../../labs/04-controllers/tests/support/objects.ts'

const tainted = { name: 'node-1', mayStart: false, mayStay: true }
const old = { pod: pod('old'), isUpdated: false, isAvailable: true }
const updated = { pod: pod('updated'), isUpdated: true, isAvailable: true }

it('deletes the old pod once the updated one is available (podsShouldBeOnNode)', () => {
  const starting = { ...updated, isAvailable: false }
  expect(surgePlan([{ ...tainted, pods: [old, starting] }], 1)).toEqual({ create: [], delete: [] })
  expect(surgePlan([{ ...tainted, pods: [old, updated] }], 1)).toEqual({ create: [], delete: [old.pod] })
})

it('does not begin an update there', () => {
  expect(surgePlan([{ ...tainted, pods: [old] }], 1)).toEqual({ create: [], delete: [] })
})
