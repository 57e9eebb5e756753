/**
 * The actions for a pod with sidecars: those of a pod without any, with the sidecars' own added.
 *
 * Source: KEP-753; kubernetes `pkg/kubelet/kuberuntime/kuberuntime_container.go` (computeInitContainerActions).
 */
import type { Container, Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import type { ContainerToKill, FailedProbes, PodActions } from '#kubelet/pod-actions.ts'
import { definitionChanged } from '#kubelet/restart-policy.ts'
import { asInitContainer, sidecarsToRestart } from '#kubelet/sidecars.ts'
import type { ProbeVerdict } from '#kubelet/status/container-statuses.ts'
import { latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { basicActions, withoutEphemeralContainers, withoutUnknownStates } from './basic-actions.ts'
import { isSidecar, passedInitContainers, sidecarsOf } from './pod-containers.ts'
import { actionsWithRules, hasRestartRules } from './restart-rules.ts'

export interface ProbeResults {
  readonly failed: FailedProbes
  /** By container id. */
  readonly verdicts: Readonly<Record<string, ProbeVerdict>>
}

export function computeActions(pod: Pod, actual: RuntimePodStatus, probes: ProbeResults): PodActions {
  const compute = (shown: Pod, status: RuntimePodStatus) => actionsWithSidecars(shown, status, probes)
  return hasRestartRules(pod) ? actionsWithRules(pod, actual, compute) : compute(pod, actual)
}

function actionsWithSidecars(pod: Pod, actual: RuntimePodStatus, probes: ProbeResults): PodActions {
  const status = withoutUnknownStates(withoutEphemeralContainers(pod, actual))
  const sidecars = sidecarsOf(pod)
  if (sidecars.length === 0) return basicActions(pod, status, probes.failed)

  const actions = basicActions(pod, withSidecarsAsInitContainers(pod, status, probes), probes.failed)
  if (actions.killPod || actions.createSandbox) return actions

  const faulty = sidecars.flatMap((sidecar) => faultOf(sidecar, latestContainer(status, sidecar.name), probes.failed))
  const toStart = [...faulty.map(({ name }) => name), ...sidecarsToRestart(pod, status), ...actions.containersToStart]
  const heldBack = appsThatWait(pod, status, probes)
  return {
    ...actions,
    containersToKill: [...faulty, ...actions.containersToKill],
    containersToStart: [...new Set(toStart)].filter((name) => !heldBack.includes(name)),
  }
}

/** If no app container is up and the last init container is a sidecar, the apps wait until that one has started again. */
function appsThatWait(pod: Pod, status: RuntimePodStatus, probes: ProbeResults): string[] {
  const last = pod.spec?.initContainers?.at(-1)
  if (!last || !isSidecar(last)) return []
  const sidecar = latestContainer(status, last.name)
  if (sidecar?.state === 'CONTAINER_RUNNING' && hasStarted(last, sidecar, probes)) return []
  const apps = (pod.spec?.containers ?? []).map(({ name }) => name)
  const states = apps.map((name) => latestContainer(status, name)?.state)
  return states.includes('CONTAINER_RUNNING') || states.includes('CONTAINER_CREATED') ? [] : apps
}

/**
 * Step 5.2 expects that an init container never runs again once a later container is there. A
 * sidecar does, so from then on, it is left out, as if it had succeeded and been removed.
 */
function withSidecarsAsInitContainers(pod: Pod, status: RuntimePodStatus, probes: ProbeResults): RuntimePodStatus {
  const sidecars = sidecarsOf(pod)
  const passed = passedInitContainers(pod, status)
  const containers = status.containers.flatMap((one) => {
    const sidecar = sidecars.find(({ name }) => name === one.metadata.name)
    if (!sidecar) return one
    if (passed.includes(sidecar)) return []
    // A sidecar that runs has not failed, even if the kernel has killed one of its processes.
    const shown = asInitContainer({ ...one, reason: '' }, hasStarted(sidecar, one, probes))
    // Step 5.10 may keep the exit code, but step 5.2 may rely on it being 0 in an attempt that has
    // not exited.
    return shown.state === 'CONTAINER_EXITED' ? shown : { ...shown, exitCode: 0 }
  })
  return { ...status, containers }
}

/** Without a startup probe, a container has started as soon as it runs. */
function hasStarted({ startupProbe }: Container, { id }: ContainerStatus, { verdicts }: ProbeResults): boolean {
  return !startupProbe || verdicts[id]?.started === true
}

function faultOf(
  sidecar: Container,
  latest: ContainerStatus | undefined,
  { liveness, startup }: FailedProbes,
): ContainerToKill[] {
  if (latest?.state !== 'CONTAINER_RUNNING') return []
  const { id } = latest
  const fault = definitionChanged(sidecar, latest.annotations)
    ? 'definition changed'
    : startup.includes(id)
      ? 'failed startup probe'
      : liveness.includes(id) && 'failed liveness probe'
  return fault ? [{ id, name: sidecar.name, message: `Init container ${sidecar.name} ${fault}` }] : []
}
