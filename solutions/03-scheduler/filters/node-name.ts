/**
 * A pod may name its node in `spec.nodeName`. Most such pods never reach the scheduler: the kubelet of that node starts
 * them. This filter keeps the rule for those that do.
 *
 * Source: kube-scheduler `plugins/nodename`.
 */
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
import { FITS, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'

export const nodeNameFilter: FilterPlugin = {
  name: 'NodeName',
  forPod: (pod) => (node) => hasRequestedName(pod, node),
}

/**
 * Whether the pod may run on this node, as far as `spec.nodeName` is concerned. The reason if not: "node(s) didn't match the
 * requested node name". No eviction changes the name of a node.
 *
 * @written 3.3 Filter by node name
 */
export function hasRequestedName(pod: Pod, node: NodeInfo): FilterResult {
  const wanted = pod.spec?.nodeName
  return !wanted || wanted === node.name
    ? FITS
    : unschedulableAndUnresolvable("node(s) didn't match the requested node name")
}
