/**
 * Objects in etcd, with **optimistic concurrency**: many API servers change them at the same time, and none takes a
 * lock.
 *
 * etcd stores a text under each key. It numbers all its writes, and remembers for each key the number of its last
 * write, the `modRevision`. Clients see this number as the object's `metadata.resourceVersion`.
 *
 * Guarantee: no confirmed write is lost.
 *
 * Source: apiserver `pkg/storage/etcd3/store.go` (Create, GuaranteedUpdate, Delete).
 */

import { knownStoredText, rememberStoredText } from '#apiserver/given/encoding/json-text.ts'
import { ParseCache } from '#apiserver/given/storage/parse-cache.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { type KeyValueStore, singleKey, type TxnRequest, type TxnResponse } from '#kit/contracts/key-value-store.ts'

/** Each failed attempt means that another writer has succeeded. This many failures in a row mean that something is wrong. */
const MAX_ATTEMPTS = 1_000

/** What to do with the object. */
export type UpdateOutcome =
  /** Store this object. With an etcd lease, it is deleted when the lease ends. */
  { readonly put: ApiObject; readonly lease?: string | undefined } | { readonly remove: true }

/**
 * Gets the current object, or undefined if there is none, and decides what to do. It may be called several times, so it
 * must not change its argument or remember anything. It throws to give up, and asks for a removal only if the object
 * exists.
 */
export type Update = (current: Stored<ApiObject> | undefined) => Promise<UpdateOutcome>

/**
 * The JSON text to store for an object. It has all that the object has, except its version: etcd chooses the version
 * only when it writes the text. Must not change `object`.
 *
 * @lab 2.3 Make the text of an object
 */
export function encodeObject(object: ApiObject): string {
  const { resourceVersion: _onlyEtcdKnows, ...metadata } = object.metadata ?? {}
  return JSON.stringify({ ...object, metadata })
}

const texts = new WeakMap<ApiObject, string>()

/** The same text as `encodeObject`, but made only once for each object. */
export function storedText(object: ApiObject): string {
  const known = texts.get(object) ?? knownStoredText(object)
  if (known !== undefined) return known
  const text = encodeObject(object)
  texts.set(object, text)
  return text
}

const versions = new ParseCache<Stored<ApiObject>>()

/** The same object as `decodeObject`, but parsed only once: a server gets its own writes twice, in etcd's answer and as an event. */
export function storedObject(value: string, modRevision: number): Stored<ApiObject> {
  return versions.of(modRevision, value, () => rememberStoredText(decodeObject(value, modRevision), value))
}

/** A copy of the object with another `resourceVersion`. */
export function atRevision(object: ApiObject, revision: number): Stored<ApiObject> {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } } as Stored<ApiObject>
}

/**
 * The object that clients see for a stored text, which etcd has last written at `modRevision`. A version is a string.
 *
 * @lab 2.3 Make the object of a stored text
 */
export function decodeObject(value: string, modRevision: number): Stored<ApiObject> {
  const object = JSON.parse(value) as Stored<ApiObject>
  object.metadata.resourceVersion = String(modRevision)
  return object
}

/**
 * The transaction that stores the text of a new object (`storedText`). If ten clients create the same key at the same
 * moment, exactly one transaction succeeds. The others only learn that they have failed.
 *
 * @param lease an etcd lease for the put; etcd deletes the object when the lease ends
 *
 * @lab 2.3 Make the transaction that creates an object
 */
export function creation(key: string, object: ApiObject, lease?: string): TxnRequest {
  // Reading first and writing later would let two clients create the same object. So etcd compares and writes at once.
  return {
    compare: { key, modRevision: 0 },
    success: { put: { key, value: storedText(object), lease } },
  }
}

/**
 * The transaction that carries out `outcome`: it puts an object, with its lease if there is one, or deletes the key.
 *
 * The caller has read `current` (undefined: there was no object), and has decided on `outcome` because of it. Until
 * etcd gets the transaction, other servers may change, delete or create the object.
 *
 * - A decision must take effect only on the state that the caller has seen. If that state has changed, the caller
 *   decides again.
 * - The caller sends nothing but this transaction between two decisions.
 * - Each write wakes the controllers, and many of them answer by putting the object again as it should be. This must
 *   not become an endless loop. Return undefined if etcd need not be asked at all. A different lease or
 *   `resourceVersion` alone is not a reason to write.
 *
 * @lab 2.3 Make the transaction that changes an object
 */
