/**
 * Fields and values that came after Kubernetes 1.32. This server treats them as 1.32 does: like a typing mistake. So a
 * warning names the first version that has them. In that version, most of them still need a feature gate.
 *
 * Source: the types of k8s.io/api, from release to release.
 */
import { KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'

/** The end of a field's path, without indexes. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  '1.33': [
    'lifecycle.stopSignal',
    'behavior.scaleUp.tolerance',
    'behavior.scaleDown.tolerance',
    'hints.forNodes',
    'spec.nodeAllocatableUpdatePeriodSeconds',
  ],
  '1.34': [
    'containers.restartPolicyRules',
    'initContainers.restartPolicyRules',
    'valueFrom.fileKeyRef',
    'spec.hostnameOverride',
    'sources.podCertificate',
  ],
  '1.35': ['spec.workloadRef', 'spec.serviceAccountTokenInSecrets'],
  '1.36': ['spec.schedulingGroup', 'spec.preventPodSchedulingIfMissing'],
}

/** By the error with which 1.32 refuses the value. */
const VALUES: readonly (readonly [error: RegExp, version: string])[] = [
  [/\.sleep: Invalid value: 0:/, '1.33'],
  [/\.containers\[\d+\]\.restartPolicy: Forbidden/, '1.34'],
  [/\.initContainers\[\d+\]\.restartPolicy: Unsupported value: "(Never|OnFailure)"/, '1.34'],
  [/\.tolerations\[\d+\]\.operator: Unsupported value: "(Gt|Lt)"/, '1.35'],
]

const warning = (what: string, version: string) =>
  `${what} needs Kubernetes ${version} or newer, and this cluster is like ${KUBERNETES_VERSION}: see docs/compatibility.md`

/** @param unknownFields "spec.containers[0].lifecycle.stopSignal" */
export function newerFieldWarnings(unknownFields: readonly string[]): string[] {
  return unknownFields.flatMap((field) => {
    const path = `.${field.replace(/\[\d+\]/g, '')}`
    const [version] = Object.entries(FIELDS).find(([, ends]) => ends.some((end) => path.endsWith(`.${end}`))) ?? []
    return version ? [warning(field, version)] : []
  })
}

export function newerValueWarnings(errors: readonly FieldError[]): string[] {
  return errors.flatMap(({ field, message }) => {
    const [, version] = VALUES.find(([error]) => error.test(`${field}: ${message}`)) ?? []
    return version ? [warning(`this value of ${field}`, version)] : []
  })
}
