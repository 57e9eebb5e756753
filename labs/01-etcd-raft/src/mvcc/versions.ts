/**
 * The versions of one key: every value it had, and when it was deleted.
 *
 * Each write gets the next revision, and nothing is overwritten: a write adds a version. So a read at an old revision
 * sees exactly what was there, until compaction deletes that revision.
 * Source: etcd 3.5 `server/mvcc/key_index.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { KeyValue } from '#etcd/given/mvcc/types.ts'
import type { ByteString } from '#kit/etcd-api/byte-string.ts'

export interface Version {
  readonly revision: number
  /** Missing if the key was deleted at this revision. */
  readonly kv?: KeyValue
}

/** The versions of a key, oldest first. Never empty. */
export type Versions = readonly Version[]

/**
 * The key as a client saw it when the store was at `revision`; undefined if it did not exist then. Most revisions are
 * writes to other keys.
 *
 * Example: a key was put at 3, deleted at 8, and put at 9. A read at 7 finds it, and a read at 8 does not.
 *
 * @lab 1.6 Read a key at a revision
 */
export function versionAt(versions: Versions, revision: number): KeyValue | undefined {
  throw new NotImplemented('1.6', 'versionAt', 'Read a key at a revision', 'labs/01-etcd-raft/src/mvcc/versions.ts')
}

/**
 * The key after a put at `revision`. `previous` is undefined if the key does not exist, and then a new life of the key
 * begins. `createRevision` and `modRevision` are the revisions of the first and the last put of this life, and
 * `version` is the number of its puts.
 *
 * @lab 1.6 Compute the next version of a key
 */
export function nextKeyValue(
  previous: KeyValue | undefined,
  put: { readonly key: ByteString; readonly value: ByteString; readonly lease: string },
  revision: number,
): KeyValue {
  throw new NotImplemented(
    '1.6',
    'nextKeyValue',
    'Compute the next version of a key',
    'labs/01-etcd-raft/src/mvcc/versions.ts',
  )
}

/**
 * The versions that remain when the store is compacted at `revision`: as few as possible, perhaps none. Every read at
 * `revision` or later must get the same answer as before. A watch may begin at `revision`, too, and must see every put
 * and deletion from there on.
 *
 * Example: a key was put at 3 and 5, and deleted at 8. What remains at 7 differs from what remains at 8, and at 9.
 *
 * @lab 1.7 Delete old versions
 */
export function compactVersions(versions: Versions, revision: number): Versions {
  throw new NotImplemented('1.7', 'compactVersions', 'Delete old versions', 'labs/01-etcd-raft/src/mvcc/versions.ts')
}
