/**
 * Defaults that depend on nothing outside their own type: a probe has the same ones in a Pod as in a CronJob. A kind fills in all
 * others itself (`applyDefaults` in its row). Those of pods, Deployments and Services are step 2.4.
 *
 * Source: kubernetes `pkg/apis/<group>/<version>/{defaults,zz_generated.defaults}.go`.
 */
import { defaultPullPolicy } from '#apiserver/kinds/pod-defaults.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { goFieldsOf } from '#kit/api/schemas/go-structs.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { schemaNamed, schemaNameOfObject, shortNameOf } from '../schemas/schemas.ts'
import { customKindOf } from './custom-kind.ts'

type Part = Record<string, unknown>

const matching: Part = { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} }
const webhook: Part = { ...matching, failurePolicy: 'Fail', timeoutSeconds: 10 }
const retention: Part = { whenDeleted: 'Retain', whenScaled: 'Retain' }

/** A function computes the default from the other fields of the part. */
const DEFAULTS: Readonly<Record<string, Part>> = {
  'admissionregistration.v1.MatchResources': matching,
  'admissionregistration.v1.MutatingAdmissionPolicySpec': { failurePolicy: 'Fail' },
  'admissionregistration.v1.MutatingWebhook': { ...webhook, reinvocationPolicy: 'Never' },
  'admissionregistration.v1.NamedRuleWithOperations': { scope: '*' },
  'admissionregistration.v1.RuleWithOperations': { scope: '*' },
  'admissionregistration.v1.ServiceReference': { port: 443 },
  'admissionregistration.v1.ValidatingAdmissionPolicySpec': { failurePolicy: 'Fail' },
  'admissionregistration.v1.ValidatingWebhook': webhook,
  'apps.v1.DaemonSetSpec': { revisionHistoryLimit: 10 },
  'apps.v1.ReplicaSetSpec': { replicas: 1 },
  'apps.v1.RollingUpdateStatefulSetStrategy': { maxUnavailable: 1 },
  'apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy': retention,
  'apps.v1.StatefulSetSpec': {
    persistentVolumeClaimRetentionPolicy: retention,
    podManagementPolicy: 'OrderedReady',
    replicas: 1,
    revisionHistoryLimit: 10,
  },
  'autoscaling.v2.HorizontalPodAutoscalerSpec': { minReplicas: 1 },
  'batch.v1.CronJobSpec': {
    concurrencyPolicy: 'Allow',
    failedJobsHistoryLimit: 1,
    successfulJobsHistoryLimit: 3,
    suspend: false,
  },
  'batch.v1.PodFailurePolicyOnPodConditionsPattern': { status: 'True' },
  'core.v1.AzureDiskVolumeSource': { cachingMode: 'ReadWrite', fsType: 'ext4', kind: 'Shared', readOnly: false },
  'core.v1.EndpointPort': { protocol: 'TCP' },
  // Without it, `kubectl describe` crashes.
  'core.v1.GRPCAction': { service: '' },
  'core.v1.HTTPGetAction': { path: '/', scheme: 'HTTP' },
  'core.v1.HostPathVolumeSource': { type: '' },
  'core.v1.ISCSIVolumeSource': { iscsiInterface: 'default' },
  'core.v1.ImageVolumeSource': {
    pullPolicy: ({ reference }: Part) => (reference ? defaultPullPolicy(String(reference)) : 'IfNotPresent'),
  },
  'core.v1.ObjectFieldSelector': { apiVersion: 'v1' },
  'core.v1.PersistentVolumeClaimSpec': { volumeMode: 'Filesystem' },
  'core.v1.PersistentVolumeSpec': { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' },
  'core.v1.RBDVolumeSource': { keyring: '/etc/ceph/keyring', pool: 'rbd', user: 'admin' },
  'core.v1.ReplicationControllerSpec': { replicas: 1 },
  'core.v1.ScaleIOVolumeSource': { fsType: 'xfs', storageMode: 'ThinProvisioned' },
  'core.v1.Secret': { type: 'Opaque' },
  'core.v1.ServiceAccountTokenProjection': { expirationSeconds: 3600 },
  'discovery.v1.EndpointPort': { name: '', protocol: 'TCP' },
  'flowcontrol.v1.ExemptPriorityLevelConfiguration': { lendablePercent: 0, nominalConcurrencyShares: 0 },
  'flowcontrol.v1.FlowSchemaSpec': { matchingPrecedence: 1000 },
  'flowcontrol.v1.LimitedPriorityLevelConfiguration': { lendablePercent: 0, nominalConcurrencyShares: 30 },
  'flowcontrol.v1.QueuingConfiguration': { handSize: 8, queueLengthLimit: 50, queues: 64 },
  'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference': { port: 443 },
  'networking.v1.IngressClassParametersReference': { scope: 'Cluster' },
  'networking.v1.NetworkPolicyPort': { protocol: 'TCP' },
  'scheduling.v1.PriorityClass': { preemptionPolicy: 'PreemptLowerPriority' },
  'storage.v1.CSIDriverSpec': {
    attachRequired: true,
    fsGroupPolicy: 'ReadWriteOnceWithFSType',
    podInfoOnMount: false,
    preventPodSchedulingIfMissing: false,
    requiresRepublish: false,
    seLinuxMount: false,
    storageCapacity: false,
    volumeLifecycleModes: ['Persistent'],
  },
  'storage.v1.StorageClass': { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' },
}

/**
 * Changes the draft. A field that the stored object lacks stays away: earlier versions did not fill in all of them, and a new value
 * would change the spec of a pod, which is not allowed, or replace all pods of a Deployment.
 */
export function applyDefaults(row: KindRow, draft: ApiObject, old?: ApiObject): void {
  row.applyDefaults?.(draft)
  if (customKindOf(row.resource)) return
  removeUndefined(draft.spec)
  const gaps = gapsIn(draft, schemaNameOfObject(draft))
  const before = new Set(old && gaps.length > 0 ? gapsIn(old, schemaNameOfObject(old)).map(({ name }) => name) : [])
  for (const { part, field, name, value } of gaps) {
    if (!before.has(name)) part[field] = typeof value === 'function' ? value(part) : structuredClone(value)
  }
}

/**
 * Defaults such as `ports: container.ports?.map(…)` leave fields that are undefined. The stored object does not have
 * them, so each update would seem to change the spec.
 */
function removeUndefined(value: unknown): void {
  if (typeof value !== 'object' || value === null) return
  const part = value as Part
  for (const field of Object.keys(part)) {
    if (part[field] === undefined) delete part[field]
    else removeUndefined(part[field])
  }
}

interface Gap {
  readonly part: Part
  readonly field: string
  /** "core.v1.GRPCAction.service" */
  readonly name: string
  readonly value: unknown
}

/** Adds them to `gaps`, and returns that list. */
function gapsIn(part: Part, type: string, gaps: Gap[] = []): Gap[] {
  const shortName = shortNameOf(type)
  for (const [field, value] of Object.entries(DEFAULTS[shortName] ?? {})) {
    // Only what is a pointer in Go can be empty on purpose.
    const isMissing = part[field] === undefined || (!part[field] && goFieldsOf(type).get(field)?.isPointer === false)
    if (isMissing) gaps.push({ part, field, name: `${shortName}.${field}`, value })
  }
  for (const [field, inner] of partsWithDefaults(type)) {
    const value = part[field]
    if (Array.isArray(value)) for (const item of value) gapsIn(item as Part, inner, gaps)
    else if (value !== undefined && value !== null) gapsIn(value as Part, inner, gaps)
  }
  return gaps
}

const known = new Map<string, readonly (readonly [field: string, type: string])[]>()

/** The fields in which there are types with defaults, at any depth. */
function partsWithDefaults(type: string): readonly (readonly [field: string, type: string])[] {
  const found = known.get(type)
  if (found) return found
  // Some types contain themselves.
  known.set(type, [])
  const parts = Object.entries(schemaNamed(type)?.fields ?? {})
    .map(([field, schema]) => [field, schema.type.replace('[]', '')] as const)
    .filter(([, inner]) => shortNameOf(inner) in DEFAULTS || partsWithDefaults(inner).length > 0)
  known.set(type, parts)
  return parts
}
