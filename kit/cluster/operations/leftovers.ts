/**
 * What clusters have left at the engine after their folder was deleted.
 *
 * Nothing here is removed unasked: a folder that is gone may only have been renamed, or be on another machine that uses
 * the same engine. While containers run, nothing is removed at all.
 */
import type Dockerode from 'dockerode'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { isGone } from '../data/other-folders.ts'
import { adoptCommand, clusterVolumes, mayUseVolume, removeVolume } from '../host/host-volume.ts'
import { CLUSTER_LABEL, FOLDER_LABEL } from '../network/network.ts'
import { removeCluster } from '../network/remove-cluster.ts'

export interface Leftover {
  /** Of a volume, or of the network that stands for a cluster's containers. */
  readonly name: string
  readonly folder: string
  readonly what: string
  /** The names of the containers that still run with it. */
  readonly running: readonly string[]
  /** For a volume: the command that gives its data to the current folder. */
  readonly adopt?: string
  remove(): Promise<unknown>
}

/** @param own the clusters of this folder. After a rename, their volumes still name the old one. */
export async function findLeftovers(docker: Dockerode, own: readonly ClusterDirectory[]): Promise<Leftover[]> {
  const leftovers: Leftover[] = []
  for (const { Name: name, Labels } of await docker.listNetworks({ filters: { label: [FOLDER_LABEL] } })) {
    const folder = Labels![FOLDER_LABEL]!
    if (!isGone(folder)) continue
    const running = await runningContainers(docker, { label: [`${CLUSTER_LABEL}=${Labels![CLUSTER_LABEL]}`] })
    const remove = () => removeCluster(docker, Labels![CLUSTER_LABEL]!)
    leftovers.push({ name, folder, what: `the network ${name} and its containers`, running, remove })
  }
  for (const { name, folder } of (await clusterVolumes(docker)).values()) {
    if ([folder, ...own.map(({ root }) => root)].some((root) => mayUseVolume(root, name))) continue
    const running = await runningContainers(docker, { volume: [name] })
    const remove = () => removeVolume(docker, name)
    const adopt = adoptCommand({ name, folder })
    leftovers.push({ name, folder, what: `its data in the volume ${name}`, running, adopt, remove })
  }
  return leftovers
}

export function describeLeftover({ name, folder, what, running, adopt }: Leftover): string {
  if (running.length > 0) {
    return (
      `The cluster of ${folder} still runs, and uses ${what}. Stop it in its folder. If that folder is deleted, type ` +
      `"docker stop ${running.join(' ')}", and then: npm run cluster -- clean ${name}`
    )
  }
  return (
    `An earlier cluster in ${folder} has left ${what}. If that folder was renamed, start the cluster there. ` +
    (adopt ? `To use the data in this folder, type "${adopt}". ` : '') +
    `Otherwise, remove what is left: npm run cluster -- clean ${name}`
  )
}

async function runningContainers(docker: Dockerode, filters: Record<string, string[]>): Promise<string[]> {
  return (await docker.listContainers({ filters })).map(({ Names }) => Names[0]!.slice(1))
}
