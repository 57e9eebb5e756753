/**
 * The rules for a write to `/status`, by kind. They do not validate the spec, and a mistake that is already stored may
 * stay. Otherwise, a newer rule could prevent controllers from reporting on an old object.
 *
 * Source: kubernetes `pkg/apis/<group>/validation/validation.go` (the functions Validate…StatusUpdate).
 */
import { isIP } from 'node:net'
import type { ApiObject, Namespace, Pod, Service } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { valueAt } from '../schemas/schemas.ts'
import { ipAddress } from './addresses.ts'
import {
  alike,
  all,
  chosen,
  dnsSubdomain,
  each,
  type FieldCheck,
  type FieldChecks,
  ifGiven,
  needed,
  notBelowZero,
  qualifiedName,
  textThat,
  uniqueBy,
  wordOf,
} from './checks.ts'
import { addedErrors } from './field-checks.ts'
import { forbiddenField, goValue, immutable, invalidValue } from './field-errors.ts'
import { dns1035LabelProblem } from './names.ts'
import { validateAnnotationChanges } from './pod-annotations.ts'
import { validateCertificateAnswer } from './pod-certificate-request.ts'
import { kindName } from './rules/cluster.ts'
import { knownAnnotationErrors } from './rules/pods.ts'
import { validateSigning } from './signing-request.ts'

/** For built-in kinds. A custom kind has its schema. */
export function validateStatus(kind: string, draft: ApiObject, old: ApiObject): readonly FieldError[] {
  if (kind === 'CertificateSigningRequest') return validateSigning(draft, old)
  if (kind === 'PodCertificateRequest') return validateCertificateAnswer(draft, old)
  const errorsOf = (object: ApiObject): FieldError[] => [
    ...(statusChecks[kind]?.(object.status, 'status', object) ?? []),
    ...(objectChecks[kind]?.(object) ?? []),
  ]
  const changeErrors = kind === 'Pod' ? podChangeErrors(draft, old) : collisionErrors(draft, old)
  return [...changeErrors, ...addedErrors(errorsOf, draft, old)]
}

/** Quotas and the kubelet trust the QoS class, which the server has computed. */
function podChangeErrors(draft: ApiObject, old: ApiObject): FieldError[] {
  const field = 'status.qosClass'
  const stored = valueAt(old, field)
  const errors = stored ? immutable(field, valueAt(draft, field), stored) : []
  return [...validateAnnotationChanges(draft, old), ...errors]
}

/** The count is part of the hash in the names of revisions. With a lower count, the names would collide again. */
function collisionErrors(draft: ApiObject, old: ApiObject): FieldError[] {
  const countOf = (object: ApiObject) => Number(valueAt(object, 'status.collisionCount') ?? 0)
  if (countOf(draft) >= countOf(old)) return []
  return [invalidValue('status.collisionCount', String(countOf(draft)), 'cannot be decremented')]
}

/** Makes the check of a part from the checks of its fields. */
function fields(checks: FieldChecks): FieldCheck {
  const entries = Object.entries(checks)
  return (value, path) => {
    const part = (value ?? {}) as Record<string, unknown>
    return entries.flatMap(([field, check]) => check(part[field], `${path}.${field}`, part))
  }
}

/** A number that counts some of the pods that the field `total` counts. */
function partOf(total: string): FieldCheck {
  return (value, path, status) =>
    typeof value === 'number' && value > Number(status[total] ?? 0)
      ? [invalidValue(path, String(value), `cannot be greater than status.${total}`)]
      : []
}

const amounts: FieldCheck = (value, path) =>
  Object.entries(value ?? {})
    .filter(([, amount]) => Number.parseFloat(String(amount)) < 0)
    .map(([name, amount]) => invalidValue(`${path}[${name}]`, `"${amount}"`, 'must be greater than or equal to 0'))

const onePerFamily: FieldCheck = (value, path) => {
  const ips = ((value ?? []) as { ip?: string }[]).map(({ ip = '' }) => ip)
  const families = new Set(ips.map((ip) => isIP(ip)))
  if (families.size === ips.length) return []
  return [invalidValue(path, goValue(ips), 'may specify no more than one IP for each IP family')]
}

