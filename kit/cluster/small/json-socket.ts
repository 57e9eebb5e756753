/**
 * How the members of the small etcd and their clients talk: lines of JSON over TLS. Both ends must show a certificate
 * of the same authority.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { connect, createServer, type Server, type TLSSocket } from 'node:tls'

export interface TlsFiles {
  readonly certFile: string
  readonly keyFile: string
  readonly caFile: string
}

export interface JsonSocket<Sent, Received> {
  send(value: Sent): void
  onValue(listener: (value: Received) => void): void
  onClose(listener: () => void): void
}

/** A reader that is so far behind is disconnected. */
const MAX_UNSENT_BYTES = 64 * 1024 * 1024
const HANDSHAKE_TIMEOUT_MS = 5_000

export async function listen<Sent, Received>(
  url: string,
  tls: TlsFiles,
  onConnection: (socket: JsonSocket<Sent, Received>) => void,
): Promise<Server> {
  const { hostname, port } = new URL(url)
  const options = { ...read(tls), requestCert: true, rejectUnauthorized: true, handshakeTimeout: HANDSHAKE_TIMEOUT_MS }
  const server = createServer(options, (socket) => onConnection(withJson(socket)))
  server.on('tlsClientError', (_error, socket) => socket.destroy())
  await once(server.listen(Number(port), hostname), 'listening')
  return server
}

/** Returns a function that gives the open connection to this address, and makes a new one when the last has closed. */
export function dialer<Sent, Received>(url: string, tls: TlsFiles): () => Promise<JsonSocket<Sent, Received>> {
  const { hostname: host, port } = new URL(url)
  let current: Promise<JsonSocket<Sent, Received>> | undefined
  async function dial(): Promise<JsonSocket<Sent, Received>> {
    const socket = connect({ host, port: Number(port), ...read(tls) })
    socket.once('close', () => {
      current = undefined
    })
    socket.setTimeout(HANDSHAKE_TIMEOUT_MS, () => socket.destroy(new Error(`${url} does not answer`)))
    await once(socket, 'secureConnect')
    return withJson(socket.setTimeout(0))
  }
  return () => (current ??= dial())
}

function read({ certFile, keyFile, caFile }: TlsFiles) {
  return { cert: readFileSync(certFile), key: readFileSync(keyFile), ca: readFileSync(caFile) }
}

function withJson<Sent, Received>(socket: TLSSocket): JsonSocket<Sent, Received> {
  const lines = createInterface({ input: socket.setNoDelay() })
  // An error closes the socket, which is all that its users need to know.
  for (const emitter of [socket, lines]) emitter.on('error', () => {})
  return {
    send(value) {
      if (socket.writableLength > MAX_UNSENT_BYTES) socket.destroy()
      else socket.write(lineOf(value))
    },
    onValue(listener) {
      lines.on('line', (line) => {
        const value = parse(line)
        if (value) listener(value as Received)
        else socket.destroy()
      })
    },
    onClose: (listener) => void socket.once('close', listener),
  }
}

/** JSON allows Unicode's own line separators in a string, but `readline` ends a line at them. */
function lineOf(value: unknown): string {
  return `${JSON.stringify(value).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`
}

/** Undefined for half a line, which a sender leaves when it is killed. */
function parse(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}
