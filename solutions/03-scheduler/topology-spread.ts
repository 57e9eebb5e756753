/**
 * Pod topology spread constraints: the number of matching pods in one domain may be at most `maxSkew` above that in the
 * domain with the fewest. With `whenUnsatisfiable: DoNotSchedule` this is a filter, with `ScheduleAnyway` a score.
 *
 * Both need the same facts: which pods count, which nodes count, and how many pods there are in each domain.
 *
 * Source: kube-scheduler `plugins/podtopologyspread/common.go`, KEP-895, KEP-3094 (node inclusion policies).
 */
import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import { isEmptySelector, matchesLabelSelector } from '#kit/api/selectors.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { matchesNodeRequirements } from './node-selector.ts'
import { domainOf } from './pod-affinity-terms.ts'
import { tolerates } from './tolerations.ts'

/**
 * The pod's constraints with this `whenUnsatisfiable`. `matchLabelKeys` are turned into requirements with the values of the
 * pod's own labels.
 */
export function spreadConstraints(
  pod: Pod,
  whenUnsatisfiable: 'DoNotSchedule' | 'ScheduleAnyway',
): readonly TopologySpreadConstraint[] {
  const constraints = pod.spec?.topologySpreadConstraints ?? []
  return constraints.filter((one) => one.whenUnsatisfiable === whenUnsatisfiable).map((one) => withOwnLabels(one, pod))
}

/** Whether the node has the topology labels of all these constraints. A node that lacks one is ignored by all of them. */
export function hasAllDomains(node: NodeInfo, constraints: readonly TopologySpreadConstraint[]): boolean {
  return constraints.every(({ topologyKey }) => domainOf(node, topologyKey) !== undefined)
}

/**
 * Whether the pods on this node count for the constraint. By default, nodes that do not match the pod's own node selector or
 * node affinity do not count, and tainted nodes do count.
 */
export function countsNode(constraint: TopologySpreadConstraint, pod: Pod, { node }: NodeInfo): boolean {
  if (constraint.nodeAffinityPolicy !== 'Ignore' && !matchesNodeRequirements(pod, node)) return false
  if (constraint.nodeTaintsPolicy !== 'Honor') return true
  const forbidding = (node.spec?.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule')
  return forbidding.every((taint) => tolerates(pod, taint))
}

/**
 * The number of pods on the node that the constraint counts: pods in the namespace of the new pod whose labels match
 * `labelSelector`. Pods that are being deleted do not count. Unlike elsewhere, an empty selector matches no pod.
 *
 * @written 3.9 Count the matching pods on a node
 */
export function countSelected(constraint: TopologySpreadConstraint, pod: Pod, node: NodeInfo): number {
  if (!constraint.labelSelector || isEmptySelector(constraint.labelSelector)) return 0
  return node.pods.filter(
    ({ metadata }) =>
      metadata?.namespace === pod.metadata?.namespace &&
      !metadata?.deletionTimestamp &&
      matchesLabelSelector(constraint.labelSelector, metadata?.labels),
  ).length
}

function withOwnLabels(constraint: TopologySpreadConstraint, pod: Pod): TopologySpreadConstraint {
  const own = (constraint.matchLabelKeys ?? []).flatMap((key) => {
    const value = pod.metadata?.labels?.[key]
    return value === undefined ? [] : [{ key, operator: 'In', values: [value] }]
  })
  if (own.length === 0) return constraint
  const { matchExpressions = [], ...selector } = constraint.labelSelector ?? {}
  return { ...constraint, labelSelector: { ...selector, matchExpressions: [...matchExpressions, ...own] } }
}