const notAnAddress = textThat((text) => (isIP(text) ? 'must be a DNS name, not an IP address' : undefined))
const loadBalancer = fields({
  ingress: each(
    fields({
      ip: ifGiven(ipAddress),
      ipMode: wordOf(['Proxy', 'VIP']),
      hostname: all(dnsSubdomain, notAnAddress),
    }),
  ),
})

const conditionStatus = chosen(['False', 'True', 'Unknown'])
const namedConditions = all(uniqueBy('type'), each(fields({ type: needed() })))
const standardConditions = all(
  namedConditions,
  each(fields({ type: qualifiedName, status: conditionStatus, reason: needed() })),
)

const replicaCounts = fields({
  ...alike('replicas unavailableReplicas observedGeneration collisionCount', notBelowZero),
  ...alike('readyReplicas updatedReplicas currentReplicas fullyLabeledReplicas', all(notBelowZero, partOf('replicas'))),
  availableReplicas: all(notBelowZero, partOf('replicas'), partOf('readyReplicas')),
})

const resourceName = textThat(dns1035LabelProblem)
/** The server makes its paths from these names. One that is in conflict with another definition is empty. */
const acceptedNames = fields({
  ...alike('plural singular', resourceName),
  ...alike('shortNames categories', each(resourceName)),
  ...alike('kind listKind', kindName),
})

const statusChecks: Readonly<Record<string, FieldCheck>> = {
  ...alike('Deployment ReplicaSet ReplicationController StatefulSet', replicaCounts),
  ...alike('Service Ingress', fields({ loadBalancer })),
  ...alike('FlowSchema PriorityLevelConfiguration', fields({ conditions: namedConditions })),
  APIService: fields({ conditions: each(fields({ status: conditionStatus })) }),
  CustomResourceDefinition: fields({ acceptedNames }),
  DaemonSet: fields({
    ...alike('currentNumberScheduled desiredNumberScheduled updatedNumberScheduled numberMisscheduled', notBelowZero),
    ...alike('numberReady numberAvailable numberUnavailable observedGeneration collisionCount', notBelowZero),
  }),
  HorizontalPodAutoscaler: fields(alike('currentReplicas desiredReplicas', notBelowZero)),
  Job: fields(alike('active succeeded failed ready terminating', notBelowZero)),
  Node: fields(alike('capacity allocatable', amounts)),
  PersistentVolumeClaim: fields(alike('capacity allocatedResources', amounts)),
  Pod: fields({
    ...alike('podIP hostIP', ifGiven(ipAddress)),
    ...alike('podIPs hostIPs', all(each(fields({ ip: ifGiven(ipAddress) })), onePerFamily)),
    nominatedNodeName: dnsSubdomain,
    conditions: each(fields({ type: qualifiedName })),
  }),
  PodDisruptionBudget: fields({
    ...alike('disruptionsAllowed currentHealthy desiredHealthy expectedPods', notBelowZero),
    conditions: standardConditions,
  }),
  ResourceQuota: fields(alike('hard used', amounts)),
  ValidatingAdmissionPolicy: fields({ conditions: standardConditions }),
}

/** These rules need more of the object than its status. */
const objectChecks: Readonly<Record<string, (object: ApiObject) => FieldError[]>> = {
  Pod: (pod) => knownAnnotationErrors(pod as Pod, 'metadata.annotations'),
  // Admission reads the phase, so a wrong one would close a namespace, or open one that is being deleted.
  Namespace(namespace) {
    const { metadata, status: { phase = 'Active' } = {} } = namespace as Namespace
    const isDeleted = Boolean(metadata?.deletionTimestamp)
    const expected = isDeleted ? 'Terminating' : 'Active'
    const detail = `may only be '${expected}' if \`deletionTimestamp\` is ${isDeleted ? 'not empty' : 'empty'}`
    return phase === expected ? [] : [invalidValue('status.Phase', goValue(phase), detail)]
  },
  Service(service) {
    const { spec, status } = service as Service
    if (spec?.type === 'LoadBalancer' || !status?.loadBalancer?.ingress?.length) return []
    return [forbiddenField('status.loadBalancer.ingress', "may only be used when `spec.type` is 'LoadBalancer'")]
  },
}
