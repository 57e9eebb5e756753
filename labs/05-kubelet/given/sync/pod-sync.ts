/**
 * One sync of one pod: read the actual state, compute the actions, carry them out, and report the new state. Your functions
 * compute the actions. This file contains only the calls, in their order.
 *
 * A sync may fail at any point. Then it is simply called again: each step does its work, or finds that the work is done.
 *
 * Source: kubernetes `pkg/kubelet/kubelet.go` (SyncPod, SyncTerminatingPod, SyncTerminatedPod),
 * `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (SyncPod).
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { isTerminalPhase } from '#kubelet/status/phase.ts'
import { mayBeDeleted } from '#kubelet/termination.ts'
import { withEphemeralContainers } from '../containers/ephemeral-containers.ts'
import { LOST_SANDBOX, withLostRuns } from '../runtime/lost-runs.ts'
import { attemptsOf, nothingRunning, type RuntimePodStatus, readPodStatus } from '../runtime/runtime-pod-status.ts'
import { generatePodStatus } from '../status/pod-status.ts'
import { hasGone } from '../status/status-writer.ts'
import { containersInStartOrder, eventSubject } from './pod-containers.ts'
import { endOf, type PodEnd, rejectionOf } from './pod-end.ts'
import { withRestartsToResize } from './resize-containers.ts'
import { planResize, resizePod } from './resize-pod.ts'
import { allowedPod } from './resize-verdict.ts'
import { computeActions } from './sidecar-actions.ts'
import { readAhead, startContainers } from './start-containers.ts'
import { killContainer, stopEverything } from './stop-containers.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'
import { refreshVolumes } from './volume-refresh.ts'

/** Syncs a pod that should run, or that has ended by itself. Returns the time after which to do it again, even if nothing happens. */
export async function syncPod(parts: SyncParts, pod: Stored<Pod>, memory: PodMemory): Promise<number | undefined> {
  const { uid } = pod.metadata
  const hasEnd = isTerminalPhase(pod.status?.phase) || memory.end || memory.order
  const verdict = hasEnd ? undefined : await parts.admission.judge(pod, !memory.isNew)
  if (verdict?.kind === 'undecided') return verdict.askAfterMs
  const misfit = verdict?.kind === 'refused' ? verdict.end : undefined
  const rejection = memory.isNew ? rejectionOf(pod) : undefined
  const before = memory.isNew ? remember(parts, pod, nothingRunning) : await readPod(parts, pod)
  memory.isNew = false
  if (isTerminalPhase(pod.status?.phase)) {
    await terminate(parts, pod, memory, before)
    if (showsRunning(pod)) report(parts, uid, await readPod(parts, pod), memory, true)
    await releasePod(parts, uid)
    return undefined
  }
  const knownEnd = memory.end ?? misfit
  const { end = memory.order?.end ?? rejection, askAfterMs } = knownEnd
    ? { end: knownEnd }
    : await endOf(parts, pod, memory)
  if (end) {
    await endPod(parts, pod, memory, before, end)
    return undefined
  }
  if (before.sandboxes.every(({ id }) => id === LOST_SANDBOX)) report(parts, uid, before, memory)

  const resizes = planResize(parts, pod, before)
  const probes = { failed: parts.prober.failed(uid), verdicts: parts.prober.verdicts(uid) }
  const needed = withRestartsToResize(computeActions(pod, before, probes), resizes.due)
  const actions = withEphemeralContainers(needed, pod, before)
  if (actions.killPod) await stopEverything(parts, pod, before)
  const killing = Promise.all(actions.containersToKill.map((target) => killContainer(parts, pod, target)))
  const mayTakeLong = actions.containersToKill.length > 0 && !actions.killPod
  await (mayTakeLong ? reportReadinessDuring(killing, parts, uid, before, memory) : killing)
  const resizeAfterMs = actions.killPod ? undefined : await resizePod(parts, pod, memory, actions.sandboxId, resizes)

  let retryAfterMs: number | undefined
  if (actions.containersToStart.length > 0) {
    // The containers that were just killed have ended now, which `before` does not show.
    const current = actions.containersToKill.length > 0 ? await readPod(parts, pod) : before
    retryAfterMs = await startContainers(parts, allowedPod(pod, parts.judgeResize), memory, current, actions)
  }
  const isAsBefore =
    !actions.killPod &&
    [actions.containersToKill, actions.containersToStart, resizes.due].every((one) => one.length === 0)
  const after = isAsBefore ? before : await readPod(parts, pod)
  followProbes(parts, pod, after)
  const isOver = actions.killPod && !actions.createSandbox
  report(parts, uid, after, memory, isOver && isCutShort(parts, pod, after))
  const podIp = after.sandboxes[0]?.ip ?? parts.hostIp
  if (isRunning(after)) readAhead(parts, pod, memory, podIp)
  const volumesAfterMs = isRunning(after) ? await refreshVolumes(parts, pod, memory, podIp) : undefined
  if (isOver) await releasePod(parts, uid)
  await removeOldAttempts(parts, pod, after)
  return soonest(askAfterMs, resizeAfterMs, retryAfterMs, volumesAfterMs)
}

