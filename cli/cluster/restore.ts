/**
 * `npm run cluster -- restore`: goes back to a copy of etcd's data that was made before the learner's lab 1, 2 or 4 ran, or
 * that a restore has set aside. For a snapshot's file, see `restore-file.ts`.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { forgetAccepted } from '#cluster/data/accepted-code.ts'
import { type ClusterDirectory, clusterDirectory, deleteCommand } from '#cluster/data/cluster-directory.ts'
import { dateOfCopy, isCopyName, isSetAside, restoreEtcdData } from '#cluster/data/etcd-copies.ts'
import { removeRestoreDrafts } from '#cluster/data/restore-draft.ts'
import { commandFor, readWayBack, recordWayBack } from '#cluster/data/way-back.ts'
import { createEngineClient } from '#cluster/engine/engine-client.ts'
import { volumeOf } from '#cluster/host/host-volume.ts'
import { restoreCopyInVolume, volumeOfLastStart } from '#cluster/host/volume-data.ts'
import { handOverCluster } from '#cluster/operations/hand-over-cluster.ts'
import { describeHolder, lockCluster } from '#cluster/processes/cluster-lock.ts'
import { demandRightsFor } from '#cluster/processes/rights.ts'
import { orphanedComponents } from '#cluster/processes/running-state.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { demandName } from './demand-name.ts'

/** @param wanted the path of a snapshot, the name of a copy, or empty for the newest one */
export async function restore({ name, isNamed }: { name: string; isNamed: boolean }, wanted: string): Promise<void> {
  const directory = clusterDirectory(name)
  if (!isNamed) demandName(`restore ${wanted}`.trim())
  const file = wanted === '' || isCopyName(wanted) ? undefined : findFile(wanted)
  await demandRightsFor(directory)
  const lock = await lockCluster(directory, 'command')
  const isRunning = () => new UsageError(`The cluster "${name}" is running. Stop it first: ${commandFor(name, 'down')}`)
  if ('holder' in lock) {
    const runsHere = lock.holder.role === 'supervisor' && lock.holder.elsewhere === undefined
    throw runsHere ? isRunning() : new UsageError(describeHolder(directory, lock.holder))
  }
  try {
    if ((await orphanedComponents(directory)).length > 0) throw isRunning()
    removeRestoreDrafts(directory)
    // That file brings etcd's storage, which other subcommands do not need.
    if (file) await (await import('./restore-file.ts')).restoreFile(directory, file)
    else await restoreCopy(directory, wanted)
  } finally {
    handOverCluster(directory)
    lock.release()
  }
}

/** npm runs a script in the kit's folder, and tells in INIT_CWD where the command was typed. */
function findFile(typed: string): string {
  const file = [resolve(process.env.INIT_CWD ?? '.', typed), resolve(typed)].find(existsSync)
  if (!file) throw new UsageError(`There is no file or copy "${typed}", so nothing has changed.`)
  return file
}

async function restoreCopy(directory: ClusterDirectory, wanted: string): Promise<void> {
  const { name } = directory
  const command = (words: string) => commandFor(name, words)
  const wayBack = readWayBack(directory)
  const volume = wayBack ? wayBack.inVolume && volumeOf(directory)?.name : volumeOfLastStart(directory)
  const { restored, setAside, copies } = volume
    ? await restoreCopyInVolume(createEngineClient(), directory, volume, wanted)
    : restoreEtcdData(directory.data, wanted || undefined)
  const others = copies
    .filter((copy) => copy !== restored && copy !== setAside)
    .map(
      (copy) =>
        `    ${dateOfCopy(copy)}${isSetAside(copy) ? ' (set aside, may be damaged)' : ''}: ${command(`restore ${copy}`)}`,
    )

  if (copies.length === 0) {
    throw new UsageError(
      `The cluster "${name}" has no copy of its data. A copy is made when your lab 1, 2 or 4 starts on existing data.\n` +
        `To begin with an empty cluster: ${deleteCommand(name)}`,
    )
  }
  if (!restored)
    throw new UsageError([`There is no copy "${wanted}", so nothing has changed. Choose one:`, ...others].join('\n'))
  // Data that was set aside has been written by the learner's code, so the next start must not copy it as clean.
  if (wayBack) recordWayBack(directory, { ...wayBack, isLatestRun: isSetAside(restored) })
  forgetAccepted(directory)
  console.log(`The cluster "${name}" has its objects of ${dateOfCopy(restored)} again. You can start it now.`)
  if (wayBack && isSetAside(restored))
    console.log('This data was set aside after your code had run on it, so it may be damaged.')
  console.log('Restart all programs that watch this cluster, such as an operator. They would not notice the restore.')
  console.log('A restore does not change the files in its volumes.')
  if (setAside)
    console.log(`The data that it had until now is set aside. To undo this: ${command(`restore ${setAside}`)}`)
  if (others.length > 0) console.log(['If this copy is damaged, too, choose another one:', ...others].join('\n'))
}
