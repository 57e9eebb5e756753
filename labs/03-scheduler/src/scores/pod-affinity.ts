/**
 * Preferred inter-pod affinity: pods attract and repel each other with weights, in both directions.
 *
 * Source: kube-scheduler `plugins/interpodaffinity/scoring.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { nodesWithAffinity } from '#scheduler/given/affinity-nodes.ts'
import { hasPodAffinity } from '../pod-affinity-terms.ts'

/** The weight of a required affinity term of an existing pod that selects the new pod. */
export const REQUIRED_TERM_WEIGHT = 1

export const podAffinityScore: ScorePlugin = {
  name: 'InterPodAffinity',
  score(pod, feasible, all) {
    const concerned = hasPodAffinity(pod) ? all : nodesWithAffinity(all)
    return concerned.length === 0 ? undefined : podAffinityScores(pod, feasible, concerned)
  },
}

/**
 * How much the pods near each node attract the new pod, or repel it. Preferences count with their weight, and in both
 * directions: those of the new pod, and those of the pods that run already. A required affinity of a running pod counts as a
 * preference with `REQUIRED_TERM_WEIGHT`. All other required terms are a matter for the filter.
 *
 * The sums are scaled to 0 for the lowest and 100 for the highest, rounded down: [5, 1, −5] becomes [100, 60, 0]. Equal sums
 * all become 0. Undefined if no term selects any pod.
 *
 * @param all the nodes whose pods can matter. Other nodes may be missing, even feasible ones.
 *
 * @lab 3.8 Score by preferred affinity
 */
export function podAffinityScores(
  pod: Pod,
  feasible: readonly NodeInfo[],
  all: readonly NodeInfo[],
): number[] | undefined {
  throw new NotImplemented(
    '3.8',
    'podAffinityScores',
    'Score by preferred affinity',
    'labs/03-scheduler/src/scores/pod-affinity.ts',
  )
}
