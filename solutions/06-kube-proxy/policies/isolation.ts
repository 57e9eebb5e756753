/**
 * Which traffic NetworkPolicies allow.
 *
 * Guarantee: policies never contradict each other, and their order does not matter.
 *
 * Source: kubernetes `staging/src/k8s.io/api/networking/v1/types.go` (NetworkPolicySpec, NetworkPolicyPeer).
 */
import type { NetworkPolicy } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import type { AllowedTraffic, Isolation, NamespaceLabels, PodInfo } from '#kit/contracts/network-policy.ts'
import { addressesIn, withoutRanges } from '#proxy/given/policies/cidr.ts'
import { portRanges } from '#proxy/given/policies/pod-info.ts'

type Spec = NonNullable<NetworkPolicy['spec']>
type Peer = NonNullable<NonNullable<Spec['ingress']>[number]['from']>[number]

/**
 * All addresses, as a range.
 */
const ANYWHERE = '0.0.0.0/0'

/**
 * The addresses of one entry in `from` or `to`, as CIDRs. `namespace` is that of the policy.
 *
 * | the entry has | it means |
 * |---|---|
 * | `podSelector` | the pods of `namespace` that it matches |
 * | `namespaceSelector` | all pods of the namespaces that it matches |
 * | both | the pods that match, in the namespaces that match |
 * | `ipBlock` | the range `cidr` without the ranges in `except`: `withoutRanges` |
 *
 * `matchesLabelSelector(selector, labels)` compares. For this function, `{}` matches everything, and `undefined` matches
 * nothing. The address of a pod as a CIDR is "10.244.1.5/32".
 *
 * @lab 6.10 Find the addresses of a peer
 */
export function peerAddresses(
  { ipBlock, podSelector, namespaceSelector }: Peer,
  namespace: string,
  pods: readonly PodInfo[],
  namespaces: NamespaceLabels,
): string[] {
  if (ipBlock) return withoutRanges(ipBlock.cidr, ipBlock.except)
  const inNamespace = (pod: PodInfo) =>
    namespaceSelector ? matchesLabelSelector(namespaceSelector, namespaces[pod.namespace]) : pod.namespace === namespace
  const selected = pods.filter((pod) => inNamespace(pod) && matchesLabelSelector(podSelector ?? {}, pod.labels))
  return selected.map(({ ip }) => `${ip}/32`)
}

/**
 * The traffic that is allowed to and from `pod`. A policy applies to the pods of its own namespace that its
 * `podSelector` matches, and only to the directions in its `policyTypes`: "Ingress" (rules in `ingress`, with `from`)
 * and "Egress" (`egress`, with `to`).
 *
 * - A direction is open if no policy applies to it. Otherwise, a connection needs a rule that allows it.
 * - A rule allows each of its peers at each of its ports. A rule that lists no peers allows all addresses.
 * - If one rule allows a connection, no other rule or policy can forbid it. But two rules never combine to allow a
 *   connection that neither of them allows alone.
 * - A named port is a port of the one pod that receives the connection. For ingress, that is `pod`. For egress, each of
 *   `pods` among the rule's peers may have another number for the name, or none, and is open only at its own number.
 *   `portRanges(rule.ports, somePods)` gives the `ports` of a rule, and looks up names in `somePods`.
 *   `addressesIn(cidrs)` gives a function that says whether an address is in these ranges.
 *
 * Two cases must not open anything by accident: a policy without rules, and a rule whose peers match no pod today.
 *
 * @lab 6.10 Find out what a pod may do
 */
export function isolationOf(
  pod: PodInfo,
  policies: readonly NetworkPolicy[],
  pods: readonly PodInfo[],
  namespaces: NamespaceLabels,
): Isolation {
  const selecting = policies.flatMap(({ metadata, spec }) =>
    spec && metadata?.namespace === pod.namespace && matchesLabelSelector(spec.podSelector, pod.labels) ? [spec] : [],
  )
  // What counts is whether the rule lists peers, and not whether they have addresses.
  const addresses = (peers: readonly Peer[] = []) =>
    peers.length === 0 ? [ANYWHERE] : peers.flatMap((peer) => peerAddresses(peer, pod.namespace, pods, namespaces))

  const ingress = selecting.filter(({ policyTypes }) => policyTypes?.includes('Ingress'))
  const egress = selecting.filter(({ policyTypes }) => policyTypes?.includes('Egress'))
  const inbound = ingress.flatMap((spec) => spec.ingress ?? [])
  const outbound = egress.flatMap((spec) => spec.egress ?? [])
  // Policies close a direction, and rules open it again. So a policy without rules gives an empty list.
  return {
    ...(ingress.length > 0 && {
      ingress: inbound.map(({ from, ports }) => ({ peers: addresses(from), ports: portRanges(ports, [pod]) })),
    }),
    ...(egress.length > 0 && {
      egress: outbound.flatMap(({ to, ports }) => egressTo(addresses(to), ports, pods)),
    }),
  }
}

/**
 * What one egress rule allows: its numbered ports at all of its peers, and its named ports at each pod on its own.
 *
 * @solution-only
 */
function egressTo(
  peers: readonly string[],
  ports: Parameters<typeof portRanges>[0],
  pods: readonly PodInfo[],
): AllowedTraffic[] {
  const numbered = { peers, ports: portRanges(ports, []) }
  const names = (ports ?? []).filter(({ port }) => typeof port === 'string')
  if (names.length === 0) return [numbered]
  const isPeer = addressesIn(peers)
  const receivers = pods.filter(({ ip }) => isPeer(ip))
  return [numbered, ...receivers.map((one) => ({ peers: [`${one.ip}/32`], ports: portRanges(names, [one]) }))]
}
