/** The machines of the cluster: a node container for each node of its layout. */
import { mkdirSync } from 'node:fs'
import { ignoredLimitsWarning } from '../images/engine-limits.ts'
import { ensureImages } from '../images/ensure-images.ts'
import { findProgram } from '../images/host-program.ts'
import { nodeNetworkV6 } from '../network/dual-stack.ts'
import type { ClusterLayout, NodeLayout } from '../network/layout.ts'
import { ensureNodeContainer } from '../network/node-container.ts'
import { loadIpvs } from '../network/node-ipvs.ts'
import { demandNftables } from '../network/node-nftables.ts'
import { removeAbandonedContainers } from '../network/remove-cluster.ts'
import type { Boot } from './boot-context.ts'

type Addresses = Pick<NodeLayout, 'ip' | 'podCidr'>

const NO_BUSYBOX =
  'This machine has no busybox, so pods and nodes lack tools that the guides use, such as nslookup, traceroute and ' +
  'readlink. "kubectl port-forward" may not reach servers that listen only on the loopback address of their pod. ' +
  'On Debian or Ubuntu: sudo apt-get install busybox-static, then stop the cluster and start it again.'

/** Makes the images of nodes and pods from the programs of this machine. */
export async function prepareImages({ docker, report, warn }: Boot): Promise<void> {
  await ensureImages(docker, ({ reference, step }) => report('runtime', `${step} ${reference}`))
  if (!(await findProgram('busybox'))) warn(NO_BUSYBOX)
}

/** Resolves with the containers' names when every node's network stack is ready. */
export async function startNodeContainers(
  boot: Boot,
  layout: ClusterLayout,
  inContainer: boolean,
): Promise<readonly string[]> {
  const { docker, options, warn } = boot
  await removeAbandonedContainers(docker, layout.dockerName!)
  if (options.proxyMode === 'ipvs') await loadIpvs(docker, layout.dockerName!)
  const containers = await ensureNodeContainers(boot, layout, inContainer || process.getuid?.() === 0)
  const [node] = containers
  if (node && options.proxyMode === 'nftables') await demandNftables(docker, node, options.ipFamily === 'dual')
  const ignoredLimits = ignoredLimitsWarning(await docker.info())
  if (ignoredLimits) warn(ignoredLimits)
  return containers
}

/** @param isRoot whether the kubelets run as root */
async function ensureNodeContainers(
  { docker, directory, options }: Boot,
  layout: ClusterLayout,
  isRoot: boolean,
): Promise<string[]> {
  const isDual = options.ipFamily === 'dual'
  const { network, nodes, dockerName } = layout
  if (dockerName === undefined) throw new Error('The cluster has no network yet.')
  const peersOf = (node: NodeLayout, addresses: (peer: NodeLayout) => Addresses = (peer) => peer) =>
    nodes
      .filter((peer) => peer !== node)
      .map(addresses)
      .map(({ ip, podCidr }) => ({ nodeIp: ip, podCidr }))
  // The engine would make missing folders root's own.
  for (const { name } of isRoot ? [] : nodes) mkdirSync(directory.kubeletFolder(name), { recursive: true, mode: 0o700 })
  return Promise.all(
    nodes.map((node) =>
      ensureNodeContainer(docker, {
        clusterName: dockerName,
        nodeName: node.name,
        nodeIp: node.ip,
        podCidr: node.podCidr,
        clusterCidr: network.subnet,
        gateway: network.gateway,
        kubeletPort: node.kubeletPort,
        peers: peersOf(node),
        kubeletFolder: isRoot ? undefined : directory.kubeletFolder(node.name),
        hasIpvs: options.proxyMode === 'ipvs',
        ipv6: isDual ? { nodeIp: nodeNetworkV6(node).ip, peers: peersOf(node, nodeNetworkV6) } : undefined,
      }),
    ),
  )
}
