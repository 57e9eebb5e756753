/**
 * Graceful deletion and finalizers. The containers of a pod need time to stop, and a namespace must be emptied first.
 * So a DELETE often only *marks* the object with a `deletionTimestamp`. Two things can *hold* a marked object: a
 * **finalizer**, and a **grace period** above 0. Neither of them ends just because time passes.
 *
 * Guarantees: an object that is held is never removed. A marked object is removed as soon as nothing holds it. A
 * deletion is never cancelled, and its grace period never grows.
 *
 * Source: apiserver `pkg/registry/rest/delete.go` (BeforeDelete), `pkg/registry/generic/registry/store.go`
 * (deletionFinalizersForGarbageCollection, deleteWithoutFinalizers); kubernetes `pkg/registry/core/pod/strategy.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { conflict } from '#apiserver/given/errors.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import type { DeletionRules, KindRow, ServedKind } from '#kit/contracts/kinds.ts'

/** What these functions need to know about the kind of the object. */
export interface DeletionTraits {
  /** Objects of this kind have a grace period. Only pods. */
  readonly gracefulDeletion?: boolean | undefined
  /** The propagation policy if the request names none. */
  readonly defaultPropagation?: DeletionRules['defaultPropagation'] | undefined
  /** Finalizers that are not in the metadata. Only namespaces have them, in `spec.finalizers`; for other kinds this is undefined. */
  readonly otherFinalizers?: readonly string[] | undefined
}

export type DeletionDecision =
  /** Remove the object now. */
  | { readonly action: 'remove' }
  /** Store this object, which is marked with a `deletionTimestamp`. */
  | { readonly action: 'mark'; readonly object: ApiObject }
  /** The object is marked already, and this request changes nothing. */
  | { readonly action: 'wait' }

/**
 * The seconds that this request gives an object to stop. Only kinds with `gracefulDeletion`, which are pods, get any.
 *
 * The request (`options.gracePeriodSeconds`) has priority over the pod's `spec.terminationGracePeriodSeconds`. The
 * default is 30, and a negative number means 1.
 *
 * Only the kubelet of the pod's node (`spec.nodeName`) ends a grace period, after it has stopped the containers.
 * Whatever the request says, a pod that no kubelet will stop gets no grace period. A kubelet has nothing more to do
 * with a pod whose `status.phase` is Succeeded or Failed.
 *
 * @lab 2.9 Find the grace period
 */
export function gracePeriodSeconds(object: ApiObject, options: DeleteOptions, traits: DeletionTraits): number {
  throw new NotImplemented('2.9', 'gracePeriodSeconds', 'Find the grace period', 'labs/02-apiserver/src/deletion.ts')
}

/**
 * The finalizers of the object after this request. The propagation policy says what happens to the objects that it
 * owns:
 *
 * | policy     | finalizer            |
 * |------------|----------------------|
 * | Foreground | `foregroundDeletion` |
 * | Orphan     | `orphan`             |
 * | Background | neither of the two   |
 *
 * - If the request names no policy and the object has one of the two finalizers already, nothing changes.
 * - If the request names no policy and the object has neither, the policy is the kind's default, or Background.
 * - If the kind's default is Unsupported, the object gets neither, whatever the request says.
 *
 * All other finalizers stay in their order, and a new one comes last. Must not change `finalizers`.
 *
 * @written 2.9 Turn the propagation policy into a finalizer
 */
export function finalizersFor(
  policy: DeleteOptions['propagationPolicy'],
  finalizers: readonly string[],
  traits: DeletionTraits,
): string[] {
  const [foreground, orphan] = ['foregroundDeletion', 'orphan']
  if (traits.defaultPropagation === 'Unsupported') return [...finalizers]
  if (!policy && (finalizers.includes(foreground) || finalizers.includes(orphan))) return [...finalizers]

  const wanted = { Foreground: foreground, Orphan: orphan, Background: undefined }[
    policy ?? traits.defaultPropagation ?? 'Background'
  ]
  const others = finalizers.filter((finalizer) => finalizer !== foreground && finalizer !== orphan)
  if (!wanted) return others
  return finalizers.includes(wanted)
    ? finalizers.filter((finalizer) => finalizer === wanted || others.includes(finalizer))
    : [...others, wanted]
}

/**
 * What a DELETE request does to an object at the time `nowMs`. It keeps the guarantees at the head of this file. The
 * same object may get many such requests, and one that changes nothing must cause no write. Must not change `object`.
 *
 * The metadata of a marked object says:
 *
 * - `deletionTimestamp`: when the grace period ends. A grace period always counts from the first DELETE.
 * - `deletionGracePeriodSeconds`: its length. It is missing for a kind with `otherFinalizers`, and missing means 0.
 * - `finalizers`: those of `finalizersFor`; missing if there are none. `otherFinalizers` hold the object, too.
 * - `generation`, if the object has one: one more than before it was marked.
 *
 * A later DELETE can shorten the grace period by naming a number in `options`. Only that number counts then, and not
 * `gracePeriodSeconds`, even if the pod has ended since. A negative number means 1. A kubelet names 0 when it has cleaned
 * up. There are two more rules:
 *
 * - If the shortened period would end before now, it ends now. Its length then becomes 1, or 0 if the request names 0.
 * - While the grace period is above 0, a DELETE that does not shorten it is ignored, together with its policy.
 *
 * @lab 2.9 Decide what a DELETE does
 */
export function decideDeletion(
  object: Stored<ApiObject>,
  options: DeleteOptions,
  traits: DeletionTraits,
  nowMs: number,
): DeletionDecision {
  throw new NotImplemented('2.9', 'decideDeletion', 'Decide what a DELETE does', 'labs/02-apiserver/src/deletion.ts')
}

/**
 * Whether the server must remove this object instead of storing it. Given code asks this for the result of every update
 * of every object. An update is how a controller takes its finalizer away, and no further DELETE will follow.
 * `otherFinalizers` are those of `DeletionTraits`.
 *
 * @lab 2.9 Decide what an update does to a deletion
 */
export function isReadyToBeRemoved(object: ApiObject, otherFinalizers: readonly string[]): boolean {
  throw new NotImplemented(
    '2.9',
    'isReadyToBeRemoved',
    'Decide what an update does to a deletion',
    'labs/02-apiserver/src/deletion.ts',
  )
}

/** The traits of an object, from the row of its kind. */
export function deletionTraits(row: KindRow, object: ApiObject): DeletionTraits {
  const { gracefulDeletion, defaultPropagation } = row
  return { gracefulDeletion, defaultPropagation, otherFinalizers: row.otherFinalizers?.(object) }
}

/**
 * Refuses a DELETE whose preconditions name another `uid` or `resourceVersion`. As in Kubernetes, this error names the
 * kind; other conflicts name the resource.
 */
export function checkPreconditions(
  { uid, resourceVersion }: { readonly uid?: string; readonly resourceVersion?: string },
  { metadata }: Stored<ApiObject>,
  { resource: { group, kind } }: Pick<ServedKind, 'resource'>,
): void {
  const check = (what: string, wanted: string | undefined, found: string, perhaps: string) => {
    if (wanted === undefined || wanted === found) return
    const why = `the ${what} in the precondition (${wanted}) does not match the ${what} in record (${found})`
    throw conflict({ group, plural: kind }, metadata.name, `${why}. The object might have been ${perhaps}`)
  }
  check('UID', uid, metadata.uid, 'deleted and then recreated')
  check('ResourceVersion', resourceVersion, metadata.resourceVersion, 'modified')
}

/** A time in RFC 3339 format, in whole seconds. All times in metadata have this format. */
export function toRfc3339(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`
}
