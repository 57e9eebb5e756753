/**
 * Creates and verifies service account tokens: the rules of token-claims.ts, with keys, a clock and the store.
 *
 * Source: kubernetes `pkg/serviceaccount/jwt.go` (JWTTokenAuthenticator), `pkg/controller/serviceaccount/tokengetter.go`.
 */
import { TOKEN_SECONDS } from '#apiserver/admission/service-account.ts'
import { AUTHENTICATED_GROUP, authenticate, type TokenTable } from '#apiserver/auth/authenticate.ts'
import {
  acceptedAudiences,
  bindingHolds,
  claimsFor,
  type FoundObjects,
  type TokenBinding,
  type TokenClaims,
  userOfClaims,
} from '#apiserver/auth/token-claims.ts'
import type { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Secret, Stored } from '#kit/api/objects.ts'
import type { Credentials, UserInfo } from '#kit/contracts/apiserver.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { storageKey } from '../storage/keys.ts'
import type { KindCaches } from '../storage/kind-caches.ts'
import { createTokenKeys, type TokenKeys } from './json-web-token.ts'

export interface AccountTokenOptions {
  /** `--service-account-issuer`; also the server's own audience. */
  readonly issuer: string
  /** PEM of the private key that signs. A simulated cluster brings what stands for its keys. */
  readonly signingKey: string | TokenKeys
  /** PEM of further keys whose tokens are accepted. */
  readonly verificationKeys?: readonly string[]
  /** Whether tokens of pods are valid longer than requested. Default: true. */
  readonly extendExpiration?: boolean
}

const YEAR_SECONDS = 365 * 24 * 3600

/** The user of a token, and the audiences for which it is valid. */
export interface TokenHolder {
  readonly user: UserInfo
  readonly audiences: readonly string[]
}

export interface AccountTokens {
  readonly audiences: readonly string[]
  issue(binding: TokenBinding, terms: { audiences: readonly string[]; expirationSeconds: number }): string
  /**
   * The user of the token, and for which of these audiences it is valid (none given: the server's own). Undefined if
   * the token is not valid.
   */
  holderOf(token: string, audiences?: readonly string[]): Promise<TokenHolder | undefined>
  /** The documents for OpenID clients: the issuer, and the keys to verify tokens. */
  document(path: string, serverAddress: string): { readonly contentType: string; readonly body: string } | undefined
}

interface Sources {
  readonly objects: Pick<ObjectStore, 'get'>
  readonly caches: KindCaches
  readonly clock: Clock
  newUid(): string
}

const PREFIXES = { serviceaccount: 'serviceaccounts', pod: 'pods', secret: 'secrets', node: 'minions' } as const
type BoundKind = keyof typeof PREFIXES

/** An object to which a token is bound: from the cache, or from the store if it is new. */
export async function findBound(
  { objects, caches }: Pick<Sources, 'objects' | 'caches'>,
  kind: BoundKind,
  namespace: string,
  name: string,
): Promise<Stored<ApiObject> | undefined> {
  const row = { storagePrefix: PREFIXES[kind] }
  const key = storageKey(row, kind === 'node' ? undefined : namespace, name)
  return caches.of(row).cache.get(key) ?? objects.get(key)
}

