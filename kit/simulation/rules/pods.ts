/** Rules for the containers of a pod: they run as the spec says, and stop as it says. These rules ask the runtimes. */
import type { Container, PersistentVolumeClaim, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import type { SimulatedNode } from '../machine.ts'
import type { History } from './history.ts'
import { closedGateOf } from './pod-lifecycle.ts'
import { claimsOf, isActive, isFinished, isReady, isSidecar, statusOf } from './pod-state.ts'
import { LONGEST_PAUSE_MS } from './restarts.ts'
import { changes, type EndRule, EXCUSED, nameOf, objectOf, problem, type WriteRule } from './rule.ts'

/** The exit code of a process that got SIGKILL. */
const KILLED = 137
/**
 * Times in objects have no fractions of a second, and a container has two seconds after its preStop hook in any case.
 */
const GRACE_SLACK_MS = 3_500
/** A container that waits for one of these reasons needs a change by its user. */
const USER_ERRORS = /^(InvalidImageName|CreateContainerConfigError)/
const IMAGE_ERRORS = /^(ErrImage|ImagePullBackOff)/
const CRASH_LOOP_RESTARTS = 2
/** No container waits longer than this for its restart. */
const MAX_WAIT_MS = LONGEST_PAUSE_MS + 10_000
/** The types of volumes that the kubelet can always make. */
const LOCAL_VOLUMES = ['emptyDir', 'downwardAPI', 'persistentVolumeClaim', 'ephemeral'] as const

export const uniqueAddresses: WriteRule<Pod> = {
  name: 'unique-addresses',
  statement: 'No two pods that run have the same address',
  keptBy: ['05-kubelet/pod-ips.ts#nextPodIp'],
  resource: 'pods',
  appliesTo: (write) =>
    !!write.after?.status?.podIP && !write.after.spec?.hostNetwork && changes<Pod>(write, (pod) => pod.status?.podIP),
  async check(write, { cluster }) {
    const address = write.after?.status?.podIP
    // The status of a pod that has just ended may still show its address, so the runtimes are asked.
    const sandboxes = await Promise.all(cluster.nodes.map(({ runtime }) => runtime.listPodSandbox({})))
    const users = sandboxes.flat().filter(({ state, ip }) => state === 'SANDBOX_READY' && ip === address)
    const names = users.map(({ metadata }) => metadata.name)
    return users.length > 1 ? `The pods ${names.join(' and ')} both have the address ${address}` : undefined
  },
}

export const containersStopFirst: WriteRule<Pod> = {
  name: 'containers-stop-first',
  statement: 'The kubelet removes a pod only when its containers and its sandbox have stopped',
  keptBy: ['05-kubelet/termination.ts#mayBeDeleted'],
  resource: 'pods',
  appliesTo: ({ after, by }) => !after && by.startsWith('kubelet'),
  async check(write, { cluster }) {
    const pod = write.before!
    const node = cluster.nodes.find(({ name }) => write.by === `kubelet-${name}`)
    const sandboxes = (await node?.runtime.listPodSandbox({})) ?? []
    const runs = sandboxes.some(({ state, metadata }) => state === 'SANDBOX_READY' && metadata.uid === pod.metadata.uid)
    return runs ? `${nameOf(pod)} was removed, and still runs on ${node?.name}` : undefined
  },
}

export const gracefulTermination: WriteRule<Pod> = {
  name: 'graceful-termination',
  statement:
    'A container that ignores SIGTERM is killed at the end of its grace period, ' +
    'and sidecars stop after it, the last one first',
  exception:
    'The rule does not judge a pod that was deleted twice, had a container crash, or whose kubelet had a fault, ' +
    'nor a container that a probe can have stopped. An eviction by the kubelet may kill a container earlier.',
  keptBy: [
    '05-kubelet/termination.ts#gracePeriodSeconds',
    '05-kubelet/termination.ts#graceAfterHook',
    '05-kubelet/sidecars.ts#stopOrder',
  ],
  resource: 'pods',
  appliesTo({ before, after: pod, by }) {
    if (!before || !pod?.metadata.deletionTimestamp || !by.startsWith('kubelet')) return false
    return !isFinished(before) && isFinished(pod) && killedContainerOf(pod) !== undefined
  },
  check(write, { cluster, history, faults }) {
    const pod = write.after!
    const [deletion, secondDeletion] = history
      .writesOf(pod)
      .filter((other) => other.before && changes<Pod>(other, ({ metadata }) => metadata.deletionGracePeriodSeconds))
    if (!deletion || secondDeletion) return EXCUSED
    const killed = killedContainerOf(pod)!
    if (!isReady(deletion.before!) && (killed.livenessProbe || killed.startupProbe)) return EXCUSED
    const hasCrashed = cluster.moves.some((move) => move.type === 'exit-container' && move.pod === write.name)
    if (hasCrashed || faults.wasHit(write.by, deletion.atMs)) return EXCUSED

    const endOf = (container: Container) => Date.parse(statusOf(pod, container)?.state?.terminated?.finishedAt ?? '')
    const lateMs = endOf(killed) - Date.parse(pod.metadata.deletionTimestamp!)
    // A hard eviction has a grace period of its own, also if the pod is deleted at the same time.
    if (pod.status?.reason === 'Evicted' && lateMs < -GRACE_SLACK_MS) return EXCUSED
    if (Math.abs(lateMs) > GRACE_SLACK_MS) {
      const distance = `${Math.abs(lateMs) / 1000} s ${lateMs < 0 ? 'before' : 'after'}`
      return `${nameOf(pod)} was killed ${distance} the end of its grace period`
    }
    const inStartOrder = [...(pod.spec!.initContainers ?? []).filter(isSidecar), killed]
    for (const [index, sidecar] of inStartOrder.entries()) {
      const user = inStartOrder.slice(index + 1).find((later) => endOf(sidecar) < endOf(later))
      if (user) return `${nameOf(pod)} lost its sidecar ${sidecar.name} while ${user.name} still ran`
    }
    return undefined
  },
}

function killedContainerOf(pod: Pod): Container | undefined {
  return pod.spec?.containers.find((container) => {
    const { exitCode, reason } = statusOf(pod, container)?.state?.terminated ?? {}
    // A container that has never run gets this exit code, too.
    return exitCode === KILLED && reason !== 'OOMKilled' && reason !== 'ContainerStatusUnknown'
  })
}

export const podsRun: EndRule = {
  name: 'pods-run',
  statement: 'A pod with a node runs each container once and says so, and no container or sandbox runs without its pod',
  exception:
    'The rule does not judge a pod that lacks an image, a volume or a setting, or whose init container still runs. ' +
    'A container may be in its back-off or have ended for good, ' +
    'and a readiness probe or gate may keep the pod from being ready.',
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
        if (last && hasEnded(last)) {
          yield problem(objectOf(last), `has ended, but its container ${metadata.name} runs`)
        }
      }
      for (const { state, metadata } of await node.runtime.listPodSandbox({})) {
        const last = history.lastWrite(metadata.uid)
        if (state === 'SANDBOX_READY' && last && hasEnded(last)) {
          yield problem(objectOf(last), 'has ended, but keeps its sandbox and its address')
        }
      }
      for (const pod of cluster.list<Pod>(resources.pods).filter(isActive)) {
        if (pod.spec?.nodeName !== node.name || lacksVolume(pod, cluster) || (await lacksImage(pod, node))) continue
        const own = running.filter(({ labels }) => labels[criLabels.podUid] === pod.metadata.uid)
        if (own.length === 0 && hasLostClaim(pod, cluster, history)) continue
        const attempts = own.map(({ metadata }) => metadata)
        const wrong = wrongContainers(pod, attempts, cluster.clock.now())
        if (wrong) yield problem(pod, wrong)
      }
    }
  },
}

