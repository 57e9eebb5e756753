/**
 * Pods and pod templates.
 *
 * Source: kubernetes `pkg/registry/core/pod/strategy.go`, `pkg/apis/core/v1/helper/qos`.
 */

import { isDeepStrictEqual } from 'node:util'
import { allContainers, applyPodDefaults } from '#apiserver/kinds/pod-defaults.ts'
import { validatePod, validatePodSpec } from '#apiserver/validation/pod.ts'
import type { ApiObject, Pod, PodSpec, PodStatus, PodTemplate, Stored } from '#kit/api/objects.ts'
import { parseQuantity } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { conflict } from '../errors.ts'
import { forbiddenField } from '../validation/field-errors.ts'
import { validateAnnotationChanges } from '../validation/pod-annotations.ts'
import { validateNewPod, validatePodChanges } from '../validation/pod-update.ts'
import { type Draft, keepStatus, other, own, plainRow, proxy } from './row-parts.ts'
import { storedTemplate } from './stored-template.ts'

export const podRow = plainRow<Pod>(resources.pods, {
  subresources: [
    other('attach', ['create', 'get'], '', 'v1', 'PodAttachOptions'),
    other('binding', ['create'], '', 'v1', 'Binding'),
    own(resources.pods, 'ephemeralcontainers'),
    other('eviction', ['create'], 'policy', 'v1', 'Eviction'),
    other('exec', ['create', 'get'], '', 'v1', 'PodExecOptions'),
    own(resources.pods, 'log', ['get']),
    other('portforward', ['create', 'get'], '', 'v1', 'PodPortForwardOptions'),
    proxy('PodProxyOptions'),
    own(resources.pods, 'resize'),
    own(resources.pods, 'status'),
  ],
  applyDefaults: applyPodDefaults,
  prepareForCreate,
  prepareForUpdate,
  validateCreate: validateNewPodWithGates,
  validate: validatePod,
  validateUpdate: (draft, old) => [...validateAnnotationChanges(draft, old), ...validatePodChanges(draft, old)],
  selectableFields,
  hasGeneration: true,
  gracefulDeletion: true,
  returnsDeletedObject: true,
})

/** Stored templates from which clients can create pods. */
export const podTemplateRow = plainRow<PodTemplate>(resources.podTemplates, {
  applyDefaults(podTemplate) {
    if (podTemplate.template) podTemplate.template = storedTemplate(podTemplate.template)
  },
  validate: ({ template }) => validatePodSpec(template?.spec ?? { containers: [] }, 'template.spec'),
  hasGeneration: true,
  returnsDeletedObject: true,
})

/** A new pod always has the phase Pending, and gets its quality-of-service class. */
function prepareForCreate(draft: Draft<Pod>): void {
  const { spec } = draft
  if (spec && (spec.terminationGracePeriodSeconds ?? 0) < 0) spec.terminationGracePeriodSeconds = 1
  addLabelKeys(draft)
  const conditions = conditionsOfNewPod(draft)
  draft.status = definedOnly({ phase: 'Pending', conditions, qosClass: spec && qosClass(spec) }) as PodStatus
}

/** `matchLabelKeys` and `mismatchLabelKeys` of affinity and topology spread become requirements with the pod's own values. KEP-3633. */
function addLabelKeys({ metadata, spec }: Draft<Pod>): void {
  const labels = new Map(Object.entries(metadata?.labels ?? {}))
  const terms = [spec?.affinity?.podAffinity, spec?.affinity?.podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap((term) => term.podAffinityTerm ?? []),
  ])
  const requirements = (keys: readonly string[], operator: string) =>
    keys.filter((key) => labels.has(key)).map((key) => ({ key, operator, values: [labels.get(key)!] }))
  const all: typeof terms = [...terms, ...(spec?.topologySpreadConstraints ?? [])]
  for (const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } of all) {
    const added = [...requirements(matchLabelKeys, 'In'), ...requirements(mismatchLabelKeys, 'NotIn')]
    if (!labelSelector || added.length === 0) continue
    const { matchExpressions = [] } = labelSelector
    // After a webhook, a pod is prepared a second time.
    const isAdded = isDeepStrictEqual(matchExpressions.slice(-added.length), added)
    if (!isAdded) labelSelector.matchExpressions = [...matchExpressions, ...added]
  }
}

