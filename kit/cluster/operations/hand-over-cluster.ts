/**
 * Gives the files of a cluster that was started with `sudo` to the user behind it. Volumes and the files of container
 * runtimes stay as they are, because their owners matter to pods.
 */
import { dirname, relative } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { handOver, handOverCaches } from '#kit/system/hand-over.mjs'
import type { ClusterDirectory } from '../data/cluster-directory.ts'

// These are paths from the cluster's folder.
const SETTINGS = /^(pki|logs|traces|programs)(\/|$)/
const OWN_DATA = /^data($|\/volumes$|\/etcd-|\/kubelet-)/
/** The folder of a pod's volume, and the place where a part of one is mounted. */
const VOLUME_OF_POD = /\/pods\/[^/]+\/(volumes\/[^/.]+|containers\/[^/]+\/sub-paths\/[^/]+)$/

/** For a cluster that runs: what kubectl needs, and the commands that only look. */
export function handOverSettings(directory: ClusterDirectory): void {
  handOverWhere(directory, (path) => SETTINGS.test(path))
  handOverCaches(repositoryRoot)
}

/** For a cluster that has stopped, so that the user can start it again. */
export function handOverCluster(directory: ClusterDirectory): void {
  handOverWhere(directory, (path) => SETTINGS.test(path) || (OWN_DATA.test(path) && !VOLUME_OF_POD.test(path)))
}

/** The files that lie directly in the cluster's folder are always handed over. */
function handOverWhere({ root }: ClusterDirectory, isOwn: (path: string) => boolean): void {
  const clusters = dirname(root)
  const home = dirname(clusters)
  handOver(home, [clusters], () => false)
  handOver(home, [root], (path, isFolder) => (!isFolder && dirname(path) === root) || isOwn(relative(root, path)))
}
