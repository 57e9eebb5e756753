/**
 * The processes of the components in `component-list.ts`, with their flags. Pure, so that it can be read and tested as
 * a table.
 *
 * Flags have upstream's names: each line here could start the real component.
 */
import { join } from 'node:path'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { type CriRuntimeName, isCriRuntime, type RuntimeName } from '../data/runtime-names.ts'
import { CLUSTER_DNS_IP, CLUSTER_DOMAIN, SERVICE_CIDR, TOKEN_ISSUER } from '../network/cluster-services.ts'
import {
  clusterCidrV6,
  type IpFamilies,
  NODE_MASK_SIZE_V6,
  nodeNetworkV6,
  SERVICE_CIDR_V6,
} from '../network/dual-stack.ts'
import type { ClusterLayout, NodeLayout } from '../network/layout.ts'
import { networkName } from '../network/network.ts'
import { nodeContainerName } from '../network/node-container.ts'
import type { ProxyMode } from '../network/proxy-mode.ts'
import { runtimeFiles } from '../runtimes/runtime-recipe.ts'
import { isAllSmall, type SmallLabs } from '../small/small-cluster.ts'
import {
  type ListedComponent,
  listComponents,
  PROGRAMS,
  type Program,
  runtimeComponent,
  SMALL_PROGRAM_NAMES,
} from './component-list.ts'
import { UNSERVED_RESOURCES } from './unserved-resources.ts'

export { PROGRAMS, type Program } from './component-list.ts'

/** Its program is a file in kit/cluster/programs. */
export interface Component extends Pick<ListedComponent, 'name' | 'program'> {
  readonly args: readonly string[]
}

export const LAB_OF_PROGRAM: Readonly<Record<Program, number>> = {
  etcd: 1,
  'kube-apiserver': 2,
  'kube-scheduler': 3,
  'kube-controller-manager': 4,
  'cloud-controller-manager': 4,
  kubelet: 5,
  'container-runtime': 5,
  'kube-proxy': 6,
  'cluster-dns': 6,
}

export interface ComponentOptions {
  readonly directory: ClusterDirectory
  readonly layout: ClusterLayout
  readonly runtime: RuntimeName
  /** Use these instead of members of our own: `http://127.0.0.1:2379`. */
  readonly etcdEndpoints?: readonly string[] | undefined
  readonly proxyMode?: ProxyMode | undefined
  readonly ipFamily?: IpFamilies | undefined
  /** The path of a KubeSchedulerConfiguration. */
  readonly schedulerConfig?: string | undefined
  readonly encryptionProviderConfig?: string | undefined
  readonly endsEncryption?: boolean | undefined
  readonly auditPolicyFile?: string | undefined
  readonly evictionHard?: string | undefined
  readonly small?: SmallLabs | undefined
  readonly wholeRaft?: boolean | undefined
  readonly watch?: boolean | undefined
  readonly cloud?: boolean | undefined
  /** The files of a deleted volume stay on the disk. */
  readonly keepsVolumeFolders?: boolean | undefined
}

/** Each draft of a controller runs then, and the usual 110 pods on each node could use up a laptop's memory. */
export const MAX_PODS_UNDER_WATCH = 30

/** So a second one may run elsewhere with the same kubeconfig, and waits. */
const LEADER_ELECT = ['--leader-elect=true']

export function planComponents(options: ComponentOptions): Component[] {
  const { etcdMembers, nodes } = options.layout
  const members = options.etcdEndpoints ? [] : etcdMembers.map(({ name }) => name)
  const nodeNames = nodes.map(({ name }) => name)
  const { runtime } = options
  const runtimes = isCriRuntime(runtime) ? nodeNames.map((node) => runtimeComponent(runtime, node)) : []
  return [...listComponents(members, nodeNames), ...runtimes]
    .filter(({ program }) => programsOf(options).includes(program))
    .map((component) => plan(options, component))
}

export function programsOf({ small, runtime }: Pick<ComponentOptions, 'small' | 'runtime'>): readonly Program[] {
  if (isAllSmall(small)) return SMALL_PROGRAM_NAMES
  return isCriRuntime(runtime) ? [...PROGRAMS, 'container-runtime'] : PROGRAMS
}

/** The name of the program's file in kit/cluster/programs. A small one takes the same flags as its big one. */
export function sourceOf(
  program: Program,
  { small, wholeRaft }: Pick<ComponentOptions, 'small' | 'wholeRaft'>,
): string {
  const name = program === 'etcd' && wholeRaft ? 'whole-raft-etcd' : program
  return SMALL_PROGRAM_NAMES.includes(program) && small?.includes(LAB_OF_PROGRAM[program]) ? `small-${name}` : name
}

