/**
 * Tests of the API server's object store on the store contract: many writers of one object, objects that disappear, pages
 * across a compaction, namespaces with the same prefix, deletions with a precondition.
 *
 * Source: apiserver `pkg/storage/testing/store_tests.go`.
 */
import { expect } from 'vitest'
import { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { type KeyValueEvent, type KeyValueStore, prefixRange } from '#kit/contracts/key-value-store.ts'
import type { SimEtcdStore } from '#simulators/etcd-store.ts'
import { eventually } from '../eventually.ts'
import { labTest } from '../lab-test.ts'

const SOURCE = 'apiserver pkg/storage/testing/store_tests.go'

export const object = (name: string, more: object = {}): ApiObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, uid: `uid-of-${name}` },
  ...more,
})

/** @param storeOf the store, from the first test on */
export function objectStoreSuite(storeOf: () => KeyValueStore): void {
  labTest(
    'loses no update, however many writers there are',
    {
      scenario: '20 writers add to one counter at the same time, all of them from the same old copy.',
      rule: 'A writer that is too late reads again. In the end, every addition is there.',
      source: `${SOURCE} (RunTestGuaranteedUpdateWithConflict)`,
      timeoutMs: 30_000,
    },
    async () => {
      const objects = new ObjectStore(storeOf())
      const key = '/registry/contended/counter'
      const old = await objects.create(key, object('counter', { count: 0 }))
      const add = async () =>
        objects.guaranteedUpdate(key, async (now) => ({ put: { ...now, count: Number(now?.count) + 1 } }), old)
      const written = await Promise.all(Array.from({ length: 20 }, add))
      expect((await objects.get(key))?.count).toBe(20)
      expect(new Set(written.map(({ metadata }) => metadata.resourceVersion)).size, 'versions').toBe(20)
      expect(written.map(({ count }) => count).sort((a, b) => Number(a) - Number(b))).toEqual(
        Array.from({ length: 20 }, (_, i) => i + 1),
      )
    },
  )

  labTest(
    'writes nothing if nothing changes, even for an update of an old copy',
    {
      scenario: 'An update sets the value that the object has already. It was made from an older version.',
      rule: 'The update is repeated with the newest version, and there is no new resourceVersion.',
      source: `${SOURCE} (RunTestGuaranteedUpdate, "no change")`,
    },
    async () => {
      const objects = new ObjectStore(storeOf())
      const key = '/registry/unchanged/a'
      const old = await objects.create(key, object('a', { v: 1 }))
      const newest = await objects.guaranteedUpdate(key, async (now) => ({ put: { ...now, v: 2 } }))
      const same = await objects.guaranteedUpdate(key, async (now) => ({ put: { ...now, v: 2 } }), old)
      expect(same).toEqual(newest)
      expect((await objects.get(key))?.metadata.resourceVersion).toBe(newest.metadata.resourceVersion)
      expect(await objects.create(key, object('a')), 'created again').toBeUndefined()
    },
  )

  labTest(
    'deletes only the object with the right uid',
    {
      scenario:
        'A client deletes an object by its uid. In the meantime, the object was replaced by another one with the same name.',
      rule: 'The update sees the newest object and refuses, so nothing is deleted.',
      source: `${SOURCE} (RunTestValidateDeletionWithSuggestion, RunTestPreconditionalDeleteWithSuggestion)`,
    },
    async () => {
      const objects = new ObjectStore(storeOf())
      const key = '/registry/meant/a'
      const old = await objects.create(key, object('a', { v: 'old' }))
      const removed = await objects.guaranteedUpdate(key, async () => ({ remove: true }))
      expect(removed.v, 'the last content').toBe('old')
      expect(Number(removed.metadata.resourceVersion)).toBeGreaterThan(Number(old?.metadata.resourceVersion))
      await objects.create(key, { ...object('a', { v: 'new' }), metadata: { name: 'a', uid: 'another' } })
      const deletion = objects.guaranteedUpdate(
        key,
        async (now) => {
          if (now?.metadata.uid !== old?.metadata.uid) throw new StatusError(409, 'Conflict', 'another object')
          return { remove: true }
        },
        old,
      )
      await expect(deletion).rejects.toMatchObject({ reason: 'Conflict' })
      expect((await objects.get(key))?.v).toBe('new')
    },
  )

  labTest(
    'deletes an object with its lease, unless it was written again without one',
    {
      scenario: 'Two objects are attached to a lease of one second. One of them is written again without it.',
      rule: 'Only the object with the lease is deleted, and watchers see its deletion.',
      source: `${SOURCE} (RunTestCreateWithTTL)`,
      timeoutMs: 30_000,
    },
    async () => {
      const store = storeOf()
      const objects = new ObjectStore(store)
      const goes = '/registry/leased/goes'
      const stays = '/registry/leased/stays'
      const lease = await store.grantLease(1)
      const first = await objects.create(goes, object('goes'), lease)
      await objects.create(stays, object('stays'), lease)
      await objects.guaranteedUpdate(stays, async (now) => ({ put: { ...now, v: 2 } }))
      const startRevision = Number(first?.metadata.resourceVersion)
      const watch = store.watch({ ...prefixRange('/registry/leased/'), startRevision })
      // The etcd in memory has no clock.
      if ('expireLease' in store) (store as SimEtcdStore).expireLease(lease)
      const gone = await nextEvents(watch, ({ type }) => type === 'delete')
      expect(gone.at(-1)?.key).toBe(goes)
      await eventually(async () => expect(await objects.get(goes)).toBeUndefined())
      expect((await objects.get(stays))?.v).toBe(2)
    },
  )

  labTest(
    'continues a watch without a missing or repeated event',
    {
      scenario: 'A watch is closed after two of five changes, and another one starts at the next revision.',
      rule: 'The second half begins with the third change.',
      source: `${SOURCE} (RunTestWatchFromNonZero)`,
      timeoutMs: 20_000,
    },
    async () => {
      const store = storeOf()
      const objects = new ObjectStore(store)
      const key = '/registry/resumed/a'
      const created = await objects.create(key, object('a', { v: 1 }))
      for (const v of [2, 3, 4, 5]) await objects.guaranteedUpdate(key, async (now) => ({ put: { ...now, v } }))
      const range = prefixRange('/registry/resumed/')
      const versionOf = ({ value = '{}' }: KeyValueEvent) => (JSON.parse(value) as { v: number }).v
      const from = (startRevision: number) => store.watch({ ...range, startRevision })

      const firstPart = await nextEvents(
        from(Number(created?.metadata.resourceVersion)),
        (event) => versionOf(event) === 2,
      )
      const left = firstPart.find((event) => versionOf(event) === 2)
      const secondPart = await nextEvents(from((left?.modRevision ?? 0) + 1), (event) => versionOf(event) === 5)
      expect(secondPart.map(versionOf)).toEqual([3, 4, 5])
    },
  )

  labTest(
    'lists pages of one revision until it is compacted, and of the newest one after that',
    {
      scenario: 'Between two pages an object is added, and then the revision of the first page is compacted.',
      rule: 'The second page does not show the new object; the third is refused; the newest revision can be read on.',
      source: `${SOURCE} (RunTestListContinuation, RunTestConsistentList)`,
      timeoutMs: 20_000,
    },
    async () => {
      const store = storeOf()
      const objects = new ObjectStore(store)
      const range = prefixRange('/registry/pages/')
      const key = (name: string) => `/registry/pages/${name}`
      for (const name of ['a', 'b', 'd', 'e']) await objects.create(key(name), object(name))
      const first = await store.range({ ...range, limit: 2 })
      expect({ keys: first.kvs.map((kv) => kv.key), count: first.count }).toEqual({
        keys: [key('a'), key('b')],
        count: 4,
      })

      const added = await objects.create(key('c'), object('c'))
      const { revision } = first
      const second = await store.range({ from: `${key('b')}\0`, to: range.to, limit: 1, revision })
      expect({ keys: second.kvs.map((kv) => kv.key), count: second.count }).toEqual({ keys: [key('d')], count: 2 })

      await store.compact(Number(added?.metadata.resourceVersion))
      const third = store.range({ from: `${key('d')}\0`, to: range.to, limit: 1, revision })
      await expect(third).rejects.toMatchObject({ name: 'CompactedError' })
      const rest = await store.range({ from: `${key('b')}\0`, to: range.to })
      expect(rest.kvs.map((kv) => kv.key)).toEqual([key('c'), key('d'), key('e')])
    },
  )

  labTest(
    'keeps namespaces apart if one name is the beginning of another',
    {
      scenario:
        'The namespaces a, a-b, a.b and aa: "-" and "." come before "/" in the order of keys, and "a" comes after it.',
      rule: 'A list and a watch of the namespace a contain only its own objects.',
      source: `${SOURCE} (RunTestListWithoutPaging, "test List on non-existing key"); KEP-2340`,
      timeoutMs: 20_000,
    },
    async () => {
      const store = storeOf()
      const objects = new ObjectStore(store)
      const { revision } = await store.versionOf('/registry/near/')
      for (const place of ['a-b', 'a.b', 'aa', 'A', 'a']) {
        await objects.create(`/registry/near/${place}/x`, object(place))
      }
      const range = prefixRange('/registry/near/a/')
      const { kvs, count } = await store.range(range)
      expect({ keys: kvs.map(({ key }) => key), count }).toEqual({ keys: ['/registry/near/a/x'], count: 1 })
      const events = await nextEvents(store.watch({ ...range, startRevision: revision + 1 }), () => true)
      expect(events.map(({ key }) => key)).toEqual(['/registry/near/a/x'])
    },
  )
}

/** All events up to the first one that `isLast` accepts. */
async function nextEvents(
  watch: ReturnType<KeyValueStore['watch']>,
  isLast: (event: KeyValueEvent) => boolean,
): Promise<KeyValueEvent[]> {
  const events: KeyValueEvent[] = []
  for await (const batch of watch) {
    events.push(...batch.events)
    if (batch.events.some(isLast)) break
  }
  watch.cancel()
  return events
}
