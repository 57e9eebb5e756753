/**
 * Puts bindings and roles together, so that `isAllowed` can check them.
 *
 * A binding contains only the name of its role. If the role does not exist, the binding allows nothing. As soon as the
 * role is created, it does.
 *
 * Source: kubernetes `pkg/registry/rbac/validation/rule.go` (DefaultRuleResolver), `plugin/pkg/auth/authorizer/rbac`.
 */
import type { ApiObject, LabelSelector } from '#kit/api/objects.ts'
import type { PolicyRule, RoleBinding } from './rbac.ts'

/** A Role (with a namespace) or a ClusterRole (without). */
export interface RoleObject extends ApiObject {
  rules?: readonly PolicyRule[] | null
  /** Only for ClusterRoles. Given code copies the rules of all roles that these selectors find. */
  aggregationRule?: { readonly clusterRoleSelectors?: readonly LabelSelector[] }
}

/** A RoleBinding (with a namespace) or a ClusterRoleBinding (without). */
export interface BindingObject extends ApiObject {
  roleRef: { readonly apiGroup?: string; readonly kind: string; readonly name: string }
  subjects?: readonly Subject[]
}

export interface Subject {
  readonly kind: string
  readonly apiGroup?: string
  readonly name: string
  /** Only for a ServiceAccount. */
  readonly namespace?: string
}

/** The user name of a service account: "system:serviceaccount:shop:robot". */
export function serviceAccountUser(namespace: string, name: string): string {
  return `system:serviceaccount:${namespace}:${name}`
}

/**
 * One `RoleBinding` for each binding whose role is in `roles`; the others are skipped.
 *
 * - Which role? `roleRef` has its kind and name. A Role is in the namespace of the binding. A ClusterRole has no
 *   namespace.
 * - `rules`: the rules of the role.
 * - `users`: the names of the subjects of kind User; and for each subject of kind ServiceAccount its user name
 *   (`serviceAccountUser`). If the subject has no namespace, it is the binding's.
 * - `groups`: the names of the subjects of kind Group.
 * - `namespace`: the namespace of the binding, even if the role is a ClusterRole. A ClusterRoleBinding has none.
 *
 * @written 2.11 Find the role of each binding
 */
export function resolveBindings(bindings: readonly BindingObject[], roles: readonly RoleObject[]): RoleBinding[] {
  const byName = new Map(roles.map((role) => [`${role.metadata?.namespace ?? ''}/${role.metadata?.name}`, role]))
  return bindings.flatMap(({ metadata, roleRef, subjects = [] }) => {
    const namespace = metadata?.namespace
    const role = byName.get(`${roleRef.kind === 'Role' ? (namespace ?? '') : ''}/${roleRef.name}`)
    if (!role) return []
    const users = subjects.flatMap((subject) => {
      if (subject.kind === 'User') return [subject.name]
      if (subject.kind !== 'ServiceAccount') return []
      return [serviceAccountUser(subject.namespace ?? namespace ?? '', subject.name)]
    })
    const groups = subjects.filter(({ kind }) => kind === 'Group').map(({ name }) => name)
    return [{ users, groups, namespace, rules: role.rules ?? [] }]
  })
}
