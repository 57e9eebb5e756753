/**
 * Which objects a controller owns. An object names its controller in one of its owner references (`controllerOf`).
 *
 * Guarantee: an object has at most one controller, and is never taken away from another one.
 *
 * Source: kubernetes `pkg/controller/controller_ref_manager.go`.
 */
import type { LabelSelector, OwnerReference, Stored } from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import type { AnyObject, PatchAction, ResourceName } from '#kit/contracts/controllers.ts'

export interface Claims<T> {
  /** The matching objects of this owner, including those that it adopts now. */
  readonly claimed: readonly Stored<T>[]
  /** The owner becomes the controller of these objects. */
  readonly adopt: readonly Stored<T>[]
  /** The owner stops being the controller of these objects. They keep running. */
  readonly release: readonly Stored<T>[]
}

/**
 * Decides which of the candidates the owner has from now on. It should have all that match its selector and no others,
 * as far as that is possible without taking anything from another controller.
 *
 * - Users change the labels of a pod at any time, and create pods without a controller.
 * - Two owners can have the same selector.
 * - An owner can be deleted and created again. The new one has the same name and another `uid`: it is another owner.
 *
 * Rules of the API: an owner that is being deleted (`deletionTimestamp`) adopts and releases nothing. A candidate that
 * is being deleted is not adopted.
 *
 * Given to use: `controllerOf` (#kit/api/objects.ts), `matchesLabelSelector` (#kit/api/selectors.ts).
 *
 * @lab 4.3 Decide which pods to claim, adopt and release
 */
export function claim<T extends AnyObject>(
  owner: Stored<AnyObject>,
  selector: LabelSelector | undefined,
  candidates: readonly Stored<T>[],
): Claims<T> {
  const ownerLeaves = owner.metadata.deletionTimestamp !== undefined
  const claimed: Stored<T>[] = []
  const adopt: Stored<T>[] = []
  const release: Stored<T>[] = []
  for (const candidate of candidates) {
    // The uid says who owns an object. The selector only says what to adopt, and what to release.
    const controller = controllerOf(candidate)
    if (controller && controller.uid !== owner.metadata.uid) continue
    const matches = matchesLabelSelector(selector, candidate.metadata.labels)
    if (controller) {
      if (matches) claimed.push(candidate)
      else if (!ownerLeaves) release.push(candidate)
    } else if (matches && !ownerLeaves && candidate.metadata.deletionTimestamp === undefined) {
      adopt.push(candidate)
      claimed.push(candidate)
    }
  }
  return { claimed, adopt, release }
}

/** The owner reference that makes `owner` the controller. Given. */
export function controllerReference(owner: Stored<AnyObject>): OwnerReference {
  const { name, uid } = owner.metadata
  const { apiVersion = '', kind = '' } = owner
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true }
}

/**
 * The patches for `adopt` and `release`, as upstream sends them. Each contains the uid of the object, so the server
 * refuses it if another object has taken the name in the meantime. Given.
 *
 * @param resource that of the claimed objects, and not of their owner: 'pods' if the owner is a ReplicaSet
 */
export function claimPatches<T extends AnyObject>(
  resource: ResourceName,
  owner: Stored<AnyObject>,
  claims: Pick<Claims<T>, 'adopt' | 'release'>,
): PatchAction[] {
  const patch = (object: Stored<T>, reference: unknown): PatchAction => ({
    do: 'patch',
    resource,
    namespace: object.metadata.namespace,
    name: object.metadata.name,
    type: 'application/strategic-merge-patch+json',
    patch: { metadata: { uid: object.metadata.uid, ownerReferences: [reference] } },
  })
  return [
    ...claims.adopt.map((object) => patch(object, controllerReference(owner))),
    ...claims.release.map((object) => patch(object, { $patch: 'delete', uid: owner.metadata.uid })),
  ]
}