function plan(options: ComponentOptions, { name, program, node }: ListedComponent): Component {
  const { layout, directory, schedulerConfig } = options
  const ownNode = () => layout.nodes.find((each) => each.name === node)!
  switch (program) {
    case 'etcd':
      return etcdMember(options, layout.etcdMembers.find((member) => member.name === name)!)
    case 'kube-apiserver':
      return apiServer(options)
    case 'kube-scheduler':
      return clientOfApiServer(options, program, [
        ...LEADER_ELECT,
        ...(schedulerConfig ? ['--config', schedulerConfig] : []),
      ])
    case 'kube-controller-manager':
      return clientOfApiServer(options, program, [
        ...LEADER_ELECT,
        '--allocate-node-cidrs=true',
        '--cluster-cidr',
        clusterCidr(options),
        ...(isDual(options) ? ['--node-cidr-mask-size-ipv6', String(NODE_MASK_SIZE_V6)] : []),
        '--cluster-signing-cert-file',
        join(directory.pki, 'ca.crt'),
        '--cluster-signing-key-file',
        join(directory.pki, 'ca.key'),
        '--service-account-private-key-file',
        join(directory.pki, 'service-account.key'),
        '--local-volume-dir',
        directory.volumes,
        ...(options.keepsVolumeFolders ? ['--keep-volume-folders=true'] : []),
        ...(isAmongBig(options, 4) ? ['--with-big=true'] : []),
      ])
    case 'cloud-controller-manager':
      return clientOfApiServer(options, program, [...LEADER_ELECT, ...(options.cloud ? dockerAsCloud(options) : [])])
    case 'cluster-dns':
      return clusterDns(options)
    case 'kubelet':
      return kubelet(options, ownNode())
    case 'kube-proxy':
      return kubeProxy(options, ownNode())
    case 'container-runtime':
      return { name, program, args: containerRuntimeFlags(options, ownNode()) }
  }
}

export function isOfNode({ program }: Component): boolean {
  return program === 'kubelet' || program === 'kube-proxy' || program === 'container-runtime'
}

/**
 * How Node.js runs a program. The API server calls webhooks, and the kubelet's credential helpers and a container runtime call
 * registries. The other programs talk only within the cluster. They do not read the public certificate authorities, which takes longer than the rest of Node's start.
 *
 * @param isThisNode false for the Node in the host container, which may know other flags, and does not get the user's variables
 */
export function nodeOptionsOf(
  program: Program,
  isThisNode = true,
): { readonly flags: string[]; readonly environment: NodeJS.ProcessEnv } {
  if (['kube-apiserver', 'kubelet', 'container-runtime'].includes(program)) return { flags: [], environment: {} }
  const environment = { NODE_EXTRA_CA_CERTS: undefined, SSL_CERT_FILE: '', SSL_CERT_DIR: '' }
  const flags = ['--use-openssl-ca']
  // Companies set NODE_USE_SYSTEM_CA or --use-system-ca. Node 26 refuses to start with two sources of authorities.
  if (isThisNode && process.allowedNodeEnvironmentFlags.has('--use-system-ca')) flags.push('--no-use-system-ca')
  return { flags, environment }
}

type Member = ClusterLayout['etcdMembers'][number]

function etcdMember({ directory, layout, small }: ComponentOptions, member: Member): Component {
  const pki = (file: string) => join(directory.pki, file)
  const peerUrl = ({ peerPort }: Member) => `https://127.0.0.1:${peerPort}`
  const members = layout.etcdMembers.map((one) => `${one.name}=${peerUrl(one)}`).join(',')
  const founders = layout.etcdFounders?.flatMap(({ name, peerURLs }) => peerURLs.map((url) => `${name}=${url}`))
  return {
    name: member.name,
    program: 'etcd',
    args: [
      '--name',
      member.name,
      '--data-dir',
      join(directory.data, member.name),
      '--listen-client-urls',
      `https://127.0.0.1:${member.clientPort}`,
      '--listen-peer-urls',
      peerUrl(member),
      '--initial-cluster',
      founders?.join(',') ?? members,
      // If any member has data, one without data must join it. Two empty members could otherwise elect one of themselves.
      ...(founders ? ['--initial-cluster-state', 'existing'] : []),
      // A port that another program has taken since the last start was replaced.
      '--current-cluster',
      members,
      '--cert-file',
      pki('etcd.crt'),
      '--key-file',
      pki('etcd.key'),
      '--trusted-ca-file',
      pki('etcd-ca.crt'),
      '--client-cert-auth',
      '--peer-cert-file',
      pki('etcd.crt'),
      '--peer-key-file',
      pki('etcd.key'),
      '--peer-trusted-ca-file',
      pki('etcd-ca.crt'),
      ...(isAllSmall(small) ? [] : ['--allow-cut=true']),
    ],
  }
}

