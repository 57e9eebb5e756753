/**
 * The tokens of this node's pods: requested once, cached, and replaced before they expire. Each is bound to its pod, and becomes invalid with it.
 *
 * Only a pod's first token is waited for. After that, the pod gets the token that it has, even an expired one, until the
 * next has arrived: a container must restart while the API server is away.
 *
 * Source: kubernetes `pkg/kubelet/token/token_manager.go`.
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'

export interface TokenProjection {
  readonly audience?: string | undefined
  readonly expirationSeconds?: number | undefined
}

interface KeptToken {
  readonly token: string
  readonly issuedMs: number
  readonly expiresMs: number
  /** The request for its successor, while that is under way. */
  renewal?: Promise<void> | undefined
}

interface PodTokensOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
}

const DEFAULT_SECONDS = 3600
/** A token is replaced when so much of its life is over, or when it is a day old. */
const REFRESH_AT = 0.8
const DAY_MS = 24 * 3600 * 1000

/** When it is time for another one. */
export function refreshTimeMs({ issuedMs, expiresMs }: Pick<KeptToken, 'issuedMs' | 'expiresMs'>): number {
  return issuedMs + Math.min((expiresMs - issuedMs) * REFRESH_AT, DAY_MS)
}

export function createPodTokens({ client, clock, log }: PodTokensOptions) {
  const kept = new Map<string, Map<string, KeptToken>>()
  let onRenewed: (podUid: string) => void = () => {}

  return {
    async tokenFor(pod: Stored<Pod>, projection: TokenProjection): Promise<string> {
      const { uid, namespace, name } = pod.metadata
      const key = JSON.stringify([projection.audience, projection.expirationSeconds])
      const ofPod = kept.get(uid) ?? new Map<string, KeptToken>()
      kept.set(uid, ofPod)

      async function renew(old: KeptToken): Promise<void> {
        try {
          const fresh = await requestToken(client, clock, pod, projection)
          ofPod.set(key, fresh)
          // If the server's clock is far behind, the new token is due at once, and the renewals would never pause.
          if (clock.now() < refreshTimeMs(fresh)) onRenewed(uid)
        } catch (error) {
          old.renewal = undefined
          log.warn(`the token of pod ${namespace}/${name} was not renewed: ${describeError(error)}`)
        }
      }

      const known = ofPod.get(key)
      if (!known) ofPod.set(key, await requestToken(client, clock, pod, projection))
      else if (clock.now() >= refreshTimeMs(known)) known.renewal ??= renew(known)
      return ofPod.get(key)!.token
    },
    /** The listener hears of each token that replaces an older one. */
    onRenewed(listener: (podUid: string) => void) {
      onRenewed = listener
    },
    forget: (podUid: string) => kept.delete(podUid),
  }
}

async function requestToken(
  client: ApiClient,
  clock: Clock,
  pod: Stored<Pod>,
  { audience, expirationSeconds = DEFAULT_SECONDS }: TokenProjection,
): Promise<KeptToken> {
  const { name, namespace, uid } = pod.metadata
  const spec = {
    audiences: audience ? [audience] : undefined,
    expirationSeconds,
    boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name, uid },
  }
  const request: TokenRequest = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec }
  const account = pod.spec?.serviceAccountName ?? 'default'
  const issuedMs = clock.now()
  const { status } = await client.create(resources.serviceAccounts, request, {
    namespace,
    name: account,
    subresource: 'token',
  })
  if (!status) throw new Error(`no token for the service account ${namespace}/${account}`)
  return { token: status.token, issuedMs, expiresMs: Date.parse(status.expirationTimestamp) }
}

interface TokenRequest {
  readonly apiVersion: string
  readonly kind: string
  readonly spec: object
  readonly status?: { readonly token: string; readonly expirationTimestamp: string }
}
