/**
 * Preferred inter-pod affinity: pods attract and repel each other with weights, in both directions.
 *
 * Source: kube-scheduler `plugins/interpodaffinity/scoring.go`.
 */
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { nodesWithAffinity } from '#scheduler/given/affinity-nodes.ts'
import {
  addToDomain,
  countInDomain,
  type DomainCounts,
  hasPodAffinity,
  preferredAffinity,
  preferredAntiAffinity,
  requiredAffinity,
  termSelects,
} from '../pod-affinity-terms.ts'
import { MAX_SCORE } from './normalize.ts'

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
  const weights: DomainCounts = new Map()
  for (const node of all) {
    for (const other of node.pods) {
      for (const { topologyKey, weight } of mutualTerms(pod, other)) addToDomain(weights, topologyKey, node, weight)
    }
  }
  if (weights.size === 0) return undefined
  const sums = feasible.map((node) =>
    [...weights.keys()].reduce((sum, topologyKey) => sum + countInDomain(weights, topologyKey, node), 0),
  )
  return scaleBetweenExtremes(sums)
}

/**
 * All terms between the two pods that select the other pod, with the sign of their weight.
 *
 * @solution-only
 */
function mutualTerms(pod: Pod, other: Pod): { topologyKey: string; weight: number }[] {
  const found: { topologyKey: string; weight: number }[] = []
  for (const [owner, candidate] of [
    [pod, other],
    [other, pod],
  ] as const) {
    for (const { podAffinityTerm: term, weight } of preferredAffinity(owner)) {
      if (termSelects(term, owner, candidate)) found.push({ topologyKey: term.topologyKey, weight })
    }
    for (const { podAffinityTerm: term, weight } of preferredAntiAffinity(owner)) {
      if (termSelects(term, owner, candidate)) found.push({ topologyKey: term.topologyKey, weight: -weight })
    }
  }
  for (const term of requiredAffinity(other)) {
    if (termSelects(term, other, pod)) found.push({ topologyKey: term.topologyKey, weight: REQUIRED_TERM_WEIGHT })
  }
  return found
}

/** @solution-only */
function scaleBetweenExtremes(sums: readonly number[]): number[] {
  const lowest = sums.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)
  const highest = sums.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY)
  return sums.map((sum) => (highest === lowest ? 0 : Math.floor(MAX_SCORE * ((sum - lowest) / (highest - lowest)))))
}
