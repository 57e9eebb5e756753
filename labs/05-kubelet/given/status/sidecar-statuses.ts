/**
 * What sidecars mean for the status of their pod: it is ready when they are, and succeeds or fails without them, as
 * soon as they have stopped.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (getPhase), `pkg/kubelet/status/generate.go`.
 */
import type { ContainerStatus, Pod } from '#kit/api/objects.ts'
import { type ContainerStatusInput, containerStatus } from '#kubelet/status/container-statuses.ts'
import { isTerminalPhase, type PodPhase, podPhase } from '#kubelet/status/phase.ts'
import { isSidecar, sidecarsOf } from '../sync/pod-containers.ts'

export interface Statuses {
  containers: ContainerStatus[]
  initContainers: ContainerStatus[]
}

/** A sidecar's status is that of an app container that always restarts. */
export function withSidecarStatuses(statuses: Statuses, input: ContainerStatusInput): Statuses {
  const { spec } = input.pod
  if (!spec || sidecarsOf(input.pod).length === 0) return statuses
  const pod = { ...input.pod, spec: { ...spec, restartPolicy: 'Always' } }
  const initContainers = (spec.initContainers ?? []).map((container, position) =>
    isSidecar(container) ? containerStatus(container, { ...input, pod }) : statuses.initContainers[position]!,
  )
  return { ...statuses, initContainers }
}

/** `podPhase` knows nothing of sidecars. It sees only those that hold up the start of the pod. */
export function phaseWithSidecars(pod: Pod, { containers, initContainers }: Statuses, isTerminal: boolean): PodPhase {
  const isOne = sidecarTest(pod)
  const seen = initContainers.filter((one) => !isOne(one) || !(one.started || hasBegun(containers)))
  const waiting = seen.map((one) => (isOne(one) ? { ...one, state: { waiting: {} }, lastState: {} } : one))
  const phase = podPhase(pod, containers, waiting, isTerminal)
  const isStopping = initContainers.some((one) => isOne(one) && one.state?.running)
  return isTerminalPhase(phase) && isStopping ? 'Running' : phase
}

/**
 * The statuses as the conditions need them. A sidecar counts for `Ready`. For `Initialized`, it is enough that it has
 * started, or that the app containers have. A pod stays initialized while its init containers run again in a new
 * sandbox.
 */
export function statusesForConditions(pod: Pod, statuses: Statuses): Statuses {
  const { containers, initContainers } = statuses
  const isOne = sidecarTest(pod)
  const hasAppRun = containers.some(({ state }) => state?.running || state?.terminated?.containerID)
  return {
    containers: [...initContainers.filter(isOne), ...containers],
    initContainers: initContainers.map((one) =>
      isOne(one) ? { ...one, ready: one.started || hasBegun(containers) } : { ...one, ready: one.ready || hasAppRun },
    ),
  }
}

function sidecarTest(pod: Pod): (status: ContainerStatus) => boolean {
  const names = new Set(sidecarsOf(pod).map(({ name }) => name))
  return ({ name }) => names.has(name)
}

/** Whether one of these containers has started, so that all init containers before it were done at some time. */
export function hasBegun(containers: readonly ContainerStatus[]): boolean {
  return containers.some(({ state, lastState }) => !state?.waiting || lastState?.terminated !== undefined)
}
