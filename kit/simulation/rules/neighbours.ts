/** Whether a pod may run beside the pods near a node: required affinity, anti-affinity and topology spread. */

import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import type { Node, Pod, PodAffinityTerm, Stored } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { selectsNamespacesByLabels } from '#scheduler/given/namespace-selectors.ts'
import { otherBoundPods, type Placement, selectsNode, untolerated } from './fit.ts'

/**
 * Returns the reason why the pod does not fit.
 *
 * @param unbound pods whose bindings can be on their way. Each is taken to be where it helps this pod most
 */
export function wrongNeighbours(placement: Placement, unbound: readonly Stored<Pod>[] = []): string | undefined {
  return brokenAntiAffinity(placement) ?? brokenAffinity(placement, unbound) ?? brokenSpread(placement, unbound)
}

/** Whether the other pod can keep this one from a node, by anti-affinity or by counting for its spread. */
export function canRepel(pod: Pod, other: Pod): boolean {
  const isCounted = spreadOf(pod).some((constraint) => counts(constraint, pod, other))
  return isCounted || antiAffinityBetween(pod, other).length > 0
}

export function spreadOf({ spec }: Pod): TopologySpreadConstraint[] {
  return spec?.topologySpreadConstraints?.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule') ?? []
}

function brokenAntiAffinity(placement: Placement): string | undefined {
  const repelling = otherBoundPods(placement).find((other) =>
    antiAffinityBetween(placement.pod, other).some(({ topologyKey }) => isNear(other, topologyKey, placement)),
  )
  return repelling && `anti-affinity keeps it away from ${repelling.metadata.name}`
}

/** The terms of either pod that select the other one. */
function antiAffinityBetween(pod: Pod, other: Pod): PodAffinityTerm[] {
  const termsAgainst = (owner: Pod, target: Pod) => {
    const terms = owner.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
    return terms.filter((term) => selects(term, owner, target))
  }
  return [...termsAgainst(pod, other), ...termsAgainst(other, pod)]
}

function brokenAffinity(placement: Placement, unbound: readonly Stored<Pod>[]): string | undefined {
  const { pod, node, nodes } = placement
  const terms = pod.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  if (terms.length === 0 || selectsNamespacesByLabels(pod)) return undefined
  const unlabelled = terms.find(({ topologyKey }) => domainOf(node, topologyKey) === undefined)
  if (unlabelled) return `it has no label ${unlabelled.topologyKey}`
  const isWanted = (other: Pod) => terms.every((term) => selects(term, pod, other))
  const hasDomain = (other: Pod) => terms.some(({ topologyKey }) => domainOf(nodeOf(other, nodes), topologyKey))
  const wanted = otherBoundPods(placement).filter(isWanted).filter(hasDomain)
  // The first of a group of pods that want each other can go anywhere.
  if ((wanted.length === 0 && isWanted(pod)) || unbound.some(isWanted)) return undefined
  const isSatisfied = terms.every(({ topologyKey }) => wanted.some((other) => isNear(other, topologyKey, placement)))
  return isSatisfied ? undefined : 'no pod there satisfies its affinity'
}

function brokenSpread(placement: Placement, unbound: readonly Stored<Pod>[]): string | undefined {
  const { pod, node } = placement
  for (const constraint of spreadOf(pod)) {
    const { topologyKey, maxSkew, minDomains = 1 } = constraint
    const domain = domainOf(node, topologyKey)
    if (domain === undefined) return `it has no label ${topologyKey}`
    const podsByDomain = countByDomain(constraint, placement)
    const here = (podsByDomain.get(domain) ?? 0) + (counts(constraint, pod, pod) ? 1 : 0)
    const sizes = [...podsByDomain.values()]
    for (const other of unbound) {
      if (counts(constraint, pod, other)) sizes[sizes.indexOf(Math.min(...sizes))]!++
    }
    const skew = here - (sizes.length >= minDomains ? Math.min(...sizes) : 0)
    if (skew > maxSkew) return `the skew over ${topologyKey} is ${skew}, and maxSkew is ${maxSkew}`
  }
  return undefined
}

function countByDomain(constraint: TopologySpreadConstraint, placement: Placement): Map<string, number> {
  const { pod, nodes } = placement
  const { topologyKey, nodeAffinityPolicy, nodeTaintsPolicy } = constraint
  const counted = otherBoundPods(placement).filter((other) => counts(constraint, pod, other))
  const podsByDomain = new Map<string, number>()
  for (const node of nodes) {
    if (spreadOf(pod).some((each) => domainOf(node, each.topologyKey) === undefined)) continue
    if (nodeAffinityPolicy !== 'Ignore' && !selectsNode(pod, node)) continue
    if (nodeTaintsPolicy === 'Honor' && untolerated(pod, node.spec?.taints)) continue
    const domain = domainOf(node, topologyKey)!
    const onNode = counted.filter(({ spec }) => spec?.nodeName === node.metadata.name)
    podsByDomain.set(domain, (podsByDomain.get(domain) ?? 0) + onNode.length)
  }
  return podsByDomain
}

/** Whether the owner's constraint counts the other pod. */
function counts({ labelSelector, matchLabelKeys = [] }: TopologySpreadConstraint, owner: Pod, other: Pod): boolean {
  const { namespace, labels, deletionTimestamp } = other.metadata ?? {}
  if (deletionTimestamp || namespace !== owner.metadata?.namespace) return false
  const own = owner.metadata?.labels ?? {}
  const hasOwnValues = matchLabelKeys.every((key) => own[key] === undefined || own[key] === labels?.[key])
  return hasOwnValues && matchesLabelSelector(labelSelector, labels)
}

/** The rules do not know the labels of namespaces, so a `namespaceSelector` counts here only if it is empty. */
export function selects(term: PodAffinityTerm, owner: Pod, { metadata }: Pod): boolean {
  const { labelSelector, namespaces = [], namespaceSelector } = term
  const isInScope =
    namespaces.length > 0 || namespaceSelector
      ? namespaces.includes(metadata?.namespace ?? '') || isEmpty(namespaceSelector)
      : metadata?.namespace === owner.metadata?.namespace
  return isInScope && matchesLabelSelector(labelSelector, metadata?.labels)
}

function isEmpty(selector: PodAffinityTerm['namespaceSelector']): boolean {
  return !!selector && !selector.matchExpressions?.length && Object.keys(selector.matchLabels ?? {}).length === 0
}

export function isNear(other: Pod, topologyKey: string, { node, nodes }: Placement): boolean {
  const domain = domainOf(node, topologyKey)
  return domain !== undefined && domainOf(nodeOf(other, nodes), topologyKey) === domain
}

const domainOf = (node: Node | undefined, topologyKey: string) => node?.metadata?.labels?.[topologyKey]

const nodeOf = ({ spec }: Pod, nodes: readonly Stored<Node>[]) =>
  nodes.find(({ metadata }) => metadata.name === spec?.nodeName)
