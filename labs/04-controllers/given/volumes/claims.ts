/** The relation between claims and volumes, besides their sizes and references. Given. */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass, Stored } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'

/** On a claim that has been bound. */
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed'
/** On a claim or a volume whose partner was chosen by the controller, not by a user. */
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller'
/** On a claim: the provisioner that must create a volume for it. */
export const PROVISIONER = 'volume.kubernetes.io/storage-provisioner'
/** On a volume: the provisioner that has created it. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by'
/** On a claim: the node of the first pod that uses it. The scheduler writes it. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node'
const IS_DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class'

/** Whether the volume has the access modes and the volume mode that the claim asks for. */
export function hasModes({ spec }: Stored<PersistentVolume>, claim: Stored<PersistentVolumeClaim>): boolean {
  const { accessModes = [], volumeMode = 'Filesystem' } = claim.spec ?? {}
  return (
    accessModes.every((mode) => spec?.accessModes?.includes(mode)) && (spec?.volumeMode ?? 'Filesystem') === volumeMode
  )
}

/** Whether the volume has those modes, and also the labels that the claim asks for. */
export function offers(volume: Stored<PersistentVolume>, claim: Stored<PersistentVolumeClaim>): boolean {
  const selector = claim.spec?.selector
  return hasModes(volume, claim) && (!selector || matchesLabelSelector(selector, volume.metadata.labels))
}

/** The class of claims that name none. If there are several defaults, the newest one counts. */
export function defaultClass(classes: readonly Stored<StorageClass>[]): string | undefined {
  const defaults = classes.filter(({ metadata }) => metadata.annotations?.[IS_DEFAULT_CLASS] === 'true')
  const newestFirst = defaults.toSorted((one, other) =>
    (other.metadata.creationTimestamp ?? '').localeCompare(one.metadata.creationTimestamp ?? ''),
  )
  return newestFirst[0]?.metadata.name
}
