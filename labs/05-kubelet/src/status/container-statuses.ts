/**
 * What the pod's status says about each container: its current state (`state`), how the attempt before ended
 * (`lastState`), how often it was restarted, and whether it is ready for traffic.
 *
 * A container is waiting, running or terminated. When it is waiting, people first look at the reason:
 * `ContainerCreating`, `ErrImagePull`, `CrashLoopBackOff`.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (convertToAPIContainerStatuses).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ContainerStatus as ApiContainerStatus, Container, ContainerState, Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { formatTime } from '#kubelet/given/status/times.ts'

/** Why the kubelet could not start a container when it last tried. */
export interface WaitingReason {
  /** `CrashLoopBackOff`, `ErrImagePull`, `ImagePullBackOff`, `CreateContainerConfigError`, … */
  readonly reason: string
  readonly message: string
}

/** The current results of a container's readiness and startup probes. Absent: there is no such probe. */
export interface ProbeVerdict {
  readonly ready?: boolean
  readonly started?: boolean
}

export interface ContainerStatusInput {
  readonly pod: Pod
  readonly runtime: RuntimePodStatus
  /** By container name. It may be old: the container may run by now. */
  readonly waiting: Readonly<Record<string, WaitingReason>>
  /** By container id. */
  readonly probes: Readonly<Record<string, ProbeVerdict>>
  /** "docker". A `containerID` is then "docker://<id>". */
  readonly runtimeName: string
}

/**
 * The API's state of one attempt.
 *
 * - It runs: `running`, with `startedAt`.
 * - It has exited: `terminated`, with `exitCode`, `reason`, `startedAt`, `finishedAt`, `containerID`, and the `message`
 *   if it is not empty.
 * - It was only created, or there is no attempt: `waiting`, with `waitingReason` as the reason.
 *
 * @written 5.6 Compute the state of one attempt
 */
export function apiState(
  attempt: ContainerStatus | undefined,
  waitingReason: string,
  runtimeName: string,
): ContainerState {
  if (attempt?.state === 'CONTAINER_RUNNING') return { running: { startedAt: formatTime(attempt.startedAtMs) } }
  if (attempt?.state === 'CONTAINER_EXITED') {
    return {
      terminated: {
        exitCode: attempt.exitCode,
        reason: attempt.reason,
        message: attempt.message || undefined,
        startedAt: formatTime(attempt.startedAtMs),
        finishedAt: formatTime(attempt.finishedAtMs),
        containerID: `${runtimeName}://${attempt.id}`,
      },
    }
  }
  return { waiting: { reason: waitingReason } }
}

/**
 * The status of one app container. A user must see in it what the container does now, and why it was last restarted.
 *
 * - `state` is what it does now. Before its first start, it waits as `ContainerCreating`, or as `PodInitializing` if
 *   the pod has init containers.
 * - `waiting` says why the last try to start it has failed. This reason and its message are the `state`, but only while
 *   they are true: the container should run (`shouldRestart` from `../restart-policy.ts`), and does not.
 * - `lastState` says how the previous run ended: the run before the current one, or before the one that the container
 *   is waiting to start. It is `{}` if there is no such attempt, or if that one has not exited.
 * - `restartCount` counts all restarts, although the runtime keeps only the last few attempts.
 * - `started`: it runs, and its startup probe, if any, has succeeded. `ready`: it is started, and its readiness probe,
 *   if any, succeeds.
 * - `image`, `imageID` (see `imageId` below) and `containerID` come from the newest attempt. Before the first attempt,
 *   `image` is the one in the spec, `imageID` is empty, and there is no `containerID`.
 *
 * Example: attempt 5 has exited with 3, and attempt 6 with 4. The container waits as `CrashLoopBackOff`. The user must
 * not take 3 for the last exit code.
 *
 * @lab 5.6 Compute the status of an app container
 */
export function containerStatus(container: Container, input: ContainerStatusInput): ApiContainerStatus {
  throw new NotImplemented(
    '5.6',
    'containerStatus',
    'Compute the status of an app container',
    'labs/05-kubelet/src/status/container-statuses.ts',
  )
}

/**
 * The status of one init container. It is computed like that of an app container, with two differences: init containers
 * have no probes, and `ready` means that the container has succeeded, with exit code 0.
 *
 * @written 5.6 Compute the status of an init container
 */
export function initContainerStatus(container: Container, input: ContainerStatusInput): ApiContainerStatus {
  const status = containerStatus(container, { ...input, probes: {} })
  return { ...status, ready: status.state?.terminated?.exitCode === 0 }
}

/** In the spec's order. */
export function containerStatuses(input: ContainerStatusInput): {
  containers: ApiContainerStatus[]
  initContainers: ApiContainerStatus[]
} {
  const { containers = [], initContainers = [] } = input.pod.spec ?? {}
  return {
    containers: containers.map((container) => containerStatus(container, input)),
    initContainers: initContainers.map((container) => initContainerStatus(container, input)),
  }
}

/** Upstream reports app containers by name; init containers keep the spec's order, in which they run. */
export function byName(statuses: readonly ApiContainerStatus[]): ApiContainerStatus[] {
  return [...statuses].sort((a, b) => (a.name < b.name ? -1 : 1))
}

function imageId({ imageRef }: ContainerStatus, runtimeName: string): string {
  return imageRef === '' ? '' : `${runtimeName}://${imageRef}`
}
