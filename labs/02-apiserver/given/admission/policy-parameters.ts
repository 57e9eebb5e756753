/**
 * An admission policy can show its parameters in a message, and the server reads them with its own rights. So the author
 * of a policy must be allowed to read all objects of its `paramKind`, and the author of a binding those of its
 * `paramRef`. Otherwise, they could read any Secret.
 *
 * Source: kubernetes `pkg/registry/admissionregistration/validatingadmissionpolicy{,binding}/authz.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import { isAllowed } from '#apiserver/auth/rbac.ts'
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import { attributes } from '../auth/rule-cover.ts'
import { invalid } from '../errors.ts'
import { forbiddenField } from '../validation/field-errors.ts'
import type { AdmissionReview, ClusterView } from './plugin.ts'

type PolicySpec = NonNullable<ValidatingAdmissionPolicy['spec']>
type BindingSpec = NonNullable<ValidatingAdmissionPolicyBinding['spec']>

/** The read that a write would make possible, and the words for its refusal. */
interface ParameterRead {
  readonly request: RequestInfo
  readonly field: string
  readonly problem: string
}

/** Throws Invalid if a policy or a binding gets parameters that the user may not read. */
export async function checkParameters(review: AdmissionReview, user: UserInfo, cluster: ClusterView): Promise<void> {
  const read = readOfPolicy(review, cluster) ?? (await readOfBinding(review, cluster))
  if (!read || isAllowed(user, read.request, (await cluster.policy.now()).bindings)) return
  throw invalid(review.row.resource, review.name, [forbiddenField(read.field, `user "${user.name}" ${read.problem}`)])
}

function readOfPolicy({ draft, old }: AdmissionReview, cluster: ClusterView): ParameterRead | undefined {
  const { paramKind }: PolicySpec = draft?.spec ?? {}
  const before: PolicySpec = old?.spec ?? {}
  if (!paramKind || isDeepStrictEqual(paramKind, before.paramKind)) return undefined
  const { kind, apiVersion } = paramKind
  return {
    request: attributes({ verb: 'get', ...resourceOf(paramKind, cluster) }),
    field: 'spec.paramKind',
    problem: `must have "get" permission on all objects of the referenced paramKind (kind=${kind}, apiVersion=${apiVersion})`,
  }
}

async function readOfBinding(
  { row, draft, old }: AdmissionReview,
  cluster: ClusterView,
): Promise<ParameterRead | undefined> {
  const { paramRef, policyName = '' }: BindingSpec = draft?.spec ?? {}
  const before: BindingSpec = old?.spec ?? {}
  if (!paramRef || (policyName === before.policyName && isDeepStrictEqual(paramRef, before.paramRef))) return undefined
  const isMutating = row.resource === resources.mutatingAdmissionPolicyBindings
  const policies = isMutating ? resources.mutatingAdmissionPolicies : resources.validatingAdmissionPolicies
  const policy = await cluster.find<ValidatingAdmissionPolicy>(policies, policyName)
  const { namespace = '', name = '' } = paramRef
  const verb = name ? 'get' : 'list'
  return {
    request: attributes({ verb, namespace, name, ...resourceOf(policy?.spec?.paramKind, cluster) }),
    field: 'spec.paramRef',
    problem: `does not have "${verb}" permission on the object referenced by paramRef`,
  }
}

/** A policy or a kind that does not exist yet could become anything, so the user needs the right for `*`. */
function resourceOf(
  paramKind: PolicySpec['paramKind'],
  cluster: ClusterView,
): Pick<RequestInfo, 'apiGroup' | 'resource'> {
  if (!paramKind) return { apiGroup: '*', resource: '*' }
  const { apiVersion = '', kind = '' } = paramKind
  return {
    apiGroup: apiVersion.split('/').at(-2) ?? '',
    resource: cluster.kindNamed(apiVersion, kind)?.resource.plural ?? '*',
  }
}
