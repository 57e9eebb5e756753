/** Computes the replica count for one metric of an autoscaler. Given. Source: kubernetes `pkg/controller/podautoscaler/replica_calculator.go`. */
import { type PodUsage, proposedReplicas } from '#controllers/workloads/autoscaler.ts'
import type { MetricSpec, MetricStatus, Pod, Stored } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { isReady } from '../pods.ts'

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

export function measure(metric: MetricSpec, pods: readonly Stored<Pod>[], usage: Usage, current: number): Measurement {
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
  const values = pods.map((pod) => valuesOf(pod, name, usage))
  const withoutRequest = pods.find((_, at) => values[at]?.request === 0)
  if (percent !== undefined && withoutRequest) {
    const place = `in container ${withoutRequest.spec?.containers[0]?.name} of Pod ${withoutRequest.metadata.name}`
    const problem = `failed to get ${name} utilization: missing request for ${name} ${place}`
    return { name: label, problem, missingRequest: name }
  }
  // An average value is a request that is the same for all pods, and shall be used to 100 %.
  const asked = percent === undefined ? amountOf(name, target.averageValue ?? '0') : undefined
  const compared = values.map(({ request, ...used }) => ({ ...used, request: asked ?? request }))
  // The target may want more pods than there are yet. The ratio refers to the existing ones.
  const proposed = proposedReplicas(pods.length, compared, percent ?? 100)
  if (proposed === undefined) {
    const reason = `unable to get metrics for resource ${name}: no metrics returned from resource metrics API`
    return { name: label, problem: `failed to get ${name} utilization: ${reason}` }
  }
  const status = { type, resource: { name, current: averages(name, values, percent) } }
  return { name: label, proposed: proposed === pods.length ? current : proposed, status }
}

/** A pod that is not ready yet counts as not measured: its start says nothing about the load. */
function valuesOf(pod: Stored<Pod>, resource: string, usage: ReadonlyMap<string, string>): PodUsage {
  const containers = pod.spec?.containers ?? []
  const request = containers.map(({ resources }) => amountOf(resource, resources?.requests?.[resource] ?? '0'))
  const used = containers.flatMap(({ name }) => usage.get(`${pod.metadata.name}/${name}/${resource}`) ?? [])
  const isMeasured = isReady(pod) && used.length === containers.length
  const sum = (amounts: readonly number[]) => amounts.reduce((a, b) => a + b, 0)
  return { request: sum(request), ...(isMeasured && { usage: sum(used.map((text) => amountOf(resource, text))) }) }
}

/** Millicores or bytes. */
function amountOf(resource: string, text: string): number {
  return resource === 'cpu' ? cpuMillicores(text) : memoryBytes(text)
}

function averages(resource: string, values: readonly PodUsage[], percent: number | undefined) {
  const measured = values.filter(({ usage }) => usage !== undefined)
  const total = measured.reduce((sum, { usage = 0 }) => sum + usage, 0)
  const requests = measured.reduce((sum, { request }) => sum + request, 0)
  const average = Math.round(total / measured.length)
  return {
    averageValue: resource === 'cpu' ? `${average}m` : String(average),
    ...(percent !== undefined && { averageUtilization: Math.floor((total * 100) / requests) }),
  }
}
