/**
 * Serves a simulated cluster to the real kubectl: over HTTPS, on loopback, and only to clients with the administrator's
 * certificate.
 *
 * The HTTP shell is that of lab 2, with its discovery, OpenAPI, tables and protobuf. Each request for a resource
 * becomes a move, so a session with the real kubectl replays like one in the page.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { requestInfoOf } from '#apiserver/given/auth/authorize.ts'
import { documentPath } from '#apiserver/given/documents/documents.ts'
import { badRequest } from '#apiserver/given/errors.ts'
import { sendOpenApi } from '#apiserver/given/extensions/openapi/extension.ts'
import { protobuf } from '#apiserver/given/extensions/protobuf/extension.ts'
import { startHttpServer } from '#apiserver/given/http/http-server.ts'
import type { HttpServer } from '#apiserver/given/http/http-server-options.ts'
import { withoutWatchPath } from '#apiserver/given/http/request-query.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Status, StatusError } from '#kit/api/status-error.ts'
import type { ApiRequest, ApiResponse, RequestInfo, WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Request, Response } from '#simulation/moves.ts'
import type { Credentials } from './credentials.ts'
import { MachineTime } from './machine-time.ts'
import { execStream, forwardExec } from './serve-exec.ts'

export interface ServeOptions {
  readonly cluster: SimulatedCluster
  readonly credentials: Credentials
  /** Called for each request of the administrator, which waits for it. May answer in the place of the cluster. */
  onRequest(request: ApiRequest): Promise<ApiResponse | undefined>
}

const FOLLOW_MS = 1_000

export function serveCluster({ cluster, credentials, onRequest }: ServeOptions): Promise<HttpServer> {
  const time = new MachineTime(() => cluster.clock.now())

  async function handle(sent: ApiRequest): Promise<ApiResponse> {
    if (!sent.credentials.certificate) throw new StatusError(401, 'Unauthorized', 'Unauthorized')
    const request = withoutWatchPath(sent)
    const answered = await onRequest(request)
    if (answered) return answered
    if (request.path.startsWith('/openapi/')) {
      const path = documentPath(request.path)
      return { kind: 'document', send: (exchange) => sendOpenApi(exchange, request, path, cluster.kinds) }
    }
    const info = requestInfoOf(request)
    if (!info.isResourceRequest) return { kind: 'document' }
    if (info.subresource === 'exec' || info.subresource === 'attach') return execStream(request, info)
    if (/^(portforward|proxy)$/.test(info.subresource))
      throw badRequest('the cluster of an incident has no port-forward or proxy: use kubectl exec POD -- wget URL')
    const move = await moveOf(request)
    const row = rowOf(info)
    if (info.subresource === 'log') return answerLog(move)
    if (info.verb === 'watch' && row) return answerWatch(move, row)
    const { code, object, warnings = [] } = await play(move)
    return { kind: 'object', code, object: time.fromCluster(object as ApiObject), row, warnings }
  }

  async function moveOf({ method, path, query, readBody, credentials }: ApiRequest): Promise<Request> {
    const { body, contentType } = method === 'GET' || !readBody ? ({} as Partial<ApiRequest>) : await readBody()
    return {
      type: 'request',
      method,
      path,
      impersonate: credentials.impersonate,
      query: Object.fromEntries(Object.entries(query).map(([name, [value]]) => [name, value])),
      body: time.toCluster(body),
      ...(contentType && { contentType: contentType.includes('protobuf') ? 'application/json' : contentType }),
    }
  }

  function rowOf({ apiGroup, apiVersion, resource: plural }: RequestInfo): KindRow | undefined {
    return cluster.kinds.find(
      ({ resource }) => resource.group === apiGroup && resource.version === apiVersion && resource.plural === plural,
    )
  }

  async function play(move: Request): Promise<Response> {
    return (await cluster.play(move))!
  }

  function answerWatch(move: Request, row: KindRow): ApiResponse {
    const stopped = new AbortController()
    async function* events(): AsyncIterable<WatchStreamEvent> {
      try {
        for await (const event of cluster.watch(move, stopped.signal)) yield time.fromCluster(event)
      } catch (error) {
        if (error instanceof StatusError) yield { type: 'ERROR', object: { ...error.toStatus() } }
      }
    }
    return { kind: 'watch', row, events: events(), stop: () => stopped.abort() }
  }

  /** `--follow` asks again each second, and ends when the log is no longer the same. */
  async function answerLog(move: Request): Promise<ApiResponse> {
    const { follow, tailLines, timestamps, sinceSeconds, sinceTime, ...query } = move.query!
    async function readLines(): Promise<string[]> {
      const { code, object } = await play({ ...move, query: { ...query, timestamps: 'true' } })
      if (code >= 400) throw StatusError.from(object as Status)
      return (typeof object === 'string' && object.match(/.*\n|.+/g)) || []
    }
    const sinceMs = sinceTime
      ? Date.parse(time.toCluster(sinceTime))
      : cluster.clock.now() - 1000 * Number(sinceSeconds ?? Number.POSITIVE_INFINITY)
    const shown = (line: string) => {
      const at = line.slice(0, line.indexOf(' '))
      const text = line.slice(line.indexOf(' ') + 1)
      if (Date.parse(at) < sinceMs) return ''
      return timestamps === 'true' ? `${time.fromCluster(at)} ${text}` : text
    }
    let lines = await readLines()
    return {
      kind: 'document',
      async send({ response }) {
        response.writeHead(200, { 'Content-Type': 'text/plain' }).flushHeaders()
        const first = tailLines === undefined ? 0 : Math.max(0, lines.length - Number(tailLines))
        response.write(lines.slice(first).map(shown).join(''))
        while (follow === 'true' && !response.destroyed) {
          const readMs = cluster.elapsedMs
          await sleep(FOLLOW_MS)
          if (cluster.elapsedMs === readMs) continue
          const last = lines.at(-1)
          const next = await readLines().catch(() => undefined)
          if (!next || (last !== undefined && !next.includes(last))) break
          lines = next
          response.write(
            lines
              .slice(last === undefined ? 0 : lines.lastIndexOf(last) + 1)
              .map(shown)
              .join(''),
          )
        }
        response.end()
      },
    }
  }

  return startHttpServer({
    handle,
    kinds: () => cluster.kinds,
    extensions: [protobuf, { forwarder: forwardExec(cluster) }],
    bindAddresses: ['127.0.0.1'],
    port: 0,
    tls: {
      certificate: credentials.server.cert,
      privateKey: credentials.server.key,
      clientCertificateAuthority: credentials.authority,
    },
  })
}
