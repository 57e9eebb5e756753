/**
 * `subPath`: a container mounts a part of a volume. Pods write to volumes, so a part can be a link to a folder of the host, or become one
 * between a check and the mount.
 *
 * So the part is opened first, and the kernel tells where the open file lies. If that is inside the volume, the open file itself is mounted,
 * and no path is followed again.
 *
 * Source: kubernetes `pkg/volume/util/subpath/subpath_linux.go` (doSafeOpen, doBindSubPath, doSafeMakeDir).
 */
import { execFile } from 'node:child_process'
import { chmod, type FileHandle, lstat, mkdir, open, readlink, rm, symlink, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import type { Container, Pod } from '#kit/api/objects.ts'
import type { Mount } from '#kit/contracts/cri.ts'
import { ContainerConfigError } from '../containers/config-error.ts'
import type { EngineFiles } from './node-files.ts'
import { type RunAsRoot, unmountBelow } from './run-as-root.ts'
import { isMadeOfFiles } from './volume-files.ts'

const run = promisify(execFile)

const CANNOT_MOUNT = 'This kubelet may not mount a folder as a subPath. Mount the whole volume.'

/** Names a file without opening it for reading: it needs no permission, and no pipe blocks. Node has no name for this flag. */
const O_PATH = 0o10000000

/**
 * Opens the file or folder at this path in the volume. Links are followed as long as they stay inside the volume.
 *
 * @param mayCreate whether missing folders are created, with the mode of the volume
 */
export async function openInside(volume: string, path: string, mayCreate = true): Promise<FileHandle> {
  let current = await open(volume, O_PATH)
  try {
    const top = await placeOf(current)
    const { mode } = await current.stat()
    for (const name of path.split('/').filter(Boolean)) {
      const child = join(pathOf(current), name)
      const isNew =
        mayCreate &&
        (await mkdir(child).then(
          () => true,
          () => false,
        ))
      // Node's message would name the file descriptor, so each attempt would make another Event.
      const next = await open(child, O_PATH).catch(({ code }: NodeJS.ErrnoException) => {
        throw new ContainerConfigError(`subPath "${path}" cannot be opened: ${code}`)
      })
      await current.close()
      current = next
      const place = await placeOf(current)
      if (!`${place}/`.startsWith(top === '/' ? top : `${top}/`)) {
        throw new ContainerConfigError(`subPath "${path}" leads outside its volume`)
      }
      if (isNew) await chmod(pathOf(current), mode & 0o7777)
    }
    return current
  } catch (error) {
    await current.close()
    throw error
  }
}

/** The open file, for every process of this machine that may look into this one. */
export const pathOf = ({ fd }: FileHandle) => `/proc/${process.pid}/fd/${fd}`
const placeOf = (file: FileHandle) => readlink(pathOf(file))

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
