/**
 * The isolation of a container in Docker's options: the processes that it sees, its groups, its capabilities, and the
 * files that it may write.
 *
 * Source: kubernetes 1.23 `pkg/kubelet/dockershim/security_context.go`.
 */
import type { ContainerConfig, Mount } from '#kit/contracts/cri.ts'
import type { DockerPlace } from '#kubelet/docker-options.ts'
import type { ContainerCreateBody } from './docker-engine.ts'

export function isolationOptions(
  config: ContainerConfig,
  sandboxId: string,
  { nodeContainer }: Pick<DockerPlace, 'nodeContainer'>,
): Partial<NonNullable<ContainerCreateBody['HostConfig']>> {
  const { processes, capabilities, supplementalGroups, noNewPrivileges, seccomp, unmaskedProc } = config
  const { add = [], drop = [] } = capabilities ?? {}
  const filter = typeof seccomp === 'object' ? seccomp.profile : seccomp
  return {
    Privileged: config.privileged,
    ReadonlyRootfs: config.readonlyRootfs,
    PidMode: processes && pidMode(processes, sandboxId, nodeContainer),
    CapAdd: [...add],
    CapDrop: [...drop],
    GroupAdd: supplementalGroups?.map(String),
    SecurityOpt: [...(noNewPrivileges ? ['no-new-privileges'] : []), ...(filter ? [`seccomp=${filter}`] : [])],
    ...(unmaskedProc && { MaskedPaths: [], ReadonlyPaths: [] }),
    OomScoreAdj: config.oomScoreAdj,
    CgroupParent: config.cgroupParent,
    ...specialMounts(config.mounts),
  }
}

/**
 * Two kinds of mounts do not work in `Binds`, and go into `Mounts` instead:
 *
 * - A container's own processes mount what is in `Binds`, and may not mount an open folder of the host. The engine may,
 *   as a volume that it removes with the container.
 * - The engine splits each entry of `Binds` at its colons, so the path in the container cannot have one.
 */
function specialMounts(
  mounts: readonly Mount[],
): Pick<NonNullable<ContainerCreateBody['HostConfig']>, 'Binds' | 'Mounts'> {
  const isSpecial = ({ isOpenFolder, containerPath }: Mount) => isOpenFolder || containerPath.includes(':')
  if (!mounts.some(isSpecial)) return {}
  return {
    Binds: mounts
      .filter((mount) => !isSpecial(mount))
      .map(({ hostPath, containerPath, readonly }) => `${hostPath}:${containerPath}${readonly ? ':ro' : ''}`),
    Mounts: mounts.filter(isSpecial).map((mount) => (mount.isOpenFolder ? mountOfFolder(mount) : bindMount(mount))),
  }
}

function bindMount({ hostPath, containerPath, readonly }: Mount) {
  return { Type: 'bind' as const, Source: hostPath, Target: containerPath, ReadOnly: readonly }
}

/** An anonymous volume, for which the engine mounts a folder of its machine. */
export function mountOfFolder({ hostPath, containerPath, readonly }: Mount) {
  const Options = { type: 'none', o: 'bind', device: hostPath }
  const VolumeOptions = { NoCopy: true, Labels: {}, DriverConfig: { Name: 'local', Options } }
  return { Type: 'volume' as const, Source: '', Target: containerPath, ReadOnly: readonly, VolumeOptions }
}

/** The node is a container here, so its processes are those in this container. */
function pidMode(
  processes: NonNullable<ContainerConfig['processes']>,
  sandboxId: string,
  nodeContainer?: string,
): string {
  if (processes === 'node') return nodeContainer ? `container:${nodeContainer}` : 'host'
  return `container:${processes === 'pod' ? sandboxId : processes.container}`
}
