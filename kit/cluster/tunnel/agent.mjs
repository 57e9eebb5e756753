// The far end of a tunnel (see tunnel.ts). It runs in a container, and is an HTTP/2 server on its standard input and
// output. Each request is one order: to connect to an address, or to run a program. It ends when its starter is gone.
import { spawn } from 'node:child_process'
import { createServer } from 'node:http2'
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import { Duplex } from 'node:stream'

/** @typedef {import('node:http2').ServerHttp2Stream} Stream */

const CONNECT_TIMEOUT_MS = 2_000
const TICK_MS = 5_000
/** A remote engine may never notice a dead connection, and Podman may keep the input open. Ticks are counted, because a laptop may sleep for hours. */
const MAX_TICKS_WITHOUT_PING = 24
/** The only client is trusted, and may end many connections in a second. */
const LIMITS = { maxSessionMemory: 200, streamResetBurst: 1_000_000, streamResetRate: 1_000_000 }

/** @param {Stream} stream @param {{ host: string, port: number }} address */
function connectTo(stream, { host, port }) {
  const socket = connect({ host, port, allowHalfOpen: true, noDelay: true, timeout: CONNECT_TIMEOUT_MS })
  socket.on('timeout', () => socket.destroy(new Error(`no answer within ${CONNECT_TIMEOUT_MS / 1000} seconds`)))
  socket.on('error', (error) => refuse(stream, error))
  stream.on('close', () => socket.destroySoon())
  socket.on('connect', () => {
    socket.setTimeout(0)
    if (stream.closed) return
    stream.respond()
    stream.pipe(socket).pipe(stream)
  })
}

/**
 * The request's lines are signals for the program. The response is its output, and the trailers say how it has ended.
 *
 * @param {Stream} stream @param {{ command: string[], environment: Record<string, string | null> }} order
 */
function run(stream, { command: [program = '', ...args], environment }) {
  const env = { ...process.env }
  for (const [name, value] of Object.entries(environment)) env[name] = value ?? undefined
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  child.on('error', (error) => refuse(stream, error))
  if (child.pid === undefined) return
  stream.respond({ pid: child.pid }, { waitForTrailers: true })
  for (const output of [child.stdout, child.stderr]) output.pipe(stream, { end: false })
  createInterface({ input: stream })
    .on('line', (signal) => child.kill(/** @type {NodeJS.Signals} */ (signal)))
    .on('error', () => {})
  stream.on('close', () => child.kill('SIGKILL'))
  stream.on('wantTrailers', () => stream.sendTrailers({ end: JSON.stringify([child.exitCode, child.signalCode]) }))
  child.on('close', () => stream.end())
}

/** @param {Stream} stream @param {Error} error */
function refuse(stream, { message }) {
  if (stream.headersSent || stream.closed) stream.destroy()
  else stream.respond({ ':status': 502, reason: encodeURIComponent(message) }, { endStream: true })
}

let ticksWithoutPing = 0
setInterval(() => {
  if (++ticksWithoutPing > MAX_TICKS_WITHOUT_PING) process.exit()
}, TICK_MS)
process.stdin.on('end', () => process.exit())

const server = createServer(LIMITS)
server.on('session', (session) => {
  session.on('ping', () => (ticksWithoutPing = 0))
  session.on('close', () => process.exit())
})
server.on('stream', (/** @type {Stream} */ stream, headers) => {
  stream.on('error', () => {})
  const order = JSON.parse(decodeURIComponent(String(headers.order)))
  if (headers[':path'] === '/connect') connectTo(stream, order)
  else run(stream, order)
})
// @ts-expect-error: Node joins a pair of its own streams, too, but its types know only those of the web.
server.emit('connection', Duplex.from({ readable: process.stdin, writable: process.stdout }))
