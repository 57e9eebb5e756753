/**
 * Queueing hints: the cluster has changed; which unschedulable pods are worth another attempt?
 *
 * The *hint* of a filter sees only the waiting pod and the one object that has changed. It says yes if, in some
 * cluster, this change could turn the filter's rejection of a node into an acceptance. Otherwise it says no, because
 * the attempt would be in vain.
 *
 * The requests and the host ports of a pod are taken to be fixed.
 *
 * Source: kube-scheduler `pkg/scheduler/backend/queue/scheduling_queue.go` (isPodWorthRequeuing), KEP-4247.
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import type { FilterPlugin } from '#kit/contracts/scheduling.ts'
import { nodeAffinityFilter } from '#scheduler/given/filters/node-affinity.ts'
import { createNodeInfo, hostPortsOf } from '#scheduler/given/node-info.ts'
import { nodeNameFilter } from './filters/node-name.ts'
import { nodePortsFilter, portsCollide } from './filters/ports.ts'
import { fitsResources, nodeResourcesFilter } from './filters/resources.ts'
import { taintTolerationFilter } from './filters/taints.ts'
import { nodeUnschedulableFilter } from './filters/unschedulable.ts'
import { podRequests } from './pod-requests.ts'

/**
 * A node was added (no `before`), changed or deleted (no `after`). Or the same happened to a pod on a node; a pod that has
 * finished counts as deleted. A deleted pod may have no `spec.nodeName`, and still free the room that was kept for it.
 */
export type ClusterChange =
  | { readonly kind: 'Node'; readonly before?: Node | undefined; readonly after?: Node | undefined }
  | { readonly kind: 'Pod'; readonly before?: Pod | undefined; readonly after?: Pod | undefined }

/** Whether the change could make one filter accept some node for the pod. */
export type QueueingHint = (pod: Pod, change: ClusterChange) => boolean

/** By the name of the filter. */
export const HINTS: Readonly<Record<string, QueueingHint>> = {
  [nodeUnschedulableFilter.name]: hintFor(nodeUnschedulableFilter),
  [nodeNameFilter.name]: hintFor(nodeNameFilter),
  [taintTolerationFilter.name]: hintFor(taintTolerationFilter),
  [nodeAffinityFilter.name]: hintFor(nodeAffinityFilter),
  [nodePortsFilter.name]: helpsWithPorts,
  [nodeResourcesFilter.name]: helpsWithResources,
}

/** These filters look at nothing but the node itself. */
function hintFor(filter: FilterPlugin): QueueingHint {
  return (pod, change) => isNewlyAccepted(change, (node) => filter.forPod(pod, [])(createNodeInfo(node)).fits)
}

/**
 * Whether the change may have made the pod schedulable. A wrong "yes" costs one attempt, and a wrong "no" leaves the
 * pod waiting although there is a node for it. So the answer is no only if the hints prove that the attempt would fail
 * again.
 *
 * Example: filter A rejected one node, and filter B another. The hint of A says no, and that of B says yes. The pod may
 * fit now.
 *
 * @param rejectedBy the names of the filters that rejected the pod, each on at least one node. Empty if there was no
 *   node.
 * @param hints as `HINTS`. Some filters have none.
 *
 * @lab 3.11 Decide whether a pod is worth another attempt
 */
export function isWorthRequeuing(
  pod: Pod,
  rejectedBy: readonly string[],
  change: ClusterChange,
  hints: Readonly<Record<string, QueueingHint>>,
): boolean {
  return rejectedBy.length === 0 || rejectedBy.some((name) => hints[name]?.(pod, change) ?? true)
}

/**
 * The hint of a filter that looks at nothing but the node object, such as its labels. A node is reported again for many
 * reasons, and most of them do not matter to this filter.
 *
 * @param accepts whether the filter lets the waiting pod onto this node
 *
 * @lab 3.11 The hint of filters that look only at the node
 */
export function isNewlyAccepted(change: ClusterChange, accepts: (node: Node) => boolean): boolean {
  if (change.kind === 'Pod' || !change.after || !accepts(change.after)) return false
  return !change.before || !accepts(change.before)
}

/**
 * The hint of the filter for resources (`fitsResources`). You do not know which other pods are on a node: there may be
 * none, or they may have used up any of its resources. `createNodeInfo(node)` is the node without pods.
 *
 * Examples, for a pod that requests 3 CPUs:
 *
 *     a node grows from 1 to 2 CPUs    → no
 *     a node grows from 4 to 5 CPUs    → yes
 *     a node gets more memory          → no
 *
 * Remember that this filter has one more reason than "Insufficient <resource>".
 *
 * @lab 3.11 The hint of the filter for resources
 */
export function helpsWithResources(pod: Pod, change: ClusterChange): boolean {
  if (change.kind === 'Pod') return !change.after
  if (!change.after) return false
  const requests = podRequests(pod)
  const empty = createNodeInfo(change.after)
  if (!fitsResources(requests, empty).fits) return false
  if (!change.before) return true
  // Even if the pod would have fitted on the empty node before, the real node may have been full. So any growth of a
  // resource that the pod needs may help.
  const before = createNodeInfo(change.before).allocatable
  const counting = ['pods', ...Object.keys(requests).filter((name) => requests[name]! > 0)]
  return counting.some((name) => (empty.allocatable[name] ?? 0) > (before[name] ?? 0))
}

/**
 * The hint of the filter for host ports (`hasFreePorts`). You do not know which ports the other pods use.
 *
 * @lab 3.11 The hint of the filter for host ports
 */
export function helpsWithPorts(pod: Pod, change: ClusterChange): boolean {
  if (change.kind === 'Node') return !change.before
  if (change.after || !change.before) return false
  const freed = hostPortsOf(change.before)
  return hostPortsOf(pod).some((wanted) => freed.some((port) => portsCollide(wanted, port)))
}
