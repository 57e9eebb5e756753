/**
 * The memory of an informer: a local cache of all objects of one kind. Lists and watch events keep it up to date. Each
 * change of the cache is returned as a delta.
 *
 * Guarantees: the cache becomes equal to what the server has. A listener that applies only the deltas ends up with the
 * same objects, and never gets a change twice.
 *
 * Nothing here waits or connects: given/framework/informer.ts does that.
 *
 * Source: client-go `tools/cache`: reflector.go (ListAndWatch), delta_fifo.go, thread_safe_store.go (indexes).
 */

import { fieldValues } from '#controllers/given/field-values.ts'
import type { Stored } from '#kit/api/objects.ts'
import { objectKey } from '#kit/api/objects.ts'
import type { StatusReason } from '#kit/api/status-error.ts'
import type { ObjectList, WatchEvent } from '#kit/contracts/api-client.ts'

/**
 * One change of the cache. `object` and `previous` of an update are versions of one object, with one uid.
 */
export type Delta<T> =
  | { readonly type: 'added'; readonly object: Stored<T> }
  | { readonly type: 'updated'; readonly object: Stored<T>; readonly previous: Stored<T> }
  | { readonly type: 'deleted'; readonly object: Stored<T> }

/** What the informer must ask the server next. */
export type NextRequest = { readonly request: 'list' } | { readonly request: 'watch'; readonly resourceVersion: string }

/** Index name → path of a field, as in `fieldValues`: `{ byNode: 'spec.nodeName' }`. */
export type IndexPaths = Readonly<Record<string, string>>

export class InformerStore<T> {
  readonly #indexPaths: IndexPaths
  /** By "namespace/name" (`objectKey`). Not by uid, because an event and a cached object are matched by name. */
  readonly #objects = new Map<string, Stored<T>>()
  /** Index name → value → keys of the objects that have this value. */
  readonly #indexes = new Map<string, Map<string, Set<string>>>()
  /** Where the next watch starts. Undefined: the cache may have missed changes, so a list is needed. */
  #resourceVersion: string | undefined

  constructor(indexPaths: IndexPaths = {}) {
    this.#indexPaths = indexPaths
    for (const name of Object.keys(indexPaths)) this.#indexes.set(name, new Map())
  }

  /**
   * The next request: a list if there is no resourceVersion to continue from, else a watch. The watch starts at the
   * newest resourceVersion seen, whether it came from the list, an event or a bookmark.
   *
   * @lab 4.1 Choose between a list and a watch
   */
  nextRequest(): NextRequest {
    if (this.#resourceVersion === undefined) return { request: 'list' }
    return { request: 'watch', resourceVersion: this.#resourceVersion }
  }

  /**
   * A list or a watch ended with an error. `Expired` and `Gone` mean that the server has deleted the history after our
   * resourceVersion. No change may be missed, but a list is expensive: ask for one only if a watch cannot work.
   *
   * @lab 4.1 Decide how to continue after an error
   */
  interrupted(reason: StatusReason | 'ConnectionLost'): void {
    if (reason === 'Expired' || reason === 'Gone') this.#resourceVersion = undefined
  }

  /**
   * Takes a complete list. Any number of events may have been missed before it. Returns the fewest deltas that lead
   * from the cache to the list, in an order in which they could have happened. Each write gives an object a new
   * `resourceVersion`; its `uid` never changes.
   *
   * Example: the cache has `a@1` and `b@2`. The list has `a@1` and `c@9`. Then `b` was deleted, and `c` was added.
   *
   * @lab 4.1 Compare a new list with the cache
   */
  replace(list: ObjectList<T>): Delta<T>[] {
    const listed = new Map(list.items.map((object) => [objectKey(object), object]))
    const deltas: Delta<T>[] = []
    for (const [key, known] of this.#objects) {
      // With another uid, the name belongs to a new object: the old one was deleted in the meantime.
      if (listed.get(key)?.metadata.uid !== known.metadata.uid) deltas.push(...this.#remove(key))
    }
    for (const object of listed.values()) deltas.push(...this.#put(object))
    this.#resourceVersion = list.resourceVersion
    return deltas
  }

  /**
   * Takes one watch event, and returns what it has changed in the cache. A delta has the object of the event. The next
   * watch continues after this event.
   *
   * After a reconnection, the server may repeat an event, send ADDED for an object that the cache has, or DELETED for
   * one that it lacks. A BOOKMARK has only a resourceVersion. A watch skips no deletion.
   *
   * Example: the cache has `a` in version 5. ADDED `a@7` gives `updated`. The same event again gives no delta.
   *
   * @lab 4.1 Apply one watch event
   */
  apply(event: WatchEvent<T>): Delta<T>[] {
    this.#resourceVersion = event.object.metadata.resourceVersion
    switch (event.type) {
      case 'BOOKMARK':
        return []
      case 'DELETED':
        return this.#remove(objectKey(event.object), event.object)
      default:
        return this.#put(event.object)
    }
  }

  /** By "namespace/name", or by "name" for cluster-scoped kinds. */
  get(key: string): Stored<T> | undefined {
    return this.#objects.get(key)
  }

  list(): readonly Stored<T>[] {
    return [...this.#objects.values()]
  }

  /**
   * All objects that have this value in the field of the index, found without looking at the others. Throws an Error if
   * the store has no such index.
   *
   * @lab 4.1 Look objects up by an index
   */
  byIndex(index: string, value: string): readonly Stored<T>[] {
    const keysByValue = this.#indexes.get(index)
    if (!keysByValue) throw new Error(`no index "${index}": this store has ${Object.keys(this.#indexPaths).join(', ')}`)
    return [...(keysByValue.get(value) ?? [])].map((key) => this.#objects.get(key)!)
  }

  /**
   * Adds or updates an object and its index entries. No delta if the cache has this version already.
   *
   * @solution-only
   */
  #put(object: Stored<T>): Delta<T>[] {
    const key = objectKey(object)
    const previous = this.#objects.get(key)
    if (previous?.metadata.resourceVersion === object.metadata.resourceVersion) return []
    if (previous) this.#unindex(key, previous)
    this.#objects.set(key, object)
    this.#index(key, object)
    return [previous ? { type: 'updated', object, previous } : { type: 'added', object }]
  }

  /**
   * The delta contains the last known state: that of the event if there is one, else that of the cache.
   *
   * @solution-only
   */
  #remove(key: string, last?: Stored<T>): Delta<T>[] {
    const known = this.#objects.get(key)
    if (!known) return []
    this.#objects.delete(key)
    this.#unindex(key, known)
    return [{ type: 'deleted', object: last ?? known }]
  }

  /**
   * Adds the object under each of its values to each index.
   *
   * @solution-only
   */
  #index(key: string, object: Stored<T>): void {
    for (const [name, path] of Object.entries(this.#indexPaths)) {
      const keysByValue = this.#indexes.get(name)!
      for (const value of fieldValues(object, path)) {
        const keys = keysByValue.get(value) ?? new Set()
        keysByValue.set(value, keys.add(key))
      }
    }
  }

  /**
   * Needs the object as it was indexed. With the new object, the old values would stay in the index.
   *
   * @solution-only
   */
  #unindex(key: string, object: Stored<T>): void {
    for (const [name, path] of Object.entries(this.#indexPaths)) {
      const keysByValue = this.#indexes.get(name)!
      for (const value of fieldValues(object, path)) {
        const keys = keysByValue.get(value)
        keys?.delete(key)
        if (keys?.size === 0) keysByValue.delete(value)
      }
    }
  }
}
