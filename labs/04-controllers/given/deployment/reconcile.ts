/**
 * One look at a Deployment: sort its ReplicaSets, choose what to do, say what to write. Given; its parts are written in
 * steps 4.4 and 4.5.
 *
 * Guarantee: each look does one small step. The writes change the world, the change brings the next look.
 * Source: kubernetes `pkg/controller/deployment/deployment_controller.go` (syncDeployment).
 */
import { isDeepStrictEqual } from 'node:util'
import { claim, claimPatches } from '#controllers/claims.ts'
import { obsoleteReplicaSets } from '#controllers/deployment/history.ts'
import { isScaled, scalingStep } from '#controllers/deployment/proportions.ts'
import { recreateStep } from '#controllers/deployment/recreate.ts'
import { MAX_REPLICAS, REVISION } from '#controllers/deployment/revisions.ts'
import { rollingUpdateStep } from '#controllers/deployment/rolling-update.ts'
import {
  allReplicaSets,
  type Rollout,
  type RolloutStep,
  replicasOf,
  rolloutOf,
  totalReplicas,
} from '#controllers/deployment/rollout.ts'
import {
  availability,
  countReplicas,
  pausing,
  progress,
  type Verdict,
  withCondition,
} from '#controllers/deployment/status.ts'
import type { Deployment, DeploymentCondition, DeploymentStatus, Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import type { Action, Decision, UpdateAction } from '#kit/contracts/controllers.ts'
import { isFinished } from '../pods.ts'
import { sumOfTerminatingReplicas } from '../replicaset/terminating.ts'
import { deletion, writeStatus } from '../writes.ts'
import { createReplicaSet, newReplicaSetName, updateReplicaSets } from './replica-set-writes.ts'

export interface DeploymentWorld {
  readonly deployment: Stored<Deployment>
  /** All ReplicaSets of the namespace. */
  readonly replicaSets: readonly Stored<ReplicaSet>[]
  /** Pods of the Deployment's ReplicaSets. */
  readonly pods: readonly Stored<Pod>[]
  readonly nowMs: number
}

const NOTHING: RolloutStep = { scaleTo: {} }

export function reconcileDeployment(world: DeploymentWorld): Decision {
  const { deployment, replicaSets, pods, nowMs } = world
  const claims = claim(deployment, deployment.spec?.selector, replicaSets)
  const rollout = rolloutOf(deployment, claims.claimed)
  const adoption = claimPatches('replicaSets', deployment, claims)
  if (deployment.metadata.deletionTimestamp)
    return { actions: [...adoption, ...updateStatus(rollout, fullStatus(rollout, undefined, nowMs))] }

  const step = nextStep(rollout, pods)
  if (step.createWith !== undefined && isTaken(rollout, replicaSets)) {
    const status = { ...deployment.status, collisionCount: (deployment.status?.collisionCount ?? 0) + 1 }
    return { actions: [...adoption, ...writeStatus('deployments', deployment, status)] }
  }
  const creation = step.createWith === undefined ? [] : [createReplicaSet(rollout, step.createWith)]
  const verdict = verdictOnProgress(rollout, creation.length > 0, nowMs)
  const created = creation[0]?.object.metadata?.annotations?.[REVISION]
  const isNews = created !== undefined || pausing(deployment) !== undefined
  const status = isNews ? withProgress(deployment, verdict, nowMs) : fullStatus(rollout, verdict, nowMs)
  const actions: Action[] = [
    ...adoption,
    ...creation,
    ...updateReplicaSets(rollout, step),
    ...updateStatus(rollout, status, created),
    ...(isComplete(rollout) || deployment.spec?.paused
      ? obsoleteReplicaSets(rollout).map((old) => deletion('replicaSets', old))
      : []),
  ]
  const requeueAfterMs = msUntilDeadline(deployment, nowMs)
  return requeueAfterMs === undefined ? { actions } : { actions, requeueAfterMs }
}

/** A user who scales, or has paused the rollout, comes before the rollout. */
function nextStep(rollout: Rollout, pods: readonly Stored<Pod>[]): RolloutStep {
  const { spec } = rollout.deployment
  if (isScaled(rollout)) return scalingStep(withFormerTotals(rollout))
  if (spec?.paused) return isScaledFromZero(rollout, pods) ? scalingStep(rollout) : NOTHING
  if (spec?.strategy?.type === 'Recreate') return recreateStep(withOldOnesObserved(rollout), pods)
  return isShrinking(rollout.newReplicaSet) ? NOTHING : rollingUpdateStep(rollout)
}

/**
 * After the user has scaled down, the status of the new ReplicaSet still counts pods that it is deleting. If it grew
 * again now, those pods would look like available ones that it keeps, and old pods would be stopped in their place. So
 * the rollout waits for the next status. `observedGeneration` cannot tell, because it is written before the pods go.
 */
function isShrinking(replicaSet: Stored<ReplicaSet> | undefined): boolean {
  return replicaSet !== undefined && (replicaSet.status?.replicas ?? 0) > replicasOf(replicaSet)
}

/** `proportionalSizes` needs the annotation `max-replicas`. An adopted ReplicaSet does not have it, so it is added here. */
function withFormerTotals({ deployment, newReplicaSet, oldReplicaSets }: Rollout): Rollout {
  const annotated = (replicaSet: Stored<ReplicaSet>): Stored<ReplicaSet> => {
    const { metadata } = replicaSet
    if (Number(metadata.annotations?.[MAX_REPLICAS]) > 0) return replicaSet
    const total = deployment.status?.replicas || replicasOf(replicaSet)
    const annotations = { ...metadata.annotations, [MAX_REPLICAS]: String(total) }
    return { ...replicaSet, metadata: { ...metadata, annotations } }
  }
  return {
    deployment,
    newReplicaSet: newReplicaSet && annotated(newReplicaSet),
    oldReplicaSets: oldReplicaSets.map(annotated),
  }
}

/**
 * A small ReplicaSet controller may write `observedGeneration` only when a count changes, so `recreateStep` could wait for
 * it forever. Here, the old ReplicaSets count as observed. As upstream, Recreate relies on the counts and the pods.
 */
function withOldOnesObserved(rollout: Rollout): Rollout {
  const oldReplicaSets = rollout.oldReplicaSets.map((old) => ({
    ...old,
    status: { replicas: 0, ...old.status, observedGeneration: old.metadata.generation },
  }))
  return { ...rollout, oldReplicaSets }
}

/**
 * Whether a Deployment without replicas was scaled up. `isScaled` cannot tell, because it looks only at ReplicaSets that
 * have replicas. With Recreate, the former pods must have ended first.
 */
function isScaledFromZero(rollout: Rollout, pods: readonly Stored<Pod>[]): boolean {
  const { deployment } = rollout
  if (replicasOf(deployment) === 0 || totalReplicas(allReplicaSets(rollout)) > 0) return false
  return deployment.spec?.strategy?.type !== 'Recreate' || pods.every(isFinished)
}

/**
 * The name of the ReplicaSet to create belongs to another one: two templates with the same hash, or another owner's.
 */
function isTaken({ deployment }: Rollout, replicaSets: readonly Stored<ReplicaSet>[]): boolean {
  const name = newReplicaSetName(deployment)
  return replicaSets.some(({ metadata }) => metadata.name === name)
}

function verdictOnProgress(rollout: Rollout, creates: boolean, nowMs: number): Verdict | undefined {
  const { deployment, newReplicaSet } = rollout
  const paused = pausing(deployment)
  if (paused || deployment.spec?.paused) return paused
  if (creates) {
    const message = `Created new replica set "${newReplicaSetName(deployment)}"`
    return { status: 'True', reason: 'NewReplicaSetCreated', message }
  }
  const verdict = progress(rollout, countReplicas(rollout), nowMs)
  const known = deployment.status?.conditions?.some(({ type }) => type === 'Progressing')
  if (verdict || known || !newReplicaSet) return verdict
  const message = `Found new replica set "${newReplicaSet.metadata.name}"`
  return { status: 'True', reason: 'FoundNewReplicaSet', message }
}

/** Changes only the condition. The next reconcile counts the pods. */
function withProgress({ status }: Deployment, verdict: Verdict | undefined, nowMs: number): DeploymentStatus {
  return { ...status, conditions: withCondition(status?.conditions ?? [], 'Progressing', verdict, nowMs) }
}

function fullStatus(rollout: Rollout, verdict: Verdict | undefined, nowMs: number): DeploymentStatus {
  const { deployment } = rollout
  const { collisionCount, conditions = [] } = deployment.status ?? {}
  const counts = countReplicas(rollout)
  const available = withCondition(conditions, 'Available', availability(deployment, counts), nowMs)
  return {
    ...(deployment.metadata.generation !== undefined && { observedGeneration: deployment.metadata.generation }),
    ...counts,
    ...sumOfTerminatingReplicas(allReplicaSets(rollout)),
    conditions: withFailure(withCondition(available, 'Progressing', verdict, nowMs), rollout, nowMs),
    ...(collisionCount !== undefined && { collisionCount }),
  }
}

/**
 * The status write, if something in it is not right already. It also brings the current revision, which is that of the new ReplicaSet:
 * a change of the annotation through the main resource could increase the generation.
 */
function updateStatus(
  { deployment, newReplicaSet }: Rollout,
  status: DeploymentStatus,
  created?: string,
): UpdateAction[] {
  const revision = created ?? newReplicaSet?.metadata.annotations?.[REVISION]
  const isCurrent = revision === undefined || deployment.metadata.annotations?.[REVISION] === revision
  if (isCurrent && isDeepStrictEqual(status, deployment.status)) return []
  const annotations = { ...deployment.metadata.annotations, ...(!isCurrent && { [REVISION]: revision }) }
  const object: Stored<Deployment> = { ...deployment, metadata: { ...deployment.metadata, annotations }, status }
  return [{ do: 'update', resource: 'deployments', subresource: 'status', object }]
}

/** The Deployment shows the condition `ReplicaFailure` of its new ReplicaSet, or else of an old one. */
function withFailure(
  conditions: readonly DeploymentCondition[],
  { newReplicaSet, oldReplicaSets }: Rollout,
  nowMs: number,
): DeploymentCondition[] {
  const type = 'ReplicaFailure'
  const failures = [newReplicaSet, ...oldReplicaSets].flatMap(
    (replicaSet) => replicaSet?.status?.conditions?.filter((condition) => condition.type === type) ?? [],
  )
  const [failure] = failures
  if (!failure) return conditions.filter((condition) => condition.type !== type)
  const { status, reason = '', message = '' } = failure
  return withCondition(conditions, type, { status: status as 'True', reason, message }, nowMs)
}

function isComplete(rollout: Rollout): boolean {
  const wanted = replicasOf(rollout.deployment)
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = countReplicas(rollout)
  return replicas === wanted && updatedReplicas === wanted && availableReplicas === wanted
}

/** No event says that the deadline has passed, so the Deployment is reconciled again at that time. */
function msUntilDeadline({ spec, status }: Deployment, nowMs: number): number | undefined {
  const progressing = status?.conditions?.find(({ type }) => type === 'Progressing')
  if (!progressing || spec?.paused) return undefined
  if (progressing.reason === 'NewReplicaSetAvailable' || progressing.reason === 'ProgressDeadlineExceeded')
    return undefined
  const sinceMs = Date.parse(progressing.lastUpdateTime ?? '')
  return Math.max(0, sinceMs + (spec?.progressDeadlineSeconds ?? 600) * 1000 - nowMs) + 1_000
}
