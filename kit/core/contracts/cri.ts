/**
 * The interface between the kubelet and the container runtime, with the names of Kubernetes' Container Runtime
 * Interface (CRI). The kubelet knows nothing of Docker: it speaks to a RuntimeService and an ImageService.
 *
 * Two differences from CRI, both on purpose:
 * - CRI is gRPC over a socket; this is the same interface in one process, so that a lab needs no second server. An adapter
 *   connects the kubelet with runtimes that serve CRI (`labs/05-kubelet/given/cri`).
 * - CRI leaves the pod's IP to a CNI plugin inside the runtime; here the kubelet chooses it (`PodSandboxConfig.ip`), unless
 *   the runtime `assignsAddresses`.
 *
 * Source: k8s.io/cri-api `pkg/apis/runtime/v1/api.proto`.
 */
import type { Duplex } from 'node:stream'

/** Labels that the kubelet puts on what it creates, and by which it finds its own again after a restart. */
export const criLabels = {
  podName: 'io.kubernetes.pod.name',
  podNamespace: 'io.kubernetes.pod.namespace',
  podUid: 'io.kubernetes.pod.uid',
  containerName: 'io.kubernetes.container.name',
} as const

/** Annotations: what the kubelet wants to read back, but never selects by. */
export const criAnnotations = {
  /** Fingerprint of the container's spec; if it changes, the container must be replaced. */
  containerHash: 'io.kubernetes.container.hash',
  restartCount: 'io.kubernetes.container.restartCount',
} as const

export interface PodSandboxMetadata {
  readonly name: string
  readonly namespace: string
  readonly uid: string
  /** 0 for a pod's first sandbox, one more each time that a dead one is replaced. */
  readonly attempt: number
}

/** What the containers of a pod share: network, hostname and IPC (communication between processes). */
export interface PodSandboxConfig {
  readonly metadata: PodSandboxMetadata
  readonly hostname: string
  /**
   * The pod's address, from the node's pod CIDR. Absent for a pod that uses its node's network (`hostNetwork: true`). Empty if
   * the runtime assigns it.
   */
  readonly ip?: string | undefined
  /** In a dual-stack cluster: the pod's IPv6 address, and that of its node. */
  readonly ipv6?: { readonly ip: string; readonly nodeIp: string } | undefined
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  /** Kernel parameters of the pod's namespaces: `net.ipv4.ping_group_range`. */
  readonly sysctls?: Readonly<Record<string, string>> | undefined
  /** Directories whose content is in memory, and lasts as long as the sandbox. CRI has the kubelet mount them. */
  readonly memoryVolumes?: readonly MemoryVolume[] | undefined
  /** Whether a container of the pod is privileged. */
  readonly privileged?: boolean | undefined
  /** Whose processes the pod's containers see. Absent if each sees only its own. */
  readonly processes?: 'pod' | 'node' | undefined
  /** The resources of all containers together. Only for a runtime that has `updatePodSandboxResources`. */
  readonly resources?: LinuxContainerResources | undefined
  /** The control group that enforces them. The runtime chooses it. */
  readonly cgroupParent?: string | undefined
}

export interface MemoryVolume {
  /** As in the mounts of the containers, which get the memory in its place. */
  readonly hostPath: string
  /** Absent: what the kernel allows. */
  readonly sizeBytes?: number | undefined
  /** Whose group the files are. */
  readonly gid?: number | undefined
  /** Whether the kubelet opens parts of it, for a `subPath` or an env file. */
  readonly hasSubPaths?: boolean | undefined
}

export type PodSandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY'

export interface PodSandbox {
  readonly id: string
  readonly metadata: PodSandboxMetadata
  readonly state: PodSandboxState
  /** Milliseconds since the Unix epoch, as all times here. */
  readonly createdAtMs: number
  /** Still known when the sandbox has stopped. */
  readonly ip?: string | undefined
  readonly labels: Readonly<Record<string, string>>
}

