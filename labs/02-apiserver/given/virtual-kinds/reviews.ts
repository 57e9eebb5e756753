/**
 * Reviews answer questions such as: who am I, is this token valid, may a user do this? They use the same code that
 * authenticates and authorizes requests, so the answers are always consistent.
 *
 * Source: kubernetes `pkg/registry/{authentication,authorization}`, `pkg/apis/authorization/validation`.
 */

import { nodeNameOf } from '#apiserver/auth/node-authorizer.ts'
import type { ApiObject, ObjectMeta } from '#kit/api/objects.ts'
import type { ApiResponse, FieldError, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import type { TokenHolder } from '../auth/account-tokens.ts'
import { type AuthorizerSources, mayDo } from '../auth/authorize.ts'
import { allowingBinding } from '../auth/policy-view.ts'
import { attributes, rulesOf } from '../auth/rule-cover.ts'
import { userFields } from '../auth/user-fields.ts'
import { badRequest, invalid, methodNotAllowed, unknownResource } from '../errors.ts'
import { invalidValue } from '../validation/field-errors.ts'
import type { Call } from '../verbs/context.ts'
import { decodeBody } from '../verbs/decode-body.ts'
import { matchNamespace } from '../verbs/target.ts'
import { answerLegacy } from './legacy.ts'

export interface ReviewSources extends AuthorizerSources {
  /**
   * The user of the token, and for which of these audiences it is valid (none given: the server's own). Undefined if
   * the token is not valid.
   */
  userOfToken(token: string, audiences: readonly string[]): Promise<TokenHolder | undefined>
}

/** One review, ready to be answered. */
interface Question {
  readonly spec: Readonly<Record<string, unknown>>
  readonly user: UserInfo
  readonly namespace: string
  readonly sources: ReviewSources
}

const answers: Readonly<Record<string, (question: Question) => Promise<object>>> = {
  SelfSubjectReview: async ({ user }) => ({ userInfo: userFields(user) }),
  TokenReview: reviewToken,
  SelfSubjectAccessReview: ({ spec, user, sources }) => reviewAccess('SelfSubjectAccessReview', spec, user, sources),
  SubjectAccessReview: ({ spec, sources }) => reviewSubject('SubjectAccessReview', spec, sources),
  LocalSubjectAccessReview({ spec, namespace, sources }) {
    if ((spec as AccessSpec).resourceAttributes?.namespace !== namespace) {
      throw badRequest(`spec.resourceAttributes.namespace must match namespace: ${namespace}`)
    }
    return reviewSubject('LocalSubjectAccessReview', spec, sources)
  },
  SelfSubjectRulesReview: reviewRules,
}

async function answerReview(call: Call, sources: ReviewSources): Promise<ApiResponse> {
  const { context, request, info, target, user, options } = call
  const { row, namespace } = target
  const review = answers[row.resource.kind]
  if (!review || info.subresource || info.name) throw unknownResource()
  if (info.verb !== 'create') throw methodNotAllowed()
  const { draft, warnings } = decodeBody(context, row.resource, request.body, options)
  matchNamespace(draft, target)
  const { kind = '', apiVersion, metadata = {}, spec = {} } = draft
  if (metadata.name && kind.endsWith('AccessReview')) {
    throw invalid(row.resource, '', [invalidValue('metadata.name', JSON.stringify(metadata.name), 'must be empty')])
  }
  const question = { spec: spec as Question['spec'], user, namespace, sources }
  const status = await review(question)
  const object: ApiObject = {
    kind,
    apiVersion: apiVersion ?? '',
    metadata: { ...reviewMetadata(kind, context.clock.now()), ...metadata, namespace: namespace || undefined },
    spec: shownSpec(kind, spec),
    status,
  }
  return { kind: 'object', code: 201, row, object, warnings }
}

/** The spec in the answer; some kinds of reviews have none. */
function shownSpec(kind: string, spec: unknown): unknown {
  if (kind === 'SelfSubjectReview') return undefined
  return kind === 'SelfSubjectRulesReview' ? {} : spec
}

/** Reviews are not stored, so they have no creation time. Only the newest kind has the time of the answer. */
function reviewMetadata(kind: string, nowMs: number): ObjectMeta {
  if (kind !== 'SelfSubjectReview') return {}
  return { creationTimestamp: new Date(nowMs).toISOString().replace(/\.\d+/, '') }
}

async function reviewToken({ spec, sources }: Question): Promise<object> {
  const { token, audiences = [] } = spec as { token?: string; audiences?: readonly string[] }
  if (!token) throw badRequest('token is required for TokenReview in authentication')
  const holder = await sources.userOfToken(token, audiences)
  if (!holder) return { user: {}, error: '[invalid bearer token]' }
  return { authenticated: true, user: userFields(holder.user), audiences: holder.audiences }
}

interface AccessSpec {
  readonly user?: string
  readonly uid?: string
  readonly groups?: readonly string[]
  readonly resourceAttributes?: Partial<
    Pick<RequestInfo, 'namespace' | 'verb' | 'resource' | 'subresource' | 'name'>
  > & {
    readonly group?: string
    readonly version?: string
  }
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string }
}

