/** Calls the authorizers: the node authorizer for kubelets, and RBAC for all others. */
import { nodeNameOf } from '#apiserver/auth/node-authorizer.ts'
import { isAllowed } from '#apiserver/auth/rbac.ts'
import { parseRequestInfo } from '#apiserver/request-info.ts'
import { parseFieldSelector } from '#apiserver/selectors/field-selector.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiRequest, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import { forbidden } from '../errors.ts'
import { watchedPath } from '../http/request-query.ts'
import { kubeletMay, type NodeSources } from './kubelet-rights.ts'
import type { PolicyView } from './policy-view.ts'

/** The data for authorizers. */
export interface AuthorizerSources extends NodeSources {
  readonly policy: PolicyView
}

/** Throws Forbidden when the user may not do this. Source: apiserver `pkg/endpoints/filters/authorization.go`. */
export async function authorize(user: UserInfo, info: RequestInfo, sources: AuthorizerSources): Promise<void> {
  if (!(await mayDo(user, info, sources))) throw info.isResourceRequest ? refusal(user, info) : pathRefusal(user, info)
  // A WebSocket begins with GET. Without this check, a role that may read everything would also open shells.
  if (info.verb === 'get' && opensStream(info)) await authorize(user, { ...info, verb: 'create' }, sources)
}

function opensStream({ apiGroup, resource, subresource }: RequestInfo): boolean {
  return apiGroup === '' && resource === 'pods' && ['attach', 'exec', 'portforward'].includes(subresource)
}

export async function mayDo(user: UserInfo, info: RequestInfo, sources: AuthorizerSources): Promise<boolean> {
  const nodeName = info.isResourceRequest ? nodeNameOf(user) : undefined
  if (nodeName !== undefined && kubeletMay(nodeName, info, sources)) return true
  // First without any binding: administrators need none, so they can work even if the roles cannot be read.
  return isAllowed(user, info, []) || isAllowed(user, info, (await sources.policy.now()).bindingsOf(user))
}

function refusal(user: UserInfo, info: RequestInfo): StatusError {
  const { verb, resource, subresource, apiGroup, namespace, name } = info
  const what = subresource ? `${resource}/${subresource}` : resource
  const where = namespace ? ` in the namespace "${namespace}"` : ' at the cluster scope'
  const why = `User "${user.name}" cannot ${verb} resource "${what}" in API group "${apiGroup}"${where}`
  return forbidden({ group: apiGroup, plural: resource }, name, why)
}

function pathRefusal(user: UserInfo, { verb, path }: RequestInfo): StatusError {
  return new StatusError(403, 'Forbidden', `forbidden: User "${user.name}" cannot ${verb} path "${path}"`, {})
}

/**
 * The attributes of a request for its authorization. They may allow a list because of its field selector: a kubelet lists
 * the pods of its node, and a rule for one name allows a list of this name.
 *
 * Guarantee: they see the terms that the storage will obey, because the same function has parsed them. In
 * `type!=a\,metadata.name=b` the comma belongs to the value, so this selects no name.
 *
 * Source: apiserver `pkg/endpoints/request/requestinfo.go` (NewRequestInfo), `pkg/authorization/authorizer` (GetFieldSelector).
 */
export function requestInfoOf(request: Pick<ApiRequest, 'method' | 'path' | 'query'>): RequestInfo {
  const watched = watchedPath(request.path)
  // Below `/watch/`, only the path counts: neither the method nor the query.
  if (watched)
    return { ...parseRequestInfo({ method: 'GET', path: watched, query: {} }), verb: 'watch', path: request.path }
  const [sent] = request.query.fieldSelector ?? []
  if (!sent) return parseRequestInfo(request)
  const fieldSelector = plainTerms(sent)
  const query = { ...request.query, fieldSelector: [fieldSelector] }
  return { ...parseRequestInfo({ ...request, query }), fieldSelector }
}

/**
 * The terms that demand a value, without those that could be read in two ways. Fewer terms never allow more. They are
 * sorted as in upstream, so their order in the request does not matter.
 */
function plainTerms(selector: string): string {
  try {
    return parseFieldSelector(selector)
      .filter(({ field, operator, value }) => operator === '=' && !/[\\,=!]/.test(field + value))
      .map(({ field, value }) => `${field}=${value}`)
      .sort()
      .join(',')
  } catch (error) {
    // The storage refuses it, too, with the reason, if the user may list at all.
    if (error instanceof StatusError) return ''
    throw error
  }
}
