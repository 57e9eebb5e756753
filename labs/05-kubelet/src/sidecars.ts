/**
 * Sidecars: containers that run beside the app containers, from before their start until after their end, such as a
 * proxy or a log shipper. In the spec, a sidecar is an init container with `restartPolicy: Always`.
 *
 * Guarantee: while app containers run, their sidecars have started before them and stop after them. And a sidecar never
 * keeps a finished pod alive.
 *
 * Source: KEP-753; kubernetes `pkg/kubelet/kuberuntime/kuberuntime_container.go` (computeInitContainerActions),
 * `kuberuntime_termination_order.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'

/**
 * What `initProgress` (step 5.2) gets to see instead of a sidecar. It knows only ordinary init containers:
 *
 * | `state` | `initProgress` |
 * |---|---|
 * | `CONTAINER_CREATED` | starts this container |
 * | `CONTAINER_RUNNING` | waits |
 * | `CONTAINER_EXITED`, with `exitCode` 0 | continues with the next container |
 * | `CONTAINER_EXITED`, with another `exitCode` | starts it again, or ends the pod if its restart policy is `Never` |
 *
 * Return a copy of the sidecar with which `initProgress` does the right thing. Only `state` and `exitCode` may differ.
 * A sidecar must run, however it has ended and whatever the pod's restart policy is. The next container may start as
 * soon as the sidecar runs and has started.
 *
 * @param hasStarted its startup probe, if any, has succeeded
 * @lab 5.10 Show a sidecar as an ordinary init container
 */
export function asInitContainer(sidecar: ContainerStatus, hasStarted: boolean): ContainerStatus {
  throw new NotImplemented(
    '5.10',
    'asInitContainer',
    'Show a sidecar as an ordinary init container',
    'labs/05-kubelet/src/sidecars.ts',
  )
}

/**
 * The names of the sidecars that the kubelet must start besides what `initProgress` starts, in the order of the spec.
 *
 * Containers start in the order of the spec, first `initContainers`, then `containers`, and all over again in a new
 * sandbox. `initProgress` continues at the last one that has an attempt there, and never goes back. But once a
 * sidecar's turn has come, it must keep running in the newest sandbox. It must not start before its turn, and not
 * twice.
 *
 * @lab 5.10 Restart sidecars that ended
 */
export function sidecarsToRestart(pod: Pod, status: RuntimePodStatus): string[] {
  throw new NotImplemented(
    '5.10',
    'sidecarsToRestart',
    'Restart sidecars that ended',
    'labs/05-kubelet/src/sidecars.ts',
  )
}

/**
 * The order in which the running containers stop: groups of names. All containers of a group stop at the same time, and
 * a group begins when the one before has stopped.
 *
 * A container may need its sidecars until it has stopped. A sidecar may need those before it in the spec, and any other
 * container may need all of them. The pod has one grace period for everything, so return as few groups as possible.
 *
 * @param running the names of the running containers, in any order
 * @lab 5.10 Order the containers for the stop
 */
export function stopOrder(pod: Pod, running: readonly string[]): string[][] {
  throw new NotImplemented('5.10', 'stopOrder', 'Order the containers for the stop', 'labs/05-kubelet/src/sidecars.ts')
}
