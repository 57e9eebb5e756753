/**
 * Which pods to delete if there are too many: those that will be missed least.
 *
 * Source: kubernetes `pkg/controller/controller_utils.go` (ActivePodsWithRanks).
 */

import { isReady, readySinceMs } from '#controllers/given/pods.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'

/** Annotation with a whole number, 0 by default. Pods with a lower cost are deleted first. KEP-2255. */
export const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost'

const PHASE_ORDER = ['Pending', 'Unknown', 'Running']

/**
 * Chooses `count` pods to delete, and returns them in order. Two pods are compared by these rules; the first rule in
 * which they differ decides. A pod is deleted earlier if it
 *
 * 1. has no node,
 * 2. is in phase Pending, then Unknown, then Running,
 * 3. is not ready,
 * 4. has the lower deletion cost,
 * 5. is on a node with more of the `neighbours`,
 * 6. has been ready for a shorter time,
 * 7. has more restarts of a container, and then of a sidecar,
 * 8. was created later.
 *
 * @param neighbours all pods of the same Deployment, so that a rollout leaves its pods on different nodes
 *
 * @written 4.3 Rank pods for deletion
 */
export function podsToDelete(
  pods: readonly Stored<Pod>[],
  count: number,
  neighbours: readonly Stored<Pod>[] = pods,
): Stored<Pod>[] {
  const onNode = new Map<string, number>()
  for (const { spec } of neighbours) onNode.set(spec?.nodeName ?? '', (onNode.get(spec?.nodeName ?? '') ?? 0) + 1)

  /** One number per rule; in each, the smaller goes first. */
  const ranks = (pod: Stored<Pod>): number[] => [
    pod.spec?.nodeName ? 1 : 0,
    PHASE_ORDER.indexOf(pod.status?.phase ?? 'Pending'),
    isReady(pod) ? 1 : 0,
    deletionCost(pod),
    -(onNode.get(pod.spec?.nodeName ?? '') ?? 0),
    -(readySinceMs(pod) ?? 0),
    -mostRestarts(pod),
    -mostSidecarRestarts(pod),
    -Date.parse(pod.metadata.creationTimestamp),
  ]
  const ranked = pods.map((pod) => ({ pod, ranks: ranks(pod) }))
  ranked.sort((one, other) => firstDifference(one.ranks, other.ranks))
  return ranked.slice(0, count).map(({ pod }) => pod)
}

/** As upstream, everything that is not a whole number counts as 0. */
export function deletionCost(pod: Pod): number {
  const text = pod.metadata?.annotations?.[DELETION_COST] ?? '0'
  return /^-?\d+$/.test(text) ? Number(text) : 0
}

/** The number of restarts of the container that has restarted most often. */
export function mostRestarts(pod: Pod): number {
  return Math.max(0, ...(pod.status?.containerStatuses ?? []).map((status) => status.restartCount))
}

/** The same for the sidecars: the init containers that keep running. */
function mostSidecarRestarts({ spec, status }: Pod): number {
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? []
  const statuses = status?.initContainerStatuses?.filter(({ name }) => sidecars.some((one) => one.name === name)) ?? []
  return Math.max(0, ...statuses.map(({ restartCount }) => restartCount))
}

/**
 * Compares two lists of numbers at the first place where they differ: negative if `one` comes first, 0 if they are
 * equal.
 */
export function firstDifference(one: readonly number[], other: readonly number[]): number {
  const place = one.findIndex((value, index) => value !== other[index])
  return place < 0 ? 0 : one[place]! - other[place]!
}
