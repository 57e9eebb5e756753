/**
 * UDP flows that lead to an endpoint which is gone.
 *
 * The rules decide only about the first packet of a flow, and a UDP flow has no end. So kube-proxy deletes stale flows,
 * and the next packet counts as a first one.
 *
 * Source: kubernetes `pkg/proxy/conntrack/cleanup.go` (CleanStaleEntries).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { EndpointsByServicePort, Flow, ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'

/**
 * The flows to delete, in the order given. `services` and `endpoints` are the current ones: nobody tells you what has
 * changed, and kube-proxy may just have restarted.
 *
 * - A flow to a UDP Service port is stale if it leads to an address that does not answer for this Service port. An
 *   endpoint answers if it is ready or serving. Clients use the cluster IP, an external IP or a load balancer's address
 *   with the Service's port, or `config.nodeIp` with the node port.
 * - A UDP flow is also stale if it leads to a pod through a Service port that was deleted.
 * - All other flows stay: those of TCP and SCTP, and those of a client that asks a pod or a server outside directly.
 *
 * Only kube-proxy replaces destinations, with one exception: other programs lead ports of the node to pods, too. So a
 * flow to `config.nodeIp` stays, unless it uses a port that a UDP Service has now.
 *
 * @lab 6.7 Find the flows that lead to nobody
 */
export function staleFlows(
  flows: readonly Flow[],
  services: readonly ServicePortInfo[],
  endpoints: EndpointsByServicePort,
  config: ProxyConfig,
): Flow[] {
  throw new NotImplemented(
    '6.7',
    'staleFlows',
    'Find the flows that lead to nobody',
    'labs/06-kube-proxy/src/stale-flows.ts',
  )
}
