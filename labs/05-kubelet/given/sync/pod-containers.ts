/** A pod's containers by name and kind, and how an Event names them. */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import type { EventSubject } from '#kit/client/event-recorder.ts'
import type { RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { mirroredUid, NOT_IN_API } from '../static-pods/marks.ts'

export function findContainer(pod: Pod, name: string): Container | undefined {
  const { initContainers = [], containers = [], ephemeralContainers = [] } = pod.spec ?? {}
  return [...initContainers, ...containers, ...(ephemeralContainers as Container[])].find((one) => one.name === name)
}

/** The init containers, and then the app containers. */
export function containersInStartOrder({ spec }: Pod): Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
}

/** The init containers whose turn is over, because the newest sandbox has an attempt of a later container. */
export function passedInitContainers(pod: Pod, { sandboxes, containers }: RuntimePodStatus): Container[] {
  const here = containers.filter(({ podSandboxId }) => podSandboxId === sandboxes[0]?.id)
  const names = new Set(here.map(({ metadata }) => metadata.name))
  const reached = containersInStartOrder(pod).findLastIndex(({ name }) => names.has(name))
  return (pod.spec?.initContainers ?? []).slice(0, Math.max(reached, 0))
}

/** Whether an init container keeps running beside the app containers. */
export function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always'
}

export function sidecarsOf({ spec }: Pod): Container[] {
  return (spec?.initContainers ?? []).filter(isSidecar)
}

/** Sidecars and app containers: those that run side by side. */
export function longRunningContainers(pod: Pod): Container[] {
  return [...sidecarsOf(pod), ...(pod.spec?.containers ?? [])]
}

export const SYSTEM_CRITICAL_PRIORITY = 2_000_000_000

/** The node needs this pod: it is static, or has a priority for the system. */
export function isCritical(pod: Pod): boolean {
  return isStatic(pod) || (pod.spec?.priority ?? 0) >= SYSTEM_CRITICAL_PRIORITY
}

/**
 * The pod comes from a file, or is the kubelet's view of a mirror pod. The annotation `kubernetes.io/config.source`
 * proves nothing, because the author of any pod can set it.
 */
export function isStatic(pod: Pod): boolean {
  const { resourceVersion, uid } = pod.metadata ?? {}
  return resourceVersion === NOT_IN_API || (uid !== undefined && mirroredUid(pod) === uid)
}

/** `spec.containers{main}`, or the pod itself. */
export function eventSubject(pod: Stored<Pod>, container?: Container): EventSubject {
  const { name, namespace, uid, resourceVersion } = pod.metadata
  const kinds = ['initContainers', 'ephemeralContainers'] as const
  const kind = kinds.find((one) => pod.spec?.[one]?.some((other) => other.name === container?.name)) ?? 'containers'
  const fieldPath = container && `spec.${kind}{${container.name}}`
  return { apiVersion: 'v1', kind: 'Pod', name, namespace, uid, resourceVersion, fieldPath }
}
