/**
 * Topology spread constraints as a filter (`whenUnsatisfiable: DoNotSchedule`).
 *
 * Source: kube-scheduler `plugins/podtopologyspread/filtering.go`.
 */
import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
import { FITS, unschedulable, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'
import { domainOf } from '../pod-affinity-terms.ts'
import { countSelected, countsNode, hasAllDomains, spreadConstraints } from '../topology-spread.ts'

/** A constraint, with the number of matching pods in each of its domains. */
export interface CountedConstraint {
  readonly constraint: TopologySpreadConstraint
  /** Also contains the domains with 0 pods: the others are compared with them. */
  readonly podsByDomain: ReadonlyMap<string, number>
}

export const topologySpreadFilter: FilterPlugin = {
  name: 'PodTopologySpread',
  forPod(pod, nodes) {
    if (spreadConstraints(pod, 'DoNotSchedule').length === 0) return () => FITS
    const counted = countDomains(pod, nodes)
    return (node) => fitsSpread(pod, node, counted)
  },
}

/**
 * The number of matching pods in each domain, for each `DoNotSchedule` constraint of the pod (`spreadConstraints`). A node
 * takes part only if it has the labels of all these constraints (`hasAllDomains`) and counts for this one (`countsNode`).
 *
 * @lab 3.9 Count the matching pods in each domain
 */
export function countDomains(pod: Pod, nodes: readonly NodeInfo[]): CountedConstraint[] {
  const constraints = spreadConstraints(pod, 'DoNotSchedule')
  const counted = constraints.map((constraint) => ({ constraint, podsByDomain: new Map<string, number>() }))
  for (const node of nodes) {
    if (!hasAllDomains(node, constraints)) continue
    for (const { constraint, podsByDomain } of counted) {
      if (!countsNode(constraint, pod, node)) continue
      const domain = domainOf(node, constraint.topologyKey)!
      podsByDomain.set(domain, (podsByDomain.get(domain) ?? 0) + countSelected(constraint, pod, node))
    }
  }
  return counted
}

/**
 * Whether the pods would still be spread evenly. A constraint is only about the pods that match its `labelSelector`. If
 * the new pod runs on this node, the number of such pods in the node's domain may exceed the minimum by at most
 * `maxSkew`. The minimum is the lowest number that any domain has now. With fewer domains than `minDomains` (default
 * 1), the minimum counts as 0. A domain that was not counted has 0 pods.
 *
 * The reason if not: "node(s) didn't match pod topology spread constraints". If the node lacks the label, " (missing
 * required label)" follows, and evicting pods does not help. The first constraint that does not hold decides.
 *
 * @lab 3.9 Filter by the skew
 */
export function fitsSpread(pod: Pod, node: NodeInfo, counted: readonly CountedConstraint[]): FilterResult {
  const reason = "node(s) didn't match pod topology spread constraints"
  for (const { constraint, podsByDomain } of counted) {
    const domain = domainOf(node, constraint.topologyKey)
    if (domain === undefined) return unschedulableAndUnresolvable(`${reason} (missing required label)`)
    const self = matchesLabelSelector(constraint.labelSelector, pod.metadata?.labels) ? 1 : 0
    const enoughDomains = podsByDomain.size >= (constraint.minDomains ?? 1)
    const emptiest = enoughDomains ? [...podsByDomain.values()].reduce((a, b) => Math.min(a, b)) : 0
    if ((podsByDomain.get(domain) ?? 0) + self - emptiest > constraint.maxSkew) return unschedulable(reason)
  }
  return FITS
}
