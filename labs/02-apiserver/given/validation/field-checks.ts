/**
 * Checks for a type, wherever it is used: a toleration is wrong in a Pod, a Deployment and a CronJob for the
 * same reasons. The files in rules/ have the checks; this file walks through an object and applies them.
 *
 * Words that a field takes come from upstream's types (`wordsOf`), unless rules/ has a check of its own for the field.
 * Source: kubernetes `pkg/apis/<group>/validation/validation.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import type { ApiObject, Node, OwnerReference } from '#kit/api/objects.ts'
import { wordsOf } from '#kit/api/schemas/go-structs.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { schemaNamed, schemaNameOfObject, shortNameOf, valueAt } from '../schemas/schemas.ts'
import { type FieldCheck, type FieldChecks, wordOf } from './checks.ts'
import { forbiddenField, goValue, immutable, invalidValue, withoutValue } from './field-errors.ts'
import { goJson, withDiff } from './go-json.ts'
import { qualifiedNameProblem } from './names.ts'
import { admissionChecks } from './rules/admission.ts'
import { certificateVolumeChecks } from './rules/certificate-volumes.ts'
import { claimChecks } from './rules/claims.ts'
import { clusterChecks } from './rules/cluster.ts'
import { containerChecks } from './rules/containers.ts'
import { environmentChecks } from './rules/environment.ts'
import { flowControlChecks } from './rules/flow-control.ts'
import { indexedJobChecks } from './rules/indexed-jobs.ts'
import { jobChecks } from './rules/jobs.ts'
import { mountChecks } from './rules/mounts.ts'
import { networkChecks } from './rules/network.ts'
import { placementChecks } from './rules/placement.ts'
import { podResourceChecks } from './rules/pod-resources.ts'
import { podChecks } from './rules/pods.ts'
import { resourceChecks } from './rules/resources.ts'
import { restartChecks } from './rules/restarts.ts'
import { securityChecks } from './rules/security.ts'
import { selectorChecks } from './rules/selectors.ts'
import { serviceChecks } from './rules/services.ts'
import { storedOnlyChecks } from './rules/stored-only.ts'
import { volumeChecks } from './rules/volumes.ts'
import { workloadChecks } from './rules/workloads.ts'
import { withTemplateOfPods } from './stateful-set.ts'

/** Each table has the rules of one topic. A type can be in several. */
const tables: readonly Readonly<Record<string, FieldChecks>>[] = [
  selectorChecks,
  podChecks,
  placementChecks,
  securityChecks,
  containerChecks,
  restartChecks,
  environmentChecks,
  resourceChecks,
  podResourceChecks,
  mountChecks,
  volumeChecks,
  certificateVolumeChecks,
  workloadChecks,
  jobChecks,
  indexedJobChecks,
  serviceChecks,
  networkChecks,
  claimChecks,
  clusterChecks,
  flowControlChecks,
  admissionChecks,
  storedOnlyChecks,
]

/** The checks for a part of one type. */
interface Plan {
  readonly checks: readonly (readonly [field: string, check: FieldCheck])[]
  /** Fields that hold further parts. */
  readonly parts: readonly (readonly [field: string, schemaName: string, isRequired: boolean])[]
}

const plans = new Map<string, Plan>()

/** Status and most metadata have rules of their own. The object is in the version that is stored. */
export function checkFields(object: ApiObject): FieldError[] {
  const { status: _status, ...rest } = withTemplateOfPods(object)
  const errors = checkMetadata(object)
  checkPart(rest, schemaNameOfObject(object), '', errors)
  return errors
}

/** Checks finalizers and owners, which some subresources can change, too. */
export function checkMetadata(object: ApiObject): FieldError[] {
  const { finalizers, ownerReferences = [] } = object.metadata ?? {}
  const needsCheck = finalizers && schemaNameOfObject(object).startsWith('io.k8s.api.')
  return [
    ...(needsCheck ? finalizerErrors(finalizers, 'metadata.finalizers') : []),
    ...controllerErrors(ownerReferences),
  ]
}

/**
 * An adoption adds an owner without looking at the others. If two controllers adopt the same object, this refuses the
 * second.
 */
function controllerErrors(owners: readonly OwnerReference[]): FieldError[] {
  const [first, second] = owners.filter(({ controller }) => controller).map(({ kind, name }) => `${kind}/${name}`)
  const problem = `Only one reference can have Controller set to true. Found "true" in references for ${first} and ${second}`
  return second ? [invalidValue('metadata.ownerReferences', goValue([first, second]), problem)] : []
}

