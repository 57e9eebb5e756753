/**
 * Impersonation: a user acts as another user. For example, an administrator tests the permissions of a user, or a front
 * end sends requests for its users.
 *
 * The caller needs the verb `impersonate` for each part of the identity: the user or service account, every group, the
 * uid, and every value of `extra`. After that, only the permissions of the other user count.
 *
 * Source: apiserver `pkg/endpoints/filters/impersonation.go` (WithImpersonation).
 */

import { ANONYMOUS, AUTHENTICATED_GROUP } from '#apiserver/auth/authenticate.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { Impersonation, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { dnsLabelProblem, subdomainProblem } from '../validation/names.ts'
import { type AuthorizerSources, authorize } from './authorize.ts'
import { attributes } from './rule-cover.ts'

const UNAUTHENTICATED_GROUP = 'system:unauthenticated'
const AUTHENTICATION = { apiGroup: 'authentication.k8s.io' }

/** Returns the impersonated user. Throws Forbidden if the caller may not impersonate it. */
export async function impersonated(
  caller: UserInfo,
  wanted: Impersonation | undefined,
  sources: AuthorizerSources,
): Promise<UserInfo> {
  if (!wanted) return caller
  const { user, uid, groups, extra } = wanted
  if (!user) throw new StatusError(400, 'BadRequest', 'groups, uid or extra are impersonated without a user')
  for (const part of partsOf(wanted)) await authorize(caller, part, sources)
  return definedOnly({
    name: user,
    uid,
    groups: withAuthenticationGroup(user, groups.length > 0 ? groups : groupsOf(user)),
    extra: Object.keys(extra).length > 0 ? extra : undefined,
  })
}

/** The parts of the identity, each of which must be allowed. */
function partsOf({ user, uid, groups, extra }: Impersonation): RequestInfo[] {
  const part = (resource: string, name: string, more: Partial<RequestInfo> = {}) =>
    attributes({ verb: 'impersonate', resource, name, ...more })
  const account = accountOf(user)
  const who = account ? part('serviceaccounts', account.name, account) : part('users', user)
  const extras = Object.entries(extra).flatMap(([key, values]) =>
    values.map((value) => part('userextras', value, { ...AUTHENTICATION, subresource: key })),
  )
  return [
    who,
    ...groups.map((group) => part('groups', group)),
    ...extras,
    ...(uid ? [part('uids', uid, AUTHENTICATION)] : []),
  ]
}

/** The service account of a user name. A name that no account could have belongs to an ordinary user. */
function accountOf(user: string): { readonly namespace: string; readonly name: string } | undefined {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? []
  if (!namespace || !name || dnsLabelProblem(namespace) || subdomainProblem(name)) return undefined
  return { namespace, name }
}

/** Of a service account, by its user name. */
export function groupsOf(user: string): readonly string[] {
  const account = accountOf(user)
  return account ? ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`] : []
}

/**
 * Every user is in one of two groups, authenticated or unauthenticated. Adds the right one, unless the caller has named
 * one.
 */
function withAuthenticationGroup(user: string, groups: readonly string[]): readonly string[] {
  if (groups.includes(AUTHENTICATED_GROUP) || groups.includes(UNAUTHENTICATED_GROUP)) return groups
  return [...groups, user === ANONYMOUS.name ? UNAUTHENTICATED_GROUP : AUTHENTICATED_GROUP]
}
