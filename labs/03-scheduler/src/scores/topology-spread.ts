/**
 * Topology spread constraints as a score (`whenUnsatisfiable: ScheduleAnyway`): the fewer matching pods in the domains of a
 * node, the higher its score.
 *
 * A cluster has more hosts than zones, so a host has fewer pods than a zone. To make an extra pod matter more on a host
 * than in a zone, counts are multiplied by a weight that grows with the number of domains.
 *
 * Source: kube-scheduler `plugins/podtopologyspread/scoring.go`.
 */
import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { domainOf } from '../pod-affinity-terms.ts'
import { countSelected, countsNode, hasAllDomains, spreadConstraints } from '../topology-spread.ts'
import { MAX_SCORE } from './normalize.ts'

/** With this key, every node is a domain of its own, whatever the value of its label. */
export const HOSTNAME_KEY = 'kubernetes.io/hostname'

export const topologySpreadScore: ScorePlugin = {
  name: 'PodTopologySpread',
  score: (pod, feasible, all) =>
    spreadConstraints(pod, 'ScheduleAnyway').length === 0 ? undefined : spreadScores(pod, feasible, all),
}

/**
 * The fewer matching pods in the domains of a node, the better. Each constraint costs the node `count × ln(domains + 2) +
 * maxSkew − 1`; the sum is rounded to a whole number. The score is 100 × (highest cost + lowest cost − cost) / highest cost,
 * rounded down. If the highest cost is 0, the score is 100.
 *
 * `count` is the number of matching pods in the domain of the node, on all nodes that count (`countsNode`), feasible or
 * not. `domains` is the number of domains with a feasible node. For `HOSTNAME_KEY`, each node is a domain of its own. A node
 * that lacks the label of any `ScheduleAnyway` constraint takes no part, and gets 0.
 *
 * @written 3.9 Score by the number of matching pods
 */
export function spreadScores(pod: Pod, feasible: readonly NodeInfo[], all: readonly NodeInfo[]): number[] {
  const constraints = spreadConstraints(pod, 'ScheduleAnyway')
  const taking = feasible.filter((node) => hasAllDomains(node, constraints))
  const costs = new Map<NodeInfo, number>(taking.map((node) => [node, 0]))
  for (const constraint of constraints) {
    const costOf = costOfConstraint(
      constraint,
      pod,
      taking,
      all.filter((node) => hasAllDomains(node, constraints)),
    )
    for (const node of taking) costs.set(node, costs.get(node)! + costOf(node))
  }
  const rounded = new Map([...costs].map(([node, cost]) => [node, Math.round(cost)]))
  const highest = [...rounded.values()].reduce((a, b) => Math.max(a, b), 0)
  const lowest = [...rounded.values()].reduce((a, b) => Math.min(a, b), highest)
  return feasible.map((node) => {
    const cost = rounded.get(node)
    if (cost === undefined) return 0
    return highest === 0 ? MAX_SCORE : Math.floor((MAX_SCORE * (highest + lowest - cost)) / highest)
  })
}

/** The part of a node's cost that comes from one constraint. */
function costOfConstraint(
  constraint: TopologySpreadConstraint,
  pod: Pod,
  taking: readonly NodeInfo[],
  all: readonly NodeInfo[],
): (node: NodeInfo) => number {
  const { topologyKey, maxSkew } = constraint
  if (topologyKey === HOSTNAME_KEY) {
    const weight = Math.log(taking.length + 2)
    return (node) => countSelected(constraint, pod, node) * weight + maxSkew - 1
  }
  const podsByDomain = new Map(taking.map((node) => [domainOf(node, topologyKey)!, 0]))
  for (const node of all) {
    const domain = domainOf(node, topologyKey)!
    const known = podsByDomain.get(domain)
    if (known === undefined || !countsNode(constraint, pod, node)) continue
    podsByDomain.set(domain, known + countSelected(constraint, pod, node))
  }
  const weight = Math.log(podsByDomain.size + 2)
  return (node) => podsByDomain.get(domainOf(node, topologyKey)!)! * weight + maxSkew - 1
}
