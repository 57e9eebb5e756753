/**
 * Node-pressure eviction: before a node runs out of memory or disk space, the kubelet ends pods. It chooses them itself, so
 * that the kernel does not kill at random.
 *
 * Source: kubernetes `pkg/kubelet/eviction/helpers.go` (thresholdsMet, rankMemoryPressure, rankDiskPressureFunc).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { memoryBytes } from '#kit/api/quantity.ts'

/** What the kubelet knows of a resource of the node: its memory, or its disk. */
export interface Signal {
  readonly availableBytes: number
  readonly capacityBytes: number
}

/** A running pod, and its share of the resource that runs out. */
export interface EvictionCandidate {
  readonly uid: string
  /** Of its PriorityClass: a higher number is more important. */
  readonly priority: number
  /** The node needs this pod, so it is never evicted. */
  readonly isCritical: boolean
  readonly requestedBytes: number
  readonly usedBytes: number
}

/**
 * Whether less is available than the threshold: a quantity, such as `100Mi`, or a part of the capacity, such as `10%`.
 * `memoryBytes` from `#kit/api/quantity.ts` reads quantities.
 *
 * @written 5.11 Compare a signal with its threshold
 */
export function isBelowThreshold({ availableBytes, capacityBytes }: Signal, threshold: string): boolean {
  const bytes = threshold.endsWith('%') ? (capacityBytes * Number.parseFloat(threshold)) / 100 : memoryBytes(threshold)
  return availableBytes < bytes
}

/** How long the node still reports pressure when there is enough again. */
export const PRESSURE_TRANSITION_MS = 300_000

/**
 * Whether the node reports pressure now. It does so from the moment at which the resource falls below its threshold until
 * `PRESSURE_TRANSITION_MS` after the last such moment. Exactly then, it stops. Without this delay, the condition could change
 * every few seconds, and the scheduler would assign new pods in between.
 *
 * @param lastBelowMs when the resource was last below its threshold; undefined if it never was
 * @lab 5.11 Report pressure for a while
 */
export function hasPressure(lastBelowMs: number | undefined, nowMs: number): boolean {
  throw new NotImplemented('5.11', 'hasPressure', 'Report pressure for a while', 'labs/05-kubelet/src/eviction.ts')
}

/**
 * The pods that may be evicted, with the first victim first. The kubelet ends one after the other, until enough of the
 * resource is available. The order must keep two promises:
 *
 * - A pod may always use what it has requested. The node breaks this promise only when nobody else is left to evict.
 * - A pod with a lower priority is evicted before one with a higher priority, unless that breaks the first promise.
 *
 * If these promises leave a choice, the pod that exceeds its request by more bytes is evicted first.
 *
 * @lab 5.11 Order the pods for eviction
 */
export function evictionOrder(candidates: readonly EvictionCandidate[]): EvictionCandidate[] {
  throw new NotImplemented('5.11', 'evictionOrder', 'Order the pods for eviction', 'labs/05-kubelet/src/eviction.ts')
}
