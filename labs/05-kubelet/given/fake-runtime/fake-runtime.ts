/**
 * A container runtime that keeps everything in memory and runs nothing. It keeps CRI's promises, and passes the same suite
 * as the Docker runtime, so a kubelet that works with it works with Docker; and it works where no engine is.
 */

import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import type { ContainerUsage, Image, ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { CommandTimedOut, criLabels } from '#kit/contracts/cri.ts'
import { type Entropy, systemEntropy } from '#kit/contracts/entropy.ts'
import { Channel } from './channel.ts'
import { FakeContainer, type FakeSandbox } from './fake-container.ts'
import type { ImageBehaviour } from './image-behaviour.ts'
import { pretendServer } from './pretend-server.ts'

export const CONTAINER_USAGE = { cpuMillicores: 25, workingSetBytes: 16 * 1024 * 1024 }
const SANDBOX_USAGE = { cpuMillicores: 0, workingSetBytes: 512 * 1024 }

export interface FakeRuntimeOptions {
  readonly clock?: Clock
  readonly entropy?: Entropy
  /** Images that are "on this machine", and run as root. Default: every image. */
  readonly images?: readonly string[]
  /** What some images do. Without it, each image runs and does nothing. */
  readonly behaviour?: ImageBehaviour | undefined
}

export interface FakeRuntime extends RuntimeService, ImageService {
  /** Every call that changed something, such as "startContainer web", for tests that count. */
  readonly calls: string[]
  /** Ends a container's process from outside, as a crash would. */
  exit(containerId: string, exitCode: number, reason?: string): void
  /** Switches the machine off or on, as stopping the node container does. */
  setMachineOn(isOn: boolean): void
}

export function createFakeRuntime(options: FakeRuntimeOptions = {}): FakeRuntime {
  const { clock = systemClock, entropy = systemEntropy, behaviour } = options
  /** As a real engine makes them. */
  const randomId = () => entropy.bytes(32).toString('hex')
  const sandboxes = new Map<string, FakeSandbox>()
  const containers = new Map<string, FakeContainer>()
  const listeners = new Set<(podUid: string) => void>()
  const calls: string[] = []
  let machineOn = true

  function find(id: string): FakeContainer {
    const container = containers.get(id)
    if (!container) throw new Error(`no such container: ${id}`)
    return container
  }

  const runtime: FakeRuntime = {
    calls,
    // The addresses are made up, and may belong to other machines.
    hasNoNetwork: true,
    pretendProbe: (id, probe) => behaviour?.probe(id, probe),
    exit: (id, exitCode, reason) => find(id).end(exitCode, reason),
    setMachineOn(isOn) {
      machineOn = isOn
    },

    version: async () => ({ runtimeName: 'fake', runtimeVersion: '1.0.0' }),
    status: async () =>
      (['RuntimeReady', 'NetworkReady', 'MachineRunning'] as const).map((type) => ({
        type,
        status: type !== 'MachineRunning' || machineOn,
        reason: '',
        message: '',
      })),

    async runPodSandbox(config) {
      for (const { status, config: other } of sandboxes.values()) {
        const { uid, attempt } = other.metadata
        if (uid === config.metadata.uid && attempt === config.metadata.attempt) return status.id
      }
      const id = randomId()
      const { metadata, ip, labels } = config
      const status = { id, metadata, state: 'SANDBOX_READY' as const, createdAtMs: clock.now(), ip, labels }
      sandboxes.set(id, { status, config })
      calls.push(`runPodSandbox ${metadata.name}`)
      return id
    },
    async stopPodSandbox(id) {
      const sandbox = sandboxes.get(id)
      if (sandbox?.status.state !== 'SANDBOX_READY') return
      calls.push(`stopPodSandbox ${sandbox.config.metadata.name}`)
      for (const container of containers.values()) if (container.sandbox === sandbox) container.kill()
      sandbox.status = { ...sandbox.status, state: 'SANDBOX_NOTREADY' }
    },
    async removePodSandbox(id) {
      await runtime.stopPodSandbox(id)
      for (const [containerId, { sandbox }] of containers) {
        if (sandbox.status.id === id) containers.delete(containerId)
      }
      const sandbox = sandboxes.get(id)
      if (sandbox) calls.push(`removePodSandbox ${sandbox.config.metadata.name}`)
      sandboxes.delete(id)
    },
    podSandboxStatus: async (id) => sandboxes.get(id)?.status,
    listPodSandbox: async (filter) =>
      [...sandboxes.values()]
        .map(({ status }) => status)
        .filter(({ metadata }) => filter?.podUid === undefined || metadata.uid === filter.podUid),

    async createContainer(sandboxId, config) {
      const sandbox = sandboxes.get(sandboxId)
      if (!sandbox) throw new Error(`no such sandbox: ${sandboxId}`)
      const { name, attempt } = config.metadata
      for (const { status, sandbox: other } of containers.values()) {
        const { metadata } = status
        const samePod = other.config.metadata.uid === sandbox.config.metadata.uid
        if (samePod && metadata.name === name && metadata.attempt === attempt) return status.id
      }
      if (!isPresent(config.image)) throw new Error(`No such image: ${config.image}`)
      const container = new FakeContainer(randomId(), config, sandbox, clock, () => {
        for (const listener of listeners) listener(sandbox.config.metadata.uid)
      })
      containers.set(container.status.id, container)
      calls.push(`createContainer ${name}`)
      return container.status.id
    },
    async startContainer(id) {
      const container = find(id)
      const { status, config, sandbox } = container
      if (status.state !== 'CONTAINER_CREATED') return
      if (sandbox.status.state !== 'SANDBOX_READY') throw new Error(`sandbox ${sandbox.status.id} is not running`)
      calls.push(`startContainer ${config.metadata.name}`)
      container.start(behaviour)
    },
    async stopContainer(id, timeoutSeconds) {
      const container = containers.get(id)
      if (!container?.isRunning) return
      calls.push(`stopContainer ${container.config.metadata.name} ${timeoutSeconds}`)
      await container.stop(timeoutSeconds)
    },
    async removeContainer(id) {
      const container = containers.get(id)
      container?.kill()
      if (container) calls.push(`removeContainer ${container.config.metadata.name}`)
      containers.delete(id)
    },
    async updateContainerResources(id, resources) {
      const container = find(id)
      calls.push(`updateContainerResources ${container.config.metadata.name}`)
      container.status = { ...container.status, resources }
    },
    // Fake containers use nothing that a limit could restrict.
    async updatePodSandboxResources() {},
    async usage() {
      const running = [...containers.values()].filter(({ status }) => status.state === 'CONTAINER_RUNNING')
      const ready = [...sandboxes.values()].filter(({ status }) => status.state === 'SANDBOX_READY')
      return {
        containers: running.map(({ status, usage }) => ({
          ...pretendUsage(status, status.startedAtMs, CONTAINER_USAGE),
          ...usage,
        })),
        sandboxes: ready.map(({ status }) => pretendUsage(status, status.createdAtMs, SANDBOX_USAGE)),
      }
    },
    listContainers: async (filter) =>
      [...containers.values()]
        .map(({ status }) => status)
        .filter(({ labels }) => filter?.podUid === undefined || labels[criLabels.podUid] === filter.podUid),
    containerStatus: async (id) => containers.get(id)?.status,

    async execSync(id, command, timeoutSeconds) {
      // Probes and hooks use the programs of the image. Without them, a pod would never be ready.
      const streams = find(id).exec(command, false, 'succeed')
      let timedOut = false
      const timer = clock.setTimer(timeoutSeconds * 1000, () => {
        timedOut = true
        streams.close()
      })
      const texts = { stdout: '', stderr: '' }
      for await (const { stream, bytes } of streams.output) texts[stream] += Buffer.from(bytes).toString('utf8')
      timer.cancel()
      if (timedOut) throw new CommandTimedOut(command)
      return { ...texts, exitCode: await streams.exitCode() }
    },
    exec: async (id, command, { stdin }) => find(id).exec(command, stdin),
    attach: async (id) => find(id).attach(),
    async portForward(id, port) {
      const sandbox = sandboxes.get(id)
      if (sandbox?.status.state !== 'SANDBOX_READY') throw new Error(`sandbox ${id} is not running`)
      return pretendServer(sandbox.config.hostname, port)
    },

    async *containerLogs(id, request, signal) {
      yield* containers.get(id)?.readLog(request, signal) ?? []
    },

    async *containerEvents(signal) {
      const events = new Channel<{ podUid: string }>()
      const listener = (podUid: string) => events.push({ podUid })
      listeners.add(listener)
      signal.addEventListener('abort', () => events.end(), { once: true })
      yield* events
      listeners.delete(listener)
    },

    imageStatus: async (image) => (isPresent(image) ? fakeImage(image) : undefined),
    listImages: async () => (options.images ?? []).map(fakeImage),
    async pullImage(image) {
      if (behaviour?.lacks(image)) throw new Error(`manifest for ${image} not found: manifest unknown`)
      if (!isPresent(image)) throw new Error(`the fake runtime cannot pull images: ${image}`)
      return image
    },
    // Fake containers have no files.
    async unpackImage() {},
  }

  function pretendUsage(
    { id, labels }: { id: string; labels: Readonly<Record<string, string>> },
    startedAtMs: number,
    { cpuMillicores, workingSetBytes }: typeof CONTAINER_USAGE,
  ): ContainerUsage {
    const atMs = clock.now()
    return {
      id,
      labels,
      startedAtMs,
      atMs,
      cpuNanoseconds: (atMs - startedAtMs) * cpuMillicores * 1000,
      workingSetBytes,
    }
  }

  function isPresent(image: string): boolean {
    return options.images?.includes(image) ?? !behaviour?.lacks(image)
  }

  /** An image that is only assumed to exist has a user that is not root, which lets a pod with `runAsNonRoot` run. */
  function fakeImage(image: string): Image {
    const user = options.images ? '' : '65534'
    return { id: `sha256:${'0'.repeat(64)}`, repoTags: [image], sizeBytes: 1, user }
  }

  return runtime
}