function apiServer(options: ComponentOptions): Component {
  const { directory, layout, etcdEndpoints, encryptionProviderConfig } = options
  const pki = (file: string) => join(directory.pki, file)
  const { gateway } = layout.network
  const ownEtcd = [
    '--etcd-servers',
    layout.etcdMembers.map(({ clientPort }) => `https://127.0.0.1:${clientPort}`).join(','),
    '--etcd-cafile',
    pki('etcd-ca.crt'),
    '--etcd-certfile',
    pki('apiserver-etcd-client.crt'),
    '--etcd-keyfile',
    pki('apiserver-etcd-client.key'),
  ]
  const auditLog = ['--audit-log-path', join(directory.logs, 'audit.log'), '--audit-log-maxbackup', '3']
  return {
    name: 'kube-apiserver',
    program: 'kube-apiserver',
    args: [
      ...(etcdEndpoints ? ['--etcd-servers', etcdEndpoints.join(',')] : ownEtcd),
      ...(encryptionProviderConfig ? ['--encryption-provider-config', encryptionProviderConfig] : []),
      '--readable-prefix',
      // A cluster can have encrypted data without a record of that, as after it has adopted a volume.
      encryptionProviderConfig || options.endsEncryption ? '/registry/' : '/registry/secrets/',
      ...(options.auditPolicyFile ? ['--audit-policy-file', options.auditPolicyFile, ...auditLog] : []),
      '--bind-address',
      [...new Set(['127.0.0.1', gateway])].join(','),
      '--secure-port',
      String(layout.apiServerPort),
      '--advertise-address',
      gateway,
      '--tls-cert-file',
      pki('apiserver.crt'),
      '--tls-private-key-file',
      pki('apiserver.key'),
      '--client-ca-file',
      pki('ca.crt'),
      '--service-cluster-ip-range',
      isDual(options) ? `${SERVICE_CIDR},${SERVICE_CIDR_V6}` : SERVICE_CIDR,
      '--unserved-resources',
      UNSERVED_RESOURCES.join(','),
      ...(isAmongBig(options, 6) ? ['--refuse-network-policies=true'] : []),
      '--service-account-issuer',
      TOKEN_ISSUER,
      '--service-account-signing-key-file',
      pki('service-account.key'),
      '--service-account-key-file',
      pki('service-account.pub'),
      '--proxy-client-cert-file',
      pki('front-proxy-client.crt'),
      '--proxy-client-key-file',
      pki('front-proxy-client.key'),
      '--requestheader-client-ca-file',
      pki('front-proxy-ca.crt'),
      '--requestheader-allowed-names',
      'front-proxy-client',
      '--kubelet-certificate-authority',
      pki('ca.crt'),
      '--kubelet-client-certificate',
      pki('apiserver-kubelet-client.crt'),
      '--kubelet-client-key',
      pki('apiserver-kubelet-client.key'),
    ],
  }
}

function clientOfApiServer({ directory }: ComponentOptions, program: Program, more: readonly string[] = []): Component {
  return { name: program, program, args: ['--kubeconfig', directory.kubeconfigOf(program), ...more] }
}

function dockerAsCloud({ directory, layout }: ComponentOptions): string[] {
  const { dockerName = directory.name, network } = layout
  return ['--cloud-provider', 'docker', '--cluster-name', dockerName, '--gateway', network.gateway]
}

function clusterDns(options: ComponentOptions): Component {
  const { network, dnsPort } = options.layout
  const listen = ['--address', network.gateway, '--port', String(dnsPort), '--cluster-domain', CLUSTER_DOMAIN]
  return clientOfApiServer(options, 'cluster-dns', listen)
}

/** Whether this lab's component is the small one, in the big cluster. */
function isAmongBig({ small }: ComponentOptions, lab: number): boolean {
  return !isAllSmall(small) && (small?.includes(lab) ?? false)
}

