/**
 * The **watch cache**: the objects of one kind in memory, and their most recent changes.
 *
 * A hundred clients may watch pods, but only this cache watches etcd. It stores the current objects for lists, and a
 * limited history of changes for watches. A watcher is only a *position*: the revision up to which it has seen
 * everything.
 *
 * Guarantee: a watcher gets every change after its position, in order and once, or it learns that it must list again.
 *
 * Source: apiserver `pkg/storage/cacher/watch_cache.go`.
 */
import type { ApiObject, Stored } from '#kit/api/objects.ts'

/** One change of one object. */
export interface CacheChange {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly revision: number
  /** The object's key in etcd: "/registry/pods/default/web". */
  readonly key: string
  /** The new object. For DELETED: its last content, with the revision of the deletion as its `resourceVersion`. */
  readonly object: Stored<ApiObject>
  /** The object before the change. Missing for ADDED. */
  readonly previous?: Stored<ApiObject>
}

export class WatchCache {
  /** The history has room for this many changes. */
  #capacity: number
  /** The objects as they are in etcd at `#revision`, by key. */
  #objects = new Map<string, Stored<ApiObject>>()
  /** The most recent changes, oldest first. */
  #history: CacheChange[] = []
  /** The oldest position from which a watcher can continue without missing a change. */
  #historyStart = 0
  /** The cache knows what has happened in etcd up to this revision. */
  #revision = 0

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** The cache contains all changes up to this revision. */
  get revision(): number {
    return this.#revision
  }

  /** Positions before this one are expired. */
  get oldestPosition(): number {
    return this.#historyStart
  }

  get size(): number {
    return this.#objects.size
  }

  /** Takes effect with the next change. */
  set capacity(changes: number) {
    this.#capacity = changes
  }

  get(key: string): Stored<ApiObject> | undefined {
    return this.#objects.get(key)
  }

  /** The current objects with their keys, in no particular order. */
  entries(): ReadonlyMap<string, Stored<ApiObject>> {
    return this.#objects
  }

  /**
   * The server has listed all objects at `revision`: at its start, or after it lost its watch on etcd. Anything may
   * have happened before this list. Afterwards, the cache is at exactly this revision, and each field of this class
   * holds what its comment says. The caller continues to use the map `objects`.
   *
   * @lab 2.7 Start from a list
   */
  replace(objects: ReadonlyMap<string, Stored<ApiObject>>, revision: number): void {
    this.#objects = new Map(objects)
    this.#history = []
    this.#historyStart = revision
    this.#revision = revision
  }

  /**
   * etcd reports its next changes, oldest first, and that there are no others up to `revision`. The list may be empty,
   * and a late report must not take the cache back in time. One transaction of etcd can change many keys at one
   * revision.
   *
   * Afterwards, each field of this class holds what its comment says, and no position has expired earlier than
   * necessary. With a capacity of 2 and changes at 11, 14 and 15, a watcher at 11 can continue, and a watcher at 10
   * cannot.
   *
   * @lab 2.7 Apply changes
   */
  apply(changes: readonly CacheChange[], revision: number): void {
    for (const change of changes) {
      if (change.type === 'DELETED') this.#objects.delete(change.key)
      else this.#objects.set(change.key, change.object)
      this.#history.push(change)
    }
    this.#revision = Math.max(this.#revision, revision)

    if (this.#history.length <= this.#capacity) return
    // A watcher continues after a whole revision, never in the middle of one. So when the history drops a change, it
    // also drops the other changes of that revision.
    const forgotten = this.#history[this.#history.length - this.#capacity - 1]!
    this.#historyStart = forgotten.revision
    this.#history.splice(0, firstAfter(this.#history, forgotten.revision))
  }

  /**
   * All changes that a watcher at the position `revision` has not seen, oldest first. "expired" if the cache cannot be
   * sure that it has all of them. A watcher that comes from another API server may be ahead of this cache: it has
   * missed nothing. The caller may still be sending the result when the next change is applied.
   *
   * @lab 2.7 Find the changes that a watcher has missed
   */
  changesAfter(revision: number): readonly CacheChange[] | 'expired' {
    if (revision < this.#historyStart) return 'expired'
    return this.#history.slice(firstAfter(this.#history, revision))
  }
}

/** The index of the first change with a greater revision. A binary search, because the history is sorted. */
export function firstAfter(history: readonly { readonly revision: number }[], revision: number): number {
  let low = 0
  let high = history.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (history[middle]!.revision <= revision) low = middle + 1
    else high = middle
  }
  return low
}

/**
 * The event that a watcher with a selector gets for a change; undefined if it needs none.
 *
 * The client keeps a cache of the objects that match its selector, and only follows the events: ADDED brings an object
 * that its cache lacks, MODIFIED replaces one that it has, and DELETED removes one that it has.
 *
 * - After the event, its cache has exactly the objects that exist and match.
 * - Each event has a whole object, as new as possible. But the client never sees content that its selector does not
 *   match.
 * - If the connection breaks, the client continues after the `resourceVersion` of the object in its last event. It must
 *   neither get this change again, nor miss the next one.
 *
 * Must not change `change`.
 *
 * @param matched whether the object existed before the change, and matched the selector
 * @param matches whether the object exists after the change, and matches the selector
 *
 * @lab 2.7 Choose the event for a selector
 */
export function selectChange(
  change: CacheChange,
  matched: boolean,
  matches: boolean,
): { readonly type: CacheChange['type']; readonly object: Stored<ApiObject> } | undefined {
  const { type, object, previous } = change
  if (type === 'DELETED') return matched ? { type, object } : undefined
  if (matches) return { type: matched ? 'MODIFIED' : 'ADDED', object }
  if (!matched || !previous) return undefined
  // The object has left the selection. The client gets it as it last saw it, but with the version of this change.
  const { resourceVersion } = object.metadata
  return { type: 'DELETED', object: { ...previous, metadata: { ...previous.metadata, resourceVersion } } }
}
