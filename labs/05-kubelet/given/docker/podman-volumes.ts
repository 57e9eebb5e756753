/**
 * Podman drops the options of an anonymous volume, so a volume in memory would become a plain folder on the disk. It keeps
 * the options of a volume that is created first, with a name. But it does not remove that one together with its container.
 */
import { randomUUID } from 'node:crypto'
import type Docker from 'dockerode'

const PREFIX = 'bm-mount-'

/**
 * Creates a named volume for each anonymous one in memory, and returns the mounts with these names.
 *
 * @param Labels those of the container. They find the volume if the kubelet dies before it has created that container
 */
export function createNamedVolumes(
  docker: Docker,
  mounts: Docker.MountConfig,
  Labels: Record<string, string> = {},
): Promise<Docker.MountConfig> {
  const named = mounts.map(async (mount) => {
    const driver = mount.VolumeOptions?.DriverConfig
    if (mount.Source || driver?.Options.type !== 'tmpfs') return mount
    const Name = PREFIX + randomUUID()
    await docker.createVolume({ Name, Labels, Driver: driver.Name, DriverOpts: driver.Options })
    return { ...mount, Source: Name }
  })
  return Promise.all(named)
}

/** Removes those of a container's volumes that were created here. The engine keeps one that is still in use. */
export async function removeNamedVolumes(docker: Docker, names: readonly (string | undefined)[]): Promise<void> {
  const own = names.filter((name): name is string => name?.startsWith(PREFIX) ?? false)
  await Promise.allSettled(own.map((name) => docker.getVolume(name).remove()))
}
