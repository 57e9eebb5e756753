/**
 * Revisions: the numbers that `kubectl rollout history` lists, and to which `kubectl rollout undo` can go back. They
 * are in annotations of the ReplicaSets. Each ReplicaSet keeps the template of its revision.
 *
 * Source: kubernetes `pkg/controller/deployment/util/deployment_util.go` (SetNewReplicaSetAnnotations, MaxRevision).
 */
import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { maxSurge } from './fenceposts.ts'
import { replicasOf } from './rollout.ts'

export const REVISION = 'deployment.kubernetes.io/revision'
export const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history'
export const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas'
export const MAX_REPLICAS = 'deployment.kubernetes.io/max-replicas'

/** Annotations of the Deployment that are not copied to its ReplicaSets. */
const NOT_INHERITED = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
])

/** The revision in the annotations; 0 if there is none or it is not a number. Given. */
export function revisionOf(object: { metadata?: { annotations?: Record<string, string> } }): number {
  return Number.parseInt(object.metadata?.annotations?.[REVISION] ?? '', 10) || 0
}

/** The same, also exact for the huge revisions that other programs may write. Given. */
export function exactRevisionOf(object: { metadata?: { annotations?: Record<string, string> } }): bigint {
  const text = object.metadata?.annotations?.[REVISION] ?? ''
  return /^\d+$/.test(text) ? BigInt(text) : 0n
}

/**
 * All annotations that the new ReplicaSet must have:
 *
 * - those that it has;
 * - those of the Deployment, except `NOT_INHERITED`. If both have the same annotation, the value of the Deployment
 *   wins: that is how a changed annotation reaches the ReplicaSet;
 * - its revision (`REVISION`): one more than the highest revision of the old ReplicaSets. If its own revision is that
 *   high already, it keeps it.
 *
 * After an undo, an old ReplicaSet is the new one again and gets a new revision. Then its former revision is added to
 * `REVISION_HISTORY`, a list with commas:
 *
 *   its revision is 1, the highest old one is 2   → revision 3, history "1"
 *   its revision is 3 and its history "1", the highest old one is 4   → revision 5, history "1,3"
 *
 * @written 4.4 Number the revisions
 */
export function revisionAnnotations(
  deployment: Deployment,
  newReplicaSet: Stored<ReplicaSet> | undefined,
  oldReplicaSets: readonly Stored<ReplicaSet>[],
): Record<string, string> {
  const inherited = Object.entries(deployment.metadata?.annotations ?? {}).filter(([key]) => !NOT_INHERITED.has(key))
  const annotations = { ...newReplicaSet?.metadata.annotations, ...Object.fromEntries(inherited) }
  const before = newReplicaSet ? exactRevisionOf(newReplicaSet) : 0n
  const highest = oldReplicaSets.map(exactRevisionOf).reduce((max, one) => (one > max ? one : max), 0n)
  const next = highest + 1n
  if (before >= next) return annotations
  const history = annotations[REVISION_HISTORY]
  if (before > 0) annotations[REVISION_HISTORY] = history ? `${history},${before}` : String(before)
  return { ...annotations, [REVISION]: String(next) }
}

/**
 * What the Deployment asks for at the moment when a ReplicaSet is scaled. If it asks for something else later, the user
 * has scaled it. Given.
 */
export function sizeAnnotations(deployment: Deployment): Record<string, string> {
  const desired = replicasOf(deployment)
  return { [DESIRED_REPLICAS]: String(desired), [MAX_REPLICAS]: String(desired + maxSurge(deployment)) }
}