/** A hung container uses its whole grace period, and must get no traffic in that time if its readiness probe fails. */
function reportReadinessDuring(
  killing: Promise<unknown>,
  parts: SyncParts,
  podUid: string,
  status: RuntimePodStatus,
  memory: PodMemory,
): Promise<void> {
  const reportNow = () => report(parts, podUid, status, memory)
  // The readiness probe may have failed together with the liveness probe.
  reportNow()
  return parts.prober.followReadinessDuring(killing, podUid, reportNow)
}

/**
 * With the restart policy Never, a pod ends with its sandbox. If a container has not had its turn, the pod would wait
 * for it for ever.
 */
function isCutShort(parts: SyncParts, pod: Stored<Pod>, runtime: RuntimePodStatus): boolean {
  const input = { ...parts, pod, runtime, waiting: {}, probes: {}, nowMs: parts.clock.now(), isTerminal: false }
  return pod.spec?.restartPolicy === 'Never' && !isTerminalPhase(generatePodStatus(input).phase)
}

function showsRunning({ status }: Pod): boolean {
  const { initContainerStatuses = [], containerStatuses = [] } = status ?? {}
  return [...initContainerStatuses, ...containerStatuses].some(({ state }) => state?.running)
}

/** Ends the pod for good. Its status says why. */
async function endPod(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  before: RuntimePodStatus,
  end: PodEnd,
): Promise<void> {
  if (!memory.end) parts.recorder.record(eventSubject(pod), end.event.type, end.reason, end.event.message)
  memory.end = end
  const { graceSeconds: terminationGracePeriodSeconds } = end
  const hurried = { ...pod, spec: { ...pod.spec!, terminationGracePeriodSeconds } }
  await terminate(parts, terminationGracePeriodSeconds === undefined ? pod : hurried, memory, before)
  report(parts, pod.metadata.uid, await readPod(parts, pod), memory, true, end)
  await releasePod(parts, pod.metadata.uid)
}

/**
 * Stops the pod's containers for good. Their readiness probes continue until then, so a server that is shutting down
 * can become unready. The pod's worker is waiting here, so such a change is reported without a sync.
 */
async function terminate(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  status: RuntimePodStatus,
): Promise<void> {
  const { uid } = pod.metadata
  if (isRunning(status)) parts.prober.followOnlyReadiness(uid, () => report(parts, uid, status, memory))
  await stopEverything(parts, pod, status)
  parts.prober.forget(uid)
}

/** A pod that has ended keeps its object, for its logs and its status. It loses its address, its Secrets and its credentials. */
async function releasePod(
  { addresses, podData, tokens, certificates, host }: SyncParts,
  podUid: string,
): Promise<void> {
  addresses.release(podUid)
  podData.forget(podUid)
  tokens.forget(podUid)
  certificates.forget(podUid)
  await host.removeFilledVolumes(podUid)
}

