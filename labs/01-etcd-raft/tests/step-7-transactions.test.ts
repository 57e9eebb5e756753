import { describe, expect } from 'vitest'
import { MvccStore } from '#etcd/given/mvcc/store.ts'
import type { Compare, KeyValue, RequestOp } from '#etcd/given/mvcc/types.ts'
import * as txnModule from '#etcd/mvcc/txn.ts'
import type { Versions } from '#etcd/mvcc/versions.ts'
import * as versionsModule from '#etcd/mvcc/versions.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { deleteRequest, putRequest, rangeRequest, txnRequest } from '#testing/etcd-requests.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'

const { checkCompaction, checkTxn, checkWritesOnce, chooseBranch, compareHolds } = withFrozenInputs(txnModule)
const { compactVersions } = withFrozenInputs(versionsModule)

const compare = (different: Partial<Compare>): Compare => ({
  key: 'k',
  rangeEnd: '',
  result: 'EQUAL',
  target: 'MOD',
  ...different,
})
const put = (key: string, value = ''): RequestOp => ({ requestPut: putRequest(key, value) })
const remove = (key: string, rangeEnd = ''): RequestOp => ({ requestDeleteRange: deleteRequest(key, { rangeEnd }) })
const get = (key: string): RequestOp => ({ requestRange: rangeRequest({ key }) })
const nested = (success: RequestOp[], failure: RequestOp[] = []): RequestOp => ({
  requestTxn: txnRequest({ success, failure }),
})

function expectVerdict(holds: boolean, one: Compare, kv: KeyValue | undefined): void {
  const { key: _key, rangeEnd: _rangeEnd, ...comparison } = one
  noteInput(comparison)
  expect(compareHolds(one, kv), 'whether the comparison is true').toBe(holds)
}

describe('compareHolds', () => {
  const held = { key: 'k', createRevision: 3, modRevision: 7, version: 2, value: 'm', lease: '9007199254740993' }

  labTest(
    'compares a field of the key with the given value',
    {
      scenario: 'A key of version 2, created at 3, changed at 7, with the value "m" and the lease 9007199254740993.',
      rule: '`target` names the field of the key, and `result` how to compare it with the given value. Values compare in byte order.',
      source: 'etcd rpc.proto, Compare',
    },
    () => {
      const targets = [
        { target: 'MOD', field: 'modRevision', given: [6, 7, 10] },
        { target: 'CREATE', field: 'createRevision', given: [2, 3, 10] },
        { target: 'VERSION', field: 'version', given: [1, 2, 10] },
        { target: 'VALUE', field: 'value', given: ['Z', 'm', 'ma'] },
        { target: 'LEASE', field: 'lease', given: ['5', held.lease, '9100000000000000'] },
      ] as const
      // For a given value that is below the key's, equal to it, and above it.
      const verdicts = [
        { result: 'EQUAL', holds: [false, true, false] },
        { result: 'NOT_EQUAL', holds: [true, false, true] },
        { result: 'GREATER', holds: [true, false, false] },
        { result: 'LESS', holds: [false, false, true] },
      ] as const
      for (const { target, field, given } of targets) {
        for (const { result, holds } of verdicts) {
          for (const [at, value] of given.entries())
            expectVerdict(holds[at]!, compare({ target, result, [field]: value }), held)
        }
      }

      noteRule('If the comparison has no value for its target, it compares with 0, or with an empty string for VALUE.')
      for (const { target } of targets) {
        expectVerdict(false, compare({ target }), held)
        expectVerdict(true, compare({ target, result: 'GREATER' }), held)
      }
    },
  )

  labTest(
    'compares lease IDs that are too large for a JavaScript number',
    {
      scenario:
        'A key has the lease 9007199254740993. One lease ID differs from it only in its last bit, and others have fewer or more digits.',
      rule: 'Lease IDs are 64-bit numbers: compare them as BigInt.',
      source: 'etcd rpc.proto, Compare.lease',
    },
    () => {
      expectVerdict(false, compare({ target: 'LEASE', lease: '9007199254740992' }), held)
      expectVerdict(true, compare({ target: 'LEASE', lease: '9007199254740993' }), held)
      expectVerdict(true, compare({ target: 'LEASE', result: 'GREATER', lease: '99' }), held)
      expectVerdict(true, compare({ target: 'LEASE', result: 'LESS', lease: '10000000000000000' }), held)
    },
  )

  labTest(
    'uses 0 for a key that does not exist, except for its value',
    {
      scenario: 'The key does not exist. This is how a client asks "create it only if it is not there".',
      rule: 'Revisions, version and lease of a missing key are 0.',
      source: 'etcd server/etcdserver/txn, applyCompare',
    },
    () => {
      expectVerdict(true, compare({ modRevision: 0 }), undefined)
      expectVerdict(true, compare({}), undefined)
      expectVerdict(false, compare({ target: 'VERSION', result: 'GREATER', version: 0 }), undefined)
      expectVerdict(true, compare({ target: 'LEASE' }), undefined)
      expectVerdict(true, compare({ target: 'CREATE' }), undefined)
      expectVerdict(true, compare({ target: 'VERSION' }), undefined)
      expectVerdict(true, compare({ result: 'LESS', modRevision: 5 }), undefined)
      expectVerdict(false, compare({ modRevision: 5 }), undefined)

      noteRule('A missing key has no value, so every comparison of its value is false.')
      expectVerdict(false, compare({ target: 'VALUE', result: 'LESS', value: 'x' }), undefined)
      expectVerdict(false, compare({ target: 'VALUE', value: '' }), undefined)
      expectVerdict(false, compare({ target: 'VALUE', result: 'NOT_EQUAL', value: 'x' }), undefined)
      noteRule('An empty value is a value.')
      noteScenario('The key exists, and its value is empty.')
      expect(compareHolds(compare({ target: 'VALUE', value: '' }), { ...held, value: '' }), 'VALUE EQUAL ""').toBe(true)
    },
  )
})

