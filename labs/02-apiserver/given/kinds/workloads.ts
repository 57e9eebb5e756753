/**
 * Kinds that keep pods running.
 *
 * Source: kubernetes `pkg/apis/apps`, `pkg/registry/{apps,core/replicationcontroller,policy}`.
 */

import { isDeepStrictEqual } from 'node:util'
import { applyDeploymentDefaults, validateDeployment, validateDeploymentUpdate } from '#apiserver/kinds/deployment.ts'
import { validateSelectorAndTemplate } from '#apiserver/validation/template.ts'
import type {
  DaemonSet,
  Deployment,
  PersistentVolumeClaim,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
  StatefulSetSpec,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { forbiddenField, invalidValue } from '../validation/field-errors.ts'
import { dnsLabelProblem } from '../validation/names.ts'
import { keepStatus, own, rowWithStatus, scale } from './row-parts.ts'
import { storedTemplate, withoutNullTime } from './stored-template.ts'
import { applyClaimDefaults } from './volumes.ts'

export const statefulSetRow = rowWithStatus<StatefulSet>(resources.statefulSets, {
  emptyStatus: { replicas: 0, availableReplicas: 0 },
  subresources: [scale, own(resources.statefulSets, 'status')],
  applyDefaults(draft) {
    if (draft.spec) draft.spec = withDefaults(draft.spec)
  },
  validate: ({ spec }) => validateSelectorAndTemplate(spec?.selector, spec?.template, 'Always').filter(isAboutTemplate),
  validateUpdate({ spec }, old) {
    if (isDeepStrictEqual(immutableFields(spec), immutableFields(old.spec))) return []
    const allowed = CHANGEABLE.map((field) => `'${field}'`)
    const list = `${allowed.slice(0, -1).join(', ')} and ${allowed.at(-1)}`
    return [forbiddenField('spec', `updates to statefulset spec for fields other than ${list} are forbidden`)]
  },
  // Its pods have their names from it, and are names in DNS.
  validateCreate({ metadata }) {
    const { name = '' } = metadata ?? {}
    const problem = dnsLabelProblem(name)
    return problem ? [invalidValue('metadata.name', JSON.stringify(name), problem)] : []
  },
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
  claim.metadata ??= {}
  return claim
}

/** Upstream looks at the containers of the template only when a pod is made of it. */
function isAboutTemplate({ field }: FieldError): boolean {
  return !/^spec\.template\.spec\.(?!restartPolicy$)/.test(field)
}

const CHANGEABLE = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
]

function immutableFields(spec: StatefulSetSpec | undefined): object {
  return Object.fromEntries(Object.entries(spec ?? {}).filter(([field]) => !CHANGEABLE.includes(field)))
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

function applyDaemonSetDefaults({ spec }: DaemonSet): void {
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
