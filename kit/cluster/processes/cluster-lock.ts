/**
 * Does this cluster run, and which process has it? The lock in its folder answers that.
 *
 * The supervisor holds the lock from its first moment to its last, also while a start still waits for tests. A command
 * that changes the files of a stopped cluster holds it, too. A lock ends with its process, so a crash leaves nothing
 * that blocks. Only one from another container or machine takes a minute to expire: see `folder-lock.ts`. The
 * components may outlive the lock, so etcd protects its data itself: see `labs/01-etcd-raft/given/wal/fence.ts`.
 */
import { existsSync, mkdirSync, readdirSync, rmdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describeProcess, type Lock, lockFolder, lockHolders, watchLock } from '#kit/system/folder-lock.ts'
import { LOCK_FILE, type LockHolder, lockFileOf } from '#kit/system/lock-file.ts'
import { type ClusterDirectory, checkAccess, nameFlag } from '../data/cluster-directory.ts'
import { isSameFolder } from '../data/other-folders.ts'
import { runningState } from './running-state.ts'

/** `down` ends a supervisor, but waits for a command. */
export type Role = 'supervisor' | 'command'

export interface Holder {
  readonly pid: number
  readonly role: Role
  /** The host name, if it is in another container or on another machine. Its id then means nothing here. */
  readonly elsewhere?: string | undefined
  /** The cluster's folder, as a holder elsewhere sees it. */
  readonly folder?: string | undefined
}

export interface HeldLock extends Lock {
  /** Aborts if the lock is gone. If another process has it, this one exits directly after the listeners. */
  readonly lost: AbortSignal
}

export type ClusterLock = HeldLock | { readonly holder: Holder }

/** What a holder writes into its lock. */
interface Note {
  readonly role?: Role
  readonly folder?: string
}

/** The other process that has this cluster, if there is one. Throws if the folder belongs to another user. */
export async function holderOf(directory: ClusterDirectory): Promise<Holder | undefined> {
  return holderOfLock(directory) ?? (await supervisorInState(directory))
}

/** As `holderOf`, but it looks only at the lock. A folder that cannot be read counts as unlocked. */
export function holderOfLock({ root }: ClusterDirectory): Holder | undefined {
  try {
    const lock = lockHolders(root).find((each) => !isCopied(each, root))
    return lock && asHolder(lock)
  } catch {
    return undefined
  }
}

/** As `holderOfLock`, but it waits to see whether a holder elsewhere is alive. */
export async function livingHolderOfLock(directory: ClusterDirectory): Promise<Holder | undefined> {
  const holder = holderOfLock(directory)
  if (holder?.elsewhere === undefined) return holder
  return (await watchLock(directory.root, holder)) === 'refreshed' ? holder : undefined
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
  const isPredecessor = ({ pid, elsewhere }: LockHolder) => pid === predecessorPid && elsewhere === undefined
  const isVoid = (lock: LockHolder) => isPredecessor(lock) || isCopied(lock, root)
  const loss = new AbortController()
  const onLost = () => giveWay(directory, loss)
  mkdirSync(dirname(root), { recursive: true })
  const lock = await lockFolder(root, { note, isVoid, onLost })
  if ('holder' in lock) return { holder: asHolder(lock.holder) }
  const release = releaseOnExit(root, lock.release)
  const holder = await supervisorInState(directory)
  if (!holder || holder.pid === predecessorPid) return { ...lock, release, lost: loss.signal }
  release()
  return { holder }
}

/** Why a command cannot have the cluster now, and what to do. */
export function describeHolder({ name }: ClusterDirectory, holder: Holder): string {
  if (holder.role === 'command') {
    return `Another command is changing the cluster "${name}" (${describeProcess(holder)}). Try again when it has ended.`
  }
  if (holder.elsewhere !== undefined) {
    return (
      `The cluster "${name}" is running elsewhere, as ${describeProcess(holder)}, from ${holder.folder}. ` +
      `Use it there, or stop it there: npm run cluster -- down${nameFlag(name)}`
    )
  }
  return `The cluster "${name}" is running. Stop it first: npm run cluster -- down${nameFlag(name)}`
}

/** The paths of all that is in the cluster's folder, except for its lock, which must outlast their deletion. */
export function contentsOf({ root }: ClusterDirectory): string[] {
  const names = existsSync(root) ? readdirSync(root) : []
  return names.filter((name) => !LOCK_FILE.test(name)).map((name) => join(root, name))
}

/** A supervisor whose lock has been removed is known only by its state file, until it has stopped. */
async function supervisorInState(directory: ClusterDirectory): Promise<Holder | undefined> {
  const pid = (await runningState(directory))?.supervisorPid
  return pid === undefined || pid === process.pid ? undefined : { pid, role: 'supervisor' }
}

/** The files and containers belong to the new holder now, so this process must not even clean up. */
function giveWay(directory: ClusterDirectory, loss: AbortController): void {
  loss.abort()
  const successor = holderOfLock(directory)
  if (!successor) return
  console.error(
    `\nThe cluster "${directory.name}" was taken over by ${describeProcess(successor)} while this process was ` +
      'paused. So this one has killed its components, and ends.',
  )
  process.exit(1)
}

function asHolder(lock: LockHolder): Holder {
  const { pid, elsewhere } = lock
  // The process of an unreadable lock may be a stranger that has got the same id, so `down` must not end it.
  const { role = 'command', folder } = noteOf(lock)
  return elsewhere === undefined ? { pid, role } : { pid, role, elsewhere, folder }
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
  return !isSameFolder(folder, root) && existsSync(lockFileOf(folder, lock.pid))
}

function noteOf({ note }: LockHolder): Note {
  try {
    return JSON.parse(note) ?? {}
  } catch {
    return {}
  }
}
