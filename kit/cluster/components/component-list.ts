/**
 * Which components a cluster has, and as whom each of them talks to the API server. `npm start` makes a process of
 * each, and the simulated cluster runs the same list in memory.
 */
import { type CriRuntimeName, isCriRuntime } from '../data/runtime-names.ts'

export const PROGRAMS = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kubelet',
  'kube-proxy',
  'cluster-dns',
] as const
/** A container runtime is not part of Kubernetes. Only a node with containerd or CRI-O has it as a component. */
export type Program = (typeof PROGRAMS)[number] | 'container-runtime'

export interface ListedComponent {
  /** Unique in the cluster: "etcd-1", "kubelet-node-2". Names its log file and its place in `status`. */
  readonly name: string
  readonly program: Program
  /** Only kubelets, proxies and container runtimes belong to a node. */
  readonly node?: string
}

const CONTROL_PLANE: readonly Program[] = [
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'cluster-dns',
]
const OF_EACH_NODE: readonly Program[] = ['kubelet', 'kube-proxy']

/** In the order in which they start. */
export function listComponents(etcdMembers: readonly string[], nodes: readonly string[]): ListedComponent[] {
  return [
    ...etcdMembers.map((name): ListedComponent => ({ name, program: 'etcd' })),
    ...CONTROL_PLANE.map((program) => ({ name: program, program })),
    ...nodes.flatMap((node) => OF_EACH_NODE.map((program) => ({ name: `${program}-${node}`, program, node }))),
  ]
}

/** Its name says which runtime it is: "containerd-node-1". */
export function runtimeComponent(runtime: CriRuntimeName, node: string): ListedComponent {
  return { name: `${runtime}-${node}`, program: 'container-runtime', node }
}

/** "etcd-1" is a process of the program `etcd`. */
export function programOf(component: string): Program {
  if (isCriRuntime(component.split('-node-')[0])) return 'container-runtime'
  return component.replace(/^(etcd|kubelet|kube-proxy)-.*$/, '$1') as Program
}

/** The programs that have a small one, written whole in one step. The small cluster has no others. */
export const SMALL_PROGRAM_NAMES: readonly Program[] = PROGRAMS.filter(
  (program) => program !== 'cloud-controller-manager' && program !== 'cluster-dns',
)

/**
 * In the big cluster, the small controllers replace these. The others still run: without them, no pod would even be
 * admitted.
 */
export const REPLACED_CONTROLLERS: readonly string[] = ['replicaset', 'endpointslice']

/** The subject of a client certificate: the user, and its groups. */
export interface Identity {
  readonly commonName: string
  readonly organizations: readonly string[]
}

const identity = (commonName: string, ...organizations: string[]): Identity => ({ commonName, organizations })

/** By program. Each kubelet has one of its own: `nodeIdentity`. */
export const IDENTITIES = {
  admin: identity('kubernetes-admin', 'system:masters'),
  'kube-scheduler': identity('system:kube-scheduler'),
  'kube-controller-manager': identity('system:kube-controller-manager'),
  'cloud-controller-manager': identity('system:cloud-controller-manager'),
  'kube-proxy': identity('system:kube-proxy', 'system:node-proxier'),
  // Upstream's role for the name server is bound to this account.
  'cluster-dns': identity('system:serviceaccount:kube-system:kube-dns', 'system:serviceaccounts'),
}

export function nodeIdentity(node: string): Identity {
  return identity(`system:node:${node}`, 'system:nodes')
}
