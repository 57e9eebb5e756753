/** Rules for the kubelet: the status of a pod tells the truth, and its containers run as its spec says. */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { isActive, isFinished, isReady } from './pod-state.ts'
import { changes, type EndRule, nameOf, problem, type WriteRule } from './rule.ts'

const isSidecar = ({ restartPolicy }: Container) => restartPolicy === 'Always'
const statusesOf = ({ status }: Pod) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
const statusOf = (pod: Pod, container: Pick<Container, 'name'>) =>
  statusesOf(pod).find(({ name }) => name === container.name)
const alwaysFails = ({ readinessProbe }: Container) => readinessProbe?.exec?.command?.join() === 'false'

export const podLifecycle: WriteRule<Pod> = {
  name: 'pod-lifecycle',
  statement:
    'A pod moves forward only: init containers first, restarts as its policy says, and no way back from its end',
  keptBy: [
    '05-kubelet/status/phase.ts#podPhase',
    '05-kubelet/status/conditions.ts#containersReady',
    '05-kubelet/pod-actions.ts#computePodActions',
    '05-kubelet/restart-policy.ts#shouldRestart',
    '05-kubelet/probes.ts#observeAnswer',
  ],
  resource: 'pods',
  check({ before, after: pod, by }, { cluster }) {
    if (!before || !pod || !by.startsWith('kubelet')) return undefined
    const wrong = wrongStep(before, pod) ?? wrongStart(before, pod, cluster.clock.now())
    return wrong && `${nameOf(pod)} ${wrong}`
  },
}

function wrongStep(before: Pod, pod: Stored<Pod>): string | undefined {
  const { containers, restartPolicy } = pod.spec!
  const { phase, reason } = pod.status ?? {}
  if (isFinished(before) && phase !== before.status?.phase) return `went from ${before.status?.phase} to ${phase}`
  const isEndedByOthers = pod.metadata.deletionTimestamp || reason || isFinished(before)
  if (isFinished(pod) && restartPolicy === 'Always' && !isEndedByOthers)
    return `is ${phase}, with the restart policy Always`
  const failure = containers.find((one) => statusOf(pod, one)?.state?.terminated?.exitCode !== 0)
  if (phase === 'Succeeded' && failure) return `has succeeded, although its container ${failure.name} has not`
  const unready = containers.find((one) => !statusOf(pod, one)?.ready || alwaysFails(one))
  if (isReady(pod) && unready) return `is ready, although its container ${unready.name} is not`
  const working = containers.find((one) => statusOf(pod, one)?.state?.running)
  if (isFinished(pod) && working && !isEndedByOthers) return `is ${phase}, although its container ${working.name} runs`
  for (const container of containers) {
    const { restartCount = 0, lastState } = statusOf(pod, container) ?? {}
    if (restartCount < (statusOf(before, container)?.restartCount ?? 0)) return `forgot restarts of ${container.name}`
    const mayRestart =
      restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && lastState?.terminated?.exitCode !== 0)
    if (restartCount > 0 && !mayRestart) return `restarted ${container.name}, with the restart policy ${restartPolicy}`
  }
  return undefined
}

/** Containers start in the order of the spec. Each waits for the init containers before it, and counts as started only after its probe. */
function wrongStart(before: Pod, pod: Stored<Pod>, nowMs: number): string | undefined {
  const { containers, initContainers = [] } = pod.spec!
  for (const [place, container] of [...initContainers, ...containers].entries()) {
    const { state, ready, restartCount } = statusOf(pod, container) ?? {}
    if (!state?.running) continue
    const probes = [container.startupProbe, container.readinessProbe]
    const delayMs = 1000 * Math.max(...probes.map((probe) => probe?.initialDelaySeconds ?? 0))
    if (ready && nowMs < Date.parse(state.running.startedAt ?? '') + delayMs)
      return `calls ${container.name} ready before its probes have run`
    if (statusOf(before, container)?.state?.running) continue
    for (const earlier of initContainers.slice(0, place)) {
      const status = statusOf(pod, earlier)
      if (!isSidecar(earlier) && status?.state?.terminated?.exitCode !== 0)
        return `runs ${container.name} before its init container ${earlier.name} has succeeded`
      const dueMs =
        Date.parse(status?.state?.running?.startedAt ?? '') + 1000 * (earlier.startupProbe?.initialDelaySeconds ?? 0)
      const isFirst = restartCount === 0 && status?.restartCount === 0 && !status.lastState?.terminated
      if (isSidecar(earlier) && isFirst && (status.state?.waiting || nowMs < dueMs))
        return `runs ${container.name} before its sidecar ${earlier.name} has started`
    }
  }
  return undefined
}

export const uniqueAddresses: WriteRule<Pod> = {
  name: 'unique-addresses',
  statement: 'No two pods that run have the same address',
  keptBy: ['05-kubelet/pod-ips.ts#nextPodIp'],
  resource: 'pods',
  check(write, { cluster }) {
    const pod = write.after
    if (!pod?.status?.podIP || pod.spec?.hostNetwork || !changes<Pod>(write, ({ status }) => status?.podIP))
      return undefined
    // The status of a pod that has just ended may still show its address, so the runtimes are asked.
    return Promise.all(cluster.nodes.map(({ runtime }) => runtime.listPodSandbox({}))).then((sandboxes) => {
      const users = sandboxes.flat().filter(({ state, ip }) => state === 'SANDBOX_READY' && ip === pod.status?.podIP)
      const names = users.map(({ metadata }) => metadata.name)
      return users.length > 1 ? `The pods ${names.join(' and ')} both have the address ${pod.status?.podIP}` : undefined
    })
  },
}

