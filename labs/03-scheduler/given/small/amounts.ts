/**
 * Kubernetes writes amounts as strings, such as `500m` and `1Gi`. These functions turn them into numbers that can be
 * compared.
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'

export interface Amounts {
  /** Thousandths of a CPU. */
  readonly cpuMillicores: number
  readonly memoryBytes: number
  /** A number of pods. */
  readonly pods: number
}

/** The sum of `resources.requests` of all containers of these pods. */
export function requestedBy(pods: readonly Pod[]): Amounts {
  const requests = pods.flatMap(({ spec }) => spec?.containers ?? []).map(({ resources }) => resources?.requests)
  return {
    cpuMillicores: requests.reduce((sum, request) => sum + cpuMillicores(request?.cpu ?? 0), 0),
    memoryBytes: requests.reduce((sum, request) => sum + memoryBytes(request?.memory ?? 0), 0),
    pods: pods.length,
  }
}

/** The node's `status.allocatable`: how much it has for all its pods together. */
export function allocatableOf(node: Node): Amounts {
  const { cpu = '0', memory = '0', pods = '0' } = node.status?.allocatable ?? {}
  return { cpuMillicores: cpuMillicores(cpu), memoryBytes: memoryBytes(memory), pods: Number(pods) }
}
