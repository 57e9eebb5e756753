/**
 * Default topology spread constraints. A pod without constraints of its own prefers hosts and zones with few other pods
 * of its workload. These are the pods that its controller and all of its Services select.
 *
 * The defaults are only scores, so they never keep a pod from running. They are not written into the stored pod.
 *
 * Source: kube-scheduler `plugins/podtopologyspread/plugin.go` (systemDefaultConstraints), `plugins/helper/spread.go`.
 */
import type { LabelSelector } from 'kubernetes-types/meta/v1.js'
import {
  type ApiObject,
  controllerOf,
  type Node,
  type Pod,
  type ReplicaSet,
  type ReplicationController,
  type Service,
} from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { isEmptySelector, matchesLabels } from '#kit/api/selectors.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { ListWatchOptions } from '#kit/contracts/list-watch.ts'

/** Returns the objects of one of the resources that group pods: Services and the three kinds of controllers. */
export type Workloads = (resource: Resource) => readonly ApiObject[]

const CONTROLLERS: readonly Resource[] = [
  resources.replicaSets,
  resources.statefulSets,
  resources.replicationControllers,
]
const WORKLOADS: readonly Resource[] = [resources.services, ...CONTROLLERS]

const DEFAULT_CONSTRAINTS = [
  { topologyKey: 'kubernetes.io/hostname', maxSkew: 3, whenUnsatisfiable: 'ScheduleAnyway' },
  { topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5, whenUnsatisfiable: 'ScheduleAnyway' },
] as const

/**
 * The pod as the scores see it. A default applies only if all nodes have its label, because the score gives 0 to a node
 * that lacks one. So a cluster without zones still spreads pods over its hosts.
 */
export function withDefaultSpread(pod: Pod, nodes: readonly Node[], workloads: Workloads): Pod {
  if (!pod.spec || pod.spec.topologySpreadConstraints?.length) return pod
  const labelSelector = workloadSelector(pod, workloads)
  if (isEmptySelector(labelSelector)) return pod
  const usable = DEFAULT_CONSTRAINTS.filter(({ topologyKey }) =>
    nodes.every(({ metadata }) => metadata?.labels?.[topologyKey] !== undefined),
  )
  const topologySpreadConstraints = usable.map((constraint) => ({ ...constraint, labelSelector }))
  return { ...pod, spec: { ...pod.spec, topologySpreadConstraints } }
}

/**
 * Keeps the workloads of the cluster up to date, for a running scheduler.
 *
 * @param isNeeded whether a profile has default constraints. Otherwise, nothing is watched
 */
export function watchWorkloads(api: Pick<ListWatchOptions<ApiObject>, 'client' | 'clock' | 'log'>, isNeeded: boolean) {
  const watched = isNeeded ? WORKLOADS : []
  const watches = new Map(watched.map((resource) => [resource, startListWatch({ ...api, resource })]))
  const list: Workloads = (resource) => watches.get(resource)?.list() ?? []
  return {
    list,
    synced: Promise.all([...watches.values()].map(({ synced }) => synced)),
    stop(): void {
      for (const watch of watches.values()) watch.stop()
    },
  }
}

/** Reads the workloads of a namespace once, to explain a decision. */
export async function readWorkloads(client: ApiClient, namespace: string): Promise<Workloads> {
  const lists = await Promise.all(WORKLOADS.map((resource) => client.list(resource, { namespace })))
  return (resource) => lists[WORKLOADS.indexOf(resource)]?.items ?? []
}

function workloadSelector(pod: Pod, workloads: Workloads): LabelSelector {
  const { namespace, labels } = pod.metadata ?? {}
  const ofServices = (workloads(resources.services) as readonly Service[])
    .filter(({ metadata }) => metadata?.namespace === namespace)
    .map(({ spec }) => spec?.selector ?? {})
    .filter((selector) => matchesLabels(selector, labels))
  const { matchLabels, matchExpressions = [] } = controllerSelector(pod, workloads) ?? {}
  return { matchLabels: Object.assign({}, ...ofServices, matchLabels), matchExpressions }
}

function controllerSelector(pod: Pod, workloads: Workloads): LabelSelector | undefined {
  const owner = controllerOf(pod)
  const resource = CONTROLLERS.find(({ kind }) => kind === owner?.kind)
  if (!owner || !resource) return undefined
  const controller = workloads(resource).find(
    ({ metadata }) => metadata?.name === owner.name && metadata.namespace === pod.metadata?.namespace,
  )
  if (resource === resources.replicationControllers) {
    return { matchLabels: (controller as ReplicationController | undefined)?.spec?.selector ?? {} }
  }
  return (controller as ReplicaSet | undefined)?.spec?.selector
}
