/**
 * How the clients of the API server start in a simulated cluster. `kit/cluster/programs/` starts the same code as
 * processes.
 */

import type { Program } from '#cluster/components/component-list.ts'
import { CLUSTER_DNS_IP, CLUSTER_DOMAIN } from '#cluster/network/cluster-services.ts'
import { startCloudControllerManager } from '#controllers/given/cloud-controller-manager.ts'
import { type ControllerManagerOptions, startControllerManager } from '#controllers/given/controller-manager.ts'
import { runAsLeader } from '#controllers/given/leader-election/elector.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import { type KubeletOptions, startKubelet } from '#kubelet/given/kubelet.ts'
import type { Host } from '#kubelet/given/node/host.ts'
import { type KubeProxyOptions, startKubeProxy } from '#proxy/given/proxier.ts'
import { DEFAULT_PROFILE, type Profile } from '#scheduler/given/configuration/profile.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import { UNSIGNED_TOKENS } from './api-server.ts'
import { POD_CIDR, type SimulatedNode } from './machine.ts'

/**
 * A simulated component gets this context, which extends that of a real one. If the component takes time, randomness and
 * answers only from here, the seed decides what it does. The signal never aborts, because a simulated component is only killed.
 */
export interface ComponentContext extends Context {
  readonly name: string
  /** A client whose writes have this name as `controller` in the journal. */
  clientOf(controller: string): ApiClient
  readonly entropy: Entropy
  /** The cluster's option `leaderElection`. */
  readonly leaderElect: boolean
  /** The machine of a kubelet or a proxy. */
  readonly node?: (Omit<SimulatedNode, 'state' | 'onRulesWritten'> & { readonly host: Host }) | undefined
}

/** Called for each start. Nothing is called to stop a component: it is simply not woken again. */
export interface StartComponent {
  (context: ComponentContext): unknown
  /** If this is true of the proxy, the API server refuses NetworkPolicies. */
  readonly ignoresNetworkPolicies?: boolean
}

const KUBELET_PORT = 10_250

/** Each start is a new candidate. */
const candidate = (context: ComponentContext) => ({ ...context, identity: `${context.name}_${context.entropy.uuid()}` })

function schedulerWith(profile: Profile): StartComponent {
  return (context) => {
    const lead = () => startScheduler({ ...context, profiles: [profile], random: context.entropy.random })
    return context.leaderElect ? runAsLeader({ ...candidate(context), component: 'kube-scheduler', lead }) : lead()
  }
}

/** The scheduler of a cluster whose option `spreadsByDefault` is off. */
export const startSchedulerWithoutSpreading: StartComponent = schedulerWith({
  ...DEFAULT_PROFILE,
  args: { ...DEFAULT_PROFILE.args, PodTopologySpread: { defaultingType: 'List' } },
})

export const CLIENT_PROGRAMS: Readonly<
  Record<Exclude<Program, 'etcd' | 'kube-apiserver' | 'cluster-dns' | 'container-runtime'>, StartComponent>
> = {
  'kube-scheduler': schedulerWith(DEFAULT_PROFILE),

  'kube-controller-manager': (context) => startControllerManager(controllerManagerOptions(context)),

  'cloud-controller-manager': (context) => startCloudControllerManager(candidate(context)),

  kubelet: (context) => startKubelet(kubeletOptions(context)),

  'kube-proxy': (context) => startKubeProxy(proxyOptions(context)),
}

export function controllerManagerOptions(context: ComponentContext): ControllerManagerOptions {
  return {
    ...candidate(context),
    nodeRanges: { clusterCidr: POD_CIDR, maskSize: 24 },
    rootCertificateAuthority: 'A simulated cluster has no certificates.\n',
    signToken: UNSIGNED_TOKENS.sign,
    localVolumeDirectory: '/volumes',
    removeFolder: async () => {},
  }
}

export function kubeletOptions({ client, clock, log, node }: ComponentContext): KubeletOptions {
  const { name: nodeName, nodeIp, podCidr, runtime, host } = node!
  return {
    client,
    clock,
    log,
    nodeName,
    nodeIp,
    podCidr,
    runtime,
    host,
    dns: { address: CLUSTER_DNS_IP, domain: CLUSTER_DOMAIN },
    rootDir: '/kubelet',
    advertisedPort: KUBELET_PORT,
  }
}

export function proxyOptions({ client, clock, log, node }: ComponentContext): KubeProxyOptions {
  const { name: nodeName, nodeIp, podCidr, iptables } = node!
  return { client, clock, log, nodeName, config: { clusterCidr: podCidr, nodeIp }, applier: iptables }
}
