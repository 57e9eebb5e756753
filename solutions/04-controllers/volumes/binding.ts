/**
 * A PersistentVolumeClaim asks for storage, and a PersistentVolume is storage. Binding brings one claim and one volume
 * together, and nobody else gets the volume, because there may be data in it.
 *
 * Two objects cannot be changed in one write. So the volume is written first: its `claimRef` names the claim. Then the claim
 * is written: its `volumeName` names the volume. The controller may be killed between the two.
 *
 * Guarantee: a volume is never bound to two claims, and a claim never gets the data of an earlier claim with the same name.
 *
 * Source: kubernetes `pkg/controller/volume/persistentvolume/pv_controller.go` (syncUnboundClaim, syncBoundClaim, syncVolume).
 */
import { BIND_COMPLETED, hasModes, offers } from '#controllers/given/volumes/claims.ts'
import type { PersistentVolume, PersistentVolumeClaim, Stored } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'

type Volume = Stored<PersistentVolume>
type Claim = Stored<PersistentVolumeClaim>

/**
 * Whether the `claimRef` of the volume means this claim. A claim may be deleted, and a new one may get its name: that
 * one must not get the data. An administrator who reserves a volume in advance writes only the namespace and the name.
 *
 * @lab 4.17 Recognize the claim of a volume
 */
export function isReservedFor({ spec }: Volume, { metadata }: Claim): boolean {
  const reference = spec?.claimRef
  if (reference?.namespace !== metadata.namespace || reference?.name !== metadata.name) return false
  return !reference?.uid || reference.uid === metadata.uid
}

/**
 * The volume for a claim that has none yet. The volume must have at least the size in `spec.resources.requests.storage` of the
 * claim, and must not be terminating (`deletionTimestamp`). Among these:
 *
 * 1. A volume that is reserved for this claim comes first (`isReservedFor`), if it has the modes that the claim asks for
 *    (`hasModes`). Its class, its labels and its phase do not matter.
 * 2. Otherwise it is the smallest volume that is free. That is one without a `claimRef`, with the phase `Available`, with the
 *    storage class of the claim, and with everything else that the claim asks for (`offers`).
 *
 * A volume without a storage class may have an empty `storageClassName`, or none at all. The same is true for a claim.
 *
 * Given to use: `hasModes` and `offers` in `#controllers/given/volumes/claims.ts`, and `memoryBytes` in
 * `#kit/api/quantity.ts`, which turns `"1Gi"` into a number.
 *
 * @lab 4.17 Find the best volume
 */
export function bestVolume(claim: Claim, volumes: readonly Volume[]): Volume | undefined {
  const sizeOf = (volume: Volume) => memoryBytes(volume.spec?.capacity?.storage ?? 0)
  const wanted = memoryBytes(claim.spec?.resources?.requests?.storage ?? 0)
  const large = volumes.filter((volume) => sizeOf(volume) >= wanted && !volume.metadata.deletionTimestamp)
  const reserved = large.find((volume) => isReservedFor(volume, claim) && hasModes(volume, claim))
  if (reserved) return reserved
  const free = large.filter(
    (volume) =>
      !volume.spec?.claimRef &&
      volume.status?.phase === 'Available' &&
      (volume.spec?.storageClassName ?? '') === (claim.spec?.storageClassName ?? '') &&
      offers(volume, claim),
  )
  return free.sort((one, other) => sizeOf(one) - sizeOf(other))[0]
}

/** What comes next for a claim: a write, or the phase that it has now. */
export type BindingStep =
  | { readonly write: 'claimRef' | 'volumeName'; readonly volume: Volume }
  | { readonly phase: 'Bound'; readonly volume: Volume }
  | { readonly phase: 'Pending' | 'Lost' }

/**
 * The next step to bind a claim to the volume that it names in `spec.volumeName`, or else to the `bestVolume`. First the
 * volume gets a `claimRef` with the uid of the claim. Then the write `volumeName` gives the claim that name and the
 * annotation `BIND_COMPLETED` (#controllers/given/volumes/claims.ts). Only now is it `Bound`. Your function is called
 * again after each write, and after a crash between the two. So do not ask what was done last; look at what the two
 * objects say.
 *
 * Users write a `volumeName` without the annotation, to ask for a certain volume. Such a claim needs both writes, too.
 * Do not check whether a named volume fits: your caller does that before the binding, and afterwards it does not matter.
 *
 * A claim is `Pending` if there is no such volume, or if the volume has a `claimRef` that does not mean this claim. But a
 * claim with the annotation was bound before, and never gets another volume, because its data was in that one. It is
 * `Lost` in these two cases, and also if it has no `volumeName`.
 *
 * @lab 4.17 Take the next step
 */
export function bindingStep(claim: Claim, volumes: readonly Volume[]): BindingStep {
  const { volumeName } = claim.spec ?? {}
  const wasBound = claim.metadata.annotations?.[BIND_COMPLETED] !== undefined
  if (wasBound && !volumeName) return { phase: 'Lost' }
  const volume = volumeName ? volumes.find(({ metadata }) => metadata.name === volumeName) : bestVolume(claim, volumes)
  const reference = volume?.spec?.claimRef
  if (!volume || (reference && !isReservedFor(volume, claim))) return { phase: wasBound ? 'Lost' : 'Pending' }
  if (!reference?.uid) return { write: 'claimRef', volume }
  return wasBound ? { phase: 'Bound', volume } : { write: 'volumeName', volume }
}

/**
 * What happens to a volume that was bound, when its claim is gone: its `persistentVolumeReclaimPolicy`. With `Delete`, the data
 * is deleted, and the volume, too. With every other policy the answer is `Retain`: both stay, and nobody else gets them.
 *
 * Undefined if the claim is not gone, or if the volume was never bound: then its `claimRef` has no uid.
 *
 * @param claim the present claim with the namespace and the name in the `claimRef`, if there is one
 * @lab 4.17 Decide about the data
 */
export function afterRelease(volume: Volume, claim: Claim | undefined): 'Delete' | 'Retain' | undefined {
  const { claimRef, persistentVolumeReclaimPolicy } = volume.spec ?? {}
  if (!claimRef?.uid || claimRef.uid === claim?.metadata.uid) return undefined
  return persistentVolumeReclaimPolicy === 'Delete' ? 'Delete' : 'Retain'
}
