/**
 * Authorization with **role-based access control** (RBAC): roles contain rules, and bindings say who has which role.
 * Everything that no rule allows is forbidden, and no rule can forbid anything.
 *
 * Rules compare whole words. There are no patterns; only `*` means "any" verb, group or resource. In `resourceNames`, it
 * is a name like any other. (Non-resource URLs may end with `*`.) A rule for `pods` does not allow `pods/log`.
 *
 * Source: kubernetes `pkg/apis/rbac/v1/evaluation_helpers.go`, `plugin/pkg/auth/authorizer/rbac`.
 */
import type { RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'

/** Allows some verbs, either for resources or for other URLs. */
export interface PolicyRule {
  readonly verbs: readonly string[]
  /** The core group is "". */
  readonly apiGroups?: readonly string[]
  // "pods"; "pods/log"; "*" for all; "*/scale" for the subresource scale of all resources.
  readonly resources?: readonly string[]
  /** The rule allows only objects with these names. Missing or empty: all names. */
  readonly resourceNames?: readonly string[]
  /** Paths that are not resources, such as "/healthz". */
  readonly nonResourceURLs?: readonly string[]
}

/** A binding together with the rules of its role. */
export interface RoleBinding {
  /** The names of the users that have the role. */
  readonly users?: readonly string[]
  /** The groups whose members have the role. */
  readonly groups?: readonly string[]
  /** The role is valid only in this namespace. Missing: it is valid everywhere. */
  readonly namespace?: string
  readonly rules: readonly PolicyRule[]
}

/**
 * Whether a rule allows a request. The verb must be in `verbs`, or `verbs` must contain `*`. Then:
 *
 * - **A resource request:** the group must be in `apiGroups`, and the resource in `resources`; `*` means any. With a
 *   subresource, the word to look for is "pods/log". It is allowed by "pods/log", by `*`, and by a star followed by
 *   "/log", but not by "pods". If the rule has `resourceNames`, the name must be one of them. A request without a name,
 *   such as a list, is then never allowed.
 * - **Another request:** only the path counts. It must be in `nonResourceURLs`. An entry that ends with `*` allows
 *   every path that begins with the text before the `*`.
 *
 * @lab 2.11 Check one rule
 */
export function ruleAllows(rule: PolicyRule, info: RequestInfo): boolean {
  if (!lists(rule.verbs, info.verb)) return false
  if (!info.isResourceRequest) {
    return (rule.nonResourceURLs ?? []).some((url) =>
      url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path,
    )
  }
  const { resources = [], resourceNames = [] } = rule
  const resource = info.subresource ? `${info.resource}/${info.subresource}` : info.resource
  return (
    lists(rule.apiGroups ?? [], info.apiGroup) &&
    (lists(resources, resource) || (info.subresource !== '' && resources.includes(`*/${info.subresource}`))) &&
    (resourceNames.length === 0 || (info.name !== '' && resourceNames.includes(info.name)))
  )
}

/**
 * Whether the user may do this. Members of the group `system:masters` may do everything, so that administrators cannot
 * lock themselves out. All others may do only what a binding gives them (`ruleAllows`).
 *
 * A binding with a namespace must allow nothing outside of this namespace. Remember that some requests have no
 * namespace, such as a list of all pods, or `/version`.
 *
 * @lab 2.11 Check all bindings of a user
 */
export function isAllowed(user: UserInfo, info: RequestInfo, bindings: readonly RoleBinding[]): boolean {
  if (user.groups.includes('system:masters')) return true
  return bindings.some(
    ({ users = [], groups = [], namespace, rules }) =>
      (users.includes(user.name) || groups.some((group) => user.groups.includes(group))) &&
      (namespace === undefined || (info.isResourceRequest && namespace === info.namespace)) &&
      rules.some((rule) => ruleAllows(rule, info)),
  )
}

/**
 * Whether the list contains the word, or `*`.
 *
 * @solution-only
 */
function lists(list: readonly string[], word: string): boolean {
  return list.includes('*') || list.includes(word)
}
