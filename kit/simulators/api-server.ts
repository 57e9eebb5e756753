/**
 * A small API server in memory, over real HTTP, for tests with real containers or processes. The steps of labs 3 to 6 have
 * the same server without sockets: `kit/simulation/judge/memory-api-server.ts`.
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
import { StatusError } from '#kit/api/status-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { parseTarget } from './api-server/answer.ts'
import { TestDouble } from './api-server/test-double.ts'
import { follow } from './api-server/watch.ts'

export async function startSimApiServer({ clock = systemClock }: { clock?: Clock } = {}): Promise<SimApiServer> {
  const server = new SimApiServer(clock)
  await server.listen()
  return server
}

export class SimApiServer extends TestDouble {
  readonly #clients: ApiClient[] = []
  // Idle connections stay open: otherwise, a request that arrives at that moment would fail.
  readonly #server = http.createServer({ keepAliveTimeout: 0 }, (request, response) => this.#serve(request, response))

  /** "http://127.0.0.1:<port>" */
  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  listen(): Promise<void> {
    return new Promise((resolve) => this.#server.listen(0, '127.0.0.1', resolve))
  }

  client(): ApiClient {
    const client = createApiClient({ server: this.url })
    this.#clients.push(client)
    return client
  }

  /** Breaks every open connection, as a crash of the server would; the objects stay. */
  dropConnections(): void {
    this.#server.closeAllConnections()
  }

  async stop(): Promise<void> {
    for (const client of this.#clients) client.close()
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()))
    this.#server.closeAllConnections()
    await closed
  }

  async #serve(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const { pathname: path, searchParams: query } = new URL(request.url ?? '/', 'http://sim')
    try {
      const seen = { method: request.method ?? 'GET', path, body: await readJson(request) }
      this.receive(seen)
      if (query.get('watch') === 'true') return this.#watch(path, query, response)
      send(response, seen.method === 'POST' ? 201 : 200, this.answer(seen, query, request.headers['content-type']))
    } catch (error) {
      const status =
        error instanceof StatusError ? error : new StatusError(500, 'InternalError', (error as Error).message)
      send(response, status.code, status.toStatus())
    }
  }

  #watch(path: string, query: URLSearchParams, response: http.ServerResponse): void {
    const target = parseTarget(path)
    response.writeHead(200, { 'content-type': 'application/json' })
    response.flushHeaders()
    const write = (type: string, object: unknown) => response.write(`${JSON.stringify({ type, object })}\n`)
    const stop = follow(this.store, target, query, write)
    if (stop) response.on('close', stop)
    else response.end()
  }
}

async function readJson(request: http.IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(chunk as Buffer)
  return chunks.length === 0 ? undefined : JSON.parse(Buffer.concat(chunks).toString('utf8'))
}

function send(response: http.ServerResponse, code: number, body: unknown): void {
  if (response.headersSent || response.destroyed) return
  response.writeHead(code, { 'content-type': 'application/json' }).end(JSON.stringify(body))
}
