/**
 * What a reconcile function returns: decisions as plain data. It gets the state of the cluster, plain data too, and
 * says what to write. Only `perform` in the executor of the controllers writes.
 *
 * So a reconcile function can be called with any state, any number of times, on any machine, and a test reads its
 * decision like a list.
 */
import type { ObjectMeta } from '../api/objects.ts'
import type { resources } from '../api/resources.ts'
import type { DeleteOptions, PatchType } from './api-client.ts'

/** An object of any kind, with the fields that all kinds have. */
export interface AnyObject {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata?: ObjectMeta
}

/** The second form lets a literal have the fields of its kind, as in `{ ...namespace, status }`. */
type WrittenObject = AnyObject | (AnyObject & Readonly<Record<string, unknown>>)

/** The name of a row in kit/core/api/resources.ts: "pods", "replicaSets". */
export type ResourceName = keyof typeof resources

/** Where an object is: its resource, its namespace (none for cluster-scoped kinds) and its name. */
export interface Target {
  readonly resource: ResourceName
  readonly namespace?: string | undefined
  readonly name: string
}

/**
 * An Event about an object, as `kubectl describe` shows it. In the message, `{name}` stands for the name that the
 * server gives to the created object, and `{error}` for the server's error message; both are not known yet when the
 * decision is made.
 */
export interface EventNote {
  readonly about: AnyObject
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
}

export interface CreateAction {
  readonly do: 'create'
  readonly resource: ResourceName
  readonly object: WrittenObject
  readonly onSuccess?: EventNote
  readonly onFailure?: EventNote
}

/**
 * A PUT of the whole object. It contains the resourceVersion that was read, so the server answers an outdated decision
 * with Conflict.
 */
export interface UpdateAction {
  readonly do: 'update'
  readonly resource: ResourceName
  /** "status", "finalize"; absent: the object itself. */
  readonly subresource?: string
  readonly object: WrittenObject
  readonly onSuccess?: EventNote
}

export interface PatchAction extends Target {
  readonly do: 'patch'
  readonly subresource?: string
  readonly type: PatchType
  readonly patch: unknown
  readonly onSuccess?: EventNote
}

export interface DeleteAction extends Target {
  readonly do: 'delete'
  readonly options?: DeleteOptions
  readonly onSuccess?: EventNote
  readonly onFailure?: EventNote
}

/** Only writes an Event. */
export interface NoteAction {
  readonly do: 'note'
  readonly note: EventNote
}

export type Write = CreateAction | UpdateAction | PatchAction | DeleteAction

/** Writes that are sent at the same time. The next action starts when all of them have succeeded. */
export interface TogetherAction {
  readonly do: 'together'
  readonly writes: readonly Write[]
}

export type Action = Write | NoteAction | TogetherAction

/**
 * The result of one reconcile. The actions are carried out in order. If one fails, the rest is skipped, and the key is
 * reconciled again later, with the state of the cluster at that time. Most decisions are empty: there is nothing to do.
 */
export interface Decision {
  readonly actions: readonly Action[]
  /** Reconcile again after this time, even if nothing changes. For example, a pod becomes available just by waiting. */
  readonly requeueAfterMs?: number
}
