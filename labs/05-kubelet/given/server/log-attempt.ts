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
  // `attemptForLogs` takes a container without attempts for one that is waiting to start.
  if (state?.terminated && attempts.length === 0 && !previous) {
    return {
      ok: false,
      message: `container "${container}" in pod "${pod}" is terminated, and the node has no log of it`,
    }
  }
  return attemptForLogs({ pod, container }, attempts.map(withStartTime), previous, state?.waiting?.reason)
}

/**
 * Step 5.8 may take the start time 0 to mean that an attempt is still waiting. But an attempt whose
 * command does not exist has ended with that time.
 */
function withStartTime(attempt: ContainerStatus): ContainerStatus {
  if (attempt.state === 'CONTAINER_CREATED' || attempt.startedAtMs > 0) return attempt
  return { ...attempt, startedAtMs: attempt.createdAtMs }
}
