/**
 * The pod's phase: one word that sums up the states of all of its containers, for people and for controllers. It is
 * computed again each time, from the container statuses alone.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (getPhase).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ContainerStatus, Pod } from '#kit/api/objects.ts'

export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed'

/**
 * The pod's phase. A Job replaces a pod that has `Failed`, so a wrong phase can make the same work run twice.
 *
 * - `Succeeded` and `Failed` are final: nothing of the pod runs, and nothing will run again. It has `Succeeded` if the
 *   last run of each container, init containers included, ended with exit code 0.
 * - Before that, it is `Pending` while an init container has not succeeded, or an app container has never run.
 * - Otherwise it is `Running`.
 *
 * The restart policy says what will run again: `Always` (the default) restarts every app container, `OnFailure` those
 * that failed, and `Never` none. Init containers run until they succeed, but only once under `Never`. App containers
 * start only after all of them have succeeded.
 *
 * Example: a pod's only container is `waiting`. That alone does not tell you the phase.
 *
 * @param isTerminal the pod was stopped because it is being deleted, so nothing will start in it any more
 * @lab 5.6 Compute the pod's phase
 */
export function podPhase(
  pod: Pod,
  containers: readonly ContainerStatus[],
  initContainers: readonly ContainerStatus[],
  isTerminal = false,
): PodPhase {
  throw new NotImplemented('5.6', 'podPhase', "Compute the pod's phase", 'labs/05-kubelet/src/status/phase.ts')
}

/** The exit code of the last attempt that ended; undefined while the container runs, or if it has never run. */
export function exitCode({ state, lastState }: ContainerStatus): number | undefined {
  if (state?.running) return undefined
  return (state?.terminated ?? lastState?.terminated)?.exitCode
}

export function isTerminalPhase(phase: string | undefined): boolean {
  return phase === 'Succeeded' || phase === 'Failed'
}
