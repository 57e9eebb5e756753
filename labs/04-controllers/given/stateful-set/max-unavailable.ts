/**
 * Updates of a StatefulSet with a `maxUnavailable` above 1: several pods are replaced at the same time. Given.
 *
 * Source: kubernetes `pkg/controller/statefulset/stateful_set_control.go` (updateStatefulSetAfterInvariantEstablished),
 * KEP-961.
 */
import { nextToReplace } from '#controllers/workloads/updates.ts'
import type { Pod, StatefulSet, Stored } from '#kit/api/objects.ts'
import type { Member } from '../pod-versions.ts'

/** The old pods to delete now. As for `nextToReplace`, each wanted ordinal must have a pod, and no other pod may exist. */
export function membersToReplace(set: StatefulSet, members: readonly Member[]): Stored<Pod>[] {
  const maxUnavailable = maxUnavailableOf(set)
  if (maxUnavailable === 1) return [nextToReplace(set, members) ?? []].flat()

  const { ordinals, updateStrategy } = set.spec ?? {}
  const first = (ordinals?.start ?? 0) + (updateStrategy?.rollingUpdate?.partition ?? 0)
  const staying = members.filter(({ pod }) => !pod.metadata.deletionTimestamp)
  const old = staying
    .filter(({ ordinal, isUpdated }) => ordinal >= first && !isUpdated)
    .sort((one, other) => other.ordinal - one.ordinal)
  const unavailable = members.length - staying.filter(({ isAvailable }) => isAvailable).length
  // A broken pod is unavailable already, so replacing it takes nothing more from the budget.
  const broken = old.filter(({ isAvailable }) => !isAvailable)
  const working = old.filter(({ isAvailable }) => isAvailable).slice(0, Math.max(0, maxUnavailable - unavailable))
  return [...broken, ...working].map(({ pod }) => pod)
}

/** A percentage of the replicas is rounded down, but the result is at least 1. */
export function maxUnavailableOf({ spec }: StatefulSet): number {
  const limit = spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1
  const pods = typeof limit === 'number' ? limit : (Number.parseInt(limit, 10) * (spec?.replicas ?? 1)) / 100
  return Math.max(1, Math.floor(pods))
}
