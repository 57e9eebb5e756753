/**
 * The whole table of a node: for each Service port, the same decisions as in iptables mode, but in maps.
 *
 * Source: kubernetes `pkg/proxy/nftables/proxier.go` (syncProxyRules).
 */
import type { NftTable } from '#kit/contracts/nft-table.ts'
import type {
  ChosenEndpoints,
  EndpointInfo,
  EndpointsByServicePort,
  ProxyConfig,
  ServicePortInfo,
} from '#kit/contracts/proxy.ts'
import { isExternallyReachable } from '#proxy/external.ts'
import { numberedChoice, serviceTable } from '#proxy/nftables.ts'
import { chosenEndpoints } from '../rules.ts'
import type { NearEndpoints } from '../topology.ts'
import { affinitySet, nftEndpointChain, nftServiceChain } from './chain-names.ts'

export interface NodeTable extends NftTable {
  /** For session affinity: sets of clients, and how long a client stays in them, in seconds. */
  readonly affinity: Readonly<Record<string, number>>
}

export function nodeTable(
  services: readonly ServicePortInfo[],
  endpoints: EndpointsByServicePort,
  config: ProxyConfig,
  near: NearEndpoints = new Map(),
): NodeTable {
  return mergeTables(
    services.map((service) => {
      const chosen = chosenEndpoints(service, endpoints[service.name] ?? [], near.get(service.name))
      const parts = merged([serviceAddress(service), ...partsOf(service, chosen, config)])
      return { affinity: affinityOf(service, chosen), ...parts }
    }),
  )
}

export function mergeTables(tables: readonly NodeTable[]): NodeTable {
  return { ...merged(tables), affinity: Object.assign({}, ...tables.map(({ affinity }) => affinity)) }
}

type Part = Partial<NftTable>

function merged(parts: readonly Part[]): NftTable {
  const maps: Record<string, Record<string, string>> = {}
  for (const part of parts) {
    for (const [map, elements] of Object.entries(part.maps ?? {})) {
      // Added in place: a copy for each of thousands of Services would take minutes.
      maps[map] ??= {}
      Object.assign(maps[map], elements)
    }
  }
  return { maps, chains: Object.assign({}, ...parts.map(({ chains }) => chains)) }
}

/** Traffic to other ports of a cluster IP is rejected. */
const serviceAddress = ({ clusterIP }: ServicePortInfo): Part => ({ maps: { 'cluster-ips': { [clusterIP]: '' } } })

function partsOf(service: ServicePortInfo, chosen: ChosenEndpoints, config: ProxyConfig): Part[] {
  if (!chosen.anywhere) return [refusal(service, 'goto reject-chain', true, true)]
  const { internalPolicyLocal, externalPolicyLocal } = service
  const everywhere = nftServiceChain('service', service)
  const here = nftServiceChain('local', service)
  const internal = internalPolicyLocal ? chosen.local : chosen.cluster
  const lacksLocal = chosen.local.length === 0
  const isOpen = isExternallyReachable(service)
  return [
    choosing(service, everywhere, chosen.cluster),
    choosing(service, here, chosen.local),
    internal.length > 0
      ? withAffinity(
          service,
          serviceTable(service, internalPolicyLocal ? here : everywhere, internal, config),
          internal,
        )
      : {},
    ...(isOpen && chosen.reachable.length > 0 ? [external(service, lacksLocal, config), firewall(service)] : []),
    ...chosen.reachable.map((endpoint) => endpointTable(service, endpoint)),
    refusal(service, 'drop', internalPolicyLocal && lacksLocal, externalPolicyLocal && lacksLocal),
  ]
}

/** Packets that no endpoint gets, at the cluster IP or at the other addresses. */
function refusal(service: ServicePortInfo, verdict: string, internal: boolean, external: boolean): Part {
  const { clusterIP, externalIPs, loadBalancerIPs } = service
  const addresses = [...(internal ? [clusterIP] : []), ...(external ? [...externalIPs, ...loadBalancerIPs] : [])]
  return {
    maps: {
      'no-endpoint-services': toAll(service, addresses, verdict),
      'no-endpoint-nodeports': external ? toNodePort(service, verdict) : {},
    },
  }
}

