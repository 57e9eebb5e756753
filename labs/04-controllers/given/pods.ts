/** Questions about one pod that several controllers ask. Given. Source: kubernetes `pkg/api/v1/pod/util.go`. */
import type { Container, Pod, PodCondition } from '#kit/api/objects.ts'

/** Whether the pod counts as a replica: it is neither finished nor being deleted. */
export function isActive(pod: Pod): boolean {
  return !isFinished(pod) && pod.metadata?.deletionTimestamp === undefined
}

/** Whether all containers have stopped and will not start again. */
export function isFinished(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
}

export function podCondition(pod: Pod, type: string): PodCondition | undefined {
  return pod.status?.conditions?.find((condition) => condition.type === type)
}

/** Whether the pod may get traffic. */
export function isReady(pod: Pod): boolean {
  return podCondition(pod, 'Ready')?.status === 'True'
}

/** When the pod became ready, in milliseconds since the epoch; undefined if it is not ready. */
export function readySinceMs(pod: Pod): number | undefined {
  const condition = podCondition(pod, 'Ready')
  if (condition?.status !== 'True') return undefined
  return Date.parse(condition.lastTransitionTime ?? pod.metadata?.creationTimestamp ?? '')
}

/** Whether the pod has been ready for at least `minReadySeconds`. */
export function isAvailable(pod: Pod, minReadySeconds: number, nowMs: number): boolean {
  const sinceMs = readySinceMs(pod)
  if (sinceMs === undefined) return false
  return minReadySeconds === 0 || sinceMs + minReadySeconds * 1000 <= nowMs
}

/** The containers that keep running: the ordinary ones, and the sidecars. */
export function lastingContainers({ spec }: Pod): Container[] {
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? []
  return [...(spec?.containers ?? []), ...sidecars]
}

/** A limit is a number of pods, or a percentage of all, rounded up: 2 or "25%". */
export function shareOf(limit: number | string, whole: number): number {
  return typeof limit === 'number' ? limit : Math.ceil((Number.parseInt(limit, 10) * whole) / 100)
}
