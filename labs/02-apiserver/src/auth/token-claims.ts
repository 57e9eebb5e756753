/**
 * The claims of service account tokens, and when a token is accepted. A token is a text that everybody can read and
 * nobody can change: its claims in JSON, and a signature.
 *
 * Nobody can take a token back. So its claims limit it: it is valid for an hour and for one audience, and it is bound
 * to objects. If its pod or its service account is deleted, it is no longer accepted, although the signature is still
 * correct.
 *
 * Source: kubernetes `pkg/serviceaccount/claims.go`; apiserver `pkg/authentication/serviceaccount/util.go`; RFC 7519;
 * KEP-1205.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import { serviceAccountUser } from './role-objects.ts'

/** The name and the uid of an object. */
export interface NamedObject {
  readonly name: string
  readonly uid: string
}

/**
 * The objects that a token is bound to: always a service account, and perhaps a pod, a secret or a node. A token for a
 * pod also names the pod's node.
 */
export interface TokenBinding {
  readonly namespace: string
  readonly serviceaccount: NamedObject
  readonly pod?: NamedObject
  readonly secret?: NamedObject
  readonly node?: NamedObject
  /**
   * When the token should have been replaced, in seconds since 1970. Only in tokens that are valid for longer than
   * their owner was told.
   */
  readonly warnafter?: number
}

/** The names are those of the standard, RFC 7519. All times are in seconds since 1970. */
export interface TokenClaims {
  /** Audiences: the servers that may accept the token. */
  readonly aud: readonly string[]
  /** It expires at this time. */
  readonly exp: number
  /** It was issued at this time. */
  readonly iat: number
  /** The server that has issued it. */
  readonly iss: string
  /** The ID of this token. */
  readonly jti: string
  readonly 'kubernetes.io': TokenBinding
  /** It is not valid before this time. */
  readonly nbf: number
  /** The subject: the user name. */
  readonly sub: string
}

export interface TokenTerms {
  readonly issuer: string
  readonly audiences: readonly string[]
  readonly expirationSeconds: number
  readonly nowSeconds: number
  /** The ID of this token. */
  readonly id: string
}

/** The clocks of two machines may differ by this much. */
export const LEEWAY_SECONDS = 60

/**
 * The claims of a new token. It is issued now, valid from now on, and expires after `expirationSeconds`. `sub` is the
 * user name of the service account (`serviceAccountUser`), and `kubernetes.io` is the binding.
 *
 * @written 2.13 Make the claims of a token
 */
export function claimsFor(binding: TokenBinding, terms: TokenTerms): TokenClaims {
  const { issuer, audiences, expirationSeconds, nowSeconds, id } = terms
  return {
    aud: audiences,
    exp: nowSeconds + expirationSeconds,
    iat: nowSeconds,
    iss: issuer,
    jti: id,
    'kubernetes.io': binding,
    nbf: nowSeconds,
    sub: serviceAccountUser(binding.namespace, binding.serviceaccount.name),
  }
}

/**
 * The entries of `expected.audiences` for which the token is valid, in the same order. An empty list means that the
 * token is refused, because it is for other audiences, comes from another issuer, has expired, or is not valid yet.
 * Clocks differ by up to `LEEWAY_SECONDS`.
 *
 * @lab 2.13 Refuse expired tokens, and tokens for others
 */
export function acceptedAudiences(
  claims: TokenClaims,
  expected: { readonly issuer: string; readonly audiences: readonly string[]; readonly nowSeconds: number },
): string[] {
  throw new NotImplemented(
    '2.13',
    'acceptedAudiences',
    'Refuse expired tokens, and tokens for others',
    'labs/02-apiserver/src/auth/token-claims.ts',
  )
}

/** The objects that exist now under the names in the binding. If there is none with that name, it is missing. */
export type FoundObjects = Readonly<
  Partial<
    Record<'serviceaccount' | 'pod' | 'secret' | 'node', { readonly uid: string; readonly deletionTimestamp?: string }>
  >
>

/**
 * Whether all objects that the token is bound to still exist. `found` has the objects that currently exist under the
 * names in the binding. An administrator whose token was stolen deletes its service account and creates it again. That
 * must invalidate the token.
 *
 * A pod that is being deleted still needs its token. So the `deletionTimestamp` (RFC 3339) of each object, also of the
 * service account, may be up to `LEEWAY_SECONDS` ago. In the token of a pod, the node is named only for information,
 * and is not checked.
 *
 * @lab 2.13 Refuse a token when its objects are gone
 */
export function bindingHolds(binding: TokenBinding, found: FoundObjects, nowSeconds: number): boolean {
  throw new NotImplemented(
    '2.13',
    'bindingHolds',
    'Refuse a token when its objects are gone',
    'labs/02-apiserver/src/auth/token-claims.ts',
  )
}

const EXTRA = 'authentication.kubernetes.io/'

/**
 * The user of a token is its service account.
 *
 * - The user's name is the token's subject, and its `uid` is that of the service account.
 * - Its groups are `system:serviceaccounts` and `system:serviceaccounts:NAMESPACE`.
 * - `extra` describes the token. Every key begins with `EXTRA`, and every value is a list. The key `credential-id` has
 *   "JTI=" and the token's ID. If the token names a pod, `pod-name` and `pod-uid` identify it, and likewise for a node.
 *
 * @written 2.13 Find the user of a token
 */
export function userOfClaims(claims: TokenClaims): UserInfo {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io']
  const extra: Record<string, readonly string[]> = { [`${EXTRA}credential-id`]: [`JTI=${claims.jti}`] }
  for (const [kind, object] of Object.entries({ pod, node })) {
    if (!object) continue
    extra[`${EXTRA}${kind}-name`] = [object.name]
    extra[`${EXTRA}${kind}-uid`] = [object.uid]
  }
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`]
  return { name: claims.sub, uid: serviceaccount.uid, groups, extra }
}