export function createAccountTokens(options: AccountTokenOptions, sources: Sources): AccountTokens {
  const { issuer, signingKey, verificationKeys, extendExpiration = true } = options
  const keys = typeof signingKey === 'string' ? createTokenKeys(signingKey, verificationKeys) : signingKey
  const nowSeconds = () => Math.floor(sources.clock.now() / 1000)
  const ownAudiences = [issuer]
  const find = (kind: BoundKind, namespace: string, name: string) => findBound(sources, kind, namespace, name)
  return {
    audiences: ownAudiences,
    issue(binding, { audiences, expirationSeconds }) {
      const now = nowSeconds()
      const terms = { issuer, audiences, expirationSeconds, nowSeconds: now, id: sources.newUid() }
      // Old clients read their token only once. So the token stays valid longer, and contains the time from which the
      // client should be warned.
      const isOfPod = expirationSeconds === TOKEN_SECONDS && audiences.every((one) => ownAudiences.includes(one))
      if (!extendExpiration || !isOfPod) return keys.sign(claimsFor(binding, terms))
      const extended = { ...binding, warnafter: now + expirationSeconds }
      return keys.sign(claimsFor(extended, { ...terms, expirationSeconds: YEAR_SECONDS }))
    },
    async holderOf(token, audiences = []) {
      const claims = keys.verify(token)
      const wanted = audiences.length > 0 ? audiences : ownAudiences
      if (isOfSecret(claims)) {
        const accepted = wanted.filter((audience) => ownAudiences.includes(audience))
        const user = accepted.length > 0 ? await userOfSecretToken(token, claims, find) : undefined
        return user && { user, audiences: accepted }
      }
      if (!isClaims(claims)) return undefined
      const accepted = acceptedAudiences(claims, { issuer, audiences: wanted, nowSeconds: nowSeconds() })
      if (accepted.length === 0) return undefined
      // `bindingHolds` expects a binding with only its namespace and the objects to check.
      const { warnafter: _, ...binding } = claims['kubernetes.io']
      if (!bindingHolds(binding, await foundObjects(sources, binding), nowSeconds())) return undefined
      return { user: userOfClaims(claims), audiences: accepted }
    },
    document(path, serverAddress) {
      if (path === '/openid/v1/jwks') {
        return { contentType: 'application/jwk-set+json', body: JSON.stringify(keys.keySet) }
      }
      if (path !== '/.well-known/openid-configuration') return undefined
      const configuration = {
        issuer,
        jwks_uri: `https://${serverAddress}/openid/v1/jwks`,
        response_types_supported: ['id_token'],
        subject_types_supported: ['public'],
        id_token_signing_alg_values_supported: keys.algorithms,
      }
      return { contentType: 'application/json', body: JSON.stringify(configuration) }
    },
  }
}

/** The token is signed by our key, but the same key may also sign other tokens. */
function isClaims(claims: unknown): claims is TokenClaims {
  const { aud, 'kubernetes.io': binding } = (claims ?? {}) as Partial<TokenClaims>
  return Array.isArray(aud) && typeof binding?.namespace === 'string' && typeof binding.serviceaccount === 'object'
}

async function foundObjects(sources: Sources, binding: TokenBinding): Promise<FoundObjects> {
  const entries = (Object.keys(PREFIXES) as BoundKind[]).map(async (kind) => {
    const object = binding[kind] && (await findBound(sources, kind, binding.namespace, binding[kind].name))
    return [kind, object?.metadata] as const
  })
  return Object.fromEntries((await Promise.all(entries)).filter(([, metadata]) => metadata)) as FoundObjects
}

const CLAIM = 'kubernetes.io/serviceaccount/'
const INVALID_SINCE = 'kubernetes.io/legacy-token-invalid-since'

interface SecretTokenClaims {
  readonly iss: 'kubernetes/serviceaccount'
  readonly sub: string
  readonly [claim: `${typeof CLAIM}${string}`]: string
}

/**
 * Tokens in Secrets of the type `kubernetes.io/service-account-token`. They have no audience and no end: such a token is
 * valid as long as its Secret contains it, and its service account exists.
 *
 * Source: kubernetes `pkg/serviceaccount/legacy.go`.
 */
function isOfSecret(claims: unknown): claims is SecretTokenClaims {
  return (claims as Partial<SecretTokenClaims> | undefined)?.iss === 'kubernetes/serviceaccount'
}

type Find = (
  kind: 'serviceaccount' | 'secret',
  namespace: string,
  name: string,
) => Promise<Stored<ApiObject> | undefined>

