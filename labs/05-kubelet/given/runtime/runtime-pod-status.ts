/**
 * The container runtime's data about one pod: the actual state. The Pod object is the desired state. All decisions
 * of the kubelet compare these two.
 *
 * Source: kubernetes `pkg/kubelet/container/runtime.go` (PodStatus).
 */
import type { ContainerStatus, PodSandbox, RuntimeService } from '#kit/contracts/cri.ts'

/** Both lists begin with the newest. */
export interface RuntimePodStatus {
  readonly sandboxes: readonly PodSandbox[]
  /** All containers that the runtime still has, including init containers and earlier attempts. */
  readonly containers: readonly ContainerStatus[]
}

export const nothingRunning: RuntimePodStatus = { sandboxes: [], containers: [] }

/** The newest attempt of the container with that name. */
export function latestContainer(status: RuntimePodStatus, name: string): ContainerStatus | undefined {
  return status.containers.find((container) => container.metadata.name === name)
}

/** All attempts of the container with that name, newest first. */
export function attemptsOf(status: RuntimePodStatus, name: string): readonly ContainerStatus[] {
  return status.containers.filter((container) => container.metadata.name === name)
}

/** Asks the runtime. Leaves out containers that are removed in the meantime. */
export async function readPodStatus(runtime: RuntimeService, podUid: string): Promise<RuntimePodStatus> {
  const [sandboxes, containers] = await Promise.all([
    runtime.listPodSandbox({ podUid }),
    runtime.listContainers({ podUid }),
  ])
  // The lists have neither the sandbox's address nor the exit codes.
  const [closerSandboxes, closerContainers] = await Promise.all([
    Promise.all(sandboxes.map(({ id }) => runtime.podSandboxStatus(id))),
    Promise.all(containers.map(({ id }) => runtime.containerStatus(id))),
  ])
  return {
    sandboxes: closerSandboxes.filter((sandbox) => sandbox !== undefined).sort(lastAttemptFirst),
    containers: newestFirst(closerContainers.filter((container) => container !== undefined)),
  }
}

/**
 * Sorts by the time of creation, because each container counts its own attempts. The attempts of one container then
 * fill its places in the order of their numbers, which is right even if the clock was set back between them.
 */
function newestFirst(containers: readonly ContainerStatus[]): ContainerStatus[] {
  const byAttempt = containers.toSorted(lastAttemptFirst)
  const byTime = byAttempt.toSorted((a, b) => b.createdAtMs - a.createdAtMs)
  return byTime.flatMap(({ metadata }) => {
    const index = byAttempt.findIndex((container) => container.metadata.name === metadata.name)
    return byAttempt.splice(index, 1)
  })
}

function lastAttemptFirst(a: PodSandbox | ContainerStatus, b: PodSandbox | ContainerStatus): number {
  return b.metadata.attempt - a.metadata.attempt || b.createdAtMs - a.createdAtMs
}
