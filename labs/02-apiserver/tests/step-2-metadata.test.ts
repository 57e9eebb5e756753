/** Step 2.2: the metadata that belongs to the server. */
import { describe, expect } from 'vitest'
import * as metadataModule from '#apiserver/metadata.ts'
import type { ApiObject, ObjectMeta } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRefusal, expectRows, kinds, NOW, stored } from './fixtures.ts'

const { countsAsChange, generatedName, newMetadata, updatedMetadata } = withFrozenInputs(metadataModule)

const CREATE = 'apiserver pkg/registry/rest/create.go'
const UPDATE = 'apiserver pkg/registry/rest/update.go'
const facts = { now: NOW, uid: 'uid-new', suffix: 'x7k2p' }
const OTHER_NAMESPACE = {
  code: 400,
  reason: 'BadRequest',
  message: 'the namespace of the provided object does not match the namespace sent on the request',
}

const createPod = (sent: ObjectMeta) => newMetadata(sent, kinds.pod, 'shop', facts)
/** The stored pod is default/web, with the uid "uid-1" and the version "7". */
const updatePod = (metadata: ObjectMeta) => updatedMetadata({ metadata }, stored(), kinds.pod)
/** All that a user may set, besides the name. */
const usersPart = {
  labels: { app: 'web' },
  annotations: { note: 'x' },
  finalizers: ['example.com/a'],
  ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'uid-owner' }],
}

describe('a new object', () => {
  labTest(
    'gets a uid, a creation time and the namespace of the path',
    {
      scenario: 'A pod with nothing but a name and a label is created in the namespace shop.',
      rule: 'The server writes uid, creationTimestamp and namespace; the name and the labels are the user’s.',
      source: CREATE,
    },
    () => {
      expect(newMetadata({ name: 'web', labels: { app: 'web' } }, kinds.pod, 'shop', facts)).toEqual({
        name: 'web',
        namespace: 'shop',
        labels: { app: 'web' },
        uid: 'uid-new',
        creationTimestamp: NOW,
      })
      noteRule('Everything that the server does not set is as sent.')
      expect(createPod({ name: 'web', ...usersPart })).toMatchObject(usersPart)
    },
  )

  labTest(
    'cannot set the server’s fields',
    {
      scenario: 'A copy of another object is created, with its uid, times, generation and managed fields still in it.',
      rule: 'The server sets these fields, and ignores the values of the user.',
      source: CREATE,
    },
    () => {
      const sent = {
        name: 'web',
        uid: 'uid-of-another',
        creationTimestamp: '1999-01-01T00:00:00Z',
        deletionTimestamp: '2000-01-01T00:00:00Z',
        deletionGracePeriodSeconds: 5,
        generation: 9,
        selfLink: '/x',
        managedFields: [],
      }
      expect(newMetadata(sent, kinds.deployment, 'shop', facts)).toEqual({
        name: 'web',
        namespace: 'shop',
        uid: 'uid-new',
        creationTimestamp: NOW,
        generation: 1,
      })
      noteRule('If the kind has no generations, the field is missing, whatever was sent.')
      expect(newMetadata(sent, kinds.pod, 'shop', facts).generation, 'generation').toBeUndefined()
    },
  )

  labTest(
    'of a cluster-scoped kind has no namespace',
    {
      scenario: 'A node is created; and one whose creator gave it a namespace.',
      rule: 'Cluster-scoped objects are in no namespace. If one is sent, it is dropped.',
      source: CREATE,
    },
    () => {
      expect(newMetadata({ name: 'node-1' }, kinds.node, '', facts).namespace, 'namespace').toBeUndefined()
      noteInput({ name: 'node-1', namespace: 'shop' })
      const { namespace } = newMetadata({ name: 'node-1', namespace: 'shop' }, kinds.node, '', facts)
      expect(namespace, 'namespace').toBeUndefined()
    },
  )

  labTest(
    'must have the namespace of the path, or none',
    {
      scenario: 'A pod that says namespace: office is sent to …/namespaces/shop/pods; another says shop.',
      rule: 'The path and the object must have the same namespace. Otherwise, the object would be created in an unexpected place.',
      source: CREATE,
    },
    () => {
      expectRefusal({ name: 'web', namespace: 'office' }, createPod, OTHER_NAMESPACE)
      expectRows((sent: ObjectMeta) => createPod(sent).namespace, [[{ name: 'web', namespace: 'shop' }, 'shop']])
    },
  )

  labTest(
    'must not have a resourceVersion',
    {
      scenario: 'An exported object is created, with its old resourceVersion still in it.',
      rule: 'A creation with a resourceVersion is refused: the user probably means an existing object.',
      source: 'apiserver pkg/storage/etcd3/store.go (Create)',
    },
    () => {
      expectRefusal({ name: 'web', resourceVersion: '12' }, createPod, {
        code: 500,
        message: expect.stringContaining('resourceVersion should not be set on objects to be created'),
      })
      noteRule('The resourceVersions "" and "0" are accepted, and are missing in the result.')
      expectRows(
        (sent: ObjectMeta) => createPod(sent).resourceVersion,
        [
          [{ name: 'web', resourceVersion: '0' }, undefined],
          [{ name: 'web', resourceVersion: '' }, undefined],
        ],
      )
    },
  )

  labTest(
    'may have a generated name',
    {
      scenario: 'A ReplicaSet creates a pod with generateName: web-, once without and once with a name of its own.',
      rule: 'The generated name is the prefix and the suffix; a name that is given wins.',
      source: 'apiserver pkg/storage/names/generate.go',
    },
    () => {
      expect(newMetadata({ generateName: 'web-' }, kinds.pod, 'shop', facts)).toMatchObject({
        name: 'web-x7k2p',
        generateName: 'web-',
      })
      expect(newMetadata({ name: 'mine', generateName: 'web-' }, kinds.pod, 'shop', facts).name).toBe('mine')
      noteRule('Without a generateName, no name is made. Validation refuses such an object later.')
      expectRows((sent: ObjectMeta) => createPod(sent).name || undefined, [[{ labels: { app: 'web' } }, undefined]])
    },
  )

  labTest(
    'never gets a generated name that is too long',
    {
      scenario: 'A prefix of 70 characters.',
      rule: 'Names must fit into a DNS label of 63 characters, and the suffix is what makes them different: the prefix is cut.',
      source: 'apiserver pkg/storage/names/generate.go',
    },
    () => {
      expect(generatedName('a'.repeat(70), 'x7k2p')).toBe(`${'a'.repeat(58)}x7k2p`)
      expect(generatedName('web-', 'x7k2p')).toBe('web-x7k2p')
      expect(generatedName('a'.repeat(59), 'x7k2p'), 'for a prefix of 59 characters').toBe(`${'a'.repeat(58)}x7k2p`)
    },
  )
})

