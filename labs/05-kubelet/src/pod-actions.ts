/**
 * The heart of `syncPod`: compares a pod's spec with what the runtime has, and returns what must be done.
 *
 * It is level-triggered: it looks at how things are, and never at the events before. The same input gives the same
 * actions, and when all is as it should be, there are none. So a kubelet that was restarted, or that missed ten events,
 * still does the right thing.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (computePodActions), `util/util.go`
 * (PodSandboxChanged).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'

export interface ContainerToKill {
  readonly id: string
  readonly name: string
  /**
   * For the pod's events:
   *
   * - `Container main definition changed, will be restarted`
   * - `Container main failed liveness probe, will be restarted`, or the same with `startup`. Under the policy `Never`,
   *   the message ends with `probe`, because the container will not be restarted.
   */
  readonly message: string
}

export interface PodActions {
  /**
   * Stop all containers and sandboxes of the pod, before anything else. Without `createSandbox`, this also tells the
   * caller that the pod has ended, even if nothing is left to stop.
   */
  readonly killPod: boolean
  readonly createSandbox: boolean
  /** The attempt of the sandbox to create. */
  readonly attempt: number
  /** The sandbox to put containers into, unless one is created. */
  readonly sandboxId: string | undefined
  readonly containersToKill: readonly ContainerToKill[]
  /** Names of containers. An init container is started alone. */
  readonly containersToStart: readonly string[]
}

/** Ids of the running containers whose probe has reached its failure threshold. */
export interface FailedProbes {
  readonly liveness: readonly string[]
  readonly startup: readonly string[]
}

export const noFailedProbes: FailedProbes = { liveness: [], startup: [] }

/**
 * Whether the pod needs a new sandbox. All its containers must share one network that works. So the pod keeps its
 * newest sandbox only if that is ready, and if no other sandbox of the pod is ready.
 *
 * If the pod keeps its sandbox, `sandboxId` is the id. Otherwise, `attempt` is the number of the new one. A pod counts
 * its sandboxes from 0, and the runtime may have removed the older ones.
 *
 * @lab 5.2 Decide whether the pod needs a new sandbox
 */
export function sandboxToCreate(status: RuntimePodStatus): { create: boolean; attempt: number; sandboxId?: string } {
  throw new NotImplemented(
    '5.2',
    'sandboxToCreate',
    'Decide whether the pod needs a new sandbox',
    'labs/05-kubelet/src/pod-actions.ts',
  )
}

export type InitProgress =
  | { readonly kind: 'done' }
  | { readonly kind: 'start'; readonly name: string }
  /** An init container runs. */
  | { readonly kind: 'wait' }
  /** An init container failed, and the restart policy is Never: the pod has failed. */
  | { readonly kind: 'failed' }

/**
 * What to do about the pod's init containers. They prepare the newest sandbox for the app containers. They run there
 * one after the other, in the order of the spec, each until it has succeeded (exit code 0), and then never again. A
 * failed one runs again, unless the restart policy is `Never`. An attempt whose `reason` is `OOMKilled` has failed even
 * with the exit code 0, because the kernel has killed a part of its work.
 *
 * You remember nothing from the last call, and `status` is not a complete history:
 *
 * - It may still have attempts from an earlier sandbox of the pod (`podSandboxId`).
 * - An init container that has succeeded may be removed from it, as soon as any later container is there.
 * - An attempt may have been created, but never started.
 *
 * Example: the init containers are i1, i2 and i3. The runtime has only i2, which runs. It would be wrong to start i1.
 *
 * @lab 5.2 Find the next init container
 */
export function initProgress(pod: Pod, status: RuntimePodStatus): InitProgress {
  throw new NotImplemented('5.2', 'initProgress', 'Find the next init container', 'labs/05-kubelet/src/pod-actions.ts')
}

/**
 * What to do for this pod now. The caller first kills, then creates the sandbox, then starts containers. It calls you
 * again after each change.
 *
 * - A pod that cannot keep its sandbox is killed as a whole, and a container that is killed in this way has failed. The
 *   same actions create the new sandbox, and start what comes first in it.
 * - The restart policy holds across sandboxes. One rule is stricter: under `Never`, a pod that has any container in the
 *   runtime gets no new sandbox.
 * - No app container starts before the init containers are done in its sandbox.
 * - A running app container is killed if its probe has failed, and then counts as failed. If `definitionChanged` (in
 *   `./restart-policy.ts`), it is killed and started again under every policy, whatever its probes say. In both cases,
 *   it is in `containersToKill`, and its new start is part of the same actions.
 * - A sandbox holds an address. A pod in which no app container will run any more has ended: it keeps no sandbox, and
 *   gets no new one.
 *
 * For a pod's first sandbox, `killPod` may be true or false, because there is nothing to stop.
 *
 * A pod that is being deleted needs no rule of its own here: as soon as the caller notices the deletion, it stops the
 * pod and no longer calls you. Until then, `shouldRestart` says no for its containers, and the rules above still hold.
 *
 * Example: under `OnFailure`, the sandbox has stopped. Container a has exited with 0, and b still runs. `shouldRestart`
 * says no to both, but this pod has not ended.
 *
 * @lab 5.2 Compute the actions for a pod
 */
export function computePodActions(
  pod: Pod,
  status: RuntimePodStatus,
  failedProbes: FailedProbes = noFailedProbes,
): PodActions {
  throw new NotImplemented(
    '5.2',
    'computePodActions',
    'Compute the actions for a pod',
    'labs/05-kubelet/src/pod-actions.ts',
  )
}
