/** The requests of the scenes, as kubectl and the components send them. An object is named by its path: "pods/web". */
import type { DeleteOptions, Item, Preconditions } from '#apiserver/given/small/api.ts'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import type { ApiObject, ObjectMeta, PodSpec } from '#kit/api/objects.ts'
import { resourcePath } from '#kit/api/resources.ts'
import type { ApiCall } from '#kit/client/rest-client.ts'

export interface Call extends ApiCall {
  /** For the timeline. */
  readonly text: string
}

export const OWNER = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'owner', controller: true }

type Query = Readonly<Record<string, string>>

/** @param what "pods", "pods/web" or "pods/web/status" */
function call(
  verb: string,
  method: string,
  what: string,
  detail: string,
  more: Partial<ApiCall> = {},
  namespace = 'default',
): Call {
  const [plural, name, subresource] = what.split('/')
  const { resource } = SMALL_KINDS.find((row) => row.resource.plural === plural)!
  const path = resourcePath(resource, { name, subresource, namespace: (resource.namespaced && namespace) || undefined })
  const where = namespace === 'default' ? '' : namespace ? `in ${namespace}` : 'in all namespaces'
  return { text: [verb, what, where, detail].filter(Boolean).join(' '), method, path, ...more }
}

export function create(plural: string, object: ApiObject): Call {
  const { name, generateName, namespace } = object.metadata ?? {}
  return call('create', 'POST', plural, name ?? `with generateName ${generateName}`, { body: object }, namespace)
}

export function get(what: string, namespace?: string): Call {
  return call('get', 'GET', what, '', {}, namespace)
}

/** @param namespace empty for all */
export function list(plural: string, query: Query = {}, namespace?: string): Call {
  return call('list', 'GET', plural, Object.values(query).join(' '), { query }, namespace)
}

/** @param namespace empty for all */
export function watch(plural: string, resourceVersion: string, selectors: Query = {}, namespace?: string): Call {
  const detail = [...Object.values(selectors), `from version ${resourceVersion}`].join(' ')
  return call('watch', 'GET', plural, detail, { query: { ...selectors, resourceVersion, watch: 'true' } }, namespace)
}

export function update(what: string, object: ApiObject): Call {
  const version = object.metadata?.resourceVersion
  return call('update', 'PUT', what, version ? `based on version ${version}` : 'without a version', { body: object })
}

/** A list is a JSON patch, and an object is a merge patch. */
export function patch(what: string, body: object, namespace?: string): Call {
  const contentType = `application/${Array.isArray(body) ? 'json' : 'merge'}-patch+json`
  return call('patch', 'PATCH', what, JSON.stringify(body), { body, contentType }, namespace)
}

export function remove(what: string, options?: DeleteOptions): Call {
  return call('delete', 'DELETE', what, options ? JSON.stringify(options) : '', { body: options })
}

export function bind(name: string, node: string, preconditions?: Preconditions): Call {
  const body = { metadata: { name, ...preconditions }, target: { kind: 'Node', name: node } }
  return {
    ...call('', 'POST', `pods/${name}/binding`, '', { body }),
    text: `bind pods/${name} to ${node}${preconditions ? ` if it has ${JSON.stringify(preconditions)}` : ''}`,
  }
}

export function label(what: string, labels: Readonly<Record<string, string>>, namespace?: string): Call {
  const pairs = Object.entries(labels).map((pair) => pair.join('='))
  const text = `patch ${what}${namespace ? ` in ${namespace}` : ''} with the label ${pairs.join(', ')}`
  return { ...patch(what, { metadata: { labels } }, namespace), text }
}

export function pod(name: string | undefined, metadata: ObjectMeta = {}, spec: Partial<PodSpec> = {}): ApiObject {
  return { metadata: { name, ...metadata }, spec: { containers: [{ name: 'main', image: 'nginx' }], ...spec } }
}

export function replicaSet(name: string, replicas: number): ApiObject {
  const labels = { app: name }
  return {
    metadata: { name },
    spec: { replicas, selector: { matchLabels: labels }, template: pod(undefined, { labels }) },
  }
}

export function service(name: string, port = 80): ApiObject {
  return { metadata: { name }, spec: { selector: { app: name }, ports: [{ port }] } }
}

export function withSpec(object: Item, fields: object): Item {
  return { ...object, spec: { ...Object(object.spec), ...fields } }
}

export function specOf({ spec }: Item): Readonly<Record<string, unknown>> {
  return Object(spec)
}
