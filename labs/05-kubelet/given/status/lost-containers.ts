/**
 * Containers that the runtime has lost: everything on the node was removed, as when a whole cluster is stopped. Only the pod's status
 * still knows them. They count as restarts, like all containers that ended. For those that must not run again, see
 * `../runtime/lost-runs.ts`.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (convertToAPIContainerStatuses).
 */
import type { ContainerStatus, Pod } from '#kit/api/objects.ts'

/** The end of a container that was running when the runtime lost it. */
export const LOST = { exitCode: 137, reason: 'ContainerStatusUnknown', message: 'The runtime has lost the container.' }

/** The end of an init container that was removed before the kubelet could report its success. */
const UNSEEN_SUCCESS = { exitCode: 0, reason: 'Completed', message: 'The runtime no longer has the container.' }

/** The last status of the container in the pod, if the runtime has none with this name. */
function statusOf({ status }: Pod, name: string): ContainerStatus | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = status ?? {}
  return [...containerStatuses, ...initContainerStatuses].find((one) => one.name === name)
}

/** The number of the next container with this name. One that has an id was started, and is lost now. */
export function restartsOfLost(pod: Pod, name: string): number {
  const known = statusOf(pod, name)
  return (known?.restartCount ?? 0) + (known?.containerID ? 1 : 0)
}

/** Completes the status of a container that is not in the runtime. */
export function withLostContainer(status: ContainerStatus, pod: Pod): ContainerStatus {
  const known = statusOf(pod, status.name)
  if (status.containerID || status.state?.terminated || !known) return status
  const lastState = known.state?.terminated ? known.state : { terminated: LOST }
  return {
    ...status,
    restartCount: restartsOfLost(pod, status.name),
    lastState: known.containerID ? lastState : (known.lastState ?? {}),
  }
}

/**
 * For an init container whose turn is over. Its status shows its success,
 * even if a clean-up has removed the attempt that succeeded.
 */
export function withPastSuccess(status: ContainerStatus, pod: Pod): ContainerStatus {
  const known = statusOf(pod, status.name)
  const isRemoved = !status.containerID || status.restartCount < (known?.restartCount ?? 0)
  if (!isRemoved) return status
  if (known?.state?.terminated?.exitCode === 0) return known
  return { ...(known ?? status), state: { terminated: UNSEEN_SUCCESS }, ready: true, started: false }
}

/** For a pod that has been stopped. A finalizer can keep its object after the kubelet has removed its containers. */
export function withLastKnown(status: ContainerStatus, pod: Pod): ContainerStatus {
  const known = statusOf(pod, status.name)
  if (status.containerID || status.state?.terminated || !known) return status
  return known.state?.running ? { ...status, restartCount: known.restartCount } : known
}