function isDual({ ipFamily }: ComponentOptions): boolean {
  return ipFamily === 'dual'
}

function clusterCidr(options: ComponentOptions): string {
  const { subnet } = options.layout.network
  return isDual(options) ? `${subnet},${clusterCidrV6(subnet)}` : subnet
}

/** The addresses of a node and the ranges of its pods, in the form of the flags. */
function networksOf(options: ComponentOptions, node: NodeLayout): { readonly ips: string; readonly podCidrs: string } {
  const networks = isDual(options) ? [node, nodeNetworkV6(node)] : [node]
  return { ips: networks.map(({ ip }) => ip).join(','), podCidrs: networks.map(({ podCidr }) => podCidr).join(',') }
}

function kubelet(options: ComponentOptions, node: NodeLayout): Component {
  const { directory, layout, runtime, evictionHard } = options
  const { ips, podCidrs } = networksOf(options, node)
  const pki = (file: string) => join(directory.pki, file)
  const name = `kubelet-${node.name}`
  const { dockerName = directory.name } = layout
  return {
    name,
    program: 'kubelet',
    args: [
      '--kubeconfig',
      directory.kubeconfigOf(name),
      '--hostname-override',
      node.name,
      '--node-ip',
      ips,
      '--pod-cidr',
      podCidrs,
      '--address',
      layout.network.gateway,
      '--port',
      String(node.kubeletPort),
      '--tls-cert-file',
      pki(`${name}-serving.crt`),
      '--tls-private-key-file',
      pki(`${name}-serving.key`),
      '--client-ca-file',
      pki('ca.crt'),
      '--runtime',
      runtime,
      ...(isCriRuntime(runtime) ? runtimeEndpoint(options, node, runtime) : []),
      '--cluster-name',
      dockerName,
      '--network',
      networkName(dockerName),
      '--gateway',
      layout.network.gateway,
      '--cluster-dns',
      CLUSTER_DNS_IP,
      '--cluster-domain',
      CLUSTER_DOMAIN,
      '--root-dir',
      directory.kubeletFolder(node.name),
      '--local-volume-dir',
      directory.volumes,
      '--pod-manifest-path',
      join(directory.kubeletFolder(node.name), 'manifests'),
      ...(isAmongBig(options, 5) ? ['--with-big=true'] : []),
      ...(evictionHard ? ['--eviction-hard', evictionHard] : []),
      ...(options.watch && runtime !== 'fake' ? ['--max-pods', String(MAX_PODS_UNDER_WATCH)] : []),
    ],
  }
}

function runtimeEndpoint({ directory, layout }: ComponentOptions, node: NodeLayout, runtime: CriRuntimeName): string[] {
  const { socket } = runtimeFiles(directory, layout.dockerName ?? directory.name, node.name, runtime)
  return ['--container-runtime-endpoint', `unix://${socket}`]
}

function containerRuntimeFlags({ directory, layout, runtime }: ComponentOptions, node: NodeLayout): string[] {
  return [
    '--runtime',
    runtime,
    '--cluster-name',
    layout.dockerName ?? directory.name,
    '--node',
    node.name,
    '--node-ip',
    node.ip,
    '--pod-cidr',
    node.podCidr,
    '--gateway',
    layout.network.gateway,
    '--data-dir',
    directory.data,
    '--kubelet-dir',
    directory.kubeletFolder(node.name),
  ]
}

function kubeProxy(options: ComponentOptions, node: NodeLayout): Component {
  const { directory, layout, runtime, proxyMode } = options
  const { dockerName = directory.name } = layout
  const { gateway } = layout.network
  const { ips, podCidrs } = networksOf(options, node)
  const container =
    runtime !== 'fake'
      ? ['--node-container', nodeContainerName(dockerName, node.name), '--healthz-bind-address', gateway]
      : []
  return {
    name: `kube-proxy-${node.name}`,
    program: 'kube-proxy',
    args: [
      '--kubeconfig',
      directory.kubeconfigOf('kube-proxy'),
      '--hostname-override',
      node.name,
      // Only this node's pods, as upstream's `--detect-local-mode NodeCIDR`: the nodes and this machine also have addresses in the
      // cluster's range, and the pods of other nodes ask their own node for Services.
      '--node-ip',
      ips,
      '--cluster-cidr',
      podCidrs,
      ...container,
      ...(proxyMode ? ['--proxy-mode', proxyMode] : []),
    ],
  }
}