/** If the update does not have them, a pod keeps its priority and the tolerations that every pod gets. */
function prepareForUpdate(draft: Draft<Pod>, old: Stored<Draft<Pod>>): void {
  keepStatus(draft, old)
  const { spec } = draft
  const { spec: before } = old
  if (!spec || !before) return
  if (before.priority !== undefined) spec.priority ??= before.priority
  const { tolerations = [] } = spec
  const lost = (before.tolerations ?? []).filter(
    ({ key = '', effect }) =>
      /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key) &&
      !tolerations.some((one) => one.key === key && one.effect === effect),
  )
  if (lost.length > 0) spec.tolerations = [...tolerations, ...lost]
}

/**
 * Guaranteed: every container has limits for cpu and memory, and its requests are equal to them. BestEffort: no
 * container has requests or limits. Burstable: all others. If the pod has resources of its own, only these count.
 */
export function qosClass(spec: PodSpec): 'Guaranteed' | 'Burstable' | 'BestEffort' {
  const hasOwn = Object.keys({ ...spec.resources?.requests, ...spec.resources?.limits }).length > 0
  const containers = hasOwn ? [spec] : allContainers({ ...spec, ephemeralContainers: [] })
  const asksForSomething = containers.some(({ resources }) =>
    [resources?.requests, resources?.limits].some((amounts) =>
      ['cpu', 'memory'].some((name) => isPositive(amounts?.[name])),
    ),
  )
  if (!asksForSomething) return 'BestEffort'
  const guaranteed = containers.every(({ resources }) =>
    ['cpu', 'memory'].every((name) => {
      const limit = resources?.limits?.[name]
      const request = resources?.requests?.[name] ?? limit
      return isPositive(limit) && nanos(request) === nanos(limit)
    }),
  )
  return guaranteed ? 'Guaranteed' : 'Burstable'
}

function nanos(text: string | undefined): bigint | undefined {
  try {
    return text === undefined ? undefined : parseQuantity(text).nanos
  } catch {
    return undefined
  }
}

function isPositive(text: string | undefined): boolean {
  return (nanos(text) ?? 0n) > 0n
}

function selectableFields({ spec, status }: Pod): Record<string, string> {
  return {
    'spec.nodeName': spec?.nodeName ?? '',
    'spec.restartPolicy': spec?.restartPolicy ?? '',
    'spec.schedulerName': spec?.schedulerName ?? '',
    'spec.serviceAccountName': spec?.serviceAccountName ?? '',
    'spec.hostNetwork': String(spec?.hostNetwork ?? false),
    'status.phase': status?.phase ?? '',
    'status.podIP': status?.podIP ?? '',
    'status.nominatedNodeName': status?.nominatedNodeName ?? '',
  }
}

/** Schedulers ignore a pod until all of its scheduling gates are removed. Gates can be removed, but not added later. */
const gatesOf = (object: ApiObject) => (object as Pod).spec?.schedulingGates ?? []

function hasGates(object: ApiObject): boolean {
  return gatesOf(object).length > 0
}

/** The conditions of a new pod. No scheduler looks at a pod with gates, so the API server says why it waits. */
function conditionsOfNewPod(draft: ApiObject): object[] | undefined {
  if (!hasGates(draft)) return undefined
  const message = 'Scheduling is blocked due to non-empty scheduling gates'
  const since = { lastProbeTime: null, lastTransitionTime: draft.metadata?.creationTimestamp ?? null }
  return [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated', message, ...since }]
}

function validateNewPodWithGates(object: ApiObject): readonly FieldError[] {
  const isPlaced = hasGates(object) && (object as Pod).spec?.nodeName
  const detail = 'cannot be set until all schedulingGates have been cleared'
  return [...validateNewPod(object), ...(isPlaced ? [forbiddenField('spec.nodeName', detail)] : [])]
}

export function refuseBindingOfGated(pod: Stored<ApiObject>): void {
  const { name } = pod.metadata
  if (hasGates(pod)) {
    throw conflict({ group: '', plural: 'pods/binding' }, name, `pod ${name} has non-empty .spec.schedulingGates`)
  }
}
