/**
 * Scaling during a rolling update: each ReplicaSet gets its share of the change. So if the new template turns out to be
 * bad, it has not been given all the new pods.
 *
 * Source: kubernetes `pkg/controller/deployment/sync.go` (scale, isScalingEvent), `util/deployment_util.go`
 * (GetReplicaSetProportion).
 */
import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { maxSurge } from './fenceposts.ts'
import { DESIRED_REPLICAS, MAX_REPLICAS } from './revisions.ts'
import { allReplicaSets, oldestFirst, type Rollout, type RolloutStep, replicasOf, totalReplicas } from './rollout.ts'

/** Whether the user has changed `replicas` since the ReplicaSets were last scaled. Given. */
export function isScaled(rollout: Rollout): boolean {
  const wanted = String(replicasOf(rollout.deployment))
  return allReplicaSets(rollout).some(
    (replicaSet) =>
      replicasOf(replicaSet) > 0 && (replicaSet.metadata.annotations?.[DESIRED_REPLICAS] ?? wanted) !== wanted,
  )
}

/**
 * The sizes after the user has changed `replicas`. If only one ReplicaSet has replicas (or none: then the newest one),
 * it gets the wanted number. If the new one is complete, the old ones get 0. During a rolling update,
 * `proportionalSizes` decides. Given.
 */
export function scalingStep(rollout: Rollout): RolloutStep {
  const { deployment, newReplicaSet, oldReplicaSets } = rollout
  const wanted = replicasOf(deployment)
  const active = allReplicaSets(rollout).filter((replicaSet) => replicasOf(replicaSet) > 0)
  if (active.length <= 1) {
    const only = active[0] ?? newReplicaSet ?? oldReplicaSets.at(-1)
    return { scaleTo: only ? { [only.metadata.name]: wanted } : {} }
  }
  const saturated =
    newReplicaSet && replicasOf(newReplicaSet) === wanted && newReplicaSet.status?.availableReplicas === wanted
  if (saturated) return { scaleTo: Object.fromEntries(oldReplicaSets.map(({ metadata }) => [metadata.name, 0])) }
  const recreates = deployment.spec?.strategy?.type === 'Recreate'
  return { scaleTo: recreates ? {} : proportionalSizes(deployment, active) }
}

/**
 * The new size of each ReplicaSet during a rolling update. Together they get `replicas + maxSurge`, or 0 if `replicas`
 * is 0.
 *
 * Each ReplicaSet keeps its share: its annotation `max-replicas` (`MAX_REPLICAS`) says how large the total was when it
 * got its size. With 8 of 13 before and a total of 18 now, it gets 8 × 18 / 13 = 11.08, rounded to 11. But a ReplicaSet
 * changes at most by the part of the total change that the ReplicaSets before it have not used. Once none of
 * it is left, the other ReplicaSets keep their sizes.
 *
 * The largest is handled first, and gets what is left over by rounding. If two have the same size, the newer one is
 * first when the total grows, and the older one when it shrinks. No size falls below 0.
 *
 * @param active the ReplicaSets that have replicas, at least two. Each has the annotation.
 *
 * @lab 4.5 Divide a change among the ReplicaSets
 */
export function proportionalSizes(
  deployment: Deployment,
  active: readonly Stored<ReplicaSet>[],
): Record<string, number> {
  const wanted = replicasOf(deployment)
  const total = wanted === 0 ? 0 : wanted + maxSurge(deployment)
  const change = total - totalReplicas(active)
  const byAge = change > 0 ? oldestFirst(active).reverse() : oldestFirst(active)
  const largestFirst = byAge.sort((one, other) => replicasOf(other) - replicasOf(one))

  let left = change
  const sizes: [string, number][] = largestFirst.map((replicaSet) => {
    const size = replicasOf(replicaSet)
    const formerTotal = Number(replicaSet.metadata.annotations?.[MAX_REPLICAS]) || deployment.status?.replicas || size
    const share = left === 0 ? 0 : Math.round((size * total) / formerTotal) - size
    const given = change > 0 ? Math.min(share, left) : Math.max(share, left)
    left -= given
    return [replicaSet.metadata.name, size + given]
  })
  const largest = sizes[0]
  if (largest) largest[1] = Math.max(0, largest[1] + left)
  return Object.fromEntries(sizes)
}
