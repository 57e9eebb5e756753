/**
 * Required inter-pod affinity and anti-affinity. Note the third rule: the anti-affinity of pods that already run counts,
 * too.
 *
 * Source: kube-scheduler `plugins/interpodaffinity/filtering.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
import { nodesWithAffinity } from '#scheduler/given/affinity-nodes.ts'
import { FITS } from '#scheduler/given/filters/filter-result.ts'
import { type DomainCounts, hasPodAffinity } from '../pod-affinity-terms.ts'

/** The pods of the cluster that matter for one pod, counted by topology domain. */
export interface AffinityCounts {
  /** Pods that match all affinity terms of the new pod; each is counted once for each term. Upstream: `affinityCounts`. */
  readonly wanted: DomainCounts
  /**
   * Pods that the new pod must stay away from, because they match one of its anti-affinity terms; counted for each term.
   * Upstream: `antiAffinityCounts`.
   */
  readonly shunned: DomainCounts
  /**
   * Domains that are closed to the new pod, because a pod there has an anti-affinity term that matches it; counts such
   * terms. Upstream: `existingAntiAffinityCounts`.
   */
  readonly closed: DomainCounts
}

export const podAffinityFilter: FilterPlugin = {
  name: 'InterPodAffinity',
  forPod(pod, nodes) {
    const concerned = hasPodAffinity(pod) ? nodes : nodesWithAffinity(nodes)
    if (concerned.length === 0) return () => FITS
    const counts = countAffinity(pod, concerned)
    return (node) => fitsPodAffinity(pod, node, counts)
  },
}

/**
 * Counts what `AffinityCounts` describes, over all pods on all nodes. A pod counts in the domains of the node on which it
 * runs (`addToDomain`).
 *
 * @lab 3.8 Count the pods that matter for affinity
 */
export function countAffinity(pod: Pod, nodes: readonly NodeInfo[]): AffinityCounts {
  throw new NotImplemented(
    '3.8',
    'countAffinity',
    'Count the pods that matter for affinity',
    'labs/03-scheduler/src/filters/pod-affinity.ts',
  )
}

/**
 * Whether this node is near the pods that the new pod needs, and far from those that exclude it. These are the reasons, in
 * the order in which the rules are checked; evicting pods cannot help against the first one:
 *
 * - "node(s) didn't match pod affinity rules"
 * - "node(s) didn't match pod anti-affinity rules"
 * - "node(s) didn't satisfy existing pods anti-affinity rules"
 *
 * The first pod of a group needs no pod near it. A pod is the first if it matches all of its own affinity terms, and no
 * pod is `wanted` anywhere. The node still needs the topology labels of these terms.
 *
 * @lab 3.8 Filter by affinity and anti-affinity
 */
export function fitsPodAffinity(pod: Pod, node: NodeInfo, counts: AffinityCounts): FilterResult {
  throw new NotImplemented(
    '3.8',
    'fitsPodAffinity',
    'Filter by affinity and anti-affinity',
    'labs/03-scheduler/src/filters/pod-affinity.ts',
  )
}
