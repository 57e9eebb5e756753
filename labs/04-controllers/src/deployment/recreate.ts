/**
 * The strategy Recreate: first all old pods stop, then the new ones start. It is for programs of which two versions
 * must not run at the same time. In between, nothing runs.
 *
 * Guarantee: no pod with the new template is created while a pod with an old template may still run.
 *
 * Source: kubernetes `pkg/controller/deployment/recreate.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Rollout, RolloutStep } from './rollout.ts'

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
  throw new NotImplemented(
    '4.4',
    'recreateStep',
    'Replace all pods at once',
    'labs/04-controllers/src/deployment/recreate.ts',
  )
}
