/** PersistentVolumes and their claims. Source: kubernetes `pkg/apis/core/validation/validation.go`. */
import type { PersistentVolume, PersistentVolumeClaim } from '#kit/api/objects.ts'
import { parseQuantity } from '#kit/api/quantity.ts'
import {
  all,
  anyOf,
  dnsSubdomain,
  type FieldCheck,
  type FieldChecks,
  needed,
  withoutBacksteps,
  wordsOf,
} from '../checks.ts'
import { forbiddenField, goValue, invalidValue, required } from '../field-errors.ts'
import { extraTypeErrors } from './volumes.ts'

type ClaimSpec = NonNullable<PersistentVolumeClaim['spec']>

const accessModes = all(
  wordsOf(['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod']),
  (value, path) => {
    const modes = new Set(value as string[] | undefined)
    const detail = 'may not use ReadWriteOncePod with other access modes'
    return modes.has('ReadWriteOncePod') && modes.size > 1 ? [forbiddenField(path, detail)] : []
  },
)

const VOLUME_TYPES =
  'awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc flexVolume flocker gcePersistentDisk glusterfs hostPath iscsi local nfs photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume'.split(
    ' ',
  )

const localAffinity: FieldCheck = (value, path, { local }) =>
  local && !value ? [required(path, 'Local volume requires node affinity')] : []

const oneType: FieldCheck = (_value, path, spec) =>
  extraTypeErrors(
    VOLUME_TYPES.filter((type) => spec[type]),
    path,
  )

/** Recycling deletes all files of the volume. */
const recyclesRoot: FieldCheck = (value, path) => {
  const { persistentVolumeReclaimPolicy: policy, hostPath } = value as NonNullable<PersistentVolume['spec']>
  const isRoot = policy === 'Recycle' && hostPath?.path?.split('/').every((part) => part === '' || part === '.')
  const detail = "may not be 'recycle' for a hostPath mount of '/'"
  return isRoot ? [forbiddenField(`${path}.persistentVolumeReclaimPolicy`, detail)] : []
}

/** An amount of storage that was sent: not zero. */
const storage: FieldCheck = (value, path) => {
  const { storage: amount } = (value ?? {}) as { storage?: string }
  return amount !== undefined && parseQuantity(amount).nanos <= 0n
    ? [invalidValue(`${path.replace(/\.requests$/, '')}[storage]`, JSON.stringify(amount), 'must be greater than zero')]
    : []
}

const onlyStorage: FieldCheck = (value, path) => {
  if (Object.keys(value ?? {}).join() === 'storage') return []
  const message = `Unsupported value: ${goValue(value)}: supported values: "storage"`
  return [{ reason: 'FieldValueNotSupported', field: path, message }]
}

const requestedStorage: FieldCheck = (value, path) =>
  needed()((value as ClaimSpec['resources'])?.requests?.storage, `${path}[storage]`, {})

const dataSource: FieldCheck = (value, path) => {
  if (!value) return []
  const { apiGroup, kind = '', name } = value as NonNullable<ClaimSpec['dataSource']>
  const detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup"
  return [
    ...needed()(name, `${path}.name`, {}),
    ...needed()(kind, `${path}.kind`, {}),
    ...dnsSubdomain(apiGroup, `${path}.apiGroup`, {}),
    ...(apiGroup || kind === 'PersistentVolumeClaim' ? [] : [invalidValue(path, JSON.stringify(kind), detail)]),
  ]
}

const sameSource: FieldCheck = (value, path) => {
  const { dataSource: source, dataSourceRef: reference } = value as ClaimSpec
  const differs =
    source && reference && (['apiGroup', 'kind', 'name'] as const).some((at) => source[at] !== reference[at])
  return differs ? [invalidValue(path, '{}', 'must match dataSourceRef')] : []
}

export const claimChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.PersistentVolumeSpec': {
    accessModes: all(needed(), accessModes),
    capacity: all(needed(), storage, onlyStorage),
    storageClassName: dnsSubdomain,
    nodeAffinity: localAffinity,
    '': all(anyOf(VOLUME_TYPES, 'must specify a volume type'), oneType, recyclesRoot),
  },
  'core.v1.VolumeNodeAffinity': { required: needed('must specify required node constraints') },
  'core.v1.LocalVolumeSource': { path: all(needed(), withoutBacksteps) },
  'core.v1.CSIPersistentVolumeSource': { driver: all(needed(), dnsSubdomain), volumeHandle: needed() },
  'core.v1.PersistentVolumeClaimSpec': {
    accessModes: all(needed('at least 1 access mode is required'), accessModes),
    resources: requestedStorage,
    storageClassName: dnsSubdomain,
    dataSource,
    dataSourceRef: dataSource,
    '': sameSource,
  },
  'core.v1.VolumeResourceRequirements': { requests: storage },
}
