/**
 * PersistentVolumes, claims on them, and the kinds of storage.
 *
 * Source: kubernetes `pkg/apis/core/v1/defaults.go`, `pkg/registry/core/persistentvolume/strategy.go`,
 * `pkg/apis/core/validation/validation.go` (ValidatePersistentVolume, ValidatePersistentVolumeClaim),
 * `pkg/apis/storage/v1/defaults.go`, `pkg/apis/storage/validation`.
 */

import { isDeepStrictEqual } from 'node:util'
import { canonicalAmounts } from '#apiserver/kinds/pod-defaults.ts'
import type {
  CSIDriver,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  Stored,
  VolumeAttachment,
} from '#kit/api/objects.ts'
import { quantityValue } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { forbiddenField, immutable } from '../validation/field-errors.ts'
import { withDiff } from '../validation/go-json.ts'
import { type Draft, keepStatus, own, plainRow, rowWithStatus } from './row-parts.ts'

export const storageRows: readonly KindRow[] = [
  rowWithStatus<PersistentVolume>(resources.persistentVolumes, {
    // A new volume has been Pending since its creation.
    prepareForCreate(volume) {
      const { creationTimestamp } = volume.metadata ?? {}
      volume.status = definedOnly({ phase: 'Pending', lastPhaseTransitionTime: creationTimestamp })
    },
    applyDefaults: applyVolumeDefaults,
    returnsDeletedObject: true,
  }),
  rowWithStatus<PersistentVolumeClaim>(resources.persistentVolumeClaims, {
    prepareForCreate(claim) {
      claim.status = { phase: 'Pending' }
      copyDataSource(claim)
    },
    prepareForUpdate(claim, old) {
      keepStatus(claim, old)
      copyDataSource(claim)
    },
    applyDefaults: applyClaimDefaults,
    validateUpdate: validateClaimUpdate,
    returnsDeletedObject: true,
  }),
  plainRow<CSIDriver>(resources.csiDrivers, {
    applyDefaults(driver) {
      driver.spec ??= {}
    },
    allowUnconditionalUpdate: false,
    returnsDeletedObject: true,
  }),
  plainRow(resources.csiNodes, {
    subresources: [own(resources.csiNodes, 'status')],
    applyDefaults(node) {
      node.status ??= {}
    },
    allowUnconditionalUpdate: false,
    returnsDeletedObject: true,
  }),
  plainRow(resources.csiStorageCapacities, { allowUnconditionalUpdate: false }),
  plainRow<StorageClass>(resources.storageClasses, {
    returnsDeletedObject: true,
  }),
  rowWithStatus<VolumeAttachment>(resources.volumeAttachments, {
    emptyStatus: { attached: false },
    allowUnconditionalUpdate: false,
    returnsDeletedObject: true,
  }),
]

function applyVolumeDefaults(volume: Draft<PersistentVolume>): void {
  const { spec, status } = volume
  volume.status = { phase: 'Pending', ...status }
  if (spec?.capacity) spec.capacity = canonicalAmounts(spec.capacity)
}

/** Two names for one field, of which the second may name anything. */
export function copyDataSource({ spec }: Draft<PersistentVolumeClaim>): void {
  if (spec?.dataSource) spec.dataSourceRef ??= { ...spec.dataSource }
  else if (spec?.dataSourceRef && !spec.dataSourceRef.namespace) spec.dataSource = { ...spec.dataSourceRef }
}

export function applyClaimDefaults(claim: Draft<PersistentVolumeClaim>): void {
  const { spec, status } = claim
  claim.status = { phase: 'Pending', ...status }
  if (!spec) return
  const { requests, limits } = spec.resources ?? {}
  spec.resources = definedOnly({
    limits: limits && canonicalAmounts(limits),
    requests: requests && canonicalAmounts(requests),
  })
}

/**
 * A claim may be given a volume. Once it is bound, its request may change, but not to less than the volume has: volumes
 * cannot shrink.
 */
function validateClaimUpdate(claim: PersistentVolumeClaim, old: Stored<PersistentVolumeClaim>): readonly FieldError[] {
  const now = immutableFields(claim)
  const before = immutableFields(old)
  // A claim may get a volume later, and also a class, if it does not say "" (none).
  if (!before.volumeName) for (const spec of [now, before]) delete spec.volumeName
  if (before.storageClassName === undefined) delete now.storageClassName
  const refusal = forbiddenField('spec', IMMUTABLE)
  const size = requestOf(claim)
  const sizeBefore = requestOf(old)
  const capacity = quantityValue(old.status?.capacity?.storage ?? 0)
  return [
    ...(isDeepStrictEqual(now, before)
      ? []
      : [withDiff(refusal, 'core/v1.PersistentVolumeClaimSpec', old.spec, claim.spec)]),
    ...(classOf(claim) === undefined
      ? []
      : immutable(`metadata.annotations.${CLASS_ANNOTATION}`, classOf(claim), classOf(old))),
    ...(size < sizeBefore && size <= capacity
      ? [forbiddenField('spec.resources.requests.storage', 'field can not be less than status.capacity')]
      : []),
  ]
}

/** The old way to name a storage class. */
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'
const classOf = ({ metadata }: PersistentVolumeClaim) => metadata?.annotations?.[CLASS_ANNOTATION]

const IMMUTABLE =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

function immutableFields({ spec, status }: PersistentVolumeClaim): Partial<NonNullable<PersistentVolumeClaim['spec']>> {
  if (status?.phase !== 'Bound') return { ...spec }
  const { volumeAttributesClassName, ...rest } = spec ?? ({} as NonNullable<typeof spec>)
  const { storage: _, ...requests } = spec?.resources?.requests ?? {}
  return { ...rest, resources: { ...spec?.resources, requests } }
}

function requestOf({ spec }: PersistentVolumeClaim): number {
  return quantityValue(spec?.resources?.requests?.storage ?? 0)
}
