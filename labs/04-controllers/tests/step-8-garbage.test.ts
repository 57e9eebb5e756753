/** Step 4.8: owners and their dependents, and the deletion of namespaces. */
import { describe, expect } from 'vitest'
import type { GarbageItem, GarbageWorld } from '#controllers/garbage/collect.ts'
import * as collectModule from '#controllers/garbage/collect.ts'
import * as reconcileModule from '#controllers/namespaces/reconcile.ts'
import type { Namespace, Stored } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { ago, NOW_MS, stored } from './support/objects.ts'

const { awaitDependents, collect, orphanDependents, reconcileGarbage } = withFrozenInputs(collectModule)
const { reconcileNamespace } = withFrozenInputs(reconcileModule)

const item = (name: string, metadata: object = {}, resource: GarbageItem['resource'] = 'configMaps'): GarbageItem => ({
  resource,
  metadata: stored('ConfigMap', name, {}, metadata).metadata,
})
const reference = (name: string, blockOwnerDeletion = false) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  name,
  uid: `uid-${name}`,
  blockOwnerDeletion,
})
const owned = (...owners: [string, 'present' | 'absent' | 'waiting'][]): GarbageWorld['owners'] =>
  owners.map(([name, state]) => ({ reference: reference(name), state }))
const world = (more: Partial<GarbageWorld>): GarbageWorld => ({ item: item('x'), owners: [], dependents: [], ...more })
const waiting = { deletionTimestamp: ago(1), finalizers: ['foregroundDeletion'] }

describe('an object that is not being deleted', () => {
  labTest(
    'stays if it has no owners, or if all of them exist',
    {
      scenario: 'An object has no owner references. Another one has two owners, and both exist.',
      rule: 'Only an object that has lost all of its owners is deleted.',
      source: 'kubernetes garbagecollector.go: attemptToDeleteItem',
    },
    () => {
      expect(collect(world({}))).toEqual([])
      expect(collect(world({ owners: owned(['a', 'present'], ['b', 'present']) }))).toEqual([])
    },
  )

  labTest(
    'is deleted if all its owners are gone',
    {
      scenario: 'The only owner of an object is absent. The object has a dependent itself.',
      rule: 'It is deleted in the Background, with its uid as a precondition. So another object with the same name is safe.',
      source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
    },
    () =>
      expect(collect(world({ owners: owned(['a', 'absent']), dependents: [item('y')] }))).toEqual([
        {
          do: 'delete',
          resource: 'configMaps',
          namespace: 'default',
          name: 'x',
          options: { propagationPolicy: 'Background', preconditions: { uid: 'uid-x' } },
        },
      ]),
  )

  labTest(
    'stays if one of its owners exists, and loses the references to the others',
    {
      scenario: 'Owner a is absent, b is waiting for its dependents, and c is present.',
      rule: 'One patch removes the references to a and b. It contains the uid of the object.',
      source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
    },
    () =>
      expect(collect(world({ owners: owned(['a', 'absent'], ['b', 'waiting'], ['c', 'present']) }))).toMatchObject([
        {
          do: 'patch',
          name: 'x',
          patch: {
            metadata: {
              uid: 'uid-x',
              ownerReferences: [
                { $patch: 'delete', uid: 'uid-a' },
                { $patch: 'delete', uid: 'uid-b' },
              ],
            },
          },
        },
      ]),
  )

  labTest(
    'is deleted in the Foreground if an owner is waiting and it has dependents itself',
    {
      scenario:
        'A Deployment is waiting for its ReplicaSet, which has pods. And a ReplicaSet is waiting for a pod, which has no dependents.',
      rule: 'With Foreground, an owner is deleted last: after its dependents, and after theirs.',
      source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
    },
    () => {
      const policy = (of: GarbageWorld) => collect(of)[0]
      expect(policy(world({ owners: owned(['a', 'waiting']), dependents: [item('pod')] }))).toMatchObject({
        options: { propagationPolicy: 'Foreground' },
      })
      expect(policy(world({ owners: owned(['a', 'waiting']) }))).toMatchObject({
        options: { propagationPolicy: 'Background' },
      })
      const one = world({ owners: owned(['a', 'absent'], ['b', 'waiting']), dependents: [item('pod')] })
      expect(policy(one), 'one of two owners waits').toMatchObject({ options: { propagationPolicy: 'Foreground' } })
    },
  )
})

describe('an owner that is deleted in the Foreground', () => {
  labTest(
    'waits for the dependents that block its deletion',
    {
      scenario:
        'An owner has two finalizers. One of its dependents blocks its deletion, another one does not. Later there are no dependents.',
      rule: 'The owner waits only for references with blockOwnerDeletion. Then its finalizer foregroundDeletion is removed, and no other one.',
      source: 'kubernetes garbagecollector.go: processDeletingDependentsItem',
    },
    () => {
      const owner = item('x', { ...waiting, finalizers: ['example.com/mine', 'foregroundDeletion'] })
      const blocking = item('y', { ownerReferences: [reference('x', true)] })
      const free = item('z', { ownerReferences: [reference('x'), reference('other', true)] })
      expect(awaitDependents(world({ item: owner, dependents: [blocking, free] }))).toEqual([])
      const removal = [
        { do: 'patch', name: 'x', patch: { metadata: { resourceVersion: '1', finalizers: ['example.com/mine'] } } },
      ]
      expect(awaitDependents(world({ item: owner, dependents: [free] }))).toMatchObject(removal)
      expect(awaitDependents(world({ item: owner }))).toMatchObject(removal)
    },
  )
})