function toAll(
  { protocol, port }: ServicePortInfo,
  addresses: readonly string[],
  verdict: string,
): Record<string, string> {
  return Object.fromEntries(addresses.map((ip) => [`${ip} . ${protocol.toLowerCase()} . ${port}`, verdict]))
}

function toNodePort({ protocol, nodePort }: ServicePortInfo, verdict: string): Record<string, string> {
  return nodePort === 0 ? {} : { [`${protocol.toLowerCase()} . ${nodePort}`]: verdict }
}

function choosing(service: ServicePortInfo, chain: string, endpoints: readonly EndpointInfo[]): Part {
  if (endpoints.length === 0) return {}
  return withAffinity(service, { maps: {}, chains: { [chain]: [numberedChoice(service, endpoints)] } }, endpoints)
}

/** Known clients are sent to their endpoint before the choice, which is the last rule. */
function withAffinity(
  service: ServicePortInfo,
  { maps, chains }: NftTable,
  endpoints: readonly EndpointInfo[],
): NftTable {
  if (service.affinitySeconds === 0) return { maps, chains }
  const known = endpoints.map(
    (endpoint) => `ip saddr @${affinitySet(service, endpoint)} goto ${nftEndpointChain(service, endpoint)}`,
  )
  const entries = Object.entries(chains).map(([chain, rules]) => [
    chain,
    [...rules.slice(0, -1), ...known, ...rules.slice(-1)],
  ])
  return { maps, chains: Object.fromEntries(entries) }
}

function affinityOf(service: ServicePortInfo, { reachable }: ChosenEndpoints): Record<string, number> {
  if (service.affinitySeconds === 0) return {}
  return Object.fromEntries(reachable.map((endpoint) => [affinitySet(service, endpoint), service.affinitySeconds]))
}

function endpointTable(service: ServicePortInfo, endpoint: EndpointInfo): Part {
  const { ip, port } = endpoint
  const remember = service.affinitySeconds > 0 ? [`update @${affinitySet(service, endpoint)} { ip saddr }`] : []
  const rules = [
    `ip saddr ${ip} jump mark-for-masquerade`,
    ...remember,
    `meta l4proto ${service.protocol.toLowerCase()} dnat to ${ip}:${port}`,
  ]
  return { chains: { [nftEndpointChain(service, endpoint)]: rules } }
}

function external(service: ServicePortInfo, lacksLocal: boolean, config: ProxyConfig): Part {
  const chain = nftServiceChain('external', service)
  const everywhere = nftServiceChain('service', service)
  const local = [
    `ip saddr ${config.clusterCidr} goto ${everywhere} comment "short-circuit pod traffic"`,
    'fib saddr type local jump mark-for-masquerade comment "masquerade local traffic"',
    `fib saddr type local goto ${everywhere} comment "short-circuit local traffic"`,
    ...(lacksLocal ? [] : [`goto ${nftServiceChain('local', service)}`]),
  ]
  const addresses = [...service.externalIPs, ...service.loadBalancerIPs]
  return {
    maps: {
      'service-ips': toAll(service, addresses, `goto ${chain}`),
      'service-nodeports': toNodePort(service, `goto ${chain}`),
    },
    chains: { [chain]: service.externalPolicyLocal ? local : ['jump mark-for-masquerade', `goto ${everywhere}`] },
  }
}

/** Only some clients may use the load balancer's addresses. */
function firewall(service: ServicePortInfo): Part {
  const { loadBalancerIPs, sourceRanges } = service
  if (loadBalancerIPs.length === 0 || sourceRanges.length === 0) return {}
  const chain = nftServiceChain('firewall', service)
  return {
    maps: { 'firewall-ips': toAll(service, loadBalancerIPs, `goto ${chain}`) },
    chains: { [chain]: [`ip saddr != { ${sourceRanges.join(', ')} } drop`] },
  }
}
