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

/** The sum of `resources.requests` of all containers of these pods. A pod's own request replaces those of its containers. */
export function requestedBy(pods: readonly Pod[]): Amounts {
  const requestsFor = (name: string) => pods.flatMap((pod) => requestsOf(pod, name))
  return {
    cpuMillicores: requestsFor('cpu').reduce((sum, request) => sum + cpuMillicores(request), 0),
    memoryBytes: requestsFor('memory').reduce((sum, request) => sum + memoryBytes(request), 0),
    pods: pods.length,
  }
}

/** The node's `status.allocatable`: how much it has for all its pods together. */
export function allocatableOf(node: Node): Amounts {
  const { cpu = '0', memory = '0', pods = '0' } = node.status?.allocatable ?? {}
  return { cpuMillicores: cpuMillicores(cpu), memoryBytes: memoryBytes(memory), pods: Number(pods) }
}

function requestsOf({ spec }: Pod, name: string): string[] {
  const own = spec?.resources?.requests?.[name]
  return own ? [own] : (spec?.containers ?? []).map(({ resources }) => resources?.requests?.[name] ?? '0')
}
