/**
 * Old ReplicaSets are kept for `kubectl rollout undo`, but only as many as `revisionHistoryLimit` says.
 *
 * Source: kubernetes `pkg/controller/deployment/sync.go` (cleanupDeployment).
 */
import type { ReplicaSet, Stored } from '#kit/api/objects.ts'
import { revisionOf } from './revisions.ts'
import { type Rollout, replicasOf } from './rollout.ts'

/**
 * The old ReplicaSets to delete: those with the lowest revisions, so that `revisionHistoryLimit` (default 10) are left.
 * ReplicaSets that are being deleted already do not count.
 *
 * Some ReplicaSets must be kept although they are above the limit: if one still has pods (`status.replicas`), wants
 * pods (`spec.replicas`), or its controller has not seen its latest spec (`generation` is greater than
 * `observedGeneration`). No other one is deleted in its place:
 *
 *   limit 1; revisions 2, 3 and 4; revision 2 still has a pod   → only 3 is deleted; 2 and 4 stay for now
 *
 * @written 4.5 Delete old revisions
 */
export function obsoleteReplicaSets({ deployment, oldReplicaSets }: Rollout): readonly Stored<ReplicaSet>[] {
  const limit = deployment.spec?.revisionHistoryLimit ?? 10
  const kept = oldReplicaSets.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  const byRevision = [...kept].sort((one, other) => revisionOf(one) - revisionOf(other))
  return byRevision
    .slice(0, Math.max(0, kept.length - limit))
    .filter(
      (old) =>
        replicasOf(old) === 0 &&
        (old.status?.replicas ?? 0) === 0 &&
        (old.metadata.generation ?? 0) <= (old.status?.observedGeneration ?? 0),
    )
}
