/**
 * `/etc/hosts` and `/etc/resolv.conf` of a pod: the kubelet writes them beside the pod's volumes, and mounts them into each container.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (makeHostsMount, managedHostsFileContent), `pkg/kubelet/network/dns/dns.go`.
 */
import { chmod, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import type { Mount } from '#kit/contracts/cri.ts'
import { hostnameOf } from '../containers/container-config.ts'
import { type AllAddresses, onlyThisAddress } from '../node/dual-stack.ts'
import { absolutePath } from './volumes.ts'

/** Docker's own name server, in every network that users make. */
const DOCKER_DNS = '127.0.0.11'
const CLUSTER_DOMAIN = 'cluster.local'

export interface ClusterDns {
  /** Of the Service `kube-dns`. */
  readonly address: string
  /** "cluster.local" */
  readonly domain: string
  /** The search domains of the node. Pods use them, too, after the domains of the cluster. */
  readonly hostSearches?: readonly string[]
  /** The name server for pods with `dnsPolicy: Default`, if they cannot use the one that their runtime names. */
  readonly nodeServer?: string | undefined
}

/** The search domains in a `resolv.conf`: its last line with them counts. */
export function searchDomainsOf(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/))
  const [, ...domains] = lines.findLast(([word]) => word === 'search') ?? []
  // systemd-resolved writes "search ." if there is no domain. In a pod, that dot breaks the lookups of musl.
  return domains.filter((domain) => domain !== '.').map((domain) => domain.replace(/\.$/, ''))
}

export interface NetworkFacts {
  /** Undefined when the pod uses the network of its node. */
  readonly podIp: string | undefined
  readonly hostIp: string
  readonly allAddresses?: AllAddresses
  readonly nodeName: string
  readonly dns?: ClusterDns | undefined
}

/** Writes the files, and returns their mounts. */
export async function prepareNetworkFiles(pod: Stored<Pod>, directory: string, facts: NetworkFacts): Promise<Mount[]> {
  const files = { hosts: hostsFile(pod, facts), 'resolv.conf': resolvConf(pod, facts.dns) }
  await mkdir(directory, { recursive: true })
  const mounts = Object.entries(files).map(async ([name, content]): Promise<Mount[]> => {
    if (content === undefined) return []
    const hostPath = join(directory, `etc-${name}`)
    await writeFile(hostPath, content)
    // A file that exists keeps its mode, which may come from a strict umask.
    await chmod(hostPath, 0o644)
    return [{ hostPath, containerPath: `/etc/${name}`, readonly: false }]
  })
  return (await Promise.all(mounts)).flat()
}

/** A file that the container mounts itself comes first. */
export function withNetworkFiles(container: Container, files: readonly Mount[]): Mount[] {
  const own = new Set(container.volumeMounts?.map(({ mountPath }) => absolutePath(mountPath)))
  return files.filter(({ containerPath }) => !own.has(containerPath))
}

export function hostsFile(pod: Stored<Pod>, facts: NetworkFacts): string {
  const { podIp, hostIp, allAddresses = onlyThisAddress, nodeName } = facts
  const { metadata, spec } = pod
  const hostname = hostnameOf(pod)
  const subdomain = spec?.hostnameOverride ? undefined : spec?.subdomain
  const domain = subdomain && `${hostname}.${subdomain}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`
  const aliases = (spec?.hostAliases ?? []).map(({ ip, hostnames = [] }) => [ip, ...hostnames].join('\t'))
  const own = podIp
    ? [
        '# Kubernetes-managed hosts file.',
        '127.0.0.1\tlocalhost',
        '::1\tlocalhost ip6-localhost ip6-loopback',
        'fe00::0\tip6-localnet',
        'fe00::0\tip6-mcastprefix',
        'fe00::1\tip6-allnodes',
        'fe00::2\tip6-allrouters',
        ...allAddresses(podIp).map((ip) => [ip, ...(domain ? [domain] : []), hostname].join('\t')),
      ]
    : ['# Kubernetes-managed hosts file (host network).', '127.0.0.1\tlocalhost', `${hostIp}\t${nodeName}`]
  const added = aliases.length > 0 ? ['', '# Entries added by HostAliases.', ...aliases] : []
  return [...own, ...added, ''].join('\n')
}

/** Undefined if the pod sets nothing: then the container runtime's own file is right. */
export function resolvConf({ metadata = {}, spec = { containers: [] } }: Pod, dns?: ClusterDns): string | undefined {
  const { dnsPolicy = 'ClusterFirst', dnsConfig, hostNetwork } = spec
  const usesCluster = dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork)
  const cluster = usesCluster ? dns : undefined
  if (!dnsConfig && !cluster && !dns?.nodeServer) return undefined
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {}
  const own = dnsPolicy === 'None' ? [] : [cluster?.address ?? dns?.nodeServer ?? DOCKER_DNS]
  const domains = cluster
    ? [`${metadata.namespace}.svc.${cluster.domain}`, `svc.${cluster.domain}`, cluster.domain]
    : []
  const hostSearches = dnsPolicy === 'None' ? [] : (dns?.hostSearches ?? [])
  const values = new Map<string, string | undefined>(cluster ? [['ndots', '5']] : [])
  for (const { name = '', value } of options) values.set(name, value)
  const words = [...values].map(([name, value]) => (value === undefined ? name : `${name}:${value}`))
  const lines = [
    ['search', ...new Set([...domains, ...hostSearches, ...searches])],
    ...[...own, ...nameservers].map((server) => ['nameserver', server]),
    ['options', ...words],
  ]
  return lines
    .filter(({ length }) => length > 1)
    .map((line) => `${line.join(' ')}\n`)
    .join('')
}