describe('applyTxn', () => {
  labTest(
    'runs `success` if there are no comparisons',
    {
      scenario: 'A transaction without comparisons reads one key of an empty store.',
      rule: 'Without comparisons, none is false, so `success` runs.',
      source: 'etcd rpc.proto, TxnRequest',
    },
    () => {
      const { succeeded, responses } = new MvccStore().txn(txnRequest({ success: [get('k')] }))
      expect(succeeded, 'succeeded').toBe(true)
      expect(responses).toMatchObject([{ responseRange: { kvs: [], count: 0 } }])
    },
  )

  labTest(
    'runs `success` or `failure`: this is how Kubernetes updates an object',
    {
      scenario: 'Two clients have read the key at revision 2 and both want to change it.',
      rule: 'If all comparisons are true, `success` runs. Otherwise `failure` runs, which reads the current value here.',
      source: 'etcd rpc.proto, TxnRequest',
    },
    () => {
      const store = new MvccStore()
      store.put(putRequest('k', 'original'))
      const update = (value: string) =>
        store.txn(
          txnRequest({ compare: [compare({ modRevision: 2 })], success: [put('k', value)], failure: [get('k')] }),
        )
      expect(update('first')).toMatchObject({ succeeded: true, responses: [{ responsePut: {} }] })
      const second = update('second')
      expect(second.succeeded, 'whether the second update succeeded').toBe(false)
      expect(second.responses[0]!.responseRange!.kvs[0]).toMatchObject({ value: 'first', modRevision: 3 })
      expect(store.revision, 'revision').toBe(3)
    },
  )

  labTest(
    'gives all its changes the same revision, and later operations see earlier ones',
    {
      scenario: 'One transaction puts two keys, deletes a third, and reads.',
      rule: 'A transaction is atomic: its operations run one after the other, at one revision.',
      source: 'etcd server/etcdserver/txn',
    },
    () => {
      const store = new MvccStore()
      store.put(putRequest('c', 'x'))
      const { responses } = store.txn(
        txnRequest({ success: [put('a', '1'), put('b', '2'), remove('c'), get('a'), get('c')] }),
      )
      expect(store.revision, 'revision').toBe(3)
      expect([store.get('a'), store.get('b')].map((kv) => kv?.modRevision)).toEqual([3, 3])
      expect(responses[3]!.responseRange!.kvs[0]!.value, 'value of the key put before').toBe('1')
      expect(responses[4]!.responseRange!.count, 'count of the key deleted before').toBe(0)
      const [change, ...others] = store.changesFrom(3)
      expect(change!.events.map(({ type, kv }) => `${type} ${kv.key}`)).toEqual(['PUT a', 'PUT b', 'DELETE c'])
      expect(others).toEqual([])
    },
  )

  labTest(
    'needs every comparison, and compares all keys of a range',
    {
      scenario:
        'a was changed at revision 2, and b at 3. One of two comparisons is false, or one key of a range is too new.',
      rule: 'All comparisons must be true, and for a range, they must be true for every key.',
      source: 'etcd rpc.proto, Compare.range_end',
    },
    () => {
      const store = new MvccStore()
      store.put(putRequest('a', '1'))
      store.put(putRequest('b', '2'))
      const holds = (...compares: Compare[]) => store.txn(txnRequest({ compare: compares })).succeeded
      const ab = holds(compare({ key: 'a', modRevision: 2 }), compare({ key: 'b', modRevision: 2 }))
      expect(ab, 'a was changed at 2, b at 3: are both at 2?').toBe(false)
      const below = (modRevision: number) => holds(compare({ key: 'a', rangeEnd: 'c', result: 'LESS', modRevision }))
      expect(below(4), 'all keys from a to c are below revision 4').toBe(true)
      expect(below(3), 'all keys from a to c are below revision 3').toBe(false)
      expect(
        holds(compare({ key: 'a', modRevision: 3 }), compare({ key: 'b', modRevision: 3 })),
        'are both at 3?',
      ).toBe(false)
      expect(
        holds(compare({ key: 'a', modRevision: 2 }), compare({ key: 'b', modRevision: 3 })),
        'is a at 2, and b at 3?',
      ).toBe(true)
    },
  )

  labTest(
    'chooses the branches of nested transactions before anything runs',
    {
      scenario: 'A transaction on an empty store has nested transactions in both of its branches.',
      rule: '`nested` has one branch for each nested transaction among the chosen operations, in order, and at every depth.',
      source: 'etcd server/etcdserver/txn, compareToPath',
    },
    () => {
      const never = [compare({ modRevision: 9 })]
      const failing: RequestOp = {
        requestTxn: txnRequest({ compare: never, success: [put('x')], failure: [put('y')] }),
      }
      const failed = { succeeded: false, operations: [put('y')], nested: [] }
      const chosen = [get('k'), failing, put('p'), nested([failing])]
      const branches = [failed, { succeeded: true, operations: [failing], nested: [failed] }]
      const other = [nested([put('z')])]

      noteInput('no comparisons; success: a get, a transaction that fails, a put, and a transaction with one inside')
      const first = chooseBranch(new MvccStore(), txnRequest({ success: chosen, failure: other }))
      expect(first).toEqual({ succeeded: true, operations: chosen, nested: branches })
      noteInput(
        'a false comparison; failure: a get, a transaction that fails, a put, and a transaction with one inside',
      )
      const second = chooseBranch(new MvccStore(), txnRequest({ compare: never, success: other, failure: chosen }))
      expect(second).toEqual({ succeeded: false, operations: chosen, nested: branches })

      noteRule('A nested comparison does not see the changes of earlier operations.')
      noteScenario('A transaction puts the key new. Then a nested transaction compares: the modRevision of new is 0.')
      const absent = txnRequest({ compare: [compare({ key: 'new', modRevision: 0 })], success: [put('yes')] })
      const { responses } = new MvccStore().txn(txnRequest({ success: [put('new'), { requestTxn: absent }] }))
      expect(responses[1]!.responseTxn?.succeeded, 'whether the nested transaction succeeded').toBe(true)
    },
  )

  labTest(
    'changes nothing when an operation fails',
    {
      scenario: 'The second operation of a transaction asks for a future revision.',
      rule: 'A transaction changes everything or nothing.',
      source: 'etcd server/etcdserver/txn',
    },
    () => {
      const store = new MvccStore()
      const future = { requestRange: rangeRequest({ key: 'a', revision: 99 }) }
      expect(refusal(() => store.txn(txnRequest({ success: [put('a', '1'), future] })))).toContain('future revision')
      expect(store.get('a')).toBeUndefined()
      expect(store.revision, 'revision').toBe(1)
      expect(store.changesFrom(0)).toEqual([])
    },
  )
})

