/**
 * nftables: one look-up in a map instead of checking one rule after another.
 *
 * With iptables, a packet is compared with each Service until one matches. Here, the kernel finds the chain of the Service by its
 * address, protocol and port, and the endpoint by a random number. Both take the same time for ten Services and for ten thousand.
 *
 * Source: kubernetes `pkg/proxy/nftables/proxier.go` (syncProxyRules, writeServiceToEndpointRules), KEP-3866; nft(8).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { NftTable } from '#kit/contracts/nft-table.ts'
import type { EndpointInfo, ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { nftEndpointChain } from '#proxy/given/nftables/chain-names.ts'

/**
 * The rule that chooses one of the endpoints. The kernel takes a random number, and looks up the chain for that number
 * in a map. With two endpoints, whose `nftEndpointChain` is A and B:
 *
 *     numgen random mod 2 vmap { 0 : goto A, 1 : goto B }
 *
 * @written 6.12 Choose an endpoint by number
 */
export function numberedChoice(service: ServicePortInfo, endpoints: readonly EndpointInfo[]): string {
  const choices = endpoints.map((endpoint, number) => `${number} : goto ${nftEndpointChain(service, endpoint)}`)
  return `numgen random mod ${endpoints.length} vmap { ${choices.join(', ')} }`
}

/**
 * The map element and the chain that send traffic for the cluster IP to an endpoint. The element of `service-ips` maps
 * "10.96.5.1 . tcp . 80" to "goto <chain>". The chain first marks packets that do not come from a pod for masquerading,
 * and then chooses an endpoint. Its first rule looks like this:
 *
 *     ip daddr 10.96.5.1 tcp dport 80 ip saddr != 10.244.0.0/16 jump mark-for-masquerade
 *
 * @written 6.12 Find the Service with one look-up
 */
export function serviceTable(
  service: ServicePortInfo,
  chain: string,
  endpoints: readonly EndpointInfo[],
  config: ProxyConfig,
): NftTable {
  const { clusterIP, port } = service
  const protocol = service.protocol.toLowerCase()
  const fromOutside = `ip daddr ${clusterIP} ${protocol} dport ${port} ip saddr != ${config.clusterCidr}`
  return {
    maps: { 'service-ips': { [`${clusterIP} . ${protocol} . ${port}`]: `goto ${chain}` } },
    chains: { [chain]: [`${fromOutside} jump mark-for-masquerade`, numberedChoice(service, endpoints)] },
  }
}

/**
 * The commands for `nft -f` that turn `present` into `wanted`, one a line; empty if nothing has to change. The kernel checks
 * them one after the other, and applies all or none. Each of them names the table, `ip kube-proxy`:
 *
 * | command | what it does |
 * |---|---|
 * | `add chain ip kube-proxy A` | creates the chain, unless it exists |
 * | `flush chain ip kube-proxy A` | removes its rules |
 * | `add rule ip kube-proxy A <rule>` | adds a rule at its end. The chains to which the rule leads must exist |
 * | `delete chain ip kube-proxy A` | works only if the chain has no rules, and nothing leads to it |
 * | `add element ip kube-proxy service-ips { <key> : <verdict> }` | works only if the key is not there, and the chain in the verdict exists. In a set: `{ <key> }` |
 * | `delete element ip kube-proxy service-ips { <key> }` | works only if the key is there |
 *
 * Write commands only for the chains and elements that differ. All maps exist, also those that `present` or `wanted`
 * does not list.
 *
 * @lab 6.12 Write only what has changed
 */
export function nftChanges(present: NftTable, wanted: NftTable): string {
  throw new NotImplemented('6.12', 'nftChanges', 'Write only what has changed', 'labs/06-kube-proxy/src/nftables.ts')
}