function reviewSubject(kind: string, spec: AccessSpec, sources: ReviewSources): Promise<object> {
  const { user = '', uid, groups = [] } = spec
  const problems: FieldError[] =
    user === '' && groups.length === 0
      ? [invalidValue('spec.user', '""', 'at least one of user or group must be specified')]
      : []
  return reviewAccess(kind, spec, { name: user, uid, groups }, sources, problems)
}

async function reviewAccess(
  kind: string,
  spec: AccessSpec,
  user: UserInfo,
  sources: ReviewSources,
  problems: readonly FieldError[] = [],
): Promise<object> {
  const errors = [...attributeProblems(spec), ...problems]
  if (errors.length > 0) throw invalid({ group: 'authorization.k8s.io', kind }, '', errors)
  const info = requestOf(spec)
  const allowed = await mayDo(user, info, sources)
  const reason = allowed ? allowingBinding(user, info, await sources.policy.now()) : ''
  return { allowed, reason: reason || undefined }
}

function attributeProblems({ resourceAttributes, nonResourceAttributes }: AccessSpec): FieldError[] {
  if (resourceAttributes && nonResourceAttributes) {
    const why = 'cannot be specified in combination with resourceAttributes'
    return [invalidValue('spec.nonResourceAttributes', JSON.stringify(nonResourceAttributes), why)]
  }
  if (resourceAttributes || nonResourceAttributes) return []
  const why = 'exactly one of nonResourceAttributes or resourceAttributes must be specified'
  return [invalidValue('spec.resourceAttributes', '"null"', why)]
}

/** The request that is asked about. */
function requestOf({ resourceAttributes, nonResourceAttributes }: AccessSpec): RequestInfo {
  const { group: apiGroup = '', version: apiVersion = '', ...asked } = resourceAttributes ?? {}
  const isResourceRequest = resourceAttributes !== undefined
  return attributes({ ...definedOnly({ ...nonResourceAttributes, ...asked }), apiGroup, apiVersion, isResourceRequest })
}

async function reviewRules({ spec, user, sources }: Question): Promise<object> {
  const { namespace } = spec as { namespace?: string }
  if (!namespace) throw badRequest('no namespace on request')
  const rules = rulesOf(user, namespace, (await sources.policy.now()).bindings)
  const isKubelet = nodeNameOf(user) !== undefined
  return {
    resourceRules: rules.filter((rule) => !rule.nonResourceURLs),
    nonResourceRules: rules.filter((rule) => rule.nonResourceURLs),
    incomplete: isKubelet,
    evaluationError: isKubelet ? 'node authorizer does not support user rule resolution' : undefined,
  }
}

const handlersByGroup: Readonly<Record<string, (call: Call, sources: ReviewSources) => Promise<ApiResponse>>> = {
  '': answerLegacy,
  'authentication.k8s.io': answerReview,
  'authorization.k8s.io': answerReview,
}

export function answerVirtual(call: Call, sources: ReviewSources): Promise<ApiResponse> {
  const handler = handlersByGroup[call.target.row.resource.group]
  if (!handler) throw unknownResource()
  return handler(call, sources)
}
