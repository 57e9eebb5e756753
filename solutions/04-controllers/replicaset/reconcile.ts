/**
 * Keeps as many pods running as a ReplicaSet or ReplicationController asks for. The two differ only in their selectors,
 * so one function serves both.
 *
 * Guarantees: no pod is created or deleted by mistake, although the controller's cache lags. If nothing has
 * to change, the decision is empty.
 *
 * Source: kubernetes `pkg/controller/replicaset/replica_set.go` (syncReplicaSet, manageReplicas).
 */

import { isActive } from '#controllers/given/pods.ts'
import type { Replicator, ReplicatorResource } from '#controllers/given/replicaset/replicator.ts'
import { nextAvailableMs, statusUpdate } from '#controllers/given/replicaset/status.ts'
import type { LabelSelector, Pod, PodTemplateSpec, Stored } from '#kit/api/objects.ts'
import type { Action, CreateAction, Decision, DeleteAction } from '#kit/contracts/controllers.ts'
import { claim, claimPatches, controllerReference } from '../claims.ts'
import { podsToDelete } from './ranking.ts'
import { slowStartBatches } from './slow-start.ts'

/** Upstream: BurstReplicas. With more, the other owners would have to wait too long. */
const MAX_AT_ONCE = 500

export interface ReplicaSetWorld {
  readonly owner: Stored<Replicator>
  /** The resource of the owner, for its status. The pods have the resource 'pods'. */
  readonly resource: ReplicatorResource
  /** All pods in the namespace of the owner, whoever controls them. */
  readonly pods: readonly Stored<Pod>[]
  /** Active pods of all ReplicaSets of the same Deployment, if there is one. For `podsToDelete`. */
  readonly neighbours?: readonly Stored<Pod>[]
  /** False if the cache does not yet show the owner's last creations and deletions. */
  readonly expectationsMet: boolean
  readonly nowMs: number
}

/**
 * What to write so that the owner has `spec.replicas` pods (1 if that is missing), and so that its status describes
 * them correctly. A pod that has ended, or is being deleted, does not count as a replica.
 *
 * - The namespace has other pods, too. An orphan that the owner can adopt is as good as a new pod.
 * - `pods` may lack the owner's last writes. In that case, leave out only the actions that would do harm if they were
 *   done twice.
 * - An owner that is being deleted neither creates nor deletes pods. Any other owner creates or deletes at most
 *   `MAX_AT_ONCE` pods.
 * - A pod becomes *available* by being ready for some time, and no event tells you. Ask to be called again.
 *
 * Changes of ownership come first in the actions, and the status comes last.
 *
 * Given to use: `isActive` (#controllers/given/pods.ts); `claimPatches` (../claims.ts), beside your `claim`;
 * `podsToDelete` (./ranking.ts); `podSelector`, `createPods` and `deletePods` below; `statusUpdate` and
 * `nextAvailableMs` (#controllers/given/replicaset/status.ts).
 *
 * @lab 4.3 Compare wanted and actual pods
 */
export function reconcileReplicaSet(world: ReplicaSetWorld): Decision {
  const { owner, resource, pods, expectationsMet, nowMs } = world
  const claims = claim(owner, podSelector(owner), pods.filter(isActive))
  const actions: Action[] = claimPatches('pods', owner, claims)

  const missing = (owner.spec?.replicas ?? 1) - claims.claimed.length
  // Patches and the status are safe to repeat. Scaling twice from a stale cache may create or delete too many pods.
  if (expectationsMet && owner.metadata.deletionTimestamp === undefined) {
    if (missing > 0) actions.push(...createPods(owner, Math.min(missing, MAX_AT_ONCE)))
    if (missing < 0) {
      const surplus = podsToDelete(claims.claimed, Math.min(-missing, MAX_AT_ONCE), world.neighbours)
      actions.push(...deletePods(owner, surplus))
    }
  }

  const status = statusUpdate(owner, resource, claims.claimed, nowMs)
  if (status) actions.push(status)
  const requeueAfterMs = nextAvailableMs(owner, claims.claimed, nowMs)
  return requeueAfterMs === undefined ? { actions } : { actions, requeueAfterMs }
}

/**
 * The selector of the owner as a LabelSelector. A ReplicationController has a map of labels instead; an empty map
 * selects nothing. Given.
 */
export function podSelector(owner: Replicator): LabelSelector | undefined {
  const selector = owner.spec?.selector
  if (owner.kind !== 'ReplicationController') return selector as LabelSelector | undefined
  const labels = (selector ?? owner.spec?.template?.metadata?.labels ?? {}) as Record<string, string>
  return Object.keys(labels).length === 0 ? undefined : { matchLabels: labels }
}

/** Creates `count` pods from the template, in slow-start batches. Given. */
export function createPods(owner: Stored<Replicator>, count: number): Action[] {
  const creation: CreateAction = {
    do: 'create',
    resource: 'pods',
    object: podFrom(owner, owner.spec?.template),
    onSuccess: { about: owner, type: 'Normal', reason: 'SuccessfulCreate', message: 'Created pod: {name}' },
    onFailure: { about: owner, type: 'Warning', reason: 'FailedCreate', message: 'Error creating: {error}' },
  }
  return slowStartBatches(count).map((size) => ({ do: 'together', writes: Array(size).fill(creation) }))
}

/** Deletes these pods, all at the same time. Given. */
export function deletePods(owner: Stored<Replicator>, pods: readonly Stored<Pod>[]): Action[] {
  const writes = pods.map((pod): DeleteAction => {
    const { namespace, name } = pod.metadata
    return {
      do: 'delete',
      resource: 'pods',
      namespace,
      name,
      onSuccess: { about: owner, type: 'Normal', reason: 'SuccessfulDelete', message: `Deleted pod: ${name}` },
      onFailure: { about: owner, type: 'Warning', reason: 'FailedDelete', message: 'Error deleting: {error}' },
    }
  })
  return [{ do: 'together', writes }]
}

function podFrom(owner: Stored<Replicator>, template: PodTemplateSpec | undefined): Pod {
  const { labels, annotations, finalizers } = template?.metadata ?? {}
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${owner.metadata.name}-`,
      namespace: owner.metadata.namespace,
      labels,
      annotations,
      finalizers,
      ownerReferences: [controllerReference(owner)],
    },
    spec: template?.spec,
  }
}
