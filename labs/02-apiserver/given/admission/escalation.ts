/**
 * A user who may write roles could give themselves all permissions. So users can only grant permissions that they have:
 * to write a role, or a binding to a role, they need all of its rules, or the verb `escalate` (or `bind`) on the role.
 *
 * (Upstream has this check in its storage of roles and bindings.)
 *
 * Source: kubernetes `pkg/registry/rbac/{role,rolebinding}/policybased/storage.go`, `pkg/registry/rbac/validation`.
 */
import { isDeepStrictEqual } from 'node:util'
import { isAllowed, type PolicyRule } from '#apiserver/auth/rbac.ts'
import type { BindingObject, RoleObject } from '#apiserver/auth/role-objects.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import type { Policy } from '../auth/policy-view.ts'
import { attributes, describeMissing, rulesOf, uncoveredRules } from '../auth/rule-cover.ts'
import { forbidden, notFound } from '../errors.ts'
import type { AdmissionReview } from './plugin.ts'

const EVERYTHING: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]

/** Throws Forbidden if the write would grant permissions that the user does not have. */
export function checkEscalation(review: AdmissionReview, user: UserInfo, draft: ApiObject, policy: Policy): void {
  const { row, name, namespace, old } = review
  if (user.groups.includes('system:masters') || (old && isDeepStrictEqual(contentOf(old), contentOf(draft)))) return
  const granted =
    'roleRef' in draft
      ? rulesOfBinding(draft as BindingObject, review, user, policy)
      : rulesOfRole(draft, review, user, policy)
  const missing = uncoveredRules(rulesOf(user, namespace, policy.bindings), granted)
  if (missing.length === 0) return
  const groups = user.groups.map((group) => JSON.stringify(group)).join(' ')
  const who = `user ${JSON.stringify(user.name)} (groups=[${groups}])`
  const why = `${who} is attempting to grant RBAC permissions not currently held:\n${describeMissing(missing)}`
  throw forbidden(row.resource, name, why)
}

/**
 * What a change of the object may grant something with. That is more than its rules: a new label can add them to an
 * aggregated role. The garbage collector must be able to write the rest without having all rules itself.
 */
function contentOf({ metadata = {}, ...content }: ApiObject): object {
  const { finalizers, ownerReferences, managedFields, resourceVersion, generation, ...others } = metadata
  return { ...content, metadata: others }
}

/** The rules that the role would grant. Empty if the user has the verb `escalate`. */
function rulesOfRole(
  draft: ApiObject,
  { row, namespace, name, nameInPath = name, old }: AdmissionReview,
  user: UserInfo,
  policy: Policy,
): readonly PolicyRule[] {
  const { rules, aggregationRule = (old as RoleObject | undefined)?.aggregationRule } = draft as RoleObject
  const asked = attributes({
    verb: 'escalate',
    apiGroup: row.resource.group,
    resource: row.resource.plural,
    namespace,
    name: nameInPath,
  })
  if (isAllowed(user, asked, policy.bindings)) return []
  // An aggregated role may get any rules later, from roles that do not exist yet.
  if (aggregationRule && uncoveredRules(rulesOf(user, '', policy.bindings), EVERYTHING).length > 0) {
    throw forbidden(row.resource, name, 'must have cluster-admin privileges to use an aggregationRule')
  }
  return rules ?? []
}

/** The rules that the binding would grant. Empty if the user has the verb `bind` on this role. */
function rulesOfBinding(
  { roleRef }: BindingObject,
  { namespace }: AdmissionReview,
  user: UserInfo,
  policy: Policy,
): readonly PolicyRule[] {
  const kind = roleRef.kind === 'Role' ? resources.roles : resources.clusterRoles
  const asked = attributes({ verb: 'bind', apiGroup: kind.group, resource: kind.plural, namespace, name: roleRef.name })
  if (isAllowed(user, asked, policy.bindings)) return []
  const home = roleRef.kind === 'Role' ? namespace : ''
  const role = policy.roles.find(
    ({ metadata }) => metadata?.name === roleRef.name && (metadata.namespace ?? '') === home,
  )
  if (!role) throw notFound(kind, roleRef.name)
  return role.rules ?? []
}
