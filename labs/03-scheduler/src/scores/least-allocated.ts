/**
 * Prefers nodes that have much left, so that pods spread over the cluster. (The opposite, MostAllocated, fills one node
 * after the other, so that empty ones can be switched off. In kube-scheduler both are strategies of this plugin.)
 *
 * Source: kube-scheduler `plugins/noderesources/least_allocated.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { NodeInfo, ResourceAmounts, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { podRequests, SCORING_DEFAULTS } from '../pod-requests.ts'

export const nodeResourcesScore: ScorePlugin = {
  name: 'NodeResourcesFit',
  score(pod, feasible) {
    const requests = podRequests(pod, SCORING_DEFAULTS)
    return feasible.map((node) => leastAllocatedScore(requests, node))
  },
}

/**
 * How much of cpu and memory would be left with this pod on the node, in percent: the mean of the two. kube-scheduler
 * rounds down each percentage, and then the mean.
 *
 *   node: 4 CPUs, 8 GiB; taken so far: 500m and 4 GiB; the pod: 1 CPU and 1 GiB
 *   left: 62 % of the CPUs, 37 % of the memory; score: 49
 *
 * - A node with a hundred pods that request nothing must not look empty, or it would get the next hundred, too.
 * - A shortage of one resource does not reduce the points for the other.
 * - A node is judged only by the resources that it has. With neither, its score is 0.
 *
 * @param requests of the pod, with the default amounts
 *
 * @lab 3.6 Prefer nodes with more left
 */
export function leastAllocatedScore(requests: ResourceAmounts, node: NodeInfo): number {
  throw new NotImplemented(
    '3.6',
    'leastAllocatedScore',
    'Prefer nodes with more left',
    'labs/03-scheduler/src/scores/least-allocated.ts',
  )
}
