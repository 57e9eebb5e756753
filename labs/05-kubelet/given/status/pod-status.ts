/**
 * Computes the whole status of a pod from the state of its containers. It is always computed from scratch, so it shows
 * the actual state, and old values cannot remain.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (generateAPIPodStatus).
 */
import type { ContainerStatus, Pod, PodCondition, PodStatus } from '#kit/api/objects.ts'
import { condition, KUBELET_CONDITIONS, podConditions } from '#kubelet/status/conditions.ts'
import { byName, type ContainerStatusInput, containerStatuses } from '#kubelet/status/container-statuses.ts'
import { isTerminalPhase, type PodPhase } from '#kubelet/status/phase.ts'
import { qosClass } from '#kubelet/status/qos.ts'
import { settleStatuses } from '#kubelet/status/settle.ts'
import { ephemeralContainerStatuses } from '../containers/ephemeral-containers.ts'
import { type AllAddresses, onlyThisAddress } from '../node/dual-stack.ts'
import { isSidecar, passedInitContainers } from '../sync/pod-containers.ts'
import type { PodEnd } from '../sync/pod-end.ts'
import { allowedPod } from '../sync/resize-verdict.ts'
import { hasRestartRules, phaseWithRules, waitingWithRules } from '../sync/restart-rules.ts'
import { withLastKnown, withLostContainer, withPastSuccess } from './lost-containers.ts'
import {
  podResourceStatus,
  RESIZE_CONDITIONS,
  type ResizeInput,
  resizeConditions,
  withResources,
} from './resource-statuses.ts'
import {
  hasBegun,
  phaseWithSidecars,
  type Statuses,
  statusesForConditions,
  withSidecarStatuses,
} from './sidecar-statuses.ts'
import { formatTime } from './times.ts'

export interface PodStatusInput extends ContainerStatusInput, ResizeInput {
  readonly hostIp: string
  readonly allAddresses?: AllAddresses
  /** Whether the pod has been stopped, and will not run again. */
  readonly isTerminal: boolean
  /** Why the kubelet ended the pod, if it did. */
  readonly end?: PodEnd | undefined
}

export function generatePodStatus(input: PodStatusInput): PodStatus {
  const { pod, runtime, hostIp, allAddresses = onlyThisAddress, nowMs, isTerminal, end } = input
  const startTime = pod.status?.startTime ?? formatTime(nowMs)
  const qos = pod.status?.qosClass ?? qosClass(pod)
  const observedGeneration = pod.metadata?.generation
  if (end?.isRejection) {
    const { conditions } = pod.status ?? {}
    const { reason, message } = end
    return { observedGeneration, phase: 'Failed', reason, message, conditions, startTime, qosClass: qos }
  }
  const succeeded = passedInitContainers(pod, runtime).filter((container) => !isSidecar(container))
  // `containerStatus` tests an old reason with `shouldRestart`, which does not know that an init
  // container is done.
  const waiting = { ...input.waiting }
  for (const { name } of succeeded) delete waiting[name]
  const byRules = hasRestartRules(pod) && waitingWithRules(pod, runtime, waiting)
  const statuses = withSidecarStatuses(containerStatuses({ ...input, waiting, ...byRules }), input)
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
  const phase = finalPhase ?? (end ? 'Failed' : phaseOf(pod, statuses, isTerminal))

  const [sandbox] = runtime.sandboxes
  const podIp = pod.spec?.hostNetwork ? hostIp : (sandbox?.ip ?? pod.status?.podIP)
  const { reason, message } = end ?? pod.status ?? {}
  const isSandboxReady = sandbox?.state === 'SANDBOX_READY'
  const usual = podConditions(pod, phase, statusesForConditions(pod, statuses), isSandboxReady, nowMs)
  const conditions = [
    ...usual.filter(({ type }) => !RESIZE_CONDITIONS.includes(type)),
    ...(isTerminalPhase(phase) ? [] : resizeConditions(input)),
  ]
  const allowed = allowedPod(pod, input.judgeResize)
  const complete = (status: ContainerStatus) => withResources(status, allowed, runtime)
  return {
    observedGeneration,
    phase,
    conditions: withDisruption(conditions, end, nowMs).map((one) => withGeneration(one, pod)),
    reason,
    message,
    hostIP: hostIp,
    hostIPs: allAddresses(hostIp).map((ip) => ({ ip })),
    podIP: podIp,
    podIPs: podIp ? allAddresses(podIp).map((ip) => ({ ip })) : undefined,
    startTime,
    initContainerStatuses: unlessEmpty(statuses.initContainers.map(complete)),
    containerStatuses: byName(statuses.containers).map(complete),
    ephemeralContainerStatuses: unlessEmpty(ephemeralContainerStatuses(input)),
    qosClass: qos,
    ...podResourceStatus(allowed, input),
  }
}

function phaseOf(pod: Pod, statuses: Statuses, isTerminal: boolean): PodPhase {
  if (isTerminal || !hasRestartRules(pod)) return phaseWithSidecars(pod, statuses, isTerminal)
  return phaseWithRules(pod, statuses, (shown, containers) =>
    phaseWithSidecars(shown, { ...statuses, containers }, false),
  )
}

const OWN_CONDITIONS: readonly string[] = [...KUBELET_CONDITIONS, ...RESIZE_CONDITIONS]

/**
 * The kubelet's conditions name the generation of the spec that they describe. So a client that has changed the pod can
 * tell whether `Ready` is about its change. Source: KEP-5067.
 */
function withGeneration(one: PodCondition, { metadata }: Pod): PodCondition {
  const isOwn = OWN_CONDITIONS.includes(one.type) || one.reason === 'TerminationByKubelet'
  return isOwn && metadata?.generation ? { ...one, observedGeneration: metadata.generation } : one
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