/** @returns undefined if the token is not valid any more */
async function userOfSecretToken(token: string, claims: SecretTokenClaims, find: Find): Promise<UserInfo | undefined> {
  const claim = (name: string) => claims[`${CLAIM}${name}`] ?? ''
  const namespace = claim('namespace')
  const name = claim('service-account.name')
  const uid = claim('service-account.uid')
  if (!uid || claims.sub !== `system:serviceaccount:${namespace}:${name}`) return undefined
  const [secret, account] = await Promise.all([
    find('secret', namespace, claim('secret.name')) as Promise<Stored<Secret> | undefined>,
    find('serviceaccount', namespace, name),
  ])
  const isInSecret = Buffer.from(secret?.data?.token ?? '', 'base64').toString() === token
  if (!isInSecret || secret?.metadata.deletionTimestamp || secret?.metadata.labels?.[INVALID_SINCE]) return undefined
  if (account?.metadata.uid !== uid || account.metadata.deletionTimestamp) return undefined
  return { name: claims.sub, uid, groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`] }
}

const CREDENTIAL_ID = 'authentication.kubernetes.io/credential-id'

/**
 * Finds the user of a bearer token: in the static token file, or a service account. For users with a client
 * certificate, it adds the id of the certificate.
 *
 * Source: apiserver `pkg/authentication/token/union`, `request/x509` (credential ID).
 */
export class TokenHolders {
  readonly #table: TokenTable
  readonly #accounts: AccountTokens | undefined

  constructor(table: TokenTable, accounts: AccountTokens | undefined) {
    this.#table = table
    this.#accounts = accounts
  }

  async userOf(credentials: Credentials): Promise<UserInfo> {
    if (credentials.proxied) return authenticated(credentials.proxied)
    const holder = await this.#accountOf(credentials)
    if (holder) return authenticated(holder.user)
    const user = userInOrder(credentials, this.#table)
    const { commonName, fingerprint } = credentials.certificate ?? {}
    if (!commonName || !fingerprint) return user
    // The id of the certificate. A user may have several, and one of them may be stolen.
    return { ...user, extra: { ...user.extra, [CREDENTIAL_ID]: [`X509SHA256=${fingerprint}`] } }
  }

  /**
   * Undefined if the token is unknown. A token of the static file is valid for every audience.
   *
   * @param audiences none: the server's own
   */
  async holderOf(token: string, audiences: readonly string[]): Promise<TokenHolder | undefined> {
    if (this.#table.has(token)) return { user: userInOrder({ bearerToken: token }, this.#table), audiences }
    const holder = await this.#accounts?.holderOf(token, audiences)
    return holder && { ...holder, user: authenticated(holder.user) }
  }

  /** The service account whose token the client has sent. A certificate and the static tokens have priority. */
  async #accountOf({ certificate, bearerToken }: Credentials): Promise<TokenHolder | undefined> {
    if (certificate?.commonName || bearerToken === undefined || this.#table.has(bearerToken)) return undefined
    return this.#accounts?.holderOf(bearerToken)
  }
}

/**
 * A user who is known already, with the groups that `authenticate` gives to everybody. Step 2.11 is
 * only about names, uids and groups, so the user's `extra` is kept here.
 */
function authenticated(user: UserInfo): UserInfo {
  const { groups } = userInOrder({ bearerToken: 'known' }, new Map([['known', user]]))
  return { ...user, groups }
}

/**
 * Step 2.11 may put `AUTHENTICATED_GROUP` anywhere, but clients and webhooks see it last, as with
 * upstream.
 */
function userInOrder(credentials: Credentials, tokens: TokenTable): UserInfo {
  const user = authenticate(credentials, tokens)
  if (!user.groups.includes(AUTHENTICATED_GROUP)) return user
  return { ...user, groups: [...user.groups.filter((group) => group !== AUTHENTICATED_GROUP), AUTHENTICATED_GROUP] }
}
