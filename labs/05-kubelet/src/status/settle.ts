/**
 * The last status of a pod that was stopped. No container whose turn has come may be `waiting` in it: a Job, for
 * instance, must know whether the pod failed. Those behind an unfinished init container keep waiting.
 *
 * Source: kubernetes `pkg/kubelet/status/status_manager.go` (TerminatePod).
 */
import { NO_TIME } from '#kit/api/no-time.ts'
import type { ContainerStatus } from '#kit/api/objects.ts'

/**
 * Gives every container that is still `waiting` the state `terminated`. The caller passes only those whose turn has
 * come. All other statuses stay as they are: an init container that has succeeded stays `ready`.
 *
 * - The state has the exit code 137, the reason `ContainerStatusUnknown`, and the message
 *   `The container could not be located when the pod was terminated`. `startedAt` and `finishedAt` are `NO_TIME` (from
 *   `#kit/api/no-time.ts`).
 * - If it ran before, its `lastState` still says how that run ended.
 * - It is neither `ready` nor `started`.
 *
 * @written 5.7 End the containers that still wait
 */
export function settleStatuses(statuses: readonly ContainerStatus[]): ContainerStatus[] {
  return statuses.map((status) => {
    if (!status.state?.waiting) return status
    const terminated = {
      exitCode: 137,
      reason: 'ContainerStatusUnknown',
      message: 'The container could not be located when the pod was terminated',
      startedAt: NO_TIME,
      finishedAt: NO_TIME,
    }
    return { ...status, state: { terminated }, ready: false, started: false }
  })
}
