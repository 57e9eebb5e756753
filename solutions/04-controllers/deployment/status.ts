/**
 * The status of a Deployment, which `kubectl rollout status` and `kubectl get deployments` show.
 *
 * Source: kubernetes `pkg/controller/deployment/sync.go` (calculateStatus), `progress.go` (syncRolloutStatus).
 */
import { toTime } from '#controllers/given/times.ts'
import type { Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { maxUnavailable } from './fenceposts.ts'
import { allReplicaSets, type Rollout, replicasOf, totalAvailable, totalReplicas } from './rollout.ts'

/** The content of a condition, without its times. */
export interface Verdict {
  readonly status: 'True' | 'False' | 'Unknown'
  readonly reason: string
  readonly message: string
}

/** The numbers in the status, added up from the statuses of the ReplicaSets. As upstream, a 0 is left out. Given. */
export function countReplicas(rollout: Rollout): DeploymentStatus {
  const all = allReplicaSets(rollout)
  const sum = (field: 'replicas' | 'readyReplicas', of: readonly (Stored<ReplicaSet> | undefined)[]) =>
    of.reduce((total, replicaSet) => total + (replicaSet?.status?.[field] ?? 0), 0)
  const counts: DeploymentStatus = {
    replicas: sum('replicas', all),
    updatedReplicas: sum('replicas', [rollout.newReplicaSet]),
    readyReplicas: sum('readyReplicas', all),
    availableReplicas: totalAvailable(all),
    unavailableReplicas: Math.max(0, totalReplicas(all) - totalAvailable(all)),
  }
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0))
}

/** The condition Available: whether enough pods are available. Given. */
export function availability(deployment: Deployment, counts: DeploymentStatus): Verdict {
  const enough = (counts.availableReplicas ?? 0) >= replicasOf(deployment) - maxUnavailable(deployment)
  return enough
    ? { status: 'True', reason: 'MinimumReplicasAvailable', message: 'Deployment has minimum availability.' }
    : {
        status: 'False',
        reason: 'MinimumReplicasUnavailable',
        message: 'Deployment does not have minimum availability.',
      }
}

/**
 * The new content of the condition Progressing, or undefined if it stays as it is. The first rule that applies decides:
 *
 * 1. The condition already has the reason `NewReplicaSetAvailable`, and all pods have the new template (`replicas`
 *    equals `updatedReplicas`): undefined. If a pod dies after a rollout, that is not a new rollout.
 * 2. The rollout is complete (as many replicas as wanted, all updated, all available): True, `NewReplicaSetAvailable`,
 *    `ReplicaSet "x" has successfully progressed.`
 * 3. Something got better since the last status (more updated, ready or available pods, or fewer old ones): True,
 *    `ReplicaSetUpdated`, `ReplicaSet "x" is progressing.`
 * 4. For `progressDeadlineSeconds` (default 600) since the `lastUpdateTime` of the condition, nothing got better:
 *    False, `ProgressDeadlineExceeded`, `ReplicaSet "x" has timed out progressing.` This does not apply if the reason
 *    is `NewReplicaSetAvailable`: that rollout is over, and the new one has just begun.
 * 5. Otherwise: undefined.
 *
 * "x" is the name of the new ReplicaSet. If there is none, the text begins with `Deployment "its name"`.
 *
 * @param counts from `countReplicas`; the last status is in `rollout.deployment`. Both leave out a 0
 *
 * @written 4.5 Report the progress of a rollout
 */
export function progress(rollout: Rollout, counts: DeploymentStatus, nowMs: number): Verdict | undefined {
  const { deployment, newReplicaSet } = rollout
  const { replicas = 0, updatedReplicas = 0, readyReplicas = 0, availableReplicas = 0 } = counts
  const last = deployment.status ?? {}
  const current = last.conditions?.find(({ type }) => type === 'Progressing')
  const settled = current?.reason === 'NewReplicaSetAvailable'
  if (settled && replicas === updatedReplicas) return undefined

  const subject = newReplicaSet
    ? `ReplicaSet "${newReplicaSet.metadata.name}"`
    : `Deployment "${deployment.metadata.name}"`
  const wanted = replicasOf(deployment)
  if (replicas === wanted && updatedReplicas === wanted && availableReplicas === wanted) {
    const message = `${subject} has successfully progressed.`
    return { status: 'True', reason: 'NewReplicaSetAvailable', message }
  }
  const progressed =
    updatedReplicas > (last.updatedReplicas ?? 0) ||
    readyReplicas > (last.readyReplicas ?? 0) ||
    availableReplicas > (last.availableReplicas ?? 0) ||
    replicas - updatedReplicas < (last.replicas ?? 0) - (last.updatedReplicas ?? 0)
  if (progressed) return { status: 'True', reason: 'ReplicaSetUpdated', message: `${subject} is progressing.` }

  const deadlineMs = (deployment.spec?.progressDeadlineSeconds ?? 600) * 1000
  if (!current || settled || Date.parse(current.lastUpdateTime ?? '') + deadlineMs >= nowMs) return undefined
  return { status: 'False', reason: 'ProgressDeadlineExceeded', message: `${subject} has timed out progressing.` }
}

/**
 * The condition Progressing after the user has paused or resumed the Deployment; undefined if it stays as it is. A
 * rollout that timed out stays so. Given.
 */
export function pausing(deployment: Deployment): Verdict | undefined {
  const reason = deployment.status?.conditions?.find(({ type }) => type === 'Progressing')?.reason
  if (reason === 'ProgressDeadlineExceeded') return undefined
  if (deployment.spec?.paused && reason !== 'DeploymentPaused')
    return { status: 'Unknown', reason: 'DeploymentPaused', message: 'Deployment is paused' }
  if (!deployment.spec?.paused && reason === 'DeploymentPaused')
    return { status: 'Unknown', reason: 'DeploymentResumed', message: 'Deployment is resumed' }
  return undefined
}

/**
 * The conditions with this one added or replaced. If status and reason are the same, nothing changes, except that
 * progress renews `lastUpdateTime`, from which the deadline counts. `lastTransitionTime` changes only with the status.
 * Given.
 */
export function withCondition(
  conditions: readonly DeploymentCondition[],
  type: string,
  verdict: Verdict | undefined,
  nowMs: number,
): DeploymentCondition[] {
  const current = conditions.find((condition) => condition.type === type)
  const same = current?.status === verdict?.status && current?.reason === verdict?.reason
  if (!verdict || (same && verdict.reason !== 'ReplicaSetUpdated')) return [...conditions]
  const now = toTime(nowMs)
  const lastTransitionTime = current?.status === verdict.status ? (current.lastTransitionTime ?? now) : now
  const { status, reason, message } = verdict
  return [
    ...conditions.filter((condition) => condition.type !== type),
    { type, status, lastUpdateTime: now, lastTransitionTime, reason, message },
  ]
}
