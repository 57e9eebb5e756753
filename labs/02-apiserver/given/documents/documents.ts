/**
 * The answers that are not API objects: health, version, discovery. Extensions have more.
 *
 * The caller is already authorized. Unknown paths get the answer of upstream's router: a plain "404 page not found".
 */
import { apiVersionOf } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { type Exchange, sendDocument, sendText, sendUnlessKnown } from '../http/answer.ts'
import type { HttpServerOptions } from '../http/http-server-options.ts'
import type { RequestTarget } from '../http/request-query.ts'
import { groupVersions, type UnavailableVersion } from './discovery.ts'
import { discoveryAt } from './discovery-paths.ts'
import { type HealthCheck, healthAnswer } from './health.ts'
import { serverVersion } from './server-version.ts'

export interface DocumentSources {
  readonly kinds: readonly KindRow[]
  /** "10.244.0.1:6443" */
  readonly serverAddress: string
  ready(): boolean
  /** Whether the store can be read. */
  storeAnswers(): Promise<boolean>
  /** Of extensions. */
  readonly checks: readonly HealthCheck[]
  readonly documentAt?: HttpServerOptions['documentAt']
}

export function sendDocumentAt(exchange: Exchange, target: RequestTarget, sources: DocumentSources): Promise<void> {
  const { method = 'GET' } = exchange.request
  const { kinds } = sources
  const path = documentPath(target.path)
  if (method !== 'GET' && method !== 'HEAD') {
    // Clients that try the versions of a group, newest first, continue with the next one after a 404.
    if (!rootPaths(kinds).includes(path)) return notFound(exchange)
    throw new StatusError(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource')
  }
  const further = sources.documentAt?.(path, sources.serverAddress)
  if (further) return sendDocument(exchange, further.contentType, further.body)
  const [, first = ''] = path.split('/')
  switch (first) {
    case 'healthz':
    case 'livez':
    case 'readyz':
      return sendHealth(exchange, path, target, checksOf(first, sources))
    case 'version':
      return path === '/version' ? sendJson(exchange, serverVersion()) : notFound(exchange)
    case 'api':
    case 'apis':
      return sendDiscovery(exchange, path, kinds, sources.serverAddress)
    case '':
      return sendIndex(exchange, kinds)
    default:
      return notFound(exchange)
  }
}

/** "/version/" is "/version". */
export function documentPath(path: string): string {
  return path.length > 1 ? path.replace(/(?<!\/)\/+$/, '') : path
}

/** GET / */
export function sendIndex(exchange: Exchange, kinds: readonly KindRow[]): Promise<void> {
  return sendJson(exchange, { paths: rootPaths(kinds) })
}

async function sendHealth(exchange: Exchange, path: string, { query }: RequestTarget, checks: readonly HealthCheck[]) {
  const { code, text } = await healthAnswer(path, query, checks)
  return sendText(exchange, code, text)
}

/** Under upstream's names. A server that is not ready need not be ended for it; one without etcd can do nothing. */
function checksOf(endpoint: string, { ready, storeAnswers, checks }: DocumentSources): readonly HealthCheck[] {
  const always = (name: string): HealthCheck => ({ name, problem: () => undefined })
  const whenReady = (name: string): HealthCheck => ({ name, problem: () => (ready() ? undefined : 'not finished') })
  const etcd = (name: string): HealthCheck => ({
    name,
    problem: async () => ((await storeAnswers()) ? undefined : 'etcd does not answer'),
  })
  const common = [always('ping'), always('log'), etcd('etcd')]
  if (endpoint === 'livez') return common
  if (endpoint === 'healthz') return [...common, ...checks, whenReady('poststarthook/rbac/bootstrap-roles')]
  return [
    ...common,
    etcd('etcd-readiness'),
    ...checks,
    whenReady('informer-sync'),
    whenReady('poststarthook/rbac/bootstrap-roles'),
    always('shutdown'),
  ]
}

/**
 * /api and /apis, and the paths below them.
 *
 * @param unavailable versions of other API servers that do not answer now
 */
export function sendDiscovery(
  exchange: Exchange,
  path: string,
  kinds: readonly KindRow[],
  serverAddress: string,
  unavailable?: readonly UnavailableVersion[],
): Promise<void> {
  const { accept } = exchange.request.headers
  const { document, type } = discoveryAt(path, accept, { kinds, serverAddress, unavailable })
  if (!type) return sendJson(exchange, document)
  // Controllers look again and again whether there is something new; mostly there is not.
  return sendUnlessKnown(exchange, { type, text: JSON.stringify(document) }, { 'Cache-Control': 'public' })
}

function sendJson(exchange: Exchange, document: object | string | undefined): Promise<void> {
  if (!document) return notFound(exchange)
  return sendDocument(exchange, 'application/json', typeof document === 'string' ? document : JSON.stringify(document))
}

function notFound(exchange: Exchange): Promise<void> {
  return sendText(exchange, 404, '404 page not found\n')
}

function rootPaths(kinds: readonly KindRow[]): string[] {
  const paths = new Set([
    '/api',
    '/apis',
    '/healthz',
    '/livez',
    '/metrics',
    '/openapi/v2',
    '/openapi/v3',
    '/readyz',
    '/version',
  ])
  for (const entry of groupVersions(kinds)) {
    if (entry.group) paths.add(`/apis/${entry.group}`)
    paths.add(entry.group ? `/apis/${apiVersionOf(entry)}` : `/api/${entry.version}`)
  }
  return [...paths].sort()
}
