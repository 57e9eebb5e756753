/**
 * A node of the cluster, as far as the network goes: a container with a network stack, and nothing running in it.
 *
 * All traffic of the node's pods passes this stack, so this is where kube-proxy's rules act. The kubelet and the
 * kube-proxy of the node are processes on the host. Stopping the container is like pulling the node's cable; starting it
 * again brings routes and given rules back (kit/cluster/images/rootfs/node-init.sh), and kube-proxy brings its own.
 */
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { NODE_IMAGE } from '../images/recipes.ts'
import { execInContainer } from './container-exec.ts'
import { SERVICE_CIDR_V6 } from './dual-stack.ts'
import { SERVICE_CIDR } from './layout.ts'
import { CLUSTER_LABEL, networkName } from './network.ts'
import { IPVS_SYSCTLS } from './node-ipvs.ts'

export interface NodeContainerOptions {
  readonly clusterName: string
  /** The Kubernetes node's name: "node-1". */
  readonly nodeName: string
  readonly nodeIp: string
  readonly podCidr: string
  /** "10.244.0.0/16": all nodes and pods. */
  readonly clusterCidr: string
  /** The host, as seen from the bridge: "10.244.0.1". */
  readonly gateway: string
  /** Where the node's kubelet listens on the gateway; `<nodeIp>:10250` is led there. */
  readonly kubeletPort: number
  /** The other nodes: their pods are reached through them. */
  readonly peers: readonly { readonly podCidr: string; readonly nodeIp: string }[]
  /** The IPv6 addresses of this node and of its peers, in a dual-stack cluster. */
  readonly ipv6?: Pick<NodeContainerOptions, 'nodeIp' | 'peers'> | undefined
  /** The folder of the kubelet, if it is an ordinary user's: what only root may do there is done in this container. */
  readonly kubeletFolder?: string | undefined
  /** For `--proxy-mode ipvs`. The kernel must have loaded IPVS. */
  readonly hasIpvs?: boolean | undefined
}

/** The containers of the node's pods have this label, too. */
export const NODE_LABEL = 'brain-and-muscle.node'
const CONFIG_LABEL = 'brain-and-muscle.config'

const LOOK_AGAIN_MS = 500

const SYSCTLS = {
  'net.ipv4.ip_forward': '1',
  // Node ports also answer on 127.0.0.1.
  'net.ipv4.conf.all.route_localnet': '1',
  // A rejected connection ends with an ICMP error. The kernel limits these for each receiver, and counts the redirects
  // that it makes for forwarded packets, too. With the limit, the error is often not sent, and the connection hangs.
  'net.ipv4.icmp_ratelimit': '0',
}
const SYSCTLS_V6 = { 'net.ipv6.conf.all.forwarding': '1', 'net.ipv6.icmp.ratelimit': '0' }

export function nodeContainerName(clusterName: string, nodeName: string): string {
  return `bm-${clusterName}-${nodeName}`
}

/** Resolves when the node's network stack is ready to forward. Recreates the container when its options changed. */
export async function ensureNodeContainer(docker: Dockerode, options: NodeContainerOptions): Promise<string> {
  const name = nodeContainerName(options.clusterName, options.nodeName)
  const body = containerBody(options)
  const wanted = await hashOf(docker, body)
  const present = await inspect(docker, name)
  if (present && present.Config.Labels[CONFIG_LABEL] !== wanted) {
    await docker.getContainer(name).remove({ force: true })
  }
  if (present?.Config.Labels[CONFIG_LABEL] !== wanted) {
    await docker.createContainer({ ...body, name, Labels: { ...body.Labels, [CONFIG_LABEL]: wanted } })
  }
  await startNodeContainer(docker, name)
  return name
}

/** Resolves with false if there is no such container, and otherwise when its network stack is ready to forward. */
export async function startNodeContainer(docker: Dockerode, name: string): Promise<boolean> {
  const present = await inspect(docker, name)
  if (!present) return false
  if (present.State.Paused) await docker.getContainer(name).unpause()
  await docker.getContainer(name).start().catch(unlessRunning)
  await untilReady(docker, name)
  return true
}

/**
 * Kills the container of a node and those of its pods. They are not removed, so the kubelet later finds out how they
 * have ended. The engine may still be starting a container for the killed kubelet, so this looks again after a pause.
 */
export async function killContainersOfNode(docker: Dockerode, clusterName: string, nodeName: string): Promise<void> {
  const label = [`${CLUSTER_LABEL}=${clusterName}`, `${NODE_LABEL}=${nodeName}`]
  const listRunning = () => docker.listContainers({ filters: { label } })
  let running = await listRunning()
  do {
    await Promise.all(running.map(({ Id }) => killContainer(docker, Id)))
    await sleep(LOOK_AGAIN_MS)
    running = await listRunning()
  } while (running.length > 0)
}

