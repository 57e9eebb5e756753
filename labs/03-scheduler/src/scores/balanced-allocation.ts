/**
 * Prefers nodes on which the pod makes the use of cpu and memory more even. If a node has no memory left, nobody can use
 * its idle CPUs.
 *
 * Source: kube-scheduler `plugins/noderesources/balanced_allocation.go`.
 */
import type { NodeInfo, ResourceAmounts, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { podRequests } from '../pod-requests.ts'
import { MAX_SCORE } from './normalize.ts'

export const balancedAllocationScore: ScorePlugin = {
  name: 'NodeResourcesBalancedAllocation',
  score(pod, feasible) {
    const requests = podRequests(pod)
    // Such a pod changes no node's balance.
    if (!requests.cpu && !requests.memory) return undefined
    return feasible.map((node) => improvementScore(requests, node))
  },
}

/** 75 if the pod leaves the node's balance as it is. The score goes up to 100 if it improves it, and down to 50 if not. */
function improvementScore(requests: ResourceAmounts, node: NodeInfo): number {
  const improvement = balancedScore(requests, node) - balancedScore({}, node)
  return Math.floor((3 * MAX_SCORE) / 4 + improvement / 2)
}

/**
 * How close the requested fractions of cpu and memory would be to each other with this pod on the node. For every two
 * percentage points of difference, the score is one point below 100; it is rounded down at the end.
 *
 *   50 % of the CPUs and 50 % of the memory requested   → 100
 *   75 % and 25 %                                       → 75
 *   25 % and 0 %                                        → 87
 *   more than 100 % counts as 100 %
 *
 * A resource that the node does not have at all is ignored. One fraction alone is always in balance: 100. What is requested
 * so far comes from `requested`, without default amounts.
 *
 * @param requests of the pod, without default amounts
 *
 * @written 3.6 Prefer nodes on which cpu and memory are in balance
 */
export function balancedScore(requests: ResourceAmounts, node: NodeInfo): number {
  const fractions: number[] = []
  for (const name of ['cpu', 'memory']) {
    const total = node.allocatable[name] ?? 0
    if (total === 0) continue
    fractions.push(Math.min(1, ((node.requested[name] ?? 0) + (requests[name] ?? 0)) / total))
  }
  const [first = 0, second = first] = fractions
  return Math.floor((1 - Math.abs((first - second) / 2)) * MAX_SCORE)
}