export const containersStopFirst: WriteRule<Pod> = {
  name: 'containers-stop-first',
  statement: 'The kubelet removes a pod only when its containers and its sandbox have stopped',
  keptBy: ['05-kubelet/termination.ts#mayBeDeleted'],
  resource: 'pods',
  check({ before: pod, after, by }, { cluster }) {
    const node = cluster.nodes.find(({ name }) => by === `kubelet-${name}`)
    if (!pod || after || !node) return undefined
    return node.runtime.listPodSandbox({}).then((sandboxes) => {
      const runs = sandboxes.some(
        ({ state, metadata }) => state === 'SANDBOX_READY' && metadata.uid === pod.metadata.uid,
      )
      return runs ? `${nameOf(pod)} was removed, and still runs on ${node.name}` : undefined
    })
  },
}

/** Times in objects have no fractions of a second, and a container has two seconds after its preStop hook in any case. */
const GRACE_SLACK_MS = 3_500

export const gracefulTermination: WriteRule<Pod> = {
  name: 'graceful-termination',
  statement: 'A container that ignores SIGTERM is killed at the end of its grace period, and sidecars stop after it',
  keptBy: [
    '05-kubelet/termination.ts#gracePeriodSeconds',
    '05-kubelet/termination.ts#graceAfterHook',
    '05-kubelet/sidecars.ts#stopOrder',
  ],
  resource: 'pods',
  check(write, { cluster, history, faults }) {
    const { before, after: pod, by } = write
    if (!before || !pod?.metadata.deletionTimestamp || isFinished(before) || !isFinished(pod)) return undefined
    const hasExited = cluster.moves.some((move) => move.type === 'exit-container' && move.pod === write.name)
    const [deletion, hurry] = history
      .writesOf(pod)
      .filter((other) => other.before && changes<Pod>(other, ({ metadata }) => metadata.deletionGracePeriodSeconds))
    // A container of a pod that was not ready may have been stopped for a failed probe.
    if (!by.startsWith('kubelet') || faults.wasEverHit(by) || hasExited || hurry) return undefined
    if (!deletion || !isReady(deletion.before!)) return undefined
    const endOf = (one: Container) => Date.parse(statusOf(pod, one)?.state?.terminated?.finishedAt ?? '')
    const killed = pod.spec!.containers.find((one) => statusOf(pod, one)?.state?.terminated?.exitCode === 137)
    if (!killed) return undefined
    const lateMs = endOf(killed) - Date.parse(pod.metadata.deletionTimestamp)
    if (Math.abs(lateMs) > GRACE_SLACK_MS)
      return `${nameOf(pod)} was killed ${Math.abs(lateMs) / 1000} s ${lateMs < 0 ? 'before' : 'after'} the end of its grace period`
    const early = pod.spec!.initContainers?.find((one) => isSidecar(one) && endOf(one) < endOf(killed))
    return early && `${nameOf(pod)} lost its sidecar ${early.name} while ${killed.name} still ran`
  },
}

export const podsRun: EndRule = {
  name: 'pods-run',
  statement: 'A pod with a node runs each container once and says so, and no container runs without its pod',
  keptBy: [
    '05-kubelet/pod-actions.ts#computePodActions',
    '05-kubelet/pod-worker.ts#nextStep',
    '05-kubelet/pleg.ts#diffRelist',
    '05-kubelet/status/container-statuses.ts#containerStatus',
  ],
  async *check({ cluster, history }) {
    for (const node of cluster.nodes) {
      const running = (await node.runtime.listContainers({})).filter(({ state }) => state === 'CONTAINER_RUNNING')
      for (const { labels, metadata } of running) {
        const last = history.lastWrite(labels[criLabels.podUid] ?? '')
        const pod = (last?.after ?? last?.before) as Stored<Pod> | undefined
        if (pod && (!last?.after || isFinished(pod)))
          yield problem(pod, `has ended, but its container ${metadata.name} runs`)
      }
      for (const pod of cluster.list<Pod>(resources.pods).filter(isActive)) {
        if (pod.spec?.nodeName !== node.name) continue
        const own = running.filter(({ labels }) => labels[criLabels.podUid] === pod.metadata.uid)
        const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? []).filter(isSidecar)]
        const wrong = containers.find((container) => {
          const [one, another] = own.filter(({ metadata }) => metadata.name === container.name)
          const status = statusOf(pod, container)
          return !one || another || !status?.state?.running || status.restartCount !== one.metadata.attempt
        })
        if (wrong)
          yield problem(pod, `does not run ${wrong.name} as reported: ${JSON.stringify(statusOf(pod, wrong)?.state)}`)
        else if (!isReady(pod) && !containers.some(alwaysFails)) yield problem(pod, 'runs, but is not ready')
      }
    }
  },
}
