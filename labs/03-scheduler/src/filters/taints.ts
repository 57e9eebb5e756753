/**
 * The taints of a node keep away pods that do not tolerate them. `NoSchedule` and `NoExecute` are rules, and this filter
 * enforces them. `PreferNoSchedule` is only a preference: it lowers the node's score.
 *
 * Source: kube-scheduler `plugins/tainttoleration`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'

export const taintTolerationFilter: FilterPlugin = {
  name: 'TaintToleration',
  forPod: (pod) => (node) => toleratesTaints(pod, node),
}

/**
 * Whether the taints of the node let the pod in. The reason if not: "node(s) had untolerated taint(s)".
 *
 * @lab 3.4 Filter by taints
 */
export function toleratesTaints(pod: Pod, node: NodeInfo): FilterResult {
  throw new NotImplemented('3.4', 'toleratesTaints', 'Filter by taints', 'labs/03-scheduler/src/filters/taints.ts')
}