/** The name of a finalizer must show its owner. Custom resources may have others. */
export function finalizerErrors(finalizers: readonly string[], path: string): FieldError[] {
  const both = finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')
  const exclusive = 'finalizer orphan and foregroundDeletion cannot be both set'
  return [
    ...finalizers.flatMap((finalizer, i) => {
      const isKnown = finalizer.includes('/') || ['kubernetes', 'orphan', 'foregroundDeletion'].includes(finalizer)
      const problem =
        qualifiedNameProblem(finalizer) ??
        (isKnown ? undefined : 'name is neither a standard finalizer name nor is it fully qualified')
      return problem ? [invalidValue(`${path}[${i}]`, JSON.stringify(finalizer), problem)] : []
    }),
    ...(both ? [invalidValue(path, goValue(finalizers), exclusive)] : []),
  ]
}

function checkPart(part: Readonly<Record<string, unknown>>, schemaName: string, path: string, errors: FieldError[]) {
  const { checks, parts } = planOf(schemaName)
  const at = (field: string) => (path && field ? `${path}.${field}` : path || field)
  for (const [field, check] of checks) {
    for (const error of check(field ? part[field] : part, at(field), part)) errors.push(error)
  }
  for (const [field, type, isRequired] of parts) {
    // Upstream has an empty object where a required one is missing, and names all that it lacks.
    const value = part[field] ?? (isRequired ? {} : undefined)
    if (Array.isArray(value)) {
      for (const [index, item] of value.entries()) checkPart(item, type, `${at(field)}[${index}]`, errors)
    } else if (typeof value === 'object' && value !== null) {
      checkPart(value as Record<string, unknown>, type, at(field), errors)
    }
  }
}

function planOf(schemaName: string): Plan {
  const known = plans.get(schemaName)
  if (known) return known
  const shortName = shortNameOf(schemaName)
  const own = tables.flatMap((table) => Object.entries(table[shortName] ?? {}))
  const fields = Object.entries(schemaNamed(schemaName)?.fields ?? {})
  const plan: Plan = {
    checks: [
      ...own,
      ...fields.flatMap(([field]) => {
        const words = wordsOf(schemaName, field)
        return words && !own.some(([name]) => name === field) ? [[field, wordOf(words)] as const] : []
      }),
    ],
    parts: fields.flatMap(([field, { type, required = false }]) => {
      const item = type.replace(/^\[\]/, '')
      const isPart = item.includes('.') && !item.startsWith('map ') && schemaNamed(item)?.type === 'object'
      const isSkipped = /\.(ObjectMeta|JSONSchemaProps)$/.test(item)
      return isPart && !isSkipped ? [[field, item, (required || field === 'spec') && item === type] as const] : []
    }),
  }
  plans.set(schemaName, plan)
  return plan
}

/** Errors of the kind's own validation, and those of rules/ that say something else. */
export function withFieldChecks(
  draft: ApiObject,
  errors: readonly FieldError[],
  old?: ApiObject,
): readonly FieldError[] {
  const found = checkFields(draft)
  const fixed = old ? fixedFieldErrors(draft, old) : []
  // The errors inside a missing part are more helpful than "required".
  const own = errors.filter(
    ({ field, message }) => message !== 'Required value' || !found.some((error) => error.field.startsWith(`${field}.`)),
  )
  const known = new Set(own.map(topicOf))
  const added = old && found.length > 0 ? withoutStored(found, checkFields(old)) : found
  return [...own, ...added.filter((error) => !known.has(topicOf(error))), ...fixed]
}

/** The errors that a check finds in the draft, but not in the stored object. */
export function addedErrors(
  check: (object: ApiObject) => readonly FieldError[],
  draft: ApiObject,
  old: ApiObject,
): readonly FieldError[] {
  const found = check(draft)
  return found.length > 0 ? withoutStored(found, check(old)) : found
}

/** An update may keep an invalid value that is already stored, even if the value moves to another index of its list. */
function withoutStored(errors: readonly FieldError[], stored: readonly FieldError[]): FieldError[] {
  const keyOf = ({ field, message }: FieldError) => `${field.replace(/\[\d+\]/g, '[]')}: ${message}`
  const allowed = new Map<string, number>()
  for (const key of stored.map(keyOf)) allowed.set(key, (allowed.get(key) ?? 0) + 1)
  return errors.filter((error) => {
    const left = allowed.get(keyOf(error)) ?? 0
    allowed.set(keyOf(error), left - 1)
    return left <= 0
  })
}

const topicOf = ({ field, reason }: FieldError) => `${field}: ${reason}`

