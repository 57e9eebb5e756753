/**
 * The pod's conditions, each with the time at which its status last changed. `Ready` decides whether a Service sends
 * traffic to the pod, so it must never be true too early.
 *
 * Source: kubernetes `pkg/kubelet/status/generate.go`, `pkg/kubelet/kubelet_pods.go` (generateAPIPodStatus).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ContainerStatus, Pod, PodCondition } from '#kit/api/objects.ts'
import type { PodPhase } from './phase.ts'

/** The types of conditions that the kubelet maintains, in upstream's order. */
export const KUBELET_CONDITIONS = [
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
] as const

type Verdict = Pick<PodCondition, 'status' | 'reason' | 'message'>

/**
 * The condition `Initialized`: true if all init containers are `ready`, which means that they have succeeded.
 *
 * | | status | reason | message |
 * |---|---|---|---|
 * | all are ready, or there are none | `True` | | |
 * | some are not | `False` | `ContainersNotInitialized` | `containers with incomplete status: [i1 i2]` |
 * | the pod's phase is `Succeeded` | `True` | `PodCompleted` | |
 *
 * @written 5.6 Compute the condition Initialized
 */
export function initialized(phase: PodPhase, initContainers: readonly ContainerStatus[]): Verdict {
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' }
  const incomplete = initContainers.filter(({ ready }) => !ready).map(({ name }) => name)
  if (incomplete.length === 0) return { status: 'True' }
  const message = `containers with incomplete status: [${incomplete.join(' ')}]`
  return { status: 'False', reason: 'ContainersNotInitialized', message }
}

/**
 * The condition `ContainersReady`: true if all app containers are `ready`, and never after the pod has ended.
 *
 * | | status | reason | message |
 * |---|---|---|---|
 * | all are ready | `True` | | |
 * | some are not | `False` | `ContainersNotReady` | `containers with unready status: [a b]` |
 * | the pod's phase is `Succeeded` | `False` | `PodCompleted` | |
 * | the pod's phase is `Failed` | `False` | `PodFailed` | |
 *
 * @written 5.6 Compute the condition ContainersReady
 */
export function containersReady(phase: PodPhase, containers: readonly ContainerStatus[]): Verdict {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' }
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' }
  const unready = containers.filter(({ ready }) => !ready).map(({ name }) => name)
  if (unready.length === 0) return { status: 'True' }
  const message = `containers with unready status: [${unready.join(' ')}]`
  return { status: 'False', reason: 'ContainersNotReady', message }
}

/** The condition `Ready`: true if `ContainersReady` is, and all conditions that the spec's readiness gates name. */
export function podReady(pod: Pod, containers: Verdict): Verdict {
  if (containers.status !== 'True') return containers
  const problems = (pod.spec?.readinessGates ?? []).flatMap(({ conditionType: gate }) => {
    const status = pod.status?.conditions?.find(({ type }) => type === gate)?.status
    if (status === undefined) return `corresponding condition of pod readiness gate "${gate}" does not exist.`
    return status === 'True' ? [] : `the status of pod readiness gate "${gate}" is not "True", but ${status}`
  })
  if (problems.length === 0) return { status: 'True' }
  return { status: 'False', reason: 'ReadinessGatesNotReady', message: problems.join(', ') }
}

/**
 * A condition as the API shows it: type, verdict and times. `previous` has all conditions of the pod, from the last
 * report.
 *
 * A Deployment subtracts `lastTransitionTime` from the current time, to learn for how long a condition has had its
 * `status`. `lastProbeTime` is always `NO_TIME` (from `#kit/api/no-time.ts`), which is `null` in JSON.
 *
 * @lab 5.6 Give a condition its times
 */
export function condition(
  type: string,
  verdict: Verdict,
  previous: readonly PodCondition[],
  nowMs: number,
): PodCondition {
  throw new NotImplemented('5.6', 'condition', 'Give a condition its times', 'labs/05-kubelet/src/status/conditions.ts')
}

/** All conditions of the pod. Those that other components maintain stay as they are. */
export function podConditions(
  pod: Pod,
  phase: PodPhase,
  statuses: { containers: readonly ContainerStatus[]; initContainers: readonly ContainerStatus[] },
  sandboxReady: boolean,
  nowMs: number,
): PodCondition[] {
  const previous = pod.status?.conditions ?? []
  const foreign = previous.filter(({ type }) => !KUBELET_CONDITIONS.some((own) => own === type))
  const ready = containersReady(phase, statuses.containers)
  const verdicts: Record<(typeof KUBELET_CONDITIONS)[number], Verdict> = {
    PodReadyToStartContainers: { status: sandboxReady ? 'True' : 'False' },
    Initialized: initialized(phase, statuses.initContainers),
    Ready: podReady(pod, ready),
    ContainersReady: ready,
    PodScheduled: { status: 'True' },
  }
  return [...KUBELET_CONDITIONS.map((type) => condition(type, verdicts[type], previous, nowMs)), ...foreign]
}
