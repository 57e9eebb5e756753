/**
 * Builds all rules of a node, from all Services and their endpoints. Here your functions are called and their results
 * combined.
 *
 * Guarantee: the result depends only on the arguments, and not on their order. So it can be compared with the rules in
 * the kernel. If the rules of one Service cannot be built (a part is not written yet), only that Service is left out.
 *
 * Source: kubernetes `pkg/proxy/iptables/proxier.go` (syncProxyRules).
 */
import type {
  ChosenEndpoints,
  EndpointInfo,
  EndpointsByServicePort,
  ProxyConfig,
  ServicePortInfo,
} from '#kit/contracts/proxy.ts'
import { mergeRules, type Rules } from '#kit/contracts/proxy-rules.ts'
import { affinityRules, rememberClient } from '#proxy/affinity.ts'
import { balancingRules, clusterIPRules, endpointRules, masqueradeRules } from '#proxy/cluster-ip.ts'
import { usableEndpoints } from '#proxy/endpoints.ts'
import {
  clusterPolicyRules,
  externalCaptureRules,
  firewallRules,
  isExternallyReachable,
  isFirewalled,
  rejectRules,
} from '#proxy/external.ts'
import { chooseEndpoints, dropRules, localPolicyRules, usesLocalEndpoints } from '#proxy/traffic-policy.ts'
import { emptyChains, forwardRules, jumpRules, nodePortsRule } from './base-rules.ts'
import { endpointChain, serviceChain } from './chain-names.ts'
import { withoutExtraSpaces } from './rule-spelling.ts'
import { comment } from './rule-text.ts'
import type { NearEndpoints } from './topology.ts'

/** Some of a node's rules. Fragments that have rules for the same chain add them in their order. */
export type Fragment = Partial<Rules>

/** The rules that one Service port needs. */
export interface ServiceRules {
  readonly service: ServicePortInfo
  readonly rules: Fragment
}

/** Makes the chains `KUBE-SVC-…` and `KUBE-SVL-…` of a Service port, which lead a connection to one of the endpoints. */
export type Balancer = (service: ServicePortInfo, chosen: ChosenEndpoints, config: ProxyConfig) => Fragment

/** All rules of a node. Throws if those of a Service cannot be built. */
export function buildRules(
  services: readonly ServicePortInfo[],
  endpoints: EndpointsByServicePort,
  config: ProxyConfig,
): Rules {
  const cannotBeMade = (_: ServicePortInfo, error: unknown) => {
    throw error
  }
  const perService = rulesPerService(services, endpoints, config, cannotBeMade)
  return mergeRules(rulesOfNode(), ...perService.map(({ rules }) => rules), nodePortsRule())
}

/**
 * @param failed is called for each Service port that is left out, because its rules cannot be built
 * @param near endpoints that get the traffic of this node, where topology hints say so
 */
export function rulesPerService(
  services: readonly ServicePortInfo[],
  endpoints: EndpointsByServicePort,
  config: ProxyConfig,
  failed: (service: ServicePortInfo, error: unknown) => void,
  near: NearEndpoints = new Map(),
  balance: Balancer = balanceWithIptables,
): ServiceRules[] {
  const inOrder = [...services].sort((a, b) => (a.name < b.name ? -1 : 1))
  return inOrder.flatMap((service) => {
    try {
      const rules = serviceRules(service, endpoints[service.name] ?? [], config, near.get(service.name), balance)
      return [{ service, rules }]
    } catch (error) {
      failed(service, error)
      return []
    }
  })
}

/**
 * The rules of every node, even without Services.
 *
 * @param policies the rules of NetworkPolicies. They come first in `KUBE-FORWARD`, which accepts some packets at its end.
 */
export function rulesOfNode(policies: Fragment = {}): Rules {
  return withoutExtraSpaces(mergeRules(jumpRules(), emptyChains(), masqueradeRules(), policies, forwardRules()))
}

export function serviceRules(
  service: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  config: ProxyConfig,
  near?: ReadonlySet<string>,
  balance: Balancer = balanceWithIptables,
): Rules {
  const chosen = chosenEndpoints(service, endpoints, near)
  const answered = chosen.anywhere ? answeredRules(service, chosen, config, balance) : rejectRules(service)
  return withoutExtraSpaces(mergeRules(answered, healthCheckRules(service)))
}

