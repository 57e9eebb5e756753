/**
 * One gRPC call, as its client sees it: messages in both directions, and a status at the end.
 * Source: gRPC over HTTP/2 (`doc/PROTOCOL-HTTP2.md`); `doc/http-grpc-status-mapping.md`.
 */
import type { Http2Connection, Outcome, Request, RequestListener } from './client-connection.ts'
import { encodeMessage, MessageReader } from './grpc-message.ts'
import { codeNameOf, type GrpcCodeName, GrpcError } from './grpc-status.ts'
import type { Headers } from './hpack.ts'

export interface CallListener {
  onMessage(message: Buffer): void
  /** Called once, for any reason. Without an error, the server has answered everything. */
  onEnd(error?: GrpcError): void
}

export interface CallOptions {
  readonly path: string
  /** gRPC calls them metadata. */
  readonly headers?: Readonly<Record<string, string>> | undefined
  /** In milliseconds since 1970; can be infinite. */
  readonly deadline: number
  /** Of the server, for error messages. */
  readonly name: string
  /** How long the server may take to accept the connection. */
  readonly patienceMs: number
  readonly maxMessageBytes: number
}

export class ClientCall implements RequestListener {
  readonly #connection: Http2Connection
  readonly #listener: CallListener
  readonly #options: CallOptions
  readonly #reader: MessageReader
  readonly #request: Request
  #timer: NodeJS.Timeout | undefined
  #isOver = false

  constructor(connection: Http2Connection, options: CallOptions, listener: CallListener) {
    const { path, headers, deadline, maxMessageBytes, patienceMs } = options
    this.#connection = connection
    this.#listener = listener
    this.#options = options
    this.#reader = new MessageReader(maxMessageBytes)
    this.#request = connection.open(path, this, headers)
    this.#waitUntil(connection.isReady ? deadline : Math.min(deadline, Date.now() + patienceMs))
  }

  write(message: Uint8Array): void {
    if (!this.#isOver) this.#connection.write(this.#request, encodeMessage(message), false)
  }

  /** Sends the last message. */
  end(message: Uint8Array): void {
    if (!this.#isOver) this.#connection.write(this.#request, encodeMessage(message), true)
  }

  cancel(): void {
    this.#giveUp(new GrpcError('CANCELLED', 'the call was cancelled'))
  }

  onData(bytes: Buffer): void {
    const { fields } = this.#request
    if (fields.get('content-type')?.startsWith('application/grpc')) this.#reader.add(bytes)
    else this.#giveUp(notGrpc(fields, this.#options.name))
    for (let message = this.#next(); message && !this.#isOver; message = this.#next()) this.#listener.onMessage(message)
  }

  onEnd(outcome: Outcome): void {
    this.#finish(failureOf(outcome, this.#options.name))
  }

  #next(): Buffer | undefined {
    try {
      return this.#reader.next()
    } catch (error) {
      this.#giveUp(error as GrpcError)
    }
  }

  #waitUntil(timeMs: number): void {
    const delayMs = Math.max(0, timeMs - Date.now())
    if (delayMs < Number.POSITIVE_INFINITY) this.#timer = setTimeout(() => this.#timeOut(), delayMs)
  }

  #timeOut(): void {
    const { name, deadline } = this.#options
    if (this.#request.id === 0) this.#giveUp(notConnected(name, 'no answer in time'))
    else if (Date.now() < deadline) this.#waitUntil(deadline)
    else this.#giveUp(new GrpcError('DEADLINE_EXCEEDED', `${name} did not answer in time`))
  }

  #giveUp(error: GrpcError): void {
    if (this.#isOver) return
    this.#connection.cancel(this.#request)
    this.#finish(error)
  }

  #finish(error: GrpcError | undefined): void {
    this.#isOver = true
    clearTimeout(this.#timer)
    this.#listener.onEnd(error)
  }
}

/** The call was not sent, so it had no effect. */
export function notConnected(name: string, why: string): GrpcError {
  return new GrpcError('UNAVAILABLE', `No connection established to ${name}: ${why}`, true)
}

/** Undefined when the call was answered with OK. */
function failureOf(outcome: Outcome, name: string): GrpcError | undefined {
  if (outcome.kind === 'refused') return notConnected(name, outcome.why)
  if (outcome.kind === 'lost') return new GrpcError('UNAVAILABLE', `${name} did not answer: ${outcome.why}`)
  const code = outcome.fields.get('grpc-status')
  if (code === '0') return undefined
  if (code !== undefined)
    return new GrpcError(codeNameOf(code), percentDecoded(outcome.fields.get('grpc-message') ?? ''))
  return notGrpc(outcome.fields, name)
}

function notGrpc(fields: Headers, name: string): GrpcError {
  const status = fields.get(':status') ?? ''
  const message = `${name} did not answer with gRPC: HTTP status ${status}`
  return new GrpcError(CODES_BY_HTTP_STATUS[status] ?? 'UNKNOWN', message)
}

const CODES_BY_HTTP_STATUS: Readonly<Record<string, GrpcCodeName>> = {
  400: 'INTERNAL',
  401: 'UNAUTHENTICATED',
  403: 'PERMISSION_DENIED',
  404: 'UNIMPLEMENTED',
  429: 'UNAVAILABLE',
  502: 'UNAVAILABLE',
  503: 'UNAVAILABLE',
  504: 'UNAVAILABLE',
}

function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
