/**
 * The small Deployment controller gives up an old pod only when a new one is ready. On full nodes it would wait forever,
 * where Kubernetes goes on. So if a new pod fits on no node, old pods go first, as far as the strategy allows.
 *
 * Source: kubernetes `pkg/controller/deployment/rolling.go` (scaleDownOldReplicaSetsForRollingUpdate).
 */
import { controllerOf, type Deployment, type Pod, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { readyOf } from './deployment-parts.ts'

export async function makeRoom(
  client: ApiClient,
  deployment: Deployment,
  current: Stored<ReplicaSet>,
  old: readonly Stored<ReplicaSet>[],
): Promise<void> {
  const ready = [current, ...old].reduce((sum, set) => sum + readyOf(set), 0)
  const spare = ready - (deployment.spec?.replicas ?? 1) + maxUnavailableOf(deployment)
  const set = old.find((each) => readyOf(each) > 0)
  if (!set || spare <= 0) return
  const { namespace, uid } = current.metadata
  const { items } = await client.list<Pod>(resources.pods, { namespace })
  const waits = ({ status }: Pod) => status?.conditions?.some(({ reason }) => reason === 'Unschedulable')
  if (!items.some((pod) => controllerOf(pod)?.uid === uid && waits(pod))) return
  // The version is a precondition, so a cache that lags cannot give up more pods.
  const replicas = Math.max(0, readyOf(set) - spare)
  await client.update(resources.replicaSets, { ...set, spec: { ...set.spec, replicas } })
}

/** How many ready pods Kubernetes may give up before a new one is ready. A percentage is rounded down. */
export function maxUnavailableOf({ spec }: Deployment): number {
  const { replicas = 1, strategy } = spec ?? {}
  if (strategy?.type === 'Recreate') return replicas
  const { maxSurge = '25%', maxUnavailable: limit = '25%' } = strategy?.rollingUpdate ?? {}
  const count = typeof limit === 'number' ? limit : Math.floor((replicas * Number.parseInt(limit, 10)) / 100)
  // Without an extra pod, one pod must go.
  return maxSurge === 0 || maxSurge === '0%' ? Math.max(1, count) : count
}
