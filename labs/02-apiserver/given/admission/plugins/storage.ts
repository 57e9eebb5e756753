/**
 * Plugins for claims, volumes and classes.
 *
 * Source: kubernetes `plugin/pkg/admission/storage`, `plugin/pkg/admission/network/defaultingressclass`.
 */
import type { Ingress, PersistentVolumeClaim, StorageClass, Stored } from '#kit/api/objects.ts'
import { quantityValue } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { forbidden } from '../../errors.ts'
import { type AdmissionPlugin, createdObject } from '../plugin.ts'

/**
 * A claim or an Ingress that names no class gets the default one, the newest if there are several. An empty name is different: it
 * means no class.
 */
export const defaultStorageClass: AdmissionPlugin = {
  name: 'DefaultStorageClass',
  admit(review, cluster) {
    const claim = createdObject<PersistentVolumeClaim>('PersistentVolumeClaim', review)
    const hasClass = claim?.metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] !== undefined
    if (!claim?.spec || claim.spec.storageClassName !== undefined || hasClass) return
    const name = newestDefault(cluster.all(resources.storageClasses), 'storageclass.kubernetes.io/is-default-class')
    if (name) claim.spec.storageClassName = name
  },
}

export const defaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  admit(review, cluster) {
    const ingress = createdObject<Ingress>('Ingress', review, resources.ingresses.group)
    const hasClass = ingress?.metadata?.annotations?.['kubernetes.io/ingress.class'] !== undefined
    if (!ingress?.spec || ingress.spec.ingressClassName !== undefined || hasClass) return
    const name = newestDefault(cluster.all(resources.ingressClasses), 'ingressclass.kubernetes.io/is-default-class')
    if (name) ingress.spec.ingressClassName = name
  },
}

/** @param annotation "true" at a default class */
export function newestDefault(classes: readonly Stored<object>[], ...marks: readonly string[]): string | undefined {
  const defaults = classes.filter(({ metadata }) => marks.some((mark) => metadata.annotations?.[mark] === 'true'))
  const newestFirst = defaults.sort((one, other) =>
    other.metadata.creationTimestamp.localeCompare(one.metadata.creationTimestamp),
  )
  return newestFirst[0]?.metadata.name
}

const WHY =
  'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'

/**
 * PersistentVolumeClaimResize: a claim can grow only if its storage class allows it. Otherwise, the claim would request a size that
 * it never gets.
 */
export const claimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  admit({ operation, row, subresource, name, draft, old }, cluster) {
    if (operation !== 'UPDATE' || subresource || row.resource !== resources.persistentVolumeClaims) return
    const [claim, before] = [draft, old] as readonly PersistentVolumeClaim[]
    if (sizeOf(claim) <= sizeOf(before)) return
    const className = classNameOf(claim)
    const storageClass = cluster
      .all<StorageClass>(resources.storageClasses)
      .find(({ metadata }) => metadata.name === className)
    const allows = className === classNameOf(before) && storageClass?.allowVolumeExpansion
    if (!allows) throw forbidden(row.resource, name, WHY)
  },
}

function sizeOf(claim: PersistentVolumeClaim | undefined): number {
  return quantityValue(claim?.spec?.resources?.requests?.storage ?? 0)
}

function classNameOf(claim: PersistentVolumeClaim | undefined): string | undefined {
  return claim?.metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? claim?.spec?.storageClassName
}

const FINALIZERS = {
  PersistentVolumeClaim: 'kubernetes.io/pvc-protection',
  PersistentVolume: 'kubernetes.io/pv-protection',
} as const

/**
 * StorageObjectInUseProtection: new claims and volumes get a finalizer. A controller removes it when they are being deleted and no
 * pod uses them.
 */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  admit(review) {
    for (const [kind, finalizer] of Object.entries(FINALIZERS)) {
      const metadata = createdObject<{ metadata?: { finalizers?: string[] } }>(kind, review)?.metadata
      if (metadata && !metadata.finalizers?.includes(finalizer)) {
        metadata.finalizers = [...(metadata.finalizers ?? []), finalizer]
      }
    }
  },
}
