/** Step 2.12: admission, and what the server hands out. */
import { describe, expect } from 'vitest'
import * as defaultTolerationsModule from '#apiserver/admission/default-tolerations.ts'
import * as namespaceLifecycleModule from '#apiserver/admission/namespace-lifecycle.ts'
import * as nodeTaintsModule from '#apiserver/admission/node-taints.ts'
import * as serviceAccountModule from '#apiserver/admission/service-account.ts'
import * as freeOffsetModule from '#apiserver/services/free-offset.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRefusal, expectRows, kinds, NOW, randomFor, stored } from './fixtures.ts'

const { withDefaultTolerations } = withFrozenInputs(defaultTolerationsModule)
const { checkNamespace } = withFrozenInputs(namespaceLifecycleModule)
const { withNotReadyTaint } = withFrozenInputs(nodeTaintsModule)
const { withServiceAccount } = withFrozenInputs(serviceAccountModule)
const { freeOffset, isTaken, withOffset } = withFrozenInputs(freeOffsetModule)

const LIFECYCLE = 'apiserver pkg/admission/plugin/namespace/lifecycle/admission.go'
const TOLERATIONS = 'kubernetes plugin/pkg/admission/defaulttolerationseconds/admission.go'
const BITMAP = 'kubernetes pkg/registry/core/service/allocator/bitmap.go'

describe('namespaces', () => {
  const creation = { operation: 'CREATE', row: kinds.pod, namespace: 'shop', name: 'web' } as const
  const active = stored({ name: 'shop' }, { status: { phase: 'Active' } })

  labTest(
    'must exist before objects are created in them',
    {
      scenario: 'A pod is created in shop, which exists, and which does not.',
      rule: 'The error is NotFound, and names the namespace, not the pod.',
      source: LIFECYCLE,
    },
    () => {
      expect(() => checkNamespace(creation, active)).not.toThrow()
      expectRefusal('CREATE of the pod web in shop, which does not exist', () => checkNamespace(creation, undefined), {
        code: 404,
        reason: 'NotFound',
        message: 'namespaces "shop" not found',
        details: { name: 'shop', kind: 'namespaces' },
      })
    },
  )

  labTest(
    'accept no new objects while they are being deleted',
    {
      scenario: 'The namespace shop has a deletionTimestamp. A pod is created in it.',
      rule: 'The error is Forbidden, with a cause that controllers know. So they stop creating objects in this namespace.',
      source: LIFECYCLE,
    },
    () => {
      const message =
        'pods "web" is forbidden: unable to create new content in namespace shop because it is being terminated'
      const causes = [
        { reason: 'NamespaceTerminating', message: 'namespace shop is being terminated', field: 'metadata.namespace' },
      ]
      const createIn = ({ phase, ...metadata }: { deletionTimestamp: string; phase: string }) =>
        checkNamespace(creation, stored({ name: 'shop', ...metadata }, { status: { phase } }))
      expectRefusal({ deletionTimestamp: NOW, phase: 'Terminating' }, createIn, {
        code: 403,
        reason: 'Forbidden',
        message,
        details: { causes },
      })
      noteRule('The deletionTimestamp says that a namespace is being deleted, whatever its phase.')
      expectRefusal({ deletionTimestamp: NOW, phase: 'Active' }, createIn, { code: 403 })
    },
  )

  labTest(
    'can be emptied while they are being deleted',
    {
      scenario: 'Updates and deletions in a namespace that is Terminating; a node is created.',
      rule: 'Only the creation of namespaced objects is checked. Updates must work, so that finalizers can be removed and pods can end.',
      source: LIFECYCLE,
    },
    () => {
      const terminating = stored({ name: 'shop', deletionTimestamp: NOW }, { status: { phase: 'Terminating' } })
      for (const operation of ['UPDATE', 'DELETE'] as const) {
        noteInput(`${operation} of a pod in a namespace that is being deleted`)
        expect(() => checkNamespace({ ...creation, operation }, terminating)).not.toThrow()
      }
      noteInput('DELETE of a pod in a namespace that is gone')
      expect(() => checkNamespace({ ...creation, operation: 'DELETE' }, undefined)).not.toThrow()
      noteInput('CREATE of a node')
      expect(() => checkNamespace({ ...creation, row: kinds.node, namespace: '' }, undefined)).not.toThrow()
    },
  )

  labTest(
    'of the cluster itself cannot be deleted',
    {
      scenario:
        'DELETE of the namespaces default, kube-system, kube-public, shop; of a pod called default; of a pod in default.',
      rule: 'These namespaces cannot be deleted. Objects in them can.',
      source: LIFECYCLE,
    },
    () => {
      const row = {
        resource: { ...kinds.node.resource, kind: 'Namespace', plural: 'namespaces', singular: 'namespace' },
      }
      const deletion = (name: string) => ({ operation: 'DELETE', row, namespace: name, name }) as const
      for (const name of ['default', 'kube-system', 'kube-public']) {
        expectRefusal(`DELETE of the namespace ${name}`, () => checkNamespace(deletion(name), undefined), {
          code: 403,
          message: `namespaces "${name}" is forbidden: this namespace may not be deleted`,
        })
      }
      expect(() => checkNamespace(deletion('shop'), undefined), 'of the namespace shop').not.toThrow()
      const ofPod = { ...creation, operation: 'DELETE' } as const
      expect(() => checkNamespace({ ...ofPod, name: 'default' }, undefined), 'of a pod called default').not.toThrow()
      expect(() => checkNamespace({ ...ofPod, namespace: 'default' }, undefined), 'of a pod in default').not.toThrow()
      noteRule('These namespaces can be created and updated.')
      for (const operation of ['CREATE', 'UPDATE'] as const) {
        expect(
          () => checkNamespace({ ...deletion('default'), operation }, undefined),
          `${operation} of default`,
        ).not.toThrow()
      }
    },
  )
})

