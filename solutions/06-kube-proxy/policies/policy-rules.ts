/**
 * NetworkPolicies as rules in the node's network stack. All traffic of a pod passes its node, and there the chain
 * `KUBE-FORWARD`.
 *
 * Source: kube-router `pkg/controllers/netpol/pod.go`.
 */
import type { AllowedTraffic, Isolation, PodInfo, PortRange } from '#kit/contracts/network-policy.ts'
import { mergeRules, type Rules } from '#kit/contracts/proxy-rules.ts'
import { policyChain } from '#proxy/given/chain-names.ts'

/**
 * The rules of one pod, in the table `filter`. You may add rules to `KUBE-FORWARD`, and use the chains
 * `policyChain('IN', pod)` and `policyChain('OUT', pod)`. A pod that is open in both directions has no rules.
 *
 * - In a closed direction, a connection is rejected (`REJECT`), unless one entry has both its peer and its port.
 * - Policies are about connections: all later packets of an allowed connection pass, in both directions, and so do
 *   error packets that are related to it. A packet that belongs to no connection is treated like the first packet of a
 *   new one.
 * - A pod can always reach itself.
 * - The caller puts the rules of all pods on this node into `KUBE-FORWARD`, in any order, and more rules after them.
 *   The rules of other pods, and those after them, must still be able to refuse a packet that you allow.
 *
 * The destination was replaced before, so a packet for a Service has the address and the port of a pod here.
 *
 * @lab 6.11 Write the rules of an isolated pod
 */
export function policyRules(pod: PodInfo, isolation: Isolation): Partial<Rules> {
  const inbound = policyChain('IN', pod)
  const outbound = policyChain('OUT', pod)
  return mergeRules(
    isolation.ingress ? closedBy(inbound, `! -s ${pod.ip}/32 -d ${pod.ip}/32`, '-s', isolation.ingress) : {},
    isolation.egress ? closedBy(outbound, `-s ${pod.ip}/32 ! -d ${pod.ip}/32`, '-d', isolation.egress) : {},
  )
}

/** @solution-only */
function closedBy(
  chain: string,
  captured: string,
  peer: '-s' | '-d',
  allowed: readonly AllowedTraffic[],
): Partial<Rules> {
  const matches = allowed.flatMap(({ peers, ports }) =>
    peers.flatMap((cidr) => (ports?.map(toPorts) ?? ['']).map((port) => `${peer} ${cidr} ${port}`)),
  )
  return {
    filter: {
      'KUBE-FORWARD': [`${captured} -j ${chain}`],
      // ACCEPT would end the table, and the other pod's rules would never see the packet. So allowed packets return.
      [chain]: [
        '-m conntrack --ctstate RELATED,ESTABLISHED -j RETURN',
        ...matches.map((match) => `${match.trimEnd()} -j RETURN`),
        '-j REJECT --reject-with icmp-port-unreachable',
      ],
    },
  }
}

/** @solution-only */
function toPorts({ protocol, first, last }: PortRange): string {
  const name = protocol.toLowerCase()
  return `-p ${name} -m ${name} --dport ${first === last ? first : `${first}:${last}`}`
}
