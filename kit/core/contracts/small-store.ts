/**
 * The store of the small cluster: the three things that an API server needs from etcd. Step 1.14 provides it, and step
 * 2.19 uses it.
 *
 * Every change has a *revision*: a number above 0 that is higher than that of all earlier changes, and the same on
 * every member.
 */
export interface Store {
  /**
   * Changes the key only if its last change has this revision. A `modRevision` of 0 means: only if the key does not
   * exist. The value `undefined` deletes the key.
   *
   * If the promise rejects, the outcome is unknown: the write may still happen.
   */
  compareAndPut(key: string, modRevision: number, value: string | undefined): Promise<Outcome>

  /**
   * All keys that begin with `prefix`, in any order. The list has every write that was confirmed before this call, by
   * any member.
   */
  list(prefix: string): Promise<Listing>

  /**
   * Reports every change after `revision` of a key that begins with `prefix`: in order and each once, first the past
   * ones and then the new ones. `onChange` may be called before `watch` returns. The result is a function that stops
   * the watch.
   */
  watch(prefix: string, revision: number, onChange: (change: Change) => void): () => void
}

/** A write that has not succeeded has changed nothing. */
export type Outcome = { readonly succeeded: true; readonly revision: number } | { readonly succeeded: false }

export interface Listing {
  /** The list has all changes up to this revision, and no later one. So a watch can continue from here. */
  readonly revision: number
  readonly items: readonly KeyValue[]
}

export interface KeyValue {
  readonly key: string
  readonly value: string
  /** The revision of the key's last change. */
  readonly modRevision: number
}

export interface Change {
  readonly revision: number
  readonly key: string
  /** Undefined if the change has deleted the key. */
  readonly value?: string | undefined
  /** The value before. Undefined if the change has created the key. */
  readonly previous?: string | undefined
}
