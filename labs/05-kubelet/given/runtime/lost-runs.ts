/**
 * Runs that must not be repeated, although the runtime has lost them: the cluster was stopped, or somebody has removed
 * a container. Only the pod's status still knows that they have happened.
 *
 * Such a run is added to the runtime's data as a container that has exited. Nothing is decided here. The restart policy
 * of step 5.2 treats that container like any other.
 *
 * Guarantee: the result has each reported run of a pod with the policy `Never`, each reported run of an app
 * container that its policy does not repeat, and each reported ephemeral container.
 */
import type { ContainerStatus as ApiContainerStatus, Pod, Stored } from '#kit/api/objects.ts'
import type { ContainerStatus, PodSandbox } from '#kit/contracts/cri.ts'
import { LOST } from '../status/lost-containers.ts'
import { containersInStartOrder } from '../sync/pod-containers.ts'
import { KILLED, restartsAfter } from '../sync/restart-rules.ts'
import { attemptsOf, type RuntimePodStatus } from './runtime-pod-status.ts'

/** The id of a sandbox that the runtime does not have any more. */
export const LOST_SANDBOX = 'lost'

/** What the pod's status says about the containers that must not run again. */
export function finalRuns(pod: Pod): ApiContainerStatus[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  if (getsNoNewSandbox(pod)) return [...initContainerStatuses, ...containerStatuses]
  return containerStatuses.filter((reported) => isFinal(pod, reported))
}

/** @param pod must not be newer than `actual`, or a container that has just started would count as lost */
export function withLostRuns(pod: Stored<Pod>, actual: RuntimePodStatus, nowMs: number): RuntimePodStatus {
  // If the present sandbox may be a new one, a lost run must not count as part of it. Otherwise, the init containers
  // would be skipped there.
  const sandboxId = (getsNoNewSandbox(pod) && actual.sandboxes[0]?.id) || LOST_SANDBOX
  const lost = [...finalRuns(pod), ...(pod.status?.ephemeralContainerStatuses ?? [])]
    .filter((reported) => isLost(reported, actual))
    .map((reported) => asExited(reported, sandboxId, nowMs))
  let containers = actual.containers.filter(({ id }) => !lost.some((run) => run.id === id))
  for (const run of lost) containers = insertInOrder(run, containers, pod)
  // With Docker, containers can outlive their sandbox. Without any sandbox, the pod would look like a new one.
  const hasLostSandbox = actual.sandboxes.length === 0 && containers.length > 0
  return { sandboxes: hasLostSandbox ? [lostSandbox(pod)] : actual.sandboxes, containers }
}

/**
 * The list must begin with the newest container. The times in a pod's status
 * have whole seconds, so within one second, the order of the spec decides.
 */
function insertInOrder(run: ContainerStatus, containers: readonly ContainerStatus[], pod: Pod): ContainerStatus[] {
  const names = containersInStartOrder(pod).map(({ name }) => name)
  const secondOf = ({ createdAtMs }: ContainerStatus) => Math.floor(createdAtMs / 1000)
  const isOlder = (other: ContainerStatus) => {
    if (other.metadata.name === run.metadata.name) return true
    if (secondOf(other) !== secondOf(run)) return secondOf(other) < secondOf(run)
    return names.indexOf(other.metadata.name) < names.indexOf(run.metadata.name)
  }
  const index = containers.findIndex(isOlder)
  if (index === -1) return [...containers, run]
  const createdAtMs = Math.max(run.createdAtMs, containers[index]!.createdAtMs)
  return containers.toSpliced(index, 0, { ...run, createdAtMs })
}

/** For a pod that has started a container. */
function getsNoNewSandbox(pod: Pod): boolean {
  const isDone = pod.status?.containerStatuses?.every((reported) => isFinal(pod, reported)) ?? false
  return pod.spec?.restartPolicy === 'Never' || isDone
}

/** A container that is lost while it runs counts as killed. */
function isFinal(pod: Pod, { name, state }: ApiContainerStatus): boolean {
  return !state?.waiting && !restartsAfter(pod, name, state?.terminated?.exitCode ?? KILLED)
}

/** While Docker removes a container, the state of that container is unknown. */
function isLost({ name, containerID, restartCount }: ApiContainerStatus, actual: RuntimePodStatus): boolean {
  const isKnown = ({ state, metadata }: ContainerStatus) =>
    state === 'CONTAINER_RUNNING' || (state !== 'CONTAINER_UNKNOWN' && metadata.attempt >= restartCount)
  return Boolean(containerID) && !attemptsOf(actual, name).some(isKnown)
}

function asExited(reported: ApiContainerStatus, podSandboxId: string, nowMs: number): ContainerStatus {
  const { name, containerID = '', restartCount, image, imageID, state } = reported
  const { exitCode, reason = '', message = '' } = state?.terminated ?? LOST
  const startedAtMs = parseTime((state?.terminated ?? state?.running)?.startedAt) ?? nowMs
  const finishedAtMs = parseTime(state?.terminated?.finishedAt) ?? nowMs
  return {
    id: withoutRuntimeName(containerID),
    podSandboxId,
    metadata: { name, attempt: restartCount },
    state: 'CONTAINER_EXITED',
    image,
    imageRef: withoutRuntimeName(imageID),
    // A container that could not be started has the start time 0.
    createdAtMs: startedAtMs || finishedAtMs,
    startedAtMs,
    finishedAtMs,
    exitCode,
    reason,
    message,
    labels: {},
    annotations: {},
  }
}

function lostSandbox({ metadata: { name, namespace = 'default', uid } }: Stored<Pod>): PodSandbox {
  const metadata = { name, namespace, uid, attempt: 0 }
  return { id: LOST_SANDBOX, metadata, state: 'SANDBOX_NOTREADY', createdAtMs: 0, labels: {} }
}

/** "docker://4f2a" becomes "4f2a". */
function withoutRuntimeName(id: string): string {
  return id.replace(/^[\w-]+:\/\//, '')
}

function parseTime(time: string | null | undefined): number | undefined {
  return time ? Date.parse(time) : undefined
}
