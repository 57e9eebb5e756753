/** Works on the data in a cluster's Docker volume while its host container does not run. A short-lived container does it. */
import { statSync } from 'node:fs'
import { join, sep } from 'node:path'
import type Dockerode from 'dockerode'
import type { ClusterConfiguration } from '#etcd/given/server/cluster.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { ensurePrograms } from '#loading/programs.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { type RestoreResult, UNFINISHED_RESTORE } from '../data/etcd-copies.ts'
import type { StoredMembers } from '../data/stored-members.ts'
import type { ImageFile } from '../images/root-filesystem.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { readLayout } from '../network/layout.ts'
import { CHORES, choresFolderOf, hostFiles } from './host-files.ts'
import { HOST_IMAGE } from './host-image.ts'
import { volumeOf } from './host-volume.ts'

/** By their paths in the container. */
type Files = ReadonlyMap<string, ImageFile>

const MOUNT_POINT = '/volume'
const PRESENT_CHORES = '/tmp/chores'
const NEW_MEMBERS = '/tmp/members'
const UNFINISHED = 'unfinished restore'
/** Prints a line for each member: its name, a space, and its file. Another line tells of a restore that was killed. */
const PRINT_MEMBERS = `
  [ -d "$0" ] || exit 0
  cd "$0"
  for folder in ${UNFINISHED_RESTORE}; do
    if [ -d "$folder" ]; then echo "${UNFINISHED}"; fi
  done
  for member in etcd-[0-9]; do
    if [ -f "$member/cluster.json" ]; then echo "$member $(tr -d '\\n' < "$member/cluster.json")"; fi
  done`

/** The name of the cluster's volume, unless its last start has simulated the pods, and so has used its folder. */
export function volumeOfLastStart(directory: ClusterDirectory): string | undefined {
  return readLayout(directory.layoutFile)?.dockerName === undefined ? undefined : volumeOf(directory)?.name
}

/** @param onFinished is called if a restore had been killed, which this function has then finished */
export async function membersInVolume(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
  onFinished: () => void,
): Promise<StoredMembers> {
  const data = hostFiles(directory, {}, MOUNT_POINT).containerPathOf(directory.data)
  const output = await runOnVolume(docker, volume, ['sh', '-ec', PRINT_MEMBERS, data])
  if (output.split('\n').includes(UNFINISHED)) {
    await runPresentChore(docker, directory, volume, ['finish-restore'])
    onFinished()
    return membersInVolume(docker, directory, volume, onFinished)
  }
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

/** `restoreEtcdData` for a volume. */
export async function restoreCopyInVolume(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
  wanted: string,
): Promise<RestoreResult> {
  return JSON.parse(await runPresentChore(docker, directory, volume, ['restore-etcd', wanted]))
}

/** `replaceEtcdData` for a volume. @param folder on this machine */
export async function replaceDataInVolume(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
  folder: string,
): Promise<string | undefined> {
  const members = filesOf(folder, NEW_MEMBERS)
  return (await runPresentChore(docker, directory, volume, ['replace-etcd', NEW_MEMBERS], members)).trim() || undefined
}

/** Returns the output of a chore of ../programs/host-chores.ts. The volume has that program from its last start. */
export function runChoreOnData(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
  chore: 'remove-secrets' | 'copy-etcd',
): Promise<string> {
  const { chores, containerPathOf } = hostFiles(directory, {}, MOUNT_POINT)
  return runOnVolume(docker, volume, ['node', chores, chore, containerPathOf(directory.data)])
}

/** Brings the program along, because the one in the volume may be from an earlier version of the kit. */
async function runPresentChore(
  docker: Dockerode,
  directory: ClusterDirectory,
  volume: string,
  [chore, ...args]: readonly [string, ...string[]],
  moreFiles: Files = new Map(),
): Promise<string> {
  await ensurePrograms({ programs: [CHORES], directory: choresFolderOf(directory), mine: undefined })
  const data = hostFiles(directory, {}, MOUNT_POINT).containerPathOf(directory.data)
  const files = new Map([...filesOf(choresFolderOf(directory), PRESENT_CHORES), ...moreFiles])
  return runOnVolume(docker, volume, ['node', `${PRESENT_CHORES}/${CHORES}.mjs`, chore, data, ...args], files)
}

/** All files in and below a folder of this machine. V8's compiled code is left out: it fits only the Node that made it. */
function filesOf(folder: string, target: string): Files {
  const paths = listFolder(folder, { recursive: true }).filter(
    (path) => statSync(join(folder, path)).isFile() && !path.endsWith('.cache'),
  )
  return new Map(
    paths.map((path) => [`${target}/${path.replaceAll(sep, '/')}`, { kind: 'host', source: join(folder, path) }]),
  )
}

async function runOnVolume(
  docker: Dockerode,
  volume: string,
  command: readonly string[],
  files?: Files,
): Promise<string> {
  // Either may have been pruned, and the engine would create a missing volume.
  await Promise.all([docker.getVolume(volume).inspect(), docker.getImage(HOST_IMAGE).inspect()])
  const access = { Binds: [`${volume}:${MOUNT_POINT}`], NetworkMode: 'none' }
  const { exitCode, output } = await runInContainer(docker, { image: HOST_IMAGE, command, label: {}, access, files })
  if (exitCode !== 0) throw new Error(`The Docker volume ${volume} could not be opened: ${output.trim()}`)
  return output
}
