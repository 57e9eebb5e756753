/**
 * Compaction of the complete store: the given code, which only visits changed keys, compared with `compactVersions` for each key.
 */
import { expect } from 'vitest'
import { MvccStore } from '#etcd/given/mvcc/store.ts'
import { compactVersions, type Version } from '#etcd/mvcc/versions.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { deleteRequest, putRequest } from '#testing/etcd-requests.ts'
import { labTest } from '#testing/lab-test.ts'

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f']

labTest(
  'a compaction removes exactly the old versions of each key',
  {
    scenario:
      'Keys are put and deleted at random, and the store is compacted several times. Once it is restored from its contents.',
    rule: 'All versions after the compacted revision stay, and the newest one before it, unless that one is a deletion.',
    source: 'etcd server/storage/mvcc/key_index.go, compact',
  },
  ({ seed }) => {
    for (const number of seeds(30)) {
      seed(number)
      const random = createRandom(number)
      let store = new MvccStore()
      const expected = new Map<string, readonly Version[]>()
      for (let step = 0; step < 200; step++) {
        const key = random.pick(KEYS)
        const before = store.revision
        if (random.chance(0.3)) store.deleteRange(deleteRequest(key))
        else store.put(putRequest(key, `${step}`))
        const kv = store.get(key)
        if (store.revision > before) {
          const version = { revision: store.revision, ...(kv && { kv }) }
          expected.set(key, [...(expected.get(key) ?? []), version])
        }
        const oldest = Math.max(store.compactRevision + 1, 1)
        if (oldest <= store.revision && random.chance(0.1)) {
          store.compact(oldest + random.below(store.revision - oldest + 1))
          for (const [key, versions] of expected) expected.set(key, compactVersions(versions, store.compactRevision))
        }
        if (step === 100) {
          const restored = new MvccStore()
          restored.restore(store.contents())
          store = restored
        }
      }
      const all = [...expected].flatMap(([key, versions]) => versions.map((version) => ({ key, ...version })))
      all.sort((a, b) => a.revision - b.revision)
      const held = [...store.contents().versions].map(({ key, revision, kv }) => ({ key, revision, ...(kv && { kv }) }))
      expect(held, `all versions, seed ${number}`).toEqual(all)
      const live = KEYS.filter((key) => expected.get(key)?.at(-1)?.kv)
      expect([...store.keysIn({ key: 'a', rangeEnd: '\0' })].filter((key) => store.get(key))).toEqual(live)
    }
  },
)
