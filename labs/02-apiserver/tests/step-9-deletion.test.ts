/** Step 2.9: deleting takes time. */
import { describe, expect } from 'vitest'
import * as deletionModule from '#apiserver/deletion.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { NOW_MS, stored } from './fixtures.ts'

const { decideDeletion, finalizersFor, gracePeriodSeconds, isReadyToBeRemoved } = withFrozenInputs(deletionModule)

const GRACE = 'kubernetes pkg/registry/core/pod/strategy.go (CheckGracefulDelete)'
const DELETE = 'apiserver pkg/registry/rest/delete.go (BeforeDelete)'
const GC = 'apiserver pkg/registry/generic/registry/store.go (deletionFinalizersForGarbageCollection)'
const pods = { gracefulDeletion: true }
const running = stored(
  {},
  { spec: { nodeName: 'node-1', terminationGracePeriodSeconds: 20 }, status: { phase: 'Running' } },
)
const markedAt = (grace: number, over: string, more: object = {}) =>
  stored(
    { deletionTimestamp: over, deletionGracePeriodSeconds: grace, ...more },
    { spec: running.spec, status: running.status },
  )

describe('the grace period', () => {
  labTest(
    'comes from the request, or from the pod, or is thirty seconds',
    {
      scenario:
        'The spec of a running pod says 20 s. The DELETE request says nothing, 5 s, 0 or -7. The specs of two other pods say nothing and 0 s.',
      rule: 'The request wins; a negative number means one second.',
      source: GRACE,
    },
    () => {
      const grace = (seconds?: number) =>
        gracePeriodSeconds(running, seconds === undefined ? {} : { gracePeriodSeconds: seconds }, pods)
      const spec = { nodeName: 'node-1' }
      expect({
        'nothing in the request': grace(),
        'with 5 s': grace(5),
        'with 0 s': grace(0),
        'with -7 s': grace(-7),
        'the pod asks for nothing': gracePeriodSeconds(stored({}, { spec }), {}, pods),
        'the pod asks for 0 s': gracePeriodSeconds(
          stored({}, { spec: { ...spec, terminationGracePeriodSeconds: 0 } }),
          {},
          pods,
        ),
      }).toEqual({
        'nothing in the request': 20,
        'with 5 s': 5,
        'with 0 s': 0,
        'with -7 s': 1,
        'the pod asks for nothing': 30,
        'the pod asks for 0 s': 0,
      })
    },
  )

  labTest(
    'is 0 for a pod that does not run',
    {
      scenario: 'A pod on no node yet; one that has succeeded; one that has failed.',
      rule: 'Only running containers need time to stop. For these pods, no kubelet would ever confirm the end.',
      source: GRACE,
    },
    () => {
      const waiting = stored({}, { spec: { terminationGracePeriodSeconds: 20 } })
      const finished = (phase: string) => ({ ...running, status: { phase } })
      expect({
        'on no node': gracePeriodSeconds(waiting, { gracePeriodSeconds: 9 }, pods),
        Succeeded: gracePeriodSeconds(finished('Succeeded'), {}, pods),
        Failed: gracePeriodSeconds(finished('Failed'), {}, pods),
      }).toEqual({ 'on no node': 0, Succeeded: 0, Failed: 0 })
    },
  )

  labTest(
    'applies only to pods',
    {
      scenario: 'A ConfigMap is deleted with gracePeriodSeconds: 30, as kubectl may send it.',
      rule: 'Other kinds are deleted immediately.',
      source: DELETE,
    },
    () => expect(gracePeriodSeconds(stored(), { gracePeriodSeconds: 30 }, {}), 'seconds of grace').toBe(0),
  )
})

