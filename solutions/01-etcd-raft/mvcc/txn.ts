/**
 * Transactions: compare keys, then run one of two lists of operations, all at one revision. Also the check before a
 * compaction.
 *
 * A transaction is the only conditional write of etcd, and all that Kubernetes needs: "put this if the modRevision of
 * the key is still 7, otherwise return the current value".
 * Source: etcd 3.5 `server/etcdserver/apply.go` (`Txn`), `server/etcdserver/api/v3rpc/key.go` (`checkIntervals`).
 */

import type { StoreView, StoreWrite } from '#etcd/given/mvcc/store-view.ts'
import type {
  Compare,
  KeyValue,
  PutRequest,
  RequestOp,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from '#etcd/given/mvcc/types.ts'
import { etcdErrors } from '#kit/etcd-api/errors.ts'
import { type ByteRange, isInRange } from './byte-range.ts'
import { applyDeleteRange, applyPut, applyRange } from './operations.ts'

const MAX_TXN_OPS = 128

/** What a comparison sees for a key that does not exist. */
const ABSENT = { createRevision: 0, modRevision: 0, version: 0, lease: '0' } as const

/**
 * Whether a comparison is true for a key. `compare.target` says which field of the key to compare, and `compare.result`
 * how. Example: the target MOD, the result GREATER and the `modRevision` 7 mean "the modRevision of the key is greater
 * than 7".
 *
 * - If the key does not exist (`kv` is undefined), its version, revisions and lease count as 0 (`ABSENT`). It has no
 *   value, so every comparison of its value is false, even NOT_EQUAL.
 * - If the comparison has no value to compare with, that value counts as 0, or an empty string for VALUE.
 * - Lease IDs are decimal strings. They are compared as numbers.
 *
 * @written 1.7 Compare a key
 */
export function compareHolds(compare: Compare, kv: KeyValue | undefined): boolean {
  if (compare.target === 'VALUE') {
    return kv !== undefined && relates(kv.value, compare.result, compare.value ?? '')
  }
  const { version, createRevision, modRevision, lease } = kv ?? ABSENT
  switch (compare.target) {
    case 'VERSION':
      return relates(version, compare.result, compare.version ?? 0)
    case 'CREATE':
      return relates(createRevision, compare.result, compare.createRevision ?? 0)
    case 'MOD':
      return relates(modRevision, compare.result, compare.modRevision ?? 0)
    case 'LEASE':
      return relates(BigInt(lease), compare.result, BigInt(compare.lease ?? 0))
  }
}

function relates<Value extends string | number | bigint>(have: Value, result: Compare['result'], want: Value): boolean {
  switch (result) {
    case 'EQUAL':
      return have === want
    case 'NOT_EQUAL':
      return have !== want
    case 'GREATER':
      return have > want
    case 'LESS':
      return have < want
  }
}

/**
 * A comparison with a range is true if it is true for every key in the range. If the range is empty, the comparison is
 * evaluated for a single key that does not exist.
 */
function rangeHolds(store: StoreView, compare: Compare): boolean {
  const kvs = [...store.keysIn(compare)].flatMap((key) => store.get(key) ?? [])
  return kvs.length === 0 ? compareHolds(compare, undefined) : kvs.every((kv) => compareHolds(compare, kv))
}

/** The operations of a transaction that will run: those of `success`, or those of `failure`. */
export interface Branch {
  readonly succeeded: boolean
  readonly operations: readonly RequestOp[]
  /** One branch for each nested transaction (`requestTxn`) among the operations, in order. */
  readonly nested: readonly Branch[]
}

/**
 * Chooses the operations of `success` if all comparisons are true (`rangeHolds`), otherwise those of `failure`. Then
 * does the same for every nested transaction among the chosen operations. All of this happens before any operation
 * runs, so a nested comparison does not see the changes of earlier operations.
 *
 * @lab 1.7 Choose the branch
 */
export function chooseBranch(store: StoreView, request: TxnRequest): Branch {
  const succeeded = request.compare.every((compare) => rangeHolds(store, compare))
  const operations = succeeded ? request.success : request.failure
  const nested = operations.flatMap(({ requestTxn }) => (requestTxn ? chooseBranch(store, requestTxn) : []))
  return { succeeded, operations, nested }
}

/** Runs a transaction: chooses the branch, checks all its operations, and only then runs them. */
export function applyTxn(store: StoreWrite, request: TxnRequest): TxnResponse {
  const branch = chooseBranch(store, request)
  checkBranch(store, branch)
  return runBranch(store, branch)
}

/** Finds every reason to refuse an operation before the first one runs. Upstream checks the puts first, too. */
function checkBranch(store: StoreWrite, branch: Branch): void {
  const operations = [...operationsOf(branch)]
  for (const { requestPut } of operations) if (requestPut) checkPutTarget(store, requestPut)
  for (const { requestRange } of operations) if (requestRange) checkRevision(store, requestRange.revision)
}

/** All operations that will run, including those of nested transactions, in order. */
function* operationsOf({ operations, nested }: Branch): Generator<RequestOp> {
  const inner = nested.values()
  for (const operation of operations) {
    if (operation.requestTxn) yield* operationsOf(inner.next().value!)
    else yield operation
  }
}

function checkPutTarget(store: StoreWrite, { key, lease, ignoreValue, ignoreLease }: PutRequest): void {
  if ((ignoreValue || ignoreLease) && !store.get(key)) throw etcdErrors.keyNotFound()
  store.requireLease(lease)
}

function checkRevision(store: StoreView, revision: number): void {
  if (revision > store.revision) throw etcdErrors.futureRevision()
  if (revision > 0 && revision < store.compactRevision) throw etcdErrors.compacted()
}

/** Runs one operation after the other. Each sees the changes of those before it. */
function runBranch(store: StoreWrite, { succeeded, operations, nested }: Branch): TxnResponse {
  const inner = nested.values()
  const responses = operations.map((operation) =>
    operation.requestTxn
      ? { responseTxn: answered(runBranch(store, inner.next().value!), 0) }
      : applyOp(store, operation),
  )
  return { succeeded, responses }
}

function applyOp(store: StoreWrite, { requestRange, requestPut, requestDeleteRange }: RequestOp): ResponseOp {
  if (requestRange) return { responseRange: answered(applyRange(store, requestRange), store.revision) }
  if (requestPut) return { responsePut: answered(applyPut(store, requestPut), store.revision) }
  if (requestDeleteRange)
    return { responseDeleteRange: answered(applyDeleteRange(store, requestDeleteRange), store.revision) }
  return {}
}

/**
 * A response inside a transaction has the store's revision at that moment; the response of a nested transaction has 0.
 * Upstream does the same.
 */
function answered<Response extends object>(response: Response, revision: number) {
  return { ...response, header: { clusterId: '0', memberId: '0', raftTerm: 0, revision } }
}

/** Whether any branch writes, including nested transactions. */
export function txnWrites(request: TxnRequest): boolean {
  return [...request.success, ...request.failure].some(
    ({ requestPut, requestDeleteRange, requestTxn }) =>
      requestPut !== undefined ||
      requestDeleteRange !== undefined ||
      (requestTxn !== undefined && txnWrites(requestTxn)),
  )
}

/** Refuses a transaction that is wrong whatever the store contains: first if it is malformed, then if it writes a key twice. */
export function checkTxn(request: TxnRequest): void {
  checkForm(request)
  checkWritesOnce(request.success)
  checkWritesOnce(request.failure)
}

function checkForm(request: TxnRequest): void {
  if (Math.max(request.compare.length, request.success.length, request.failure.length) > MAX_TXN_OPS) {
    throw etcdErrors.tooManyOps()
  }
  if (request.compare.some((compare) => compare.key === '')) throw etcdErrors.emptyKey()
  for (const { requestRange, requestPut, requestDeleteRange, requestTxn } of [...request.success, ...request.failure]) {
    if ((requestRange ?? requestDeleteRange)?.key === '') throw etcdErrors.emptyKey()
    if (requestPut) checkPut(requestPut)
    if (requestTxn) checkForm(requestTxn)
  }
}

export function checkPut(request: PutRequest): void {
  if (request.key === '') throw etcdErrors.emptyKey()
  if (request.ignoreValue && request.value !== '') throw etcdErrors.valueProvided()
  if (request.ignoreLease && request.lease !== '0') throw etcdErrors.leaseProvided()
}

/** The keys that operations put, and the ranges that they delete. For a nested transaction, those of both branches. */
interface Writes {
  readonly puts: string[]
  readonly deletes: ByteRange[]
}

/**
 * Throws `etcdErrors.duplicateKey()` if a key would be written twice at one revision: put twice, or put and deleted.
 * Deleting a key twice is allowed.
 *
 * An operation may be a nested transaction (`requestTxn`). Its `success` and `failure` never both run, so both may
 * write the same key. But the writes of both count against the other operations of this list.
 *
 * @lab 1.7 Refuse to write a key twice
 */
export function checkWritesOnce(operations: readonly RequestOp[]): void {
  collectWrites(operations)
}

/** @solution-only */
function collectWrites(operations: readonly RequestOp[]): Writes {
  const all: Writes = { puts: [], deletes: [] }
  for (const operation of operations) {
    const added = writesOf(operation)
    const isPutTwice = added.puts.some((key) => all.puts.includes(key))
    if (isPutTwice || clash(all.puts, added.deletes) || clash(added.puts, all.deletes)) throw etcdErrors.duplicateKey()
    all.puts.push(...added.puts)
    all.deletes.push(...added.deletes)
  }
  return all
}

/** @solution-only */
function writesOf({ requestPut, requestDeleteRange, requestTxn }: RequestOp): Writes {
  if (requestPut) return { puts: [requestPut.key], deletes: [] }
  if (requestDeleteRange) return { puts: [], deletes: [requestDeleteRange] }
  if (!requestTxn) return { puts: [], deletes: [] }
  const branches = [collectWrites(requestTxn.success), collectWrites(requestTxn.failure)]
  return { puts: branches.flatMap(({ puts }) => puts), deletes: branches.flatMap(({ deletes }) => deletes) }
}

/** @solution-only */
function clash(puts: readonly string[], deletes: readonly ByteRange[]): boolean {
  return puts.some((key) => deletes.some((range) => isInRange(key, range)))
}

/**
 * Checks whether the store may be compacted at `revision`. Throws `etcdErrors.compacted()` if it was already compacted
 * at this revision or a later one, and `etcdErrors.futureRevision()` if the store has not reached the revision yet.
 *
 * @written 1.7 Check a compaction
 */
export function checkCompaction(store: Pick<StoreView, 'revision' | 'compactRevision'>, revision: number): void {
  if (revision <= store.compactRevision) throw etcdErrors.compacted()
  if (revision > store.revision) throw etcdErrors.futureRevision()
}
