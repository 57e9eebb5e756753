/** What `--small` means: which components are the small ones, and what cannot work with them. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { lockHolders } from '#kit/system/folder-lock.ts'
import { type ClusterDirectory, clusterDirectory, createDirectories } from '../data/cluster-directory.ts'

/** The labs whose components are the small ones. */
export type SmallLabs = readonly number[]

export const ALL_SMALL: SmallLabs = [1, 2, 3, 4, 5, 6]
/** Unless `--name` says otherwise. */
export const SMALL_CLUSTER = 'small'

/** The small etcd and the small API server run only together, and only with the other four. */
export function isAllSmall(labs: SmallLabs | undefined): boolean {
  return labs?.includes(1) ?? false
}

export function hasSmallData({ root }: ClusterDirectory): boolean {
  return existsSync(join(root, 'small'))
}

/**
 * A cluster is small or big for good: neither can read the other's data, and its kubelets would remove the other's
 * containers.
 */
export function claimDirectory(directory: ClusterDirectory, isSmall: boolean): void {
  const { name, root, layoutFile } = directory
  if (!isSmall && hasSmallData(directory)) {
    throw new Error(`The cluster "${name}" is a small one, so use --small without labs, or choose another --name.`)
  }
  if (!isSmall || hasSmallData(directory)) return
  if (existsSync(layoutFile)) {
    throw new Error(`The cluster "${name}" is a normal one, and keeps its data. Give the small one another --name.`)
  }
  createDirectories(directory)
  writeFileSync(join(root, 'small'), 'The data of this cluster is that of "npm start -- --small".\n')
}

/** For a command without `--name`: the default cluster, unless only the small one runs. */
export function usualCluster(): string {
  const usual = clusterDirectory('default')
  const small = clusterDirectory(SMALL_CLUSTER)
  const hasProcesses = ({ root, stateFile }: ClusterDirectory) => existsSync(stateFile) || isLocked(root)
  return !hasProcesses(usual) && hasProcesses(small) && hasSmallData(small) ? SMALL_CLUSTER : 'default'
}

/** A start that is still waiting has a lock, but no state file. */
function isLocked(root: string): boolean {
  try {
    return lockHolders(root).length > 0
  } catch {
    // The folder is missing, or belongs to another user.
    return false
  }
}