describe('the propagation policy', () => {
  labTest(
    'becomes a finalizer',
    {
      scenario: 'An owner with a finalizer of its own is deleted with the policies Foreground, Orphan and Background.',
      rule: 'Foreground: foregroundDeletion; Orphan: orphan; Background: neither. Others’ finalizers stay.',
      source: GC,
    },
    () => {
      expect(finalizersFor('Foreground', ['mine'], {})).toEqual(['mine', 'foregroundDeletion'])
      expect(finalizersFor('Orphan', ['mine'], {})).toEqual(['mine', 'orphan'])
      expect(finalizersFor('Background', ['mine'], {})).toEqual(['mine'])
      expect(finalizersFor('Foreground', ['foregroundDeletion', 'mine'], {})).toEqual(['foregroundDeletion', 'mine'])
    },
  )

  labTest(
    'can be changed by a later request',
    {
      scenario:
        'An object is being deleted in the foreground. It is deleted again with the policy Orphan, with Background, or without a policy.',
      rule: 'Only one of the two finalizers at a time; the newest policy wins; no policy changes nothing.',
      source: GC,
    },
    () => {
      const underWay = ['foregroundDeletion', 'mine']
      expect(finalizersFor('Orphan', underWay, {})).toEqual(['mine', 'orphan'])
      expect(finalizersFor('Background', underWay, {})).toEqual(['mine'])
      expect(finalizersFor(undefined, underWay, {})).toEqual(underWay)
    },
  )

  labTest(
    'has a default that depends on the kind',
    {
      scenario: 'A ReplicationController and a ReplicaSet are deleted without a policy.',
      rule: 'The default is Background. Only ReplicationControllers have Orphan, because they are older than the garbage collector.',
      source: 'kubernetes pkg/registry/core/replicationcontroller/strategy.go (DefaultGarbageCollectionPolicy)',
    },
    () => {
      expect(finalizersFor(undefined, [], { defaultPropagation: 'Orphan' })).toEqual(['orphan'])
      expect(finalizersFor('Background', [], { defaultPropagation: 'Orphan' })).toEqual([])
      expect(finalizersFor(undefined, [], {})).toEqual([])
    },
  )

  labTest(
    'has no effect for kinds that own nothing',
    {
      scenario: 'An Event, and another one with a finalizer, are deleted with the policies Foreground and Orphan.',
      rule: 'The garbage collector ignores Events, so it would never remove its finalizers.',
      source: 'kubernetes pkg/registry/core/event/strategy.go (DefaultGarbageCollectionPolicy: Unsupported)',
    },
    () => {
      const traits = { defaultPropagation: 'Unsupported' } as const
      expect(finalizersFor('Foreground', [], traits)).toEqual([])
      expect(finalizersFor('Orphan', ['mine'], traits)).toEqual(['mine'])
    },
  )
})

