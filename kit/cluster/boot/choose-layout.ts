/** The addresses and ports of a cluster are those of its last start, as far as they are free. Its data names the etcd members. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createDirectories, nameFlag, readJsonFile } from '../data/cluster-directory.ts'
import { foundersOf, membersInFolder } from '../data/stored-members.ts'
import { volumeOf } from '../host/host-volume.ts'
import { membersInVolume } from '../host/volume-data.ts'
import { clusterCidrV6 } from '../network/dual-stack.ts'
import { rangesOfThisMachine } from '../network/host-routes.ts'
import { type ClusterLayout, decideLayout } from '../network/layout.ts'
import { hostContainerIpOf, nodeIpOf, podCidrOf } from '../network/network.ts'
import { claimClusterNetwork } from '../network/ownership.ts'
import type { Boot } from './boot-context.ts'

/** With simulated pods, all addresses are on loopback. */
const PRETENDED_NETWORK = { subnet: '10.244.0.0/16', gateway: '127.0.0.1' }

/** With Docker, this also creates the cluster's network. */
export async function chooseLayout(
  { options, directory, docker, warn }: Boot,
  inContainer: boolean,
): Promise<ClusterLayout> {
  const withDocker = options.runtime === 'docker'
  const secondRange = options.ipFamily === 'dual' ? clusterCidrV6 : undefined
  createDirectories(directory)
  const portBefore = readJsonFile<ClusterLayout>(directory.layoutFile)?.apiServerPort
  const volume = volumeOf(directory)
  const hasOtherData = inContainer ? !volume && existsSync(join(directory.data, 'etcd-1')) : volume !== undefined
  if (hasOtherData) warn(otherDataWarning(inContainer))
  const stored = inContainer
    ? volume && (await membersInVolume(docker, directory, volume.name))
    : membersInFolder(directory.data)
  const etcdFounders = stored && !options.etcdEndpoints ? foundersOf(stored) : undefined
  const etcdMembers = options.etcdEndpoints ? 0 : (etcdFounders?.length ?? options.etcdMembers ?? 3)
  const layout = await decideLayout(directory, {
    etcdMembers,
    nodes: options.nodes,
    apiServerPort: options.apiServerPort,
    async claimNetwork(lastTime) {
      if (!withDocker) return { ...PRETENDED_NETWORK, dockerName: options.name }
      // If the bridge is not on this machine, it cannot collide with this machine's networks.
      const avoid = inContainer ? [] : await rangesOfThisMachine()
      const network = await claimClusterNetwork(docker, directory, { lastTime, avoid, subnetV6: secondRange })
      return inContainer ? { ...network, gateway: hostContainerIpOf(network) } : network
    },
    nodeAddresses: (network, ordinal) => ({
      ip: withDocker ? nodeIpOf(network, ordinal) : '127.0.0.1',
      podCidr: withDocker ? podCidrOf(network, ordinal) : `10.244.${ordinal}.0/24`,
    }),
  })
  const { apiServerPort } = layout
  if (options.apiServerPort === undefined && portBefore !== undefined && portBefore !== apiServerPort)
    warn(movedWarning(portBefore, apiServerPort))
  if (etcdMembers > 0 && options.etcdMembers !== undefined && options.etcdMembers !== etcdMembers)
    warn(membersWarning(etcdMembers, options.name))
  return { ...layout, etcdFounders }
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

function membersWarning(members: number, name: string): string {
  return (
    `The number of etcd members is still ${members}, because they hold the data of this cluster. For another number, ` +
    `delete the data first: npm run cluster -- down --delete-data${nameFlag(name)}`
  )
}
