/** Finds the attempt for `kubectl logs` with `attemptForLogs` of step 5.8, which does not see the pod's status. */
import type { Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import { attemptForLogs, type Parsed } from '#kubelet/container-logs.ts'

/** @param attempts those that the runtime still has, newest first */
export function findLogAttempt(
  { metadata, status }: Pod,
  container: string,
  attempts: readonly ContainerStatus[],
  previous: boolean,
): Parsed<ContainerStatus> {
  const pod = metadata?.name ?? ''
  const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = status ?? {}
  const statuses = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses]
  const state = statuses.find(({ name }) => name === container)?.state
  // Keeps the promise that a container without attempts is waiting to start.
  if (state?.terminated && attempts.length === 0 && !previous) {
    return {
      ok: false,
      message: `container "${container}" in pod "${pod}" is terminated, and the node has no log of it`,
    }
  }
  return attemptForLogs({ pod, container }, attempts, previous, state?.waiting?.reason)
}
