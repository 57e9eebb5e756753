/**
 * From CRI to Docker: the body of `POST /containers/create`, for a pod sandbox and for a container in it.
 *
 * For Docker, a pod is a set of containers that share namespaces. The sandbox is a container that only sleeps. It holds
 * the pod's network, and the others join it (`NetworkMode: container:<sandbox>`). They may be replaced, and the pod
 * keeps its address.
 *
 * Source: kubernetes 1.23 `pkg/kubelet/dockershim` (docker_sandbox.go, docker_container.go, naming.go).
 */
import { type ContainerConfig, criLabels, type PodSandboxConfig } from '#kit/contracts/cri.ts'
import type { ContainerCreateBody } from '#kubelet/given/docker/docker-engine.ts'

/** The cluster, node and network that this kubelet's containers belong to. */
export interface DockerPlace {
  /** A label on every container, so that all containers of a cluster can be found and removed. */
  readonly clusterName: string
  readonly nodeName: string
  /** The bridge network that all nodes and pods of the cluster share. */
  readonly network: string
  /** The node's address, which its pods use as their gateway. Empty: the pods keep the network's gateway. */
  readonly nodeIp: string
  /** The container that is the node, whose network a pod with `hostNetwork` shares; undefined if there is none. */
  readonly nodeContainer: string | undefined
  readonly sandboxImage: string
}

export const dockerLabels = {
  cluster: 'brain-and-muscle.cluster',
  node: 'brain-and-muscle.node',
  /** "podsandbox" or "container". */
  type: 'io.kubernetes.docker.type',
  sandboxId: 'io.kubernetes.sandbox.id',
  attempt: 'io.kubernetes.docker.attempt',
  ip: 'brain-and-muscle.pod-ip',
} as const

/** Docker has no annotations: they become labels with this prefix. */
export const ANNOTATION_PREFIX = 'annotation.'

/** `k8s_POD_<pod>_<namespace>_<uid>_<attempt>`: dockershim's name for a sandbox. */
export function sandboxName({ metadata: { name, namespace, uid, attempt } }: PodSandboxConfig): string {
  return ['k8s', 'POD', name, namespace, uid, attempt].join('_')
}

/** `k8s_<container>_<pod>_<namespace>_<uid>_<attempt>` */
export function containerName(config: ContainerConfig, { metadata }: PodSandboxConfig): string {
  const { name, namespace, uid } = metadata
  return ['k8s', config.metadata.name, name, namespace, uid, config.metadata.attempt].join('_')
}

/**
 * The Docker options of a pod sandbox. The pod's containers join its network and its IPC, which must be `shareable`.
 *
 * With an address (`config.ip`), the sandbox is in the network `place.network`, and makes its node its gateway. For that it
 * needs the variable `NODE_IP` and the capability `NET_ADMIN`. A pod without an address has `hostNetwork: true`: it joins the
 * network of the node's container (`container:<name>`, or `host` if there is none), and must change nothing there. Docker
 * refuses a `Hostname` for it.
 *
 * After a restart, the kubelet knows only what the labels say. They are those of `labelsOf`, plus three of
 * `dockerLabels`: the type, the attempt, and the address if there is one.
 *
 * @written 5.3 Create the Docker options of a pod sandbox
 */
export function sandboxOptions(config: PodSandboxConfig, place: DockerPlace): ContainerCreateBody {
  const { ip } = config
  const labels = {
    ...labelsOf(config, place),
    [dockerLabels.type]: 'podsandbox',
    [dockerLabels.attempt]: String(config.metadata.attempt),
    [dockerLabels.ip]: ip ?? '',
  }
  if (ip === undefined) {
    return {
      Image: place.sandboxImage,
      Labels: labels,
      HostConfig: {
        NetworkMode: place.nodeContainer ? `container:${place.nodeContainer}` : 'host',
        IpcMode: 'shareable',
      },
    }
  }
  return {
    Image: place.sandboxImage,
    Hostname: config.hostname,
    Labels: labels,
    Env: [`NODE_IP=${place.nodeIp}`],
    HostConfig: { NetworkMode: place.network, IpcMode: 'shareable', CapAdd: ['NET_ADMIN'] },
    NetworkingConfig: { EndpointsConfig: { [place.network]: { IPAMConfig: { IPv4Address: ip } } } },
  }
}

