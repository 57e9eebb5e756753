/** Computes the replica count for one metric of an autoscaler. Given. Source: kubernetes `pkg/controller/podautoscaler/replica_calculator.go`. */
import { type PodUsage, proposedReplicas } from '#controllers/workloads/autoscaler.ts'
import type { MetricSpec, MetricStatus, Pod, Stored } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { isReady, lastingContainers, podCondition } from '../pods.ts'
import { type ProposeReplicas, utilizationOf } from './tolerance.ts'

/** Upstream: `--horizontal-pod-autoscaler-cpu-initialization-period`. */
const INITIALIZATION_MS = 300_000
/** Upstream: `--horizontal-pod-autoscaler-initial-readiness-delay`. */
const READINESS_DELAY_MS = 30_000
const USUAL_WINDOW_MS = 15_000

export interface Measurement {
  /** As upstream calls it: "cpu resource utilization (percentage of request)". */
  readonly name: string
  /** Undefined: there is a problem. */
  readonly proposed?: number
  readonly problem?: string
  /** The resource for which a pod has no request, if that is the problem. */
  readonly missingRequest?: string
  readonly status?: MetricStatus
}

/** Usage by pod, container and resource: "web-1/main/cpu" → "12m". Or why it cannot be read. */
export type Usage = ReadonlyMap<string, string> | { readonly problem: string }

export interface Load {
  /** Pods of the target that are neither finished nor being deleted. */
  readonly pods: readonly Stored<Pod>[]
  readonly usage: Usage
  /** CPU usage is an average over a window of time. This is its start, by the pod's name. Default: 15 seconds ago. */
  readonly windowStartsMs?: ReadonlyMap<string, number>
  readonly nowMs: number
}

interface PodValues extends PodUsage {
  /** Such a pod has no `usage`, because its start says nothing about the load. */
  readonly isStarting?: true
}

export function measure(metric: MetricSpec, load: Load, current: number, proposer = proposedReplicas): Measurement {
  const { pods, usage } = load
  const { type, resource } = metric
  if (type !== 'Resource' || !resource) {
    return { name: type, problem: `metrics of the type ${type} are not available in this cluster` }
  }
  const { name, target } = resource
  const percent = target.averageUtilization
  const label = percent === undefined ? `${name} resource` : `${name} resource utilization (percentage of request)`
  if ('problem' in usage) {
    const reason = `unable to fetch metrics from resource metrics API: ${usage.problem}`
    return {
      name: label,
      problem: `failed to get ${name} utilization: unable to get metrics for resource ${name}: ${reason}`,
    }
  }
  const place = percent === undefined ? undefined : placeWithoutRequest(pods, name)
  if (place) {
    const problem = `failed to get ${name} utilization: missing request for ${name} ${place}`
    return { name: label, problem, missingRequest: name }
  }
  const values = pods.map((pod) => valuesOf(pod, name, usage, load))
  // An average value can be written as a percentage, if every pod requests one unit.
  const compared = percent === undefined ? values.map((pod) => ({ ...pod, request: 1 })) : values
  const proposed = propose(proposer, compared, percent ?? 100 * amountOf(name, target.averageValue ?? '0'), current)
  if (proposed === undefined) {
    const reason = `unable to get metrics for resource ${name}: no metrics returned from resource metrics API`
    return { name: label, problem: `failed to get ${name} utilization: ${reason}` }
  }
  const status = { type, resource: { name, current: averages(name, values, percent) } }
  return { name: label, proposed, status }
}

/** The proposer calculates with the pods that it gets, which can be more or fewer than the `current` replicas. */
function propose(
  proposer: ProposeReplicas,
  pods: readonly PodValues[],
  targetPercent: number,
  current: number,
): number | undefined {
  const isGrowing = utilizationOf(pods.filter(isMeasured)) > targetPercent
  // Pods that are starting will soon take a share of a high load, but they are no reason to keep idle pods.
  const counted = pods.filter(({ isStarting }) => isGrowing || !isStarting)
  const proposed = proposer(counted.length, counted, targetPercent)
  if (proposed === undefined) return undefined
  if (proposed === counted.length && wantsNoChange(proposer, counted, targetPercent)) return current
  if (counted.every(isMeasured)) return proposed
  return isGrowing ? Math.max(current, proposed) : Math.min(current, proposed)
}

