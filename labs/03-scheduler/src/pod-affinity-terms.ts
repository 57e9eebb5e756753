/**
 * Inter-pod affinity ("place me near pods like these") and anti-affinity ("keep me away from pods like those"). Both are
 * lists of terms. A term selects pods by labels and namespace. Its `topologyKey` names a node label and says what "near"
 * means: on nodes that have the same value of this label, for example the same host or the same zone.
 *
 * One value of a topology label is a *topology domain*: zone z1, host node-2. Most questions about affinity are answered by
 * counting how many selected pods there are in each domain.
 *
 * An empty `namespaceSelector` selects all namespaces. If it has requirements, the scheduler has already added the
 * namespaces with those labels to the term's `namespaces`, so the selector itself selects no more.
 *
 * Source: kube-scheduler `plugins/interpodaffinity`, `framework/types.go` (AffinityTerm.Matches).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { PodAffinityTerm, WeightedPodAffinityTerm } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'

/** Numbers of pods (or sums of weights) by topology key, then by domain: `{ zone → { z1 → 2 } }`. */
export type DomainCounts = Map<string, Map<string, number>>

/**
 * Whether the term selects the pod `candidate`, by its labels and by its namespace. `owner` is the pod whose spec has
 * the term: a term with neither `namespaces` nor a `namespaceSelector` is about the namespace of the owner. If it has
 * both, one of them is enough. A term without `labelSelector` selects nothing.
 *
 * @lab 3.8 Decide which pods a term selects
 */
export function termSelects(term: PodAffinityTerm, owner: Pod, candidate: Pod): boolean {
  throw new NotImplemented(
    '3.8',
    'termSelects',
    'Decide which pods a term selects',
    'labs/03-scheduler/src/pod-affinity-terms.ts',
  )
}

/** Adds `amount` to the domain of the node. A node without the topology label is in no domain; nothing is added. */
export function addToDomain(counts: DomainCounts, topologyKey: string, node: NodeInfo, amount: number): void {
  const domain = domainOf(node, topologyKey)
  if (domain === undefined) return
  const domains = counts.get(topologyKey) ?? new Map<string, number>()
  domains.set(domain, (domains.get(domain) ?? 0) + amount)
  counts.set(topologyKey, domains)
}

/** The number that was counted for the domain of the node. */
export function countInDomain(counts: DomainCounts, topologyKey: string, node: NodeInfo): number {
  const domain = domainOf(node, topologyKey)
  return domain === undefined ? 0 : (counts.get(topologyKey)?.get(domain) ?? 0)
}

/** The domain of the node: for the key "zone", the value of its label "zone". */
export function domainOf(node: NodeInfo, topologyKey: string): string | undefined {
  return node.node.metadata?.labels?.[topologyKey]
}

export function requiredAffinity(pod: Pod): readonly PodAffinityTerm[] {
  return pod.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
}

export function requiredAntiAffinity(pod: Pod): readonly PodAffinityTerm[] {
  return pod.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
}

export function preferredAffinity(pod: Pod): readonly WeightedPodAffinityTerm[] {
  return pod.spec?.affinity?.podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
}

export function preferredAntiAffinity(pod: Pod): readonly WeightedPodAffinityTerm[] {
  return pod.spec?.affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
}

/** Whether the pod has any affinity or anti-affinity to other pods. Most pods have none, and are scheduled faster. */
export function hasPodAffinity({ spec }: Pod): boolean {
  return spec?.affinity?.podAffinity !== undefined || spec?.affinity?.podAntiAffinity !== undefined
}
