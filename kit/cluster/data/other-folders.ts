/**
 * The folder of a cluster may be copied, renamed or deleted at any time. Records and Docker labels then name another
 * folder than the one that a command runs in. These functions tell which of the three has happened.
 */
import { realpathSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** Also if one of the paths leads through a link or a bind mount. */
export function isSameFolder(one: string, other: string): boolean {
  try {
    if (one === other || realpathSync.native(one) === realpathSync.native(other)) return true
    const first = statSync(one, { bigint: true })
    const second = statSync(other, { bigint: true })
    // File systems without inode numbers report 0 for every folder.
    return first.ino !== 0n && first.ino === second.ino && first.dev === second.dev
  } catch {
    return false
  }
}

/**
 * Whether no cluster is kept in this folder any more. The folder alone proves nothing: the engine creates it again for
 * a container that mounts a part of it.
 */
export function isGone(folder: string): boolean {
  try {
    return statSync(join(folder, 'cluster.json'), { throwIfNoEntry: false }) === undefined
  } catch {
    // It belongs to another user.
    return false
  }
}

/** A renamed folder keeps this number, and a copy has another one. */
export function inodeOf(folder: string): string {
  return String(statSync(folder, { bigint: true }).ino)
}
