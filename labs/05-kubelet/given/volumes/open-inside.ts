/**
 * Opens a file in a volume to which pods can write. Each part of the path is opened, and the kernel then tells where the open
 * file lies. So a link cannot lead to a file of the host.
 *
 * Source: kubernetes `pkg/volume/util/subpath/subpath_linux.go` (doSafeOpen, doSafeMakeDir).
 */
import { chmod, type FileHandle, mkdir, open, readlink } from 'node:fs/promises'
import { join } from 'node:path'
import { ContainerConfigError } from '../containers/config-error.ts'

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
export const placeOf = (file: FileHandle) => readlink(pathOf(file))
