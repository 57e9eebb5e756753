/**
 * An autoscaler changes the number of pods so that each of them is about as busy as wanted.
 *
 * Guarantee: a short pause in the load removes no pods, and a missing measurement never makes a change larger.
 *
 * Source: kubernetes `pkg/controller/podautoscaler/replica_calculator.go`, `horizontal.go` (stabilizeRecommendationWithBehaviors).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'


/** Upstream: `--horizontal-pod-autoscaler-tolerance`. */
const TOLERANCE = 0.1

/** The usage of one pod, and what it asks for, in the same unit. */
export interface PodUsage {
  readonly request: number
  /** Undefined: it was not measured, for example because the pod has just started. An idle pod has 0. */
  readonly usage?: number
}

/**
 * How many pods there should be so that they use `targetPercent` of their requests; undefined if no pod was measured.
 * The *ratio* of some pods is their total usage, divided by the usage that the target allows for their total requests.
 * The answer is `current` times the ratio, rounded up. But the number stays if the ratio is within `TOLERANCE` of 1.
 * Exactly at these limits, either answer is accepted, because of rounding errors. Kubernetes first rounds the usage
 * down to a whole percent of the requests. You may do that, or calculate with the exact usage.
 *
 * The measured pods say whether to grow or to shrink, if at all. Of the others, you know only that each uses between
 * nothing and its whole request (or the target, if that is more than 100 %). Change the number only as far as is
 * justified for every possible usage of these pods. If no change is justified, the number stays.
 *
 * Example: the target is 50 %. Three pods use 10 %, and a fourth was not measured. The answer is 3, and not 1.
 *
 * @param current the present number of pods: as many as in `pods`
 *
 * @lab 4.16 Propose a number of replicas
 */
export function proposedReplicas(
  current: number,
  pods: readonly PodUsage[],
  targetPercent: number,
): number | undefined {
  throw new NotImplemented(
    '4.16',
    'proposedReplicas',
    'Propose a number of replicas',
    'labs/04-controllers/src/workloads/autoscaler.ts',
  )
}

/** What was proposed earlier. */
export interface Proposal {
  readonly atMs: number
  readonly replicas: number
}

/**
 * The number of pods to have, given the newest proposal, `proposed`. The load may come back, and new pods need time to
 * start. So a pod is added at once, but removed only if no proposal of the last `windowMs` has needed it. Earlier
 * proposals never add pods.
 *
 * Example: there are 5 pods. In the window, 2, 4 and 3 were proposed, and now it is 1. The answer is 4.
 *
 * @lab 4.16 Keep the number stable
 */
export function stabilized(
  current: number,
  history: readonly Proposal[],
  proposed: number,
  nowMs: number,
  windowMs: number,
): number {
  throw new NotImplemented(
    '4.16',
    'stabilized',
    'Keep the number stable',
    'labs/04-controllers/src/workloads/autoscaler.ts',
  )
}

export interface ScaleLimits {
  /** `minReplicas` and `maxReplicas`. */
  readonly min: number
  readonly max: number
  /** The range that the policies of `spec.behavior` allow now: at least `down`, and at most `up` pods. */
  readonly down: number
  readonly up: number
}

/**
 * The number closest to `wanted` that all limits allow. The policies only slow a change down, while `min` and `max`
 * always apply immediately.
 *
 * @written 4.16 Respect the limits
 */
export function withinLimits(wanted: number, { min, max, down, up }: ScaleLimits): number {
  return Math.min(max, Math.max(min, Math.min(up, Math.max(down, wanted))))
}
