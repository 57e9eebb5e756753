/**
 * Kinds that keep pods running.
 *
 * Source: kubernetes `pkg/apis/apps`, `pkg/registry/{apps,core/replicationcontroller,policy}`.
 */

import { isDeepStrictEqual } from 'node:util'
import { applyDeploymentDefaults, validateDeployment, validateDeploymentUpdate } from '#apiserver/kinds/deployment.ts'
import { validateSelectorAndTemplate } from '#apiserver/validation/template.ts'
import type {
  ApiObject,
  DaemonSet,
  Deployment,
  PersistentVolumeClaim,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
  StatefulSetSpec,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { dnsLabel } from '../validation/checks.ts'
import { addedErrors } from '../validation/field-checks.ts'
import { validateStatefulSet } from '../validation/stateful-set.ts'
import { keepStatus, own, rowWithStatus, scale } from './row-parts.ts'
import { storedTemplate, withoutNullTime } from './stored-template.ts'
import { applyClaimDefaults, copyDataSource } from './volumes.ts'

export const statefulSetRow = rowWithStatus<StatefulSet>(resources.statefulSets, {
  emptyStatus: { replicas: 0, availableReplicas: 0 },
  subresources: [scale, own(resources.statefulSets, 'status')],
  applyDefaults(draft) {
    if (draft.spec) draft.spec = withDefaults(draft.spec)
  },
  validateCreate(set) {
    // Its pods have their names from it, and are names in DNS.
    return [...dnsLabel(set.metadata?.name, 'metadata.name', {}), ...validateStatefulSet(set as ApiObject)]
  },
  // Earlier versions have stored templates without checking them.
  validateUpdate: (set, old) => addedErrors(validateStatefulSet, set as ApiObject, old as ApiObject),
  hasGeneration: true,
})

function withDefaults(spec: StatefulSetSpec): StatefulSetSpec {
  const type = spec.updateStrategy?.type || 'RollingUpdate'
  const isRolling = !spec.updateStrategy?.type || spec.updateStrategy.rollingUpdate
  const rollingUpdate = { partition: 0, ...spec.updateStrategy?.rollingUpdate }
  return {
    ...spec,
    updateStrategy: { ...spec.updateStrategy, type, ...(type === 'RollingUpdate' && isRolling && { rollingUpdate }) },
    ...definedOnly({
      template: spec.template && storedTemplate(spec.template),
      volumeClaimTemplates: spec.volumeClaimTemplates?.map(claimWithDefaults),
    }),
  }
}

function claimWithDefaults(template: PersistentVolumeClaim): PersistentVolumeClaim {
  const claim: PersistentVolumeClaim = { ...structuredClone(template), apiVersion: 'v1', kind: 'PersistentVolumeClaim' }
  applyClaimDefaults(claim)
  copyDataSource(claim)
  claim.metadata ??= {}
  return claim
}

/** Deployments, ReplicaSets, and ReplicationControllers, which are older. */
export const replicaRows: readonly KindRow[] = [
  rowWithStatus(resources.deployments, {
    subresources: [scale, own(resources.deployments, 'status')],
    applyDefaults(draft) {
      applyDeploymentDefaults(draft)
      const { spec } = draft as Deployment
      if (spec?.template) spec.template = withoutNullTime(spec.template)
    },
    validate: validateDeployment,
    validateUpdate: validateDeploymentUpdate,
    hasGeneration: true,
    annotationsRaiseGeneration: true,
  }),
  rowWithStatus<ReplicaSet>(resources.replicaSets, {
    emptyStatus: { replicas: 0 },
    subresources: [scale, own(resources.replicaSets, 'status')],
    applyDefaults({ spec }) {
      if (spec?.template) spec.template = storedTemplate(spec.template)
    },
    validate: ({ spec }) => validateSelectorAndTemplate(spec?.selector, spec?.template, 'Always'),
    selectableFields: countOfReplicas,
    hasGeneration: true,
  }),
  rowWithStatus<ReplicationController>(resources.replicationControllers, {
    emptyStatus: { replicas: 0 },
    subresources: [scale, own(resources.replicationControllers, 'status')],
    storagePrefix: 'controllers',
    applyDefaults: applyReplicationControllerDefaults,
    validate({ spec }) {
      const selector = spec?.selector && { matchLabels: spec.selector }
      return validateSelectorAndTemplate(selector, spec?.template, 'Always')
    },
    selectableFields: countOfReplicas,
    hasGeneration: true,
    defaultPropagation: 'Orphan',
  }),
]

/** Without a selector or labels, it gets those of its template. Only this old kind does that. */
function applyReplicationControllerDefaults(controller: ReplicationController): void {
  const { spec } = controller
  const labels = spec?.template?.metadata?.labels
  if (spec && labels) {
    if (Object.keys(spec.selector ?? {}).length === 0) spec.selector = { ...labels }
    if (Object.keys(controller.metadata?.labels ?? {}).length === 0) {
      controller.metadata = { ...controller.metadata, labels: { ...labels } }
    }
  }
  if (spec?.template) spec.template = storedTemplate(spec.template)
}

function countOfReplicas({ status }: { readonly status?: { readonly replicas?: number } }): Record<string, string> {
  return { 'status.replicas': String(status?.replicas ?? 0) }
}

/** Counts the templates that there have been: older than `metadata.generation`, and still read by the controller. */
const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation'

export const daemonSetRow = rowWithStatus<DaemonSet>(resources.daemonSets, {
  applyDefaults: applyDaemonSetDefaults,
  prepareForCreate(draft) {
    draft.status = { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 }
    setTemplateGeneration(draft, 1)
  },
  prepareForUpdate(draft, old) {
    keepStatus(draft, old)
    const before = Number(old.metadata.annotations?.[TEMPLATE_GENERATION] ?? 1)
    const complete = structuredClone(draft)
    applyDaemonSetDefaults(complete)
    const unchanged = isDeepStrictEqual(complete.spec?.template, old.spec?.template)
    setTemplateGeneration(draft, unchanged ? before : before + 1)
  },
  validate: ({ spec }) => validateSelectorAndTemplate(spec?.selector, spec?.template, 'Always'),
  hasGeneration: true,
})

function applyDaemonSetDefaults(draft: DaemonSet): void {
  const { metadata, spec } = draft
  // Like any default, the annotation belongs to the manager who creates the object.
  if (!metadata?.annotations?.[TEMPLATE_GENERATION]) setTemplateGeneration(draft, 1)
  if (!spec) return
  const type = spec.updateStrategy?.type || 'RollingUpdate'
  const rollingUpdate = { maxUnavailable: 1, maxSurge: 0, ...spec.updateStrategy?.rollingUpdate }
  spec.updateStrategy = { ...spec.updateStrategy, type, ...(type === 'RollingUpdate' && { rollingUpdate }) }
  if (spec.template) spec.template = storedTemplate(spec.template)
}

function setTemplateGeneration(draft: DaemonSet, generation: number): void {
  const annotations = { ...draft.metadata?.annotations, [TEMPLATE_GENERATION]: String(generation) }
  draft.metadata = { ...draft.metadata, annotations }
}

export const disruptionBudgetRow = rowWithStatus(resources.podDisruptionBudgets, {
  emptyStatus: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
  hasGeneration: true,
  allowUnconditionalUpdate: false,
})
