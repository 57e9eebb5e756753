/**
 * What the small API server is handed, and the eight verbs that it offers.
 *
 * Given code turns each HTTP request into a call of a verb (`handle-request.ts`). It has checked the types of the
 * fields, and filled in `kind`, `apiVersion`, the namespace and the defaults. A verb refuses a request by throwing an
 * error from `errors.ts`. If the store rejects, let its error pass: the client must learn that the outcome is unknown.
 */
import type { ApiObject, Binding, Stored } from '#kit/api/objects.ts'
import type { Store } from '#kit/contracts/small-store.ts'

export interface Server {
  /** Other API servers use it at the same time. Keys outside `/registry/` are free for your own use. */
  readonly store: Store
  /** The time of this server's clock, as objects have it: "2026-01-01T12:00:00Z". */
  timestamp(): string
  /** No other call returns the same. */
  newUid(): string
  /** Five random characters for a name. */
  randomSuffix(): string
  /** An address in the range of Services. It may be in use. */
  randomClusterIp(): string
}

/** An object as clients get it. Its `metadata.resourceVersion` is the revision of its last change, as text. */
export type Item = Stored<ApiObject>

/** The objects of one kind, in one namespace or in all. */
export interface Collection {
  /** "Pod" */
  readonly kind: string
  /** "pods" */
  readonly plural: string
  /** "/registry/pods/default/". An object is stored as JSON, under this prefix followed by its name. */
  readonly prefix: string
}

export interface Ref extends Collection {
  readonly name: string
  /** Only in `update` and `patch`: the request is for the subresource `status`. */
  readonly isStatus?: boolean
}

export interface Selection extends Collection {
  /** The label and field selectors of the request. */
  matches(object: Item): boolean
}

export interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly object: Item
}

/** Which object the client means, and which version of it the client has seen. Each counts only if it is set. */
export interface Preconditions {
  readonly uid?: string | undefined
  readonly resourceVersion?: string | undefined
}

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number | undefined
  readonly preconditions?: Preconditions | undefined
}

/**
 * A verb that gets a `Ref` throws `notFound` if there is no such object, and `conflict` if a precondition does not
 * hold.
 *
 * Arguments with a readonly type are frozen, but each API object that you get, also from `applyPatch`, is your copy.
 */
export interface Api {
  /**
   * Stores a new object, with a `uid` and a `creationTimestamp` in its metadata. Throws `alreadyExists` if the name is
   * taken. An object without a `name` has a `generateName`, which a random suffix completes.
   *
   * A new pod has the status `{ phase: 'Pending' }`. A Service without a `spec.clusterIP` gets one that no other
   * Service has.
   */
  create(collection: Collection, object: ApiObject): Promise<Item>

  get(ref: Ref): Promise<Item>

  /** The objects that match, in any order, and the version from which a watch continues. */
  list(selection: Selection): Promise<{ readonly resourceVersion: string; readonly items: readonly Item[] }>

  /**
   * Sends an event for each change after `resourceVersion`, so that the client can keep a copy of the list. It may
   * resume from the `resourceVersion` of any event. The result is a function that stops the watch.
   */
  watch(selection: Selection, resourceVersion: string, send: (event: WatchEvent) => void): () => void

  /**
   * Replaces an object. The `uid` and `resourceVersion` of `object` are preconditions. If nothing changes, nothing is
   * written.
   *
   * With `ref.isStatus`, only the status changes. Without it, all else changes, except what the server has set: `uid`,
   * `creationTimestamp`, `deletionTimestamp`, `deletionGracePeriodSeconds` and a Service's `clusterIP`. A change of a
   * pod's `spec` is `invalid`.
   */
  update(ref: Ref, object: ApiObject): Promise<Item>

  /**
   * Like `update`, with the object that `applyPatch` makes of the present one. It may be called again. If it throws,
   * let its error pass.
   */
  patch(ref: Ref, applyPatch: (present: Item) => ApiObject): Promise<Item>

  /**
   * Removes an object, and returns it. But a pod with a `spec.nodeName` and a grace period above 0 stays: the first
   * deletion gives it a `deletionTimestamp`, and the period as `deletionGracePeriodSeconds`. The period is that of the
   * request, or else the pod's `spec.terminationGracePeriodSeconds`.
   *
   * If a pod's `status.phase` is `Succeeded` or `Failed`, its containers have ended. You may mark such a pod like any
   * other, or remove it at once, as Kubernetes does.
   */
  delete(ref: Ref, options: DeleteOptions): Promise<Item>

  /**
   * Sets a pod's `spec.nodeName` to `binding.target.name`. The binding's metadata are preconditions. A second binding
   * is a `conflict`.
   */
  bind(ref: Ref, binding: Binding): Promise<void>
}
