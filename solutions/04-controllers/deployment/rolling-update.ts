/**
 * The strategy RollingUpdate: start a few new pods, stop a few old ones, and repeat.
 *
 * Guarantees: the ReplicaSets together never ask for more than `replicas + maxSurge` pods. No available pod is stopped
 * if fewer than `replicas - maxUnavailable` would be left.
 *
 * Source: kubernetes `pkg/controller/deployment/rolling.go`, `util/deployment_util.go` (NewRSNewReplicas).
 */
import type { ReplicaSet, Stored } from '#kit/api/objects.ts'
import { maxSurge, maxUnavailable } from './fenceposts.ts'
import { allReplicaSets, type Rollout, type RolloutStep, replicasOf, totalReplicas } from './rollout.ts'

/** The next step: the new ReplicaSet grows if it may; else the old ones shrink if they may. Given. */
export function rollingUpdateStep(rollout: Rollout): RolloutStep {
  const { newReplicaSet } = rollout
  const size = newReplicaSetSize(rollout)
  if (!newReplicaSet) return { createWith: size, scaleTo: {} }
  if (size !== replicasOf(newReplicaSet)) return { scaleTo: { [newReplicaSet.metadata.name]: size } }
  return { scaleTo: oldReplicaSetSizes(rollout) }
}

/**
 * The largest size that the new ReplicaSet may have now; if it does not exist yet, the size with which to create it. It
 * never gets more than `replicas`, and it shrinks for no other reason. It must not grow so that all ReplicaSets
 * together ask for more than `replicas + maxSurge`.
 *
 * Example: 4 replicas, `maxSurge` 1. The old ReplicaSet asks for 3 pods, of which none runs yet. The new one gets 2.
 *
 * @lab 4.5 Grow the new ReplicaSet
 */
export function newReplicaSetSize(rollout: Rollout): number {
  const wanted = replicasOf(rollout.deployment)
  const current = rollout.newReplicaSet ? replicasOf(rollout.newReplicaSet) : 0
  if (current >= wanted) return wanted
  const room = wanted + maxSurge(rollout.deployment) - totalReplicas(allReplicaSets(rollout))
  return current + Math.min(Math.max(room, 0), wanted - current)
}

/**
 * The new sizes of the old ReplicaSets that may shrink now, by name. The others are left out. Shrink them as much as
 * possible, as long as the Deployment can still count on `replicas - maxUnavailable` pods.
 *
 * - It counts on each pod that an old ReplicaSet asks for: that template has worked, so a broken pod may recover.
 * - It counts on a new pod only when that is available (`status.availableReplicas`, which is missing if it is 0).
 * - No available pod is stopped if a broken one could go in its place. A ReplicaSet that shrinks deletes its own broken
 *   pods first. Where you still have a choice, the oldest ReplicaSet shrinks first.
 * - The status of a ReplicaSet lags behind its spec: it may count more available pods than the spec asks for. Do not
 *   count on those. While an old ReplicaSet has such a status, you may also wait, as Kubernetes does.
 *
 * Example: 4 replicas, none may be unavailable, and 1 new pod is available. `old-1` has 2 available pods. `old-2` has 2
 * pods, of which 1 is broken. The answer is `{ 'old-2': 1 }`.
 *
 * @lab 4.5 Shrink the old ReplicaSets
 */
export function oldReplicaSetSizes(rollout: Rollout): Record<string, number> {
  const { deployment, newReplicaSet, oldReplicaSets } = rollout
  const all = allReplicaSets(rollout)
  const mustStay = replicasOf(deployment) - maxUnavailable(deployment)
  const newAvailable = newReplicaSet?.status?.availableReplicas ?? 0
  const newMissing = newReplicaSet ? Math.max(0, replicasOf(newReplicaSet) - newAvailable) : 0
  // Sizes come from the specs. A status may still count the pods that the last step has given up.
  let budget = totalReplicas(all) - mustStay - newMissing
  const sizes = new Map(oldReplicaSets.map((old) => [old, replicasOf(old)]))

  const shrink = (limit: (old: Stored<ReplicaSet>) => number) => {
    for (const [old, size] of sizes) {
      const fewer = Math.max(0, Math.min(limit(old), size, budget))
      sizes.set(old, size - fewer)
      budget -= fewer
    }
  }
  // Spend the budget on broken pods first, and only then on available ones.
  shrink((old) => replicasOf(old) - (old.status?.availableReplicas ?? 0))
  shrink(() => Number.POSITIVE_INFINITY)

  const changed = [...sizes].filter(([old, size]) => size !== replicasOf(old))
  return Object.fromEntries(changed.map(([old, size]) => [old.metadata.name, size]))
}
