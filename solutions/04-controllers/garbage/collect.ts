/**
 * The garbage collector deletes objects whose owners are gone.
 *
 * An object names its owners in `metadata.ownerReferences`; it is their *dependent*. How an owner is deleted decides
 * what happens to its dependents:
 *
 * | propagation policy | the server marks the owner with | what happens |
 * |---|---|---|
 * | Background | nothing: the owner is gone at once | its dependents are deleted after it |
 * | Foreground | deletionTimestamp, finalizer `foregroundDeletion` | its dependents are deleted, and then the owner |
 * | Orphan | deletionTimestamp, finalizer `orphan` | the owner is deleted, and its dependents stay |
 *
 * Guarantee: an object is deleted only if none of its owners is left. Each deletion contains the uid of the object as a
 * precondition, so it never deletes another object with the same name.
 *
 * Source: kubernetes `pkg/controller/garbagecollector/garbagecollector.go` (attemptToDeleteItem, orphanDependents).
 */
import type { OwnerReference, Stored } from '#kit/api/objects.ts'
import type { Action, AnyObject, Decision, PatchAction, ResourceName } from '#kit/contracts/controllers.ts'

export const FOREGROUND = 'foregroundDeletion'
export const ORPHAN = 'orphan'

/** An object of any kind. */
export interface GarbageItem {
  readonly resource: ResourceName
  readonly metadata: Stored<AnyObject>['metadata']
}

export interface GarbageWorld {
  readonly item: GarbageItem
  /**
   * The owner references of the item, each with the state of the owner. `present`: it exists. `absent`: no object of
   * this kind and name has this uid. `waiting`: it is being deleted in the foreground, and waits for its dependents.
   */
  readonly owners: readonly { readonly reference: OwnerReference; readonly state: 'present' | 'absent' | 'waiting' }[]
  /** Objects that have the item as an owner. */
  readonly dependents: readonly GarbageItem[]
}

/** What to do about one object. Given. */
export function reconcileGarbage(world: GarbageWorld): Decision {
  const { deletionTimestamp, finalizers = [] } = world.item.metadata
  if (deletionTimestamp === undefined) return { actions: collect(world) }
  if (finalizers.includes(ORPHAN)) return { actions: orphanDependents(world) }
  if (finalizers.includes(FOREGROUND)) return { actions: awaitDependents(world) }
  return { actions: [] }
}

/**
 * What to do with an object that is not being deleted. It stays if at least one of its owners stays, and an object that
 * never had an owner stays forever. If it stays, one patch removes its references to the owners that are `absent` or
 * `waiting`.
 *
 * An owner that is `waiting` must outlive everything below it, at any depth: a Deployment is gone only after the pods
 * of its ReplicaSets. Delete in the Foreground where this rule requires it.
 *
 * Otherwise, the object's own finalizers choose the policy, because a user may have set `ORPHAN` or `FOREGROUND` in
 * advance. Without either, delete in the Background.
 *
 * Given to use: `forgetOwners` and `deletion`, below.
 *
 * @lab 4.8 Delete objects without owners
 */
export function collect({ item, owners, dependents }: GarbageWorld): Action[] {
  if (owners.length === 0) return []
  const leaving = owners.filter(({ state }) => state !== 'present').map(({ reference }) => reference.uid)
  if (leaving.length === 0) return []
  if (leaving.length < owners.length) return [forgetOwners(item, leaving)]
  const someWait = owners.some(({ state }) => state === 'waiting')
  if (someWait && dependents.length > 0) return [deletion(item, 'Foreground')]
  // A deletion with another policy would remove the object's own finalizer.
  const { finalizers = [] } = item.metadata
  if (finalizers.includes(ORPHAN)) return [deletion(item, 'Orphan')]
  return [deletion(item, finalizers.includes(FOREGROUND) ? 'Foreground' : 'Background')]
}

/**
 * What to do with an owner that waits for its dependents (finalizer `FOREGROUND`). The server deletes it as soon as it
 * has no finalizer. That must not happen while a dependent exists whose reference to it has `blockOwnerDeletion: true`.
 * The dependents are not your task: `collect` is called for each of them.
 *
 * Given to use: `removeFinalizer`, below.
 *
 * @lab 4.8 Delete an owner after its dependents
 */
export function awaitDependents({ item, dependents }: GarbageWorld): Action[] {
  const blocks = ({ metadata }: GarbageItem) =>
    metadata.ownerReferences?.some(({ uid, blockOwnerDeletion }) => uid === item.metadata.uid && blockOwnerDeletion)
  return dependents.some(blocks) ? [] : [removeFinalizer(item, FOREGROUND)]
}

/**
 * What to do with an owner whose dependents must stay (finalizer `ORPHAN`). Return all the actions at once. After them,
 * the owner is gone, and `collect` has no reason to delete any dependent. They are carried out in order, and the
 * process may be killed between any two.
 *
 * Given to use: `forgetOwners` and `removeFinalizer`, below.
 *
 * @lab 4.8 Let the dependents stay
 */
export function orphanDependents({ item, dependents }: GarbageWorld): Action[] {
  // The finalizer goes last. Without it the owner is gone, and a dependent that still names it would be collected.
  return [...dependents.map((dependent) => forgetOwners(dependent, [item.metadata.uid])), removeFinalizer(item, ORPHAN)]
}

/** Deletes the item, if it still has this uid. Given. */
export function deletion(
  { resource, metadata }: GarbageItem,
  propagationPolicy: 'Foreground' | 'Background' | 'Orphan',
): Action {
  const { namespace, name, uid } = metadata
  return { do: 'delete', resource, namespace, name, options: { propagationPolicy, preconditions: { uid } } }
}

/** Removes the references to these owners (uids) from the item, if it still has its uid. Given. */
export function forgetOwners({ resource, metadata }: GarbageItem, owners: readonly string[]): PatchAction {
  const ownerReferences = owners.map((uid) => ({ $patch: 'delete', uid }))
  return {
    do: 'patch',
    resource,
    namespace: metadata.namespace,
    name: metadata.name,
    type: 'application/strategic-merge-patch+json',
    patch: { metadata: { uid: metadata.uid, ownerReferences } },
  }
}

/** Removes one finalizer from the item. Given. */
export function removeFinalizer({ resource, metadata }: GarbageItem, finalizer: string): PatchAction {
  const left = (metadata.finalizers ?? []).filter((one) => one !== finalizer)
  return {
    do: 'patch',
    resource,
    namespace: metadata.namespace,
    name: metadata.name,
    type: 'application/merge-patch+json',
    patch: { metadata: { resourceVersion: metadata.resourceVersion, finalizers: left.length > 0 ? left : null } },
  }
}
