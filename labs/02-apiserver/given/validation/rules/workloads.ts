/** Controllers that keep pods running. Source: kubernetes `pkg/apis/{apps,autoscaling,policy}/validation`. */
import type { MetricSpec, PodTemplateSpec } from '#kit/api/objects.ts'
import {
  aboveZero,
  all,
  amountOrPercent,
  dnsLabel,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  needed,
  notBelowZero,
  numberThat,
  orZero,
  requiredWordOf,
  share,
  textThat,
  wordOf,
} from '../checks.ts'
import { forbiddenField, invalidValue, required } from '../field-errors.ts'
import { goJson } from '../go-json.ts'
import { resourceNameProblem } from './resources.ts'

const positive = numberThat((value) => value > 0, 'must be greater than zero')
const atMost = (most: number) => numberThat((value) => value <= most, `must be less than or equal to ${most}`)

/** A pod with a deadline would fail, and be replaced, again and again. */
const withoutDeadline =
  (kind: string): FieldCheck =>
  (value, path) =>
    (value as PodTemplateSpec | undefined)?.spec?.activeDeadlineSeconds === undefined
      ? []
      : [forbiddenField(`${path}.spec.activeDeadlineSeconds`, `activeDeadlineSeconds in ${kind} is not Supported`)]

const onlyIfRolling: FieldCheck = (value, path, { type }) =>
  value && type === 'OnDelete'
    ? [
        invalidValue(
          path,
          goJson('apps/v1.RollingUpdateStatefulSetStrategy', value),
          "only allowed for updateStrategy 'RollingUpdate'",
        ),
      ]
    : []

const isNone = (amount: unknown) => amount === undefined || amount === 0 || amount === '0%'

