/** Step 2.3: optimistic concurrency. In these tests, a simulated etcd keeps the objects in memory. */
import { describe, expect } from 'vitest'
import * as objectStoreModule from '#apiserver/storage/object-store.ts'
import { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { KeyValue, TxnRequest, TxnResponse } from '#kit/contracts/key-value-store.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { combinations } from '#testing/all-inputs.ts'
import { describeValue, expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { randomFor, stored } from './fixtures.ts'

const { afterChange, change, creation, decodeObject, encodeObject } = withFrozenInputs(objectStoreModule)

const SOURCE = 'apiserver pkg/storage/etcd3/store.go'
const KEY = '/registry/pods/default/web'

/** What etcd must have of an object. */
function withoutVersion({ metadata, ...rest }: ApiObject): ApiObject {
  const { resourceVersion: _none, ...others } = metadata ?? {}
  return { ...rest, metadata: others }
}

/** The transaction with the text of its put parsed, because the order of fields in it does not matter. */
function parsed(request: TxnRequest | undefined) {
  if (!request || !('put' in request.success)) return request
  const { put } = request.success
  return { ...request, success: { put: { ...put, value: JSON.parse(put.value) as unknown } } }
}

describe('the stored form', () => {
  labTest(
    'does not contain the resourceVersion',
    {
      scenario: 'A pod at version 7 is turned into text, while others read the pod.',
      rule: 'The resourceVersion is etcd’s modRevision. A copy in the value would always be one write too old.',
      source: `${SOURCE}, api_object_versioner.go`,
    },
    () => {
      const pod = stored({}, { spec: { nodeName: 'node-1' } })
      const text = encodeObject(pod)
      expect(JSON.parse(text).metadata.resourceVersion, 'resourceVersion').toBeUndefined()
      expect(pod.metadata.resourceVersion).toBe('7')
    },
  )

  labTest(
    'contains everything else',
    {
      scenario: 'A ConfigMap has a key called resourceVersion in its data, and an annotation with this name.',
      rule: 'Only metadata.resourceVersion belongs to etcd. Other fields with this name belong to the user, and would be lost.',
      source: `${SOURCE}, api_object_versioner.go`,
    },
    () => {
      const users = { resourceVersion: '5' }
      const { resourceVersion: _removed, ...metadata } = stored({ annotations: users }).metadata
      const text = encodeObject(stored({ annotations: users }, { kind: 'ConfigMap', data: users }))
      expect(JSON.parse(text)).toEqual({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: users })
    },
  )

  labTest(
    'gets its resourceVersion from etcd',
    {
      scenario: 'The stored text of a pod, last changed at revision 9.',
      rule: 'The resourceVersion is the modRevision, as text, since clients must not calculate with it.',
      source: `${SOURCE}, api_object_versioner.go`,
    },
    () => {
      const { resourceVersion: _none, ...metadata } = stored().metadata
      const text = JSON.stringify({ ...stored({}, { spec: { nodeName: 'node-1' } }), metadata })
      expect(decodeObject(text, 9)).toEqual(stored({ resourceVersion: '9' }, { spec: { nodeName: 'node-1' } }))
    },
  )
})

describe('the transactions', () => {
  labTest(
    'create an object only if it does not exist',
    {
      scenario: 'A pod is created, and an event that is deleted when a lease ends.',
      rule: 'Of several clients that create the same key, only one may succeed.',
      source: `${SOURCE} (Create)`,
    },
    () => {
      const value = withoutVersion(stored())
      expect(creation(KEY, value).compare, 'compare').toEqual({ key: KEY, modRevision: 0 })
      noteRule('The transaction puts the text of the object, with the lease if there is one.')
      expect(parsed(creation(KEY, value))?.success).toEqual({ put: { key: KEY, value } })
      noteInput('an object with the lease lease-1')
      expect(parsed(creation(KEY, value, 'lease-1'))?.success).toEqual({
        put: { key: KEY, value, lease: 'lease-1' },
      })
      noteRule('The resourceVersion of a new object counts for nothing. Ignore it, or refuse it as Kubernetes does.')
      noteInput('an object with the resourceVersion 7')
      if (refusal(() => creation(KEY, stored())) === '') {
        expect(creation(KEY, stored()).compare, 'compare').toEqual({ key: KEY, modRevision: 0 })
        expect(parsed(creation(KEY, stored()))?.success).toEqual({ put: { key: KEY, value } })
      }
    },
  )

  labTest(
    'never undo the write of another server',
    {
      scenario:
        'A writer has read a key, and has decided to put or to remove the pod. Others may write before it does.',
      rule: 'A decision takes effect only on what the caller has seen.',
      source: `${SOURCE} (GuaranteedUpdate)`,
    },
    () => {
      const labelled = stored({ labels: { a: 'b' } })
      const put = { key: KEY, value: withoutVersion(labelled) }
      const cases = [
        { input: 'a put, after reading version 7', current: stored(), outcome: { put: labelled }, success: { put } },
        {
          input: 'a put with a lease, after reading version 7',
          current: stored(),
          outcome: { put: labelled, lease: 'lease-2' },
          success: { put: { ...put, lease: 'lease-2' } },
        },
        {
          input: 'a removal, after reading version 7',
          current: stored(),
          outcome: { remove: true } as const,
          success: { delete: { key: KEY } },
        },
        { input: 'a put, after finding no object', current: undefined, outcome: { put: labelled }, success: { put } },
      ]
      for (const { input, current, outcome, success } of cases) {
        const request = parsed(change(KEY, current, outcome))
        noteRule('Every change needs a transaction, even a change of the metadata alone.')
        noteInput(input)
        expect(request !== undefined, 'whether change returns a transaction').toBe(true)
        noteRule('A decision takes effect only on what the caller has seen.')
        noteInput(input)
        expect(request?.compare, 'compare').toEqual({ key: KEY, modRevision: current ? 7 : 0 })
        noteRule('A transaction that succeeds carries out the outcome, with its lease.')
        noteInput(input)
        expect(request?.success, 'success').toEqual(success)
        noteRule('If another writer was faster, the caller can decide again without another request.')
        noteInput(input)
        expect(request?.failure, 'failure').toEqual({ get: { key: KEY } })
      }
    },
  )

  labTest(
    'let controllers come to rest',
    {
      scenario: 'A controller puts a pod exactly as it is stored. Another one removes it.',
      rule: 'A controller that changes nothing must not wake the controllers again.',
      source: `${SOURCE} (GuaranteedUpdate: bytes.Equal)`,
    },
    () => {
      expect(change(KEY, stored(), { put: stored() })).toBeUndefined()
      noteInput('the same object, but with another resourceVersion, which is not in the text')
      expect(change(KEY, stored(), { put: stored({ resourceVersion: '3' }) })).toBeUndefined()
      noteInput('the same object, with a lease')
      expect(change(KEY, stored(), { put: stored(), lease: 'lease-2' })).toBeUndefined()
      noteRule('A removal is always a change.')
      noteInput('a removal of the stored object')
      expect(change(KEY, stored(), { remove: true })).toBeDefined()
    },
  )

  labTest(
    'return the object with its new version, or the newer object',
    {
      scenario: 'A put or a removal of the pod at version 7 has succeeded, or another writer was faster.',
      rule: 'After a success, the client gets the object that was put or removed, with the version of this write.',
      source: `${SOURCE} (GuaranteedUpdate)`,
    },
    () => {
      const labelled = stored({ labels: { a: 'b' } })
      noteInput('a put, at revision 12')
      expect(afterChange(stored(), { put: labelled }, { succeeded: true, revision: 12 })).toEqual({
        done: stored({ labels: { a: 'b' }, resourceVersion: '12' }),
      })
      noteInput('a put of a new object, at revision 12')
      expect(afterChange(undefined, { put: labelled }, { succeeded: true, revision: 12 })).toEqual({
        done: stored({ labels: { a: 'b' }, resourceVersion: '12' }),
      })
      for (const { read, put } of combinations({ read: VARIANTS, put: VARIANTS })) {
        if (read === put) continue
        noteInput({ read, put, revision: 12 })
        expectEqual(afterChange(podWith(read), { put: podWith(put) }, { succeeded: true, revision: 12 }), {
          done: podWith({ ...put, metadata: { ...put.metadata, resourceVersion: '12' } }),
        })
      }
      noteInput('a removal, at revision 13')
      expect(afterChange(stored(), { remove: true }, { succeeded: true, revision: 13 })).toEqual({
        done: stored({ resourceVersion: '13' }),
      })
      const value = JSON.stringify(withoutVersion(stored({ labels: { by: 'another' } })))
      const current = { key: KEY, value, modRevision: 11 }
      noteRule(
        'After a failure, the caller gets the object as etcd has it now. A change that starts from it must be able to succeed.',
      )
      for (const outcome of [{ put: labelled }, { remove: true }] as const) {
        const failed = `a failed ${'put' in outcome ? 'put' : 'removal'} at revision 12`
        noteInput(`${failed}, which has read an object of revision 11`)
        expect(afterChange(stored(), outcome, { succeeded: false, revision: 12, current })).toEqual({
          current: stored({ labels: { by: 'another' }, resourceVersion: '11' }),
        })
        noteInput(`${failed}, which has found no object`)
        expect(afterChange(stored(), outcome, { succeeded: false, revision: 12 })).toEqual({ current: undefined })
      }
    },
  )
})

describe('many writers', () => {
  labTest(
    'never lose an update',
    {
      scenario: 'Twenty writers add one to the same counter at the same time, in an order that the seed chooses.',
      rule: 'Every acknowledged update is based on the one before it: the counter ends at twenty.',
      source: `${SOURCE} (GuaranteedUpdate)`,
    },
    async (context) => {
      const random = randomFor(context)
      const etcd = createSimEtcdStore()
      const store = new ObjectStore(etcd)
      await store.create(KEY, withoutVersion(stored({}, { count: 0 })))
      const versions = await Promise.all(
        Array.from({ length: 20 }, async () => {
          const after = await store.guaranteedUpdate(KEY, async (pod) => {
            for (let pause = random.below(4); pause > 0; pause--) await null
            return { put: { ...pod, count: Number(pod?.count) + 1 } }
          })
          return after.metadata.resourceVersion
        }),
      )
      expect((await store.get(KEY))?.count, 'the counter').toBe(20)
      expect(new Set(versions).size, 'different versions').toBe(20)
    },
  )

  labTest(
    'can create a name only once',
    {
      scenario: 'Ten clients create the same name at the same time.',
      rule: 'One gets the object, the others learn that it exists.',
      source: `${SOURCE} (Create)`,
    },
    async () => {
      const store = new ObjectStore(createSimEtcdStore())
      const results = await Promise.all(
        Array.from({ length: 10 }, (_, i) => store.create(KEY, withoutVersion(stored({ uid: `uid-${i}` })))),
      )
      const winners = results.filter((result) => result !== undefined)
      expect(winners).toHaveLength(1)
      expect((await store.get(KEY))?.metadata.uid).toBe(winners[0]?.metadata.uid)
    },
  )

  labTest(
    'may start from an old copy',
    {
      scenario: 'An update starts from a cached copy of version 2, while the store is at version 3.',
      rule: 'If the cached copy is old, the update is tried again. No write is lost.',
      source: `${SOURCE} (GuaranteedUpdate: origStateIsCurrent)`,
    },
    async () => {
      const etcd = createSimEtcdStore()
      const store = new ObjectStore(etcd)
      const old = await store.create(KEY, withoutVersion(stored({}, { count: 1 })))
      await store.guaranteedUpdate(KEY, async (pod) => ({ put: { ...pod, count: 2 } }))
      const shown: unknown[] = []
      await store.guaranteedUpdate(
        KEY,
        async (pod) => {
          shown.push(pod?.count)
          return { put: { ...pod, count: Number(pod?.count) + 10 } }
        },
        old,
      )
      expect(shown).toEqual([1, 2])
      expect((await store.get(KEY))?.count, 'the counter').toBe(12)
    },
  )

  labTest(
    'notice that the object was deleted in the meantime',
    {
      scenario: 'Between the read and the write of an update, another client deletes the object.',
      rule: 'The next attempt gets undefined as the current object, and the update function decides what to do.',
      source: `${SOURCE} (GuaranteedUpdate)`,
    },
    async () => {
      const etcd = createSimEtcdStore()
      const store = new ObjectStore(etcd)
      await store.create(KEY, withoutVersion(stored()))
      etcd.beforeTxn = () => {
        etcd.beforeTxn = undefined
        etcd.delete(KEY)
      }
      const update = store.guaranteedUpdate(KEY, async (pod) => {
        if (!pod) throw new Error('it is gone')
        return { put: { ...pod, count: 1 } }
      })
      await expect(update).rejects.toThrow('it is gone')
      expect([...etcd.contents().keys()], 'keys left').toEqual([])
    },
  )
})

const VARIANTS: Record<string, Record<string, unknown>>[] = [
  {},
  { spec: { priority: 0 } },
  { spec: { securityContext: {} } },
  { spec: { value: null } },
  { status: { phase: 'Running' } },
  { data: { resourceVersion: '1' } },
  { data: { resourceVersion: '2' } },
  { spec: { hostNetwork: false, nodeName: '', tolerations: [] } },
  { metadata: { uid: 'uid-2' } },
  { metadata: { annotations: { note: 'für "web"' } } },
  { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 0 } },
  { metadata: { generation: 2 } },
  { metadata: { finalizers: ['a', 'b'] } },
  { metadata: { finalizers: ['b', 'a'] } },
  { metadata: { managedFields: [{ manager: 'kubectl' }] } },
]
const podWith = ({ metadata, ...rest }: (typeof VARIANTS)[number]) => stored(metadata, rest)

labTest(
  'every difference between two objects is written',
  {
    scenario: 'A server has read a pod, and puts it again. The input shows the fields in which the two may differ.',
    rule: 'A put needs no transaction only if nothing but the resourceVersion differs. Otherwise, the whole object is stored.',
    source: `${SOURCE} (GuaranteedUpdate)`,
  },
  () => {
    for (const { read, put } of combinations({ read: VARIANTS, put: VARIANTS })) {
      noteInput({ read, put })
      const request = parsed(change(KEY, podWith(read), { put: podWith(put) }))
      expectEqual(request !== undefined, read !== put, 'whether change returns a transaction')
      if (request) expectEqual(request.success, { put: { key: KEY, value: withoutVersion(podWith(put)) } }, 'success')
    }
  },
)

labTest(
  'every stored text is read back without loss',
  {
    scenario: 'etcd has written the same text twice. Clients read both versions.',
    rule: 'Clients see all that the stored text has, with the revision of its write as the version.',
    source: `${SOURCE}, api_object_versioner.go`,
  },
  () => {
    for (const variant of VARIANTS) {
      const text = JSON.stringify(withoutVersion(podWith(variant)))
      noteInput(`the revisions 8 and 9 both have the text ${text}`)
      const atVersion = (resourceVersion: string) =>
        podWith({ ...variant, metadata: { ...variant.metadata, resourceVersion } })
      expectEqual([decodeObject(text, 8), decodeObject(text, 9)], [atVersion('8'), atVersion('9')], 'decodeObject')
    }
  },
)

labTest(
  'in any order of writes, a decision takes effect exactly if its server has seen the newest object',
  {
    scenario:
      'The servers A and B write the pods web and db, which do not exist at first. Each knows only what it has created, or what afterChange has last returned. The revision of etcd is above 5,000,000,000.',
    rule: 'A transaction succeeds unless the key has changed since the server saw it. Afterwards, the server knows what etcd has.',
    source: `${SOURCE} (GuaranteedUpdate)`,
  },
  (context) =>
    checkSequences<Write>(context, {
      count: 25,
      length: 20,
      draw: (random) => ({
        server: random.pick(['A', 'B']),
        name: random.pick(['web', 'db']),
        creates: random.chance(0.2),
        resourceVersion: random.pick([undefined, '7']),
        count: random.pick([1, 2, undefined]),
        lease: random.pick([undefined, 'lease-1']),
      }),
      play: playWrites,
    }),
)

interface Write {
  readonly server: string
  readonly name: string
  /** The server puts the pod with `creation`, instead of `change`. */
  readonly creates: boolean
  /** What the pod to put says about its own version. A pod that is created has none. */
  readonly resourceVersion: string | undefined
  /** The content of the pod to put. Undefined stands for a removal. */
  readonly count: number | undefined
  readonly lease: string | undefined
}

function playWrites(writes: readonly Write[], tell: Tell): void {
  const known = new Map<string, Stored<ApiObject> | undefined>()
  const newest = new Map<string, Stored<ApiObject> | undefined>()
  const inEtcd = new Map<string, KeyValue>()
  let revision = 5_000_000_000

  function send({ compare, success, failure }: TxnRequest): TxnResponse {
    // Other keys are written, too.
    revision += 10
    if (compare.modRevision !== (inEtcd.get(compare.key)?.modRevision ?? 0))
      return { succeeded: false, revision, current: failure && inEtcd.get(failure.get.key) }
    if ('put' in success) {
      const { key, value } = success.put
      inEtcd.set(key, { key, value, modRevision: revision })
    } else inEtcd.delete(success.delete.key)
    return { succeeded: true, revision }
  }

  for (const { server, name, creates, resourceVersion: sentVersion, count, lease } of writes) {
    const resourceVersion = creates ? undefined : sentVersion
    const key = `/registry/pods/default/${name}`
    const current = creates ? undefined : known.get(server + key)
    if (current?.count === count) continue
    const action = `${creates ? 'creates' : 'puts'} ${name} with ${describeValue({ count, resourceVersion, lease })}`
    tell(count ? `${server} ${action}` : `${server} removes ${name}`)
    const put = stored({ name, resourceVersion }, { count })
    const outcome = count ? { put, lease } : ({ remove: true } as const)
    const request = creates
      ? creation(key, put, lease)
      : (change(key, current, outcome) ?? expect.fail('change has returned no transaction'))
    if ('put' in request.success) expectEqual(request.success.put.lease, lease, 'the lease of the put')
    const answer = send(request)
    const isUpToDate = current?.metadata.resourceVersion === newest.get(key)?.metadata.resourceVersion
    expectEqual(answer.succeeded, isUpToDate, 'whether the last transaction succeeds')
    const written = stored({ name, resourceVersion: `${revision}` }, { count: count ?? current?.count })
    const expected = isUpToDate ? { done: written } : { current: newest.get(key) }
    if (!creates) expectEqual(afterChange(current, outcome, answer), expected, 'afterChange')
    if (isUpToDate) newest.set(key, count ? written : undefined)
    if (isUpToDate || !creates) known.set(server + key, newest.get(key))
  }
}
