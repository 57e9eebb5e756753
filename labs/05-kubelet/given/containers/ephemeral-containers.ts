/**
 * Ephemeral containers: `kubectl debug` adds them to a running pod, to examine it.
 *
 * They do not belong to the pod's task. So each one is started once, as soon as there is a sandbox, and is never
 * restarted. They do not count for the pod's phase and readiness.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (computePodActions, SyncPod step 5),
 * `pkg/kubelet/kuberuntime/util/util.go` (NamespacesForPod); KEP-277.
 */
import type { ContainerStatus as ApiContainerStatus, Container, Pod } from '#kit/api/objects.ts'
import type { ContainerConfig } from '#kit/contracts/cri.ts'
import type { PodActions } from '#kubelet/pod-actions.ts'
import { type ContainerStatusInput, containerStatus } from '#kubelet/status/container-statuses.ts'
import { latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { ContainerConfigError } from './config-error.ts'
import { sharedProcesses } from './container-config.ts'

/** Adds the ephemeral containers that were never started. They come first, and do not wait for init containers. */
export function withEphemeralContainers(actions: PodActions, pod: Pod, status: RuntimePodStatus): PodActions {
  if (actions.killPod || actions.createSandbox) return actions
  const due = (pod.spec?.ephemeralContainers ?? [])
    .map(({ name }) => name)
    .filter((name) => (latestContainer(status, name)?.state ?? 'CONTAINER_CREATED') === 'CONTAINER_CREATED')
  return due.length > 0 ? { ...actions, containersToStart: [...due, ...actions.containersToStart] } : actions
}

/**
 * Which processes a container sees: those of the node, of the whole pod, or of its target container. Undefined: only
 * its own.
 */
export function processesSeenBy(
  container: Container,
  pod: Pod,
  status: RuntimePodStatus,
): ContainerConfig['processes'] {
  const shared = sharedProcesses(pod)
  if (shared) return shared
  const target = pod.spec?.ephemeralContainers?.find(({ name }) => name === container.name)?.targetContainerName
  if (!target) return undefined
  const running = latestContainer(status, target)
  if (running?.state !== 'CONTAINER_RUNNING') {
    throw new ContainerConfigError(`unable to find target container ${JSON.stringify(target)}`)
  }
  return { container: running.id }
}

/** In the spec's order. Never ready nor started: nothing depends on them. */
export function ephemeralContainerStatuses(input: ContainerStatusInput): ApiContainerStatus[] {
  return (input.pod.spec?.ephemeralContainers ?? []).map((container) => {
    const whatIs = { ...input, waiting: {}, probes: {} }
    const { started: _started, ...status } = containerStatus(container as Container, whatIs)
    return { ...status, ready: false }
  })
}
