/** Works on the data in a cluster's Docker volume while its host container does not run. A short-lived container does it. */
import type Dockerode from 'dockerode'
import type { ClusterConfiguration } from '#etcd/given/server/cluster.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import type { StoredMembers } from '../data/stored-members.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { hostFiles } from './host-files.ts'
import { HOST_IMAGE } from './host-image.ts'

const MOUNT_POINT = '/volume'
/** Prints a line for each member: its name, a space, and its file. */
const PRINT_MEMBERS = `
  [ -d "$0" ] || exit 0
  cd "$0"
  for member in etcd-[0-9]; do
    if [ -f "$member/cluster.json" ]; then echo "$member $(tr -d '\\n' < "$member/cluster.json")"; fi
  done`

export async function membersInVolume(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
): Promise<StoredMembers> {
  const data = hostFiles(directory, {}, MOUNT_POINT).containerPathOf(directory.data)
  const output = await runOnVolume(docker, volume, ['sh', '-ec', PRINT_MEMBERS, data])
  const members = new Map<string, ClusterConfiguration>()
  for (const [, name, text] of output.matchAll(/^(etcd-\d) (.*)$/gm)) {
    try {
      const configuration: ClusterConfiguration = JSON.parse(text!)
      if (configuration.founders) members.set(name!, configuration)
    } catch {
      // The member reports its damaged file when it starts.
    }
  }
  const run = `docker run --rm -v ${volume}:${MOUNT_POINT} -w ${data} ${HOST_IMAGE}`
  return { members, renameCommand: (from, to) => `${run} mv ${from} ${to}` }
}

/** Returns the output of a chore of ../programs/host-chores.ts. The volume has that program from its last start. */
export function runChoreOnData(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
  chore: 'remove-secrets' | 'copy-etcd' | 'restore-etcd',
  ...args: string[]
): Promise<string> {
  const { chores, containerPathOf } = hostFiles(directory, {}, MOUNT_POINT)
  return runOnVolume(docker, volume, ['node', chores, chore, containerPathOf(directory.data), ...args])
}

async function runOnVolume(docker: Dockerode, volume: string, command: readonly string[]): Promise<string> {
  // Either may have been pruned, and the engine would create a missing volume.
  await Promise.all([docker.getVolume(volume).inspect(), docker.getImage(HOST_IMAGE).inspect()])
  const access = { Binds: [`${volume}:${MOUNT_POINT}`], NetworkMode: 'none' }
  const { exitCode, output } = await runInContainer(docker, { image: HOST_IMAGE, command, label: {}, access })
  if (exitCode !== 0) throw new Error(`The Docker volume ${volume} could not be opened: ${output.trim()}`)
  return output
}
