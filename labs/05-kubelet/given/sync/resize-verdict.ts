/**
 * Whether a node has room for a pod of another size. Until it has, the pod keeps the resources that were allocated to
 * it. The pod's status remembers them, so they survive a restart of the kubelet.
 *
 * Source: kubernetes `pkg/kubelet/allocation/allocation_manager.go`; KEP-1287.
 */
import type { Container, Pod, ResourceRequirements } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Amounts } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { isTerminalPhase } from '#kubelet/status/phase.ts'
import { containersInStartOrder } from './pod-containers.ts'
import { hasOwnResources } from './pod-resources.ts'

/** Returns why the resize of this pod must wait, or undefined if the pod may have what its spec says. */
export type JudgeResize = (pod: Pod) => string | undefined

const COUNTS = { cpu: cpuMillicores, memory: memoryBytes }

/** @param podsOfNode may include this pod */
export function judgeResize(pod: Pod, podsOfNode: () => readonly Pod[], allocatable: Amounts): string | undefined {
  const allocated = withAllocatedResources(pod)
  if (allocated === pod) return undefined
  const others = podsOfNode()
    .filter(({ metadata, status }) => metadata?.uid !== pod.metadata?.uid && !isTerminalPhase(status?.phase))
    .map(withAllocatedResources)
  for (const [name, count] of Object.entries(COUNTS)) {
    const requestOf = ({ spec }: Pod) => count(podAmounts(spec!, 'requests')[name] ?? 0)
    const requested = requestOf(pod)
    const used = others.reduce((sum, other) => sum + requestOf(other), 0)
    const capacity = count(allocatable[name] ?? 0)
    if (requested <= requestOf(allocated) || requested <= capacity - used) continue
    return `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`
  }
  return undefined
}

/** The pod as it may run now: with its new size if that fits, and otherwise with its old one. */
export function allowedPod<P extends Pod>(pod: P, judge: JudgeResize): P {
  return judge(pod) === undefined ? pod : withAllocatedResources(pod)
}

/** The pod with the resources that its status shows. If no request has changed, this is the same object. */
export function withAllocatedResources<P extends Pod>(pod: P): P {
  const { spec, status } = pod
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  const resourcesOf = ({ name, resources }: Container): ResourceRequirements | undefined => {
    const reported = statuses.find((one) => one.name === name)
    if (!reported?.resources) return resources
    return { ...reported.resources, requests: reported.allocatedResources ?? reported.resources.requests }
  }
  const own = (hasOwnResources(pod) && status?.resources) || spec?.resources
  const isSame =
    Object.entries(spec?.resources?.requests ?? {}).every(([name, amount]) => own?.requests?.[name] === amount) &&
    containersInStartOrder(pod).every((one) => isSameJson(resourcesOf(one)?.requests, one.resources?.requests))
  if (!spec || isSame) return pod
  const allocated = (container: Container) => ({ ...container, resources: resourcesOf(container) })
  const containers = spec.containers.map(allocated)
  return { ...pod, spec: { ...spec, resources: own, containers, initContainers: spec.initContainers?.map(allocated) } }
}
