import { describe, expect } from 'vitest'
import { MvccStore } from '#etcd/given/mvcc/store.ts'
import type { KeyValue, RangeRequest } from '#etcd/given/mvcc/types.ts'
import * as byteRangeModule from '#etcd/mvcc/byte-range.ts'
import { applyPut, applyRange } from '#etcd/mvcc/operations.ts'
import * as selectionModule from '#etcd/mvcc/selection.ts'
import * as versionsModule from '#etcd/mvcc/versions.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { deleteRequest, putRequest, rangeRequest } from '#testing/etcd-requests.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'

const { isInRange } = withFrozenInputs(byteRangeModule)
const { selectKvs } = withFrozenInputs(selectionModule)
const { nextKeyValue, versionAt } = withFrozenInputs(versionsModule)

const kv = (key: string, modRevision: number, different: object = {}) => ({
  key,
  createRevision: modRevision,
  modRevision,
  version: 1,
  value: `value of ${key}`,
  lease: '0',
  ...different,
})

describe('isInRange', () => {
  labTest(
    'reads key and rangeEnd as etcd does',
    {
      scenario: 'Keys are compared with a single key, a range, "from this key on", and all keys.',
      rule: 'A range goes from key up to rangeEnd, in byte order, without rangeEnd itself.',
      source: 'etcd rpc.proto, RangeRequest',
    },
    () => {
      const keys = ['B', 'a', 'b', 'ba', 'c', '\xff']
      const expectInside = (key: string, rangeEnd: string, inside: string[]) => {
        noteInput({ range: { key, rangeEnd }, keys })
        expect(
          keys.filter((each) => isInRange(each, { key, rangeEnd })),
          'keys in the range',
        ).toEqual(inside)
      }
      expectInside('b', 'c', ['b', 'ba'])
      expectInside('a', 'c', ['a', 'b', 'ba'])
      expectInside('\0', 'b', ['B', 'a'])
      expectInside('b', 'b', [])
      expectInside('c', 'a', [])
      noteRule('If rangeEnd is empty, the range is only the key itself.')
      expectInside('b', '', ['b'])
      noteRule('If rangeEnd is a zero byte, the range has no upper end.')
      expectInside('b', '\0', ['b', 'ba', 'c', '\xff'])
      expectInside('\0', '\0', keys)
    },
  )
})

describe('versions of a key', () => {
  const story = {
    scenario: 'A key was created at revision 3, changed at 5, deleted at 8 and created again at 9.',
    rule: 'A read at a revision sees the key as it was then.',
    source: 'etcd server/storage/mvcc/key_index.go',
  }

  labTest('are found by revision', story, () => {
    const versions = [
      { revision: 3, kv: kv('k', 3) },
      { revision: 5, kv: kv('k', 5) },
      { revision: 8 },
      { revision: 9, kv: kv('k', 9) },
    ]
    const seen = [2, 3, 4, 5, 7, 8, 9, 99].map(
      (revision) => `at ${revision}: ${versionAt(versions, revision)?.modRevision ?? 'none'}`,
    )
    expect(seen).toEqual([
      'at 2: none',
      'at 3: 3',
      'at 4: 3',
      'at 5: 5',
      'at 7: 5',
      'at 8: none',
      'at 9: 9',
      'at 99: 9',
    ])
  })

  labTest('begin with 1 when the key is created', story, () => {
    noteRule('A new key is created at this revision, with version 1. Its value and lease are those of the put.')
    const put = { key: 'k', value: 'v', lease: '7' }
    noteScenario('A key that does not exist is put.')
    noteInput({ put, revision: 3 })
    expect(nextKeyValue(undefined, put, 3)).toEqual({ ...put, createRevision: 3, modRevision: 3, version: 1 })

    noteRule('createRevision and modRevision are those of the key’s first and last put, and version counts its puts.')
    const previous = { ...put, createRevision: 3, modRevision: 5, version: 2 }
    const again = { key: 'k', value: '', lease: '0' }
    noteScenario('A key that exists is put again.')
    noteInput({ previous, put: again, revision: 7 })
    expect(nextKeyValue(previous, again, 7)).toEqual({ ...again, createRevision: 3, modRevision: 7, version: 3 })
  })
})

