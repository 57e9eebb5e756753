/**
 * A container can have a `restartPolicy` of its own, and `restartPolicyRules` for single exit codes. Steps 5.2 and 5.6
 * know only the pod's policy. So they see such a pod with the policy `OnFailure`, and each container that has exited
 * with the code 1 if it must run again, and 0 if not.
 *
 * Source: KEP-5307; kubernetes `pkg/api/v1/pod/util.go` (ContainerShouldRestart).
 */
import type { ContainerStatus as ApiContainerStatus, Container, Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import type { PodActions } from '#kubelet/pod-actions.ts'
import { definitionChanged } from '#kubelet/restart-policy.ts'
import type { WaitingReason } from '#kubelet/status/container-statuses.ts'
import { exitCode, type PodPhase } from '#kubelet/status/phase.ts'
import { latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { findContainer, isSidecar } from './pod-containers.ts'

/** The exit code of a container that was killed. */
export const KILLED = 137

export function hasRestartRules(pod: Pod): boolean {
  return [...ordinaryInitContainers(pod), ...(pod.spec?.containers ?? [])].some(({ restartPolicy }) => restartPolicy)
}

/** The first rule that matches decides, then the container's policy, and then the pod's. */
export function restartsAfter(pod: Pod, name: string, code: number): boolean {
  const { restartPolicy = pod.spec?.restartPolicy, restartPolicyRules = [] } = findContainer(pod, name) ?? {}
  const hasRule = restartPolicyRules.some(
    ({ exitCodes }) => exitCodes && (exitCodes.values ?? []).includes(code) === (exitCodes.operator === 'In'),
  )
  return hasRule || (restartPolicy === 'OnFailure' ? code !== 0 : restartPolicy !== 'Never')
}

/** @param compute gives the actions for a pod without such rules */
export function actionsWithRules(
  pod: Pod,
  status: RuntimePodStatus,
  compute: (pod: Pod, status: RuntimePodStatus) => PodActions,
): PodActions {
  const keepsSandbox = status.sandboxes[0]?.state === 'SANDBOX_READY'
  const shown = (attempt: ContainerStatus): ContainerStatus => {
    const { state, metadata } = attempt
    // A container that has lost its sandbox is about to be killed.
    const isDoomed = state === 'CONTAINER_RUNNING' && !keepsSandbox
    if (!isApp(pod, metadata.name) || (state !== 'CONTAINER_EXITED' && !isDoomed)) return attempt
    const runsAgain = restartsAfter(pod, metadata.name, isDoomed ? KILLED : attempt.exitCode)
    return { ...attempt, state: 'CONTAINER_EXITED', exitCode: Number(runsAgain), reason: '' }
  }
  const isOver =
    ordinaryInitContainers(pod).some(({ name }) => hasFailedForGood(pod, name, exitCodeOf(status, name))) ||
    (pod.spec?.restartPolicy === 'Never' && !keepsSandbox)
  const view = { ...status, containers: status.containers.map(shown) }
  const actions = compute(withPolicy(pod, isOver ? 'Never' : 'OnFailure'), view)

  // After a failed probe, the exit code decides. It is known only in the next sync.
  const undecided = actions.containersToKill.filter(({ name }) => {
    const { annotations = {} } = latestContainer(status, name) ?? {}
    return isApp(pod, name) && !definitionChanged(findContainer(pod, name)!, annotations)
  })
  return {
    ...actions,
    containersToKill: actions.containersToKill.map((one) =>
      undecided.includes(one) ? { ...one, message: one.message.replace(', will be restarted', '') } : one,
    ),
    containersToStart: actions.containersToStart.filter((name) => !undecided.some((one) => one.name === name)),
  }
}

/** For a pod that has not been stopped. @param compute gives the phase of a pod without such rules */
export function phaseWithRules(
  pod: Pod,
  { containers, initContainers }: Record<'containers' | 'initContainers', readonly ApiContainerStatus[]>,
  compute: (pod: Pod, containers: ApiContainerStatus[]) => PodPhase,
): PodPhase {
  const isOver = initContainers.some((status) => hasFailedForGood(pod, status.name, exitCode(status)))
  const shown = containers.map((status) => {
    const code = exitCode(status)
    if (code === undefined) return status
    const runsAgain = Boolean(status.state?.waiting) || restartsAfter(pod, status.name, code)
    return { ...status, state: { terminated: { exitCode: Number(runsAgain) } } }
  })
  const phase = compute(withPolicy(pod, isOver ? 'Never' : 'OnFailure'), shown)
  return phase === 'Succeeded' && containers.some((status) => exitCode(status) !== 0) ? 'Failed' : phase
}

/** The input for the statuses of containers: only those that will run again can wait for their next start. */
export function waitingWithRules(pod: Pod, status: RuntimePodStatus, waiting: Readonly<Record<string, WaitingReason>>) {
  const stillWaiting = Object.entries(waiting).filter(([name]) => {
    const code = exitCodeOf(status, name)
    return code === undefined || restartsAfter(pod, name, code)
  })
  return { pod: withPolicy(pod, 'Always'), waiting: Object.fromEntries(stillWaiting) }
}

/** For step 5.10, an app container with the policy `Always` would look like a sidecar. */
function withPolicy(pod: Pod, restartPolicy: string): Pod {
  const containers = (pod.spec?.containers ?? []).map(({ restartPolicy: _own, ...container }) => container)
  return { ...pod, spec: { ...pod.spec, containers, restartPolicy } }
}

function hasFailedForGood(pod: Pod, name: string, code = 0): boolean {
  return code !== 0 && !restartsAfter(pod, name, code)
}

function exitCodeOf(status: RuntimePodStatus, name: string): number | undefined {
  const latest = latestContainer(status, name)
  return latest?.state === 'CONTAINER_EXITED' ? latest.exitCode : undefined
}

function ordinaryInitContainers({ spec }: Pod): Container[] {
  return (spec?.initContainers ?? []).filter((container) => !isSidecar(container))
}

function isApp({ spec }: Pod, name: string): boolean {
  return spec?.containers.some((container) => container.name === name) ?? false
}
