/**
 * Traffic from outside the cluster. It arrives at a node port, at an external IP, or at a load balancer's address. All
 * of it goes through one chain for each Service port, `KUBE-EXT-…`, and from there to the chain that chooses an
 * endpoint.
 *
 * And Services without endpoints: their traffic is rejected, so that clients do not have to wait for a timeout.
 *
 * Source: kubernetes `pkg/proxy/iptables/proxier.go` (syncProxyRules).
 */
import type { ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { comment, toAddress, toPort } from '#proxy/given/rule-text.ts'

/**
 * Whether clients outside the cluster can reach this Service port.
 */
export function isExternallyReachable(service: ServicePortInfo): boolean {
  return service.nodePort !== 0 || service.externalIPs.length > 0 || service.loadBalancerIPs.length > 0
}

/**
 * Whether only some clients may use the load balancer's addresses. They then have a `KUBE-FW-…` chain.
 */
export function isFirewalled(service: ServicePortInfo): boolean {
  return service.loadBalancerIPs.length > 0 && service.sourceRanges.length > 0
}

/**
 * Rules in table `nat` that lead traffic from outside into the chain `serviceChain('EXT', service)`. Clients use the
 * Service's protocol, and connect to:
 *
 * - an external IP or a load balancer's address, with the Service's port;
 * - any address of this node, with the node port, if there is one.
 *
 * New connections walk through `KUBE-SERVICES`. Those to the node's own addresses then walk through `KUBE-NODEPORTS`.
 *
 * If `isFirewalled(service)`, traffic for a load balancer's address goes to `serviceChain('FW', service)` instead.
 * Your rules do nothing else to a packet.
 *
 * @lab 6.3 Capture traffic from outside
 */
export function externalCaptureRules(service: ServicePortInfo): Partial<Rules> {
  const { name, externalIPs, loadBalancerIPs, nodePort } = service
  const external = serviceChain('EXT', service)
  const loadBalancer = isFirewalled(service) ? serviceChain('FW', service) : external
  return {
    nat: {
      'KUBE-SERVICES': [
        ...externalIPs.map((ip) => `${toAddress(ip, service, `${name} external IP`)} -j ${external}`),
        ...loadBalancerIPs.map((ip) => `${toAddress(ip, service, `${name} loadbalancer IP`)} -j ${loadBalancer}`),
      ],
      'KUBE-NODEPORTS': nodePort === 0 ? [] : [`${toPort(service, nodePort, name)} -j ${external}`],
    },
  }
}

/**
 * The chain `KUBE-EXT-…` in table `nat`, for a Service with `externalTrafficPolicy: Cluster`. The chain `KUBE-SVC-…`
 * chooses the endpoint, as it does for pods.
 *
 * That endpoint may be on another node, with its own route to the client. The client accepts replies only from the
 * address to which it has connected, and must get them.
 *
 * @lab 6.3 Send traffic from outside to any endpoint
 */
export function clusterPolicyRules(service: ServicePortInfo): Partial<Rules> {
  return {
    nat: {
      // With this node as the source, the reply comes back here, where connection tracking restores the addresses.
      [serviceChain('EXT', service)]: [
        `${comment(`masquerade traffic for ${service.name} external destinations`)} -j KUBE-MARK-MASQ`,
        `-j ${serviceChain('SVC', service)}`,
      ],
    },
  }
}

/**
 * Only clients in one of the `service.sourceRanges` may use the load balancer's addresses: their packets go on to
 * `KUBE-EXT-…`. The packets of all other clients to these addresses, with the Service's port and protocol, are dropped.
 * Such a client may still use the node port or an external IP, which lead to the same endpoints.
 *
 * You have two chains:
 *
 * - `KUBE-FW-…` in table `nat`. The packets for the load balancer's addresses enter it. This table cannot drop packets.
 * - `KUBE-PROXY-FIREWALL` in table `filter`, which all Services share. Every packet passes it, after the table `nat`.
 *
 * The node may have a load balancer's address as one of its own, and then uses it as its source. So a packet from
 * one of these addresses may pass, too, but only if `config.nodeIp` is set and is in one of the ranges (`isInCidr`).
 *
 * @lab 6.3 Restrict who may use a load balancer
 */
export function firewallRules(service: ServicePortInfo, config: ProxyConfig): Partial<Rules> {
  const { name, loadBalancerIPs, sourceRanges } = service
  const firewall = serviceChain('FW', service)
  const admit = `${comment(`${name} loadbalancer IP`)} -j ${serviceChain('EXT', service)}`
  const nodeMayPass = sourceRanges.some((range) => config.nodeIp !== undefined && isInCidr(config.nodeIp, range))
  const refused = `${name} traffic not accepted by ${firewall}`
  // Only allowed packets get a new destination. So a packet that still has the load balancer's address in `filter` is
  // refused.
  return {
    nat: {
      [firewall]: [
        ...sourceRanges.map((range) => `-s ${range} ${admit}`),
        ...(nodeMayPass ? loadBalancerIPs.map((ip) => `-s ${ip}/32 ${admit}`) : []),
        comment(`other traffic to ${name} will be dropped by KUBE-PROXY-FIREWALL`),
      ],
    },
    filter: { 'KUBE-PROXY-FIREWALL': loadBalancerIPs.map((ip) => `${toAddress(ip, service, refused)} -j DROP`) },
  }
}

/**
 * The Service port has no endpoint on any node. Reject its traffic at once, with `REJECT`, in table `filter`:
 *
 * | packet to | rejected in the chain |
 * |---|---|
 * | the cluster IP and the Service's port | `KUBE-SERVICES` |
 * | everything in `externalDestinations(service, about)` | `KUBE-EXTERNAL-SERVICES` |
 *
 * Do not use `--reject-with tcp-reset`: the kernel accepts it only for TCP.
 *
 * @written 6.3 Reject traffic for a Service without endpoints
 */
export function rejectRules(service: ServicePortInfo): Partial<Rules> {
  const about = `${service.name} has no endpoints`
  const reject = '-j REJECT --reject-with icmp-port-unreachable'
  return {
    filter: {
      'KUBE-SERVICES': [`${toAddress(service.clusterIP, service, about)} ${reject}`],
      'KUBE-EXTERNAL-SERVICES': externalDestinations(service, about).map((destination) => `${destination} ${reject}`),
    },
  }
}

/**
 * The matches for all destinations at which clients outside reach this Service port, for table `filter`: external IPs,
 * load balancers' addresses, and the node port on the node's own addresses. Add a target to each to make a rule.
 */
export function externalDestinations(service: ServicePortInfo, about: string): string[] {
  const { externalIPs, loadBalancerIPs, nodePort } = service
  const destinations = [...externalIPs, ...loadBalancerIPs].map((ip) => toAddress(ip, service, about))
  if (nodePort === 0) return destinations
  const protocol = service.protocol.toLowerCase()
  const local = `-p ${protocol} ${comment(about)} -m addrtype --dst-type LOCAL -m ${protocol} --dport ${nodePort}`
  return [...destinations, local]
}

/**
 * Whether an IPv4 address is in a range such as "192.0.2.0/24".
 */
export function isInCidr(address: string, cidr: string): boolean {
  const [network = '', length = '32'] = cidr.split('/')
  const toNumber = (text: string) => text.split('.').reduce((number, octet) => number * 256 + Number(octet), 0)
  const shift = 2 ** (32 - Number(length))
  return Math.floor(toNumber(address) / shift) === Math.floor(toNumber(network) / shift)
}
