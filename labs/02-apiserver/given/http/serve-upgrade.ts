/**
 * Requests that switch to another protocol: exec, attach, port-forward, and watches and logs over WebSockets. Connects the two
 * sides. If that fails, the client gets a normal HTTP answer with a `Status`. It is written by hand, because after an
 * upgrade request Node has only the socket.
 */

import { STATUS_CODES } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiResponse } from '#kit/contracts/apiserver.ts'
import { toStatusError } from '../errors.ts'
import type { Upgrade } from './answer.ts'
import { negotiate } from './negotiation.ts'
import { parseTarget, type RequestTarget } from './request-query.ts'
import { REQUEST_TIMEOUT_MS, withTimeout } from './request-timeout.ts'
import { decide } from './serve-request.ts'
import { logInternalError, type Shell } from './shell.ts'
import { eventLine, eventPresenter, STALLED_AFTER_MS } from './watch-answer.ts'

/** Never rejects. */
export async function serveUpgrade(shell: Shell, client: Upgrade): Promise<void> {
  const { request, socket } = client
  socket.on('error', () => socket.destroy())
  const target = parseTarget(request.url ?? '/')
  const observer = shell.observe(request, target)
  let code = 101
  socket.once('close', () => observer.ends(code))
  try {
    const answer = await withTimeout(decide(shell, request, target, observer.notes, false), REQUEST_TIMEOUT_MS)
    if (answer.kind === 'object') {
      code = answer.code
      observer.answers?.(answer.object)
      return refuseUpgrade(socket, answer.code, answer.object)
    }
    observer.streams?.(answer, code)
    if (answer.kind === 'watch') return await watchOverSocket(shell, client, target, answer)
    if (answer.kind === 'document') {
      throw new StatusError(400, 'BadRequest', `unable to upgrade: ${target.path} does not speak another protocol`)
    }
    await shell.forwarder.connect(client, answer)
  } catch (error) {
    logInternalError(shell, request, socket, error)
    const status = toStatusError(error)
    code = status.code
    observer.answers?.({ ...status.toStatus() })
    refuseUpgrade(socket, status.code, status.toStatus())
  }
}

/** Messages from the client are ignored; it only closes the connection. */
const sockets = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload: 1024 })

/**
 * A watch over a WebSocket: one event, one message of text. For browsers, which cannot read a chunked answer piece by piece
 * everywhere. As for chunked watches, the next event is asked for only when the last one has been taken, and a client that takes
 * nothing for ten seconds is cut off.
 *
 * Source: apiserver `pkg/endpoints/handlers/watch.go` (HandleWS).
 */
async function watchOverSocket(
  shell: Shell,
  { request, socket, head }: Upgrade,
  { query }: RequestTarget,
  watch: Extract<ApiResponse, { kind: 'watch' }>,
): Promise<void> {
  const stop = () => watch.stop()
  shell.watches.add(stop)
  shell.unanswered++
  try {
    const representation = negotiate(request.headers.accept, { tables: true, protobuf: 'none' })
    const client = await new Promise<WebSocket | undefined>((resolve) => {
      // The handshake may not be valid. The client has already got the error then.
      socket.once('close', () => resolve(undefined))
      sockets.handleUpgrade(request, socket, head, resolve)
    })
    if (!client) return
    client.on('error', () => client.terminate())
    client.once('close', stop)
    const shown = eventPresenter(watch, { representation, includeObject: query.includeObject?.[0] })
    for await (const event of watch.events) {
      if (client.readyState !== client.OPEN) return
      const cutOff = setTimeout(() => client.terminate(), STALLED_AFTER_MS)
      await new Promise<void>((resolve) => client.send(eventLine(event.type, shown(event)).trimEnd(), () => resolve()))
      clearTimeout(cutOff)
    }
    client.close()
  } finally {
    stop()
    shell.watches.delete(stop)
    shell.unanswered--
  }
}

function refuseUpgrade(socket: Duplex, code: number, status: object): void {
  if (!socket.writable) {
    socket.destroy()
    return
  }
  const body = JSON.stringify(status)
  const head = [
    `HTTP/1.1 ${code} ${STATUS_CODES[code] ?? 'Error'}`,
    'Connection: close',
    'Content-Type: application/json',
    `Content-Length: ${Buffer.byteLength(body)}`,
  ]
  sendLastAnswer(socket, `${head.join('\r\n')}\r\n\r\n${body}`)
}

const TIMEOUT_MS = 1_000

/** If the client does not close the connection after that, the server does. */
export function sendLastAnswer(socket: Duplex, lastAnswer: string): void {
  socket.end(lastAnswer)
  // Discard the rest of the request, so that its end is noticed.
  socket.resume()
  const hangUp = setTimeout(() => socket.destroy(), TIMEOUT_MS)
  socket.once('close', () => clearTimeout(hangUp))
}
