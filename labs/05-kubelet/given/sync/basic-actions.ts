/**
 * Calls `computePodActions` of step 5.2, which knows only init containers and app containers. The real kubelet sees
 * more than that step describes, so this file removes it from the inputs.
 */
import type { Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import { computePodActions, type FailedProbes, type PodActions } from '#kubelet/pod-actions.ts'
import { latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { containersInStartOrder } from './pod-containers.ts'

export function basicActions(pod: Pod, status: RuntimePodStatus, failed: FailedProbes): PodActions {
  const actions = computePodActions(pod, status, ofRunningApps(failed, pod, status))
  // The step may name the containers in any order, but an app may rely on the postStart hook of the
  // one before it.
  const names = containersInStartOrder(pod).map(({ name }) => name)
  return { ...actions, containersToStart: names.filter((name) => actions.containersToStart.includes(name)) }
}

/**
 * The status without ephemeral containers. Step 5.2 expects that a container is created only after the init containers
 * before it have succeeded, which is not true of them.
 */
export function withoutEphemeralContainers(pod: Pod, status: RuntimePodStatus): RuntimePodStatus {
  const names = new Set(pod.spec?.ephemeralContainers?.map(({ name }) => name))
  return { ...status, containers: status.containers.filter(({ metadata }) => !names.has(metadata.name)) }
}

/**
 * Step 5.2 leaves `CONTAINER_UNKNOWN` open. So your code sees such an attempt as one that has not started, and its
 * container starts again. `lost-runs.ts` has already dealt with those that must not.
 */
export function withoutUnknownStates(status: RuntimePodStatus): RuntimePodStatus {
  const known = (attempt: ContainerStatus): ContainerStatus =>
    attempt.state === 'CONTAINER_UNKNOWN' ? { ...attempt, state: 'CONTAINER_CREATED' } : attempt
  return { ...status, containers: status.containers.map(known) }
}

/**
 * The failed probes of running app containers, which are all that step 5.2 expects. Sidecars have probes,
 * too, and a container may have exited since its probe failed.
 */
function ofRunningApps({ liveness, startup }: FailedProbes, pod: Pod, status: RuntimePodStatus): FailedProbes {
  const apps = (pod.spec?.containers ?? []).map(({ name }) => latestContainer(status, name))
  const isRunningApp = (id: string) => apps.some((app) => app?.id === id && app.state === 'CONTAINER_RUNNING')
  return { liveness: liveness.filter(isRunningApp), startup: startup.filter(isRunningApp) }
}
