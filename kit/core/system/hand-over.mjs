/**
 * Gives files that the kit has made under `sudo` to the user behind it, so that their next command works without it.
 * Plain JavaScript, because cli/run-command.mjs needs it.
 *
 * Only root's files change hands, and only in a folder that is the user's own. Links are not followed, unless that user
 * swaps one in meanwhile, who has sudo anyway.
 */
import { lchownSync, lstatSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Does nothing without `sudo`, except in the dev container. Root works there in a folder of the host's user.
 *
 * @param {string} home the folder in which the user works. If it is not theirs, nothing is handed over.
 * @param {readonly string[]} paths of files and folders. Those that do not exist are left out.
 * @param {(path: string, isFolder: boolean) => boolean} isIncluded chooses among all that is below these paths
 */
export function handOver(home, paths, isIncluded = () => true) {
  if (process.getuid?.() !== 0) return
  const owner = statSync(home, { throwIfNoEntry: false })
  const { SUDO_UID, SUDO_GID, IN_DEV_CONTAINER } = process.env
  const uid = Number(IN_DEV_CONTAINER ? owner?.uid : SUDO_UID)
  const gid = Number(IN_DEV_CONTAINER ? owner?.gid : SUDO_GID)
  if (!(uid > 0) || !(gid >= 0) || owner?.uid !== uid) return

  /** @param {string} path @param {boolean} isNamed */
  function visit(path, isNamed) {
    try {
      const found = lstatSync(path)
      const isFolder = found.isDirectory()
      if (!isNamed && !isIncluded(path, isFolder)) return
      if (isFolder) for (const name of readdirSync(path)) visit(join(path, name), false)
      // A file with a second name (a hard link) may be one from elsewhere.
      if (found.uid === 0 && (isFolder || found.nlink === 1)) lchownSync(path, uid, gid)
    } catch {
      // It is gone, or its file system has no owners. Neither is a reason to leave out the others.
    }
  }
  for (const path of paths) visit(path, true)
}

/**
 * The packages that a command has installed, and the code that it has compiled.
 *
 * @param {string} root the kit's folder
 */
export function handOverCaches(root) {
  handOver(root, [join(root, '.lab'), join(root, 'node_modules')])
}
