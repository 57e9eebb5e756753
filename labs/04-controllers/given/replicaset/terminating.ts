/**
 * `status.terminatingReplicas` counts the pods that are being deleted, but still run. They are no longer replicas, yet
 * they still use resources. ReplicaSets and Deployments have this field, and ReplicationControllers do not. Given.
 *
 * Source: kubernetes `pkg/controller/replicaset/replica_set_utils.go` (calculateStatus), KEP-3973.
 */
import type { Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import type { Action, UpdateAction } from '#kit/contracts/controllers.ts'
import { isFinished } from '../pods.ts'
import { writeStatus } from '../writes.ts'
import type { Replicator } from './replicator.ts'

/**
 * The actions with the count in their status write. If only this count has changed, that write is added.
 *
 * @param pods all pods that the ReplicaSet controls
 */
export function withTerminatingReplicas(
  actions: readonly Action[],
  owner: Stored<Replicator>,
  pods: readonly Stored<Pod>[],
): Action[] {
  const terminatingReplicas = pods.filter((pod) => pod.metadata.deletionTimestamp && !isFinished(pod)).length
  const write = actions.find(isStatusWrite)
  const status = { replicas: 0, ...((write?.object as Replicator | undefined) ?? owner).status, terminatingReplicas }
  return [...actions.filter((action) => action !== write), ...writeStatus('replicaSets', owner, status)]
}

/** The part of a Deployment's status. It is empty if the controller of the ReplicaSets does not count such pods. */
export function sumOfTerminatingReplicas(replicaSets: readonly ReplicaSet[]): { terminatingReplicas?: number } {
  let terminatingReplicas = 0
  for (const { status } of replicaSets) {
    if (status?.observedGeneration && status.terminatingReplicas === undefined) return {}
    terminatingReplicas += status?.terminatingReplicas ?? 0
  }
  return { terminatingReplicas }
}

function isStatusWrite(action: Action): action is UpdateAction {
  return action.do === 'update' && action.subresource === 'status'
}