function choose(service: ServicePortInfo, endpoints: readonly EndpointInfo[]): ChosenEndpoints {
  if (usesLocalEndpoints(service)) return chooseEndpoints(service, endpoints)
  const usable = usableEndpoints(endpoints)
  return { cluster: usable, local: [], reachable: usable, anywhere: usable.length > 0 }
}

/** @param near the addresses of the endpoints near this node, if topology hints say so */
export function chosenEndpoints(
  service: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  near: ReadonlySet<string> | undefined,
): ChosenEndpoints {
  return onlyNear(choose(service, endpoints), near)
}

/** Traffic that may go to any node goes to the endpoints near this node, if there are such. */
function onlyNear(chosen: ChosenEndpoints, near: ReadonlySet<string> | undefined): ChosenEndpoints {
  if (!near) return chosen
  const cluster = chosen.cluster.filter(({ ip }) => near.has(ip))
  // This compares by address, because the lists of `chooseEndpoints` may contain copies of the
  // endpoints.
  const used = new Set([...cluster, ...chosen.local].map(({ ip, port }) => `${ip}:${port}`))
  const reachable = chosen.reachable.filter(({ ip, port }) => used.has(`${ip}:${port}`))
  return { ...chosen, cluster, reachable }
}

function answeredRules(
  service: ServicePortInfo,
  chosen: ChosenEndpoints,
  config: ProxyConfig,
  balance: Balancer,
): Rules {
  const internal = service.internalPolicyLocal ? chosen.local : chosen.cluster
  const internalChain = serviceChain(service.internalPolicyLocal ? 'SVL' : 'SVC', service)
  const lacksLocal = usesLocalEndpoints(service) && chosen.local.length === 0
  return mergeRules(
    internal.length > 0 ? clusterIPRules(service, internalChain, config) : {},
    isExternallyReachable(service) && chosen.reachable.length > 0 ? externalRules(service, chosen, config) : {},
    balance(service, chosen, config),
    lacksLocal ? dropRules(service) : {},
  )
}

function externalRules(service: ServicePortInfo, chosen: ChosenEndpoints, config: ProxyConfig): Rules {
  return mergeRules(
    externalCaptureRules(service),
    service.externalPolicyLocal
      ? localPolicyRules(service, config, chosen.local.length > 0)
      : clusterPolicyRules(service),
    isFirewalled(service) ? firewallRules(service, config) : {},
  )
}

function balanceWithIptables(service: ServicePortInfo, chosen: ChosenEndpoints): Rules {
  return mergeRules(
    choosingRules(service, 'SVC', chosen.cluster),
    choosingRules(service, 'SVL', chosen.local),
    ...chosen.reachable.map((endpoint) => endpointRules(service, endpoint, affinityMatch(service, endpoint))),
  )
}

/** The chain that chooses an endpoint: first by session affinity, then at random. Without endpoints there is no chain. */
function choosingRules(service: ServicePortInfo, kind: 'SVC' | 'SVL', endpoints: readonly EndpointInfo[]): Fragment {
  if (endpoints.length === 0) return {}
  const chain = serviceChain(kind, service)
  return mergeRules(
    service.affinitySeconds > 0 ? affinityRules(service, chain, endpoints) : {},
    balancingRules(service, chain, endpoints),
  )
}

/** For the endpoint's DNAT rule. Empty without session affinity. */
function affinityMatch(service: ServicePortInfo, endpoint: EndpointInfo): string {
  return service.affinitySeconds > 0 ? rememberClient(endpointChain(service, endpoint)) : ''
}

/** Lets the load balancer's health checks through, whatever the other rules say. */
function healthCheckRules({ name, healthCheckNodePort }: ServicePortInfo): Fragment {
  if (healthCheckNodePort === 0) return {}
  const about = comment(`${name} health check node port`)
  return { filter: { 'KUBE-NODEPORTS': [`-p tcp ${about} -m tcp --dport ${healthCheckNodePort} -j ACCEPT`] } }
}
