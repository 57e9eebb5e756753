/**
 * Starts a pod's containers: volumes, sandbox, and then for each container back-off, image, environment, create, start.
 *
 * If a container cannot start now, the reason goes into the pod's memory, and from there into the status (`ErrImagePull`,
 * `CrashLoopBackOff`, …). The result says when to try again.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (SyncPod), `kuberuntime_container.go` (startContainer).
 */
import { join } from 'node:path'
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import type { Mount, PodSandboxConfig, ContainerStatus as RuntimeContainer } from '#kit/contracts/cri.ts'
import { describeError, logIfBug } from '#kit/contracts/log.ts'
import { decideStart, FORGIVEN_AFTER_MS } from '#kubelet/backoff.ts'
import type { PodActions } from '#kubelet/pod-actions.ts'
import { containerHash, definitionChanged } from '#kubelet/restart-policy.ts'
import type { WaitingReason } from '#kubelet/status/container-statuses.ts'
import { ContainerConfigError } from '../containers/config-error.ts'
import { containerConfig, sandboxConfig } from '../containers/container-config.ts'
import { verifyRunAsNonRoot } from '../containers/container-security.ts'
import { containerEnvironment } from '../containers/environment.ts'
import { processesSeenBy } from '../containers/ephemeral-containers.ts'
import { runPostStart } from '../containers/lifecycle-hooks.ts'
import { pullCredentials } from '../containers/pull-secrets.ts'
import { verifySupported } from '../containers/unsupported-fields.ts'
import { attemptsOf, latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { restartsOfLost } from '../status/lost-containers.ts'
import { memoryVolumesOf } from '../volumes/empty-dir.ts'
import { imageVolumesOf } from '../volumes/image-volumes.ts'
import { withNetworkFiles } from '../volumes/network-files.ts'
import { claimOf } from '../volumes/persistent-volumes.ts'
import { type HeldMounts, holdSubPaths } from '../volumes/sub-path.ts'
import type { VolumeSources } from '../volumes/volume-files.ts'
import { containerMounts, podDir, readOnlyVolumes } from '../volumes/volumes.ts'
import { eventSubject, findContainer } from './pod-containers.ts'
import { killContainer } from './stop-containers.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'
import { makeVolumes, mountRetryMs } from './volume-refresh.ts'

/** Starts the containers of `actions`, in the order of the spec. Returns when to try again, if one could not start. */
export async function startContainers(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  before: RuntimePodStatus,
  actions: PodActions,
): Promise<number | undefined> {
  const { runtime, recorder } = parts
  const { uid } = pod.metadata
  let podIp = addressFor(parts, pod, before)
  let volumes: Record<string, string>
  try {
    volumes = await makeVolumes(parts, pod, memory, podIp ?? parts.hostIp)
  } catch {
    if (!memory.volumes) return mountRetryMs(memory.mountFailures - 1)
    // Only the first mount must succeed. If a ConfigMap is deleted later, containers restart with the old files.
    volumes = memory.volumes.paths
  }

  const memoryVolumes = memoryVolumesOf(pod, volumes)
  const attempt = actions.createSandbox ? actions.attempt : (before.sandboxes[0]?.metadata.attempt ?? 0)
  const config = { ...sandboxConfig(pod, attempt, podIp), memoryVolumes, ipv6: secondAddresses(parts, podIp) }
  let sandboxId = actions.sandboxId ?? ''
  if (actions.createSandbox) {
    try {
      sandboxId = await runtime.runPodSandbox(config)
      memory.groupResources = config.resources
    } catch (error) {
      const message = `Failed to create pod sandbox: ${describeError(error)}`
      recorder.record(eventSubject(pod), 'Warning', 'FailedCreatePodSandBox', message)
      // Perhaps the address is the problem, so the next attempt gets another one.
      parts.addresses.release(uid)
      throw error
    }
  }
  if (podIp === '') podIp = (await runtime.podSandboxStatus(sandboxId))?.ip ?? ''
  const envFile = (volume: string, path: string) => parts.host.readEnvFile(volumes[volume]!, path)
  const sources = { ...parts.volumeSources(uid, podIp ?? parts.hostIp), envFile }
  const networkFiles = await parts.host.prepareNetworkFiles(pod, { ...parts, podIp })
  const delays: number[] = []
  for (const name of actions.containersToStart) {
    const container = findContainer(pod, name)
    if (!container) continue
    const place = { sandboxId, config, volumes, networkFiles, environmentSources: sources }
    const isJustKilled = actions.containersToKill.some((killed) => killed.name === name)
    const finishedMs = backoffStartMs(container, before, isJustKilled)
    const retryAfterMs = await startContainer(parts, pod, container, memory, before, place, finishedMs)
    if (retryAfterMs !== undefined) delays.push(retryAfterMs)
  }
  return delays.length > 0 ? Math.min(...delays) : undefined
}

/**
 * Reads what a restart of the pod's containers will need, while the API server answers. A kubelet that has found the
 * containers running has not read that yet. Nothing waits for this, and the restart itself reports what is wrong.
 */
export function readAhead(parts: SyncParts, pod: Stored<Pod>, memory: PodMemory, podIp: string): void {
  if (memory.hasReadAhead) return
  memory.hasReadAhead = true
  const { uid, namespace = 'default' } = pod.metadata
  const { initContainers = [], containers = [], volumes = [] } = pod.spec ?? {}
  const sources = parts.volumeSources(uid, podIp)
  const claims = volumes.flatMap((volume) => claimOf(pod, volume) ?? [])
  Promise.all([
    pullCredentials(pod, sources.secret),
    ...claims.map((claim) => sources.persistentVolume(namespace, claim)),
    ...[...initContainers, ...containers].map((container) => containerEnvironment(pod, container, sources)),
  ]).catch(() => {
    memory.hasReadAhead = false
  })
}

/** The number of the container that is created now, from 0. `kubectl get pods` shows it as RESTARTS. */
function attemptFor(pod: Pod, name: string, latest: RuntimeContainer | undefined, sandboxId: string): number {
  if (latest) {
    // A container that was created in this sandbox and never started is still to be started. In an old sandbox it cannot start.
    const isPending = latest.state === 'CONTAINER_CREATED' && latest.podSandboxId === sandboxId
    return latest.metadata.attempt + (isPending ? 0 : 1)
  }
  return restartsOfLost(pod, name)
}

/** Undefined if the pod uses the network of its node. Empty if the runtime chooses the address. */
function addressFor({ runtime, addresses }: SyncParts, pod: Stored<Pod>, before: RuntimePodStatus): string | undefined {
  if (pod.spec?.hostNetwork) return undefined
  return runtime.assignsAddresses ? '' : addresses.of(pod.metadata.uid, before.sandboxes[0]?.ip)
}

function secondAddresses({ allAddresses, hostIp }: SyncParts, podIp: string | undefined): PodSandboxConfig['ipv6'] {
  const [, ip] = podIp ? allAddresses(podIp) : []
  const [, nodeIp] = allAddresses(hostIp)
  return ip && nodeIp ? { ip, nodeIp } : undefined
}

/**
 * The time from which the container's restart delay counts, or undefined if no delay applies.
 *
 * Upstream decides with the status from before the sync, in which a container that it has just killed still runs. So
 * it counts from the end of the previous attempt, and the first two restarts after failed probes are immediate.
 */
export function backoffStartMs(
  container: Container,
  status: RuntimePodStatus,
  isJustKilled: boolean,
): number | undefined {
  const [latest, previous] = attemptsOf(status, container.name)
  // A container that was killed because its spec has changed did not fail, so the new one need not wait.
  if (latest?.state !== 'CONTAINER_EXITED' || definitionChanged(container, latest.annotations)) return undefined
  if (!isJustKilled) return latest.finishedAtMs
  if (previous?.state !== 'CONTAINER_EXITED') return undefined
  // A long run resets the delay, and `decideStart` can tell that only from the end of that run.
  const hasRunLong = latest.finishedAtMs - latest.startedAtMs > FORGIVEN_AFTER_MS
  return hasRunLong ? latest.finishedAtMs : previous.finishedAtMs
}

interface ContainerPlace {
  readonly sandboxId: string
  readonly config: PodSandboxConfig
  readonly volumes: Readonly<Record<string, string>>
  readonly networkFiles: readonly Mount[]
  readonly environmentSources: VolumeSources
}

const CONFIG_RETRY_MS = 10_000

/** Back-off, image, environment, create, start. Returns when to try again if it could not be started. */
async function startContainer(
  parts: SyncParts,
  pod: Stored<Pod>,
  container: Container,
  memory: PodMemory,
  before: RuntimePodStatus,
  place: ContainerPlace,
  finishedMs: number | undefined,
): Promise<number | undefined> {
  const { runtime, recorder, clock } = parts
  const { uid, name: podName, namespace: podNamespace = 'default' } = pod.metadata
  const { name } = container
  const subject = eventSubject(pod, container)
  const fail = (waiting: WaitingReason, retryAfterMs: number) => {
    memory.waiting[name] = waiting
    return retryAfterMs
  }

  const latest = latestContainer(before, name)
  const hash = containerHash(container)
  const identity = { podName, podNamespace, podUid: uid, containerName: name, containerHash: hash }
  const decision = decideStart(parts.backoff, identity, finishedMs, clock.now())
  if (!decision.start) {
    const message = `Back-off restarting failed container ${name} in pod ${podName}_${podNamespace}(${uid})`
    // Once for each back-off, not at every sync.
    if (memory.waiting[name]?.reason !== decision.reason) recorder.record(subject, 'Warning', 'BackOff', message)
    return fail({ reason: decision.reason, message: decision.message }, decision.retryAfterMs)
  }

  const imageVolumes = imageVolumesOf(pod, container)
  for (const wanted of [...imageVolumes, container]) {
    const image = await parts.images.ensure(
      uid,
      wanted,
      ({ type, reason, message }) => recorder.record(subject, type, reason, message),
      () =>
        pullCredentials(pod, place.environmentSources.secret, (message) =>
          recorder.record(eventSubject(pod), 'Warning', 'FailedToRetrieveImagePullSecret', message),
        ),
    )
    if (!image.ready) return fail(image.waiting, image.retryAfterMs)
  }

  let id: string
  let held: HeldMounts | undefined
  const release = () => held?.release().catch((error: unknown) => parts.log.error(`mounts of container ${name}`, error))
  try {
    await verifySupported(parts, pod, container)
    for (const { name: volume, image = '' } of imageVolumes) {
      const folder = place.volumes[volume]!
      await parts.host.fillOnce(folder, () => parts.images.unpack(image, folder))
    }
    const environment = await containerEnvironment(pod, container, place.environmentSources, (message) =>
      recorder.record(subject, 'Warning', 'InvalidEnvironmentVariable', message),
    )
    const imageUser = await parts.images.userOf(container.image ?? '')
    verifyRunAsNonRoot(pod, container, imageUser)
    const attempt = attemptFor(pod, name, latest, place.sandboxId)
    const ofVolumes = containerMounts(container, place.volumes, environment, readOnlyVolumes(pod))
    // Simulated containers mount nothing.
    if (parts.asRoot) {
      const folder = join(podDir(parts.rootDir, uid), 'containers', name, 'sub-paths')
      const { asRoot, engineFiles } = parts
      held = await holdSubPaths(pod, container, ofVolumes, place.volumes, { folder, asRoot, engineFiles })
    }
    const mounts = [
      ...(held?.mounts ?? ofVolumes),
      ...withNetworkFiles(container, place.networkFiles),
      ...(await parts.host.terminationMounts(pod, container, attempt)),
    ]
    const processes = processesSeenBy(container, pod, before)
    const security = await parts.host.containerSecurity(pod, container, parts.memoryCapacityBytes)
    const config = {
      ...containerConfig(pod, container, { environment, mounts, attempt, imageUser }),
      ...security,
      processes,
    }
    id = await runtime.createContainer(place.sandboxId, config, place.config)
  } catch (error) {
    await release()
    logIfBug(parts.log, `creating container ${name}`, error)
    const message = describeError(error)
    recorder.record(subject, 'Warning', 'Failed', `Error: ${message}`)
    const isConfig = error instanceof ContainerConfigError
    return fail({ reason: isConfig ? 'CreateContainerConfigError' : 'CreateContainerError', message }, CONFIG_RETRY_MS)
  }
  recorder.record(subject, 'Normal', 'Created', 'Container created')
  try {
    await runtime.startContainer(id)
  } catch (error) {
    logIfBug(parts.log, `starting container ${name}`, error)
    const message = describeError(error)
    recorder.record(subject, 'Warning', 'Failed', `Error: ${message}`)
    return fail({ reason: 'RunContainerError', message }, 0)
  } finally {
    await release()
  }
  delete memory.waiting[name]
  recorder.record(subject, 'Normal', 'Started', 'Container started')
  const failure = await runPostStart(parts, pod, container, id, place.environmentSources.podIp)
  if (!failure) return undefined
  // Without the reason: it may contain the output of the command, and many people can read events.
  recorder.record(subject, 'Warning', 'FailedPostStartHook', 'PostStartHook failed')
  await killContainer(parts, pod, { id, name, message: 'FailedPostStartHook' })
  return fail({ reason: 'PostStartHookError', message: failure }, 0)
}