/** `'put a; txn { delete a to c } else { get a }'` */
function describeOperations(operations: readonly RequestOp[]): string {
  const texts = operations.map(({ requestPut, requestDeleteRange: range, requestTxn: txn, requestRange }) => {
    if (requestPut) return `put ${requestPut.key}`
    if (txn) return `txn { ${describeOperations(txn.success)} } else { ${describeOperations(txn.failure)} }`
    if (!range) return `get ${requestRange?.key}`
    return range.rangeEnd === ''
      ? `delete ${range.key}`
      : `delete ${range.key} to ${range.rangeEnd.replace('\0', 'the end')}`
  })
  return texts.join('; ') || 'nothing'
}

describe('checkWritesOnce', () => {
  const story = {
    scenario: 'A transaction has several operations. Some of them are about the same key.',
    rule: 'No key may be put twice, or both put and deleted, wherever the two operations stand in the list.',
    source: 'etcd server/etcdserver/api/v3rpc/key.go, checkIntervals',
  }
  const refused = 'etcdserver: duplicate key given in txn request'

  function expectError(error: string, ...operations: RequestOp[]): void {
    noteInput(describeOperations(operations))
    expect(refusal(() => checkWritesOnce(operations)) || 'no error').toBe(error || 'no error')
  }
  const expectRefused = (...operations: RequestOp[]) => expectError(refused, ...operations)
  const expectAllowed = (...operations: RequestOp[]) => expectError('', ...operations)

  labTest('refuses two puts of a key, and a put of a key that is also deleted', story, () => {
    expectRefused(put('a'), put('b'), put('a'))
    expectRefused(put('a'), put('b'), get('a'), put('b'))
    expectRefused(put('b'), remove('b'))
    expectRefused(put('x'), put('b'), remove('a', 'c'))
    expectRefused(remove('x'), remove('a', 'c'), put('b'))
    expectRefused(remove('a', 'zz'), put('z'))
  })

  labTest('looks into nested transactions, at every depth', story, () => {
    noteRule('The writes of both branches of a nested transaction count against all other operations of the list.')
    expectRefused(put('a'), nested([put('b')], [put('a')]))
    expectRefused(nested([put('b'), put('a')]), put('a'))
    expectRefused(nested([remove('a', 'zz')]), put('z'))
    expectRefused(nested([], [remove('x'), remove('a')]), put('a'))
    expectRefused(remove('a'), nested([put('b')], [put('a')]))
    expectRefused(nested([put('a')]), nested([], [put('a')]))
    expectRefused(put('a'), nested([nested([], [put('a')])]))

    noteRule('Each branch of a nested transaction is a list of its own, which must not write a key twice.')
    expectRefused(nested([put('a'), put('a')]))
    expectRefused(nested([], [put('a'), remove('a', 'c')]))
    expectRefused(nested([nested([put('a'), put('a')])]))
    expectRefused(nested([put('a'), nested([], [put('a')])]))
  })

  labTest('allows operations that do not conflict', story, () => {
    noteRule('Reading a key is no write, and a deleted range does not include its end.')
    expectAllowed()
    expectAllowed(put('a'), put('b'), remove('c', 'd'), get('a'))
    expectAllowed(remove('a', 'c'), put('c'))
    expectAllowed(remove('a'), put('ab'))
    noteRule('Deleting a key twice is allowed.')
    expectAllowed(remove('a'), remove('a'))
    expectAllowed(remove('a', 'c'), remove('b', 'd'))
    noteRule('The two branches of a nested transaction never both run, so both may write the same key.')
    expectAllowed(nested([put('a')], [put('a')]))
    expectAllowed(nested([put('a')], [remove('a')]), put('b'))
    expectAllowed(nested([nested([put('a')], [put('a')])]))
  })

  labTest('checks both branches', story, () => {
    expect(refusal(() => checkTxn(txnRequest({ success: [put('a')], failure: [put('a')] })))).toBe('')
    expect(refusal(() => checkTxn(txnRequest({ failure: [put('a'), put('a')] })))).toContain(refused)
  })
})