describe('an update', () => {
  labTest(
    'changes labels, and keeps the server’s fields',
    {
      scenario:
        'A pod that is being deleted is replaced; the new form has other labels, and none of the server’s fields.',
      rule: 'uid, times and version come from the stored object; labels, annotations and finalizers from the new one.',
      source: UPDATE,
    },
    () => {
      const old = stored({
        labels: { app: 'old' },
        finalizers: ['x'],
        generateName: 'we',
        deletionTimestamp: '2026-01-01T00:00:30Z',
        deletionGracePeriodSeconds: 30,
        managedFields: [{ manager: 'ann' }],
      })
      expect(updatedMetadata({ metadata: { generateName: 'we', labels: { app: 'new' } } }, old, kinds.pod)).toEqual({
        labels: { app: 'new' },
        name: 'web',
        namespace: 'default',
        uid: 'uid-1',
        resourceVersion: '7',
        generateName: 'we',
        creationTimestamp: '2025-12-31T00:00:00Z',
        deletionTimestamp: '2026-01-01T00:00:30Z',
        deletionGracePeriodSeconds: 30,
        managedFields: [{ manager: 'ann' }],
      })
      expect(updatePod(usersPart)).toMatchObject(usersPart)
      noteRule('The server’s fields come from the stored object, also if others are sent, and also if they are 0.')
      const stopped = stored({
        deletionTimestamp: NOW,
        deletionGracePeriodSeconds: 0,
        managedFields: [{ manager: 'ann' }],
      })
      const metadata = {
        deletionTimestamp: '2030-01-01T00:00:00Z',
        deletionGracePeriodSeconds: 9,
        managedFields: [{ manager: 'bob' }],
      }
      noteInput(metadata)
      expect(updatedMetadata({ metadata }, stopped, kinds.pod)).toEqual(stopped.metadata)
    },
  )

  labTest(
    'removes the last label if none is sent',
    {
      scenario: 'The stored pod has one label, one annotation and one finalizer. An update sends none of them.',
      rule: 'An update replaces what users may set. What is not sent is removed; otherwise nobody could remove the last label.',
      source: UPDATE,
    },
    () => {
      const old = stored({ labels: { app: 'web' }, annotations: { a: 'b' }, finalizers: ['x'] })
      const metadata = updatedMetadata({ metadata: { name: 'web' } }, old, kinds.pod)
      expect(metadata).toEqual(stored().metadata)
      noteRule('generateName belongs to the user, too.')
      const renamed = updatedMetadata({ metadata: { generateName: 'b-' } }, stored({ generateName: 'a-' }), kinds.pod)
      expect(renamed.generateName, 'generateName').toBe('b-')
    },
  )

  labTest(
    'counts a change of the status in a custom kind without /status',
    {
      scenario:
        'An operator changes only the status of an object of generation 1. The kind has no subresource /status.',
      rule: 'Without that subresource (statusRaisesGeneration), the status is a field like any other.',
      source: 'apiextensions-apiserver pkg/registry/customresource/strategy.go (PrepareForUpdate)',
    },
    () => {
      const kind = { ...kinds.pod, hasGeneration: true, statusRaisesGeneration: true }
      const old = stored({ generation: 1 }, { status: { seen: 1 } })
      const generationAfter = (status: object) => updatedMetadata({ ...old, status }, old, kind).generation
      expectRows(generationAfter, [
        [{ seen: 2 }, 2],
        [{ seen: 1 }, 1],
      ])
    },
  )

  labTest(
    'cannot start a deletion or change the creation time',
    {
      scenario:
        'A PUT with another creationTimestamp; one that carries a deletionTimestamp, of a pod that nobody has deleted.',
      rule: 'Only DELETE starts a deletion. A field that the stored object does not have stays missing.',
      source: UPDATE,
    },
    () => {
      const kept = stored().metadata
      expectRows(updatePod, [
        [{ deletionTimestamp: NOW, deletionGracePeriodSeconds: 0 }, kept],
        [{ managedFields: [{ manager: 'bob' }] }, kept],
      ])
      noteRule('The creationTimestamp is that of the stored object.')
      expectRows(updatePod, [[{ creationTimestamp: NOW }, kept]])
    },
  )

  labTest(
    'with another resourceVersion is refused',
    {
      scenario: 'The stored pod is at version 7. An update names this version, another one, or none.',
      rule: 'If the update has a resourceVersion, it must be the current one; otherwise another change would be lost. Without one, the object is overwritten.',
      source: 'apiserver pkg/registry/generic/registry/store.go (Update)',
    },
    () => {
      const modified = {
        code: 409,
        reason: 'Conflict',
        message:
          'Operation cannot be fulfilled on pods "web": the object has been modified; please apply your changes to the latest version and try again',
      }
      expectRefusal({ resourceVersion: '6' }, updatePod, modified)
      noteRule('Two resourceVersions are the same only if they are equal as strings.')
      for (const resourceVersion of ['10', '07']) expectRefusal({ resourceVersion }, updatePod, modified)
      noteRule('An update with the current resourceVersion, or with none, is accepted. "0" counts as none.')
      const kept = stored().metadata
      expectRows(updatePod, [
        [kept, kept],
        [{ resourceVersion: '0' }, kept],
      ])
      noteInput('a draft without metadata')
      expect(updatedMetadata({}, stored(), kinds.pod)).toEqual(kept)
    },
  )

  labTest(
    'of some kinds must have a resourceVersion',
    {
      scenario: 'Two candidates want to be the leader. One of them overwrites the Lease without a resourceVersion.',
      rule: 'A kind may forbid updates without a resourceVersion. If a Lease could be overwritten in this way, there could be two leaders.',
      source: 'kubernetes pkg/registry/coordination/lease/strategy.go (AllowUnconditionalUpdate)',
    },
    () => {
      const updateLease = (metadata: ObjectMeta) => updatedMetadata({ metadata }, stored(), kinds.lease)
      expectRefusal({ name: 'web' }, updateLease, {
        code: 422,
        // Kubernetes begins with "leases". The kind, "Lease", is fine, too, and so is 0x0 for 0.
        message: expect.stringMatching(
          /\.coordination\.k8s\.io "web" is invalid: metadata\.resourceVersion: Invalid value: (0x)?0: must be specified for an update/,
        ),
      })
      noteRule('With a resourceVersion, such a kind is updated like any other. The stored one is "7".')
      expectRows(updateLease, [[{ resourceVersion: '7' }, stored().metadata]])
      expectRefusal({ resourceVersion: '6' }, updateLease, { code: 409 })
    },
  )

  labTest(
    'of another object with the same name is refused',
    {
      scenario: 'A pod was deleted and created again; somebody updates the one that is gone, by its uid.',
      rule: 'The uid says which object is meant. A name can be used again, a uid never.',
      source: UPDATE,
    },
    () => {
      const another = {
        code: 409,
        message:
          'Operation cannot be fulfilled on pods "web": Precondition failed: UID in precondition: uid-0, UID in object meta: uid-1',
      }
      expectRefusal({ uid: 'uid-0' }, updatePod, another)
    },
  )

  labTest(
    'cannot rename or move',
    {
      scenario: 'PUT …/default/pods/web with an object called db; and with one of the namespace shop.',
      rule: 'The path and the object must have the same name and namespace.',
      source: UPDATE,
    },
    () => {
      const renamed = { code: 400, message: 'the name of the object (db) does not match the name on the URL (web)' }
      expectRefusal({ name: 'db' }, updatePod, renamed)
      expectRefusal({ namespace: 'shop' }, updatePod, OTHER_NAMESPACE)
    },
  )
})

