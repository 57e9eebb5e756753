/**
 * NetworkPolicies as rules in the node's network stack. All traffic of a pod passes its node, and there the chain
 * `KUBE-FORWARD`.
 *
 * Source: kube-router `pkg/controllers/netpol/pod.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Isolation, PodInfo } from '#kit/contracts/network-policy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'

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
  throw new NotImplemented(
    '6.11',
    'policyRules',
    'Write the rules of an isolated pod',
    'labs/06-kube-proxy/src/policies/policy-rules.ts',
  )
}
