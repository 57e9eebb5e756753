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
  '1.37': [
    'volumeMounts.bindMountOptions',
    'emptyDir.mode',
    'configMap.defaultUser',
    'secret.defaultUser',
    'downwardAPI.defaultUser',
    'projected.defaultUser',
    'items.user',
    'serviceAccountToken.user',
    'clusterTrustBundle.user',
    'httpGet.protocol',
    'grpc.mode',
    'spec.evictionResponders',
    'spec.scheduling',
    'spec.podPreemptionPolicy',
    'spec.attestations',
  ],
}

/** A newer cluster writes these fields into a status, so they come with each object that is exported from it. */
const STATUS_FIELDS: Readonly<Record<string, readonly string[]>> = {
  '1.33': ['terminatingReplicas', 'observedGeneration', 'nodeInfo.swap', 'stopSignal', 'errorCode'],
  '1.34': ['extendedResourceClaimStatus'],
  '1.35': ['status.resources', 'status.allocatedResources', 'declaredFeatures'],
  '1.36': ['volumeStatus', 'nodeAllocatableResourceClaimStatuses'],
  '1.37': ['healthStatus', 'volumeHealth'],
}

/** By the error with which 1.32 refuses the value. */
const VALUES: readonly (readonly [error: RegExp, version: string])[] = [
  [/\.sleep: Invalid value: 0:/, '1.33'],
  [/\.containers\[\d+\]\.restartPolicy: Forbidden/, '1.34'],
  [/\.initContainers\[\d+\]\.restartPolicy: Unsupported value: "(Never|OnFailure)"/, '1.34'],
  [/\.tolerations\[\d+\]\.operator: Unsupported value: "(Gt|Lt)"/, '1.35'],
  [/\.dnsConfig\.searches\[\d+\]: Invalid value: "(\.|[a-z0-9.-]*_[a-z0-9._-]*)"/, '1.33'],
  [/^spec\.minReplicas: Invalid value: 0:/, '1.37'],
  // Only the names of Services are such labels.
  [/^metadata\.name: Invalid value: "\d([a-z0-9-]*[a-z0-9])?": a DNS-1035 label/, '1.34'],
  // New expressions may use a library of CEL one version after the one that has brought it.
  [/\.(all|exists|existsOne|transformList|transformMap|transformMapEntry)\(\w+, ?\w+,/, '1.33'],
  [/undeclared reference to '(semver|isSemver)'/, '1.34'],
  [/undeclared reference to '(sort|sortBy|distinct|flatten|slice)'/, '1.35'],
]

const needs = (what: string, version: string) =>
  `${what} needs Kubernetes ${version} or newer, and this cluster is like ${KUBERNETES_VERSION}`
const warning = (what: string, version: string) => `${needs(what, version)}: see docs/compatibility.md`

/** @param unknownFields "spec.containers[0].lifecycle.stopSignal" */
export function newerFieldWarnings(unknownFields: readonly string[]): string[] {
  return unknownFields.flatMap((field) => {
    const path = `.${field.replace(/\[\d+\]/g, '')}`
    const isInStatus = path.startsWith('.status.')
    const fields = Object.entries(isInStatus ? STATUS_FIELDS : FIELDS)
    const [version] = fields.find(([, ends]) => ends.some((end) => path.endsWith(`.${end}`))) ?? []
    if (!version) return []
    return isInStatus ? `${needs(field, version)}: delete "status" from the manifest` : warning(field, version)
  })
}

export function newerValueWarnings(errors: readonly FieldError[]): string[] {
  return errors.flatMap(({ field, message }) => {
    const [, version] = VALUES.find(([error]) => error.test(`${field}: ${message}`)) ?? []
    return version ? [warning(`this value of ${field}`, version)] : []
  })
}
