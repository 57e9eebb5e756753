/**
 * The options of a Range request: filter, sort and limit.
 * Source: etcd 3.5 `server/etcdserver/apply.go` (`Range`).
 */
import type { KeyValue, RangeRequest, RangeResponse } from '#etcd/given/mvcc/types.ts'

export type Selection = Pick<
  RangeRequest,
  | 'limit'
  | 'sortOrder'
  | 'sortTarget'
  | 'keysOnly'
  | 'countOnly'
  | 'minModRevision'
  | 'maxModRevision'
  | 'minCreateRevision'
  | 'maxCreateRevision'
>

/**
 * Makes the response to a Range request from the key-values in its range. `found` is in key order, and stays as it is.
 * `count` is the length of `found`. The limit applies after filtering and sorting, and `more` says whether the limit
 * has left out any key-values. With `countOnly`, there are no `kvs`, and `more` is false. With `keysOnly`, the values
 * are empty.
 *
 * @written 1.6 Filter, sort and limit
 */
export function selectKvs(found: readonly KeyValue[], selection: Selection): RangeResponse {
  const count = found.length
  if (selection.countOnly) return { kvs: [], more: false, count }
  const kept = sorted(found.filter(revisionFilter(selection)), selection)
  const limited = selection.limit > 0 ? kept.slice(0, selection.limit) : kept
  const kvs = selection.keysOnly ? limited.map((kv) => ({ ...kv, value: '' })) : limited
  return { kvs, more: limited.length < kept.length, count }
}

/** The bounds are inclusive, and 0 means no bound. */
function revisionFilter(bounds: Selection): (kv: KeyValue) => boolean {
  const within = (revision: number, min: number, max: number) => revision >= min && (max === 0 || revision <= max)
  return (kv) =>
    within(kv.modRevision, bounds.minModRevision, bounds.maxModRevision) &&
    within(kv.createRevision, bounds.minCreateRevision, bounds.maxCreateRevision)
}

/** The order NONE means ascending. Key-values that are equal stay in key order. */
function sorted(kvs: KeyValue[], { sortTarget, sortOrder }: Selection): KeyValue[] {
  if (sortTarget === 'KEY' && sortOrder === 'NONE') return kvs
  const field = SORT_FIELDS[sortTarget]
  const sign = sortOrder === 'DESCEND' ? -1 : 1
  return kvs.sort((a, b) => (a[field] < b[field] ? -sign : a[field] > b[field] ? sign : 0))
}

/** The field that each sort target names. */
export const SORT_FIELDS = {
  KEY: 'key',
  VERSION: 'version',
  CREATE: 'createRevision',
  MOD: 'modRevision',
  VALUE: 'value',
} as const
