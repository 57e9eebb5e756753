/**
 * What differs between the files of Linux, macOS and Windows. Plain JavaScript, because the installation of packages
 * needs it.
 */
import * as fs from 'node:fs'
import * as fsPromises from 'node:fs/promises'

const isWindows = process.platform === 'win32'

/** Windows refuses a rename with one of these codes while another program, such as a virus scanner, has a file open. */
const IN_USE = ['EPERM', 'EACCES', 'EBUSY']
/** The pauses between the attempts of a rename: five seconds in all. */
const RETRY_PAUSES_MS = [10, 20, 70, 100, 300, 500, 1000, 1000, 2000]

/**
 * Node's `renameSync`. On Windows, it waits for a file that is in use.
 *
 * @param {string} from
 * @param {string} to
 */
export function renameSync(from, to) {
  for (const pauseMs of isWindows ? RETRY_PAUSES_MS : []) {
    try {
      return fs.renameSync(from, to)
    } catch (error) {
      if (!IN_USE.includes(/** @type {NodeJS.ErrnoException} */ (error).code ?? '')) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs)
    }
  }
  fs.renameSync(from, to)
}

/**
 * Node's `rename`. On Windows, it waits for a file that is in use, and the process does nothing else meanwhile.
 *
 * @param {string} from
 * @param {string} to
 */
export async function rename(from, to) {
  if (isWindows) renameSync(from, to)
  else await fsPromises.rename(from, to)
}

/**
 * Makes the names in a directory durable. Node cannot sync a directory on Windows. There, this is left to the journal
 * of the file system.
 *
 * @param {string} path
 */
export async function syncDirectory(path) {
  if (isWindows) return
  const directory = await fsPromises.open(path, 'r')
  await directory.sync().finally(() => directory.close())
}

/**
 * Makes a symbolic link that no program on Windows has to follow. There, a link needs an administrator's rights. So a
 * file that names the target stands for it, as in Git.
 *
 * @param {string} target
 * @param {string} path
 */
export async function symlinkOrPlaceholder(target, path) {
  if (isWindows) await fsPromises.writeFile(path, target, { flag: 'wx' })
  else await fsPromises.symlink(target, path)
}

/**
 * A relative path from another machine, with `_` for each character that this system forbids in a name.
 *
 * @param {string} path
 */
export function withAllowedCharacters(path) {
  return isWindows ? path.replace(/[<>:"|?*]/g, '_') : path
}
