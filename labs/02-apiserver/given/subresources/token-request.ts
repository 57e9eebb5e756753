/**
 * `serviceaccounts/NAME/token`: a new token for an account. Kubelets ask for one for each pod that they start, people with
 * `kubectl create token`.
 *
 * Source: kubernetes `pkg/registry/core/serviceaccount/storage/token.go`, `pkg/apis/authentication/validation`.
 */

import type { TokenBinding } from '#apiserver/auth/token-claims.ts'
import { toRfc3339 } from '#apiserver/deletion.ts'
import type { ApiObject, Pod, TokenRequestSpec } from '#kit/api/objects.ts'
import type { ApiResponse, FieldError } from '#kit/contracts/apiserver.ts'
import { findBound } from '../auth/account-tokens.ts'
import { badRequest, conflict, invalid, notFound, unknownResource } from '../errors.ts'
import { invalidValue } from '../validation/field-errors.ts'
import type { ApiContext } from '../verbs/context.ts'
import { decodeBody } from '../verbs/decode-body.ts'
import { matchNamespace } from '../verbs/target.ts'
import { admitSubresource, type SubresourceCall } from './subresource-call.ts'

const HOUR_SECONDS = 3600
const MIN_SECONDS = 600
const MAX_SECONDS = 2 ** 32

export async function handleTokenRequest(call: SubresourceCall): Promise<ApiResponse> {
  const { context, request, target, options, subresource } = call
  const { row, namespace, name } = target
  const tokens = context.accountTokens
  if (!tokens) throw unknownResource()
  const { draft } = decodeBody(context, subresource.kind, request.body, options)
  matchNamespace(draft, target)
  const spec = (draft.spec ?? {}) as Partial<TokenRequestSpec>
  const { expirationSeconds = HOUR_SECONDS, boundObjectRef } = spec
  const audiences = spec.audiences?.length ? spec.audiences : tokens.audiences
  const errors = [...nameProblems(draft, name), ...lifetimeProblems(expirationSeconds)]
  if (errors.length > 0) throw invalid(subresource.kind, '', errors)

  const account = await findBound(context, 'serviceaccount', namespace, name)
  if (!account) throw notFound(row.resource, name)
  await admitSubresource(call, 'CREATE', draft)
  const serviceaccount = { name, uid: account.metadata.uid }
  const binding = { namespace, serviceaccount, ...(await boundObjects(context, namespace, name, boundObjectRef)) }
  const token = tokens.issue(binding, { audiences, expirationSeconds })

  const nowMs = context.clock.now()
  const object: ApiObject = {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { name, namespace, creationTimestamp: toRfc3339(nowMs) },
    spec: { audiences, expirationSeconds, boundObjectRef: boundObjectRef ?? null },
    status: { token, expirationTimestamp: toRfc3339(nowMs + expirationSeconds * 1000) },
  }
  return { kind: 'object', code: 201, row, object }
}

function nameProblems({ metadata }: ApiObject, account: string): FieldError[] {
  if (!metadata?.name || metadata.name === account) return []
  return [
    invalidValue('metadata.name', JSON.stringify(metadata.name), 'must match the service account name if specified'),
  ]
}

function lifetimeProblems(seconds: number): FieldError[] {
  const field = 'spec.expirationSeconds'
  if (seconds < MIN_SECONDS) {
    return [invalidValue(field, `${seconds}`, 'may not specify a duration less than 10 minutes')]
  }
  if (seconds > MAX_SECONDS) {
    return [invalidValue(field, `${seconds}`, 'may not specify a duration larger than 2^32 seconds')]
  }
  return []
}

type Bound = Pick<TokenBinding, 'pod' | 'secret' | 'node'>

async function boundObjects(
  context: ApiContext,
  namespace: string,
  account: string,
  reference: TokenRequestSpec['boundObjectRef'],
): Promise<Bound> {
  if (!reference) return {}
  const { kind = '', apiVersion = '', name = '', uid } = reference
  const boundKind = apiVersion === 'v1' ? BOUND_KINDS.get(kind as 'Pod') : undefined
  if (!boundKind) throw badRequest(`cannot bind token to object of type ${apiVersion}, Kind=${kind}`)
  const resource = { group: '', plural: `${boundKind}s` }
  const object = await findBound(context, boundKind, namespace, name)
  if (!object) throw notFound(resource, name)
  const found = object.metadata.uid
  if (uid && uid !== found) {
    const why = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`
    throw conflict(resource, name, why)
  }
  return {
    [boundKind]: { name, uid: found },
    ...(boundKind === 'pod' && (await nodeOf(context, object as Pod, account))),
  }
}

const BOUND_KINDS = new Map([
  ['Pod', 'pod'],
  ['Secret', 'secret'],
  ['Node', 'node'],
] as const satisfies [string, string][])

/** A pod's token says on which node the pod runs, if it does yet. */
async function nodeOf(context: ApiContext, { spec }: Pod, account: string): Promise<Bound> {
  if (spec?.serviceAccountName !== account) {
    throw badRequest(
      `cannot bind token for serviceaccount "${account}" to pod running with different serviceaccount name.`,
    )
  }
  const node = spec.nodeName && (await findBound(context, 'node', '', spec.nodeName))
  return node ? { node: { name: node.metadata.name, uid: node.metadata.uid } } : {}
}
