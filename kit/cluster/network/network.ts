/**
 * The network of a cluster: one Docker bridge that all nodes and pods of the cluster are on.
 *
 *   10.244.0.1      the host (gateway), where the control plane and the kubelets listen
 *   10.244.0.2      the host, if that is a container (see host-container.ts)
 *   10.244.0.10+n   node n: a container with a network stack of its own
 *   10.244.n.0/24   the pods of node n
 *   10.244.255.0/24 other containers, after `docker network connect`. `node-init.sh` knows this range, too
 *   10.244.255.100+n  load balancer n, with `--cloud`
 *
 * Needs only the Docker socket: routes and rules live in the node containers, never in the host's firewall.
 * A second cluster gets the next free /16, so that clusters run side by side. So does a cluster whose usual range
 * belongs to the machine's own network, or to a VPN.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { nameFlag } from '../data/cluster-directory.ts'
import { overlaps, rangesOfThisMachine, type UsedRange } from './host-routes.ts'

/** Carried by every container and network of a cluster; its value is the name that the Docker engine knows the cluster by. */
export const CLUSTER_LABEL = 'brain-and-muscle.cluster'
/** Carried by the network of a cluster that lives in a folder: the folder (see ownership.ts). */
export const FOLDER_LABEL = 'brain-and-muscle.folder'
/** Carried by the container of a load balancer: the uid of its Service. */
export const BALANCER_LABEL = 'brain-and-muscle.balancer-of'

export interface ClusterNetwork {
  /** All nodes and pods: "10.244.0.0/16". */
  readonly subnet: string
  /** The host's address on the bridge: "10.244.0.1", or that of the host container. */
  readonly gateway: string
}

export function networkName(clusterName: string): string {
  return `bm-${clusterName}`
}

/** `pause.sh` knows this address, too. */
export function hostContainerIpOf({ gateway }: ClusterNetwork): string {
  const [a, b] = gateway.split('.')
  return `${a}.${b}.0.2`
}

/** Address of node `ordinal`, counted from 1. */
export function nodeIpOf({ gateway }: ClusterNetwork, ordinal: number): string {
  const [a, b] = gateway.split('.')
  return `${a}.${b}.0.${10 + ordinal}`
}

/** Address of load balancer `ordinal`, counted from 1. The engine gives other containers the lowest free addresses. */
export function balancerIpOf({ gateway }: Pick<ClusterNetwork, 'gateway'>, ordinal: number): string {
  const [a, b] = gateway.split('.')
  return `${a}.${b}.255.${100 + ordinal}`
}

/** The pods of node `ordinal`, counted from 1. */
export function podCidrOf({ gateway }: ClusterNetwork, ordinal: number): string {
  const [a, b] = gateway.split('.')
  return `${a}.${b}.${ordinal}.0/24`
}

/** In the order of preference. */
const SUBNETS: readonly string[] = [
  ...Array.from({ length: 11 }, (_, i) => `10.${244 + i}.0.0/16`),
  // Downwards, because Docker numbers its own networks upwards from 172.17.
  ...Array.from({ length: 16 }, (_, i) => `172.${31 - i}.0.0/16`),
  // A VPN may take all private ranges. These are not used on the internet either (RFC 2544 and RFC 6598).
  '198.18.0.0/16',
  ...Array.from({ length: 4 }, (_, i) => `100.${124 + i}.0.0/16`),
]

export interface NetworkOptions {
  /** The network of the last start, whose addresses are used again if they are free. */
  readonly lastTime?: ClusterNetwork | undefined
  /** The ranges to avoid besides those of the engine's networks. The default is all that this machine uses. */
  readonly avoid?: readonly UsedRange[]
  /** The folder that owns the network. It is absent in tests, whose names are their own. */
  readonly folder?: string
  /** Returns the IPv6 addresses of the network with this subnet. Without it, the network has none. */
  readonly subnetV6?: ((subnet: string) => string) | undefined
}

/**
 * The addresses that the cluster has, if its network exists already. Otherwise, the first range that is free.
 *
 * @param refused ranges that the engine has just refused
 */
