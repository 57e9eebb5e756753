/**
 * When a pod must leave a node that has NoExecute taints.
 *
 * Guarantee: a pod stays on its node as long as its tolerations allow, and no longer.
 *
 * Source: kubernetes `pkg/controller/tainteviction/taint_eviction.go`, `pkg/apis/core/v1/helper`
 * (GetMatchingTolerations).
 */
import type { Pod, Taint, Toleration } from '#kit/api/objects.ts'

/**
 * Whether the toleration matches the taint. A missing or empty effect matches every effect. A missing or empty key with
 * the operator `Exists` matches every key. The operator `Equal` is the default; it compares the values, and a missing
 * value is "".
 *
 * @written 4.6 Match a toleration with a taint
 */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false
  if (toleration.key && toleration.key !== taint.key) return false
  if (toleration.operator === 'Exists') return true
  return toleration.key === taint.key && (toleration.value ?? '') === (taint.value ?? '')
}

/**
 * When the pod must leave its node, in milliseconds since the epoch; undefined if it may stay forever. A pod may stay
 * as long as it tolerates every NoExecute taint. If it does not tolerate one of them at all, the answer is `seenMs`.
 *
 * A toleration counts from `seenMs`, however old the taint is. So a new pod on a tainted node gets its full time.
 *
 * Example: `seenMs` is 12:00. The pod tolerates taint a for 5 minutes, and taint b for 2. It must leave at 12:02.
 *
 * Rules of the API: if several of `spec.tolerations` match a taint, only the first one counts. Without
 * `tolerationSeconds` a toleration lasts forever, and a negative number counts as 0.
 *
 * @param seenMs when the controller sees the pod under these taints. The caller starts a timer for your answer. It asks
 *   again after each change, but a later time does not postpone a timer that is running.
 *
 * @lab 4.6 Calculate when a pod must leave its node
 */
export function evictionTimeMs(pod: Pod, taints: readonly Taint[], seenMs: number): number | undefined {
  const times: number[] = []
  for (const taint of taints.filter(({ effect }) => effect === 'NoExecute')) {
    const toleration = pod.spec?.tolerations?.find((candidate) => tolerates(candidate, taint))
    if (!toleration) return seenMs
    if (toleration.tolerationSeconds === undefined) continue
    times.push(seenMs + Math.max(0, toleration.tolerationSeconds) * 1000)
  }
  return times.length === 0 ? undefined : Math.min(...times)
}
