/** Step 4.8: owners and their dependents, and the deletion of namespaces. */
import { describe, expect } from 'vitest'
import type { GarbageItem, GarbageWorld } from '#controllers/garbage/collect.ts'
import * as collectModule from '#controllers/garbage/collect.ts'
import { remainingStatus } from '#controllers/given/namespaces/status.ts'
import * as reconcileModule from '#controllers/namespaces/reconcile.ts'
import type { Namespace, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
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
/** Writes may be sent one by one, or together. */
const writesOf = (actions: readonly Action[]) =>
  actions.flatMap((action): readonly Action[] => (action.do === 'together' ? action.writes : [action]))
/** "delete x", "patch x", "update status". A patch of the status counts as its update. */
const words = (actions: readonly Action[]) =>
  writesOf(actions).map((write) => {
    if (write.do === 'update') return `update ${write.subresource}`
    if (write.do === 'patch' && write.subresource === 'status') return 'update status'
    return 'name' in write ? `${write.do} ${write.name}` : write.do
  })

/** The update that has the same effect on the status of the namespace as this write. */
function asUpdate(write: Action, { metadata, status }: Stored<Namespace>): object {
  if (write.do !== 'patch') return write
  const patched = Array.isArray(write.patch)
    ? write.patch.find(({ path }) => path === '/status')?.value
    : { ...status, ...(write.patch as Namespace).status }
  return { resource: write.resource, object: { metadata: { ...metadata, name: write.name }, status: patched } }
}

describe('an object that is not being deleted', () => {
  labTest(
    'stays if it has no owners, or if all of them exist',
    {
      scenario: 'An object has no owner references. Another one has two owners, and both exist.',
      rule: 'Only an object that has lost all of its owners is deleted.',
      source: 'kubernetes garbagecollector.go: attemptToDeleteItem',
    },
    () => {
      noteInput('no owners')
      expect(collect(world({}))).toEqual([])
      noteInput('two owners that are present')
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
    () => {
      expect(collect(world({ owners: owned(['a', 'absent']), dependents: [item('y')] }))).toEqual([
        {
          do: 'delete',
          resource: 'configMaps',
          namespace: 'default',
          name: 'x',
          options: { propagationPolicy: 'Background', preconditions: { uid: 'uid-x' } },
        },
      ])
      noteInput('two owners that are absent')
      expect(words(collect(world({ owners: owned(['a', 'absent'], ['b', 'absent']) })))).toEqual(['delete x'])
    },
  )

  labTest(
    'is deleted with the policy that its own finalizer asks for',
    {
      scenario:
        'The only owner of an object is absent. The object has a dependent, and a user has given it a finalizer.',
      rule: 'The finalizer orphan asks for Orphan, and foregroundDeletion for Foreground. With Background, the dependents that the user has protected would be deleted.',
      source: 'kubernetes garbagecollector.go: attemptToDeleteItem',
    },
    () => {
      const policyWith = (finalizer: string, state: 'absent' | 'waiting') => {
        noteInput({ finalizer, owner: state })
        const marked = item('x', { finalizers: ['example.com/backup', finalizer] })
        const [action] = collect(world({ item: marked, owners: owned(['a', state]), dependents: [item('y')] }))
        return action?.do === 'delete' ? action.options?.propagationPolicy : 'no deletion'
      }
      expect(policyWith('orphan', 'absent')).toBe('Orphan')
      expect(policyWith('foregroundDeletion', 'absent')).toBe('Foreground')
      expect(policyWith('example.com/other', 'absent')).toBe('Background')
      noteRule('An owner that is waiting must outlive everything below it, whatever finalizer the object has.')
      expect(policyWith('orphan', 'waiting')).toBe('Foreground')
    },
  )

  labTest(
    'stays if one of its owners exists, and loses the references to the others',
    {
      scenario: 'Owner a is absent, b is waiting for its dependents, and c is present.',
      rule: 'One patch (forgetOwners) removes the references to all owners that are not present.',
      source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
    },
    () => {
      const forgotten = (owners: GarbageWorld['owners']) => {
        const actions = collect(world({ owners }))
        expect(actions).toMatchObject([{ do: 'patch', name: 'x', patch: { metadata: { uid: 'uid-x' } } }])
        return (actions[0] as { patch: { metadata: { ownerReferences: object[] } } }).patch.metadata.ownerReferences
      }
      expectSameItems(forgotten(owned(['a', 'absent'], ['b', 'waiting'], ['c', 'present'])), [
        { $patch: 'delete', uid: 'uid-a' },
        { $patch: 'delete', uid: 'uid-b' },
      ])
      noteInput('owner c is present, and b is waiting')
      expect(forgotten(owned(['c', 'present'], ['b', 'waiting']))).toEqual([{ $patch: 'delete', uid: 'uid-b' }])
    },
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
      noteInput('the owner is waiting, and the object has a dependent')
      expect(policy(world({ owners: owned(['a', 'waiting']), dependents: [item('pod')] }))).toMatchObject({
        options: { propagationPolicy: 'Foreground' },
      })
      noteRule('An object without dependents has nothing to wait for, so the Background is enough.')
      noteInput('the owner is waiting, and the object has no dependents')
      expect(policy(world({ owners: owned(['a', 'waiting']) }))).toMatchObject({
        options: { propagationPolicy: 'Background' },
      })
      noteRule('One owner that is waiting is enough for the Foreground.')
      noteInput('one owner is absent, and one is waiting; the object has a dependent')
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
      const blocking = item('y', { ownerReferences: [reference('other'), reference('x', true)] })
      const free = item('z', { ownerReferences: [reference('x'), reference('other', true)] })
      noteInput('the second of two dependents blocks, with its second owner reference')
      expect(awaitDependents(world({ item: owner, dependents: [free, blocking] }))).toEqual([])
      const removal = [
        { do: 'patch', name: 'x', patch: { metadata: { resourceVersion: '1', finalizers: ['example.com/mine'] } } },
      ]
      noteInput('no dependents')
      expect(awaitDependents(world({ item: owner }))).toMatchObject(removal)
      const unsaid = item('z', { ownerReferences: [{ ...reference('x'), blockOwnerDeletion: undefined }] })
      noteInput('one dependent, whose reference has no blockOwnerDeletion')
      expect(awaitDependents(world({ item: owner, dependents: [unsaid] }))).toMatchObject(removal)
      noteRule("A dependent blocks an owner only if the reference with this owner's uid has blockOwnerDeletion: true.")
      noteInput('one dependent, with blockOwnerDeletion: false for this owner, and true for another one')
      expect(awaitDependents(world({ item: owner, dependents: [free] }))).toMatchObject(removal)
      const leaving = item('y', { deletionTimestamp: ago(1), ownerReferences: [reference('x', true)] })
      noteRule('The owner waits until the dependents are gone. One that is being deleted is still there.')
      noteInput('one dependent that blocks, and is being deleted')
      expect(awaitDependents(world({ item: owner, dependents: [leaving] }))).toEqual([])
    },
  )
})

describe('an owner whose dependents must stay', () => {
  labTest(
    'is deleted, and no dependent with it',
    {
      scenario: 'An owner has two dependents. One of them has another owner, too.',
      rule: 'After the last action, the owner is gone. Wherever the controller is killed, no dependent is left with a reference to an owner that is gone.',
      source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
    },
    () => {
      const owner = item('x', { deletionTimestamp: ago(1), finalizers: ['orphan'] })
      const dependents = [
        item('y', { ownerReferences: [reference('x')] }),
        item('z', { ownerReferences: [reference('x'), reference('w')] }),
      ]
      const actions = orphanDependents(world({ item: owner, dependents }))
      expect(actions.at(-1), 'the last action').toMatchObject({
        do: 'patch',
        name: 'x',
        patch: { metadata: { finalizers: null } },
      })
      noteRule('Each dependent loses the reference to this owner, and no other one (forgetOwners).')
      expectSameItems(words(actions), ['patch x', 'patch y', 'patch z'])
      for (const name of ['y', 'z']) {
        const patch = { metadata: { uid: `uid-${name}`, ownerReferences: [{ $patch: 'delete', uid: 'uid-x' }] } }
        expect(writesOf(actions).find((write) => 'name' in write && write.name === name)).toMatchObject({ patch })
      }
    },
  )

  labTest(
    'is recognised by its finalizer',
    {
      scenario:
        'Four objects are being deleted. Their finalizers are orphan, foregroundDeletion, another one, and none.',
      rule: 'Without dependents, the first two lose their finalizer at once. The others do not need the garbage collector.',
      source: 'kubernetes garbagecollector.go',
    },
    () => {
      const rows: [string[], string[]][] = [
        [['orphan'], ['patch x']],
        [['foregroundDeletion'], ['patch x']],
        [['example.com/mine'], []],
        [[], []],
      ]
      for (const [finalizers, writes] of rows) {
        noteInput({ finalizers, dependents: [] })
        const leaving = item('x', { deletionTimestamp: ago(1), finalizers })
        expect(words(reconcileGarbage(world({ item: leaving, owners: owned(['a', 'absent']) })).actions)).toEqual(
          writes,
        )
      }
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
    () => {
      expect(look(namespace({}), item('p', {}, 'pods'))).toEqual({ actions: [] })
      noteInput('an empty namespace without a deletionTimestamp')
      expect(look(namespace({}))).toEqual({ actions: [] })
    },
  )

  labTest(
    'is emptied: each object is deleted once',
    {
      scenario: 'A namespace is being deleted. It contains the pods p, q and r; q is being deleted already.',
      rule: 'All contents that are not being deleted yet are deleted, and the status is written.',
      source: 'kubernetes pkg/controller/namespace/deletion/namespaced_resources_deleter.go',
    },
    () => {
      const contents = [item('p', {}, 'pods'), item('q', leaving, 'pods'), item('r', {}, 'pods')]
      const { actions, requeueAfterMs } = look(namespace(leaving), ...contents)
      expectSameItems(words(actions), ['delete p', 'delete r', 'update status'])
      noteRule('Each deletion is made by `deletion`, with Background.')
      for (const write of writesOf(actions).filter((write) => write.do === 'delete')) {
        const options = { propagationPolicy: 'Background', preconditions: { uid: `uid-${write.name}` } }
        expect(write).toMatchObject({ resource: 'pods', options })
      }
      noteRule('The namespace gets the remainingStatus of all contents, also those that are being deleted.')
      const status = remainingStatus(namespace(leaving), contents, NOW_MS)
      const statusWrite = writesOf(actions).find((write) => write.do !== 'delete')!
      expect(asUpdate(statusWrite, namespace(leaving))).toMatchObject({
        resource: 'namespaces',
        object: { metadata: namespace(leaving).metadata, status },
      })
      noteRule('While something remains, look again after LOOK_AGAIN_MS.')
      expect(requeueAfterMs).toBe(1_000)
      noteRule('When the pods are gone, the contents are the other objects. They are deleted in the same way.')
      noteInput('one ConfigMap, c')
      expectSameItems(words(look(namespace(leaving), item('c')).actions), ['delete c', 'update status'])
    },
  )

  labTest(
    'that only waits writes nothing',
    {
      scenario: 'The only object left is being deleted, and the status says so already.',
      rule: 'An object that is being deleted still exists, so the namespace keeps its finalizer until the object is gone.',
      source: 'kubernetes namespaced_resources_deleter.go',
    },
    () => {
      const left = item('q', leaving, 'pods')
      const informedOf = (...contents: GarbageItem[]) => ({
        ...namespace(leaving),
        status: remainingStatus(namespace(leaving), contents, NOW_MS),
      })
      const { actions, requeueAfterMs } = look(informedOf(left), left)
      expect(words(actions).filter((write) => write === 'update finalize')).toEqual([])
      noteRule('No object is deleted twice, and the status is written only if it differs from remainingStatus.')
      expect(words(actions)).toEqual([])
      noteRule('While something remains, look again after LOOK_AGAIN_MS, even if there is nothing to write.')
      expect(requeueAfterMs).toBe(1_000)
      noteRule('The status changes whenever something else remains than it says.')
      noteInput('the status says that two pods remain; there is one, which is being deleted')
      expect(words(look(informedOf(left, item('r', leaving, 'pods')), left).actions)).toEqual(['update status'])
    },
  )

  labTest(
    'that is empty loses its finalizer',
    {
      scenario:
        'Nothing is left in the namespace. Its spec has the finalizer kubernetes and another one. In the second case, it has none.',
      rule: 'Only the finalizer kubernetes is removed, with an update of the whole namespace through the subresource finalize.',
      source: 'kubernetes pkg/controller/namespace/deletion/namespaced_resources_deleter.go',
    },
    () => {
      expect(look(namespace(leaving, ['kubernetes', 'example.com/mine'])).actions).toMatchObject([
        {
          do: 'update',
          resource: 'namespaces',
          subresource: 'finalize',
          object: { metadata: namespace(leaving).metadata, spec: { finalizers: ['example.com/mine'] } },
        },
      ])
      noteRule('If kubernetes is not among the finalizers any more, there is nothing to do.')
      noteInput('no finalizers')
      expect(look(namespace(leaving, [])).actions).toEqual([])
      noteInput('only the finalizer example.com/mine')
      expect(look(namespace(leaving, ['example.com/mine'])).actions).toEqual([])
      noteInput('a spec without the field finalizers')
      expect(look({ ...namespace(leaving), spec: {} }).actions).toEqual([])
    },
  )
})
