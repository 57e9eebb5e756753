/**
 * A node promises each of its pods the resources that this pod requests. This filter keeps it from promising more than
 * it has.
 *
 * Source: kube-scheduler `plugins/noderesources/fit.go` (fitsRequest).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo, ResourceAmounts } from '#kit/contracts/scheduling.ts'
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
  throw new NotImplemented('3.3', 'fitsResources', 'Filter by resources', 'labs/03-scheduler/src/filters/resources.ts')
}
