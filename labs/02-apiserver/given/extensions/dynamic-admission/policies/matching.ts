/**
 * What validating and mutating policies share: which writes a policy or a binding concerns, and with which parameters.
 *
 * Source: apiserver `pkg/admission/plugin/policy/{generic,matching}`.
 */
import type { ApiObject, MatchResources, ParamKind, ParamRef } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import type { AdmissionReview, ClusterView } from '../../../admission/plugin.ts'
import { inVersion } from '../../../kinds/custom-kind.ts'
import { matchingView } from '../webhooks/object-view.ts'

const EVERYTHING = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] }

/** Without rules, a binding counts for everything that its policy matches. */
export async function viewIn(match: MatchResources | undefined, review: AdmissionReview, cluster: ClusterView) {
  const { resourceRules = [], excludeResourceRules = [], ...selectors } = match ?? {}
  const concerned = ({ resourceNames = [] }: { resourceNames?: readonly string[] }) =>
    resourceNames.length === 0 || resourceNames.includes(review.name)
  const matching = { ...selectors, name: '' }
  const excluded = await matchingView({ ...matching, rules: excludeResourceRules.filter(concerned) }, review, cluster)
  if (excluded) return undefined
  const rules = resourceRules.length === 0 ? [EVERYTHING] : resourceRules.filter(concerned)
  return matchingView({ ...matching, rules }, review, cluster)
}

/**
 * The parameters of a policy: objects of a kind that the policy names. Its binding names the objects.
 *
 * The policy is checked once for each parameter. A policy without parameters gets null.
 *
 * @param namespace that of the request
 *
 * Source: apiserver `pkg/admission/plugin/policy/generic/policy_dispatcher.go` (CollectParams).
 */
export async function parametersOf(
  kind: ParamKind | undefined,
  ref: ParamRef | undefined,
  namespace: string,
  cluster: ClusterView,
): Promise<readonly (ApiObject | null)[]> {
  if (!kind || !ref) return [null]
  const row = cluster.kindNamed(kind.apiVersion ?? '', kind.kind ?? '')
  if (!row) throw new Error(`paramKind kind \`${kind.apiVersion}, Kind=${kind.kind}\` not known`)
  const { namespaced } = row.resource
  if (ref.namespace && !namespaced) {
    throw new Error('paramRef.namespace must not be provided for a cluster-scoped `paramKind`')
  }
  const place = namespaced ? ref.namespace || namespace : undefined
  if (place === '') {
    throw new Error('cannot use namespaced paramRef in policy binding that matches cluster-scoped resources')
  }
  const found = cluster
    .all({ plural: row.storagePrefix })
    .filter(({ metadata }) => metadata.namespace === place)
    .filter(({ metadata }) =>
      ref.name ? metadata.name === ref.name : matchesLabelSelector(ref.selector, metadata.labels),
    )
  if (found.length === 0 && ref.parameterNotFoundAction === 'Deny') {
    throw new Error('no params found for policy binding with `Deny` parameterNotFoundAction')
  }
  return inVersion(row, found, cluster.askWebhook)
}
