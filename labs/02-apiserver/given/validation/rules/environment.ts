/**
 * Environment variables, and the fields that variables and files can refer to. Source: kubernetes
 * `pkg/apis/core/validation/validation.go`.
 */
import type { EnvVar } from '#kit/api/objects.ts'
import {
  all,
  atList,
  dnsLabel,
  dnsSubdomain,
  eachContainer,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  needed,
  qualifiedName,
  textNeeded,
  textThat,
  withoutBacksteps,
  wordOf,
} from '../checks.ts'
import { invalidValue, notFoundValue, required } from '../field-errors.ts'
import { configKeyProblem, subdomainProblem } from '../names.ts'

const variableName = textThat((text) =>
  /^[ -<>-~]+$/.test(text)
    ? undefined
    : "a valid environment variable name must consist only of printable ASCII characters other than '='",
)

const valueOrSource: FieldCheck = (valueFrom, path, { value }) =>
  valueFrom && value ? [invalidValue(path, '""', 'may not be specified when `value` is not empty')] : []

/** Exactly one of some fields. */
const oneOfFields =
  (fields: readonly string[], none: string): FieldCheck =>
  (_value, path, part) => {
    const given = fields.filter((field) => part[field] !== undefined).length
    if (given === 1) return []
    return [invalidValue(path, '""', given === 0 ? none : 'may not have more than one field specified at a time')]
  }

const fileName = textThat(
  (text) => configKeyProblem(text) ?? (text.startsWith('..') ? "must not start with '..'" : undefined),
)
const selectedKey: FieldChecks = { name: textNeeded(subdomainProblem), key: all(needed(), fileName) }
const objectName = all(needed(), dnsSubdomain)

const POD_FIELDS =
  /^(metadata\.(name|namespace|uid|labels|annotations)|spec\.(nodeName|restartPolicy|serviceAccountName|schedulerName)|status\.(phase|hostIPs?|podIPs?))$/
const ONE_KEY = /^metadata\.(labels|annotations)\['(.+)'\]$/

/** A `fieldRef` to one label, one annotation, or one of these fields. Files and variables have different lists. */
export const podField =
  (allowed: readonly string[]): FieldCheck =>
  (value, path) => {
    if (!value) return []
    const { apiVersion = 'v1', fieldPath } = value as NonNullable<NonNullable<EnvVar['valueFrom']>['fieldRef']>
    const at = `${path}.fieldPath`
    const unknown = (why: string) => [invalidValue(at, JSON.stringify(fieldPath), `error converting fieldPath: ${why}`)]
    if (!fieldPath) return [required(at)]
    if (apiVersion !== 'v1') return unknown(`unsupported pod version: ${apiVersion}`)
    const [, map, key] = ONE_KEY.exec(fieldPath) ?? []
    if (key) return qualifiedName(map === 'annotations' ? key.toLowerCase() : key, path, {})
    if (!POD_FIELDS.test(fieldPath)) return unknown(`field label not supported: ${fieldPath}`)
    return wordOf(allowed)(fieldPath, at, {})
  }

const RESOURCES = ['limits', 'requests'].flatMap((part) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${part}.${name}`),
)

const resourceField: FieldCheck = (value, path, part) => {
  if (isMissing(value)) return [required(path)]
  return /^(limits|requests)\.hugepages-/.test(String(value)) ? [] : wordOf(RESOURCES)(value, path, part)
}

const BYTE_UNITS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei']

const divisor: FieldCheck = (value = '0', path, { resource }) => {
  const [, name] = /\.(cpu|memory|ephemeral-storage|hugepages)/.exec(String(resource)) ?? []
  const units = name === 'cpu' ? ['1m', '1'] : BYTE_UNITS
  if (!name || value === '0' || units.includes(String(value))) return []
  const list = units.join(name === 'cpu' ? ' and ' : ', ')
  const shown = name === 'ephemeral-storage' ? 'local ephemeral storage' : name
  const detail = `only divisor's values ${list} are supported with the ${shown} resource`
  return [invalidValue(path, JSON.stringify(resource), detail)]
}

/** The file of a `fileKeyRef` is written by an init container, so it is in an `emptyDir`. KEP-3721. */
const volumesOfFiles = eachContainer(({ env = [] }, path, { volumes = [] }) =>
  env.flatMap(({ valueFrom }, i) => {
    if (!valueFrom?.fileKeyRef) return []
    const { volumeName = '' } = valueFrom.fileKeyRef
    const at = `${path}.env[${i}].valueFrom.fileKeyRef.volumeName`
    const volume = volumes.find(({ name }) => name === volumeName)
    if (!volume) return [notFoundValue(at, volumeName)]
    const detail = 'referenced volume must be of type emptyDir'
    return volume.emptyDir ? [] : [invalidValue(at, JSON.stringify(volumeName), detail)]
  }),
)

export const environmentChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.PodSpec': { '': volumesOfFiles },
  'core.v1.FileKeySelector': {
    key: all(needed(), variableName),
    volumeName: all(needed(), dnsLabel),
    path: all(needed(), withoutBacksteps),
  },
  'core.v1.EnvVar': { name: variableName, valueFrom: valueOrSource },
  'core.v1.EnvFromSource': {
    prefix: variableName,
    '': atList(oneOfFields(['configMapRef', 'secretRef'], 'must specify one of: `configMapRef` or `secretRef`')),
  },
  'core.v1.EnvVarSource': {
    '': oneOfFields(
      ['fieldRef', 'resourceFieldRef', 'configMapKeyRef', 'secretKeyRef', 'fileKeyRef'],
      'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
    ),
    fieldRef: podField([
      'metadata.name',
      'metadata.namespace',
      'metadata.uid',
      'spec.nodeName',
      'spec.serviceAccountName',
      'status.hostIP',
      'status.hostIPs',
      'status.podIP',
      'status.podIPs',
    ]),
  },
  'core.v1.ConfigMapKeySelector': selectedKey,
  'core.v1.SecretKeySelector': selectedKey,
  'core.v1.ConfigMapEnvSource': { name: objectName },
  'core.v1.SecretEnvSource': { name: objectName },
  'core.v1.ResourceFieldSelector': { resource: resourceField, divisor },
}
