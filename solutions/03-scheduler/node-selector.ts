/**
 * Which nodes a pod may run on, by their labels. There are two forms: `spec.nodeSelector`, the simple one, and
 * `spec.affinity.nodeAffinity`, the expressive one. If a pod has both, both must match.
 *
 * Node affinity has a list of terms, joined by OR. Each term has a list of requirements, joined by AND. Two special cases:
 * an empty list of terms matches no node, and a term without requirements matches no node either.
 *
 * Source: `staging/src/k8s.io/component-helpers/scheduling/corev1/nodeaffinity`, apimachinery `pkg/labels/selector.go`.
 */
import type { Node, NodeSelectorRequirement, NodeSelectorTerm, Pod } from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'

/**
 * Whether one requirement holds, such as `{ key: zone, operator: In, values: [a, b] }`. `value` is what the node has for
 * this key: `undefined` if it does not have the label at all, which is not the same as "".
 *
 * The operators are `In`, `NotIn`, `Exists`, `DoesNotExist`, `Gt` and `Lt`. The last two compare whole numbers
 * (`wholeNumber`), and have one value. Without the label, only `NotIn` and `DoesNotExist` hold.
 *
 * @lab 3.5 Evaluate one requirement
 */
export function requirementHolds(
  { operator, values = [] }: NodeSelectorRequirement,
  value: string | undefined,
): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value)
    case 'NotIn':
      return value === undefined || !values.includes(value)
    case 'Exists':
      return value !== undefined
    case 'DoesNotExist':
      return value === undefined
    case 'Gt':
      return wholeNumber(value) > wholeNumber(values[0])
    case 'Lt':
      return wholeNumber(value) < wholeNumber(values[0])
    default:
      return false
  }
}

/**
 * Whether the node has everything that the term requires, of its labels (`matchExpressions`) and of its fields
 * (`matchFields`, `fieldOf`). A term that requires nothing matches no node.
 *
 * @lab 3.5 Evaluate one term
 */
export function termMatches({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, node: Node): boolean {
  if (matchExpressions.length + matchFields.length === 0) return false
  return (
    matchExpressions.every((requirement) => requirementHolds(requirement, node.metadata?.labels?.[requirement.key])) &&
    matchFields.every((requirement) => requirementHolds(requirement, fieldOf(node, requirement.key)))
  )
}

/**
 * Whether the pod may run on this node, by its node selector and its required node affinity. The head of this file says how
 * these are combined.
 *
 * Given to use: `matchesLabels` (`#kit/api/selectors.ts`).
 *
 * @lab 3.5 Combine node selector and node affinity
 */
export function matchesNodeRequirements(pod: Pod, node: Node): boolean {
  const { nodeSelector = {}, affinity } = pod.spec ?? {}
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return (
    matchesLabels(nodeSelector, node.metadata?.labels) &&
    (!required || (required.nodeSelectorTerms ?? []).some((term) => termMatches(term, node)))
  )
}

/** NaN if the text is not a whole number. Every comparison with NaN is false. */
function wholeNumber(text: string | undefined): number {
  return text !== undefined && /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN
}

/** The field of the node that a requirement in `matchFields` is about. */
function fieldOf(node: Node, field: string): string | undefined {
  return field === 'metadata.name' ? node.metadata?.name : undefined
}
