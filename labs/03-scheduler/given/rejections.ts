/**
 * Remembers which filters rejected each unschedulable pod, so that a change in the cluster wakes only pods that it can help.
 *
 * Source: kube-scheduler `pkg/scheduler/framework/types.go` (QueuedPodInfo.UnschedulablePlugins).
 */
import { objectKey, type Pod } from '#kit/api/objects.ts'
import type { NodeRejection } from '#kit/contracts/scheduling.ts'
import { podRequests } from '#scheduler/pod-requests.ts'
import { type ClusterChange, HINTS, isWorthRequeuing } from '#scheduler/queueing-hints.ts'

export class Rejections {
  /** Names of filters, by pod key. */
  readonly #filters = new Map<string, readonly string[]>()

  remember(pod: Pod, rejections: readonly NodeRejection[]): void {
    this.#filters.set(objectKey(pod), [...new Set(rejections.map(({ plugin }) => plugin))])
  }

  forget(pod: Pod): void {
    this.#filters.delete(objectKey(pod))
  }

  mayEnd(pod: Pod, change: ClusterChange): boolean {
    const rejectedBy = this.#filters.get(objectKey(pod)) ?? []
    const helps = (one: ClusterChange) => isWorthRequeuing(pod, rejectedBy, one, HINTS)
    return helps(change) || (frees(change) && helps({ kind: 'Pod', before: change.before }))
  }
}

/** A pod that was resized to less frees resources, like one that leaves. The hints know only the latter. */
function frees(change: ClusterChange): change is ClusterChange & { readonly kind: 'Pod' } {
  if (change.kind !== 'Pod' || !change.before || !change.after) return false
  const before = podRequests(change.before)
  const after = podRequests(change.after)
  return Object.entries(before).some(([name, amount]) => (after[name] ?? 0) < amount)
}
