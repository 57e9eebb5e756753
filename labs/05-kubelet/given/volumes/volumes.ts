/**
 * The pod's volumes, as directories on this machine that its containers mount: emptyDir, hostPath, images, and those made of files
 * (volume-files.ts). They live under `<root>/pods/<uid>/volumes/<name>` and go with the pod.
 *
 * Source: kubernetes `pkg/volume`, `pkg/kubelet/kubelet_getters.go` (getPodVolumeDir).
 */

import { chmod, mkdir } from 'node:fs/promises'
import { join, normalize, resolve, sep } from 'node:path'
import type { Container, Pod, Stored, Volume } from '#kit/api/objects.ts'
import type { Mount } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import { ContainerConfigError } from '../containers/config-error.ts'
import { expand } from '../containers/environment.ts'
import { makeMountPoints, type VolumeFiles, writeAtomically } from './atomic-files.ts'
import { nestedMountPoints } from './nested-mounts.ts'
import { localFiles, type NodeFiles } from './node-files.ts'
import { claimOf } from './persistent-volumes.ts'
import { deleteFolder, giveFiles, type RunAsRoot, unmountBelow } from './run-as-root.ts'
import { isMadeOfFiles, type VolumeSources, volumeFiles } from './volume-files.ts'

/** Makes the pod's volumes; where each lies on this machine, by name. May be called again to renew changed content. */
export async function prepareVolumes(
  pod: Stored<Pod>,
  rootDir: string,
  sources: VolumeSources,
  asRoot?: RunAsRoot,
  nodeFiles?: NodeFiles,
): Promise<Record<string, string>> {
  const mountPoints = nestedMountPoints(pod)
  const paths = (pod.spec?.volumes ?? []).map(async (volume) => {
    try {
      if (volume.hostPath) return [volume.name, await checkedHostPath(volume.hostPath, nodeFiles)]
      return [
        volume.name,
        await prepareVolume(pod, volume, mountPoints.get(volume.name) ?? [], rootDir, sources, asRoot),
      ]
    } catch (error) {
      throw mountFailure(volume, error)
    }
  })
  // A container may restart although one volume has failed, so the others must be finished by then.
  await Promise.allSettled(paths)
  return Object.fromEntries(await Promise.all(paths))
}

export function mountFailure({ name }: Volume, cause: unknown): Error {
  return new Error(`MountVolume.SetUp failed for volume "${name}" : ${describeError(cause)}`, { cause })
}

export function unsupportedVolume({ name, ...source }: Volume): Error {
  return new ContainerConfigError(
    `volume "${name}" has a type that this kubelet does not support: ${Object.keys(source)}`,
  )
}

export async function removeVolumes(podUid: string, rootDir: string, asRoot?: RunAsRoot): Promise<void> {
  const directory = podDir(rootDir, podUid)
  await unmountBelow(directory)
  await deleteFolder(directory, asRoot)
}

/** The volumes that no container may write to: those that the kubelet fills, images, and claims that say so. */
export function readOnlyVolumes({ spec }: Pod): ReadonlySet<string> {
  const volumes = spec?.volumes ?? []
  return new Set(
    volumes
      .filter((one) => isMadeOfFiles(one) || one.image || one.persistentVolumeClaim?.readOnly)
      .map(({ name }) => name),
  )
}

export function containerMounts(
  container: Container,
  volumes: Readonly<Record<string, string>>,
  environment: Readonly<Record<string, string>> = {},
  readOnlyVolumes: ReadonlySet<string> = new Set(),
): Mount[] {
  return (container.volumeMounts ?? []).map(({ name, mountPath, subPath, subPathExpr, readOnly }) => {
    const volume = volumes[name]
    if (volume === undefined) throw new ContainerConfigError(`volume "${name}" is not one of the pod's volumes`)
    const path = subPathExpr ? expandPath(subPathExpr, environment) : subPath
    return {
      hostPath: path ? join(volume, insidePath(path)) : volume,
      containerPath: absolutePath(mountPath),
      readonly: readOnly || readOnlyVolumes.has(name),
    }
  })
}

/** A path in a container may lack its leading slash. It starts at the root then, and not at the working directory. */
export function absolutePath(path: string): string {
  return path.startsWith('/') ? path : `/${path}`
}

