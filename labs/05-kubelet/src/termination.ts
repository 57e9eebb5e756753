/**
 * Graceful termination: a container gets SIGTERM first, then time to finish its work, and SIGKILL only after that.
 *
 * Source: kubernetes `pkg/kubelet/kubelet.go` (syncTerminatingPod), `pkg/kubelet/kuberuntime/kuberuntime_container.go`
 * (killContainer).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'

export const DEFAULT_GRACE_SECONDS = 30
/** Every container has at least this long between SIGTERM and SIGKILL, with or without a preStop hook. */
export const MINIMUM_GRACE_AFTER_HOOK_SECONDS = 2
/** The shortest grace period, even for a pod that was deleted with `--force`. A preStop hook may run for this long. */
export const MINIMUM_GRACE_SECONDS = 1

/**
 * The pod's grace period: how long its containers have to stop.
 *
 * The spec says it in `terminationGracePeriodSeconds`; the default is `DEFAULT_GRACE_SECONDS`. A deletion may ask for
 * another one, in `metadata.deletionGracePeriodSeconds`, which then counts. It is never shorter than
 * `MINIMUM_GRACE_SECONDS`.
 *
 * @written 5.7 Find the grace period
 */
export function gracePeriodSeconds(pod: Pod): number {
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata ?? {}
  const fromSpec = pod.spec?.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS
  const seconds = deletionTimestamp ? (deletionGracePeriodSeconds ?? fromSpec) : fromSpec
  return Math.max(seconds, MINIMUM_GRACE_SECONDS)
}

/**
 * How many seconds a container gets between SIGTERM and SIGKILL: the rest of the grace period after a preStop hook that
 * ran for `hookMs` milliseconds. Without a hook, `hookMs` is 0.
 *
 * The result is in whole seconds: after 10.4 s of 30 s, 20 s are left. At least
 * `MINIMUM_GRACE_AFTER_HOOK_SECONDS` are left in any case.
 *
 * @written 5.7 Subtract the preStop hook's time
 */
export function graceAfterHook(graceSeconds: number, hookMs: number): number {
  return Math.max(graceSeconds - Math.floor(hookMs / 1000), MINIMUM_GRACE_AFTER_HOOK_SECONDS)
}

export interface TerminationPlan {
  /** The running containers. The caller stops all of them at the same time, each with this grace period. */
  readonly containers: readonly { readonly id: string; readonly name: string; readonly timeoutSeconds: number }[]
  /** Ids of the ready sandboxes. The caller stops them after all containers have stopped. */
  readonly sandboxes: readonly string[]
}

/**
 * What to stop. `timeoutSeconds` is the pod's grace period.
 *
 * @written 5.7 Plan what to stop
 */
export function planTermination(pod: Pod, status: RuntimePodStatus): TerminationPlan {
  const timeoutSeconds = gracePeriodSeconds(pod)
  return {
    containers: status.containers
      .filter(({ state }) => state === 'CONTAINER_RUNNING')
      .map(({ id, metadata: { name } }) => ({ id, name, timeoutSeconds })),
    sandboxes: status.sandboxes.filter(({ state }) => state === 'SANDBOX_READY').map(({ id }) => id),
  }
}

/**
 * Whether the kubelet may remove the Pod object now. It asks after each try to stop the pod, and cleans up the runtime
 * only after you have said yes.
 *
 * - Once the object is gone, another pod may take over its name, its disk and its address. Nothing of this pod may
 *   still be able to use them.
 * - A deletion must not hang on something that will never change.
 * - The object has the logs and the result of the pod. It goes only if somebody has asked for that: then it has a
 *   `deletionTimestamp`.
 *
 * @lab 5.7 Decide when the Pod object may be removed
 */
export function mayBeDeleted(pod: Pod, status: RuntimePodStatus): boolean {
  throw new NotImplemented(
    '5.7',
    'mayBeDeleted',
    'Decide when the Pod object may be removed',
    'labs/05-kubelet/src/termination.ts',
  )
}
