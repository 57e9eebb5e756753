/**
 * Reconciles one node, and one pod on a tainted node. Given; its parts are written in step 4.6.
 *
 * If a node is dead, this happens in order: its conditions become Unknown; its pods become not ready, so that Services
 * send them no traffic; it gets the taint NoSchedule, then NoExecute; and when the tolerations of its pods have ended,
 * the pods are deleted, so that their ReplicaSets replace them on other nodes.
 */

import { evictionTimeMs } from '#controllers/nodes/eviction.ts'
import { conditionsWhenSilent, type Heartbeat, nodeCondition, observeHeartbeat } from '#controllers/nodes/heartbeat.ts'
import { isOurs, wantedTaints } from '#controllers/nodes/taints.ts'
import type { Lease, Node, Pod, Stored, Taint } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Action, Decision } from '#kit/contracts/controllers.ts'
import { isReady } from '../pods.ts'
import { toTime } from '../times.ts'
import { deletion, markDisrupted, note } from '../writes.ts'

export interface NodeWorld {
  readonly node: Stored<Node>
  /** In kube-node-lease, by the node's name. */
  readonly lease: Stored<Lease> | undefined
  /** On this node. */
  readonly pods: readonly Stored<Pod>[]
  /** The result of the last check. */
  readonly heartbeat: Heartbeat | undefined
  /** No node of the cluster is ready. */
  readonly noneReady: boolean
  /** Called before the pods of this node are evicted. False: not now, because other nodes come first. */
  readonly mayEvict?: () => boolean
  readonly nowMs: number
  readonly graceMs: number
}

export function reconcileNode(world: NodeWorld): Decision & { heartbeat: Heartbeat } {
  const { node, nowMs } = world
  const heartbeat = observeHeartbeat(world.heartbeat, node, world.lease, nowMs)
  const conditions = conditionsWhenSilent(node, heartbeat, nowMs, world.graceMs)
  if (conditions) {
    const object: Stored<Node> = { ...node, status: { ...node.status, conditions } }
    const message = `Node ${node.metadata.name} status is now: NodeNotReady`
    const note = { about: node, type: 'Normal', reason: 'NodeNotReady', message } as const
    const wasReady = nodeCondition(node, 'Ready')?.status === 'True'
    const update = { do: 'update', resource: 'nodes', subresource: 'status', object } as const
    return { heartbeat, actions: [wasReady ? { ...update, onSuccess: note } : update] }
  }
  const wanted = wantedTaints(node, world.noneReady, nowMs)
  const taints = startsEviction(node, wanted) && world.mayEvict?.() === false ? withoutEviction(node, wanted) : wanted
  return {
    heartbeat,
    actions: [
      ...(nodeCondition(node, 'Ready')?.status === 'Unknown' ? markNotReady(world.pods, nowMs) : []),
      ...(taints ? [taintPatch(node, taints)] : []),
    ],
  }
}

const evicts = (taint: Taint) => taint.effect === 'NoExecute' && isOurs(taint)

/** A node that becomes unreachable when it was not ready is evicted already: only the key of its taint changes. */
function startsEviction({ spec }: Node, wanted: readonly Taint[] = []): boolean {
  return wanted.some(evicts) && !spec?.taints?.some(evicts)
}

/** The other wanted taints. Undefined if nothing is left to change. */
function withoutEviction({ spec }: Node, wanted: readonly Taint[] | undefined): readonly Taint[] | undefined {
  const current = spec?.taints ?? []
  const allowed = wanted?.filter((taint) => !evicts(taint))
  // We compare by content, because `wantedTaints` may return copies of the taints that stay.
  return isSameJson(allowed, current) ? undefined : allowed
}

/** Pods of a node of which nothing is known: their kubelet cannot say so itself. */
function markNotReady(pods: readonly Stored<Pod>[], nowMs: number): Action[] {
  const lastTransitionTime = toTime(nowMs)
  return pods.filter(isReady).map((pod) => ({
    do: 'patch',
    resource: 'pods',
    subresource: 'status',
    namespace: pod.metadata.namespace,
    name: pod.metadata.name,
    type: 'application/strategic-merge-patch+json',
    patch: {
      metadata: { uid: pod.metadata.uid },
      status: { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime }] },
    },
    onSuccess: { about: pod, type: 'Warning', reason: 'NodeNotReady', message: 'Node is not ready' },
  }))
}

/**
 * Replaces the whole list, with the resourceVersion that was read, because others may change the taints at the same
 * time.
 */
function taintPatch(node: Stored<Node>, taints: readonly object[]): Action {
  const { name, resourceVersion } = node.metadata
  return {
    do: 'patch',
    resource: 'nodes',
    name,
    type: 'application/strategic-merge-patch+json',
    patch: { metadata: { resourceVersion }, spec: { taints: taints.length > 0 ? taints : null } },
  }
}

export interface EvictionWorld {
  readonly pod: Stored<Pod>
  readonly node: Stored<Node> | undefined
  /** When the pod's timer ends, if one is running. */
  readonly timerMs?: number | undefined
  readonly nowMs: number
}

/** The result has the `timerMs` for the next call. Without it, the pod has no timer. */
export function reconcileEviction({
  pod,
  node,
  timerMs = Number.POSITIVE_INFINITY,
  nowMs,
}: EvictionWorld): Decision & { timerMs?: number } {
  if (!node || pod.metadata.deletionTimestamp) return { actions: [] }
  const endMs = evictionTimeMs(pod, node.spec?.taints ?? [], nowMs)
  if (endMs === undefined) return { actions: [] }
  const dueMs = Math.min(endMs, timerMs)
  if (dueMs > nowMs) return { actions: [], timerMs: dueMs, requeueAfterMs: dueMs - nowMs }
  const { namespace, name, uid } = pod.metadata
  const why = { reason: 'DeletionByTaintManager', message: 'Taint manager: deleting due to NoExecute taint' }
  const message = `Marking for deletion Pod ${namespace}/${name}`
  return {
    timerMs: dueMs,
    actions: [
      note(pod, 'Normal', 'TaintManagerEviction', message),
      markDisrupted(pod, why, nowMs),
      deletion('pods', pod, { preconditions: { uid } }),
    ],
  }
}
