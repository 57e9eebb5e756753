/**
 * Any container runtime that serves the Container Runtime Interface, such as containerd and CRI-O.
 *
 * The kubelet's own interface has CRI's names, so most calls are passed on. What CRI leaves to the kubelet is done here:
 * reading log files, and volumes in memory. What it leaves to a network plugin is not: the plugin chooses the addresses of
 * pods, and leads host ports to them.
 *
 * Guarantee: every call is idempotent, as the kubelet expects it.
 *
 * Source: k8s.io/cri-api `pkg/apis/runtime/v1/api.proto`; kubernetes `pkg/kubelet/kuberuntime`.
 */

import { mkdir, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import {
  CommandTimedOut,
  criLabels,
  DEFAULT_REGISTRY,
  type ImageService,
  type PodSandboxMetadata,
  type RuntimeCondition,
  type RuntimeService,
} from '#kit/contracts/cri.ts'
import { GrpcError } from '#kit/http2/grpc-status.ts'
import { credentialsFor } from '../docker/docker-pull.ts'
import { cgroupParent, type StatsAnswer, usageOf } from './cri-cgroups.ts'
import type { CriClient } from './cri-client.ts'
import { containerMessage, logPath, resourcesMessage, sandboxMessage } from './cri-config.ts'
import { readLogFile, rotateLogFile } from './cri-logs.ts'
import {
  type ContainerAnswer,
  type ContainerStatusAnswer,
  containerOf,
  containerStatusOf,
  type ImageAnswer,
  imageOf,
  type SandboxAnswer,
  sandboxOf,
} from './cri-status.ts'
import { openPort, openProcess } from './cri-streams.ts'
import { mountMemory, unmountMemory } from './memory-volumes.ts'

export interface CriPlace {
  /** Labels on everything that this kubelet creates, because others may use the same runtime. */
  readonly clusterName: string
  readonly nodeName: string
  /** The directory for the logs of containers. */
  readonly logDirectory: string
  /** The name of the control group that gets all pods. Default: the runtime's own choice. */
  readonly cgroupRoot?: string | undefined
}

/** The paths of a pod's volumes in memory, so that they can be unmounted with its sandbox. */
const MEMORY_ANNOTATION = 'brain-and-muscle.memory-volumes'
/** The container's sandbox, which is not in CRI's container status. */
const SANDBOX_LABEL = 'io.kubernetes.sandbox.id'
const NO_LIMIT = 0

export interface CriRuntime extends RuntimeService, ImageService {
  /** CRI leaves this to the kubelet: to be called every few seconds. */
  rotateLogs(): Promise<void>
}

export function createCriRuntime(cri: CriClient, place: CriPlace): CriRuntime {
  const ours = { 'brain-and-muscle.cluster': place.clusterName, 'brain-and-muscle.node': place.nodeName }
  const selector = (podUid?: string) => ({
    filter: { labelSelector: { ...ours, ...(podUid !== undefined && { [criLabels.podUid]: podUid }) } },
  })
  const logsOf = ({ namespace, name, uid }: Omit<PodSandboxMetadata, 'attempt'>) =>
    join(place.logDirectory, [namespace, name, uid].join('_'))

  const parentGroup = async () => (place.cgroupRoot ? `/${place.cgroupRoot}` : cgroupParent(cri))

  async function listSandboxes(podUid?: string) {
    const { items } = await cri.call<{ items: SandboxAnswer[] }>('ListPodSandbox', selector(podUid))
    return items.map(sandboxOf)
  }
  async function listContainers(podUid?: string) {
    const { containers } = await cri.call<{ containers: ContainerAnswer[] }>('ListContainers', selector(podUid))
    return containers.map(containerOf)
  }
  async function sandboxStatus(podSandboxId: string): Promise<SandboxAnswer | undefined> {
    return (await unlessMissing(cri.call<{ status: SandboxAnswer }>('PodSandboxStatus', { podSandboxId })))?.status
  }
  async function containerStatus(containerId: string): Promise<ContainerStatusAnswer | undefined> {
    return (await unlessMissing(cri.call<{ status: ContainerStatusAnswer }>('ContainerStatus', { containerId })))
      ?.status
  }

  return {
    assignsAddresses: true,

    version: () => cri.call('Version'),

    async status() {
      const { status } = await cri.call<{ status: { conditions: RuntimeCondition[] } }>('Status')
      return status.conditions
    },

    async runPodSandbox(config) {
      const { metadata, memoryVolumes = [] } = config
      await Promise.all(memoryVolumes.map(mountMemory))
      await mkdir(logsOf(metadata), { recursive: true })
      const memory = JSON.stringify(memoryVolumes.map(({ hostPath }) => hostPath))
      const annotations = { ...config.annotations, [MEMORY_ANNOTATION]: memory }
      const marked = { ...config, annotations, labels: { ...config.labels, ...ours } }
      try {
        const request = { config: sandboxMessage(marked, logsOf(metadata), await parentGroup()) }
        return (await cri.call<{ podSandboxId: string }>('RunPodSandbox', request, NO_LIMIT)).podSandboxId
      } catch (error) {
        // The runtime refuses to make one twice. An earlier kubelet may have made it.
        const existing = (await listSandboxes(metadata.uid)).find((one) => one.metadata.attempt === metadata.attempt)
        if (existing?.state === 'SANDBOX_READY') return existing.id
        throw error
      }
    },
    async stopPodSandbox(podSandboxId) {
      await unlessMissing(cri.call('StopPodSandbox', { podSandboxId }))
    },
    async removePodSandbox(podSandboxId) {
      const sandbox = await sandboxStatus(podSandboxId)
      if (!sandbox) return
      await cri.call('StopPodSandbox', { podSandboxId })
      await cri.call('RemovePodSandbox', { podSandboxId })
      const memory: string[] = JSON.parse(sandbox.annotations?.[MEMORY_ANNOTATION] ?? '[]')
      await Promise.all(memory.map(unmountMemory))
      await rm(logsOf(sandbox.metadata), { recursive: true, force: true })
    },
    async podSandboxStatus(id) {
      const found = await sandboxStatus(id)
      return found && sandboxOf(found)
    },
    listPodSandbox: (filter) => listSandboxes(filter?.podUid),

    async createContainer(podSandboxId, config, sandbox) {
      await mkdir(dirname(join(logsOf(sandbox.metadata), logPath(config.metadata))), { recursive: true })
      const labels = { ...config.labels, ...ours, [SANDBOX_LABEL]: podSandboxId }
      const request = {
        podSandboxId,
        config: containerMessage({ ...config, labels }, sandbox.ip === undefined),
        sandboxConfig: sandboxMessage(sandbox, logsOf(sandbox.metadata), await parentGroup()),
      }
      try {
        return (await cri.call<{ containerId: string }>('CreateContainer', request)).containerId
      } catch (error) {
        const { name, attempt } = config.metadata
        const existing = (await listContainers(sandbox.metadata.uid)).find(
          (one) => one.podSandboxId === podSandboxId && one.metadata.name === name && one.metadata.attempt === attempt,
        )
        if (existing) return existing.id
        throw error
      }
    },
    async startContainer(containerId) {
      try {
        await cri.call('StartContainer', { containerId })
      } catch (error) {
        if ((await containerStatus(containerId))?.state !== 'CONTAINER_RUNNING') throw error
      }
    },
    async stopContainer(containerId, timeout) {
      await unlessMissing(cri.call('StopContainer', { containerId, timeout }, NO_LIMIT))
    },
    async removeContainer(containerId) {
      const logFile = (await containerStatus(containerId))?.logPath
      await unlessMissing(cri.call('RemoveContainer', { containerId }))
      if (logFile) await rm(logFile, { force: true })
    },
    async updateContainerResources(containerId, resources) {
      await cri.call('UpdateContainerResources', { containerId, linux: resourcesMessage(resources) })
    },
    listContainers: (filter) => listContainers(filter?.podUid),
    async containerStatus(id) {
      const found = await containerStatus(id)
      return found && containerStatusOf(found, found.labels[SANDBOX_LABEL] ?? '')
    },

    async usage() {
      const [containers, sandboxes, { stats }] = await Promise.all([
        listContainers(),
        listSandboxes(),
        cri.call<{ stats: StatsAnswer[] }>('ListContainerStats', selector()),
      ])
      return usageOf(containers, sandboxes, stats, Date.now())
    },

    async execSync(containerId, cmd, timeout) {
      try {
        const request = { containerId, cmd, timeout }
        const { stdout, stderr, exitCode } = await cri.call<ExecSyncAnswer>('ExecSync', request, NO_LIMIT)
        return { stdout: stdout.toString('utf8'), stderr: stderr.toString('utf8'), exitCode }
      } catch (error) {
        if (!(error instanceof GrpcError && error.code === 'DEADLINE_EXCEEDED')) throw error
        throw new CommandTimedOut(cmd, { cause: error })
      }
    },
    async exec(containerId, cmd, options) {
      const { url } = await cri.call<{ url: string }>('Exec', { containerId, cmd, ...oneScreen(options) })
      return openProcess(url, options)
    },
    async attach(containerId, options) {
      const { url } = await cri.call<{ url: string }>('Attach', { containerId, ...oneScreen(options) })
      return openProcess(url, options)
    },
    async portForward(podSandboxId, port) {
      const { url } = await cri.call<{ url: string }>('PortForward', { podSandboxId, port: [port] })
      return openPort(url, port)
    },

    async *containerLogs(id, request, signal) {
      const path = (await containerStatus(id))?.logPath
      const isRunning = async () => (await containerStatus(id))?.state === 'CONTAINER_RUNNING'
      if (path) yield* readLogFile(path, request, isRunning, signal)
    },

    async rotateLogs() {
      const running = (await listContainers()).filter(({ state }) => state === 'CONTAINER_RUNNING')
      for (const { id, metadata, labels } of running) {
        const pod = {
          name: labels[criLabels.podName] ?? '',
          namespace: labels[criLabels.podNamespace] ?? '',
          uid: labels[criLabels.podUid] ?? '',
        }
        const path = join(logsOf(pod), logPath(metadata))
        await rotateLogFile(path, () => cri.call('ReopenContainerLog', { containerId: id }))
      }
    },

    /** Not all runtimes report events, and the kubelet lists all containers every second anyway. */
    async *containerEvents(signal) {
      if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }))
    },

    async imageStatus(image) {
      const answer = await cri.call<{ image: ImageAnswer | null }>('ImageStatus', { image: { image } })
      return answer.image ? imageOf(answer.image) : undefined
    },
    async listImages() {
      return (await cri.call<{ images: ImageAnswer[] }>('ListImages')).images.map(imageOf)
    },
    async removeImage(image) {
      await cri.call('RemoveImage', { image: { image } })
    },
    async pullImage(image, credentials = []) {
      const [login] = credentialsFor(image, credentials, DEFAULT_REGISTRY)
      // containerd would compare the address with the host that it asks, and a Secret may have a pattern or a short name.
      const auth = login && { ...login, serverAddress: '' }
      const request = { image: { image }, ...(auth && { auth }) }
      return (await cri.call<{ imageRef: string }>('PullImage', request, NO_LIMIT)).imageRef
    },
  }
}

interface ExecSyncAnswer {
  readonly stdout: Buffer
  readonly stderr: Buffer
  readonly exitCode: number
}

/** With a terminal, everything comes as stdout, and CRI refuses a request for both. */
function oneScreen<Options extends { readonly tty: boolean; readonly stderr: boolean }>(options: Options): Options {
  return { ...options, stderr: options.stderr && !options.tty }
}

async function unlessMissing<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer
  } catch (error) {
    if (error instanceof GrpcError && error.code === 'NOT_FOUND') return undefined
    throw error
  }
}