function expandPath(expression: string, environment: Readonly<Record<string, string>>): string {
  const missing = [...expression.matchAll(/(?<!\$)\$\(([^)]*)\)?/g)]
    .filter(([reference]) => reference.endsWith(')'))
    .map(([, name = '']) => name)
    .filter((name) => !environment[name])
  if (missing.length > 0) throw new ContainerConfigError(`missing value for ${missing.sort().join(', ')}`)
  return expand(expression, environment)
}

async function prepareVolume(
  pod: Stored<Pod>,
  volume: Volume,
  mountPoints: readonly string[],
  rootDir: string,
  sources: VolumeSources,
  asRoot: RunAsRoot | undefined,
): Promise<string> {
  const claimName = claimOf(pod, volume)
  if (claimName) return sources.persistentVolume(pod.metadata.namespace ?? 'default', claimName)
  if (!volume.emptyDir && !volume.image && !isMadeOfFiles(volume)) {
    throw unsupportedVolume(volume)
  }
  const directory = volumeDir(rootDir, pod.metadata.uid, volume.name)
  if (volume.image) {
    // It is filled when a container that mounts it starts.
    await mkdir(directory, { recursive: true })
    return directory
  }
  const { fsGroup } = pod.spec?.securityContext ?? {}
  if (await mkdir(directory, { recursive: true })) {
    // Everybody may write. With an `fsGroup`, what is written belongs to that group.
    await chmod(directory, fsGroup === undefined ? 0o777 : 0o2777)
    if (volume.emptyDir || fsGroup !== undefined) await giveFiles([directory], { uid: 0, gid: fsGroup ?? 0 }, asRoot)
  }
  if (volume.emptyDir) return directory
  const files = forGroup(await volumeFiles(pod, volume, sources), fsGroup)
  await makeMountPoints(directory, mountPoints, files)
  await writeAtomically(directory, files, asRoot)
  return directory
}

/** With an `fsGroup`, this group may read the files. They still belong to root. */
function forGroup(files: VolumeFiles, gid: number | undefined): VolumeFiles {
  const entries = Object.entries(files).map(([path, file]) => {
    const { mode, owner = { uid: 0, gid: 0 } } = file
    const shared = gid === undefined ? file : { ...file, mode: mode | 0o440, owner: { ...owner, gid } }
    return [insidePath(path), shared]
  })
  return Object.fromEntries(entries)
}

export function podDir(rootDir: string, podUid: string): string {
  return join(resolve(rootDir), 'pods', podUid)
}

export function volumeDir(rootDir: string, podUid: string, volume: string): string {
  return join(podDir(rootDir, podUid), 'volumes', volume)
}

/** A path from a manifest must not lead out of its volume. */
function insidePath(path: string): string {
  const normal = normalize(path).replaceAll(sep, '/')
  if (normal.startsWith('..') || normal.startsWith('/')) {
    throw new ContainerConfigError(`path "${path}" must stay inside its volume`)
  }
  return normal
}

/** The bits of a file's mode that say its type, and their values: see inode(7). */
const TYPE_BITS = 0o170000
const FILE_TYPES: Readonly<Record<string, { readonly bits: number; readonly name: string }>> = {
  Directory: { bits: 0o040000, name: 'a directory' },
  File: { bits: 0o100000, name: 'a file' },
  Socket: { bits: 0o140000, name: 'a socket file' },
  CharDevice: { bits: 0o020000, name: 'a character device' },
  BlockDevice: { bits: 0o060000, name: 'a block device' },
}

/**
 * The `type` of a hostPath volume: the required type of file. Some types create it if it is missing.
 *
 * Returns the path. Throws if something else exists there.
 *
 * Source: kubernetes `pkg/volume/hostpath/host_path.go` (checkType).
 */
export async function checkedHostPath(
  { path, type = '' }: NonNullable<Volume['hostPath']>,
  files: NodeFiles = localFiles,
): Promise<string> {
  const wanted = FILE_TYPES[type.replace('OrCreate', '')]
  if (!wanted) return path
  const mode = await files.modeOf(path)
  if (mode === undefined && type === 'DirectoryOrCreate') await files.makeFolder(path, 0o755)
  else if (mode === undefined && type === 'FileOrCreate') await files.makeFile(path)
  else if (mode === undefined || (mode & TYPE_BITS) !== wanted.bits) {
    throw new Error(`hostPath type check failed: ${path} is not ${wanted.name}`)
  }
  return path
}
