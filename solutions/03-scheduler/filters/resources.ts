/**
 * A node promises each of its pods the resources that this pod requests. This filter keeps it from promising more than
 * it has.
 *
 * Source: kube-scheduler `plugins/noderesources/fit.go` (fitsRequest).
 */
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo, ResourceAmounts } from '#kit/contracts/scheduling.ts'
import { FITS, unschedulable, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'
import { podRequests } from '../pod-requests.ts'

export const nodeResourcesFilter: FilterPlugin = {
  name: 'NodeResourcesFit',
  forPod(pod: Pod) {
    const requests = podRequests(pod)
    return (node) => fitsResources(requests, node)
  },
}

/**
 * Whether the node can keep its promises to this pod and to the pods that it already has, and may run one more pod. If
 * a resource is not listed in `allocatable`, the node has none of it. There are more resources than cpu and memory,
 * such as "example.com/gpu".
 *
 * A node can have promised too much already, for example after it has lost a CPU. It still takes a pod that does not
 * make this worse.
 *
 * A rejection has every reason that applies: "Too many pods", and "Insufficient <resource>". It is `unschedulable`,
 * because evictions can make room. (If the pod requests more than the whole node has, kube-scheduler answers
 * `unschedulableAndUnresolvable`. The tests accept both.)
 *
 * @param requests what the new pod needs (`podRequests`)
 *
 * @lab 3.3 Filter by resources
 */
export function fitsResources(requests: ResourceAmounts, node: NodeInfo): FilterResult {
  const reasons: string[] = []
  if (node.pods.length + 1 > (node.allocatable.pods ?? 0)) reasons.push('Too many pods')
  // Check the resources that the pod requests, not those that the node lists. The node may lack a requested resource
  // entirely, or be short of one that the pod does not need.
  for (const name in requests) {
    const amount = requests[name]!
    const free = (node.allocatable[name] ?? 0) - (node.requested[name] ?? 0)
    if (amount > 0 && amount > free) reasons.push(`Insufficient ${name}`)
  }
  if (reasons.length === 0) return FITS
  const isTooBig = Object.entries(requests).some(([resource, amount]) => amount > (node.allocatable[resource] ?? 0))
  return isTooBig ? unschedulableAndUnresolvable(...reasons) : unschedulable(...reasons)
}
