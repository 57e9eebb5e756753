/** `npm run cluster -- down`: stops a cluster, and removes what it has left. */

import { clusterDirectory } from '#cluster/cluster-directory.ts'
import { deleteFolderOfPods } from '#cluster/delete-data.ts'
import { removeVolume } from '#cluster/host/host-volume.ts'
import { runningState } from '#cluster/running-state.ts'
import { startCommand } from '#cluster/small/small-cluster.ts'
import { tearDown } from '#cluster/teardown.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { unmountBelow } from '#kubelet/given/volumes/run-as-root.ts'

export async function down({ name, deleteData }: { name: string; deleteData?: boolean }): Promise<void> {
  const directory = clusterDirectory(name)
  if (await runningState(directory)) console.error(`Stopping the cluster "${name}" …`)
  // The flags are in the state file, which goes with the processes.
  const start = `"${startCommand(directory)}"`
  const { found, sameNameElsewhere } = await tearDown(directory)
  if (deleteData) {
    await removeVolume(createDockerClient(), directory)
    // A kubelet that was killed may have left a folder of the host mounted there.
    await unmountBelow(directory.root)
    await deleteFolderOfPods(directory.root)
    console.log(`The cluster "${name}" is stopped, and its data is deleted.`)
    return
  }
  const said = {
    running:
      `The cluster "${name}" is stopped. Its data is kept: ${start} continues with it. ` +
      '(--delete-data deletes it.)',
    leftovers: `Removed what was left of the cluster "${name}" after a crash.`,
    nothing: `The cluster "${name}" was not running, and there was nothing to remove.`,
  }
  console.log(said[found])
  if (sameNameElsewhere)
    console.log(`Another cluster of this name was not stopped. It belongs to ${sameNameElsewhere}: stop it there.`)
}
