/**
 * The status of a ReplicaSet or ReplicationController. Given. Source: kubernetes
 * `pkg/controller/replicaset/replica_set_utils.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Pod, ReplicaSetStatus, Stored } from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import type { UpdateAction } from '#kit/contracts/controllers.ts'
import { isAvailable, isReady, readySinceMs } from '../pods.ts'
import { toTime } from '../times.ts'
import type { Replicator, ReplicatorResource } from './replicator.ts'

const REPLICA_FAILURE = 'ReplicaFailure'

/**
 * The write that corrects the status, or undefined when it is right. Counts that are zero are left out, as upstream
 * does. It comes after the writes to pods, so none of these has failed.
 */
export function statusUpdate(
  owner: Stored<Replicator>,
  resource: ReplicatorResource,
  pods: readonly Stored<Pod>[],
  nowMs: number,
): UpdateAction | undefined {
  const status = countPods(owner, pods, nowMs)
  if (isDeepStrictEqual(status, withoutUndefined({ ...owner.status, replicas: owner.status?.replicas ?? -1 })))
    return undefined
  return { do: 'update', resource, subresource: 'status', object: { ...owner, status } as Stored<Replicator> }
}

function withoutFailure({ status }: Stored<Replicator>): ReplicaSetStatus['conditions'] {
  const others = status?.conditions?.filter(({ type }) => type !== REPLICA_FAILURE)
  return others?.length ? others : undefined
}

function countPods(owner: Stored<Replicator>, pods: readonly Stored<Pod>[], nowMs: number): ReplicaSetStatus {
  const templateLabels = owner.spec?.template?.metadata?.labels ?? {}
  const minReadySeconds = owner.spec?.minReadySeconds ?? 0
  const count = (holds: (pod: Stored<Pod>) => boolean) => pods.filter(holds).length || undefined
  return withoutUndefined({
    replicas: pods.length,
    fullyLabeledReplicas: count((pod) => matchesLabels(templateLabels, pod.metadata.labels)),
    readyReplicas: count(isReady),
    availableReplicas: count((pod) => isAvailable(pod, minReadySeconds, nowMs)),
    // These pods are not among the given ones. `terminating.ts` corrects the count.
    terminatingReplicas: owner.status?.terminatingReplicas,
    observedGeneration: owner.metadata.generation,
    conditions: withoutFailure(owner),
  })
}

/** The status after a pod could not be created or deleted: with the condition `ReplicaFailure`, and with the existing pods. */
export function failureUpdate(
  owner: Stored<Replicator>,
  resource: ReplicatorResource,
  pods: readonly Stored<Pod>[],
  message: string,
  nowMs: number,
): UpdateAction | undefined {
  const reason = pods.length < (owner.spec?.replicas ?? 1) ? 'FailedCreate' : 'FailedDelete'
  const known = owner.status?.conditions?.find(({ type }) => type === REPLICA_FAILURE)
  const failure = { type: REPLICA_FAILURE, status: 'True', lastTransitionTime: toTime(nowMs), reason, message }
  const conditions = [...(withoutFailure(owner) ?? []), known ?? failure]
  const status = { ...countPods(owner, pods, nowMs), conditions }
  if (isDeepStrictEqual(status, owner.status)) return undefined
  return { do: 'update', resource, subresource: 'status', object: { ...owner, status } as Stored<Replicator> }
}

/** Milliseconds until the next ready pod has been so for minReadySeconds; undefined when none waits. */
export function nextAvailableMs(
  owner: { readonly spec?: { readonly minReadySeconds?: number } },
  pods: readonly Pod[],
  nowMs: number,
): number | undefined {
  const minReadyMs = (owner.spec?.minReadySeconds ?? 0) * 1000
  const waitsMs = pods
    .map((pod) => (readySinceMs(pod) ?? Number.NEGATIVE_INFINITY) + minReadyMs - nowMs)
    .filter((waitMs) => waitMs > 0)
  return waitsMs.length === 0 ? undefined : Math.min(...waitsMs)
}

function withoutUndefined<T extends object>(object: T): T {
  return Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as T
}