describe('pods', () => {
  labTest(
    'have a service account',
    {
      scenario: 'Pods with no account, with serviceAccountName, with the older serviceAccount, and with both.',
      rule: 'Without a name, it is default. Both fields get the same value, and the newer field has priority. Nothing else changes.',
      source: 'kubernetes plugin/pkg/admission/serviceaccount/admission.go',
    },
    () => {
      const account = (spec: object) => withServiceAccount({ containers: [], ...spec })
      const as = (name: string) => ({ containers: [], serviceAccountName: name, serviceAccount: name })
      expectRows(account, [
        [{}, as('default')],
        [{ serviceAccountName: 'robot' }, as('robot')],
        [{ serviceAccount: 'robot' }, as('robot')],
        [{ serviceAccountName: 'new', serviceAccount: 'old' }, as('new')],
        [{ nodeName: 'node-1' }, { ...as('default'), nodeName: 'node-1' }],
      ])
    },
  )

  const [notReady, unreachable] = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'].map((key) => ({
    key,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 300,
  }))

  labTest(
    'tolerate a lost node for five minutes',
    {
      scenario: 'A pod with no tolerations, and one that tolerates something else.',
      rule: 'The pod gets tolerations of 300 s for both taints of a lost node. They come after the user’s own tolerations.',
      source: TOLERATIONS,
    },
    () => {
      const gpu = { key: 'gpu', operator: 'Exists', effect: 'NoExecute' }
      expectRows(withDefaultTolerations, [
        [[], [notReady, unreachable]],
        [[gpu], [gpu, notReady, unreachable]],
      ])
    },
  )

  labTest(
    'may have their own tolerations for that',
    {
      scenario:
        'A pod that leaves after 5 s; one that tolerates everything; one that tolerates the taint, but not its NoExecute.',
      rule: 'If a toleration of the user already matches a taint with the effect NoExecute, none is added for it.',
      source: TOLERATIONS,
    },
    () => {
      const quick = {
        key: 'node.kubernetes.io/unreachable',
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: 5,
      }
      const gpu = { key: 'gpu', operator: 'Exists' }
      const anyEffect = { key: 'node.kubernetes.io/not-ready', operator: 'Exists' }
      const equal = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', tolerationSeconds: 9 }
      expectRows(withDefaultTolerations, [
        [[quick], [quick, notReady]],
        [
          [gpu, quick],
          [gpu, quick, notReady],
        ],
        [[equal], [equal, notReady]],
      ])
      noteRule('A toleration without a key is for every taint, and one without an effect is for every effect.')
      const everything = { operator: 'Exists' }
      const anyKey = { operator: 'Exists', effect: 'NoExecute' }
      expectRows(withDefaultTolerations, [
        [[anyEffect], [anyEffect, unreachable]],
        [[anyKey], [anyKey]],
        [[everything], [everything]],
      ])
      noteRule('One toleration must cover both the key and the effect NoExecute.')
      const anyKeyNoSchedule = { operator: 'Exists', effect: 'NoSchedule' }
      const noSchedule = { ...anyEffect, effect: 'NoSchedule' }
      expectRows(withDefaultTolerations, [
        [[anyKeyNoSchedule], [anyKeyNoSchedule, notReady, unreachable]],
        [
          [noSchedule, gpu],
          [noSchedule, gpu, notReady, unreachable],
        ],
      ])
    },
  )
})

describe('a new node', () => {
  const notReady = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }

  labTest(
    'is not ready for pods',
    {
      scenario: 'A node registers: without taints, with one of its own, with the not-ready taint of another effect.',
      rule: 'The taint not-ready:NoSchedule is added after the node’s own taints, before any pod can be scheduled there.',
      source: 'kubernetes plugin/pkg/admission/nodetaint/admission.go',
    },
    () => {
      const gpu = { key: 'gpu', effect: 'NoSchedule' }
      const evicting = { ...notReady, effect: 'NoExecute' }
      expectRows(withNotReadyTaint, [
        [[], [notReady]],
        [[gpu], [gpu, notReady]],
        [
          [evicting, gpu],
          [evicting, gpu, notReady],
        ],
      ])
      noteRule('A node that has this taint already, with this effect, keeps its taints as they are.')
      expectRows(withNotReadyTaint, [
        [
          [notReady, gpu],
          [notReady, gpu],
        ],
        [
          [gpu, notReady],
          [gpu, notReady],
        ],
      ])
    },
  )
})

