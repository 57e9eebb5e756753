/**
 * Request paths: a method and a path become a verb, a resource, a namespace and a name.
 *
 * All other code uses this `RequestInfo` and never the path. Paths of resources have one of these two forms. Parts in
 * brackets are optional:
 *
 *     /api/v1[/namespaces/NAMESPACE]/RESOURCE[/NAME[/SUBRESOURCE]]           the core group
 *     /apis/GROUP/VERSION[/namespaces/NAMESPACE]/RESOURCE[/NAME[/SUBRESOURCE]]
 *
 * Source: apiserver `pkg/endpoints/request/requestinfo.go` (RequestInfoFactory.NewRequestInfo).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ApiRequest, RequestInfo } from '#kit/contracts/apiserver.ts'

/** The only subresources that a namespace has. */
const NAMESPACE_SUBRESOURCES: readonly string[] = ['status', 'finalize']

/**
 * The meaning of a request. The head of this file shows the two forms of a path to a resource. Anything after the
 * subresource is ignored, and a missing part is "". Every other path, such as `/version` or `/apis/apps/v1`, is a
 * `nonResource(request)`.
 *
 * A namespace contains objects, but is also itself an object of the resource `namespaces`. And an object may have any
 * name:
 *
 * | after `/api/v1`                | resource   | name       | subresource | namespace |
 * |--------------------------------|------------|------------|-------------|-----------|
 * | `/namespaces/shop/pods`        | pods       |            |             | shop      |
 * | `/namespaces/shop/status`      | namespaces | shop       | status      | shop      |
 * | `/namespaces/shop/pods/status` | pods       | status     |             | shop      |
 * | `/nodes/namespaces`            | nodes      | namespaces |             |           |
 *
 * A user may be allowed to touch only the pod web. So the result has a name only if the request can reach no other
 * object. A list or watch reaches only what its query selects (`selectedName`). Other verbs do not get their name from
 * the query.
 *
 * @lab 2.1 Read verb, resource, namespace and name from the path
 */
export function parseRequestInfo(request: Pick<ApiRequest, 'method' | 'path' | 'query'>): RequestInfo {
  throw new NotImplemented(
    '2.1',
    'parseRequestInfo',
    'Read verb, resource, namespace and name from the path',
    'labs/02-apiserver/src/request-info.ts',
  )
}

/**
 * The verb of a resource request. `name` is the name in its path, or "" if it has none. A request with a name is about
 * one object, and one without is about a collection, such as all pods. The two functions below know the verbs.
 *
 * @lab 2.1 Turn the method into a verb
 */
export function resourceVerb({ method, query }: Pick<ApiRequest, 'method' | 'query'>, name: string): string {
  throw new NotImplemented(
    '2.1',
    'resourceVerb',
    'Turn the method into a verb',
    'labs/02-apiserver/src/request-info.ts',
  )
}

/** "get", "create" or "update". Every other method is its own verb, such as "patch" and "delete". */
function verbForOneObject(method: string): string {
  if (method === 'GET' || method === 'HEAD') return 'get'
  if (method === 'POST') return 'create'
  if (method === 'PUT') return 'update'
  return method.toLowerCase()
}

/** "list", "watch" or "deletecollection". Every other method has the same verb as for one object. */
function verbForCollection(method: string, query: ApiRequest['query']): string {
  if (method === 'GET' || method === 'HEAD') return isTrue(query.watch) ? 'watch' : 'list'
  if (method === 'DELETE') return 'deletecollection'
  return verbForOneObject(method)
}

/** Whether a query parameter is true: everything is, except "false" and "0". Python's client sends `?watch=True`. */
export function isTrue(values: readonly string[] | undefined): boolean {
  const value = values?.[0]
  return value !== undefined && value.toLowerCase() !== 'false' && value !== '0'
}

/** The parts of the path, decoded, without empty ones. */
function splitPath(path: string): string[] {
  return path
    .split('/')
    .filter((part) => part !== '')
    .map(decodeURIComponent)
}

/**
 * The name in a field selector `metadata.name=NAME`. A comma after a backslash is part of a value. The result is "" if
 * there is no such name, or if no object can have it.
 */
function selectedName(query: ApiRequest['query']): string {
  const terms = query.fieldSelector?.[0]?.match(/(?:\\.|[^\\,])+/g) ?? []
  for (const term of terms) {
    const [, value] = /^metadata\.name==?((?:[^\\=]|\\[\\,=])+)$/.exec(term) ?? []
    if (!value) continue
    const name = value.replace(/\\(.)/g, '$1')
    return isPathSegment(name) ? name : ''
  }
  return ''
}

/** Whether a name can be one part of a path, as the name of every object must. */
function isPathSegment(name: string): boolean {
  return name !== '.' && name !== '..' && !/[/%]/.test(name)
}

function nonResource({ method, path }: Pick<ApiRequest, 'method' | 'path'>): RequestInfo {
  return {
    isResourceRequest: false,
    verb: method.toLowerCase(),
    path,
    apiPrefix: '',
    apiGroup: '',
    apiVersion: '',
    namespace: '',
    resource: '',
    subresource: '',
    name: '',
  }
}
