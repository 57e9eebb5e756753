/**
 * Topology spread constraints as a filter (`whenUnsatisfiable: DoNotSchedule`).
 *
 * Source: kube-scheduler `plugins/podtopologyspread/filtering.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
import { FITS } from '#scheduler/given/filters/filter-result.ts'
import { spreadConstraints } from '../topology-spread.ts'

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
  throw new NotImplemented(
    '3.9',
    'countDomains',
    'Count the matching pods in each domain',
    'labs/03-scheduler/src/filters/topology-spread.ts',
  )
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
  throw new NotImplemented(
    '3.9',
    'fitsSpread',
    'Filter by the skew',
    'labs/03-scheduler/src/filters/topology-spread.ts',
  )
}
