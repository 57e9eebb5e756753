/**
 * Known differences, each with the reason why it is accepted. The patterns are narrow, so that any other difference in the same output is
 * reported.
 */

import type { Difference } from './compare.ts'

export interface AcceptedDifference {
  /** The commands; all if absent. */
  readonly command?: RegExp
  readonly text: RegExp
  readonly reason: string
}

export const ACCEPTED: readonly AcceptedDifference[] = [
  {
    command: /readyz/,
    text: /^\+ \[\+\](etcd|etcd-readiness) ok$|^- \[\+\](autoregister-completion|poststarthook\/\S+|storage-object-count-tracker-hook) ok$/,
    reason: 'The checks for readiness have other names.',
  },
  {
    text: /^\+ ((nodes|pods) {2}metrics\.k8s\.io\/v1beta1 {2}(false|true) {2}(Node|Pod)Metrics|metrics\.k8s\.io\/v1beta1|system:aggregated-metrics-reader {2}<time>)$/,
    reason: 'The metrics API is built in.',
  },
  {
    command: /^kubectl top/,
    text: /^\+ error: metrics not available yet$|^- error: Metrics API not available$/,
    reason: 'The metrics API is built in, and has data after the first request to the kubelets.',
  },
  {
    text: /^\+ brain-and-muscle:(all|cloud)-controllers {2}/,
    reason: 'Controllers run with one identity, and the cloud’s are a program of their own: their roles are there.',
  },
  {
    text: /^\+ brain-and-muscle:(endpoint-names|network-policies) {2}/,
    reason:
      'The name server reads EndpointSlices, and kube-proxy enforces NetworkPolicies: upstream has no role for them.',
  },
  {
    text: /^\+ (endpoints\/kubernetes {2}127\.0\.0\.1:\d+|endpointslice\.discovery\.k8s\.io\/kubernetes {2}IPv4 {2}\d+ {2}127\.0\.0\.1) {2}<age>$/,
    reason: 'The recorded API server did not publish its own address.',
  },
  {
    command: /^kubectl (drain|describe node)/,
    text: /^[+-] (evicting pod \S+|pod\/\S+ evicted)$|^[+-] {3}(cpu|memory) {2}\S+ \(\d+%\) {2}\S+ \(\d+%\)$|^[+-] Non-terminated Pods: {2}\(\d+ in total\)$/,
    reason: 'The scheduler decides which pods are on a node.',
  },
  {
    text: /^[+-] .*ScalingReplicaSet .*Scaled down replica set web-<hash> from (2 to [01]|1 to 0)$/,
    reason: 'The last two old pods of a rollout go in one step or in two, depending on when the new ones become ready.',
  },
  {
    text: /^\+ kube-system {2}configmap\/extension-apiserver-authentication {2}/,
    reason: 'The recorded API server took no client certificates, so it had no authority to publish.',
  },
  {
    command: /^kubectl auth whoami/,
    text: /^\+ UID {2}1$|^- UID {2}admin$/,
    reason: 'The two servers have other files of tokens.',
  },
]

interface Judged {
  readonly unexpected: readonly Difference[]
  readonly accepted: readonly { readonly difference: Difference; readonly reason: string }[]
}

/** @param occurred the rules that match are added to it */
export function judge(
  command: string,
  differences: readonly Difference[],
  occurred: Set<AcceptedDifference> = new Set(),
): Judged {
  const unexpected: Difference[] = []
  const accepted: { difference: Difference; reason: string }[] = []
  for (const difference of differences) {
    const rule = ACCEPTED.find((rule) => (rule.command?.test(command) ?? true) && rule.text.test(difference.text))
    if (!rule) unexpected.push(difference)
    else {
      occurred.add(rule)
      accepted.push({ difference, reason: rule.reason })
    }
  }
  return { unexpected, accepted }
}
