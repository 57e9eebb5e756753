/**
 * A claim as a volume of a pod: the kubelet mounts the folder of the PersistentVolume that the claim is bound to.
 *
 * Source: kubernetes `pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go` (getPVCExtractPV).
 */
import type { PersistentVolume, PersistentVolumeClaim, Pod, Stored, Volume } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { ContainerConfigError } from '../containers/config-error.ts'

/** The folder of the volume on this machine. */
export type FindPersistentVolume = (namespace: string, claimName: string) => Promise<string>

/** Whether the folder exists, after creating it if that is allowed. */
export type EnsureFolder = (path: string, mayCreate: boolean) => Promise<boolean>

export function claimOf({ metadata }: Stored<Pod>, { name, persistentVolumeClaim, ephemeral }: Volume) {
  return ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName
}

export function persistentVolumes(client: ApiClient, ensureFolder: EnsureFolder): FindPersistentVolume {
  return async (namespace, name) => {
    const claim = await client.get<PersistentVolumeClaim>(resources.persistentVolumeClaims, { namespace, name })
    const { volumeName } = claim.spec ?? {}
    if (!volumeName || claim.status?.phase !== 'Bound') throw new ContainerConfigError(`claim "${name}" is not bound`)
    const { spec } = await client.get<PersistentVolume>(resources.persistentVolumes, { name: volumeName })
    if (spec?.claimRef?.uid !== claim.metadata.uid) {
      throw new ContainerConfigError(`volume "${volumeName}" is not bound to the claim "${name}"`)
    }
    const path = spec.hostPath?.path ?? spec.local?.path
    const pathType = spec.local ? 'Directory' : spec.hostPath?.type || 'DirectoryOrCreate'
    if (!path || spec.volumeMode === 'Block' || !pathType.startsWith('Directory')) {
      throw new ContainerConfigError(`volume "${volumeName}" has a type that this kubelet does not support`)
    }
    if (spec.mountOptions?.length) {
      throw new ContainerConfigError(`volume "${volumeName}" has mountOptions, which this kubelet does not support`)
    }
    if (await ensureFolder(path, pathType === 'DirectoryOrCreate')) return path
    throw new ContainerConfigError(`path "${path}" of volume "${volumeName}" does not exist`)
  }
}