export function change(
  key: string,
  current: Stored<ApiObject> | undefined,
  outcome: UpdateOutcome,
): TxnRequest | undefined {
  // etcd writes only if the key still has the version that was read. Otherwise it reads the key, for the next attempt.
  const compare = { key, modRevision: Number(current?.metadata.resourceVersion ?? 0) }
  const failure = { get: { key } }
  if ('remove' in outcome) return { compare, success: { delete: { key } }, failure }
  const value = storedText(outcome.put)
  // The same text makes no new version, so no watcher gets an event.
  if (current && value === storedText(current)) return undefined
  return { compare, success: { put: { key, value, lease: outcome.lease } }, failure }
}

/**
 * What the caller does after etcd's `answer` to a `change`: it is `done`, or it decides again about `current`.
 *
 * `done` goes to the client: the object that was put or removed, with the version of this write. `current` is what etcd
 * has now, or undefined if the key does not exist. Either may be the `current` of a later `change`, except for an object
 * that was removed. That `change` must succeed if nobody touches this key in between. Other keys are written all the time.
 *
 * @lab 2.3 Handle the answer to that transaction
 */
export function afterChange(
  current: Stored<ApiObject> | undefined,
  outcome: UpdateOutcome,
  answer: TxnResponse,
): { readonly done: Stored<ApiObject> } | { readonly current: Stored<ApiObject> | undefined } {
  if (!answer.succeeded) {
    // Another writer was faster, and its object has the `modRevision` of the key. The revision of the store may be
    // higher, because of other keys.
    return { current: answer.current && decodeObject(answer.current.value, answer.current.modRevision) }
  }
  if ('remove' in outcome) return { done: atRevision(current ?? {}, answer.revision) }
  return { done: storedObject(storedText(outcome.put), answer.revision) }
}

export class ObjectStore {
  readonly #store: KeyValueStore

  constructor(store: KeyValueStore) {
    this.#store = store
  }

  /** Sees every write that was confirmed before (linearizable). Undefined if there is no such object. */
  async get(key: string): Promise<Stored<ApiObject> | undefined> {
    const { kvs } = await this.#store.range({ ...singleKey(key), limit: 1 })
    return kvs[0] && decodeObject(kvs[0].value, kvs[0].modRevision)
  }

  /** The stored object, or undefined if the key exists already. */
  async create(key: string, object: ApiObject, lease?: string): Promise<Stored<ApiObject> | undefined> {
    const answer = await this.#store.txn(creation(key, object, lease))
    return answer.succeeded ? storedObject(storedText(object), answer.revision) : undefined
  }

  /**
   * Reads the object, asks `update` what to do with it, and sends the transaction. Repeats this until a transaction
   * succeeds. Returns the new object; after a removal, the object that was removed.
   *
   * `guess` is a copy of the object from a cache, and saves the first read. It may be outdated; then the transaction
   * fails, and nothing is lost. But if `update` throws or wants no change, the reason may be the outdated copy. Then
   * the object is read, and `update` is asked again.
   */
  async guaranteedUpdate(key: string, update: Update, guess?: Stored<ApiObject>): Promise<Stored<ApiObject>> {
    const guessed = guess && (await this.#tryGuess(key, update, guess))
    if (guessed && 'done' in guessed) return guessed.done
    let current = guessed ? guessed.current : await this.get(key)
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      const outcome = await update(current)
      const request = change(key, current, outcome)
      if (!request && current) return current
      if (!request) throw new Error(`nothing to update at ${key}`)
      const result = afterChange(current, outcome, await this.#store.txn(request))
      if ('done' in result) return result.done
      current = result.current
    }
    throw new Error(`no transaction on ${key} has succeeded in ${MAX_ATTEMPTS} attempts`)
  }

  /** One attempt with the guess. Undefined if the object must be read first. */
  async #tryGuess(key: string, update: Update, guess: Stored<ApiObject>) {
    const outcome = await update(guess).catch(() => undefined)
    const request = outcome && change(key, guess, outcome)
    return request && afterChange(guess, outcome, await this.#store.txn(request))
  }
}