/** Four pods with a ratio of 0.88 give four, but only through rounding. Ten times as many pods show the difference. */
function wantsNoChange(proposer: ProposeReplicas, pods: readonly PodUsage[], targetPercent: number): boolean {
  const many = pods.flatMap((pod) => Array<PodUsage>(10).fill(pod))
  return proposer(many.length, many, targetPercent) === many.length
}

function placeWithoutRequest(pods: readonly Stored<Pod>[], resource: string): string | undefined {
  for (const pod of pods) {
    const requestsNothing = requestOf(pod, resource) === 0
    if (!requestsNothing && pod.spec?.resources?.requests?.[resource]) continue
    const container = lastingContainers(pod).find(
      ({ resources }) => requestsNothing || !resources?.requests?.[resource],
    )
    if (container) return `in container ${container.name} of Pod ${pod.metadata.name}`
  }
  return undefined
}

function valuesOf(pod: Stored<Pod>, resource: string, usage: ReadonlyMap<string, string>, load: Load): PodValues {
  const request = requestOf(pod, resource)
  if (pod.status?.phase === 'Pending') return { request, isStarting: true }
  const containers = lastingContainers(pod)
  const used = containers.flatMap(({ name }) => usage.get(`${pod.metadata.name}/${name}/${resource}`) ?? [])
  if (used.length < containers.length) return { request }
  if (resource === 'cpu' && isWarmingUp(pod, load)) return { request, isStarting: true }
  return { request, usage: sum(used.map((text) => amountOf(resource, text))) }
}

/**
 * A young pod's CPU usage counts only if the pod was ready for the whole measurement. An older pod's usage counts unless
 * it has never been ready, because it may be the load that has made it unready.
 */
function isWarmingUp(pod: Stored<Pod>, { windowStartsMs, nowMs }: Load): boolean {
  const startTime = pod.status?.startTime ?? pod.metadata.creationTimestamp
  const startMs = Date.parse(startTime)
  const changeMs = Date.parse(podCondition(pod, 'Ready')?.lastTransitionTime ?? startTime)
  const windowStartMs = windowStartsMs?.get(pod.metadata.name) ?? nowMs - USUAL_WINDOW_MS
  if (nowMs < startMs + INITIALIZATION_MS) return !isReady(pod) || windowStartMs < changeMs
  return !isReady(pod) && changeMs < startMs + READINESS_DELAY_MS
}

/** A pod's own request replaces those of its containers. */
function requestOf(pod: Pod, resource: string): number {
  const own = pod.spec?.resources?.requests?.[resource]
  if (own) return amountOf(resource, own)
  return sum(lastingContainers(pod).map(({ resources }) => amountOf(resource, resources?.requests?.[resource] ?? '0')))
}

/** Millicores or bytes. */
function amountOf(resource: string, text: string): number {
  return resource === 'cpu' ? cpuMillicores(text) : memoryBytes(text)
}

function averages(resource: string, values: readonly PodUsage[], percent: number | undefined) {
  const measured = values.filter(isMeasured)
  const average = Math.round(totalUsage(measured) / measured.length)
  return {
    averageValue: resource === 'cpu' ? `${average}m` : String(average),
    ...(percent !== undefined && { averageUtilization: utilizationOf(measured) }),
  }
}

const isMeasured = ({ usage }: PodUsage): boolean => usage !== undefined
const totalUsage = (pods: readonly PodUsage[]): number => sum(pods.map(({ usage = 0 }) => usage))
const sum = (amounts: readonly number[]): number => amounts.reduce((a, b) => a + b, 0)
