/**
 * Stops a pod's containers: the preStop hook, SIGTERM, the grace period, SIGKILL.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/kuberuntime_container.go` (killContainer).
 */
import type { Container, Pod, Probe, Stored } from '#kit/api/objects.ts'
import { stopOrder } from '#kubelet/sidecars.ts'
import { graceAfterHook, gracePeriodSeconds, planTermination } from '#kubelet/termination.ts'
import { runPreStop } from '../containers/lifecycle-hooks.ts'
import type { RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { eventSubject, findContainer, sidecarsOf } from './pod-containers.ts'
import type { SyncParts } from './sync-parts.ts'

/** Stops all containers at the same time, each with the pod's grace period. Then the sidecars, one by one, then the sandboxes. */
export async function stopEverything(parts: SyncParts, pod: Stored<Pod>, status: RuntimePodStatus): Promise<void> {
  const plan = planTermination(pod, status)
  const names = plan.containers.map(({ name }) => name)
  const order = sidecarsOf(pod).length > 0 ? stopOrder(withEphemeralAsApps(pod), names) : [names]
  let turn: Promise<void> | undefined
  const stopping = order.map((group) => {
    const before = turn
    const containers = plan.containers.filter(({ name }) => group.includes(name))
    const stopped = containers.map(({ id, name, timeoutSeconds }) =>
      stopContainer(parts, pod, id, name, timeoutSeconds, `Stopping container ${name}`, before),
    )
    turn = Promise.all(stopped).then(() => {})
    return turn
  })
  await Promise.all(stopping)
  await Promise.all(plan.sandboxes.map((id) => parts.runtime.stopPodSandbox(id)))
}

/**
 * `stopOrder` expects each running container among the init containers or the
 * app containers.
 */
function withEphemeralAsApps(pod: Pod): Pod {
  const { containers = [], ephemeralContainers = [] } = pod.spec ?? {}
  return { ...pod, spec: { ...pod.spec, containers: [...containers, ...(ephemeralContainers as Container[])] } }
}

/** Stops one container, or stops it to replace it, while the pod keeps running. */
export async function killContainer(
  parts: SyncParts,
  pod: Stored<Pod>,
  { id, name, message }: { id: string; name: string; message: string },
): Promise<void> {
  const probe = failedProbeOf(parts, pod, id, name)
  await stopContainer(parts, pod, id, name, probe?.terminationGracePeriodSeconds ?? gracePeriodSeconds(pod), message)
}

function failedProbeOf({ prober }: SyncParts, pod: Stored<Pod>, id: string, name: string): Probe | undefined {
  const { liveness, startup } = prober.failed(pod.metadata.uid)
  const container = findContainer(pod, name)
  if (liveness.includes(id)) return container?.livenessProbe
  return startup.includes(id) ? container?.startupProbe : undefined
}

async function stopContainer(
  parts: SyncParts,
  pod: Stored<Pod>,
  id: string,
  name: string,
  graceSeconds: number,
  message: string,
  turn?: Promise<void>,
): Promise<void> {
  const container = findContainer(pod, name)
  parts.recorder.record(eventSubject(pod, container), 'Normal', 'Killing', message)
  const preStop = container?.lifecycle?.preStop
  if (!preStop && !turn) {
    return parts.runtime.stopContainer(id, graceAfterHook(graceSeconds, 0))
  }

  const startedMs = parts.clock.now()
  if (preStop) {
    const failure = await runPreStop(parts, preStop, container, id, pod.status?.podIP ?? parts.hostIp, graceSeconds)
    if (failure !== undefined) {
      parts.log.warn(
        `preStop hook of container ${name} in pod ${pod.metadata.namespace}/${pod.metadata.name}: ${failure}`,
      )
      // Without the reason: the command may contain a password, and many people can read events.
      parts.recorder.record(eventSubject(pod, container), 'Warning', 'FailedPreStopHook', 'PreStopHook failed')
    }
  }
  // The hook does not wait for the turn, and its time and the turn's both count.
  await turn
  await parts.runtime.stopContainer(id, graceAfterHook(graceSeconds, parts.clock.now() - startedMs))
}
