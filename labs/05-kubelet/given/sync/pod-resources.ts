/**
 * A pod's own `spec.resources`: requests and limits for all of its containers together.
 *
 * A container without a limit of its own gets the pod's. If the pod has several containers, the runtime also puts them
 * into one control group with the pod's limits, so that they cannot exceed these together. A single container needs no
 * such group, because it can have the pod's requests and limits itself.
 *
 * Source: KEP-2837; kubernetes `pkg/kubelet/kuberuntime/kuberuntime_container_linux.go` (getCPULimit, getMemoryLimit).
 */
import type { Container, Pod, ResourceRequirements } from '#kit/api/objects.ts'
import { type Amounts, onlyNamed, withoutZeros } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { containersInStartOrder, longRunningContainers } from './pod-containers.ts'

const SHARED = ['cpu', 'memory']

export function hasOwnResources({ spec }: Pod): boolean {
  const { requests, limits } = spec?.resources ?? {}
  return SHARED.some((name) => requests?.[name] !== undefined || limits?.[name] !== undefined)
}

/** Whether the pod's containers must be in a control group of the pod. */
export function needsPodGroup(pod: Pod): boolean {
  return hasOwnResources(pod) && longRunningContainers(pod).length > 1
}

/** The container's limits, completed with those of its pod. */
export function limitsInPod({ spec }: Pod, container: Container | undefined): Amounts {
  return { ...onlyNamed(spec?.resources?.limits ?? {}, SHARED), ...withoutZeros(container?.resources?.limits ?? {}) }
}

/** The requests and limits that the runtime enforces for this container. */
export function resourcesInPod(pod: Pod, container: Container): ResourceRequirements | undefined {
  if (!hasOwnResources(pod)) return container.resources
  const requests = needsPodGroup(pod) ? container.resources?.requests : podResources(pod).requests
  // Without the zero, the pod's limit would count as the container's request.
  return { requests: { cpu: '0', ...requests }, limits: limitsInPod(pod, container) }
}

/** What the whole pod requests, and its limits. One container without a limit means that the pod has none. */
export function podResources(pod: Pod): { readonly requests: Amounts; readonly limits: Amounts } {
  const spec = pod.spec ?? { containers: [] }
  const limits = podAmounts(spec, 'limits')
  const isLimited = (name: string) => containersInStartOrder(pod).every((one) => name in limitsInPod(pod, one))
  return { requests: podAmounts(spec, 'requests'), limits: onlyNamed(limits, Object.keys(limits).filter(isLimited)) }
}
