/**
 * The operations Range, Put and DeleteRange.
 * Source: etcd 3.5 `server/etcdserver/apply.go`, `server/mvcc/kvstore_txn.go`; error texts from `api/v3rpc/rpctypes`.
 */

import type { StoreView, StoreWrite } from '#etcd/given/mvcc/store-view.ts'
import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  KeyValue,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from '#etcd/given/mvcc/types.ts'
import { etcdErrors } from '#kit/etcd-api/errors.ts'
import { selectKvs } from './selection.ts'
import { nextKeyValue } from './versions.ts'

/**
 * Reads a range as it was at `request.revision`; 0 or less means the newest revision. `selectKvs` makes the response
 * from the key-values that existed then, in key order.
 *
 * A read at a given revision must always give the same answer, or fail. If the store cannot promise that, throw
 * `etcdErrors.futureRevision()` or `etcdErrors.compacted()`.
 *
 * Example: a client reads a list in two pages, both at revision 7. In between, others delete one key and create
 * another. The client notices neither.
 *
 * @lab 1.6 Read a range at a revision
 */
export function applyRange(store: StoreView, request: RangeRequest): RangeResponse {
  const revision = request.revision > 0 ? request.revision : store.revision
  if (revision > store.revision) throw etcdErrors.futureRevision()
  if (revision < store.compactRevision) throw etcdErrors.compacted()
  const found: KeyValue[] = []
  for (const key of store.keysIn(request)) {
    const kv = store.get(key, revision)
    if (kv) found.push(kv)
  }
  return selectKvs(found, request)
}

/**
 * Puts a key, as one of the changes of this write. A transaction may have made others before it.
 *
 * With `ignoreValue` or `ignoreLease`, the key keeps its value or its lease; if it does not exist, throws
 * `etcdErrors.keyNotFound()`. With `prevKv`, the response contains the previous key-value, if there was one. The caller
 * has checked that the lease exists.
 *
 * @lab 1.6 Put a key
 */
export function applyPut(store: StoreWrite, request: PutRequest): PutResponse {
  const previous = store.get(request.key)
  if ((request.ignoreValue || request.ignoreLease) && !previous) throw etcdErrors.keyNotFound()
  const value = request.ignoreValue ? previous!.value : request.value
  const lease = request.ignoreLease ? previous!.lease : request.lease
  store.set(nextKeyValue(previous, { key: request.key, value, lease }, store.writeRevision))
  return request.prevKv && previous ? { prevKv: previous } : {}
}

/**
 * Deletes the keys of a range, and returns how many there were. With `prevKv`, the response contains the deleted
 * key-values in key order; otherwise, `prevKvs` is empty.
 *
 * Every call of `store.delete` is a change: it uses the write's revision, and watchers get an event. A request that
 * changes nothing must cause neither.
 *
 * Example: a client gets no answer, and sends the same request again.
 *
 * @lab 1.6 Delete a range
 */
export function applyDeleteRange(store: StoreWrite, request: DeleteRangeRequest): DeleteRangeResponse {
  // `keysIn` also has keys that are deleted already.
  const deleted = [...store.keysIn(request)].flatMap((key) => store.get(key) ?? [])
  for (const { key } of deleted) store.delete(key)
  return { deleted: deleted.length, prevKvs: request.prevKv ? deleted : [] }
}
