/** The addresses and ports of a cluster are those of its last start, as far as they are free. Its data names the etcd members. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { refuseForeignData, refuseRealDatabase } from '#etcd/given/server/foreign-data.ts'
import { counted } from '#kit/counted.ts'
import { type ClusterDirectory, createDirectories, deleteCommand, readJsonFile } from '../data/cluster-directory.ts'
import { finishRestore, membersIn } from '../data/etcd-copies.ts'
import { removeRestoreDrafts } from '../data/restore-draft.ts'
import { foundersOf, membersInFolder } from '../data/stored-members.ts'
import { volumeOf } from '../host/host-volume.ts'
import { membersInVolume } from '../host/volume-data.ts'
import { type ClusterLayout, decideLayout, type LayoutOptions } from '../network/layout.ts'
import { hasSmallData } from '../small/small-cluster.ts'
import type { Boot } from './boot-context.ts'

const RESTORE_FINISHED =
  'The last restore was interrupted. This start has finished it, so the cluster has the restored objects.'

export async function chooseLayout(
  { options, directory, docker, warn }: Boot,
  inContainer: boolean,
  addresses: Pick<LayoutOptions, 'claimNetwork' | 'nodeAddresses'>,
): Promise<ClusterLayout> {
  createDirectories(directory)
  removeRestoreDrafts(directory)
  if (finishRestore(directory.data)) warn(RESTORE_FINISHED)
  if (!options.etcdEndpoints && !hasSmallData(directory)) refuseForeignFolders(directory)
  const portBefore = readJsonFile<ClusterLayout>(directory.layoutFile)?.apiServerPort
  const volume = volumeOf(directory)
  const hasOtherData = inContainer ? !volume && existsSync(join(directory.data, 'etcd-1')) : volume !== undefined
  if (hasOtherData) warn(otherDataWarning(inContainer))
  const stored = inContainer
    ? volume && (await membersInVolume(docker, directory, volume.name, () => warn(RESTORE_FINISHED)))
    : membersInFolder(directory.data)
  const etcdFounders = stored && !options.etcdEndpoints ? foundersOf(stored) : undefined
  const etcdMembers = options.etcdEndpoints ? 0 : (etcdFounders?.length ?? options.etcdMembers ?? 3)
  if (etcdMembers > 0 && options.etcdMembers !== undefined && options.etcdMembers !== etcdMembers)
    throw otherNumberOfMembers(etcdMembers, options.name)
  const layout = await decideLayout(directory, {
    etcdMembers,
    nodes: options.nodes,
    apiServerPort: options.apiServerPort,
    ...addresses,
  })
  const { apiServerPort } = layout
  if (options.apiServerPort === undefined && portBefore !== undefined && portBefore !== apiServerPort)
    warn(movedWarning(portBefore, apiServerPort))
  return { ...layout, etcdFounders }
}

/** Each member checks its own folder, too. But the others would start without it, and the cluster would seem healthy. */
function refuseForeignFolders({ name, data }: ClusterDirectory): void {
  const restoreCommand = (file: string) => `npm run cluster -- restore "${file}" --name ${name}`
  refuseRealDatabase(data, restoreCommand)
  for (const member of membersIn(data)) refuseForeignData(join(data, member), restoreCommand)
}

function otherDataWarning(inContainer: boolean): string {
  const [now, other] = inContainer ? ['a Docker volume', 'its folder'] : ['its folder', 'a Docker volume']
  return `This cluster now keeps its objects in ${now}. Those of its other starts stay in ${other}, and are not shown.`
}

/** The cluster's own kubeconfig is written anew at every start. */
function movedWarning(before: number, now: number): string {
  return (
    `The API server listens on port ${now} now, because port ${before} is taken. ` +
    'If you have copied the kubeconfig to another place, copy it again.'
  )
}

function otherNumberOfMembers(members: number, name: string): Error {
  return new Error(
    `Its data is on ${counted(members, 'member')} of etcd, so leave out --etcd-members. For another number, choose ` +
      `another --name, or delete the data first: ${deleteCommand(name)}`,
  )
}
