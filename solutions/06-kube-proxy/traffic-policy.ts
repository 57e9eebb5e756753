/**
 * Traffic policies: `Local` keeps traffic on the node where it arrived.
 *
 * For traffic from outside (`externalTrafficPolicy`), this avoids the way over a second node, and the endpoint sees the
 * client's own address. For traffic from pods (`internalTrafficPolicy`), it is for programs that run once on every
 * node. The price: a node without an endpoint drops the traffic, even if other nodes have endpoints.
 *
 * Source: kubernetes `pkg/proxy/topology.go` (CategorizeEndpoints), `pkg/proxy/iptables/proxier.go`, KEP-2086.
 */
import type { ChosenEndpoints, EndpointInfo, ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { comment, toAddress } from '#proxy/given/rule-text.ts'
import { usableEndpoints } from './endpoints.ts'
import { externalDestinations, isExternallyReachable } from './external.ts'

/**
 * Whether some of the Service port's traffic must stay on this node.
 */
export function usesLocalEndpoints(service: ServicePortInfo): boolean {
  return service.internalPolicyLocal || (service.externalPolicyLocal && isExternallyReachable(service))
}

/**
 * Whether some of the Service port's traffic may go to any node. That is also true with `externalTrafficPolicy: Local`:
 * the policy does not apply to pods that use an external address.
 */
export function usesClusterEndpoints(service: ServicePortInfo): boolean {
  return !service.internalPolicyLocal || isExternallyReachable(service)
}

/**
 * Which endpoints get which traffic: `ChosenEndpoints` says what each list is for. All lists keep the order given.
 *
 * - `cluster` is empty unless `usesClusterEndpoints`, and `local` is empty unless `usesLocalEndpoints`.
 * - Traffic goes only to endpoints that `usableEndpoints` would allow, and is never dropped while its policy lets it
 *   reach such an endpoint.
 * - `anywhere` does not depend on the policies.
 *
 * Take a rolling update with the external policy `Local`. This node's only endpoint is terminating and serving, and
 * another node has a ready one. Pods must avoid the terminating endpoint. But the load balancer still sends clients to
 * this node, and they must be served.
 *
 * @lab 6.5 Choose the endpoints for each policy
 */
export function chooseEndpoints(service: ServicePortInfo, endpoints: readonly EndpointInfo[]): ChosenEndpoints {
  const usable = usableEndpoints(endpoints)
  const cluster = usesClusterEndpoints(service) ? usable : []
  // Filter by node first, and then by readiness: a ready endpoint elsewhere is of no use to traffic that must stay
  // here.
  const here = endpoints.filter(({ isLocal }) => isLocal)
  const local = usesLocalEndpoints(service) ? usableEndpoints(here) : []
  // By address, because `usableEndpoints` may return copies of the endpoints.
  const chosen = new Set([...cluster, ...local].map(({ ip, port }) => `${ip}:${port}`))
  const reachable = endpoints.filter(({ ip, port }) => chosen.has(`${ip}:${port}`))
  return { cluster, local, reachable, anywhere: usable.length > 0 || local.length > 0 }
}

/**
 * The chain `KUBE-EXT-…` in table `nat`, for a Service with `externalTrafficPolicy: Local`. `KUBE-SVC-…` chooses among
 * all endpoints, and `KUBE-SVL-…` among those on this node.
 *
 * - A client outside reaches an endpoint on this node, which sees the client's address.
 * - The policy does not apply to pods (`config.clusterCidr`), nor to the node itself: they reach any endpoint.
 * - If the client is a pod, the endpoint sees that pod's address. The node may send from any of its addresses, also
 *   from one that no other node can reach, and must get its replies.
 *
 * If `hasLocalEndpoints` is false, the chain `KUBE-SVL-…` does not exist. Packets from outside then keep their
 * destination, and `dropRules` drops them.
 *
 * @lab 6.5 Keep traffic from outside on its node
 */
export function localPolicyRules(
  service: ServicePortInfo,
  config: ProxyConfig,
  hasLocalEndpoints: boolean,
): Partial<Rules> {
  const everywhere = serviceChain('SVC', service)
  const about = (what: string) => comment(`${what} traffic for ${service.name} external destinations`)
  const fromNode = '-m addrtype --src-type LOCAL'
  return {
    nat: {
      // No packet comes back from a chain that chooses an endpoint. So what is left at the end came from outside.
      [serviceChain('EXT', service)]: [
        `-s ${config.clusterCidr} ${about('pod')} -j ${everywhere}`,
        `${about('masquerade LOCAL')} ${fromNode} -j KUBE-MARK-MASQ`,
        `${about('route LOCAL')} ${fromNode} -j ${everywhere}`,
        ...(hasLocalEndpoints ? [`-j ${serviceChain('SVL', service)}`] : []),
      ],
    },
  }
}

/**
 * The node has no endpoint for traffic that must stay on it. Drop this traffic in table `filter`, without an answer
 * (`DROP`):
 *
 * | policy that is `Local` | dropped | in the chain |
 * |---|---|---|
 * | internal | packets to the cluster IP and the Service's port | `KUBE-SERVICES` |
 * | external | packets to all `externalDestinations(service, about)` | `KUBE-EXTERNAL-SERVICES` |
 *
 * Why not `REJECT`? Other nodes do have endpoints. A client or a load balancer that gets no answer tries another node.
 *
 * @written 6.5 Drop traffic that this node cannot answer
 */
export function dropRules(service: ServicePortInfo): Partial<Rules> {
  const about = `${service.name} has no local endpoints`
  const internal = service.internalPolicyLocal ? [toAddress(service.clusterIP, service, about)] : []
  const external = service.externalPolicyLocal ? externalDestinations(service, about) : []
  return {
    filter: {
      'KUBE-SERVICES': internal.map((destination) => `${destination} -j DROP`),
      'KUBE-EXTERNAL-SERVICES': external.map((destination) => `${destination} -j DROP`),
    },
  }
}