export interface Mount {
  readonly hostPath: string
  readonly containerPath: string
  readonly readonly: boolean
  /** The host path is a link to a folder that the kubelet holds open until the container has started. Only Docker's engine gets such. */
  readonly isOpenFolder?: boolean
}

export interface LinuxContainerResources {
  /** Relative weight: 1024 for one core requested, never below 2. */
  readonly cpuShares?: number | undefined
  /** CPU time per `cpuPeriodUs`; 0 or absent is unlimited. */
  readonly cpuQuotaUs?: number | undefined
  readonly cpuPeriodUs?: number | undefined
  readonly memoryLimitBytes?: number | undefined
}

export interface ContainerConfig {
  readonly metadata: { readonly name: string /** The restart count. */; readonly attempt: number }
  readonly image: string
  /** Replaces the image's entrypoint; absent keeps it. */
  readonly command?: readonly string[] | undefined
  /** Replaces the image's default arguments; absent keeps them, unless `command` is given. */
  readonly args?: readonly string[] | undefined
  readonly workingDir?: string | undefined
  readonly envs: readonly { readonly key: string; readonly value: string }[]
  readonly mounts: readonly Mount[]
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  readonly resources: LinuxContainerResources
  readonly stdin: boolean
  readonly stdinOnce: boolean
  readonly tty: boolean
  /** "1000", "1000:2000" or "app:2000"; absent keeps the image's user. */
  readonly user?: string | undefined
  readonly privileged?: boolean | undefined
  readonly readonlyRootfs?: boolean | undefined
  /** Whose processes it sees: all of the pod's, all of the node's, or those of another container. Absent: its own. */
  readonly processes?: 'pod' | 'node' | { readonly container: string } | undefined
  /** As the image's own, with these added and taken away: "NET_ADMIN", "ALL". */
  readonly capabilities?: { readonly add: readonly string[]; readonly drop: readonly string[] } | undefined
  /** Groups besides the user's own. */
  readonly supplementalGroups?: readonly number[] | undefined
  /** No process gets more rights than its parent, such as by a program that is root's. */
  readonly noNewPrivileges?: boolean | undefined
  /** The filter for system calls: none, or a profile in JSON and its file. Absent: the runtime's own. */
  readonly seccomp?: 'unconfined' | { readonly profile: string; readonly path?: string } | undefined
  /** Shows all of `/proc`, also what the runtime would hide. */
  readonly unmaskedProc?: boolean | undefined
  /** An init container or one of a Job: others wait for its end. Only a runtime that simulates containers has to be told. */
  readonly endsByItself?: boolean | undefined
  /** -1000 to 1000: the kernel first kills processes with a high score when memory runs out. */
  readonly oomScoreAdj?: number | undefined
  /** The control group of its pod, if that has one. The runtime chooses it. */
  readonly cgroupParent?: string | undefined
}

export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN'

/** What the list of containers says about one attempt of a container. */
export interface Container {
  readonly id: string
  readonly podSandboxId: string
  readonly metadata: { readonly name: string; readonly attempt: number }
  readonly state: ContainerState
  readonly createdAtMs: number
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
}

/** What the runtime says about one container in addition. */
export interface ContainerStatus extends Container {
  readonly image: string
  /** The image's digest or id, as in `imageID`. */
  readonly imageRef: string
  /** 0 until it started. */
  readonly startedAtMs: number
  /** 0 until it exited. */
  readonly finishedAtMs: number
  /** 0 until it exited. */
  readonly exitCode: number
  /** `Completed`, `Error`, `OOMKilled` or `StartError`. Empty until it exited. */
  readonly reason: string
  readonly message: string
  /** Its current limits. Absent if the runtime does not know them. */
  readonly resources?: LinuxContainerResources | undefined
}

