/**
 * Computes the whole status of a pod from the state of its containers. It is always computed from scratch, so it shows
 * the actual state, and old values cannot remain.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (generateAPIPodStatus).
 */
import type { ContainerStatus, Pod, PodCondition, PodStatus } from '#kit/api/objects.ts'
import { condition, podConditions } from '#kubelet/status/conditions.ts'
import { byName, type ContainerStatusInput, containerStatuses } from '#kubelet/status/container-statuses.ts'
import { isTerminalPhase, type PodPhase } from '#kubelet/status/phase.ts'
import { qosClass } from '#kubelet/status/qos.ts'
import { settleStatuses } from '#kubelet/status/settle.ts'
import { ephemeralContainerStatuses } from '../containers/ephemeral-containers.ts'
import { type AllAddresses, onlyThisAddress } from '../node/dual-stack.ts'
import { latestContainer } from '../runtime/runtime-pod-status.ts'
import { isSidecar, longRunningContainers, passedInitContainers } from '../sync/pod-containers.ts'
import type { PodEnd } from '../sync/pod-end.ts'
import { actualResources, resizeStatus } from '../sync/resize-containers.ts'
import type { ResizeVerdict } from '../sync/resize-verdict.ts'
import { withLastKnown, withLostContainer, withPastSuccess } from './lost-containers.ts'
import { hasBegun, phaseWithSidecars, statusesForConditions, withSidecarStatuses } from './sidecar-statuses.ts'
import { formatTime } from './times.ts'

export interface PodStatusInput extends ContainerStatusInput {
  readonly hostIp: string
  readonly allAddresses?: AllAddresses
  readonly judgeResize: (pod: Pod) => ResizeVerdict
  readonly nowMs: number
  /** Whether the pod has been stopped, and will not run again. */
  readonly isTerminal: boolean
  /** Why the kubelet ended the pod, if it did. */
  readonly end?: PodEnd | undefined
}

export function generatePodStatus(input: PodStatusInput): PodStatus {
  const { pod, runtime, hostIp, allAddresses = onlyThisAddress, nowMs, isTerminal, end } = input
  const startTime = pod.status?.startTime ?? formatTime(nowMs)
  const qos = pod.status?.qosClass ?? qosClass(pod)
  if (end?.isRejection) {
    const { conditions } = pod.status ?? {}
    return { phase: 'Failed', reason: end.reason, message: end.message, conditions, startTime, qosClass: qos }
  }
  const succeeded = passedInitContainers(pod, runtime).filter((container) => !isSidecar(container))
  // `containerStatus` tests an old reason with `shouldRestart`, which does not know that an init
  // container is done.
  const waiting = { ...input.waiting }
  for (const { name } of succeeded) delete waiting[name]
  const statuses = withSidecarStatuses(containerStatuses({ ...input, waiting }), input)
  statuses.initContainers = statuses.initContainers.map((status) =>
    succeeded.some(({ name }) => name === status.name) ? withPastSuccess(status, pod) : status,
  )
  if (isTerminal) {
    const apps = statuses.containers.map((status) => withLastKnown(status, pod))
    const inits = statuses.initContainers.map((status) => withLastKnown(status, pod))
    // Containers whose turn has never come keep waiting.
    const lastInit = inits.at(-1)
    const isInitialized = !lastInit || hasBegun(apps) || lastInit.state?.terminated?.exitCode === 0
    const reached = Math.max(1, inits.findLastIndex((status) => hasBegun([status])) + 1)
    statuses.containers = isInitialized ? settleStatuses(apps) : apps
    statuses.initContainers = [...settleStatuses(inits.slice(0, reached)), ...inits.slice(reached)]
  } else {
    statuses.containers = statuses.containers.map((status) => withLostContainer(status, pod))
    statuses.initContainers = statuses.initContainers.map((status) => withLostContainer(status, pod))
  }
  // A Job may have counted the pod already, so its end never changes.
  const finalPhase = isTerminalPhase(pod.status?.phase) ? (pod.status?.phase as PodPhase) : undefined
  const phase = finalPhase ?? (end ? 'Failed' : phaseWithSidecars(pod, statuses, isTerminal))

  const [sandbox] = runtime.sandboxes
  const podIp = pod.spec?.hostNetwork ? hostIp : (sandbox?.ip ?? pod.status?.podIP)
  const { reason, message } = end ?? pod.status ?? {}
  return {
    phase,
    conditions: withDisruption(
      podConditions(pod, phase, statusesForConditions(pod, statuses), sandbox?.state === 'SANDBOX_READY', nowMs),
      end,
      nowMs,
    ),
    reason,
    message,
    hostIP: hostIp,
    hostIPs: allAddresses(hostIp).map((ip) => ({ ip })),
    podIP: podIp,
    podIPs: podIp ? allAddresses(podIp).map((ip) => ({ ip })) : undefined,
    startTime,
    initContainerStatuses: unlessEmpty(statuses.initContainers.map((status) => withResources(status, input))),
    ...resizeStatus(pod, runtime, input.judgeResize),
    containerStatuses: byName(statuses.containers).map((status) => withResources(status, input)),
    ephemeralContainerStatuses: unlessEmpty(ephemeralContainerStatuses(input)),
    qosClass: qos,
  }
}

/** Tells controllers that the pod has not failed by itself. Source: KEP-3329. */
function withDisruption(conditions: PodCondition[], end: PodEnd | undefined, nowMs: number): PodCondition[] {
  const type = 'DisruptionTarget'
  if (!end?.isDisruption) return conditions
  const verdict = { status: 'True', reason: 'TerminationByKubelet', message: end.message }
  return [...conditions.filter((one) => one.type !== type), condition(type, verdict, conditions, nowMs)]
}

/** Upstream leaves empty lists out. */
function unlessEmpty<T>(list: T[]): T[] | undefined {
  return list.length > 0 ? list : undefined
}

function withResources(status: ContainerStatus, { pod, runtime }: PodStatusInput): ContainerStatus {
  const container = longRunningContainers(pod).find(({ name }) => name === status.name)
  const has = status.state?.running && latestContainer(runtime, status.name)?.resources
  return container ? { ...status, ...actualResources(container, has) } : status
}