/**
 * The Docker options of a container in the pod. It joins the network and the IPC of its sandbox, and only the kubelet restarts
 * it.
 *
 * | in CRI | in Docker |
 * |---|---|
 * | `image`, `workingDir`, `user`, `tty`, `stdin`, `stdinOnce` | `Image`, `WorkingDir`, `User`, `Tty`, `OpenStdin`, `StdinOnce` |
 * | `command`, `args` | `Entrypoint`, `Cmd`. With a command and no args, `Cmd` is `[]`, so that the image's arguments are not used |
 * | `envs` | `Env`, such as "A=1" |
 * | the sandbox | `HostConfig.NetworkMode` and `IpcMode`: "container:<id>" |
 * | no restarts | `HostConfig.RestartPolicy`: `{ Name: 'no' }` |
 * | `mounts` | `HostConfig.Binds`, such as "/data/web:/html", or "/data/web:/html:ro" |
 * | `resources` | `HostConfig.CpuShares`, `CpuQuota`, `CpuPeriod` and `Memory`; undefined where `resources` has none |
 *
 * Two limits need care: without swap, `MemorySwap` equals `Memory`. And if `config` has a CPU quota but no period, `CpuPeriod` is
 * 100000.
 *
 * The labels are those of `labelsOf` and `sandboxIdentity`, plus three of `dockerLabels`: the type, the sandbox's id
 * and the attempt.
 *
 * @written 5.3 Create the Docker options of a container
 */
export function containerOptions(
  config: ContainerConfig,
  sandbox: PodSandboxConfig,
  sandboxId: string,
  place: DockerPlace,
): ContainerCreateBody {
  const { command, args, resources } = config
  const memory = resources.memoryLimitBytes
  return {
    Image: config.image,
    Entrypoint: command && [...command],
    Cmd: args || command ? [...(args ?? [])] : undefined,
    Env: config.envs.map(({ key, value }) => `${key}=${value}`),
    WorkingDir: config.workingDir,
    User: config.user,
    Tty: config.tty,
    OpenStdin: config.stdin,
    StdinOnce: config.stdinOnce,
    Labels: {
      ...labelsOf({ ...config, labels: { ...sandboxIdentity(sandbox), ...config.labels } }, place),
      [dockerLabels.type]: 'container',
      [dockerLabels.sandboxId]: sandboxId,
      [dockerLabels.attempt]: String(config.metadata.attempt),
    },
    HostConfig: {
      NetworkMode: `container:${sandboxId}`,
      IpcMode: `container:${sandboxId}`,
      RestartPolicy: { Name: 'no' },
      Binds: config.mounts.map(({ hostPath, containerPath, readonly }) =>
        [hostPath, containerPath, ...(readonly ? ['ro'] : [])].join(':'),
      ),
      CpuShares: resources.cpuShares,
      CpuQuota: resources.cpuQuotaUs,
      CpuPeriod: resources.cpuQuotaUs && (resources.cpuPeriodUs ?? 100_000),
      Memory: memory,
      MemorySwap: memory,
    },
  }
}

/** The config's labels, its annotations as labels with a prefix, and the cluster and node. */
function labelsOf(
  config: { labels: Readonly<Record<string, string>>; annotations: Readonly<Record<string, string>> },
  place: DockerPlace,
): Record<string, string> {
  const annotations = Object.entries(config.annotations).map(([key, value]) => [`${ANNOTATION_PREFIX}${key}`, value])
  return {
    ...config.labels,
    ...Object.fromEntries(annotations),
    [dockerLabels.cluster]: place.clusterName,
    [dockerLabels.node]: place.nodeName,
  }
}

/** Labels that say which pod a container belongs to. A kubelet that has just started reads them. */
function sandboxIdentity({ metadata }: PodSandboxConfig): Record<string, string> {
  return {
    [criLabels.podName]: metadata.name,
    [criLabels.podNamespace]: metadata.namespace,
    [criLabels.podUid]: metadata.uid,
  }
}
