/**
 * The operations Range, Put and DeleteRange.
 * Source: etcd 3.5 `server/etcdserver/apply.go`, `server/mvcc/kvstore_txn.go`; error texts from `api/v3rpc/rpctypes`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { StoreView, StoreWrite } from '#etcd/given/mvcc/store-view.ts'
import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from '#etcd/given/mvcc/types.ts'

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
  throw new NotImplemented(
    '1.6',
    'applyRange',
    'Read a range at a revision',
    'labs/01-etcd-raft/src/mvcc/operations.ts',
  )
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
  throw new NotImplemented('1.6', 'applyPut', 'Put a key', 'labs/01-etcd-raft/src/mvcc/operations.ts')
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
  throw new NotImplemented('1.6', 'applyDeleteRange', 'Delete a range', 'labs/01-etcd-raft/src/mvcc/operations.ts')
}