/** The usage so far, and the present one. */
export interface Usage {
  /** When it was measured. */
  readonly atMs: number
  /** Only ever grows, as long as the container runs. */
  readonly cpuNanoseconds: number
  /** The working set: the used memory without the inactive file cache. */
  readonly workingSetBytes: number
}

export interface ContainerUsage extends Usage {
  readonly id: string
  readonly labels: Readonly<Record<string, string>>
  readonly startedAtMs: number
  /** Bytes that the container has written outside of its volumes. Slower than all other figures. Absent if the runtime cannot say it. */
  readonly writtenBytes?: () => Promise<number>
}

/** Of everything that runs. CRI's ListContainerStats and ListPodSandboxStats; the machine is ours, as in MachineRunning. */
export interface RuntimeUsage {
  readonly containers: readonly ContainerUsage[]
  readonly sandboxes: readonly ContainerUsage[]
  /** The node's own container, where a node is one. */
  readonly machine?: ContainerUsage | undefined
}

export interface RuntimeCondition {
  /** `MachineRunning` is ours: a node is a container here, and a machine that is switched off sends no heartbeat. */
  readonly type: 'RuntimeReady' | 'NetworkReady' | 'MachineRunning'
  readonly status: boolean
  readonly reason: string
  readonly message: string
}

export interface ExecSyncResponse {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}

export interface StreamOptions {
  readonly stdin: boolean
  readonly stdout: boolean
  readonly stderr: boolean
  readonly tty: boolean
}

/** A process in a container with its streams: what exec and attach give. */
export interface ProcessStreams {
  /** Resolves when the process can take more. */
  write(input: Uint8Array): Promise<void>
  /** No more input: the process reads end-of-file. */
  endInput(): void
  resize(size: { readonly width: number; readonly height: number }): void
  /** Ends when the process has ended and all was read. With a tty everything comes as stdout. */
  readonly output: AsyncIterable<{ readonly stream: 'stdout' | 'stderr'; readonly bytes: Uint8Array }>
  /** Known once `output` has ended. For an attached container: 0. */
  exitCode(): Promise<number>
  /** Closes the streams. The process continues. */
  close(): void
}

export interface LogRequest {
  readonly follow: boolean
  /** Only the last so many lines. */
  readonly tailLines?: number | undefined
  readonly sinceMs?: number | undefined
}

export interface LogEntry {
  readonly stream: 'stdout' | 'stderr'
  /** RFC 3339 with nanoseconds. */
  readonly time: string
  /** One line with its newline. Without one, the line continues in the next entry of the same stream. */
  readonly text: string
}

export interface ContainerEvent {
  readonly podUid: string
}

export interface PretendProbe {
  readonly podIp: string
  readonly port: number
  /** Of an HTTP request. Without it, the probe only connects. */
  readonly path?: string | undefined
  readonly timeoutMs: number
}

/** Everything is idempotent: stopping what has stopped and removing what is gone succeed. */
export interface RuntimeService {
  /** The runtime's network plugin chooses the addresses of pods. They are known when the sandbox runs. */
  readonly assignsAddresses?: boolean
  /** Nobody can connect to the pods. Whatever the kubelet would ask them over the network counts as answered. */
  readonly hasNoNetwork?: boolean
  /** Answers a probe in the place of the network. Undefined if it succeeds, otherwise the error. */
  pretendProbe?(containerId: string, probe: PretendProbe): string | undefined
  version(): Promise<{ readonly runtimeName: string; readonly runtimeVersion: string }>
  status(): Promise<readonly RuntimeCondition[]>

  /** Creates and starts; returns the id. The same metadata again returns the sandbox that is there. */
  runPodSandbox(config: PodSandboxConfig): Promise<string>
  /** Also kills containers that still run in it. */
  stopPodSandbox(id: string): Promise<void>
  /** Also removes its containers. */
  removePodSandbox(id: string): Promise<void>
  /** Changes the resources of all its containers together. Absent if the runtime cannot limit a whole pod. */
  updatePodSandboxResources?(id: string, resources: LinuxContainerResources): Promise<void>
  /** Undefined when there is none. */
  podSandboxStatus(id: string): Promise<PodSandbox | undefined>
  listPodSandbox(filter?: { readonly podUid?: string }): Promise<readonly PodSandbox[]>