async function killContainer(docker: Dockerode, id: string): Promise<void> {
  try {
    await docker.getContainer(id).kill()
  } catch (error) {
    // It may have ended in the meantime, for which engines have different errors.
    if ((await inspect(docker, id))?.State.Running) throw error
  }
}

function containerBody(options: NodeContainerOptions): Dockerode.ContainerCreateOptions {
  const { clusterName, nodeName, nodeIp, podCidr, clusterCidr, gateway, kubeletPort, peers, ipv6, kubeletFolder } =
    options
  const network = networkName(clusterName)
  return {
    Image: NODE_IMAGE,
    Hostname: nodeName,
    Labels: { [CLUSTER_LABEL]: clusterName, [NODE_LABEL]: nodeName },
    Env: [
      `NODE_IP=${nodeIp}`,
      `POD_CIDR=${podCidr}`,
      `CLUSTER_CIDR=${clusterCidr}`,
      `GATEWAY=${gateway}`,
      `KUBELET_PORT=${kubeletPort}`,
      `SERVICE_CIDR=${SERVICE_CIDR}`,
      `PEERS=${routesTo(peers)}`,
      ...(options.hasIpvs ? ['IPVS=1'] : []),
      ...(ipv6
        ? [`NODE_IP6=${ipv6.nodeIp}`, `SERVICE_CIDR6=${SERVICE_CIDR_V6}`, `PEERS6=${routesTo(ipv6.peers)}`]
        : []),
    ],
    HostConfig: {
      NetworkMode: network,
      ...(kubeletFolder && { Binds: [`${kubeletFolder}:${kubeletFolder}`] }),
      LogConfig: ROTATED_LOG,
      CapAdd: ['NET_ADMIN', 'NET_RAW'],
      // SELinux would keep the kernel from loading the modules that iptables rules need.
      SecurityOpt: ['label=disable'],
      Sysctls: { ...SYSCTLS, ...(ipv6 && SYSCTLS_V6), ...(options.hasIpvs && IPVS_SYSCTLS) },
      // Empty at every start, so that "ready" cannot be left over from the last time.
      Tmpfs: { '/run': '' },
      // Comes back when the engine is restarted. One that was stopped by hand stays off, as a machine would.
      RestartPolicy: { Name: 'unless-stopped' },
    },
    NetworkingConfig: {
      EndpointsConfig: {
        [network]: { IPAMConfig: { IPv4Address: nodeIp, ...(ipv6 && { IPv6Address: ipv6.nodeIp }) } },
      },
    },
  }
}

function routesTo(peers: NodeContainerOptions['peers']): string {
  return peers.map((peer) => `${peer.podCidr}@${peer.nodeIp}`).join(' ')
}

async function untilReady(docker: Dockerode, name: string): Promise<void> {
  const waiting = ['sh', '-c', 'until [ -e /run/node-ready ]; do sleep 0.01; done']
  const problem = await execInContainer(docker, name, waiting).then(
    ({ exitCode }) => (exitCode === 0 ? undefined : 'It has stopped.'),
    describeError,
  )
  if (problem === undefined) return
  const log = await docker.getContainer(name).logs({ stdout: true, stderr: true, tail: 20 })
  throw new Error(`The node container ${name} did not become ready. ${problem.trim()}\nIts log:\n${log.toString()}`)
}

/** Changes whenever the container would be made differently, also by a newer image. */
async function hashOf(docker: Dockerode, body: Dockerode.ContainerCreateOptions): Promise<string> {
  const { Id: image } = await docker.getImage(NODE_IMAGE).inspect()
  return createHash('sha256').update(JSON.stringify({ image, body })).digest('hex').slice(0, 16)
}

async function inspect(docker: Dockerode, name: string): Promise<Dockerode.ContainerInspectInfo | undefined> {
  return docker
    .getContainer(name)
    .inspect()
    .catch((error: { statusCode?: number }) => {
      if (error.statusCode === 404) return undefined
      throw error
    })
}

/** 304: it runs already. */
function unlessRunning(error: { statusCode?: number }): void {
  if (error.statusCode !== 304) throw error
}

/** For a kubelet that is not root. The container must have been made with its folder. */
export async function runInNode(docker: Dockerode, container: string, command: readonly string[]): Promise<void> {
  const { exitCode, stderr } = await execInContainer(docker, container, command)
  if (exitCode !== 0) throw new Error(`${command[0]} in ${container}: ${stderr.trim()}`)
}
