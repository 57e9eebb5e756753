/**
 * The strategy Recreate: first all old pods stop, then the new ones start. It is for programs of which two versions
 * must not run at the same time. In between, nothing runs.
 *
 * Guarantee: no pod with the new template is created while a pod with an old template may still run.
 *
 * Source: kubernetes `pkg/controller/deployment/recreate.go`.
 */

import { isFinished } from '#controllers/given/pods.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { type Rollout, type RolloutStep, replicasOf } from './rollout.ts'

/**
 * Returns everything that can safely be done now to get closer to the goal: the old ReplicaSets want no pods, and the
 * new one has the size of the Deployment. The new one is neither created nor scaled while an old pod runs, or may yet
 * be created. `scaleTo` names only sizes that change.
 *
 * You are called again after each change, and remember nothing. A ReplicaSet needs time to follow its spec. A pod that
 * is being deleted may run for minutes, and one that has ended (`isFinished`) may stay forever.
 *
 * Example: the old ReplicaSet wants 3 pods, and has none at the moment. It is too early for the new one.
 *
 * @param pods the pods of all ReplicaSets of the Deployment, old and new
 *
 * @lab 4.4 Replace all pods at once
 */
export function recreateStep(rollout: Rollout, pods: readonly Stored<Pod>[]): RolloutStep {
  const { deployment, newReplicaSet, oldReplicaSets } = rollout
  const stillWanted = oldReplicaSets.filter((old) => replicasOf(old) > 0)
  if (stillWanted.length > 0)
    return { scaleTo: Object.fromEntries(stillWanted.map(({ metadata }) => [metadata.name, 0])) }

  // A size of 0 is only the desired state. The pods themselves say whether an old version still runs.
  const oldPods = pods.filter((pod) => controllerOf(pod)?.uid !== newReplicaSet?.metadata.uid)
  if (oldPods.some((pod) => !isFinished(pod))) return { scaleTo: {} }

  const wanted = replicasOf(deployment)
  if (!newReplicaSet) return { createWith: wanted, scaleTo: {} }
  return { scaleTo: replicasOf(newReplicaSet) === wanted ? {} : { [newReplicaSet.metadata.name]: wanted } }
}