describe('selectKvs', () => {
  const found = [
    kv('a', 17, { createRevision: 2, version: 4, value: '1' }),
    kv('b', 3, { value: 'b' }),
    kv('c', 5, { value: 'C' }),
  ]
  const select = (options: Partial<RangeRequest>) => {
    noteInput(options)
    return selectKvs(found, rangeRequest({ key: 'a', ...options }))
  }
  const expectKeys = (options: Partial<RangeRequest>, keys: string) =>
    expect(
      select(options)
        .kvs.map(({ key }) => key)
        .join(' '),
      'keys',
    ).toBe(keys)
  const story = (rule: string) => ({
    scenario:
      'The keys a, b and c were found. They have the createRevisions 2, 3 and 5, the modRevisions 17, 3 and 5, the versions 4, 1 and 1, and the values "1", "b" and "C".',
    rule,
    source: 'etcd rpc.proto, RangeRequest and RangeResponse',
  })

  const limit = story('The limit comes after filtering and sorting, and keeps the first key-values. 0 means no limit.')
  labTest('limits after sorting, and says whether there are more', limit, () => {
    expectKeys({}, 'a b c')
    expectKeys({ limit: 2 }, 'a b')
    expectKeys({ limit: 4 }, 'a b c')
    expectKeys({ sortTarget: 'MOD', limit: 1 }, 'b')
    expectKeys({ minCreateRevision: 3, limit: 1 }, 'b')

    noteRule('`more` is true only if the limit has removed some. What the filters remove does not count.')
    expect(select({}).more, 'more').toBe(false)
    expect(select({ limit: 2 }).more, 'more').toBe(true)
    expect(select({ limit: 3 }).more, 'more').toBe(false)
    expect(select({ minModRevision: 4 }).more, 'more').toBe(false)
    expect(select({ minModRevision: 4, limit: 1 }).more, 'more').toBe(true)
    expect(select({ minModRevision: 4, limit: 2 }).more, 'more').toBe(false)

    noteRule('`count` is the number of all key-values that were found, before filters and limit.')
    expect(select({ minModRevision: 4, limit: 1 }).count, 'count').toBe(3)
  })

  const sort = story('Sort by sortTarget: numbers as numbers, and strings in byte order. NONE means ascending.')
  labTest('sorts by any field, in either order', sort, () => {
    expectKeys({ sortOrder: 'ASCEND' }, 'a b c')
    expectKeys({ sortOrder: 'DESCEND' }, 'c b a')
    expectKeys({ sortTarget: 'MOD', sortOrder: 'ASCEND' }, 'b c a')
    expectKeys({ sortTarget: 'MOD', sortOrder: 'DESCEND' }, 'a c b')
    expectKeys({ sortTarget: 'VALUE' }, 'a c b')
    expectKeys({ sortTarget: 'CREATE', sortOrder: 'DESCEND' }, 'c b a')
    noteRule('Key-values that are equal in the sorted field stay in key order, in both directions.')
    expectKeys({ sortTarget: 'VERSION', sortOrder: 'ASCEND' }, 'b c a')
    expectKeys({ sortTarget: 'VERSION', sortOrder: 'DESCEND' }, 'a b c')
  })

  const filter = story('A key-value must be within all four bounds. They are inclusive, and 0 means no bound.')
  labTest('filters by revisions, and includes the bounds', filter, () => {
    expectKeys({ minModRevision: 5 }, 'a c')
    expectKeys({ maxModRevision: 5 }, 'b c')
    expectKeys({ minCreateRevision: 3 }, 'b c')
    expectKeys({ maxCreateRevision: 3 }, 'a b')
    expectKeys({ minModRevision: 4, maxModRevision: 16 }, 'c')
    expectKeys({ minModRevision: 5, maxCreateRevision: 3 }, 'a')
  })

  const onlyCount = story(
    'With countOnly, the response has the number of all that were found, no kvs, and `more` is false.',
  )
  labTest('leaves out the values, or returns only the count', onlyCount, () => {
    expect(select({ countOnly: true, limit: 1, minModRevision: 4 })).toEqual({ kvs: [], more: false, count: 3 })
    noteRule('With keysOnly, the response has copies whose values are empty. The values go last, after sorting.')
    expect(select({ keysOnly: true }).kvs, 'kvs').toEqual(found.map((each) => ({ ...each, value: '' })))
    expectKeys({ keysOnly: true, sortTarget: 'VALUE' }, 'a c b')
  })
})

