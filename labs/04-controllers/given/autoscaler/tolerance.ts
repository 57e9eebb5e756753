/**
 * An autoscaler ignores a load that is close to its target. By default, "close" is within 10 %, as in step 4.16. With
 * `tolerance` in `spec.behavior`, a user sets this margin for each direction. Given.
 *
 * Source: kubernetes `pkg/controller/podautoscaler/replica_calculator.go` (Tolerances), KEP-4951.
 */
import { type PodUsage, proposedReplicas } from '#controllers/workloads/autoscaler.ts'
import type { HorizontalPodAutoscaler } from '#kit/api/objects.ts'
import { parseQuantity } from '#kit/api/quantity.ts'

export type ProposeReplicas = typeof proposedReplicas

const DEFAULT_TOLERANCE = '0.1'

/** `proposedReplicas`, or a function with the same contract and the tolerances of this autoscaler. */
export function proposerOf({ spec }: HorizontalPodAutoscaler): ProposeReplicas {
  const { scaleDown, scaleUp } = spec?.behavior ?? {}
  if (scaleDown?.tolerance === undefined && scaleUp?.tolerance === undefined) return proposedReplicas
  const lowest = 1 - fractionOf(scaleDown?.tolerance)
  const highest = 1 + fractionOf(scaleUp?.tolerance)

  return (current, pods, targetPercent) => {
    const measured = pods.filter(({ usage }) => usage !== undefined)
    if (measured.length === 0) return undefined
    const isGrowing = utilizationOf(measured) > targetPercent
    // The pods without a measurement get the usage that supports the change least.
    const assumedShare = isGrowing ? 0 : Math.max(1, targetPercent / 100)
    const all = pods.map(({ request, usage = request * assumedShare }) => ({ request, usage }))
    const ratio = utilizationOf(all) / targetPercent
    const isJustified = isGrowing ? ratio > highest : ratio < lowest
    return isJustified ? Math.ceil(ratio * current) : current
  }
}

/** In whole percent of the requests. */
export function utilizationOf(pods: readonly PodUsage[]): number {
  const usage = pods.reduce((sum, pod) => sum + (pod.usage ?? 0), 0)
  return Math.floor((usage * 100) / pods.reduce((sum, pod) => sum + pod.request, 0))
}

/** 0.05 for "50m". */
function fractionOf(tolerance: string = DEFAULT_TOLERANCE): number {
  return Number(parseQuantity(tolerance).nanos) / 1e9
}
