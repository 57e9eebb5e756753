/**
 * One look at an autoscaler: measure, propose, scale, say so. Given; the decisions in it are written in step 4.16.
 *
 * Source: kubernetes `pkg/controller/podautoscaler/horizontal.go` (reconcileAutoscaler).
 */

import { type Proposal, type ScaleLimits, stabilized, withinLimits } from '#controllers/workloads/autoscaler.ts'
import type { ApiObject, HorizontalPodAutoscaler, MetricStatus, Stored } from '#kit/api/objects.ts'
import type { Decision, ResourceName, UpdateAction } from '#kit/contracts/controllers.ts'
import { toTime } from '../times.ts'
import { event, note, writeStatus } from '../writes.ts'
import { type Load, type Measurement, measure } from './measure.ts'
import { behaviorOf, limitWithoutBehavior, policyLimit, type ScaleEvent } from './policies.ts'
import { proposerOf } from './tolerance.ts'

/** The subresource `scale` of the target. */
export interface TargetScale {
  readonly resource: ResourceName
  readonly object: ApiObject
}

export interface AutoscalerWorld extends Load {
  readonly autoscaler: Stored<HorizontalPodAutoscaler>
  /** Or why it cannot be read. */
  readonly scale: TargetScale | { readonly problem: string }
  /** The keys of all autoscalers that select one of these pods. Default: only this autoscaler does. */
  readonly selectedBy?: readonly string[]
  readonly proposals: readonly Proposal[]
  readonly events: readonly ScaleEvent[]
}

export interface AutoscalerDecision extends Decision {
  /** These two are to be remembered. */
  readonly proposals?: readonly Proposal[]
  readonly event?: ScaleEvent
}

const ABLE: ConditionWords = [
  'AbleToScale',
  'True',
  'SucceededGetScale',
  "the HPA controller was able to get the target's current scale",
]

const NOT_AT_ZERO: ConditionWords = [
  'ScaledToZero',
  'False',
  'NotScaledToZero',
  'the HPA controller did not scale the workload to zero',
]

export function reconcileAutoscaler(world: AutoscalerWorld): AutoscalerDecision {
  const { autoscaler, scale, selectedBy = [], nowMs } = world
  if ('problem' in scale) {
    const message = `the HPA controller was unable to get the target's current scale: ${scale.problem}`
    const conditions = [['AbleToScale', 'False', 'FailedGetScale', message]] as const
    const status = updateStatus(autoscaler, { current: 0, desired: 0, conditions }, nowMs)
    return { actions: [note(autoscaler, 'Warning', 'FailedGetScale', scale.problem), ...status] }
  }
  const { minReplicas: min = 1, maxReplicas: max = 1, metrics = [], behavior } = autoscaler.spec ?? {}
  const current = Number((scale.object.spec as { replicas?: number } | undefined)?.replicas ?? 0)
  if (current === 0) {
    const message = 'scaling is disabled since the replica count of the target is zero'
    const conditions = [ABLE, ['ScalingActive', 'False', 'ScalingDisabled', message]] as const
    return { actions: updateStatus(autoscaler, { current, desired: 0, conditions }, nowMs) }
  }
  const isOutside = current < min || current > max
  const isAmbiguous = selectedBy.length > 1
  if (isAmbiguous && !isOutside) return withAmbiguousSelector(world, scale, current)
  const found = isAmbiguous ? [] : metrics.map((metric) => measure(metric, world, current, proposerOf(autoscaler)))
  const highest = highestOf(found, current)
  if (!highest && !isOutside) return withoutMetrics(world, current, found)

  const proposed = highest?.proposed ?? current
  const { grow, shrink } = behaviorOf(autoscaler)
  const windowMs = (shrink.stabilizationWindowSeconds ?? 0) * 1000
  // Earlier recommendations are lost in a restart. So the current number of replicas counts as one.
  const initial = world.proposals.length === 0 ? [{ atMs: nowMs, replicas: current }] : []
  const history = [...initial, ...world.proposals]
  // If growth has a window, too, a pod is added only if every proposal in that window has needed it.
  const recent = history.filter(({ atMs }) => atMs > nowMs - (grow.stabilizationWindowSeconds ?? 0) * 1000)
  const ceilings = recent.map(({ replicas }) => Math.max(current, replicas))
  // A proposal at the very edge of the window is left out here, so that a window of 0 delays nothing.
  const inWindow = history.filter(({ atMs }) => atMs > nowMs - windowMs)
  const calm = Math.min(stabilized(current, inWindow, proposed, nowMs, windowMs), ...ceilings)
  const limits = {
    min,
    max,
    up: behavior ? policyLimit(grow, 1, current, world.events, nowMs) : limitWithoutBehavior(current),
    down: policyLimit(shrink, -1, current, world.events, nowMs),
  }
  const wanted = withinLimits(calm, limits)
  const isRescaled = wanted !== current
  const progress = {
    current,
    desired: wanted,
    isRescaled,
    metrics: found.flatMap(({ status }) => status ?? []),
    conditions: [
      ability(current, wanted, calm, proposed),
      ...activity(highest),
      limitation(calm, limits),
      ...(isRescaled ? [NOT_AT_ZERO] : []),
    ],
  }
  const reason = isOutside
    ? `Current number of replicas ${current < min ? 'below Spec.MinReplicas' : 'above Spec.MaxReplicas'}`
    : wanted > current
      ? `${highest?.name} above target`
      : 'All metrics below target'
  return {
    actions: [
      ...(isRescaled ? [rescale(autoscaler, scale, wanted, reason)] : []),
      ...updateStatus(autoscaler, progress, nowMs),
    ],
    ...(highest && { proposals: [...initial, { atMs: nowMs, replicas: proposed }] }),
    ...(isRescaled && { event: { atMs: nowMs, change: wanted - current } }),
  }
}