describe('the revision asked for', () => {
  labTest(
    'is the newest one if it is 0 or less, and must not be compacted or in the future',
    {
      scenario: 'A store is at revision 9 and was compacted at 5. Reads ask for different revisions.',
      rule: 'A revision of 0 or less means the newest one.',
      source: 'etcd api/v3rpc/rpctypes, ErrCompacted and ErrFutureRev',
    },
    () => {
      const read: (number | undefined)[] = []
      const store = {
        revision: 9,
        compactRevision: 5,
        keysIn: () => ['k'],
        get(_key: string, revision?: number) {
          read.push(revision)
          return undefined
        },
      }
      const expectRead = (revision: number, outcome: string) => {
        noteInput({ revision })
        const refused = refusal(() => applyRange(store, rangeRequest({ key: 'k', revision })))
        expect(refused || `reads at ${read.pop() ?? 9}`).toBe(outcome)
      }
      expectRead(0, 'reads at 9')
      expectRead(-1, 'reads at 9')
      noteRule(
        'A read at a revision has the same answer for ever. It is refused only where the store cannot promise that.',
      )
      expectRead(5, 'reads at 5')
      expectRead(9, 'reads at 9')
      expectRead(4, 'etcdserver: mvcc: required revision has been compacted')
      expectRead(1, 'etcdserver: mvcc: required revision has been compacted')
      expectRead(10, 'etcdserver: mvcc: required revision is a future revision')
    },
  )
})

