/**
 * The machine of a simulated node: a container runtime, the packet rules of a kernel, and a host without a disk. They
 * outlive the kubelet and the proxy that use them.
 */
import { badRequest } from '#apiserver/given/errors.ts'
import type { KubeletStream } from '#kit/contracts/apiserver.ts'
import { type Container, criLabels } from '#kit/contracts/cri.ts'
import { ContainerConfigError } from '#kubelet/given/containers/config-error.ts'
import { endOfLog } from '#kubelet/given/containers/termination-message.ts'
import { createFakeRuntime, type FakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import type { ImageBehaviour } from '#kubelet/given/fake-runtime/image-behaviour.ts'
import type { Host } from '#kubelet/given/node/host.ts'
import { findLogAttempt } from '#kubelet/given/server/log-attempt.ts'
import { NodeUsage, resourceMetrics } from '#kubelet/given/server/resource-metrics.ts'
import { findContainer } from '#kubelet/given/sync/pod-containers.ts'
import { claimOf } from '#kubelet/given/volumes/persistent-volumes.ts'
import { isMadeOfFiles, volumeFiles } from '#kubelet/given/volumes/volume-files.ts'
import { mountFailure, unsupportedVolume } from '#kubelet/given/volumes/volumes.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import type { Random } from '#simulators/random.ts'
import type { EventLoop } from './event-loop.ts'
import { MemoryFlows } from './flows.ts'
import type { Process } from './process.ts'
import { seededEntropy, seededRandom } from './seeded-entropy.ts'

export const POD_CIDR = '10.244.0.0/16'
/** The address of the control plane. */
export const GATEWAY = '10.244.0.1'
/** Node 1 has the address 10.244.0.11. */
export const MAX_NODES = 244
/** To create a sandbox or to start a container takes up to this long. */
const START_MS = 100

export interface MachineSize {
  readonly cpus: number
  readonly memoryBytes: number
}

export interface SimulatedNode {
  readonly name: string
  readonly nodeIp: string
  readonly podCidr: string
  readonly runtime: FakeRuntime
  readonly iptables: MemoryIptables
  /** Only random scenarios open flows, and let kube-proxy clean them. */
  readonly flows: MemoryFlows
  readonly state: 'on' | 'off' | 'cut-off'
  /** Calls the listener after each write of packet rules. */
  onRulesWritten(listener: () => void): void
}

export class Machine implements SimulatedNode {
  readonly name: string
  readonly nodeIp: string
  readonly podCidr: string
  readonly runtime: FakeRuntime
  readonly iptables: MemoryIptables = new MemoryIptables(() => {
    this.iptables.applied.splice(0)
    for (const listener of this.#rulesListeners) listener()
  })
  readonly flows: MemoryFlows = new MemoryFlows()
  readonly host: Host
  isOff = false
  isCutOff = false
  readonly #usage = new NodeUsage()
  readonly #random: Random
  readonly #rulesListeners: (() => void)[] = []

  /** @param ordinal from 1 */
  constructor(loop: EventLoop, seed: number, ordinal: number, size: MachineSize, behaviour?: ImageBehaviour) {
    this.name = `node-${ordinal}`
    this.nodeIp = `10.244.0.${10 + ordinal}`
    this.podCidr = `10.244.${ordinal}.0/24`
    this.runtime = createFakeRuntime({
      clock: { now: () => loop.now(), setTimer: (delayMs, callback) => loop.plan(delayMs, loop.origin, callback) },
      entropy: seededEntropy(seed, `ids of ${this.name}`),
      behaviour,
    })
    this.host = hostWithoutDisk(size)
    this.#random = seededRandom(seed, `delays of ${this.name}`)
  }

  get state(): SimulatedNode['state'] {
    return this.isOff ? 'off' : this.isCutOff ? 'cut-off' : 'on'
  }

  onRulesWritten(listener: () => void): void {
    this.#rulesListeners.push(listener)
  }

  /** The runtime as one life of a kubelet sees it. Starts take time, and a crashed kubelet hears nothing more. */
  runtimeFor(process: Process): FakeRuntime {
    const { runtime } = this
    const slowly = async <T>(start: () => Promise<T>) => {
      await process.sleep(1 + this.#random.below(START_MS))
      // Nobody reads this list, and a cluster may run for days.
      runtime.calls.length = 0
      return start()
    }
    return {
      ...runtime,
      runPodSandbox: (config) => slowly(() => runtime.runPodSandbox(config)),
      startContainer: (id) => slowly(() => runtime.startContainer(id)),
      stopContainer: (id, seconds) => process.receive(runtime.stopContainer(id, seconds)),
      execSync: (id, command, seconds) => process.receive(runtime.execSync(id, command, seconds)),
      async *containerEvents(signal) {
        const closing = new AbortController()
        signal.addEventListener('abort', () => closing.abort())
        process.onEnd(() => closing.abort())
        for await (const event of runtime.containerEvents(closing.signal))
          yield await process.receive(Promise.resolve(event))
      },
    }
  }

  /** All containers die, and the kernel forgets its rules. */
  async powerOff(): Promise<void> {
    this.isOff = true
    this.iptables.reset()
    this.flows.reset()
    for (const { id } of await this.runtime.listPodSandbox()) await this.runtime.stopPodSandbox(id)
  }

  /** Oldest first. Without a name: all containers of the pod. */
  async containersOf(namespace: string, pod: string, name?: string): Promise<Container[]> {
    return (await this.runtime.listContainers()).filter(
      ({ labels, metadata }) =>
        labels[criLabels.podNamespace] === namespace &&
        labels[criLabels.podName] === pod &&
        metadata.name === (name ?? metadata.name),
    )
  }

  /** What the kubelet answers at `/metrics/resource`. */
  metrics(): Promise<string> {
    return resourceMetrics(this.runtime, this.#usage)
  }

  /** What the kubelet answers at `/containerLogs/<namespace>/<pod>/<container>`. */
  async containerLog(
    { path, query }: Pick<KubeletStream, 'path' | 'query'>,
    pods: ReadonlyMap<string, object>,
  ): Promise<string> {
    const [, , namespace = '', pod = '', container = ''] = path.split('/')
    const attempts = await Promise.all(
      (await this.containersOf(namespace, pod, container)).map(({ id }) => this.runtime.containerStatus(id)),
    )
    const attempt = findLogAttempt(
      pods.get(`${namespace}/${pod}`) ?? { metadata: { name: pod } },
      container,
      attempts.filter((each) => each !== undefined).reverse(),
      Boolean(query.previous),
    )
    if (!attempt.ok) throw badRequest(attempt.message)
    const request = { follow: false, ...(query.tailLines && { tailLines: Number(query.tailLines[0]) }) }
    let log = ''
    for await (const { time, text } of this.runtime.containerLogs(
      attempt.value.id,
      request,
      new AbortController().signal,
    ))
      log += query.timestamps ? `${time} ${text}` : text
    return log
  }

  /** What `env` prints at `/exec/<namespace>/<pod>/<container>`: "NAME=value" for each variable. */
  async environment({ path }: Pick<KubeletStream, 'path'>): Promise<string[]> {
    const [, , namespace = '', pod = '', name] = path.split('/')
    const running = (await this.containersOf(namespace, pod, name)).find(({ state }) => state === 'CONTAINER_RUNNING')
    if (!running) throw badRequest(`container not found ("${name}"): it is not running`)
    const { stdout } = await this.runtime.execSync(running.id, ['env'], 1)
    return stdout.split(/\n(?=[\w.-]+=|$)/).filter(Boolean)
  }
}

/** Volumes need their ConfigMaps, Secrets, tokens and claims as on a real host, but no file is written. */
export function hostWithoutDisk(size: MachineSize): Host {
  return {
    machine: (given) => ({
      ...given,
      ...size,
      diskBytes: 40e9,
      machineId: given.name,
      bootId: given.name,
      kernelVersion: 'simulated',
      osImage: 'simulated',
      architecture: 'amd64',
    }),
    async prepareVolumes(pod, sources) {
      const paths: Record<string, string> = {}
      for (const volume of pod.spec?.volumes ?? []) {
        const claim = claimOf(pod, volume)
        try {
          if (claim) await sources.persistentVolume(pod.metadata.namespace ?? 'default', claim)
          else if (isMadeOfFiles(volume)) await volumeFiles(pod, volume, sources)
          else if (!volume.emptyDir && !volume.hostPath && !volume.image) {
            throw unsupportedVolume(volume)
          }
        } catch (error) {
          throw mountFailure(volume, error)
        }
        paths[volume.name] = `/volumes/${volume.name}`
      }
      return paths
    },
    removeFilledVolumes: async () => {},
    removeVolumes: async () => {},
    fillOnce: async () => {},
    readEnvFile: () => Promise.reject(new ContainerConfigError('a simulated node has no files for fileKeyRef')),
    createKey: () => Promise.reject(new ContainerConfigError('a simulated node makes no keys for podCertificate')),
    ensureFolder: async () => true,
    prepareNetworkFiles: async () => [],
    terminationMounts: async () => [],
    async withTerminationMessages(runtime, pod, status) {
      const containers = [...status.containers]
      for (const [at, container] of containers.entries()) {
        const { id, metadata, exitCode, message } = container
        if (
          exitCode === 0 ||
          message ||
          findContainer(pod, metadata.name)?.terminationMessagePolicy !== 'FallbackToLogsOnError'
        )
          continue
        containers[at] = { ...container, message: await endOfLog(runtime, id) }
      }
      return { ...status, containers }
    },
    containerSecurity: async () => ({}),
    exceededStorage: async () => undefined,
  }
}
