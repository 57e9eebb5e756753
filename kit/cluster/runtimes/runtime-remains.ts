/** Removes what the runtimes of a cluster have left on this machine, after the containers of its nodes are gone. */
import { rm, rmdir } from 'node:fs/promises'
import { basename } from 'node:path'
import { pathsIn } from '#kubelet/given/volumes/filled-volumes.ts'
import { unmountBelow } from '#kubelet/given/volumes/run-as-root.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { lastStartOf } from '../data/last-start.ts'
import { isCriRuntime } from '../data/runtime-names.ts'
import { runProgram } from '../images/host-program.ts'
import { readLayout } from '../network/layout.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { holderOf } from './node-namespaces.ts'
import { RUN_FOLDERS } from './runtime-recipe.ts'

/** Does nothing if the last start had no such runtimes. The images stay in the cluster's data. */
export async function removeRuntimeRemains(directory: ClusterDirectory): Promise<void> {
  if (!isCriRuntime(lastStartOf(directory)?.runtime) || process.getuid?.() !== 0) return
  await unmountBelow(directory.data)
  const dockerName = readLayout(directory.layoutFile)?.dockerName ?? directory.name
  for (const runFolder of await pathsIn(RUN_FOLDERS)) {
    const nodeContainer = basename(runFolder)
    const isOfCluster = nodeContainer.replace(/node-\d+$/, '') === nodeContainerName(dockerName, '')
    // A node that runs belongs to another folder's cluster, which has taken the name since.
    if (!isOfCluster || holderOf({ runFolder })) continue
    await removeControlGroups(nodeContainer)
    await rm(runFolder, { recursive: true, force: true })
  }
  // This fails while another cluster has a folder there.
  await rmdir(RUN_FOLDERS).catch(() => {})
}

/** The kubelet puts all pods below one group with this name. With cgroup v1, each controller has such a group. */
async function removeControlGroups(name: string): Promise<void> {
  const { stdout } = await runProgram('find', ['/sys/fs/cgroup', '-maxdepth', '2', '-type', 'd', '-name', name])
  const groups = stdout.split('\n').filter(Boolean)
  if (groups.length > 0) await runProgram('find', [...groups, '-type', 'd', '-delete'])
}