describe('the store', () => {
  labTest(
    'is empty at revision 1',
    {
      scenario: 'Nothing was ever written.',
      rule: 'A store begins at revision 1. It has no keys.',
      source: 'etcd server/storage/mvcc/kvstore.go, NewStore',
    },
    () => {
      const store = new MvccStore()
      expect(store.range(rangeRequest({ key: 'a', rangeEnd: '\0' }))).toEqual({ kvs: [], more: false, count: 0 })
      noteRule('A revision that the store has not reached yet cannot be read.')
      expect(refusal(() => store.range(rangeRequest({ key: 'a', revision: 2 })))).toContain('is a future revision')
    },
  )

  labTest(
    'does not count a delete that finds nothing',
    {
      scenario: 'Everything in an empty store is deleted.',
      rule: 'A delete that finds nothing changes nothing: there is no new revision and no event.',
      source: 'etcd server/storage/mvcc/kvstore_txn.go',
    },
    () => {
      const store = new MvccStore()
      expect(store.deleteRange(deleteRequest('a', { rangeEnd: '\0' }))).toEqual({ deleted: 0, prevKvs: [] })
      expect({ revision: store.revision, changes: store.changesFrom(0) }).toEqual({ revision: 1, changes: [] })
    },
  )

  labTest(
    'gives every change the next revision, starting with 2',
    {
      scenario: 'An empty store is at revision 1. Two keys are put, one of them twice.',
      rule: 'Each write increases the revision by one.',
      source: 'etcd, "Data model": https://etcd.io/docs/v3.5/learning/data_model/',
    },
    () => {
      const store = new MvccStore()
      store.put(putRequest('a', '1'))
      store.put(putRequest('b', '2'))
      store.put(putRequest('a', '3'))
      expect(store.revision, 'revision after three puts').toBe(4)
      expect(store.get('a'), 'the key a').toEqual(kv('a', 4, { createRevision: 2, version: 2, value: '3' }))

      noteRule('All changes of one write get the same revision.')
      noteScenario(
        'A transaction has changed another key already, so revision and writeRevision are both 7. It puts k.',
      )
      const written: KeyValue[] = []
      const view = { revision: 7, compactRevision: -1, get: () => undefined, keysIn: () => [] }
      const write = {
        ...view,
        writeRevision: 7,
        set: (one: KeyValue) => void written.push(one),
        delete() {},
        requireLease() {},
      }
      applyPut(write, putRequest('k', 'v'))
      expect(written, 'what is set').toEqual([kv('k', 7, { value: 'v' })])
    },
  )

  labTest(
    'returns the previous key-value of a put only on request',
    {
      scenario: 'A new key is put with prevKv, then again with it, and then without it.',
      rule: 'The response has the previous key-value only if the request has prevKv, and if there was one.',
      source: 'etcd rpc.proto, PutRequest.prev_kv',
    },
    () => {
      const store = new MvccStore()
      expect(store.put(putRequest('a', '1', { prevKv: true })), 'the first response').toEqual({})
      expect(store.put(putRequest('a', '2', { prevKv: true })), 'the second response').toEqual({
        prevKv: kv('a', 2, { value: '1' }),
      })
      expect(store.put(putRequest('a', '3')), 'the third response').toEqual({})
    },
  )

  labTest(
    'can keep the value or the lease of an existing key',
    {
      scenario: 'The key k has the value "v" and the lease 5. It is put again.',
      rule: 'With ignoreValue, the key keeps its value, and with ignoreLease its lease. Otherwise, the request decides, also if its value is empty or its lease is "0".',
      source: 'etcd rpc.proto, PutRequest',
    },
    () => {
      const rows = [
        { request: { value: '', lease: '6', ignoreValue: true }, after: { value: 'v', lease: '6' } },
        { request: { value: '', lease: '0', ignoreValue: true }, after: { value: 'v', lease: '0' } },
        { request: { value: 'w', lease: '0', ignoreLease: true }, after: { value: 'w', lease: '5' } },
        { request: { value: '', lease: '0', ignoreValue: true, ignoreLease: true }, after: { value: 'v', lease: '5' } },
        { request: { value: '', lease: '0' }, after: { value: '', lease: '0' } },
        { request: { value: 'v', lease: '5' }, after: { value: 'v', lease: '5' } },
      ]
      for (const { request, after } of rows) {
        noteInput(request)
        const store = new MvccStore()
        store.put(putRequest('k', 'v', { lease: '5' }))
        store.put(putRequest('k', request.value, request))
        expect(store.get('k'), 'the key').toMatchObject({ ...after, version: 2 })
      }

      noteRule('With ignoreValue or ignoreLease, the key must exist. Its value may be empty.')
      for (const ignored of ['ignoreValue', 'ignoreLease']) {
        const store = new MvccStore()
        const request = putRequest('x', '', { [ignored]: true })
        noteScenario(`A key that does not exist is put with ${ignored}.`)
        expect(
          refusal(() => store.put(request)),
          'the error',
        ).toBe('etcdserver: key not found')
        noteScenario(`A key whose value is empty is put with ${ignored}.`)
        store.put(putRequest('x', ''))
        expect(
          refusal(() => store.put(request)),
          'the error',
        ).toBe('')
      }
    },
  )

  labTest(
    'reads every revision of the past, and none of the future',
    {
      scenario: 'A key is put at 2, put at 3, deleted at 4.',
      rule: 'A range at a revision sees the store as it was then. A future revision is an error.',
      source: 'etcd api/v3rpc/rpctypes, ErrFutureRev',
    },
    () => {
      const store = new MvccStore()
      store.put(putRequest('k', 'old'))
      store.put(putRequest('k', 'new'))
      store.deleteRange(deleteRequest('k'))
      const valueAt = (revision: number) => store.range(rangeRequest({ key: 'k', revision })).kvs[0]?.value ?? 'none'
      expect([1, 2, 3, 4, 0].map((revision) => `${revision}: ${valueAt(revision)}`)).toEqual([
        '1: none',
        '2: old',
        '3: new',
        '4: none',
        '0: none',
      ])
      expect(refusal(() => valueAt(5))).toContain('etcdserver: mvcc: required revision is a future revision')
    },
  )

  labTest(
    'answers a range with the options of its request',
    {
      scenario: 'The keys a, b, c and d were put, and a was deleted. A client asks for all keys, with the limit 2.',
      rule: 'Only keys that exist at the revision are found. selectKvs makes the response from all of them, and from the request.',
      source: 'etcd rpc.proto, RangeRequest',
    },
    () => {
      const store = new MvccStore()
      for (const key of ['d', 'c', 'b', 'a']) store.put(putRequest(key, key))
      store.deleteRange(deleteRequest('a'))
      const { kvs, more, count } = store.range(rangeRequest({ key: 'a', rangeEnd: '\0', limit: 2 }))
      expect({ keys: kvs.map(({ key }) => key), more, count }).toEqual({ keys: ['b', 'c'], more: true, count: 3 })
    },
  )

  labTest(
    'deletes a range at one revision, and takes none for deleting nothing',
    {
      scenario: 'Keys a/1, a/2 and b exist. The prefix a/ is deleted, twice.',
      rule: 'A delete removes all keys of its range at one revision. With prevKv, it returns them in key order.',
      source: 'etcd server/storage/mvcc/kvstore_txn.go',
    },
    () => {
      const store = new MvccStore()
      for (const key of ['a/2', 'b', 'a/1']) store.put(putRequest(key, `value of ${key}`))
      const removePrefix = () => store.deleteRange(deleteRequest('a/', { rangeEnd: 'a0', prevKv: true }))
      expect(removePrefix(), 'the response').toEqual({ deleted: 2, prevKvs: [kv('a/1', 4), kv('a/2', 2)] })
      expect(store.revision, 'the revision').toBe(5)

      noteRule('A request that changes nothing deletes 0 keys, and uses no revision.')
      expect(removePrefix(), 'the second response').toEqual({ deleted: 0, prevKvs: [] })
      expect(store.revision, 'the revision').toBe(5)
      noteInput('a/2 is put again, and the prefix is deleted once more')
      store.put(putRequest('a/2', 'value of a/2'))
      expect(removePrefix(), 'the third response').toEqual({ deleted: 1, prevKvs: [kv('a/2', 6)] })

      noteRule('Without prevKv, the response has only the number of deleted keys.')
      noteInput('b is deleted, without prevKv')
      expect(store.deleteRange(deleteRequest('b')), 'the response').toEqual({ deleted: 1, prevKvs: [] })
    },
  )

  labTest(
    'answers as a plain list of snapshots would',
    {
      scenario:
        'Hundreds of random puts and deletes; after each, a copy of the whole store is kept. Then random reads at random revisions.',
      rule: 'The store at a revision is what it was when that revision was made.',
      source: 'etcd, "Data model"',
    },
    ({ seed }) => {
      for (const number of seeds(15)) {
        seed(number)
        const random = createRandom(number)
        const store = new MvccStore()
        const snapshots: Map<string, string>[] = [new Map(), new Map()]
        const someKey = () => 'k'.repeat(1 + random.below(2)) + random.below(20)
        for (let write = 0; write < 200; write++) {
          const model = new Map(snapshots.at(-1))
          const key = someKey()
          if (random.chance(0.3)) {
            for (const held of model.keys()) if (held >= key && held < `${key}5`) model.delete(held)
            if (store.deleteRange(deleteRequest(key, { rangeEnd: `${key}5` })).deleted === 0) continue
          } else {
            model.set(key, String(write))
            store.put(putRequest(key, String(write)))
          }
          snapshots.push(model)
        }
        for (let read = 0; read < 30; read++) {
          const revision = 1 + random.below(store.revision)
          const key = someKey()
          const { kvs } = store.range(rangeRequest({ key, rangeEnd: '\0', revision }))
          const expected = [...snapshots[revision]!].filter(([held]) => held >= key).sort()
          const got = kvs.map((one) => `${one.key}=${one.value}`)
          expect(got.join(' '), `keys from ${key} on at revision ${revision}, seed ${number}`).toBe(
            expected.map((pair) => pair.join('=')).join(' '),
          )
        }
      }
    },
  )
})
