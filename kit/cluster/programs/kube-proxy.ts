/** Process entry: kube-proxy of one node, against the API server of a kubeconfig, ours or a real one. */

import { familyOf, type IpFamily } from '#kit/api/ip-address.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { createLog, type Log } from '#kit/contracts/log.ts'
import type { RuleApplier } from '#kit/contracts/proxy-rules.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { clientOfFamily } from '#proxy/given/families/client-of-family.ts'
import { inIp6Table, inIp6tables, toIp6tables } from '#proxy/given/families/ipv6-spelling.ts'
import { MemoryIpvs } from '#proxy/given/ipvs/memory-ipvs.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { type KubeProxyOptions, startKubeProxy } from '#proxy/given/proxier.ts'
import { createNodeConntrack } from '../network/node-conntrack.ts'
import { createNodeIptables } from '../network/node-iptables.ts'
import { createNodeIpvs } from '../network/node-ipvs.ts'
import { createNodeNftables } from '../network/node-nftables.ts'
import { IPVS_IS_IPV4_ONLY, PROXY_MODES } from '../network/proxy-mode.ts'
import { connectionOf } from './api-server-connection.ts'
import { parseFlags, REQUIRED, runAsProgram } from './program.ts'

export async function start(argv: readonly string[]): Promise<RunningComponent> {
  const flags = readFlags(argv)
  const log = createLog(`kube-proxy ${flags.hostnameOverride}`)
  const ipvs = flags.proxyMode === 'ipvs' ? ipvsOf(flags, log) : undefined
  const client = createApiClient(connectionOf(flags.kubeconfig), 'kube-proxy')
  const ranges = flags.clusterCidr.split(',')
  const proxies = await Promise.all(
    ranges.map((clusterCidr, i) => {
      const family = familyOf(clusterCidr)
      const nodeIp = flags.nodeIp?.split(',').find((ip) => familyOf(ip) === family)
      return startKubeProxy({
        client: clientOfFamily(client, family),
        nodeName: flags.hostnameOverride,
        config: { clusterCidr, ...(nodeIp !== undefined && { nodeIp }) },
        ...networkStack(flags, family, log),
        ipvs,
        // One of them answers for the node.
        healthAddress: i === 0 ? flags.healthzBindAddress : undefined,
        log,
      })
    }),
  )
  return {
    async stop() {
      await Promise.all(proxies.map((proxy) => proxy.stop()))
      client.close()
    },
  }
}

type Flags = ReturnType<typeof readFlags>

function readFlags(argv: readonly string[]) {
  return parseFlags(argv, 'kube-proxy', 'Updates the network rules of a node for Services and their endpoints.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'hostname-override <name>': ["the node's name", REQUIRED],
    'cluster-cidr <cidr>': [
      'CIDR of all pods, or of those on this node; for dual-stack, IPv4 and IPv6, separated by a comma',
      REQUIRED,
    ],
    'node-ip <address>': "the node's address; for dual-stack, two, as in --cluster-cidr",
    'node-container <name>': 'container whose network namespace gets the rules; without it, they are only logged',
    'healthz-bind-address <ip>': 'local address to serve health checks on; the node must be able to reach it',
    'proxy-mode <mode>': ['how to write the rules of Services', 'iptables', PROXY_MODES],
  })
}

/** Where the rules of this family go. */
function networkStack({ nodeContainer, proxyMode }: Flags, family: IpFamily, log: Log) {
  if (!nodeContainer) return { applier: onlyLog(log, family) }
  const docker = createDockerClient()
  const isNftables = proxyMode === 'nftables'
  if (family === 'IPv6') {
    return {
      applier: inIp6tables(createNodeIptables(docker, nodeContainer, 'ip6tables')),
      nftables: isNftables ? inIp6Table(createNodeNftables(docker, nodeContainer, 'ip6')) : undefined,
    }
  }
  return {
    applier: createNodeIptables(docker, nodeContainer),
    nftables: isNftables ? createNodeNftables(docker, nodeContainer) : undefined,
    flows: createNodeConntrack(docker, nodeContainer),
  }
}

function ipvsOf({ clusterCidr, nodeIp, nodeContainer }: Flags, log: Log): KubeProxyOptions['ipvs'] {
  if (clusterCidr.split(',').some((range) => familyOf(range) === 'IPv6')) throw new Error(IPVS_IS_IPV4_ONLY)
  if (!nodeIp)
    throw new Error('--proxy-mode ipvs needs --node-ip, because node ports are virtual servers at that address.')
  const applier = nodeContainer
    ? createNodeIpvs(createDockerClient(), nodeContainer)
    : new MemoryIpvs((text) => log.info(`commands of ipvsadm, not run because there is no --node-container:\n${text}`))
  return { applier, nodeIp }
}

/** For a cluster without real network stacks: shows what would have been applied. */
function onlyLog(log: Log, family: IpFamily): RuleApplier {
  return new MemoryIptables((text) => {
    const rules = family === 'IPv6' ? toIp6tables(text) : text
    log.info(`rules, not applied because there is no --node-container:\n${rules}`)
  })
}

runAsProgram(import.meta.url, 'kube-proxy', start)
