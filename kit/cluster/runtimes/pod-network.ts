/**
 * The network of the pods of a node with a runtime of its own. The network plugin `ptp` connects each pod to the node
 * with a pair of virtual interfaces, so all its packets pass kube-proxy's rules. The node answers ARP requests for its
 * pods (see node-namespaces.ts), so this machine reaches them without a route.
 *
 * Source: containernetworking/cni `SPEC.md`; containernetworking/plugins `plugins/main/ptp`, `plugins/meta/portmap`.
 */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { isIPv4 } from 'node:net'
import { join } from 'node:path'
import type { PodNetwork, RuntimeFiles } from './runtime-recipe.ts'

const PLUGINS = ['ptp', 'host-local', 'portmap', 'loopback']
/** Where Debian, Fedora and Kubernetes' own packages put them. */
const PLUGIN_FOLDERS = ['/usr/lib/cni', '/usr/libexec/cni', '/opt/cni/bin']
const NETWORK = 'pods'
/** In this folder, the plugin host-local has a file for each address that it has given to a pod. */
const ADDRESSES = 'addresses'
/** Runtimes keep the answers of the plugins here. */
export const PLUGIN_CACHE = '/var/lib/cni'

export interface NodeAddresses {
  readonly nodeIp: string
  readonly podCidr: string
  /** This machine's address in the cluster's network. */
  readonly gateway: string
}

/** Undefined if the plugins are not installed. */
export function findPluginFolder(): string | undefined {
  return PLUGIN_FOLDERS.find((folder) => PLUGINS.every((plugin) => existsSync(join(folder, plugin))))
}

/** @param mtu of the node's interface */
export function writePodNetwork(
  { dataFolder }: RuntimeFiles,
  { nodeIp, podCidr }: NodeAddresses,
  mtu: number,
): PodNetwork {
  const pluginFolder = findPluginFolder()
  if (!pluginFolder) throw new Error(`None of ${PLUGIN_FOLDERS.join(', ')} has the plugins ${PLUGINS.join(', ')}.`)
  const ipam = {
    type: 'host-local',
    dataDir: join(dataFolder, ADDRESSES),
    // The first address of the range becomes a second address of the node, and the gateway of its pods.
    ranges: [[{ subnet: podCidr }]],
    routes: [{ dst: '0.0.0.0/0' }],
  }
  const plugins = [
    { type: 'ptp', mtu, ipam },
    // For the host ports of containerd. CRI-O writes such rules itself.
    { type: 'portmap', capabilities: { portMappings: true } },
  ]
  const configFolder = join(dataFolder, 'networks')
  mkdirSync(configFolder, { recursive: true })
  writeFileSync(join(configFolder, 'pods.conflist'), JSON.stringify({ cniVersion: '0.4.0', name: NETWORK, plugins }))
  return { nodeIp, pluginFolder, configFolder }
}

/**
 * For a node that has just been switched on, and so has no pods. A runtime that has forgotten a pod would never release
 * its address. The record of the last address stays, so that new pods get other addresses than the old ones.
 */
export function releaseAddresses({ dataFolder }: RuntimeFiles): void {
  const folder = join(dataFolder, ADDRESSES, NETWORK)
  const names = existsSync(folder) ? readdirSync(folder) : []
  for (const name of names) if (isIPv4(name)) rmSync(join(folder, name))
}

/**
 * Input for iptables-restore. The kubelet runs on this machine, and no NetworkPolicy may stop its probes. So direct
 * connections between this machine and a pod are accepted before kube-proxy's rules see them.
 */
export function directConnectionRules({ podCidr, gateway }: NodeAddresses): string {
  const accept = '-m conntrack ! --ctstate DNAT -j ACCEPT'
  return `*filter
-I FORWARD -s ${gateway} -d ${podCidr} ${accept}
-I FORWARD -s ${podCidr} -d ${gateway} ${accept}
COMMIT
`
}