  /** Returns the id. The same sandbox, name and attempt again return the container that is there. */
  createContainer(podSandboxId: string, config: ContainerConfig, sandbox: PodSandboxConfig): Promise<string>
  startContainer(id: string): Promise<void>
  /** SIGTERM, then SIGKILL after so many seconds; resolves when the container has stopped. */
  stopContainer(id: string, timeoutSeconds: number): Promise<void>
  removeContainer(id: string): Promise<void>
  /** Takes hold at once, without a restart. Throws when it cannot be, such as less memory than is in use. */
  updateContainerResources(id: string, resources: LinuxContainerResources): Promise<void>
  listContainers(filter?: { readonly podUid?: string }): Promise<readonly Container[]>
  /** Undefined when there is none. */
  containerStatus(id: string): Promise<ContainerStatus | undefined>

  usage(): Promise<RuntimeUsage>

  /** Throws `CommandTimedOut` after the timeout, and another error if the command cannot be started. */
  execSync(id: string, command: readonly string[], timeoutSeconds: number): Promise<ExecSyncResponse>
  exec(id: string, command: readonly string[], options: StreamOptions): Promise<ProcessStreams>
  attach(id: string, options: StreamOptions): Promise<ProcessStreams>
  /**
   * A connection to a port as the pod's own processes see it, loopback included. Rejects, or ends with an error, if
   * nothing listens there.
   */
  portForward(podSandboxId: string, port: number): Promise<Duplex>
  /** CRI has the kubelet read log files; Docker keeps its own, so the runtime reads them. Oldest first. */
  containerLogs(id: string, request: LogRequest, signal: AbortSignal): AsyncIterable<LogEntry>

  /**
   * CRI's GetContainerEvents: reports immediately that something has happened in a pod. Events may be lost; a relist
   * finds these changes.
   */
  containerEvents(signal: AbortSignal): AsyncIterable<ContainerEvent>
}

export interface Image {
  readonly id: string
  readonly repoTags: readonly string[]
  readonly sizeBytes: number
  /** As whom the image's program runs: "1000", "1000:1000", "app". Empty or absent: root. */
  readonly user?: string | undefined
}

/** The credentials for an image registry. */
export interface AuthConfig {
  /** "registry.example:5000", also with a path or as a URL. */
  readonly serverAddress: string
  readonly username?: string | undefined
  readonly password?: string | undefined
  readonly identityToken?: string | undefined
}

export interface ImageService {
  /** Undefined when the image is not on this machine. */
  imageStatus(image: string): Promise<Image | undefined>
  /**
   * Returns the image's id. Throws when it cannot be had; the message goes into the pod's status.
   *
   * @param credentials the pod's own; only those for the image's registry are used
   */
  pullImage(image: string, credentials?: readonly AuthConfig[]): Promise<string>
  listImages(): Promise<readonly Image[]>
  /** Also succeeds if the image is gone, or if a container still needs it. */
  removeImage?(image: string): Promise<void>
  /** Copies the files of an image on this machine into a folder of the node. Absent if the runtime cannot do that. */
  unpackImage?(image: string, folder: string): Promise<void>
}

/** A command of `execSync` has run for too long. Upstream: `ErrCommandTimedOut`. */
export class CommandTimedOut extends Error {
  override readonly name = 'CommandTimedOut'

  constructor(command: readonly string[], options?: ErrorOptions) {
    super(`command ${JSON.stringify(command.join(' '))} timed out`, options)
  }
}

/** The name of an image without a registry means this one. */
export const DEFAULT_REGISTRY = 'docker.io'
