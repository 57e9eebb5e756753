/**
 * A watcher: a range of keys, and a position in the store's history.
 *
 * Whenever the client can receive more, the server sends the events from this position on and moves the position. So a
 * slow client delays nobody and needs no extra memory. A client whose connection was broken continues at its position:
 * no event is missing, and none comes twice.
 *
 * Guarantees: ordered (by revision), unique (no event twice), reliable (no event missing), atomic (the events of a
 * revision arrive together).
 * Source: etcd 3.5 `server/mvcc/watchable_store.go`; https://etcd.io/docs/v3.5/learning/api_guarantees/.
 */

import type { Change, KeyEvent, WatchCreateRequest } from '#etcd/given/mvcc/types.ts'
import { isInRange } from '../mvcc/byte-range.ts'

export interface Watcher {
  readonly request: WatchCreateRequest
  /** The next revision to send. All revisions below it were sent already. */
  readonly nextRevision: number
}

/** The store's history, as much of it as fits into one message. */
export interface History {
  /** The store's newest revision. */
  readonly revision: number
  /** The oldest revision that can still be read and watched. */
  readonly compactRevision: number
  /**
   * The next changes, oldest first, with none left out in between. They may begin before the watcher's position, and end
   * long before `revision`. If the store has changes from the watcher's position on, at least the first is among them.
   */
  readonly changes: readonly Change[]
}

export type WatchStep =
  /** The events to send, perhaps none, and the watcher with its new position. */
  | { readonly kind: 'events'; readonly events: readonly KeyEvent[]; readonly next: Watcher }
  /** Compaction has deleted events that the watcher has not seen. The watch ends. */
  | { readonly kind: 'compacted'; readonly compactRevision: number }

/**
 * A new watcher. It starts at `request.startRevision`, which may be in the future. If that is 0 or less, it starts at
 * the revision after the store's current `revision`.
 *
 * @written 1.8 Find the start of a watch
 */
export function openWatcher(request: WatchCreateRequest, revision: number): Watcher {
  return { request, nextRevision: request.startRevision > 0 ? request.startRevision : revision + 1 }
}

/**
 * The event as this watcher gets it. Undefined if the key is not in its range, or if a filter excludes the event: NOPUT
 * excludes puts, NODELETE excludes deletions. All watchers share `event`.
 *
 * The revision of an event is `kv.modRevision`, even for a deletion. Its `prevKv` is the key just before that revision.
 * The watcher gets `prevKv` only if it has asked for it, and if a read could still find it: `compactRevision` is the
 * oldest revision that can be read.
 *
 * @lab 1.8 Filter one event
 */
export function seenEvent(request: WatchCreateRequest, event: KeyEvent, compactRevision: number): KeyEvent | undefined {
  if (!isInRange(event.kv.key, request)) return undefined
  if (request.filters.includes(event.type === 'PUT' ? 'NOPUT' : 'NODELETE')) return undefined
  const { prevKv, ...bare } = event
  const mayKnow = request.prevKv && event.kv.modRevision - 1 >= compactRevision
  return mayKnow && prevKv ? { ...bare, prevKv } : bare
}

/**
 * Returns what a watcher sees of this part of the history, and the watcher for the next call. Over all calls, the
 * client gets each of its events exactly once, from its start revision on. If that is no longer certain, the result is
 * `compacted`.
 *
 * The store may be compacted between any two calls. A compaction may end the watch only if that is unavoidable.
 *
 * Example: a watcher of the key z is at revision 5. For an hour, only other keys change, and the store is compacted
 * every five minutes. The watch goes on. Another watcher starts at revision 500, while the store is at 9.
 *
 * @lab 1.8 Send the next events to a watcher
 */
export function stepWatcher(watcher: Watcher, history: History): WatchStep {
  if (watcher.nextRevision < history.compactRevision) {
    return { kind: 'compacted', compactRevision: history.compactRevision }
  }
  const changes = history.changes.filter((change) => change.revision >= watcher.nextRevision)
  const events = changes.flatMap((change) =>
    change.events.flatMap((event) => seenEvent(watcher.request, event, history.compactRevision) ?? []),
  )
  // The position also moves past changes that have no event for this watcher, so that compaction does not overtake it.
  // But it never moves past a change that we have not seen.
  const reached = changes.at(-1)?.revision ?? history.revision
  return { kind: 'events', events, next: { ...watcher, nextRevision: Math.max(watcher.nextRevision, reached + 1) } }
}
