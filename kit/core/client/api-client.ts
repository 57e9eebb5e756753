/**
 * Kubernetes REST with JSON, over one pool of kept-alive connections.
 *
 * Guarantees: a `Status` answer becomes a StatusError with the server's reason; a connection that breaks before the answer
 * becomes a ConnectionError (the write may have happened); a watch that the server ends, ends. `retry.ts` gives
 * requests their deadline, and repeats them.
 */

import http from 'node:http'
import https from 'node:https'
import { isIP } from 'node:net'
import { type ConnectionOptions, checkServerIdentity, createSecureContext, type SecureContext } from 'node:tls'
import { type Status, StatusError } from '../api/status-error.ts'
import { type ApiClient, ConnectionError } from '../contracts/api-client.ts'
import { asGoWrites } from '../go-json.ts'
import { jsonLines } from './json-lines.ts'
import type { Connection } from './kubeconfig.ts'
import { type ApiCall, createRestClient, type Transport } from './rest-client.ts'
import { type RetryOptions, withRetries } from './retry.ts'

/**
 * @param userAgent names the component in the API server's logs and managed fields.
 * @param maxConnections for requests that end soon. If all are in use, a request waits. Each watch has its own.
 */
export function createApiClient(
  connection: Connection,
  userAgent = 'brain-and-muscle',
  maxConnections = Number.POSITIVE_INFINITY,
  retries: RetryOptions = {},
): ApiClient {
  const base = new URL(connection.server)
  const host = base.hostname.replace(/^\[(.*)\]$/, '$1')
  const pathPrefix = base.pathname.replace(/\/$/, '')
  const transport = base.protocol === 'http:' ? http : https
  const agentOptions = {
    keepAlive: true,
    // Read once. Node would otherwise read certificates and key again for each connection, which takes longer than the rest of it.
    ...(transport === https && { secureContext: secureContextOf(connection) }),
    ...serverCheckOf(connection),
  }
  const agent = new transport.Agent({ ...agentOptions, maxSockets: maxConnections })
  // Without a limit, a watch takes the connection of the list before it, which saves a TLS handshake.
  const watchAgent = Number.isFinite(maxConnections) ? new transport.Agent(agentOptions) : agent

  async function send(call: ApiCall, agent: http.Agent, signal?: AbortSignal): Promise<http.IncomingMessage> {
    if (connection.listening) await connection.listening
    const body = call.body === undefined ? undefined : Buffer.from(asGoWrites(JSON.stringify(call.body)))
    const { accept = 'application/json' } = call
    const headers: http.OutgoingHttpHeaders = { accept, 'user-agent': userAgent }
    const token = typeof connection.token === 'function' ? await connection.token() : connection.token
    if (token) headers.authorization = `Bearer ${token}`
    if (body) {
      headers['content-type'] = call.contentType ?? 'application/json'
      headers['content-length'] = body.length
    }
    return new Promise((resolve, reject) => {
      const request = transport.request(
        {
          agent,
          headers,
          method: call.method,
          host,
          port: base.port,
          path: pathPrefix + call.path + queryString(call.query),
        },
        resolve,
      )
      // A listener of our own, taken off when the answer ends: the `signal` option of node:http would add one per request.
      const abort = () => request.destroy()
      signal?.addEventListener('abort', abort, { once: true })
      request.on('close', () => signal?.removeEventListener('abort', abort))
      request.on('error', (error) =>
        reject(
          new ConnectionError(`${call.method} ${base.origin}${pathPrefix}${call.path}: ${error.message}`, {
            cause: error,
          }),
        ),
      )
      if (signal?.aborted) abort()
      request.end(body)
    })
  }

  async function call<T>(request: ApiCall, signal?: AbortSignal): Promise<T> {
    const response = await send(request, agent, signal)
    const text = await readText(response, request)
    if ((response.statusCode ?? 500) >= 400) throw statusErrorFrom(response, text)
    // A container's log is no object.
    if (response.headers['content-type']?.startsWith('text/plain')) return text as T
    return (text === '' ? undefined : JSON.parse(text)) as T
  }

  const watch: Transport['watch'] = async function* (request, signal) {
    const response = await send(request, watchAgent, signal)
    if (response.statusCode !== 200) throw statusErrorFrom(response, await readText(response, request))
    try {
      for await (const line of jsonLines(response)) yield line as { type: string; object: unknown }
    } catch (error) {
      if (!signal.aborted) throw new ConnectionError(`watch ${request.path}: ${(error as Error).message}`)
    } finally {
      response.destroy()
    }
  }

  function close(): void {
    agent.destroy()
    watchAgent.destroy()
  }

  return createRestClient(withRetries({ call, watch, close }, retries))
}

/** How the server's certificate is checked, as options of `tls.connect`. */
export function serverCheckOf({ insecureSkipTlsVerify, tlsServerName: name }: Connection): ConnectionOptions {
  const rejectUnauthorized = !insecureSkipTlsVerify
  if (!name) return { rejectUnauthorized }
  // TLS sends no IP address as a server name.
  const servername = isIP(name) ? '' : name
  return {
    rejectUnauthorized,
    servername,
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  }
}

function secureContextOf({ certificateAuthority, clientCertificate, clientKey }: Connection): SecureContext {
  return createSecureContext({ ca: certificateAuthority, cert: clientCertificate, key: clientKey })
}

function queryString(query: ApiCall['query'] = {}): string {
  const given = Object.entries(query).filter(
    (pair): pair is [string, string] => pair[1] !== undefined && pair[1] !== '',
  )
  return given.length === 0 ? '' : `?${new URLSearchParams(given)}`
}

async function readText(response: http.IncomingMessage, call: ApiCall): Promise<string> {
  const chunks: Buffer[] = []
  try {
    for await (const chunk of response) chunks.push(chunk as Buffer)
  } catch (error) {
    throw new ConnectionError(`${call.method} ${call.path}: the answer broke off: ${(error as Error).message}`)
  }
  return Buffer.concat(chunks).toString('utf8')
}

/** Flow control and proxies name their pause only in the header `Retry-After`, so it is copied into the details. */
function statusErrorFrom({ statusCode = 500, headers }: http.IncomingMessage, text: string): StatusError {
  const status = parseStatus(statusCode, text)
  const retryAfterSeconds = Number(headers['retry-after'])
  return StatusError.from(
    retryAfterSeconds > 0 ? { ...status, details: { retryAfterSeconds, ...status.details } } : status,
  )
}

function parseStatus(code: number, text: string): Partial<Status> {
  try {
    const status = JSON.parse(text) as Partial<Status>
    if (status.kind === 'Status') return status
  } catch {
    // Not JSON: a proxy or another server answered. Its text is all there is to say.
  }
  return { code, message: `the server answered ${code}: ${text.slice(0, 500)}` }
}