describe('a range of numbers', () => {
  const none = new Uint8Array(32)

  labTest(
    'remembers each number as one bit',
    {
      scenario: 'Numbers 0, 8, 9 and 255 are taken, 9 is given back.',
      rule: 'Bit n of the bitmap stands for number n. Other bits do not change, and neither does the argument.',
      source: BITMAP,
    },
    () => {
      const taken = [0, 8, 9, 255].reduce<Uint8Array>((bitmap, offset) => withOffset(bitmap, offset, true), none)
      expect([0, 1, 7, 8, 9, 10, 254, 255].filter((offset) => isTaken(taken, offset))).toEqual([0, 8, 9, 255])
      const given = withOffset(taken, 9, false)
      expect({
        '9 in the new map': isTaken(given, 9),
        '9 in the map that was passed in': isTaken(taken, 9),
        '0 in the new map': isTaken(given, 0),
        '8 in the new map': isTaken(given, 8),
        '9, given back twice': isTaken(withOffset(given, 9, false), 9),
        '8, taken twice': isTaken(withOffset(given, 8, true), 8),
      }).toEqual({
        '9 in the new map': false,
        '9 in the map that was passed in': true,
        '0 in the new map': true,
        '8 in the new map': true,
        '9, given back twice': false,
        '8, taken twice': true,
      })
      expect(
        [...none].filter((byte) => byte !== 0),
        'bytes of the first map that have changed',
      ).toEqual([])
    },
  )

  labTest(
    'allocates numbers from its upper part first',
    {
      scenario: 'A range of 256, whose first 16 are for users who ask for a number by name. Fractions 0, 0.5, 0.999.',
      rule: 'Returns a free number above the static band. The search begins at this fraction of the upper part.',
      source: 'KEP-3070',
    },
    () => {
      const free = (fraction: number) => freeOffset(none, 256, fraction)
      expect({ 0: free(0), 0.5: free(0.5), 0.999: free(0.999) }).toEqual({ 0: 16, 0.5: 136, 0.999: 255 })
      expect(freeOffset(none, 10, 0), 'in a range of ten, which has no band').toBe(0)
      expect(freeOffset(none, 25, 0.5), 'at 0.5 of the nine numbers from 16 to 24, rounded down').toBe(20)
      expect(freeOffset(new Uint8Array(128), 1024, 0), 'in a range of 1024, whose band has 64').toBe(64)
    },
  )

  labTest(
    'continues the search at the beginning',
    {
      scenario: 'Numbers 254 and 255 are taken, and the search begins at 254. Then the whole upper part is.',
      rule: 'After the end of the upper part, the search continues at its beginning, and only then in the static band. The static band is searched in the same way.',
      source: BITMAP,
    },
    () => {
      const taken = [254, 255].reduce<Uint8Array>((bitmap, offset) => withOffset(bitmap, offset, true), none)
      expect(freeOffset(withOffset(none, 136, true), 256, 0.5), 'the number behind 136, which is taken').toBe(137)
      expect(freeOffset(taken, 256, 238 / 240), 'the number behind 255').toBe(16)
      const bandOnly = Uint8Array.from({ length: 32 }, (_, byte) => (byte < 2 ? 0 : 0xff))
      expect(freeOffset(bandOnly, 256, 0.5), 'the middle of the band').toBe(8)
      const full = withOffset(withOffset(bandOnly, 15, true), 14, true)
      expect(freeOffset(full, 256, 14 / 16), 'the number behind 15').toBe(0)
    },
  )

  labTest(
    'allocates every number once, those of the static band last, and then none',
    {
      scenario: 'A range of 100 is emptied at random.',
      rule: 'Every number is allocated exactly once, none is outside of the range, and the 16 of the static band come last.',
      source: `${BITMAP}; KEP-3070`,
    },
    (context) => {
      const random = randomFor(context)
      let bitmap: Uint8Array = new Uint8Array(13)
      const given: number[] = []
      for (let offset = freeOffset(bitmap, 100, random.next()); offset !== undefined && given.length < 200;) {
        given.push(offset)
        bitmap = withOffset(bitmap, offset, true)
        offset = freeOffset(bitmap, 100, random.next())
      }
      expect(
        [...given].sort((a, b) => a - b),
        'all that were given',
      ).toEqual(Array.from({ length: 100 }, (_, i) => i))
      expect(
        [...given.slice(84)].sort((a, b) => a - b),
        'the last sixteen',
      ).toEqual(Array.from({ length: 16 }, (_, i) => i))
    },
  )
})
