/**
 * `subPath`: a container mounts a part of a volume. Pods write to volumes, so a part can be a link to a folder of the host, or become one
 * between a check and the mount.
 *
 * So the part is opened first, and the kernel tells where the open file lies. If that is inside the volume, the open file itself is mounted,
 * and no path is followed again.
 *
 * Source: kubernetes `pkg/volume/util/subpath/subpath_linux.go` (doBindSubPath).
 */
import { execFile } from 'node:child_process'
import { type FileHandle, lstat, mkdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import type { Container, Pod } from '#kit/api/objects.ts'
import type { Mount } from '#kit/contracts/cri.ts'
import { ContainerConfigError } from '../containers/config-error.ts'
import type { EngineFiles } from './node-files.ts'
import { openInside, pathOf, placeOf } from './open-inside.ts'
import { type RunAsRoot, unmountBelow } from './run-as-root.ts'
import { isMadeOfFiles } from './volume-files.ts'

const run = promisify(execFile)

const CANNOT_MOUNT = 'This kubelet may not mount a folder as a subPath. Mount the whole volume.'

export interface HeldMounts {
  readonly mounts: readonly Mount[]
  /** To be called when the container has started, or could not. */
  release(): Promise<void>
}

export interface HoldOptions {
  /** Where no pod can write, for the places that are given to the runtime. */
  readonly folder: string
  readonly asRoot: RunAsRoot
  /** Whether this process may mount. Default: if it is root. */
  readonly mayMount?: boolean
  /** Mounts folders for a kubelet that runs in a container. */
  readonly engineFiles?: EngineFiles | undefined
}

/**
 * The mounts of a container, with the parts of volumes as open files.
 *
 * @param mounts those of `container.volumeMounts`, in their order
 */
export async function holdSubPaths(
  { spec }: Pod,
  { volumeMounts = [] }: Container,
  mounts: readonly Mount[],
  volumes: Readonly<Record<string, string>>,
  { folder, engineFiles, ...rights }: HoldOptions,
): Promise<HeldMounts> {
  const releases: (() => Promise<void>)[] = []
  const release = async () => {
    await Promise.all(releases.splice(0).map((releaseOne) => releaseOne()))
    await unmountBelow(folder)
    await rm(folder, { recursive: true, force: true })
  }
  // Pods cannot write to these, so their links are the kubelet's own.
  const safe = new Set(spec?.volumes?.filter(isMadeOfFiles).map(({ name }) => name))
  const images = new Set(spec?.volumes?.filter(({ image }) => image).map(({ name }) => name))
  const hold = async (mount: Mount, position: number): Promise<Mount> => {
    const { name = '' } = volumeMounts[position] ?? {}
    const volume = volumes[name] ?? ''
    const path = relative(volume, mount.hostPath)
    if (path === '' || safe.has(name)) return mount
    const hostPath = join(folder, String(position))
    if (!engineFiles || engineFiles.isVisible(volume)) {
      const file = await openInside(volume, path, !images.has(name))
      releases.push(() => file.close())
      const needsEngine = engineFiles && (await file.stat()).isDirectory()
      if (!needsEngine) return { ...mount, hostPath, ...(await place(file, hostPath, rights)) }
    }
    const mounted = await engineFiles.mountFolder(volume, path)
    releases.push(mounted.unmount)
    // The same path at each attempt, for a container that an earlier kubelet has created and not started.
    await symlink(mounted.path, hostPath)
    return { ...mount, hostPath }
  }
  // Left over by an earlier kubelet process.
  await release()
  await mkdir(folder, { recursive: true, mode: 0o700 })
  try {
    const held: Mount[] = []
    // One after the other: two parts may need the same new folder.
    for (const [position, mount] of mounts.entries()) held.push(await hold(mount, position))
    return { mounts: held, release }
  } catch (error) {
    await release()
    throw error
  }
}

/** Puts the open file at a path. Only root may mount; others leave a folder to the runtime, and give a file a second name. */
async function place(
  file: FileHandle,
  path: string,
  { asRoot, mayMount = process.getuid?.() === 0 }: Omit<HoldOptions, 'folder'>,
): Promise<Pick<Mount, 'isOpenFolder'>> {
  const isFolder = (await file.stat()).isDirectory()
  if (mayMount) {
    await (isFolder ? mkdir(path) : writeFile(path, ''))
    const isMounted = await run('mount', ['--no-canonicalize', '--bind', pathOf(file), path]).then(
      () => true,
      () => false,
    )
    if (isMounted) return {}
    // In a container, root may not mount, and the runtime cannot see an open folder. A file can still get a second name.
    if (isFolder) throw new ContainerConfigError(CANNOT_MOUNT)
    await rm(path)
  }
  if (isFolder) {
    await symlink(pathOf(file), path)
    return { isOpenFolder: true }
  }
  // The kernel lets users link only files that they may write to. Root follows the path, so the result must be the open file.
  await run('ln', ['-L', pathOf(file), path]).catch(async () => asRoot(['ln', await placeOf(file), path]))
  const [wanted, linked] = await Promise.all([file.stat(), lstat(path)])
  if (linked.ino !== wanted.ino || linked.dev !== wanted.dev) throw new ContainerConfigError('subPath has changed')
  return {}
}
