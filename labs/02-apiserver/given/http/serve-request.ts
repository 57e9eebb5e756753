/** Handles one request: reads it, calls the core, and sends the answer in the format that the client wants. */

import type { IncomingMessage, ServerResponse } from 'node:http'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { StatusDetails } from '#kit/api/status-error.ts'
import type { ApiResponse, AuditNotes, RequestBody } from '#kit/contracts/apiserver.ts'
import type { ServedKind } from '#kit/contracts/kinds.ts'
import { sendDocumentAt } from '../documents/documents.ts'
import { toStatusError } from '../errors.ts'
import { type Exchange, type ObjectEncoding, sendError, sendObject, sendText } from './answer.ts'
import { credentialsOf } from './credentials.ts'
import { negotiate, negotiateStatus, type Offer, type Representation, represent } from './negotiation.ts'
import { readRequestBody } from './request-body.ts'
import type { RequestObserver } from './request-observer.ts'
import { isProxyPath, parseTarget, type RequestTarget } from './request-query.ts'
import { timeoutMs, withTimeout } from './request-timeout.ts'
import { logInternalError, type Shell } from './shell.ts'
import { sendWatch } from './watch-answer.ts'

/** Answers one request. Never rejects. */
export async function serveRequest(shell: Shell, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const exchange: Exchange = { request, response, protobuf: shell.protobuf }
  const target = parseTarget(request.url ?? '/')
  const observer = shell.observe(request, target)
  shell.unanswered++
  response.once('close', () => {
    shell.unanswered--
    observer.ends(response.statusCode)
  })
  if (observer.auditId) response.setHeader('Audit-Id', observer.auditId)
  // Connections may break. Code that writes to one checks `destroyed`.
  response.on('error', () => {})
  try {
    const answer = await withTimeout(decide(shell, request, target, observer.notes), timeoutMs(target))
    if (answer.kind === 'object') observer.answers?.(answer.object)
    else if (answer.kind !== 'document') observer.streams?.(answer, 200)
    await sendAnswer(shell, exchange, target, answer, observer)
  } catch (error) {
    logInternalError(shell, request, response, error)
    observer.answers?.({ ...toStatusError(error).toStatus() })
    await sendError(exchange, error).catch(() => response.destroy())
  }
}

/** The group and version of the objects in the answer. Undefined for logs, which are text, and for proxied requests. */
function apiVersionAt({ path }: RequestTarget): string | undefined {
  if (path.endsWith('/log') || isProxyPath(path)) return undefined
  const [, core, other] = /^\/api(?:\/([^/]+)|s\/([^/]+\/[^/]+))\/./.exec(path) ?? []
  return core ?? other
}

function representationOf(row: ServedKind, { request, protobuf }: Exchange): Representation {
  return negotiate(request.headers.accept, {
    tables: row.verbs.includes('list'),
    protobuf: protobufOf(protobuf, apiVersionOf(row.resource)),
  })
}

function protobufOf(protobuf: ObjectEncoding | undefined, apiVersion: string): Offer['protobuf'] {
  if (!protobuf) return 'none'
  return protobuf.covers(apiVersion) ? 'objects' : 'metadata'
}

/** Asks the core. */
export async function decide(
  shell: Shell,
  request: IncomingMessage,
  target: RequestTarget,
  audit: AuditNotes | undefined,
  mayHaveBody = true,
): Promise<ApiResponse> {
  return shell.options.handle({
    method: request.method ?? 'GET',
    ...target,
    accept: request.headers.accept,
    userAgent: request.headers['user-agent'],
    credentials: credentialsOf(request, shell.options),
    // The body of a proxied request is for somebody else.
    readBody: mayHaveBody && !isProxyPath(target.path) ? () => readBody(shell, request, target) : undefined,
    audit,
  })
}

async function readBody({ protobuf }: Shell, request: IncomingMessage, target: RequestTarget): Promise<RequestBody> {
  // Check the Accept header before anything is written.
  const apiVersion = apiVersionAt(target)
  if (apiVersion) negotiate(request.headers.accept, { tables: true, protobuf: protobufOf(protobuf, apiVersion) })
  return readRequestBody(request, protobuf)
}

async function sendAnswer(
  shell: Shell,
  exchange: Exchange,
  target: RequestTarget,
  answer: ApiResponse,
  observer: RequestObserver,
): Promise<void> {
  switch (answer.kind) {
    case 'document':
      return answer.send ? answer.send(exchange) : sendDocumentAt(exchange, target, shell.sources)
    case 'stream':
    case 'proxy':
      return shell.forwarder.send(exchange, answer)
    case 'watch':
      return sendRunningWatch(shell, exchange, target, answer, observer)
    case 'object':
      return sendObjectAnswer(exchange, target, answer)
  }
}

function sendObjectAnswer(
  exchange: Exchange,
  target: RequestTarget,
  { code, object, row, warnings = [] }: Extract<ApiResponse, { kind: 'object' }>,
): Promise<void> {
  const headers: Record<string, string | string[]> = {}
  if (warnings.length > 0) headers.Warning = warnings.map(warningHeader)
  const isStatus = object.kind === 'Status' && object.apiVersion === 'v1'
  // In answers to its first questions (discovery, version) kubectl shows the words of a failure only when they are text.
  if (isStatus && code === 501 && !apiVersionAt(target)) return sendText(exchange, code, String(object.message))
  if (isStatus || !row) {
    const { retryAfterSeconds } = (object.details ?? {}) as StatusDetails
    if (retryAfterSeconds) headers['Retry-After'] = `${retryAfterSeconds}`
    return sendObject(
      exchange,
      code,
      object,
      negotiateStatus(exchange.request.headers.accept, exchange.protobuf !== undefined),
      headers,
    )
  }
  const representation = representationOf(row, exchange)
  const shown = represent(object, row, representation, {
    includeObject: target.query.includeObject?.[0],
    nowMs: Date.now(),
  })
  return sendObject(exchange, code, shown, representation.encoding, headers)
}

async function sendRunningWatch(
  { options, watches }: Shell,
  exchange: Exchange,
  { query }: RequestTarget,
  watch: Extract<ApiResponse, { kind: 'watch' }>,
  observer: RequestObserver,
): Promise<void> {
  const stop = () => watch.stop()
  watches.add(stop)
  try {
    await sendWatch(exchange, watch, {
      representation: representationOf(watch.row, exchange),
      includeObject: query.includeObject?.[0],
      stalledAfterMs: options.stalledWatchMs,
      onEvent: () => observer.sendsEvent?.(),
    })
  } finally {
    stop()
    watches.delete(stop)
  }
}

function warningHeader(text: string): string {
  return `299 - "${text.replace(/[\\"]/g, '\\$&').replace(/[^\x20-\x7e]/g, '?')}"`
}