describe('compaction', () => {
  labTest(
    'keeps the versions of a key that can still be read',
    {
      scenario: 'A key was put and deleted at different revisions. The store is compacted.',
      rule: 'As few versions as possible remain, and every read at the compacted revision or later has the same answer as before.',
      source: 'etcd server/storage/mvcc/key_index.go compact',
    },
    () => {
      const at = (revision: number) => ({
        revision,
        kv: { key: 'k', createRevision: revision, modRevision: revision, version: 1, value: '', lease: '0' },
      })
      const expectKept = (versions: Versions, revision: number, kept: number[]) => {
        const history = versions.map((version) => `${version.kv ? 'put' : 'deleted'} at ${version.revision}`)
        noteInput(`${history.join(', ')}; compacted at ${revision}`)
        expect(
          compactVersions(versions, revision).map((version) => version.revision),
          'revisions that remain',
        ).toEqual(kept)
      }
      const versions = [at(3), at(5), { revision: 8 }, at(10)]
      for (const revision of [2, 3, 4]) expectKept(versions, revision, [3, 5, 8, 10])
      for (const revision of [5, 7]) expectKept(versions, revision, [5, 8, 10])
      for (const revision of [10, 11]) expectKept(versions, revision, [10])

      noteRule('As few versions as possible remain, but a watch from the compacted revision on misses no deletion.')
      expectKept(versions, 8, [8, 10])
      expectKept(versions, 9, [10])
      expectKept([at(3), { revision: 4 }], 4, [4])
      expectKept([at(3), { revision: 4 }], 6, [])
    },
  )

  labTest(
    'is refused for a revision that is already compacted, and for a future one',
    {
      scenario: 'The store is at revision 9 and compacted at 4.',
      rule: 'It is an error to compact at the compacted revision, at an older one, or at a future one.',
      source: 'etcd server/storage/mvcc/kvstore.go, updateCompactRev',
    },
    () => {
      const errors = {
        3: 'etcdserver: mvcc: required revision has been compacted',
        4: 'etcdserver: mvcc: required revision has been compacted',
        5: 'no error',
        9: 'no error',
        10: 'etcdserver: mvcc: required revision is a future revision',
      }
      for (const [revision, error] of Object.entries(errors)) {
        noteInput(`compact at ${revision}`)
        expect(
          refusal(() => checkCompaction({ revision: 9, compactRevision: 4 }, Number(revision))) || 'no error',
        ).toBe(error)
      }
    },
  )

  labTest(
    'makes older revisions unreadable',
    {
      scenario: 'A key is put three times; the store is compacted at the second put.',
      rule: 'The compacted revision is the oldest that can be read.',
      source: 'etcd api/v3rpc/rpctypes, ErrCompacted',
    },
    () => {
      const store = new MvccStore()
      for (const value of ['1', '2', '3']) store.put(putRequest('k', value))
      store.compact(3)
      const valueAt = (revision: number) => store.range(rangeRequest({ key: 'k', revision })).kvs[0]?.value
      expect(valueAt(3)).toBe('2')
      expect(valueAt(0)).toBe('3')
      expect(refusal(() => valueAt(2))).toContain('etcdserver: mvcc: required revision has been compacted')
      expect(refusal(() => store.compact(3))).toContain('compacted')
      expect(
        store.changesFrom(0).map(({ revision }) => revision),
        'history left',
      ).toEqual([3, 4])
    },
  )
})
