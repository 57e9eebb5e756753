/**
 * The rule for the status that a kubelet reports: a pod moves forward only, and its containers start in their order.
 */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import type { History } from './history.ts'
import { isFinished, isReady, isSidecar, statusOf } from './pod-state.ts'
import { changes, nameOf, type WriteRule } from './rule.ts'

const SECOND_MS = 1_000

export const podLifecycle: WriteRule<Pod> = {
  name: 'pod-lifecycle',
  statement:
    'A pod moves forward only: init containers first, restarts as its policy says, and no way back from its end',
  exception:
    'A container restarts with any policy when its image or its resources change. ' +
    'With OnFailure, it also restarts if it ends with the code 0 after a failed probe or hook.',
  keptBy: [
    '05-kubelet/status/phase.ts#podPhase',
    '05-kubelet/status/conditions.ts#containersReady',
    '05-kubelet/pod-actions.ts#computePodActions',
    '05-kubelet/restart-policy.ts#shouldRestart',
    '05-kubelet/probes.ts#observeAnswer',
  ],
  resource: 'pods',
  appliesTo: ({ before, after, by }) => !!before && !!after && by.startsWith('kubelet'),
  check(write, { cluster, history }) {
    const before = write.before!
    const pod = write.after!
    const wrong =
      wrongPhase(before, pod) ??
      wrongReadiness(pod, cluster.clock.now()) ??
      wrongRestart(before, pod, history) ??
      wrongOrder(before, pod, cluster.clock.now())
    return wrong && `${nameOf(pod)} ${wrong}`
  },
}

const isNeverReady = ({ readinessProbe }: Container) => readinessProbe?.exec?.command?.join() === 'false'

/** The first readiness gate whose condition is not true. */
export function closedGateOf({ spec, status }: Pod): string | undefined {
  const isOpen = (gate: string) => status?.conditions?.some(({ type, status }) => type === gate && status === 'True')
  return spec?.readinessGates?.map(({ conditionType }) => conditionType).find((gate) => !isOpen(gate))
}

function wrongPhase(before: Pod, pod: Stored<Pod>): string | undefined {
  const { containers, restartPolicy } = pod.spec!
  const { phase, reason } = pod.status ?? {}
  if (isFinished(before) && phase !== before.status?.phase) return `went from ${before.status?.phase} to ${phase}`
  const failed = containers.find((container) => statusOf(pod, container)?.state?.terminated?.exitCode !== 0)
  if (phase === 'Succeeded' && failed) return `has succeeded, although its container ${failed.name} has not`
  if (phase === 'Pending' && haveAllBegun(pod)) return 'is Pending, although all its containers have run'
  const unborn = containers.find((container) => !statusOf(pod, container)?.containerID)
  if (phase === 'Succeeded' && unborn) return `has succeeded, although its container ${unborn.name} has never run`
  const isEndedByOthers = pod.metadata.deletionTimestamp || reason || isFinished(before)
  if (!isFinished(pod) || isEndedByOthers) return undefined
  if (restartPolicy === 'Always') return `is ${phase}, with the restart policy Always`
  const running = containers.find((container) => statusOf(pod, container)?.state?.running)
  return running && `is ${phase}, although its container ${running.name} runs`
}

/** In a new sandbox, the init containers run again, and the pod is Pending again. */
function haveAllBegun(pod: Pod): boolean {
  const { containers, initContainers = [] } = pod.spec!
  const hasRun = (container: Container) => {
    const { state, lastState } = statusOf(pod, container) ?? {}
    return state?.running ?? state?.terminated ?? lastState?.terminated
  }
  const isDone = (container: Container) => statusOf(pod, container)?.state?.terminated?.exitCode === 0
  return containers.every(hasRun) && initContainers.every((one) => isSidecar(one) || isDone(one))
}

function wrongReadiness(pod: Pod, nowMs: number): string | undefined {
  const { containers, initContainers = [] } = pod.spec!
  const unready = containers.find((container) => !statusOf(pod, container)?.ready || isNeverReady(container))
  if (isReady(pod) && unready) return `is ready, although its container ${unready.name} is not`
  for (const container of [...initContainers, ...containers]) {
    const { state, ready } = statusOf(pod, container) ?? {}
    const delays = [container.startupProbe, container.readinessProbe].map((probe) => probe?.initialDelaySeconds ?? 0)
    const probedMs = Date.parse(state?.running?.startedAt ?? '') + Math.max(...delays) * SECOND_MS
    if (ready && nowMs < probedMs) return `calls ${container.name} ready before its probes have run`
  }
  return undefined
}

function wrongRestart(before: Pod, pod: Stored<Pod>, history: History): string | undefined {
  const { containers, restartPolicy } = pod.spec!
  for (const [index, container] of containers.entries()) {
    const { restartCount = 0, state, lastState } = statusOf(pod, container) ?? {}
    const earlierCount = statusOf(before, container)?.restartCount ?? 0
    if (restartCount < earlierCount) return `forgot restarts of ${container.name}`
    if (state?.waiting?.reason === 'CrashLoopBackOff' && !lastState?.terminated) {
      return `has ${container.name} in a crash loop, and does not say how it has ended`
    }
    if (restartCount === 0 || restartPolicy === 'Always') continue
    const canBeKilled = container.livenessProbe || container.startupProbe || container.lifecycle?.postStart
    if (restartPolicy === 'OnFailure' && (lastState?.terminated?.exitCode !== 0 || canBeKilled)) continue
    const [, ...updates] = history.writesOf(pod)
    if (updates.some((update) => changes<Pod>(update, ({ spec }) => spec?.containers[index]))) continue
    return `restarted ${container.name}, with the restart policy ${restartPolicy}`
  }
  return undefined
}

/** Containers start in the order of the spec. Each waits for the init containers and sidecars before it. */
function wrongOrder(before: Pod, pod: Pod, nowMs: number): string | undefined {
  const { containers, initContainers = [] } = pod.spec!
  for (const [index, container] of [...initContainers, ...containers].entries()) {
    const { state, restartCount } = statusOf(pod, container) ?? {}
    if (!state?.running || statusOf(before, container)?.state?.running) continue
    for (const earlier of initContainers.slice(0, index)) {
      if (!isSidecar(earlier) && statusOf(pod, earlier)?.state?.terminated?.exitCode !== 0) {
        return `runs ${container.name} before its init container ${earlier.name} has succeeded`
      }
      if (isSidecar(earlier) && restartCount === 0 && isStartingFirstTime(pod, earlier, nowMs)) {
        return `runs ${container.name} before its sidecar ${earlier.name} has started`
      }
    }
  }
  return undefined
}

/** A sidecar counts as started only after its startup probe. */
function isStartingFirstTime(pod: Pod, sidecar: Container, nowMs: number): boolean {
  const { restartCount, state, lastState } = statusOf(pod, sidecar) ?? {}
  if (restartCount !== 0 || lastState?.terminated) return false
  const delayMs = (sidecar.startupProbe?.initialDelaySeconds ?? 0) * SECOND_MS
  return !!state?.waiting || nowMs < Date.parse(state?.running?.startedAt ?? '') + delayMs
}
