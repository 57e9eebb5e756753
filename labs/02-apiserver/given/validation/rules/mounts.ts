/**
 * How containers use the volumes of their pod. Source: kubernetes `pkg/apis/core/validation/validation.go`
 * (ValidateVolumeMounts, ValidateVolumeDevices).
 */
import type { Container, PodSpec } from '#kit/api/objects.ts'
import {
  all,
  eachContainer,
  type FieldCheck,
  type FieldChecks,
  needed,
  relativePath,
  repeatedItems,
  textThat,
  wordOf,
} from '../checks.ts'
import { forbiddenField, invalidValue, notFoundValue } from '../field-errors.ts'

const unique =
  (field: string): FieldCheck =>
  (value, path) =>
    repeatedItems((value ?? []) as Record<string, unknown>[], (item) => item[field]).map(([i, item]) =>
      invalidValue(`${path}[${i}].${field}`, JSON.stringify(item[field] ?? ''), 'must be unique'),
    )

const withoutSubPath: FieldCheck = (value, path, { subPath }) =>
  value && subPath ? [invalidValue(path, JSON.stringify(value), 'subPathExpr and subPath are mutually exclusive')] : []

const recursiveReadOnly: FieldCheck = (value, path, { readOnly, mountPropagation = 'None' }) => {
  if (value !== 'Enabled' && value !== 'IfPossible')
    return wordOf(['Disabled', 'Enabled', 'IfPossible'])(value, path, {})
  if (!readOnly) return [forbiddenField(path, 'may only be specified when readOnly is true')]
  const detail = 'may only be specified when mountPropagation is None or not specified'
  return mountPropagation === 'None' ? [] : [forbiddenField(path, detail)]
}

const propagation: FieldCheck = (value, path) => {
  const { volumeMounts = [], securityContext } = value as Container
  const detail = 'Bidirectional mount propagation is available only to privileged containers'
  return volumeMounts.flatMap(({ mountPropagation }, i) =>
    mountPropagation === 'Bidirectional' && !securityContext?.privileged
      ? [forbiddenField(`${path}.volumeMounts[${i}].mountPropagation`, detail)]
      : [],
  )
}

/** A device is a claim that the container does not mount as well. */
const devices: FieldCheck = (value, path) => {
  const volumes = new Map((value as PodSpec).volumes?.map((volume) => [volume.name, volume]))
  return eachContainer(({ volumeDevices = [], volumeMounts = [] }, container) => {
    const mountedNames = new Set(volumeMounts.map(({ name }) => name))
    const mountPaths = new Set(volumeMounts.map(({ mountPath }) => mountPath))
    return volumeDevices.flatMap(({ name = '', devicePath }, i) => {
      const at = `${container}.volumeDevices[${i}]`
      const invalidName = (detail: string) => [invalidValue(`${at}.name`, JSON.stringify(name), detail)]
      const volume = volumes.get(name)
      if (!volume) return [notFoundValue(`${at}.name`, name)]
      if (!volume.persistentVolumeClaim && !volume.ephemeral) {
        return invalidName('can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode')
      }
      if (mountedNames.has(name)) return invalidName('must not already exist in volumeMounts')
      const detail = 'must not already exist as a path in volumeMounts'
      return mountPaths.has(devicePath) ? [invalidValue(`${at}.devicePath`, JSON.stringify(devicePath), detail)] : []
    })
  })(value, path, {})
}

const devicePath = textThat((text) => (text.split('/').includes('..') ? "can not contain backsteps ('..')" : undefined))

export const mountChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.PodSpec': { '': devices },
  'core.v1.Container': {
    volumeMounts: unique('mountPath'),
    volumeDevices: all(unique('name'), unique('devicePath')),
    '': propagation,
  },
  'core.v1.VolumeMount': {
    name: needed(),
    subPath: relativePath,
    subPathExpr: all(withoutSubPath, relativePath),
    recursiveReadOnly,
  },
  'core.v1.VolumeDevice': { name: needed(), devicePath: all(needed(), devicePath) },
}
