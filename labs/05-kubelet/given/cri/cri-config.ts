/**
 * Converts the kubelet's configurations to messages of the Container Runtime Interface.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime` (generatePodSandboxConfig, generateContainerConfig, security_context.go).
 */
import type { ContainerConfig, LinuxContainerResources, PodSandboxConfig } from '#kit/contracts/cri.ts'
import { hostPortsOf } from '../runtime/host-ports.ts'

/** @param logDirectory of the pod */
export function sandboxMessage(config: PodSandboxConfig, logDirectory: string, cgroupParent: string): object {
  const { metadata, hostname, annotations, labels, sysctls, privileged, processes } = config
  const usesHost = config.ip === undefined
  return {
    metadata,
    hostname: usesHost ? '' : hostname,
    logDirectory,
    labels,
    annotations,
    portMappings: hostPortsOf(labels).map(({ hostIp, protocol, hostPort, containerPort }) => {
      return { protocol: protocol.toUpperCase(), containerPort, hostPort, hostIp: hostIp ?? '' }
    }),
    linux: {
      cgroupParent,
      sysctls: { ...sysctls },
      securityContext: { namespaceOptions: namespaces(usesHost, processes), privileged: privileged ?? false },
    },
  }
}

/** Relative to the pod's log directory. */
export function logPath({ name, attempt }: ContainerConfig['metadata']): string {
  return `${name}/${attempt}.log`
}

/** Fields that are absent have the runtime's default. */
export function containerMessage(config: ContainerConfig, usesHost: boolean): object {
  const { metadata, image, command = [], args = [], workingDir, envs, mounts, labels, annotations } = config
  const { stdin, stdinOnce, tty, capabilities, resources, oomScoreAdj } = config
  const [user, group] = config.user?.split(':') ?? []
  return {
    metadata,
    image: { image },
    command,
    args,
    workingDir: workingDir ?? '',
    envs,
    mounts,
    labels,
    annotations,
    logPath: logPath(metadata),
    stdin,
    stdinOnce,
    tty,
    linux: {
      resources: { ...resourcesMessage(resources), oomScoreAdj: oomScoreAdj ?? 0 },
      securityContext: {
        capabilities: { addCapabilities: capabilities?.add ?? [], dropCapabilities: capabilities?.drop ?? [] },
        privileged: config.privileged ?? false,
        namespaceOptions: namespaces(usesHost, config.processes),
        ...(user && userMessage(user)),
        ...(group && { runAsGroup: { value: Number(group) } }),
        readonlyRootfs: config.readonlyRootfs ?? false,
        supplementalGroups: config.supplementalGroups ?? [],
        noNewPrivs: config.noNewPrivileges ?? false,
        ...(!config.unmaskedProc && !config.privileged && { maskedPaths: MASKED, readonlyPaths: READ_ONLY }),
        seccomp: seccompMessage(config.seccomp),
      },
    },
  }
}

export function resourcesMessage(resources: LinuxContainerResources): object {
  const { cpuShares = 0, cpuQuotaUs = 0, cpuPeriodUs = 100_000, memoryLimitBytes = 0 } = resources
  return { cpuShares, cpuQuota: cpuQuotaUs, cpuPeriod: cpuPeriodUs, memoryLimitInBytes: memoryLimitBytes }
}

function userMessage(user: string): object {
  return /^\d+$/.test(user) ? { runAsUser: { value: Number(user) } } : { runAsUsername: user }
}

function namespaces(usesHost: boolean, processes: ContainerConfig['processes']): object {
  const network = usesHost ? 'NODE' : 'POD'
  if (typeof processes === 'object') return { network, pid: 'TARGET', targetId: processes.container }
  return { network, pid: processes?.toUpperCase() ?? 'CONTAINER' }
}

function seccompMessage(seccomp: ContainerConfig['seccomp']): object {
  if (seccomp === 'unconfined') return { profileType: 'Unconfined' }
  return seccomp ? { profileType: 'Localhost', localhostRef: seccomp.path } : { profileType: 'RuntimeDefault' }
}

/** The masked and the read-only paths of a container. Source: kubernetes `pkg/securitycontext/util.go`. */
const MASKED = [
  ...['acpi', 'kcore', 'keys', 'latency_stats', 'timer_list', 'timer_stats', 'sched_debug', 'scsi'].map(
    (name) => `/proc/${name}`,
  ),
  '/sys/firmware',
  '/sys/devices/virtual/powercap',
]
const READ_ONLY = ['asound', 'bus', 'fs', 'irq', 'sys', 'sysrq-trigger'].map((name) => `/proc/${name}`)