describe('a DELETE', () => {
  labTest(
    'removes an object immediately if nothing delays it',
    {
      scenario: 'A ConfigMap; a pod on no node.',
      rule: 'Without a finalizer and a grace period, there is nothing to wait for.',
      source: DELETE,
    },
    () => {
      expect(decideDeletion(stored(), {}, {}, NOW_MS)).toEqual({ action: 'remove' })
      expect(decideDeletion(stored({}, { spec: {} }), {}, pods, NOW_MS)).toEqual({ action: 'remove' })
    },
  )

  labTest(
    'of a running pod sets its deletionTimestamp',
    {
      scenario: 'A running pod with 20 s of grace is deleted at midnight.',
      rule: 'deletionTimestamp is the time when the pod should have stopped. The pod stays until its kubelet has confirmed that.',
      source: DELETE,
    },
    () => {
      expect(decideDeletion(running, {}, pods, NOW_MS + 400)).toEqual({
        action: 'mark',
        object: markedAt(20, '2026-01-01T00:00:20Z'),
      })
      expect(running.metadata).not.toHaveProperty('deletionTimestamp')
    },
  )

  labTest(
    'of an object with a finalizer sets its deletionTimestamp',
    {
      scenario: 'A Deployment at generation 4 is deleted in the foreground.',
      rule: 'The generation increases, so that controllers notice the deletion. The grace period is 0, and the finalizer keeps the object.',
      source: DELETE,
    },
    () => {
      const deployment = stored({ generation: 4 }, { spec: { replicas: 1 } })
      expect(decideDeletion(deployment, { propagationPolicy: 'Foreground' }, {}, NOW_MS)).toEqual({
        action: 'mark',
        object: stored(
          {
            generation: 5,
            deletionTimestamp: '2026-01-01T00:00:00Z',
            deletionGracePeriodSeconds: 0,
            finalizers: ['foregroundDeletion'],
          },
          { spec: { replicas: 1 } },
        ),
      })
    },
  )

  labTest(
    'of a namespace waits for the finalizers in its spec',
    {
      scenario: 'A namespace with "kubernetes" in spec.finalizers; and one that has been emptied.',
      rule: 'These finalizers also keep the object. A namespace has no grace period, so the field is missing.',
      source: 'kubernetes pkg/registry/core/namespace/storage/storage.go (Delete)',
    },
    () => {
      const decision = decideDeletion(stored(), {}, { otherFinalizers: ['kubernetes'] }, NOW_MS)
      expect(decision).toEqual({ action: 'mark', object: stored({ deletionTimestamp: '2026-01-01T00:00:00Z' }) })
      expect(decideDeletion(stored(), {}, { otherFinalizers: [] }, NOW_MS)).toEqual({ action: 'remove' })
    },
  )

  labTest(
    'with a grace period of 0 removes a stopped pod',
    {
      scenario: 'The pod has been marked with 20 s; its kubelet deletes it with gracePeriodSeconds: 0.',
      rule: 'This is how a kubelet reports that the pod has stopped. Without finalizers, it is removed. With a finalizer, it stays, with a grace period of 0.',
      source: 'kubernetes pkg/kubelet/status/status_manager.go (canBeDeleted)',
    },
    () => {
      const marked = markedAt(20, '2026-01-01T00:00:20Z')
      expect(decideDeletion(marked, { gracePeriodSeconds: 0 }, pods, NOW_MS + 3_000)).toEqual({ action: 'remove' })
      const held = markedAt(20, '2026-01-01T00:00:20Z', { finalizers: ['mine'] })
      expect(decideDeletion(held, { gracePeriodSeconds: 0 }, pods, NOW_MS + 3_000)).toEqual({
        action: 'mark',
        object: markedAt(0, '2026-01-01T00:00:03Z', { finalizers: ['mine'] }),
      })
    },
  )

  labTest(
    'can make a deletion faster, but never slower',
    {
      scenario:
        'The first DELETE, at midnight, had 20 s. The second one has 5 s, at once or 10 s later; or 20 s; or 60 s; or nothing, and the spec says 30 s.',
      rule: 'The deletionTimestamp becomes earlier by the difference. If that time is over already, it is now, and the grace period is at most 1. A longer period, or none, changes nothing.',
      source: DELETE,
    },
    () => {
      const marked = markedAt(20, '2026-01-01T00:00:20Z', { generation: 2 })
      const again = (seconds: number, afterMs: number) =>
        decideDeletion(marked, { gracePeriodSeconds: seconds }, pods, NOW_MS + afterMs)
      expect(again(5, 0)).toEqual({
        action: 'mark',
        object: markedAt(5, '2026-01-01T00:00:05Z', { generation: 2 }),
      })
      expect(again(5, 10_000)).toEqual({
        action: 'mark',
        object: markedAt(1, '2026-01-01T00:00:10Z', { generation: 2 }),
      })
      expect(again(20, 1_000)).toEqual({ action: 'wait' })
      expect(again(60, 1_000)).toEqual({ action: 'wait' })
      const patient = markedAt(60, '2026-01-01T00:01:00Z')
      expect(decideDeletion(patient, {}, pods, NOW_MS), 'with 60 s on record and 20 s in the spec').toEqual({
        action: 'wait',
      })
      const foreground = { propagationPolicy: 'Foreground' } as const
      expect(decideDeletion(marked, foreground, pods, NOW_MS), 'with another policy').toEqual({ action: 'wait' })
    },
  )

  labTest(
    'again, with another policy, changes only the finalizer',
    {
      scenario:
        'An object is being deleted in the foreground since midnight. An hour later, it is deleted again with the policy Orphan.',
      rule: 'The deletionTimestamp stays.',
      source: GC,
    },
    () => {
      const metadata = { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 0 }
      const underWay = stored({ ...metadata, finalizers: ['foregroundDeletion'] })
      expect(decideDeletion(underWay, { propagationPolicy: 'Orphan' }, {}, NOW_MS + 3_600_000)).toEqual({
        action: 'mark',
        object: stored({ ...metadata, finalizers: ['orphan'] }),
      })
    },
  )
})

describe('an update of a deleted object', () => {
  labTest(
    'that removes the last finalizer removes the object',
    {
      scenario: 'Objects that are deleted or not, with and without finalizers of either sort, with and without grace.',
      rule: 'It is removed if it has a deletionTimestamp, no finalizers of either sort, and a grace period of 0.',
      source: 'apiserver pkg/registry/generic/registry/store.go (deleteWithoutFinalizers)',
    },
    () => {
      const deleted = { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 0 }
      const isReady = (metadata: object, others: string[] = []) => isReadyToBeRemoved(stored({ ...metadata }), others)
      expect({
        deleted: isReady(deleted),
        'deleted, of grace nothing said': isReady({ deletionTimestamp: '2026-01-01T00:00:00Z' }),
        'not deleted': isReady({}),
        'deleted, with a finalizer': isReady({ ...deleted, finalizers: ['mine'] }),
        'deleted, with one of the other sort': isReady(deleted, ['kubernetes']),
        'deleted, with one of each sort': isReady({ ...deleted, finalizers: ['mine'] }, ['kubernetes']),
        'deleted, with 30 s of grace': isReady({ ...deleted, deletionGracePeriodSeconds: 30 }),
      }).toEqual({
        deleted: true,
        'deleted, of grace nothing said': true,
        'not deleted': false,
        'deleted, with a finalizer': false,
        'deleted, with one of the other sort': false,
        'deleted, with one of each sort': false,
        'deleted, with 30 s of grace': false,
      })
    },
  )
})
