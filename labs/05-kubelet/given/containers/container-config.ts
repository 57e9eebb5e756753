/**
 * Converts the pod's spec to CRI's configs, the kubelet's requests to the runtime.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime` (generatePodSandboxConfig, generateContainerConfig,
 * generateLinuxContainerResources).
 */
import type { Container, Pod, ResourceRequirements, Stored } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import {
  type ContainerConfig,
  criAnnotations,
  criLabels,
  type LinuxContainerResources,
  type Mount,
  type PodSandboxConfig,
} from '#kit/contracts/cri.ts'
import { containerHash } from '#kubelet/restart-policy.ts'
import { hostPortLabel } from '../runtime/host-ports.ts'
import { needsPodGroup, podResources, resourcesInPod } from '../sync/pod-resources.ts'
import { expand } from './environment.ts'

const CPU_PERIOD_US = 100_000
/** The kernel's minimum for a quota. */
const MIN_QUOTA_US = 1000
/** The kernel's minimum for shares. A pod without a cpu request gets it. */
const MIN_SHARES = 2
const SHARES_PER_CPU = 1024

export function sandboxConfig(pod: Stored<Pod>, attempt: number, ip: string | undefined): PodSandboxConfig {
  const { name, namespace = 'default', uid, labels = {}, annotations = {} } = pod.metadata
  const { sysctls } = pod.spec?.securityContext ?? {}
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  return {
    metadata: { name, namespace, uid, attempt },
    hostname: hostnameOf(pod),
    ip,
    labels: { ...labels, ...hostPortLabel(pod), ...podLabels(pod) },
    annotations,
    sysctls: sysctls && Object.fromEntries(sysctls.map((one) => [one.name, one.value])),
    privileged: containers.some(({ securityContext }) => securityContext?.privileged),
    processes: sharedProcesses(pod),
    resources: sandboxResources(pod),
  }
}

/** The resources of the pod's control group. Undefined if the pod needs none. */
export function sandboxResources(pod: Pod): LinuxContainerResources | undefined {
  return needsPodGroup(pod) ? linuxResources(podResources(pod)) : undefined
}

/** Whose processes all containers of the pod see. Undefined if each sees only its own. */
export function sharedProcesses({ spec }: Pod): PodSandboxConfig['processes'] {
  if (spec?.hostPID) return 'node'
  return spec?.shareProcessNamespace ? 'pod' : undefined
}

/** A host name has at most 63 characters, unless the pod overrides it. */
export function hostnameOf({ metadata, spec }: Stored<Pod>): string {
  if (spec?.hostnameOverride) return spec.hostnameOverride
  return (spec?.hostname ?? metadata.name).slice(0, 63).replace(/[-.]+$/, '')
}

export interface ContainerSurroundings {
  readonly environment: Readonly<Record<string, string>>
  readonly mounts: readonly Mount[]
  /** The restart count. */
  readonly attempt: number
  /** "1000", "1000:1000" or "app". Empty or absent means root. */
  readonly imageUser?: string | undefined
}

export function containerConfig(
  pod: Stored<Pod>,
  container: Container,
  { environment, mounts, attempt, imageUser }: ContainerSurroundings,
): ContainerConfig {
  const expandAll = (words: readonly string[] | undefined) => words?.map((word) => expand(word, environment))
  const security = { ...pod.spec?.securityContext, ...container.securityContext }
  const { capabilities } = container.securityContext ?? {}
  const isInit = pod.spec?.initContainers?.some(({ name }) => name === container.name)
  const isOfJob = pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job')
  return {
    metadata: { name: container.name, attempt },
    image: container.image ?? '',
    command: container.command?.length ? expandAll(container.command) : undefined,
    args: container.args?.length ? expandAll(container.args) : undefined,
    workingDir: container.workingDir,
    envs: Object.entries(environment).map(([key, value]) => ({ key, value })),
    mounts,
    labels: { ...podLabels(pod), [criLabels.containerName]: container.name },
    annotations: {
      [criAnnotations.containerHash]: containerHash(container),
      [criAnnotations.restartCount]: String(attempt),
    },
    resources: linuxResources(resourcesInPod(pod, container)),
    stdin: container.stdin ?? false,
    stdinOnce: container.stdinOnce ?? false,
    tty: container.tty ?? false,
    endsByItself: (isInit || isOfJob) && container.restartPolicy !== 'Always',
    user: userOf(security.runAsUser, security.runAsGroup, imageUser),
    privileged: container.securityContext?.privileged,
    readonlyRootfs: container.securityContext?.readOnlyRootFilesystem,
    capabilities: capabilities && { add: capabilities.add ?? [], drop: capabilities.drop ?? [] },
  }
}

/** Requests become a weight, limits become a ceiling. Without a request, the limit counts as the request. */
export function linuxResources({ requests, limits }: ResourceRequirements = {}): LinuxContainerResources {
  const cpuRequest = requests?.cpu ?? limits?.cpu
  const shares = cpuRequest === undefined ? MIN_SHARES : Math.floor((cpuMillicores(cpuRequest) * SHARES_PER_CPU) / 1000)
  const quota = limits?.cpu === undefined ? 0 : Math.floor((cpuMillicores(limits.cpu) * CPU_PERIOD_US) / 1000)
  return {
    cpuShares: Math.max(shares, MIN_SHARES),
    cpuQuotaUs: quota > 0 ? Math.max(quota, MIN_QUOTA_US) : undefined,
    cpuPeriodUs: quota > 0 ? CPU_PERIOD_US : undefined,
    memoryLimitBytes: limits?.memory === undefined ? undefined : memoryBytes(limits.memory),
  }
}

function podLabels({ metadata }: Stored<Pod>): Record<string, string> {
  return {
    [criLabels.podName]: metadata.name,
    [criLabels.podNamespace]: metadata.namespace ?? 'default',
    [criLabels.podUid]: metadata.uid,
  }
}

/** A group without a user applies to the image's user. Source: `security_context.go` (determineEffectiveSecurityContext). */
function userOf(user: number | undefined, group: number | undefined, imageUser = ''): string | undefined {
  if (group === undefined) return user?.toString()
  const userOfImage = imageUser.split(':')[0] || '0'
  return `${user ?? userOfImage}:${group}`
}