describe('an owner whose dependents must stay', () => {
  labTest(
    'is deleted after their references to it are removed',
    {
      scenario: 'An owner has two dependents. One of them has another owner, too.',
      rule: 'First the references are removed, then the finalizer. In the other order, the dependents could be deleted.',
      source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
    },
    () => {
      const owner = item('x', { deletionTimestamp: ago(1), finalizers: ['orphan'] })
      const dependents = [
        item('y', { ownerReferences: [reference('x')] }),
        item('z', { ownerReferences: [reference('x'), reference('w')] }),
      ]
      const actions = orphanDependents(world({ item: owner, dependents }))
      expect(actions).toMatchObject([
        {
          do: 'patch',
          name: 'y',
          patch: { metadata: { uid: 'uid-y', ownerReferences: [{ $patch: 'delete', uid: 'uid-x' }] } },
        },
        {
          do: 'patch',
          name: 'z',
          patch: { metadata: { uid: 'uid-z', ownerReferences: [{ $patch: 'delete', uid: 'uid-x' }] } },
        },
        { do: 'patch', name: 'x', patch: { metadata: { finalizers: null } } },
      ])
    },
  )

  labTest(
    'is recognised by its finalizer',
    {
      scenario:
        'Four objects are being deleted. Their finalizers are orphan, foregroundDeletion, another one, and none.',
      rule: 'Only the first two need the garbage collector. The others are being deleted already.',
      source: 'kubernetes garbagecollector.go',
    },
    () => {
      const leavingWith = (...finalizers: string[]) =>
        reconcileGarbage(
          world({ item: item('x', { deletionTimestamp: ago(1), finalizers }), owners: owned(['a', 'absent']) }),
        ).actions.length
      expect([
        leavingWith('orphan'),
        leavingWith('foregroundDeletion'),
        leavingWith('example.com/mine'),
        leavingWith(),
      ]).toEqual([1, 1, 0, 0])
    },
  )
})

describe('a namespace', () => {
  const namespace = (metadata: object, finalizers = ['kubernetes']) =>
    stored(
      'Namespace',
      'shop',
      { spec: { finalizers }, status: { phase: 'Terminating' } },
      metadata,
    ) as Stored<Namespace>
  const leaving = { deletionTimestamp: ago(1) }
  const look = (of: Stored<Namespace>, ...contents: GarbageItem[]) =>
    reconcileNamespace({ namespace: of, contents, nowMs: NOW_MS })

  labTest(
    'that is not being deleted is left alone',
    {
      scenario: 'A namespace has a pod and no deletionTimestamp.',
      rule: 'Nothing happens before the namespace has a deletionTimestamp.',
      source: 'kubernetes namespaced_resources_deleter.go: Delete',
    },
    () => expect(look(namespace({}), item('p', {}, 'pods'))).toEqual({ actions: [] }),
  )

  labTest(
    'is emptied: each object is deleted once',
    {
      scenario:
        'A namespace is being deleted. It contains a pod, a pod that is being deleted already, and a ConfigMap.',
      rule: 'The first pod and the ConfigMap are deleted. The status says what is left, and the namespace is reconciled again later.',
      source: 'kubernetes pkg/controller/namespace/deletion/namespaced_resources_deleter.go',
    },
    () => {
      const decision = look(namespace(leaving), item('p', {}, 'pods'), item('q', leaving, 'pods'), item('c'))
      expect(decision.requeueAfterMs).toBeGreaterThan(0)
      const [pod, config, status, ...more] = decision.actions
      expect([pod, config]).toMatchObject([
        { do: 'delete', resource: 'pods', name: 'p', options: { preconditions: { uid: 'uid-p' } } },
        { do: 'delete', resource: 'configMaps', name: 'c' },
      ])
      expect(status).toMatchObject({
        do: 'update',
        subresource: 'status',
        object: { status: { phase: 'Terminating' } },
      })
      expect(more).toEqual([])
      expect(JSON.stringify(status)).toContain('configmaps. has 1 resource instances, pods. has 2 resource instances')
    },
  )

  labTest(
    'that only waits writes nothing',
    {
      scenario: 'The only object left is being deleted, and the status says so already.',
      rule: 'There is nothing to write, but the namespace must be reconciled again.',
      source: 'kubernetes namespaced_resources_deleter.go',
    },
    () => {
      const left = item('q', leaving, 'pods')
      const [status] = look(namespace(leaving), left).actions
      const informed = status?.do === 'update' ? (status.object as Stored<Namespace>) : namespace(leaving)
      const again = look(informed, left)
      expect(again.actions).toEqual([])
      expect(again.requeueAfterMs).toBeGreaterThan(0)
    },
  )

  labTest(
    'that is empty loses its finalizer',
    {
      scenario:
        'Nothing is left in the namespace. Its spec has the finalizer kubernetes and another one. In the second case, it has none.',
      rule: 'Only the finalizer kubernetes is removed, with the subresource finalize.',
      source: 'kubernetes pkg/controller/namespace/deletion/namespaced_resources_deleter.go',
    },
    () => {
      expect(look(namespace(leaving, ['kubernetes', 'example.com/mine'])).actions).toMatchObject([
        {
          do: 'update',
          resource: 'namespaces',
          subresource: 'finalize',
          object: { spec: { finalizers: ['example.com/mine'] } },
        },
      ])
      expect(look(namespace(leaving, [])).actions).toEqual([])
    },
  )
})
