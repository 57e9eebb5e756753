/**
 * Tests of the store contract (kit/core/contracts/key-value-store.ts), and of the object store on it. The etcd in
 * memory, the real one and our own pass them.
 */
import { afterAll, beforeAll, expect } from 'vitest'
import { ObjectStore } from '#apiserver/storage/object-store.ts'
import { type KeyValueBatch, type KeyValueStore, prefixRange, singleKey } from '#kit/contracts/key-value-store.ts'
import { labTest } from '../lab-test.ts'
import { object, objectStoreSuite } from './object-store-suite.ts'

const SOURCE = 'etcd Documentation: API guarantees'

/** @param open is called once, before the first test. The store is closed after the last one. */
export function storeSuite(open: () => Promise<KeyValueStore>): void {
  let store: KeyValueStore
  beforeAll(async () => {
    store = await open()
  })
  afterAll(() => store?.close())

  objectStoreSuite(() => store)

  labTest(
    'watches every change from a given revision',
    {
      scenario: 'Put, put and delete, and then a watch from the first of them.',
      rule: 'Every change in order, with the value before it; then a range at an old revision shows the past.',
      source: SOURCE,
      timeoutMs: 20_000,
    },
    async () => {
      const objects = new ObjectStore(store)
      const key = '/registry/watched/a'
      const created = await objects.create(key, object('a', { v: 1 }))
      const startRevision = Number(created?.metadata.resourceVersion)
      await objects.guaranteedUpdate(key, async (pod) => ({ put: { ...pod, v: 2 } }))
      await objects.guaranteedUpdate(key, async () => ({ remove: true }))

      const watch = store.watch({ ...prefixRange('/registry/watched/'), startRevision })
      const events: KeyValueBatch['events'][number][] = []
      for await (const batch of watch) {
        events.push(...batch.events)
        if (events.length >= 3) break
      }
      watch.cancel()
      const v = (text: string | undefined) => text && (JSON.parse(text) as { v: number }).v
      expect(events.map(({ type, value, previous }) => [type, v(value), v(previous)])).toEqual([
        ['put', 1, undefined],
        ['put', 2, 1],
        ['delete', undefined, 2],
      ])
      const then = await store.range({ ...singleKey(key), revision: startRevision })
      expect(then.kvs.map(({ value }) => v(value))).toEqual([1])
    },
  )

  labTest(
    'reports whether a range has changed, and the version of a key, without sending values',
    {
      scenario:
        'A client has read a range. Then a key is created, another one is changed, one is deleted, and a key outside the range changes.',
      rule: 'Only changes within the range are reported.',
      source: SOURCE,
    },
    async () => {
      const objects = new ObjectStore(store)
      const range = prefixRange('/registry/known/')
      const key = (name: string) => `/registry/known/${name}`
      const revisionNow = async () => (await store.versionOf('/registry/known/')).revision
      const isChanged = async (revision: number, count: number) => store.changedSince({ ...range, revision, count })

      await objects.create(key('a'), object('a'))
      const b = await objects.create(key('b'), object('b', { v: 1 }))
      expect(await store.versionOf(key('b'))).toEqual({
        revision: Number(b?.metadata.resourceVersion),
        modRevision: Number(b?.metadata.resourceVersion),
      })
      const two = await revisionNow()
      await objects.create('/registry/elsewhere/x', object('x'))
      expect(await isChanged(two, 2)).toBe(false)
      await objects.guaranteedUpdate(key('b'), async (pod) => ({ put: { ...pod, v: 2 } }))
      expect(await isChanged(two, 2)).toBe(true)

      const changed = await revisionNow()
      expect(await isChanged(changed, 2)).toBe(false)
      await objects.guaranteedUpdate(key('a'), async () => ({ remove: true }))
      expect(await isChanged(changed, 2)).toBe(true)
      const known = await revisionNow()
      const keys = [key('a'), key('b'), '/registry/elsewhere/x']
      const versions = await Promise.all(keys.map((each) => store.versionOf(each)))
      expect(versions.map(({ modRevision }) => modRevision)).toEqual([0, changed, two + 1])
      expect(versions.map(({ revision }) => revision)).toEqual([known, known, known])
    },
  )

  labTest(
    'returns an error for compacted revisions',
    {
      scenario: 'After a compaction, a client asks for an older revision, in a range and in a watch.',
      rule: 'CompactedError, so that the API server can say 410.',
      source: SOURCE,
      timeoutMs: 20_000,
    },
    async () => {
      const objects = new ObjectStore(store)
      const key = '/registry/compacted/a'
      const first = await objects.create(key, object('a', { v: 1 }))
      const second = await objects.guaranteedUpdate(key, async (pod) => ({ put: { ...pod, v: 2 } }))
      await store.compact(Number(second.metadata.resourceVersion))
      const old = Number(first?.metadata.resourceVersion)
      await expect(store.range({ ...singleKey(key), revision: old })).rejects.toMatchObject({ name: 'CompactedError' })
      const watch = store.watch({ ...prefixRange('/registry/compacted/'), startRevision: old })
      const drain = async () => {
        for await (const _batch of watch) expect.fail('it still knows')
      }
      await expect(drain()).rejects.toMatchObject({ name: 'CompactedError' })
    },
  )
}
