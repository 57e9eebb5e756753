/**
 * Whose containers are these? Containers and network of a cluster belong to the folder that the cluster is kept in.
 *
 * Two copies of the kit both call their cluster "default". The one that starts first gets that name at the Docker engine
 * (`bm-default-node-1`). While it runs, the other one is called "default-" and four characters that its folder decides
 * (`bm-default-3f2a-node-1`). The network carries the folder in a label, is made first and removed last. After
 * a rename, the label names the folder of the last start, which is gone.
 */
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import type Dockerode from 'dockerode'
import { type ClusterDirectory, nameFlag, readJsonFile } from '../data/cluster-directory.ts'
import { lastStartOf } from '../data/last-start.ts'
import { isGone, isSameFolder } from '../data/other-folders.ts'
import {
  CLUSTER_LABEL,
  type ClusterNetwork,
  claimNetwork,
  FOLDER_LABEL,
  hasCollision,
  type NetworkOptions,
  NetworkTaken,
  networkName,
} from './network.ts'
import { removeCluster } from './remove-cluster.ts'

/** A network, and the name that the Docker engine knows the cluster by. */
export interface ClaimedNetwork extends ClusterNetwork {
  readonly dockerName: string
}

const CLAIM_ATTEMPTS = 5

/** The record of the cluster's last start. */
interface Remembered {
  readonly dockerName?: string
  readonly network: ClusterNetwork
}

type Place = Pick<ClusterDirectory, 'name' | 'root' | 'layoutFile'>

/** Creates the cluster's network, or finds the one that it has. */
export async function claimClusterNetwork(
  docker: Dockerode,
  place: Place,
  options: NetworkOptions,
): Promise<ClaimedNetwork> {
  // A network outlives a restart of the laptop, which may be on another Wi-Fi by now.
  const [own] = await docker.listNetworks({ filters: { label: [`${FOLDER_LABEL}=${place.root}`] } })
  const subnet = own && subnetOf(own)
  if (subnet && hasCollision(subnet, options.avoid ?? [])) await removeClusterOf(docker, place)
  for (let attempt = 1; ; attempt++) {
    const [left] = await dockerNamesOf(docker, place)
    const dockerName = left ?? ((await ownerOf(docker, place.name)) === undefined ? place.name : secondName(place))
    try {
      return { dockerName, ...(await claimNetwork(docker, dockerName, { ...options, folder: place.root })) }
    } catch (error) {
      // Another folder took the name since we looked.
      if (!(error instanceof NetworkTaken) || attempt === CLAIM_ATTEMPTS) throw error
    }
  }
}

/** Removes all containers and networks of the cluster in this folder, and of no other. @returns how many there were. */
export async function removeClusterOf(docker: Dockerode, place: Place): Promise<number> {
  let removed = 0
  for (const dockerName of await dockerNamesOf(docker, place)) removed += await removeCluster(docker, dockerName)
  return removed
}

/**
 * Throws if a copy of this cluster, or its original, has containers at the engine. Their pods have the same uids, and so
 * the same container names: each kubelet would take the other's containers for its own. A copy is recognized by its
 * certificate authority, which every new cluster makes for itself.
 */
export async function refuseSecondCopy(docker: Dockerode, { name, root }: Place): Promise<void> {
  const authorityOf = (folder: string) => readFile(join(folder, 'pki', 'ca.crt'), 'utf8').catch(() => undefined)
  const own = await authorityOf(root)
  if (!own) return
  for (const { Labels } of await docker.listNetworks({ filters: { label: [FOLDER_LABEL] } })) {
    const other = Labels![FOLDER_LABEL]!
    if (isSameFolder(other, root) || (await authorityOf(other)) !== own) continue
    throw new Error(
      `This cluster and the one in ${other} are copies of each other, and that one has not been stopped. ` +
        'They cannot run side by side, because their pods would use the same containers.\n' +
        `To stop the other one, type in ${dirname(dirname(other))}: npm run cluster -- down${nameFlag(basename(other))}\n` +
        `To run an empty cluster beside it, start with another --name than "${name}".`,
    )
  }
}

/** The folder in which the cluster was last started, if it has been renamed since. */
export function formerFolder(place: Pick<Place, 'root'>): string | undefined {
  const folder = lastStartOf(place)?.folder
  return folder !== undefined && folder !== place.root && isGone(folder) ? folder : undefined
}

/** The other folder whose cluster has this name at the engine. "?" when its network does not say. */
export async function ownerElsewhere(docker: Dockerode, place: Place): Promise<string | undefined> {
  const owner = await ownerOf(docker, place.name)
  return owner === place.root || (await dockerNamesOf(docker, place)).includes(place.name) ? undefined : owner
}

/** The names under which the engine may have something of this cluster. */
export async function dockerNamesOf(docker: Dockerode, { name, root, layoutFile }: Place): Promise<string[]> {
  const networks = await docker.listNetworks({ filters: { label: [CLUSTER_LABEL] } })
  const folders = [root, formerFolder({ root }) ?? root]
  const own = networks.filter(({ Labels }) => folders.includes(Labels?.[FOLDER_LABEL] ?? ''))
  const labelled = own.map(({ Labels }) => Labels![CLUSTER_LABEL]!)
  const layout = readJsonFile<Remembered>(layoutFile)
  if (!layout?.network) return labelled
  // The name of last time, unless another folder has it now. An old network without a label is ours by its addresses.
  const remembered = layout.dockerName ?? name
  const network = networks.find(({ Name }) => Name === networkName(remembered))
  const isOurs = !network || (!network.Labels?.[FOLDER_LABEL] && subnetOf(network) === layout.network.subnet)
  return [...new Set([...labelled, ...(isOurs ? [remembered] : [])])]
}

async function ownerOf(docker: Dockerode, dockerName: string): Promise<string | undefined> {
  const network = (await docker.listNetworks()).find(({ Name }) => Name === networkName(dockerName))
  return network && (network.Labels?.[FOLDER_LABEL] ?? '?')
}

function subnetOf({ IPAM }: Dockerode.NetworkInspectInfo): string | undefined {
  return IPAM?.Config?.[0]?.Subnet
}

function secondName({ name, root }: Place): string {
  return `${name}-${createHash('sha256').update(root).digest('hex').slice(0, 4)}`
}