async function readPod(parts: SyncParts, pod: Stored<Pod>): Promise<RuntimePodStatus> {
  return remember(parts, pod, await readRuntime(parts, pod))
}

async function readRuntime({ runtime, host }: SyncParts, pod: Stored<Pod>): Promise<RuntimePodStatus> {
  const { uid } = pod.metadata
  return host.withTerminationMessages(runtime, pod, await readPodStatus(runtime, uid))
}

/** Adds the runs that only the pod's status still knows. */
function remember({ clock }: SyncParts, pod: Stored<Pod>, actual: RuntimePodStatus): RuntimePodStatus {
  return withLostRuns(pod, actual, clock.now())
}

function isRunning({ containers }: RuntimePodStatus): boolean {
  return containers.some(({ state }) => state === 'CONTAINER_RUNNING')
}

function soonest(...delays: (number | undefined)[]): number | undefined {
  const known = delays.filter((delay) => delay !== undefined)
  return known.length > 0 ? Math.min(...known) : undefined
}

/** Syncs a pod that is being deleted, or that the API server no longer has. Returns true when nothing of the pod is left. */
export async function syncTerminatingPod(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  goneFromApi: () => boolean,
): Promise<boolean> {
  const { uid, name, namespace } = pod.metadata
  if (goneFromApi()) parts.prober.forget(uid)
  parts.podData.forget(uid)
  await terminate(parts, pod, memory, await readPod(parts, pod))
  const stopped = await readRuntime(parts, pod)
  if (!goneFromApi()) {
    if (!mayBeDeleted(pod, stopped)) return false
    report(parts, uid, stopped, memory, true)
    await parts.statuses.flush(uid)
    try {
      await parts.client.delete(resources.pods, { namespace, name }, { gracePeriodSeconds: 0, preconditions: { uid } })
    } catch (error) {
      // The object is deleted already, or another pod has this name now. In both cases there is nothing to delete.
      if (!hasGone(error, pod) && !hasReason(error, 'Conflict')) throw error
    }
  }
  await Promise.all(stopped.sandboxes.map(({ id }) => parts.runtime.removePodSandbox(id)))
  await Promise.all(stopped.containers.map(({ id }) => parts.runtime.removeContainer(id)))
  await parts.host.removeVolumes(uid)
  parts.addresses.release(uid)
  parts.backoff.forget(`${uid}/`)
  parts.images.forget(uid)
  parts.tokens.forget(uid)
  parts.certificates.forget(uid)
  return true
}

/** Queues the pod's status for the API server. */
export function report(
  parts: SyncParts,
  podUid: string,
  runtime: RuntimePodStatus,
  memory: PodMemory,
  isTerminal = false,
  end?: PodEnd,
): void {
  const waiting = { ...memory.waiting }
  const probes = parts.prober.verdicts(podUid)
  const nowMs = parts.clock.now()
  const { groupResources, resizeError } = memory
  parts.statuses.write(podUid, (pod) =>
    generatePodStatus({ ...parts, pod, runtime, waiting, probes, nowMs, isTerminal, end, groupResources, resizeError }),
  )
}

/** Starts and stops probes. If that fails, the pod must run all the same. */
function followProbes({ prober, hostIp, log }: SyncParts, pod: Stored<Pod>, status: RuntimePodStatus): void {
  const running = status.containers.filter(({ state }) => state === 'CONTAINER_RUNNING')
  try {
    prober.follow(pod, running, status.sandboxes[0]?.ip ?? hostIp)
  } catch (error) {
    log.error(`probes of pod ${pod.metadata.namespace}/${pod.metadata.name}`, error)
  }
}

/** Keeps the two newest attempts of each container: the older one is for `kubectl logs --previous`. */
async function removeOldAttempts({ runtime }: SyncParts, pod: Pod, status: RuntimePodStatus): Promise<void> {
  const old = containersInStartOrder(pod).flatMap(({ name }) => attemptsOf(status, name).slice(2))
  await Promise.all(old.map(({ id }) => runtime.removeContainer(id)))
}