/** Either more pods than nodes, or fewer, during an update of a DaemonSet. */
const oneOfBoth: FieldCheck = (value, path) => {
  const { maxSurge, maxUnavailable } = value as Record<string, unknown>
  if (isNone(maxSurge) && isNone(maxUnavailable))
    return [required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0')]
  return isNone(maxSurge) || isNone(maxUnavailable)
    ? []
    : [invalidValue(`${path}.maxSurge`, JSON.stringify(maxSurge), 'may not be set when maxUnavailable is non-zero')]
}

/** The targets that a metric can have, and the field to report if there is none. */
const target =
  (fields: readonly string[], shownAt: string, detail: string): FieldCheck =>
  (value, path) => {
    const { target: wanted = {} } = value as { target?: Record<string, unknown> }
    return fields.some((field) => wanted[field] !== undefined) ? [] : [required(`${path}.target.${shownAt}`, detail)]
  }
const resourceTarget = target(
  ['averageUtilization', 'averageValue'],
  'averageUtilization',
  'must set either a target raw value or a target utilization',
)

const atLeastOne: FieldCheck = (value, path) =>
  value === 0
    ? [required(path)]
    : numberThat((count) => count > 0, 'must be greater than or equal to 1')(value, path, {})

const atLeastMinimum: FieldCheck = (value, path, { minReplicas = 1 }) =>
  (value as number) < (minReplicas as number)
    ? [invalidValue(path, String(value), 'must be greater than or equal to `minReplicas`')]
    : []

const laterThanReady: FieldCheck = (value, path, { minReadySeconds = 0 }) =>
  typeof value === 'number' && value <= (minReadySeconds as number)
    ? [invalidValue(path, String(value), 'must be greater than minReadySeconds')]
    : []

const managementPolicy: FieldCheck = (value, path) =>
  isMissing(value) || ['OrderedReady', 'Parallel'].includes(value as string)
    ? []
    : [invalidValue(path, JSON.stringify(value), "must be 'OrderedReady' or 'Parallel'")]

/** The type Recreate is off by default. */
const strategyType: FieldCheck = (value, path) =>
  ['RollingUpdate', 'OnDelete', undefined].includes((value as { type?: string } | undefined)?.type)
    ? []
    : [invalidValue(path, goJson('apps/v1.StatefulSetUpdateStrategy', value), "must be 'RollingUpdate' or 'OnDelete'")]

const notNone: FieldCheck = (value, path) =>
  value !== undefined && isNone(value) ? [invalidValue(path, JSON.stringify(value), 'cannot be 0')] : []

/** Without pods, there is no usage that could make the autoscaler start one again. */
const metricsForZero: FieldCheck = (value, path, { minReplicas }) => {
  const isIndependent = ((value ?? []) as MetricSpec[]).some(({ type }) => type === 'Object' || type === 'External')
  const detail = 'must specify at least one Object or External metric to support scaling to zero replicas'
  return minReplicas === 0 && !isIndependent ? [forbiddenField(path, detail)] : []
}

/** The only kind of the core group that can be scaled is ReplicationController. */
const groupOfTarget: FieldCheck = (value, path) => {
  const { apiVersion = '', kind } = (value ?? {}) as { apiVersion?: string; kind?: string }
  if (/^[^/]+\//.test(apiVersion) || kind === 'ReplicationController') return []
  return [invalidValue(`${path}.apiVersion`, JSON.stringify(apiVersion), 'apiVersion must specify API group')]
}

const tolerance = textThat((text) => (text.startsWith('-') ? 'must be greater than or equal to 0' : undefined))

const METRICS = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource']
const metricType = all(needed('must specify a metric source type'), wordOf(METRICS))

/** "ContainerResource" needs `containerResource`. */
const metricSource: FieldCheck = (value, path) => {
  const metric = value as Record<string, unknown>
  const type = String(metric.type ?? '')
  const field = type.charAt(0).toLowerCase() + type.slice(1)
  return METRICS.includes(type) && metric[field] === undefined
    ? [required(`${path}.${field}`, 'must populate information for the given metric source')]
    : []
}

const targetType: FieldCheck = (value, path) => [
  ...needed('must specify a metric target type')(value, path, {}),
  ...(['Utilization', 'Value', 'AverageValue'].includes(value as string)
    ? []
    : [invalidValue(path, JSON.stringify(value ?? ''), 'must be either Utilization, Value, or AverageValue')]),
]

const retention = wordOf(['Retain', 'Delete'])
const reference: FieldChecks = { kind: needed(), name: needed() }

const budget: FieldCheck = (value, path) => {
  const { minAvailable, maxUnavailable } = value as Record<string, unknown>
  if (minAvailable === undefined || maxUnavailable === undefined) return []
  const shown = goJson('policy/v1.PodDisruptionBudgetSpec', value)
  return [invalidValue(path, shown, 'minAvailable and maxUnavailable cannot be both set')]
}

export const workloadChecks: Readonly<Record<string, FieldChecks>> = {
  'apps.v1.DeploymentSpec': {
    minReadySeconds: notBelowZero,
    revisionHistoryLimit: notBelowZero,
    progressDeadlineSeconds: all(notBelowZero, laterThanReady),
    template: withoutDeadline('ReplicaSet'),
  },
  'apps.v1.RollingUpdateDeployment': { maxSurge: amountOrPercent, maxUnavailable: share },
  'apps.v1.RollingUpdateDaemonSet': { maxSurge: share, maxUnavailable: share, '': oneOfBoth },
  'apps.v1.ReplicaSetSpec': {
    template: withoutDeadline('ReplicaSet'),
    replicas: notBelowZero,
    minReadySeconds: notBelowZero,
  },
  'core.v1.ReplicationControllerSpec': {
    template: withoutDeadline('ReplicationController'),
    replicas: notBelowZero,
    minReadySeconds: notBelowZero,
  },
  'apps.v1.DaemonSetSpec': {
    template: withoutDeadline('DaemonSet'),
    minReadySeconds: notBelowZero,
    revisionHistoryLimit: notBelowZero,
  },
  'apps.v1.StatefulSetSpec': {
    replicas: notBelowZero,
    template: withoutDeadline('StatefulSet'),
    serviceName: dnsLabel,
    updateStrategy: strategyType,
    podManagementPolicy: managementPolicy,
    minReadySeconds: notBelowZero,
  },
  'apps.v1.StatefulSetUpdateStrategy': { rollingUpdate: onlyIfRolling, type: () => [] },
  'apps.v1.StatefulSetOrdinals': { start: notBelowZero },
  'apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy': { whenDeleted: retention, whenScaled: retention },
  'apps.v1.RollingUpdateStatefulSetStrategy': { partition: notBelowZero, maxUnavailable: all(share, notNone) },
  'apps.v1.ControllerRevision': { data: needed('data is mandatory'), revision: notBelowZero },
  'autoscaling.v2.HorizontalPodAutoscalerSpec': {
    scaleTargetRef: groupOfTarget,
    metrics: metricsForZero,
    minReplicas: notBelowZero,
    maxReplicas: orZero(all(atLeastOne, atLeastMinimum)),
  },
  'autoscaling.v2.MetricSpec': { type: metricType, '': metricSource },
  'autoscaling.v2.ResourceMetricSource': { name: needed('must specify a resource name'), '': resourceTarget },
  'autoscaling.v2.ContainerResourceMetricSource': {
    name: all(needed('must specify a resource name'), textThat(resourceNameProblem)),
    container: all(needed('must specify a container'), dnsLabel),
    '': resourceTarget,
  },
  'autoscaling.v2.PodsMetricSource': {
    '': target(['averageValue'], 'averageValue', 'must specify a positive target averageValue'),
  },
  'autoscaling.v2.ExternalMetricSource': {
    '': target(
      ['value', 'averageValue'],
      'averageValue',
      'must set either a target value for metric or a per-pod target',
    ),
  },
  'autoscaling.v2.ObjectMetricSource': {
    '': target(['value', 'averageValue'], 'averageValue', 'must set either a target value or averageValue'),
  },
  'autoscaling.v2.MetricIdentifier': { name: needed('must specify a metric name') },
  'autoscaling.v2.CrossVersionObjectReference': reference,
  'autoscaling.v2.MetricTarget': { type: targetType, averageUtilization: aboveZero },
  'autoscaling.v2.HPAScalingRules': {
    stabilizationWindowSeconds: all(
      numberThat((value) => value >= 0, 'must be greater than or equal to zero'),
      atMost(3600),
    ),
    tolerance,
    selectPolicy: wordOf(['Disabled', 'Max', 'Min']),
    policies: needed('must specify at least one Policy'),
  },
  'autoscaling.v2.HPAScalingPolicy': {
    type: requiredWordOf(['Percent', 'Pods']),
    value: positive,
    periodSeconds: all(positive, atMost(1800)),
  },
  'policy.v1.PodDisruptionBudgetSpec': {
    '': budget,
    minAvailable: share,
    maxUnavailable: share,
  },
}
