/**
 * The resources in a pod's status. The spec has the desired ones. `allocatedResources` are the requests for which the
 * node has made room, and `resources` are the actual ones. While they differ, a condition says why.
 *
 * Source: KEP-1287, KEP-5419; kubernetes `pkg/kubelet/kubelet_pods.go` (convertContainerStatusResources).
 */
import type {
  Container,
  ContainerStatus,
  Pod,
  PodCondition,
  PodStatus,
  ResourceRequirements,
} from '#kit/api/objects.ts'
import type { LinuxContainerResources } from '#kit/contracts/cri.ts'
import type { Amounts } from '#kit/counting/amounts.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { condition } from '#kubelet/status/conditions.ts'
import { linuxResources } from '../containers/container-config.ts'
import { latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { findContainer } from '../sync/pod-containers.ts'
import { podResources, resourcesInPod } from '../sync/pod-resources.ts'
import { isGroupOutdated, memoryText, pendingResizes } from '../sync/resize-containers.ts'
import type { JudgeResize } from '../sync/resize-verdict.ts'
import type { PodMemory } from '../sync/sync-parts.ts'

export const RESIZE_CONDITIONS: readonly string[] = ['PodResizePending', 'PodResizeInProgress']

export interface ResizeInput extends Pick<PodMemory, 'groupResources' | 'resizeError'> {
  readonly pod: Pod
  readonly runtime: RuntimePodStatus
  readonly judgeResize: JudgeResize
  readonly nowMs: number
}

/** None if the pod has the desired resources. */
export function resizeConditions(input: ResizeInput): PodCondition[] {
  const { pod, judgeResize, resizeError, nowMs } = input
  const only = (type: string, reason?: string, message?: string) => [
    condition(type, definedOnly({ status: 'True', reason, message }), pod.status?.conditions ?? [], nowMs),
  ]
  const shortage = judgeResize(pod)
  if (shortage) return only('PodResizePending', 'Deferred', shortage)
  if (resizeError) return only('PodResizeInProgress', 'Error', resizeError)
  return isInProgress(input) ? only('PodResizeInProgress') : []
}

function isInProgress(input: ResizeInput): boolean {
  return pendingResizes(input.pod, input.runtime).length > 0 || isGroupOutdated(input.pod, input)
}

/** @param allowed the pod with the resources that the node has allocated */
export function podResourceStatus(
  allowed: Pod,
  input: ResizeInput,
): Pick<PodStatus, 'allocatedResources' | 'resources'> {
  const { requests, limits } = podResources(allowed)
  const before = allowed.status?.resources
  const actualLimits = before && isInProgress(input) ? before.limits : unlessEmpty(limits)
  return {
    allocatedResources: unlessEmpty(requests),
    resources: definedOnly({ requests: unlessEmpty(requests), limits: actualLimits }),
  }
}

/** @param allowed the pod with the resources that the node has allocated */
export function withResources(status: ContainerStatus, allowed: Pod, runtime: RuntimePodStatus): ContainerStatus {
  const container = findContainer(allowed, status.name)
  if (!container) return status
  const has = status.state?.running && latestContainer(runtime, status.name)?.resources
  const { requests, limits } = has ? actualResources(allowed, container, has) : (container.resources ?? {})
  const resources = definedOnly({ requests: unlessEmpty(requests), limits: unlessEmpty(limits) })
  return definedOnly({ ...status, allocatedResources: unlessEmpty(container.resources?.requests), resources })
}

/** The runtime rounds amounts. So one that it has as desired is shown as the spec has it. */
function actualResources(pod: Pod, container: Container, has: LinuxContainerResources): ResourceRequirements {
  const { cpuShares = 0, cpuQuotaUs, cpuPeriodUs = 100_000, memoryLimitBytes } = has
  const wanted = linuxResources(resourcesInPod(pod, container))
  const requests = { ...container.resources?.requests }
  const limits: Record<string, string | undefined> = { ...container.resources?.limits }
  if (requests.cpu && cpuShares !== wanted.cpuShares) requests.cpu = `${Math.round((cpuShares * 1000) / 1024)}m`
  if (limits.cpu && cpuQuotaUs !== wanted.cpuQuotaUs) {
    limits.cpu = cpuQuotaUs ? `${Math.round((cpuQuotaUs * 1000) / cpuPeriodUs)}m` : undefined
  }
  if (limits.memory && memoryLimitBytes !== wanted.memoryLimitBytes) {
    limits.memory = memoryLimitBytes ? memoryText(memoryLimitBytes) : undefined
  }
  return { requests, limits: definedOnly(limits) as Amounts }
}

function unlessEmpty(amounts: Amounts = {}): Amounts | undefined {
  return Object.keys(amounts).length > 0 ? amounts : undefined
}
