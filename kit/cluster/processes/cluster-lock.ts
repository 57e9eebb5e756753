/**
 * Does this cluster run, and which process has it? The lock in its folder answers that.
 *
 * The supervisor holds the lock from its first moment to its last, also while a start still waits for tests. A command
 * that changes the files of a stopped cluster holds it, too. So two processes never work on the same data. A lock ends
 * with its process, so a crash leaves nothing that blocks.
 */
import { existsSync, mkdirSync, readdirSync, rmdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { LOCK_FILE, type LockHolder, lockHolders, tryToLock } from '#kit/system/folder-lock.ts'
import { type ClusterDirectory, checkAccess, nameFlag } from '../data/cluster-directory.ts'
import { isSameFolder } from '../data/other-folders.ts'
import { runningState } from './running-state.ts'

/** `down` ends a supervisor, but waits for a command. */
export type Role = 'supervisor' | 'command'

export interface Holder {
  readonly pid: number
  readonly role: Role
}

export type ClusterLock = { readonly release: () => void } | { readonly holder: Holder }

/** What a holder writes into its lock. */
interface Note {
  readonly role?: Role
  readonly folder?: string
}

const ATTEMPTS = 4
const LONGEST_PAUSE_MS = 100

/** The other process that has this cluster, if there is one. Throws if the folder belongs to another user. */
export async function holderOf(directory: ClusterDirectory): Promise<Holder | undefined> {
  return (await supervisorInState(directory)) ?? holderOfLock(directory)
}

/** As `holderOf`, but it looks only at the lock. A folder that cannot be read counts as unlocked. */
export function holderOfLock({ root }: ClusterDirectory): Holder | undefined {
  try {
    const lock = lockHolders(root).find((each) => !isCopied(each, root))
    return lock && { pid: lock.pid, role: noteOf(lock).role ?? 'supervisor' }
  } catch {
    return undefined
  }
}

/**
 * Creates the cluster's folder if it is missing. The lock is released when this process exits, at the latest.
 *
 * @param predecessorPid a process from which this one takes the cluster over: the start with `--detach` that has spawned
 * it, or a supervisor that it has just ended
 */
export async function lockCluster(
  directory: ClusterDirectory,
  role: Role,
  predecessorPid?: number,
): Promise<ClusterLock> {
  const { root } = directory
  checkAccess(directory)
  const note = JSON.stringify({ role, folder: root } satisfies Note)
  const isVoid = (lock: LockHolder) => lock.pid === predecessorPid || isCopied(lock, root)
  for (let attempt = 1; ; attempt++) {
    mkdirSync(dirname(root), { recursive: true })
    mkdirSync(root, { recursive: true, mode: 0o700 })
    const lock = tryToLock(root, { note, isVoid })
    if ('release' in lock) {
      const release = releaseOnExit(root, lock.release)
      const holder = await supervisorInState(directory)
      if (!holder || holder.pid === predecessorPid) return { release }
      release()
      return { holder }
    }
    if (attempt === ATTEMPTS) return { holder: holderOfLock(directory) ?? { pid: lock.holderPid, role: 'command' } }
    // Two processes that try at the same moment may both fail.
    await sleep(Math.random() * LONGEST_PAUSE_MS)
  }
}

/** Why a command cannot have the cluster now, and what to do. */
export function describeHolder({ name }: ClusterDirectory, { pid, role }: Holder): string {
  if (role === 'command') {
    return `Another command is changing the cluster "${name}" (process ${pid}). Try again when it has ended.`
  }
  return `The cluster "${name}" is running. Stop it first: npm run cluster -- down${nameFlag(name)}`
}

/** The paths of all that is in the cluster's folder, except for its lock, which must outlast their deletion. */
export function contentsOf({ root }: ClusterDirectory): string[] {
  const names = existsSync(root) ? readdirSync(root) : []
  return names.filter((name) => !LOCK_FILE.test(name)).map((name) => join(root, name))
}

/** A supervisor of version 1.3 or earlier holds no lock, and is known only by its state file. */
async function supervisorInState(directory: ClusterDirectory): Promise<Holder | undefined> {
  const pid = (await runningState(directory))?.supervisorPid
  return pid === undefined || pid === process.pid ? undefined : { pid, role: 'supervisor' }
}

function releaseOnExit(root: string, releaseLock: () => void): () => void {
  const release = (): void => {
    process.off('exit', release)
    try {
      releaseLock()
      // An empty folder would look like a cluster.
      rmdirSync(root)
    } catch {
      // The folder has the cluster's files, or it is gone.
    }
  }
  process.once('exit', release)
  return release
}

/** A copy of a cluster's folder has a copy of its lock, whose process belongs to the original. */
function isCopied(lock: LockHolder, root: string): boolean {
  const { folder = root } = noteOf(lock)
  return !isSameFolder(folder, root) && existsSync(join(folder, `.running-${lock.pid}`))
}

function noteOf({ note }: LockHolder): Note {
  try {
    return JSON.parse(note) ?? {}
  } catch {
    return {}
  }
}