const hasEnded = (last: Write) => !last.after || isFinished(objectOf<Pod>(last))

/** Whether a container waits for an image that the node really does not have. */
async function lacksImage(pod: Pod, { runtime }: SimulatedNode): Promise<boolean> {
  for (const container of [...(pod.spec!.initContainers ?? []), ...pod.spec!.containers]) {
    const isWaiting = IMAGE_ERRORS.test(statusOf(pod, container)?.state?.waiting?.reason ?? '')
    if (isWaiting && !(await runtime.imageStatus(container.image ?? ''))) return true
  }
  return false
}

/** @param running the pod's containers that the runtime runs */
function wrongContainers(
  pod: Pod,
  running: readonly { name: string; attempt: number }[],
  nowMs: number,
): string | undefined {
  const { containers, initContainers = [] } = pod.spec!
  const attemptsOf = (container: Container) => running.filter(({ name }) => name === container.name)
  const waitsForUser = (container: Container) =>
    USER_ERRORS.test(statusOf(pod, container)?.state?.waiting?.reason ?? '')
  const isInitializing = initContainers.some((container) => !isSidecar(container) && attemptsOf(container).length > 0)
  const all = [...initContainers, ...containers]
  if (isInitializing || all.some(waitsForUser) || all.some((one) => keepsCrashing(pod, one, nowMs))) return undefined

  const lasting = [...containers.filter((one) => !hasEndedForGood(pod, one)), ...initContainers.filter(isSidecar)]
  const isOver = containers.every((container) => hasEndedForGood(pod, container))
  if (isOver) return `is ${pod.status?.phase}, although all its containers have ended`
  for (const container of lasting) {
    const [first, second] = attemptsOf(container)
    const { state, restartCount } = statusOf(pod, container) ?? {}
    if (first && !second && state?.running && restartCount === first.attempt) continue
    return `does not run ${container.name} as reported: ${JSON.stringify(state)}`
  }
  const canBeReady = containers.every((one) => lasting.includes(one)) && lasting.every(isAlwaysReady)
  return canBeReady && !closedGateOf(pod) && !isReady(pod) ? 'runs, but is not ready' : undefined
}

