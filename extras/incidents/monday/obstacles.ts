/** Says what keeps the shop from its customers, as `kubectl describe` and `kubectl logs` would show it. */
import type { CoreEvent, Pod, PodDisruptionBudget, Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { IncidentStage } from '../incident.ts'
import { isReady, podsOf } from '../parts/demands.ts'

/** The shop's Deployment. */
export interface Place {
  readonly namespace: string
  readonly name: string
}

export function shopPods(stage: IncidentStage, { namespace, name }: Place): Stored<Pod>[] {
  return podsOf(stage, `${namespace}/${name}`).filter(({ metadata }) => !metadata.deletionTimestamp)
}

export function targetOf({ namespace, name }: Place): string {
  return `deployment/${name} -n ${namespace}`
}

/** A pod in trouble comes first, because no Service can make up for it. */
export async function describeWayToPods(stage: IncidentStage, place: Place): Promise<string> {
  const pods = shopPods(stage, place)
  const services = stage.cluster.list<Service>(resources.services, place.namespace)
  const sentences = services.map((service) => describeService(service, pods))
  const seen = sentences.join(' ') || `The namespace ${place.namespace} has no Service.`
  const pod = pods.find((each) => !isReady(each) || each.status?.containerStatuses?.some((one) => one.restartCount))
  if (pod) return `${await describePod(stage, pod)} ${seen}`
  return `${seen} Customers need a LoadBalancer that leads port 80 to port 8080 of the shop's pods, and no rule that keeps them out.`
}

export async function describeObstacle(stage: IncidentStage, place: Place): Promise<string> {
  const pods = shopPods(stage, place)
  const pod = pods.find((each) => !isReady(each))
  if (pod) return describePod(stage, pod)
  const warning = lastWarning(stage, place.namespace, ({ kind }) => kind === 'ReplicaSet')
  return `It has ${pods.length} pods. ${warning ?? `See kubectl describe ${targetOf(place)}`}`
}

/** Undefined if each budget allows an eviction. */
export function describeBudget({ cluster }: IncidentStage, { namespace }: Place): string | undefined {
  const budgets = cluster.list<PodDisruptionBudget>(resources.podDisruptionBudgets, namespace)
  const budget = budgets.find(({ status }) => status?.expectedPods && status.disruptionsAllowed === 0)
  if (!budget?.status) return undefined
  const { desiredHealthy, expectedPods } = budget.status
  return (
    `The PodDisruptionBudget ${budget.metadata.name} allows no eviction: it demands ${desiredHealthy} ready pods ` +
    `of ${expectedPods}. It must let one pod go.`
  )
}

async function describePod(stage: IncidentStage, pod: Stored<Pod>): Promise<string> {
  const { name, namespace = '' } = pod.metadata
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  if (containerStatuses.some(({ lastState }) => lastState?.terminated?.reason === 'OOMKilled'))
    return `The pod ${name} was OOMKilled: it needs more memory than its limit allows.`
  const container = [...initContainerStatuses, ...containerStatuses].find(({ ready }) => !ready)
  const containerFlag = container ? `-c ${container.name}` : ''
  const { ok, output } = await stage.attempt(`kubectl logs ${name} -n ${namespace} --tail=1 ${containerFlag}`)
  const log = ok && output ? ` Its log ends with "${output.trim()}"` : ''
  const warning = lastWarning(stage, namespace, (object) => object.name === name)?.replace(/\.$/, '')
  const state = isReady(pod) ? 'has been restarted' : 'is not ready'
  const seen = `The pod ${name} ${state}: ${warning ?? 'its events name no cause'}.${log}`
  return `${seen}${adviceFor(pod, seen)}`
}

function adviceFor({ spec }: Pod, seen: string): string {
  if (seen.includes('needs a real shell'))
    return ' This simulation lacks a real shell. The command may be right for a real cluster, but do without it here.'
  const { runAsUser, fsGroup } = { ...spec?.securityContext, ...spec?.containers[0]?.securityContext }
  if (seen.includes('this user may read') && runAsUser && fsGroup === undefined)
    return " The files of a volume belong to root. With the pod's securityContext.fsGroup, other users may read them."
  return ''
}

/** The event `Killing` comes first, because it has the reason for a restart. */
function lastWarning(
  { cluster }: IncidentStage,
  namespace: string,
  isAbout: (object: CoreEvent['involvedObject']) => boolean,
): string | undefined {
  const events = cluster
    .list<CoreEvent>(resources.events, namespace)
    .filter(({ involvedObject }) => isAbout(involvedObject))
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
  const event = events.find(({ reason }) => reason === 'Killing') ?? events.findLast(({ type }) => type === 'Warning')
  return event?.message
}

function describeService({ metadata, spec = {} }: Stored<Service>, [pod]: readonly Pod[]): string {
  const labels = Object.entries(spec.selector ?? {}).map(([key, value]) => `${key}=${value}`)
  const selects = labels.length > 0 ? `selects pods with ${labels.join(',')}` : 'has no selector'
  const containerPorts = pod?.spec?.containers.flatMap(({ ports = [] }) => ports) ?? []
  const ports = (spec.ports ?? []).map(({ port, targetPort }) => {
    if (typeof targetPort !== 'string') return `port ${port} to ${targetPort}`
    const named = containerPorts.find(({ name }) => name === targetPort)
    return `port ${port} to ${targetPort}, which is ${named ? `port ${named.containerPort}` : 'no port'} of the pods`
  })
  return `The Service ${metadata.name} has the type ${spec.type}, ${selects}, and leads ${ports.join(' and ')}.`
}