describe('the generation', () => {
  labTest(
    'counts changes of the spec, not of the status',
    {
      scenario:
        'A Deployment at generation 3: its status changes, its labels change, its spec changes, and somebody sends another generation.',
      rule: 'Controllers compare generation with observedGeneration, so their own status updates must not increase it.',
      source: 'kubernetes pkg/registry/apps/deployment/strategy.go',
    },
    () => {
      const old = stored({ generation: 3 }, { spec: { replicas: 1 }, status: { replicas: 1 } })
      const generationAfter = (change: object) =>
        updatedMetadata({ ...old, ...change }, old, kinds.deployment).generation
      expect({
        status: generationAfter({ status: { replicas: 2 } }),
        labels: generationAfter({ metadata: { ...old.metadata, labels: { a: 'b' } } }),
        spec: generationAfter({ spec: { replicas: 2 } }),
        'generation 9, sent by the user': generationAfter({ metadata: { ...old.metadata, generation: 9 } }),
      }).toEqual({ status: 3, labels: 3, spec: 4, 'generation 9, sent by the user': 3 })
    },
  )

  labTest(
    'is a number even if the stored object has none',
    {
      scenario: 'A Deployment was stored without a generation, by an older version of the server. Its spec changes.',
      rule: 'A missing generation is no number: adding one to it gives NaN, which JSON stores as null. Controllers could never catch up with it.',
      source: 'kubernetes pkg/registry/apps/deployment/strategy.go',
    },
    () => {
      const old = stored({}, { spec: { replicas: 1 } })
      const { generation } = updatedMetadata({ ...old, spec: { replicas: 2 } }, old, kinds.deployment)
      expect(Number.isNaN(generation), 'whether the generation is NaN').toBe(false)
    },
  )

  labTest(
    'increases exactly if the user asks for something new',
    {
      scenario: 'An object is updated from old to draft. Its kind may have other fields than a spec.',
      rule: 'An update counts exactly if it asks for something new. The order in a list has a meaning, and that in a map has none.',
      source: 'apimachinery pkg/api/equality',
    },
    () => {
      const changes = ({ draft, old }: { draft: ApiObject; old: ApiObject }) => countsAsChange(draft, old)
      expectRows(changes, [
        [{ old: { spec: { a: 1, b: 2 } }, draft: { spec: { b: 2, a: 1 } } }, false],
        [{ old: { spec: {}, data: {} }, draft: { data: {}, spec: {} } }, false],
        [{ old: { spec: { b: ['x', 'y'] } }, draft: { spec: { b: ['y', 'x'] } } }, true],
      ])
      noteRule('An update counts exactly if it asks for something new, whatever fields its kind has.')
      expectRows(changes, [
        [{ old: { data: { k: 'v' } }, draft: { data: { k: 'w' } } }, true],
        [{ old: {}, draft: { data: { k: 'v' } } }, true],
        [{ old: { data: { k: 'v' } }, draft: {} }, true],
        [{ old: { spec: { a: 1, b: 2 } }, draft: { spec: { a: 1 } } }, true],
        [{ old: { spec: { metadata: { name: 'a' } } }, draft: { spec: { metadata: { name: 'b' } } } }, true],
        [{ old: { spec: {} }, draft: { spec: {}, status: { x: 1 }, metadata: { name: 'n' } } }, false],
        [{ old: { spec: {}, status: { x: 1 } }, draft: { spec: {} } }, false],
      ])
      noteRule('The answer is right for every kind. A field may be null.')
      const withTemplate = (app: string) => ({
        spec: { template: { metadata: { creationTimestamp: null, labels: { app } } } },
      })
      expectRows(changes, [
        [{ old: withTemplate('web'), draft: withTemplate('web') }, false],
        [{ old: withTemplate('web'), draft: withTemplate('shop') }, true],
      ])
    },
  )
})