/** Whether the container ends again and again, and a kubelet that misreads its probes cannot be the reason. */
function keepsCrashing(pod: Pod, container: Container, nowMs: number): boolean {
  const { state, lastState, restartCount = 0 } = statusOf(pod, container) ?? {}
  const probes = [container.livenessProbe, container.startupProbe].flatMap((probe) => probe ?? [])
  const endsByItself = probes.length === 0 || probes.some(({ exec }) => exec?.command?.join() === 'false')
  const waitedMs = nowMs - Date.parse((state?.terminated ?? lastState?.terminated)?.finishedAt ?? '')
  return endsByItself && restartCount >= CRASH_LOOP_RESTARTS && !state?.running && waitedMs < MAX_WAIT_MS
}

function hasEndedForGood(pod: Pod, container: Container): boolean {
  const exitCode = statusOf(pod, container)?.state?.terminated?.exitCode
  const { restartPolicy } = pod.spec!
  return (restartPolicy === 'Never' && exitCode !== undefined) || (restartPolicy === 'OnFailure' && exitCode === 0)
}

/** The rule does not know what other probes answer. */
function isAlwaysReady({ readinessProbe }: Container): boolean {
  return !readinessProbe || readinessProbe.exec?.command?.join() === 'true'
}

/** Whether a volume needs an object that is missing, or is of a type that the kubelet cannot mount. */
function lacksVolume({ metadata, spec }: Stored<Pod>, cluster: SimulatedCluster): boolean {
  type Source = { name?: string; optional?: boolean } | undefined
  const lacks = (kind: 'configMaps' | 'secrets', source: Source) =>
    !!source && !source.optional && !cluster.get(resources[kind], source.name ?? '', metadata.namespace)
  return (spec?.volumes ?? []).some((volume) => {
    const { configMap, secret, projected, hostPath } = volume
    if (configMap) return lacks('configMaps', configMap)
    if (secret) return lacks('secrets', { ...secret, name: secret.secretName ?? '' })
    if (projected)
      return projected.sources?.some((one) => lacks('configMaps', one.configMap) || lacks('secrets', one.secret))
    // A hostPath with a type needs something on the node.
    return hostPath ? Boolean(hostPath.type) : !LOCAL_VOLUMES.some((type) => volume[type])
  })
}

/**
 * A claim is protected only once its pod has a node. So a user can delete it after the scheduler has looked at it, and
 * the pod is bound all the same. A successor that waits for the scheduler then never gets a volume.
 *
 * Source: kubernetes `pkg/controller/volume/pvcprotection/pvc_protection_controller.go` (podUsesPVC).
 */
function hasLostClaim(pod: Stored<Pod>, cluster: SimulatedCluster, history: History): boolean {
  const { namespace } = pod.metadata
  const isBound = (name: string) =>
    cluster.get<PersistentVolumeClaim>(resources.persistentVolumeClaims, name, namespace)?.status?.phase === 'Bound'
  const ofPod = history.writesOf<Pod>(pod)
  const created = ofPod[0]?.revision ?? 0
  const bound = ofPod.find(({ after }) => after?.spec?.nodeName)?.revision ?? 0
  // The deletion has begun before the pod was bound, and has ended after the pod was created.
  const wasTakenAway = (name: string) =>
    history.since(0).some((write) => {
      const isOfClaim = write.resource === 'persistentvolumeclaims' && write.name === name
      if (!isOfClaim || write.after || write.revision < created) return false
      const claim = objectOf(write)
      const deletion = history.writesOf(claim).find(({ after }) => !after || after.metadata.deletionTimestamp)
      return claim.metadata.namespace === namespace && deletion!.revision < bound
    })
  return claimsOf(pod).some((name) => !isBound(name) && wasTakenAway(name))
}
