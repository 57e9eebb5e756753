/**
 * The parts of a sandbox besides the network, shared by the containers of its pod: kernel parameters, a control
 * group, and volumes in memory.
 *
 * Docker unmounts a volume in memory when no container uses it any more, and its content is lost. The sandbox uses it as
 * long as the pod lives, so it outlives the other containers. Docker removes it together with the sandbox.
 *
 * Source: Docker's documentation of `docker volume create`, driver `local` with the type `tmpfs`.
 */
import type { MemoryVolume, Mount, PodSandboxConfig } from '#kit/contracts/cri.ts'
import type { ContainerCreateBody, DockerEngine } from './docker-engine.ts'

export function withSharedParts(body: ContainerCreateBody, config: PodSandboxConfig): ContainerCreateBody {
  const { sysctls, cgroupParent: CgroupParent } = config
  const Mounts = inSandbox(config).map(({ sizeBytes, gid }, position) => {
    const options = [
      gid === undefined ? 'mode=0777' : `mode=2777,gid=${gid}`,
      ...(sizeBytes === undefined ? [] : [`size=${sizeBytes}`]),
    ]
    const Options = { type: 'tmpfs', device: 'tmpfs', o: options.join(',') }
    const VolumeOptions = { NoCopy: true, Labels: {}, DriverConfig: { Name: 'local', Options } }
    return { Type: 'volume' as const, Source: '', Target: placeOf(position), VolumeOptions }
  })
  const HostConfig = { ...body.HostConfig, Sysctls: sysctls && { ...sysctls }, Mounts, CgroupParent }
  return withIpv6({ ...body, HostConfig }, config)
}

/** Only the engine can look into its memory, and it would follow links. So a volume of which containers mount parts lies on the disk. */
function inSandbox({ memoryVolumes = [] }: PodSandboxConfig): readonly MemoryVolume[] {
  return memoryVolumes.filter(({ hasSubPaths }) => !hasSubPaths)
}

/** In a dual-stack cluster, the sandbox has a second address, and makes its node the gateway there, too. */
function withIpv6(body: ContainerCreateBody, { ipv6 }: PodSandboxConfig): ContainerCreateBody {
  if (!ipv6) return body
  const networks = Object.entries(body.NetworkingConfig?.EndpointsConfig ?? {}).map(([network, endpoint]) => {
    return [network, { ...endpoint, IPAMConfig: { ...endpoint.IPAMConfig, IPv6Address: ipv6.ip } }]
  })
  const NetworkingConfig = { EndpointsConfig: Object.fromEntries(networks) }
  return { ...body, Env: [...(body.Env ?? []), `NODE_IP6=${ipv6.nodeIp}`], NetworkingConfig }
}

/** The mounts of a container, with the sandbox's memory where a directory of the pod is to be in memory. */
export async function mountsInMemory(
  docker: DockerEngine,
  sandboxId: string,
  mounts: readonly Mount[],
  config: PodSandboxConfig,
): Promise<readonly Mount[]> {
  const memoryVolumes = inSandbox(config)
  if (memoryVolumes.length === 0) return mounts
  const sandbox = await docker.inspectContainer(sandboxId)
  return mounts.map((mount) => {
    const position = memoryVolumes.findIndex(({ hostPath }) => hostPath === mount.hostPath)
    const memory = sandbox?.Mounts?.find(({ Destination }) => Destination === placeOf(position))
    return memory ? { ...mount, hostPath: memory.Source } : mount
  })
}

/** The path of the volume in the sandbox. */
function placeOf(position: number): string {
  return `/memory/${position}`
}
