/**
 * Adds to the counts that the small Deployment controller reports what `kubectl rollout status` and `kubectl wait` read:
 * `observedGeneration`, and the conditions Available and Progressing. They follow from the reported counts.
 *
 * Source: kubernetes `pkg/controller/deployment/progress.go`, `sync.go` (calculateStatus).
 */
import type { Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet, Stored } from '#kit/api/objects.ts'

/** A condition with another reason is the controller's own, and stays. */
const OUR_REASONS =
  /^(MinimumReplicas(Available|Unavailable)|NewReplicaSetAvailable|ReplicaSetUpdated|ProgressDeadlineExceeded)$/

/** @param current the ReplicaSet of the present template, if there is one */
export function completeRollout(
  deployment: Stored<Deployment>,
  report: DeploymentStatus,
  current: Stored<ReplicaSet> | undefined,
  nowMs: number,
): DeploymentStatus {
  const { metadata, spec, status: stored } = deployment
  // Just after a new template, the report still counts the old pods as updated. That must not look like a success.
  const isObserved = current && (report.updatedReplicas ?? 0) <= (current.status?.replicas ?? 0)
  const now = new Date(nowMs).toISOString().replace(/\.\d+/, '')
  const own = report.conditions?.filter(({ reason = '' }) => !OUR_REASONS.test(reason)) ?? []
  const ours = [
    availability(deployment, report, now),
    isObserved ? progress(deployment, report, current, now) : conditionOf(deployment, 'Progressing'),
  ]
  const added = ours.filter((condition) => condition && !own.some(({ type }) => type === condition.type))
  return {
    ...report,
    observedGeneration: isObserved ? metadata.generation : (report.observedGeneration ?? stored?.observedGeneration),
    unavailableReplicas: Math.max(spec?.replicas ?? 1, report.replicas ?? 0, available(report)) - available(report),
    conditions: [...own, ...(added as DeploymentCondition[])],
  }
}

function availability(deployment: Deployment, report: DeploymentStatus, now: string): DeploymentCondition {
  const { replicas = 1, strategy } = deployment.spec ?? {}
  const limit = strategy?.rollingUpdate?.maxUnavailable ?? 0
  const mayLack = typeof limit === 'number' ? limit : Math.floor((replicas * Number.parseInt(limit, 10)) / 100)
  const isAvailable = available(report) >= replicas - mayLack
  return updated(deployment, now, {
    type: 'Available',
    status: isAvailable ? 'True' : 'False',
    reason: isAvailable ? 'MinimumReplicasAvailable' : 'MinimumReplicasUnavailable',
    message: `Deployment ${isAvailable ? 'has' : 'does not have'} minimum availability.`,
  })
}

function progress(deployment: Deployment, report: DeploymentStatus, set: ReplicaSet, now: string): DeploymentCondition {
  const { replicas: wanted = 1, progressDeadlineSeconds = 600 } = deployment.spec ?? {}
  const { replicas = 0, updatedReplicas = 0 } = report
  const subject = `ReplicaSet "${set.metadata?.name}"`
  const state = (status: string, reason: string, words: string) =>
    updated(deployment, now, { type: 'Progressing', status, reason, message: `${subject} ${words}` })
  const before = conditionOf(deployment, 'Progressing')
  const isSameRollout = before?.message?.startsWith(subject)

  // A pod that fails after the end of a rollout does not begin another one.
  const isComplete = updatedReplicas === wanted && replicas === wanted && available(report) === wanted
  if (isComplete || (isSameRollout && before?.reason === 'NewReplicaSetAvailable')) {
    return state('True', 'NewReplicaSetAvailable', 'has successfully progressed.')
  }
  const last = deployment.status ?? {}
  const hasAdvanced = updatedReplicas > (last.updatedReplicas ?? 0) || available(report) > available(last)
  if (!before || !isSameRollout || hasAdvanced) {
    return { ...state('True', 'ReplicaSetUpdated', 'is progressing.'), lastUpdateTime: now }
  }
  const isOverdue = Date.parse(now) > Date.parse(before.lastUpdateTime ?? now) + progressDeadlineSeconds * 1000
  return isOverdue ? state('False', 'ProgressDeadlineExceeded', 'has timed out progressing.') : before
}

/** The condition with its times. They change only when the condition does. */
function updated(deployment: Deployment, now: string, condition: DeploymentCondition): DeploymentCondition {
  const before = conditionOf(deployment, condition.type)
  if (before?.status !== condition.status) return { ...condition, lastUpdateTime: now, lastTransitionTime: now }
  return before.message === condition.message ? before : { ...before, ...condition, lastUpdateTime: now }
}

function conditionOf({ status }: Deployment, type: string): DeploymentCondition | undefined {
  return status?.conditions?.find((condition) => condition.type === type)
}

function available({ availableReplicas = 0 }: DeploymentStatus): number {
  return availableReplicas
}
