/** Volumes of pods. Source: kubernetes `pkg/apis/core/validation/validation.go`. */
import type { ObjectMeta, Pod, PodSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import {
  all,
  annotationKeys,
  dnsLabel,
  dnsSubdomain,
  type FieldCheck,
  type FieldChecks,
  labels,
  needed,
  numberThat,
  relativePath,
  repeatedItems,
  textThat,
  withoutBacksteps,
} from '../checks.ts'
import { forbiddenField, invalidValue, required } from '../field-errors.ts'
import { podField } from './environment.ts'

type Volume = NonNullable<PodSpec['volumes']>[number]
type ProjectedSource = NonNullable<NonNullable<Volume['projected']>['sources']>[number]

const mode = numberThat(
  (value) => value >= 0 && value <= 0o777,
  'must be a number between 0 and 0777 (octal), both inclusive',
)

/** The kubelet keeps its own files in a volume under names such as "..data". */
export const filePath = all(
  needed(),
  relativePath,
  textThat((text) => (/^\.\.[^/]/.test(text) ? "must not start with '..'" : undefined)),
)

const absolutePath = textThat((text) => (text.startsWith('/') ? undefined : 'must be an absolute path'))

/** In the order in which upstream looks at them. It reports all but the first. */
const COMMON_TYPES = ['emptyDir', 'hostPath', 'secret', 'nfs', 'persistentVolumeClaim', 'downwardAPI', 'configMap']

/** @param types the fields of the volume that are set and name a type */
export function extraTypeErrors(types: readonly string[], path: string): FieldError[] {
  const inOrder = new Set([...COMMON_TYPES.filter((type) => types.includes(type)), ...types])
  return [...inOrder]
    .slice(1)
    .map((type) => forbiddenField(`${path}.${type}`, 'may not specify more than 1 volume type'))
}

const oneType: FieldCheck = (_value, path, { name: _name, ...types }) => extraTypeErrors(Object.keys(types), path)

const oneSource: FieldCheck = (_value, path, source) =>
  Object.keys(source).length > 1 ? [forbiddenField(path, 'may not specify more than 1 volume type per source')] : []

const sizeLimit: FieldCheck = (value, path) =>
  String(value).startsWith('-') ? [forbiddenField(path, 'SizeLimit field must be a valid resource quantity')] : []

/** The claim gets its name from the pod and the volume. */
const claimMetadata: FieldCheck = (value, path) => {
  const { labels: own, annotations, creationTimestamp: _created, ...others } = (value ?? {}) as ObjectMeta
  return [
    ...labels(own, `${path}.labels`, {}),
    ...annotationKeys(annotations, `${path}.annotations`, {}),
    ...Object.keys(others).map((field) => forbiddenField(`${path}.${field}`, 'cannot be set')),
  ]
}

const ephemeralClaims: FieldCheck = (value) => {
  const { metadata, spec } = value as Pod
  const { volumes = [] } = spec ?? {}
  const created = new Set(volumes.filter(({ ephemeral }) => ephemeral).map(({ name }) => `${metadata?.name}-${name}`))
  const detail = 'must not reference a PVC that gets created for an ephemeral volume'
  return volumes.flatMap(({ persistentVolumeClaim: { claimName = '' } = {} }, i) =>
    created.has(claimName)
      ? [invalidValue(`spec.volumes[${i}].persistentVolumeClaim.claimName`, JSON.stringify(claimName), detail)]
      : [],
  )
}

const downwardFile: FieldCheck = (value, path) => {
  const { fieldRef, resourceFieldRef } = value as { fieldRef?: object; resourceFieldRef?: { containerName?: string } }
  // A volume belongs to no container.
  if (resourceFieldRef && !resourceFieldRef.containerName) return [required(`${path}.resourceFieldRef.containerName`)]
  if (!fieldRef && !resourceFieldRef) return [required(path, 'one of fieldRef and resourceFieldRef is required')]
  return fieldRef && resourceFieldRef
    ? [invalidValue(path, '"resource"', 'fieldRef and resourceFieldRef can not be specified simultaneously')]
    : []
}

export const CERTIFICATE_FILES = ['credentialBundlePath', 'keyPath', 'certificateChainPath'] as const

/** The files of all sources are in one folder. */
const projectedPaths: FieldCheck = (value, path) => {
  const { sources = [] } = value as { sources?: ProjectedSource[] }
  const files = sources.flatMap(({ secret, configMap, downwardAPI, clusterTrustBundle, podCertificate }) => [
    ...[clusterTrustBundle?.path, ...CERTIFICATE_FILES.map((field) => podCertificate?.[field])].map(
      (file) => [file, file] as const,
    ),
    ...(secret?.items ?? []).map((item) => [item.path, secret?.name] as const),
    ...(configMap?.items ?? []).map((item) => [item.path, configMap?.name] as const),
    ...(downwardAPI?.items ?? []).map((item) => [item.path, item.path] as const),
  ])
  return repeatedItems(files, ([file]) => file).flatMap(([, [file, shown = '']]) =>
    file ? [invalidValue(path, JSON.stringify(shown), 'conflicting duplicate paths')] : [],
  )
}

export const volumeChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.Pod': { '': ephemeralClaims },
  'core.v1.Volume': { name: all(needed(), dnsLabel), '': oneType },
  'core.v1.ConfigMapVolumeSource': { name: needed(), defaultMode: mode },
  'core.v1.ConfigMapProjection': { name: needed() },
  'core.v1.SecretVolumeSource': { secretName: needed(), defaultMode: mode },
  'core.v1.SecretProjection': { name: needed() },
  'core.v1.KeyToPath': { key: needed(), path: filePath, mode },
  'core.v1.HostPathVolumeSource': { path: all(needed(), withoutBacksteps) },
  'core.v1.PersistentVolumeClaimVolumeSource': { claimName: needed() },
  'core.v1.NFSVolumeSource': { server: needed(), path: all(needed(), absolutePath) },
  'core.v1.ProjectedVolumeSource': { defaultMode: mode, '': projectedPaths },
  'core.v1.DownwardAPIVolumeSource': { defaultMode: mode },
  'core.v1.ServiceAccountTokenProjection': {
    path: filePath,
    expirationSeconds: all(
      numberThat((value) => value >= 600, 'may not specify a duration less than 10 minutes'),
      numberThat((value) => value <= 2 ** 32, 'may not specify a duration larger than 2^32 seconds'),
    ),
  },
  'core.v1.DownwardAPIVolumeFile': {
    path: filePath,
    mode,
    fieldRef: podField(['annotations', 'labels', 'name', 'namespace', 'uid'].map((field) => `metadata.${field}`)),
    '': downwardFile,
  },
  'core.v1.VolumeProjection': { '': oneSource },
  'core.v1.ImageVolumeSource': { reference: needed() },
  'core.v1.EmptyDirVolumeSource': { sizeLimit },
  'core.v1.CSIVolumeSource': { driver: all(needed(), dnsSubdomain) },
  'core.v1.GitRepoVolumeSource': { repository: needed(), directory: relativePath },
  'core.v1.EphemeralVolumeSource': { volumeClaimTemplate: needed() },
  'core.v1.PersistentVolumeClaimTemplate': { metadata: claimMetadata },
}
