/**
 * The heart of kube-proxy: rules that send traffic for a cluster IP to one of the Service's endpoints.
 *
 *   KUBE-SERVICES ── for this cluster IP? ──► KUBE-SVC-… ── choose an endpoint ──► KUBE-SEP-… ── DNAT
 *
 * Only the first packet of a connection walks through these rules. Connection tracking sends all later packets to the
 * same endpoint, and puts the cluster IP back into the replies.
 *
 * Source: kubernetes `pkg/proxy/iptables/proxier.go` (syncProxyRules, writeServiceToEndpointRules).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { EndpointInfo, ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'

/**
 * Rules in table `nat` that lead traffic for the cluster IP into `chain`. New connections pass `KUBE-SERVICES`.
 * The caller adds the rules that choose an endpoint to `chain`, after yours.
 *
 * - A packet with the cluster IP, the port and the protocol of `service` enters `chain`.
 * - If the client is a pod (`config.clusterCidr`), the endpoint sees the client's address.
 * - Any other client, such as a node or a machine outside, must get its replies through this node, too.
 * - Your rules do nothing to other packets, even if another rule leads them into `chain`.
 *
 * A packet that has passed the chain `KUBE-MARK-MASQ` leaves with the node's address as its source. The guide explains
 * how to write a rule, under "iptables in three minutes".
 *
 * @lab 6.2 Capture traffic for the cluster IP
 */
export function clusterIPRules(service: ServicePortInfo, chain: string, config: ProxyConfig): Partial<Rules> {
  throw new NotImplemented(
    '6.2',
    'clusterIPRules',
    'Capture traffic for the cluster IP',
    'labs/06-kube-proxy/src/cluster-ip.ts',
  )
}

/**
 * Rules in `chain` that send each packet on to the chain of one endpoint, `endpointChain(service, endpoint)`. Each
 * endpoint gets the same share of the connections, and no connection gets past your rules.
 *
 * The caller has chosen the endpoints: there is at least one, and all of them count.
 *
 * @lab 6.2 Balance the connections
 */
export function balancingRules(
  service: ServicePortInfo,
  chain: string,
  endpoints: readonly EndpointInfo[],
): Partial<Rules> {
  throw new NotImplemented('6.2', 'balancingRules', 'Balance the connections', 'labs/06-kube-proxy/src/cluster-ip.ts')
}

/**
 * The chain of one endpoint in table `nat`, `endpointChain(service, endpoint)`.
 *
 * - Each packet with the protocol of `service` gets the endpoint's address and port as its destination. Packets of
 *   other protocols keep theirs.
 * - Every client can open its connection, also the endpoint itself: a pod may use its own Service. But a pod that gets
 *   a packet from its own address replies to itself, so the reply does not pass the node. Do not hide the address of
 *   any other client.
 *
 * `extraMatch` is empty, or one more match, such as `-m mark --mark 0x7`. Put it into the rule with the new
 * destination, and into no other rule. Step 6.4 needs it.
 *
 * @lab 6.2 Send traffic to one endpoint
 */
export function endpointRules(service: ServicePortInfo, endpoint: EndpointInfo, extraMatch = ''): Partial<Rules> {
  throw new NotImplemented(
    '6.2',
    'endpointRules',
    'Send traffic to one endpoint',
    'labs/06-kube-proxy/src/cluster-ip.ts',
  )
}

/**
 * Two chains in table `nat`. Other rules decide early that a packet needs the node's address as its source, but
 * `MASQUERADE` works only at the very end. The bit 0x4000 of the packet's mark carries the decision.
 *
 * - After `KUBE-MARK-MASQ`, a packet has the bit, even if it passes this chain twice. The packet then continues with
 *   the next rule of the calling chain.
 * - Every packet that leaves passes `KUBE-POSTROUTING`. One with the bit is masqueraded, and leaves without the bit.
 *   Any other stays as it is, and the rules of other programs after the jump to this chain still see it.
 * - Other programs use the other bits. A packet that arrives with the mark 0x4001 leaves with 0x1.
 *
 * @lab 6.2 Mark packets, and masquerade marked ones
 */
export function masqueradeRules(): Partial<Rules> {
  throw new NotImplemented(
    '6.2',
    'masqueradeRules',
    'Mark packets, and masquerade marked ones',
    'labs/06-kube-proxy/src/cluster-ip.ts',
  )
}