/** The metric that wants most. If one of them is unknown, the others may only make the number larger. */
function highestOf(found: readonly Measurement[], current: number): Measurement | undefined {
  const known = found.filter(({ proposed }) => proposed !== undefined)
  const [highest] = known.sort((a, b) => (b.proposed ?? 0) - (a.proposed ?? 0))
  return highest && (known.length === found.length || (highest.proposed ?? 0) >= current) ? highest : undefined
}

/** Two autoscalers of the same pods would undo each other's work, so neither follows its metrics. */
function withAmbiguousSelector(
  { autoscaler, selectedBy = [], nowMs }: AutoscalerWorld,
  scale: TargetScale,
  current: number,
): Decision {
  const selector = (scale.object.status as { selector?: string } | undefined)?.selector
  const message = `pods by selector ${selector} are controlled by multiple HPAs: [${selectedBy.toSorted().join(' ')}]`
  const conditions = [ABLE, ['ScalingActive', 'False', 'AmbiguousSelector', message]] as const
  const desired = autoscaler.status?.desiredReplicas ?? 0
  return {
    actions: [
      note(autoscaler, 'Warning', 'AmbiguousSelector', message),
      note(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', message),
      ...updateStatus(autoscaler, { current, desired, conditions }, nowMs),
    ],
  }
}

function withoutMetrics(
  { autoscaler, nowMs }: AutoscalerWorld,
  current: number,
  found: readonly Measurement[],
): Decision {
  const invalid = found.filter((one) => one.problem)
  const { problem: cause = 'there are no metrics', missingRequest } = invalid[0] ?? {}
  // Without pods, only a metric of the type Object or External could show that pods are needed again.
  const problem = autoscaler.spec?.minReplicas === 0 ? `${cause}, so minReplicas: 0 has no effect` : cause
  const summary =
    `invalid metrics (${invalid.length} invalid out of ${found.length}), ` +
    `first error is: failed to get ${missingRequest} resource metric value: ${problem}`
  const message = `the HPA was unable to compute the replica count: ${problem}`
  const conditions = [ABLE, ['ScalingActive', 'False', 'FailedGetResourceMetric', message]] as const
  const desired = autoscaler.status?.desiredReplicas ?? 0
  return {
    actions: [
      note(autoscaler, 'Warning', 'FailedGetResourceMetric', problem),
      // Upstream also adds it while the first metrics are on their way. That would change the names in saved simulations.
      ...(missingRequest ? [note(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', summary)] : []),
      ...updateStatus(autoscaler, { current, desired, conditions }, nowMs),
    ],
  }
}

function ability(current: number, wanted: number, calm: number, proposed: number): ConditionWords {
  const type = 'AbleToScale'
  if (wanted !== current) {
    const message = `the HPA controller was able to update the target scale to ${wanted}`
    return [type, 'True', 'SucceededRescale', message]
  }
  if (calm === proposed) return [type, 'True', 'ReadyForNewScale', 'recommended size matches current size']
  if (calm < proposed) {
    const message = 'recent recommendations were lower than current one, applying the lowest recent recommendation'
    return [type, 'True', 'ScaleUpStabilized', message]
  }
  const message = 'recent recommendations were higher than current one, applying the highest recent recommendation'
  return [type, 'True', 'ScaleDownStabilized', message]
}

function activity(metric: Measurement | undefined): ConditionWords[] {
  if (!metric) return []
  const message = `the HPA was able to successfully calculate a replica count from ${metric.name}`
  return [['ScalingActive', 'True', 'ValidMetricFound', message]]
}

function limitation(wanted: number, { min, max, down, up }: ScaleLimits): ConditionWords {
  const type = 'ScalingLimited'
  const message = (where: string) => `the desired replica count is ${where} replica count`
  const tooFast = (change: string) => `the desired replica count is ${change} faster than the maximum scale rate`
  if (wanted > up && up < max) return [type, 'True', 'ScaleUpLimit', tooFast('increasing')]
  if (wanted < down && down > min) return [type, 'True', 'ScaleDownLimit', tooFast('decreasing')]
  if (wanted > max) return [type, 'True', 'TooManyReplicas', message('more than the maximum')]
  if (wanted < min) return [type, 'True', 'TooFewReplicas', message('less than the minimum')]
  return [type, 'False', 'DesiredWithinRange', 'the desired count is within the acceptable range']
}

function rescale(
  about: Stored<HorizontalPodAutoscaler>,
  { resource, object }: TargetScale,
  replicas: number,
  reason: string,
): UpdateAction {
  const changed = { ...object, spec: { ...(object.spec as object), replicas } }
  const onSuccess = event(about, 'Normal', 'SuccessfulRescale', `New size: ${replicas}; reason: ${reason}`)
  return { do: 'update', resource, subresource: 'scale', object: changed, onSuccess }
}

type ConditionWords = readonly [type: string, status: 'True' | 'False', reason: string, message: string]

interface AutoscalerProgress {
  readonly current: number
  readonly desired: number
  readonly metrics?: readonly MetricStatus[]
  readonly conditions: readonly ConditionWords[]
  readonly isRescaled?: boolean
}

function updateStatus(
  autoscaler: Stored<HorizontalPodAutoscaler>,
  { current, desired, metrics = [], conditions, isRescaled = false }: AutoscalerProgress,
  nowMs: number,
): UpdateAction[] {
  const before = autoscaler.status?.conditions ?? []
  const changed = conditions.map(([type, status, reason, message]) => {
    const old = before.find((one) => one.type === type)
    const lastTransitionTime = old?.status === status ? old.lastTransitionTime : toTime(nowMs)
    return { type, status, lastTransitionTime, reason, message }
  })
  const kept = before.filter((old) => !conditions.some(([type]) => type === old.type))
  const lastScaleTime = isRescaled ? toTime(nowMs) : autoscaler.status?.lastScaleTime
  const { generation } = autoscaler.metadata
  const status = {
    ...(generation && { observedGeneration: generation }),
    ...(lastScaleTime && { lastScaleTime }),
    ...(current > 0 && { currentReplicas: current }),
    desiredReplicas: desired,
    currentMetrics: metrics.length > 0 ? [...metrics] : null,
    conditions: [...changed, ...kept],
  }
  return writeStatus('horizontalPodAutoscalers', autoscaler, status)
}
