/**
 * Whether a pod may run on a node, for the controllers and the kubelet. The scheduler has its own code, from step 3.5.
 */
import type { Node, NodeSelectorTerm, PodSpec, Stored } from './objects.ts'
import { matchesLabelSelector, matchesLabels } from './selectors.ts'

/** Whether the node is one that the pods ask for, by name, node selector and required node affinity. */
export function matchesNode(spec: PodSpec | undefined, { metadata }: Stored<Node>): boolean {
  if (spec?.nodeName && spec.nodeName !== metadata.name) return false
  const terms = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
  return (
    matchesLabels(spec?.nodeSelector ?? {}, metadata.labels) && (!terms || terms.some((term) => holds(term, metadata)))
  )
}

function holds({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, metadata: Stored<Node>['metadata']) {
  const requirements = [
    ...matchExpressions.map((one) => ({ ...one, labels: metadata.labels ?? {} })),
    ...matchFields.map((one) => ({ ...one, labels: { 'metadata.name': metadata.name } as Record<string, string> })),
  ]
  return (
    requirements.length > 0 &&
    requirements.every(({ key, operator, values = [], labels }) => {
      const value = Number(labels[key] ?? Number.NaN)
      if (operator === 'Gt') return value > Number(values[0])
      if (operator === 'Lt') return value < Number(values[0])
      return matchesLabelSelector({ matchExpressions: [{ key, operator, values }] }, labels)
    })
  )
}
