/** `npm run cluster -- restore FILE`: gives a stopped cluster the objects of a file of `etcdctl snapshot save`. */
import { forgetAccepted } from '#cluster/data/accepted-code.ts'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { replaceEtcdData, setAsideMembers } from '#cluster/data/etcd-copies.ts'
import { createRestoreDraft, removeRestoreDrafts } from '#cluster/data/restore-draft.ts'
import { checkSnapshotFile, writeMembers } from '#cluster/data/snapshot-members.ts'
import { commandFor, readWayBack, recordWayBack } from '#cluster/data/way-back.ts'
import { createEngineClient } from '#cluster/engine/engine-client.ts'
import { claimVolume } from '#cluster/host/host-volume.ts'
import { replaceDataInVolume, volumeOfLastStart } from '#cluster/host/volume-data.ts'
import { readLayout } from '#cluster/network/layout.ts'
import { hasSmallData } from '#cluster/small/small-cluster.ts'
import { describeError } from '#kit/contracts/log.ts'
import { UsageError } from '#terminal/usage-error.ts'

/** The caller holds the cluster's lock, and has removed the draft of an earlier restore. */
export async function restoreFile(directory: ClusterDirectory, file: string): Promise<void> {
  const { name } = directory
  const members = membersOf(directory)
  try {
    checkSnapshotFile(file)
  } catch (error) {
    throw new UsageError(`${file} cannot be restored, so nothing has changed: ${describeError(error)}.`)
  }
  const volume = await ownVolume(directory)
  const draft = createRestoreDraft(directory)
  let setAside: string | undefined
  try {
    await writeMembers(file, members, draft)
    setAside = volume
      ? await replaceDataInVolume(createEngineClient(), directory, volume, draft)
      : replaceEtcdData(directory.data, draft)
  } finally {
    removeRestoreDrafts(directory)
  }
  // A folder that etcdutl has written here would refuse the next start, although the data is in the volume now.
  if (volume) setAsideMembers(directory.data)
  const wayBack = readWayBack(directory)
  if (wayBack) recordWayBack(directory, { ...wayBack, inVolume: volume !== undefined, isLatestRun: false })
  forgetAccepted(directory)
  console.log(`The cluster "${name}" has the objects of ${file} now. You can start it.`)
  console.log('A restore does not change the files in its volumes.')
  if (setAside) {
    const undo = commandFor(name, `restore ${setAside}`)
    console.log(`The data that it had until now is set aside. To undo this: ${undo}`)
  }
}

/** Only a start decides how many members a cluster has, and whether their data lies in a Docker volume. */
function membersOf(directory: ClusterDirectory) {
  const { name } = directory
  if (hasSmallData(directory)) {
    throw new UsageError(`The cluster "${name}" is a small one, and the small etcd cannot read a snapshot.`)
  }
  const members = readLayout(directory.layoutFile)?.etcdMembers
  if (!members) throw mustStartFirst(name)
  if (members.length === 0) {
    throw new UsageError(`The cluster "${name}" uses the etcd of --etcd-endpoints, so restore that one with etcdutl.`)
  }
  return members
}

/** The copy of a kit's folder names the original's volume, and must not change it. */
async function ownVolume(directory: ClusterDirectory): Promise<string | undefined> {
  if (!volumeOfLastStart(directory)) return undefined
  await claimVolume(createEngineClient(), directory, console.log)
  const volume = volumeOfLastStart(directory)
  if (!volume) throw mustStartFirst(directory.name)
  return volume
}

function mustStartFirst(name: string): UsageError {
  return new UsageError(
    `The cluster "${name}" has not been started yet. Start it once, stop it, and then restore the file:\n` +
      `    npm start -- --name ${name} --detach\n    ${commandFor(name, 'down')}`,
  )
}