export async function chooseSubnet(
  docker: Dockerode,
  clusterName?: string,
  { lastTime, avoid }: NetworkOptions = {},
  refused: ReadonlySet<string> = new Set(),
): Promise<ClusterNetwork> {
  const networks = await docker.listNetworks()
  const own = networks.find(({ Name }) => clusterName !== undefined && Name === networkName(clusterName))
  const ownSubnet = own?.IPAM?.Config?.[0]?.Subnet
  if (ownSubnet) return addressesOf(ownSubnet)

  const ofEngine = networks.flatMap(({ Name, IPAM }) =>
    (IPAM?.Config ?? []).map(({ Subnet: cidr = '' }) => ({ cidr, usedBy: `the Docker network ${Name}` })),
  )
  const used = [
    ...ofEngine,
    ...(avoid ?? (await rangesOfThisMachine())),
    ...[...refused].map((cidr) => ({ cidr, usedBy: "a network of the engine's machine" })),
  ]
  const candidates = lastTime ? [lastTime.subnet, ...SUBNETS] : SUBNETS
  const obstacleTo = (subnet: string) => used.find(({ cidr }) => overlaps(subnet, cidr))
  const free = candidates.find((subnet) => !obstacleTo(subnet))
  if (free) return addressesOf(free)
  const obstacles = new Set(candidates.map((subnet) => obstacleTo(subnet)!))
  const lines = [
    'No address range is free for a cluster. Each range that the kit can use overlaps with one of these:',
    ...[...obstacles].map(({ cidr, usedBy }) => `    ${cidr}, used by ${usedBy}`),
    'Disconnect one of these networks or VPNs, stop a cluster that you do not need, or remove unused Docker networks ' +
      'with "docker network prune". A cluster with simulated pods needs no range: npm start -- --runtime fake',
  ]
  throw new Error(lines.join('\n'))
}

/** Whether the range of an existing network is also used by something else than the network's own bridge. */
export function hasCollision(subnet: string, used: readonly UsedRange[]): boolean {
  const { gateway } = addressesOf(subnet)
  const bridge = used.find(({ cidr }) => cidr.split('/')[0] === gateway)?.usedBy
  return used.some(({ cidr, usedBy }) => usedBy !== bridge && overlaps(subnet, cidr))
}

/** The engine has a network of this name, and it belongs to another folder. */
export class NetworkTaken extends Error {
  override readonly name = 'NetworkTaken'
}

const CLAIM_ATTEMPTS = 40
const CLAIM_PAUSE_MS = 100
const MTU_OPTION = 'com.docker.network.driver.mtu'
const USUAL_MTU = 1500

/**
 * Chooses a subnet and creates the network `bm-<cluster>` in one go, unless it is there. Two clusters that start at the same moment
 * get different subnets.
 */
export async function claimNetwork(
  docker: Dockerode,
  clusterName: string,
  options: NetworkOptions = {},
): Promise<ClusterNetwork> {
  const refused = new Set<string>()
  for (let attempt = 1; ; attempt++) {
    const addresses = await chooseSubnet(docker, clusterName, options, refused)
    try {
      await ensureNetwork(docker, clusterName, addresses, options.folder, options.subnetV6?.(addresses.subnet))
      return addresses
    } catch (error) {
      // Another start was faster. The engine may refuse the range for a moment before it lists the network that has it.
      if (attempt === CLAIM_ATTEMPTS || !/overlap|already used/i.test((error as Error).message)) throw error
      if (refused.has(addresses.subnet)) refused.clear()
      else refused.add(addresses.subnet)
      await sleep(CLAIM_PAUSE_MS * (0.5 + Math.random()))
    }
  }
}

async function ensureNetwork(
  docker: Dockerode,
  clusterName: string,
  { subnet, gateway }: ClusterNetwork,
  folder: string | undefined,
  subnetV6: string | undefined,
): Promise<void> {
  const name = networkName(clusterName)
  const networks = await docker.listNetworks()
  const existing = networks.find(({ Name }) => Name === name)
  if (existing) {
    const owner = existing.Labels?.[FOLDER_LABEL]
    if (folder !== undefined && owner !== undefined && owner !== folder) throw new NetworkTaken(`${name} is ${owner}'s`)
    const isRight = existing.IPAM?.Config?.some(({ Subnet }) => Subnet === subnetV6) ?? false
    if (subnetV6 === undefined || isRight) return
    throw new Error(
      `The network ${name} is left from a start without IPv6. Remove it: npm run cluster -- down${nameFlag(clusterName)}`,
    )
  }
  const [a, b] = gateway.split('.')
  await docker.createNetwork({
    Name: name,
    CheckDuplicate: true,
    Driver: 'bridge',
    Options: loweredMtu(networks),
    // Docker chooses addresses only where neither nodes nor pods have theirs.
    IPAM: {
      Config: [
        { Subnet: subnet, Gateway: gateway, IPRange: `${a}.${b}.255.0/24` },
        ...(subnetV6 ? [{ Subnet: subnetV6 }] : []),
      ],
    },
    EnableIPv6: subnetV6 !== undefined,
    Labels: { [CLUSTER_LABEL]: clusterName, ...(folder !== undefined && { [FOLDER_LABEL]: folder }) },
  })
}

/** The engine's MTU setting, which people lower for a VPN, holds only for its default network. Larger packets may get lost. */
function loweredMtu(networks: readonly Dockerode.NetworkInspectInfo[]): Record<string, string> {
  const mtu = networks.find(({ Name }) => Name === 'bridge')?.Options?.[MTU_OPTION]
  return mtu && Number(mtu) < USUAL_MTU ? { [MTU_OPTION]: mtu } : {}
}

function addressesOf(subnet: string): ClusterNetwork {
  const [a, b] = subnet.split('.')
  return { subnet, gateway: `${a}.${b}.0.1` }
}
