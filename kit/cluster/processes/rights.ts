/** Whether a command needs `sudo` to change a cluster. It does if the cluster was started with it. */
import { type ClusterDirectory, nameFlag } from '../data/cluster-directory.ts'
import { isCriRuntime } from '../data/runtime-names.ts'
import { holderOf } from './cluster-lock.ts'
import { orphanedComponents, readState } from './running-state.ts'

/**
 * For commands that change a cluster. After a start with `sudo`, the user can read its state, but cannot signal its
 * processes. After a crash, only root can remove what containerd or CRI-O have left.
 */
export async function demandRightsFor(directory: ClusterDirectory): Promise<void> {
  // Windows has no user ids, and no sudo.
  if (!process.getuid?.()) return
  const holder = await holderOf(directory)
  const processes = [holder?.elsewhere === undefined && holder, ...(await orphanedComponents(directory))]
  const hasForeignProcess = processes.some((each) => each && belongsToOtherUser(each.pid))
  if (!hasForeignProcess && !isCriRuntime(readState(directory)?.runtime)) return
  throw new Error(
    `The cluster "${directory.name}" was started as root. Until it is stopped, only root can change it, so use ` +
      `sudo. To stop it: ${downWithSudo(directory.name)}`,
  )
}

/** For advice from the start of a cluster: the command with `sudo`, if this start had it. */
export function asOwner(command: string): string {
  return isUnderSudo() ? withSudo(command) : command
}

export function isUnderSudo(): boolean {
  return process.getuid?.() === 0 && Boolean(process.env.SUDO_UID)
}

/** Advice for a file of root. `chown -R` would also change the files of volumes and images, whose owners matter. */
export function howToTakeBack(path: string): string {
  const [, clusterName = 'default'] = /\.cluster[\\/]([a-z0-9-]+)/.exec(path) ?? []
  return `This command stops that cluster if it still runs, and gives you its files: ${downWithSudo(clusterName)}`
}

function downWithSudo(clusterName: string): string {
  return withSudo(`npm run cluster -- down${nameFlag(clusterName)}`)
}

/** sudo has a PATH of its own, which lacks a Node that is installed in the user's home folder. */
export function withSudo(command: string): string {
  return `sudo env "PATH=$PATH" ${command}`
}

function belongsToOtherUser(pid: number): boolean {
  try {
    return !process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}