/** Fields that an update may not change, by kind. Otherwise, the work of controllers and kubelets would no longer match the object. */
const FIXED: Readonly<Record<string, readonly string[]>> = {
  'apps/v1 ControllerRevision': ['data'],
  'apps/v1 DaemonSet': ['spec.selector'],
  'apps/v1 ReplicaSet': ['spec.selector'],
  'apps/v1 StatefulSet': ['spec.selector', 'spec.volumeClaimTemplates', 'spec.serviceName', 'spec.podManagementPolicy'],
  'batch/v1 Job': [
    'spec.selector',
    'spec.completionMode',
    'spec.podFailurePolicy',
    'spec.backoffLimitPerIndex',
    'spec.managedBy',
    'spec.successPolicy',
  ],
  'discovery.k8s.io/v1 EndpointSlice': ['addressType'],
  'networking.k8s.io/v1 IngressClass': ['spec.controller'],
  'node.k8s.io/v1 RuntimeClass': ['handler'],
  'scheduling.k8s.io/v1 PriorityClass': ['preemptionPolicy'],
  'storage.k8s.io/v1 CSIDriver': ['spec.attachRequired', 'spec.volumeLifecycleModes'],
  'storage.k8s.io/v1 CSIStorageCapacity': ['storageClassName', 'nodeTopology'],
  'storage.k8s.io/v1 StorageClass': ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'],
  'storage.k8s.io/v1 VolumeAttachment': ['spec'],
  'v1 PersistentVolume': ['spec.volumeMode'],
  'v1 Secret': ['type'],
}

const NEVER_SHOWN = /(EndpointSlice|RuntimeClass|StorageClass|VolumeAttachment)$/

/** The Go structs of those fixed fields that errors show in their internal form. */
const STRUCTS: Readonly<Record<string, string>> = {
  'spec.podFailurePolicy': 'batch/v1.PodFailurePolicy',
  'spec.successPolicy': 'batch/v1.SuccessPolicy',
  'spec.volumeClaimTemplates': '[]core/v1.PersistentVolumeClaim',
}

export function fixedFieldErrors(draft: ApiObject, old: ApiObject): readonly FieldError[] {
  const kind = `${draft.apiVersion} ${draft.kind}`
  const errors = (FIXED[kind] ?? []).flatMap((path) => {
    const struct = STRUCTS[path]
    const show = (value: unknown) => (struct ? goJson(struct, value) : goValue(value))
    return immutable(path, valueAt(draft, path), valueAt(old, path), NEVER_SHOWN.test(kind) ? withoutValue : show)
  })
  if (kind === 'v1 Node') errors.push(...nodeChangeErrors(draft as Node, old as Node))
  const affinity = kind === 'v1 PersistentVolume' && valueAt(old, 'spec.nodeAffinity')
  if (affinity && !isDeepStrictEqual(affinity, valueAt(draft, 'spec.nodeAffinity'))) {
    const shown = goJson('core/v1.VolumeNodeAffinity', valueAt(draft, 'spec.nodeAffinity'))
    errors.push(invalidValue('nodeAffinity', shown, 'field is immutable, except for updating from beta label to GA'))
  }
  if (kind === 'v1 PersistentVolume' && !isDeepStrictEqual(sourceOf(draft), sourceOf(old))) {
    const field = 'spec.persistentvolumesource'
    const error = forbiddenField(field, `${field} is immutable after creation`)
    errors.push(withDiff(error, 'core/v1.PersistentVolumeSource', old.spec, draft.spec))
  }
  return errors
}

/** Only a node without an address range or a provider's id may get one. */
function nodeChangeErrors({ spec = {} }: Node, { spec: before = {} }: Node): FieldError[] {
  const errors: FieldError[] = []
  if (before.podCIDRs && !isDeepStrictEqual(before.podCIDRs, spec.podCIDRs)) {
    errors.push(forbiddenField('spec.podCIDRs', 'node updates may not change podCIDR except from "" to valid'))
  }
  if (before.providerID && before.providerID !== spec.providerID) {
    const change = spec.providerID ? 'modified' : 'cleared'
    errors.push(invalidValue('spec.providerID', withoutValue(), `field cannot be ${change} once set`))
  }
  return errors
}

/** The source of a volume without the fields about its use: "hostPath", "nfs", "csi", … */
function sourceOf({ spec }: ApiObject): object {
  const {
    accessModes: _modes,
    capacity: _capacity,
    claimRef: _claim,
    mountOptions: _options,
    nodeAffinity: _affinity,
    persistentVolumeReclaimPolicy: _policy,
    storageClassName: _class,
    volumeAttributesClassName: _attributes,
    volumeMode: _mode,
    ...source
  } = (spec ?? {}) as Record<string, unknown>
  return source
}
