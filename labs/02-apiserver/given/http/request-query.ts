/**
 * Parses the request line: path and query.
 *
 * Guarantee: the path stays percent-encoded (the core decodes each segment by itself, so that "%2F" is no separator);
 * a parameter given twice keeps both values in order.
 */

import { parseFieldSelector } from '#apiserver/selectors/field-selector.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { unknownResource } from '../errors.ts'

const WATCH_PATH = /^(\/api\/[^/]+|\/apis\/[^/]+\/[^/]+)\/watch\/([^/].*)$/

export type Query = Readonly<Record<string, readonly string[]>>

export interface RequestTarget {
  readonly path: string
  readonly query: Query
}

/** @param target as in the request line: "/api/v1/pods?limit=500", or absolute, as proxies send it. */
export function parseTarget(target: string): RequestTarget {
  const origin = /^https?:\/\/[^/?]*/.exec(target)?.[0] ?? ''
  const rest = target.slice(origin.length) || '/'
  const mark = rest.indexOf('?')
  const path = mark < 0 ? rest : rest.slice(0, mark)
  return { path: path.startsWith('/') ? path : `/${path}`, query: parseQuery(mark < 0 ? '' : rest.slice(mark + 1)) }
}

function parseQuery(text: string): Query {
  // Without a prototype, a parameter called "constructor" is just a parameter.
  const query: Record<string, string[]> = Object.create(null)
  if (text === '') return query
  for (const [name, value] of new URLSearchParams(text)) {
    const values = query[name]
    if (values) values.push(value)
    else query[name] = [value]
  }
  return query
}

/** The inverse, for requests to kubelets. */
export function formatQuery(query: Query): string {
  const parameters = new URLSearchParams()
  for (const [name, values] of Object.entries(query)) for (const value of values) parameters.append(name, value)
  const text = parameters.toString()
  return text ? `?${text}` : ''
}

/** `/api/v1/namespaces/default/services/web/proxy/…`: neither body nor answer is an object of ours. */
export function isProxyPath(path: string): boolean {
  return /^\/+api\/+v1(\/+namespaces\/+[^/]+)?\/+(nodes|pods|services)\/+[^/]+\/+proxy(\/|$)/.test(path)
}

/** What an old watch path names: `/api/v1/pods` for `/api/v1/watch/pods`. Undefined for all other paths. */
export function watchedPath(path: string): string | undefined {
  const [, prefix, rest] = WATCH_PATH.exec(path) ?? []
  return rest && `${prefix}/${rest}`
}

/**
 * The same request in today's form, if it asks for a watch in the old way: `/api/v1/watch/pods` instead of
 * `/api/v1/pods?watch=true`. Deprecated since 1.11, and still served. Only a GET can be such a watch.
 *
 * Source: apiserver `pkg/endpoints/installer.go` (WATCH, WATCHLIST), `pkg/endpoints/handlers/get.go` (a name is a selector).
 */
export function withoutWatchPath<T extends RequestTarget & { readonly method: string }>(request: T): T {
  const [, prefix = '', rest = ''] = WATCH_PATH.exec(request.path) ?? []
  if (!rest || request.method !== 'GET') return request
  const parts = rest.split('/').filter((part) => part !== '')
  const within = parts.length > 2 && decodeURIComponent(parts[0] ?? '') === 'namespaces' ? parts.splice(0, 2) : []
  const [resource = '', name, ...more] = parts
  // Only collections and single objects can be watched.
  if (more.length > 0) throw unknownResource()
  const query = { ...request.query, watch: ['true'], ...(name && { fieldSelector: [onlyNamed(name, request)] }) }
  return { ...request, path: [prefix, ...within, resource].join('/'), query }
}

function onlyNamed(encodedName: string, { query }: RequestTarget): string {
  const name = decodeURIComponent(encodedName)
  const [selector] = query.fieldSelector ?? []
  if (!selector) return `metadata.name=${name.replace(/[\\,=]/g, '\\$&')}`
  const isNamed = parseFieldSelector(selector).some(
    ({ field, operator, value }) => field === 'metadata.name' && operator === '=' && value === name,
  )
  if (!isNamed) throw new StatusError(400, 'BadRequest', "fieldSelector metadata.name doesn't match requested name")
  return selector
}
