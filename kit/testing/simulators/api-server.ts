/**
 * A small API server in memory, over real HTTP. Only the tests of labs 3 to 6 use it. All other tests use the simulated
 * cluster (`kit/simulation`) or the real API server.
 *
 * The real core cannot take its place in those tests:
 * - Their steps are released, and must stay green with the same code. The core would default, validate and admit their
 *   objects, so a learner's code would get other inputs, and some of its writes would be refused.
 * - They need what only a test double offers: an error for a chosen request, a list of all requests, and writes
 *   directly into the store.
 * - Each run of a step loads it. It has only lab 2's rules for single objects, and the whole core takes seconds to
 *   load.
 *
 * It supports: CRUD for any resource, resourceVersion conflicts, status as a subresource, bindings, patches, selectors, watches that
 * resume, bookmark and expire, graceful deletion and finalizers; a terminating namespace takes no new objects. It does
 * not support: defaulting, validation, TLS, authorization.
 */
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { type ApiObject, objectKey } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { answerTo, parseTarget, type SeenRequest } from './api-server/answer.ts'
import { SimStore, storeName } from './api-server/store.ts'
import { watch } from './api-server/watch.ts'

export interface SimApiServer {
  /** "http://127.0.0.1:<port>" */
  readonly url: string
  readonly store: SimStore
  /** Every POST, PUT, PATCH and DELETE so far, in order. */
  readonly writes: SeenRequest[]
  client(): ApiClient
  /** Answers the next request that the predicate accepts with this error. */
  failNext(error: StatusError, accepts?: (request: SeenRequest) => boolean): void
  /** Breaks every open connection, as a crash of the server would; the objects stay. */
  dropConnections(): void
  /** Resolves with the object as soon as it satisfies the predicate. It has no timeout of its own. */
  until<T = ApiObject>(resource: Resource, key: string, satisfies: (object: T) => boolean): Promise<T>
  /** As `until`, for a whole list. */
  untilList<T = ApiObject>(resource: Resource, satisfies: (objects: readonly T[]) => boolean): Promise<readonly T[]>
  stop(): Promise<void>
}

export async function startSimApiServer({ clock = systemClock }: { clock?: Clock } = {}): Promise<SimApiServer> {
  const store = new SimStore(clock)
  const writes: SeenRequest[] = []
  const faults: { error: StatusError; accepts: (request: SeenRequest) => boolean }[] = []
  const clients: ApiClient[] = []

  // Idle connections stay open: otherwise, a request that arrives at that moment would fail.
  const server = http.createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    const url = new URL(request.url ?? '/', 'http://sim')
    try {
      const body = await readJson(request)
      const seen = { method: request.method ?? 'GET', path: url.pathname, body }
      if (seen.method !== 'GET') writes.push(seen)
      const fault = faults.findIndex(({ accepts }) => accepts(seen))
      if (fault >= 0) throw faults.splice(fault, 1)[0]!.error
      if (url.pathname === '/apis') return send(response, 200, NO_CUSTOM_KINDS)
      const target = parseTarget(url.pathname)
      if (url.searchParams.get('watch') === 'true') return watch(store, target, url.searchParams, response)
      const answer = answerTo(store, target, seen, url.searchParams, request.headers['content-type'] ?? '')
      send(response, seen.method === 'POST' ? 201 : 200, answer)
    } catch (error) {
      const status =
        error instanceof StatusError ? error : new StatusError(500, 'InternalError', (error as Error).message)
      send(response, status.code, status.toStatus())
    }
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`

  function until<T>(read: () => T | undefined): Promise<T> {
    return new Promise((resolve) => {
      const found = read()
      if (found !== undefined) return resolve(found)
      const unsubscribe = store.subscribe(() => {
        const now = read()
        if (now === undefined) return
        unsubscribe()
        resolve(now)
      })
    })
  }

  return {
    url,
    store,
    writes,
    client() {
      const client = createApiClient({ server: url })
      clients.push(client)
      return client
    },
    failNext: (error, accepts = () => true) => void faults.push({ error, accepts }),
    dropConnections: () => server.closeAllConnections(),
    until<T>(resource: Resource, key: string, satisfies: (object: T) => boolean) {
      return until(() => {
        const all = store.list(storeName(resource))
        const found = all.find((object) => objectKey(object) === key)
        return found && satisfies(found as unknown as T) ? (found as unknown as T) : undefined
      })
    },
    untilList<T>(resource: Resource, satisfies: (objects: readonly T[]) => boolean) {
      return until(() => {
        const all = store.list(storeName(resource)) as unknown as readonly T[]
        return satisfies(all) ? all : undefined
      })
    },
    async stop() {
      for (const client of clients) client.close()
      const closed = new Promise<void>((resolve) => server.close(() => resolve()))
      server.closeAllConnections()
      await closed
    },
  }
}

/** For controllers that look for custom kinds. */
const NO_CUSTOM_KINDS = { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', items: [] }

async function readJson(request: http.IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(chunk as Buffer)
  return chunks.length === 0 ? undefined : JSON.parse(Buffer.concat(chunks).toString('utf8'))
}

function send(response: http.ServerResponse, code: number, body: unknown): void {
  if (response.headersSent || response.destroyed) return
  response.writeHead(code, { 'content-type': 'application/json' }).end(JSON.stringify(body))
}
