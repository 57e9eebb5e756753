/** Deletes pods that nobody will delete. Given. Source: kubernetes `pkg/controller/podgc/gc_controller.go`. */

import { type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { isFinished } from '../pods.ts'
import { deletion, markDisrupted } from '../writes.ts'

const QUARANTINE_MS = 40_000
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service'

/**
 * Deletes the pods of nodes that no longer exist. No kubelet can stop them, so they are marked as failed and deleted by
 * force. The node must be missing for 40 s, because nodes are sometimes deleted and registered again immediately.
 *
 * The same happens to the terminating pods of a node that is not ready and has the taint `out-of-service`. With that
 * taint, an administrator says that the machine is off (KEP-2268).
 */
export function startPodGarbageCollector(context: ControllerContext): Controller {
  const { client, clock } = context
  const [nodes, pods] = context.informers.all('nodes', 'pods')
  const missingSinceMs = new Map<string, number>()

  const controller = createController(context, 'pod-garbage-collector', [nodes, pods], async (name) => {
    const orphans = pods.byIndex('byNode', name)
    const node = nodes.get(name)
    if (node || orphans.length === 0) {
      missingSinceMs.delete(name)
      if (!isOutOfService(node)) return undefined
      return orphans
        .filter(({ metadata }) => metadata.deletionTimestamp)
        .flatMap((pod) => [...markFailed(pod), deleteNow(pod)])
    }
    const nowMs = clock.now()
    const sinceMs = missingSinceMs.get(name) ?? nowMs
    missingSinceMs.set(name, sinceMs)
    const waitMs = sinceMs + QUARANTINE_MS - nowMs
    if (waitMs > 0) return { actions: [], requeueAfterMs: waitMs }
    // The cache may have missed the node; the server knows.
    return (await unlessMissing(client.get(resources.nodes, { name })))
      ? undefined
      : orphans.flatMap((pod) => remove(pod, nowMs))
  })
  nodes.subscribe(({ type, object }) => {
    if (type !== 'updated' || isOutOfService(object)) controller.loop.enqueue(object.metadata.name)
  })
  pods.subscribe(({ type, object: { spec } }) => {
    if (type === 'deleted' || !spec?.nodeName) return
    const node = nodes.get(spec.nodeName)
    if (!node || isOutOfService(node)) controller.loop.enqueue(spec.nodeName)
  })
  return controller
}

function isOutOfService(node: Node | undefined): boolean {
  if (!node?.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE)) return false
  return !node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
}

function markFailed(pod: Stored<Pod>): Action[] {
  if (isFinished(pod)) return []
  const { namespace, name, uid } = pod.metadata
  const [type, patch] = ['application/merge-patch+json', { metadata: { uid }, status: { phase: 'Failed' } }] as const
  return [{ do: 'patch', resource: 'pods', subresource: 'status', namespace, name, type, patch }]
}

function remove(pod: Stored<Pod>, nowMs: number): Action[] {
  const why = { reason: 'DeletionByPodGC', message: 'PodGC: node no longer exists' }
  const mark = isFinished(pod) ? [] : [markDisrupted(pod, why, nowMs, { phase: 'Failed' })]
  return [...mark, deleteNow(pod)]
}

const deleteNow = (pod: Stored<Pod>) =>
  deletion('pods', pod, { gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid } })

/** Between two counts of terminated pods. */
const PERIOD_MS = 20_000
/** All pods are handled together, so one key is enough. */
const KEY = 'terminated'

/**
 * Pods that have ended stay, so that people can read their logs. If there are too many, the oldest are deleted.
 *
 * @param threshold how many stay; 0 for all. Upstream: `--terminated-pod-gc-threshold`
 */
export function startTerminatedPodCollector(context: ControllerContext, threshold = 12_500): Controller {
  const pods = context.informers.of('pods')
  const controller = createController(context, 'pod-garbage-collector', [pods], async () => {
    const ended = pods.list().filter((pod) => isFinished(pod) && !pod.metadata.deletionTimestamp)
    const oldestFirst = ended.sort((one, other) =>
      one.metadata.creationTimestamp.localeCompare(other.metadata.creationTimestamp),
    )
    const surplus = oldestFirst.slice(0, threshold > 0 ? Math.max(0, ended.length - threshold) : 0)
    return surplus.map(deleteNow)
  })
  pods.subscribe(({ type, object }) => {
    if (type !== 'deleted' && isFinished(object)) controller.loop.enqueueAfter(KEY, PERIOD_MS)
  })
  return controller
}

/**
 * A pod that is deleted before it has a node has no kubelet that could end it. If a finalizer keeps it, it is marked as
 * failed: a Job may wait for that.
 */
export function startUnscheduledPodCollector(context: ControllerContext): Controller {
  const pods = context.informers.of('pods')
  const isAbandoned = (pod: Stored<Pod>) => pod.metadata.deletionTimestamp && !pod.spec?.nodeName && !isFinished(pod)
  const controller = createController(context, 'pod-garbage-collector', [pods], async (key) => {
    const pod = pods.get(key)
    if (!pod || !isAbandoned(pod)) return undefined
    return markFailed(pod)
  })
  pods.subscribe(({ type, object }) => {
    if (type !== 'deleted' && isAbandoned(object)) controller.loop.enqueueAfter(objectKey(object), PERIOD_MS)
  })
  return controller
}
