/**
 * Whether a node has room for a pod of another size.
 *
 * Source: kubernetes `pkg/kubelet/kubelet.go` (canResizePod); KEP-1287.
 */
import type { Container, Pod, ResourceRequirements } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { isTerminalPhase } from '#kubelet/status/phase.ts'
import { longRunningContainers } from './pod-containers.ts'

export interface Allocatable {
  readonly cpuMillicores: number
  readonly memoryBytes: number
}

/** Infeasible: it will never fit. Deferred: it does not fit beside the pods that are there now. */
export type ResizeVerdict = 'Infeasible' | 'Deferred' | 'Fits'

/** @param onNode all pods of the node, this one may be among them */
export function judgeResize(pod: Pod, onNode: readonly Pod[], allocatable: Allocatable): ResizeVerdict {
  const wanted = longRunningContainers(pod).map(({ resources }) => resources)
  if (!fits(wanted, allocatable)) return 'Infeasible'
  const others = onNode.filter(
    ({ metadata, status }) => metadata?.uid !== pod.metadata?.uid && !isTerminalPhase(status?.phase),
  )
  return fits([...wanted, ...others.flatMap(allocated)], allocatable) ? 'Fits' : 'Deferred'
}

/** The resources that a container has. While a resize waits, they are not yet the desired ones. */
export function allocatedResources({ status }: Pod, { name, resources }: Container): ResourceRequirements | undefined {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  return statuses.find((one) => one.name === name)?.resources ?? resources
}

function allocated(pod: Pod): (ResourceRequirements | undefined)[] {
  return longRunningContainers(pod).map((container) => allocatedResources(pod, container))
}

function fits(all: readonly (ResourceRequirements | undefined)[], allocatable: Allocatable): boolean {
  return (
    requested(all, 'cpu', cpuMillicores) <= allocatable.cpuMillicores &&
    requested(all, 'memory', memoryBytes) <= allocatable.memoryBytes
  )
}

/** A resource with a limit and no request counts as requested with its limit. */
function requested(
  all: readonly (ResourceRequirements | undefined)[],
  resource: 'cpu' | 'memory',
  read: (text: string) => number,
): number {
  return all
    .map((resources) => resources?.requests?.[resource] ?? resources?.limits?.[resource])
    .reduce((total, amount) => total + (amount === undefined ? 0 : read(amount)), 0)
}
