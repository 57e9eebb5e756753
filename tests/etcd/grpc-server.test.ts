/**
 * Our gRPC server with the HTTP/2 client of Node. The answers to invalid requests are those of the real etcd.
 */
import { type ClientHttp2Session, connect } from 'node:http2'
import { connect as connectSocket, type Socket } from 'node:net'
import { gzipSync } from 'node:zlib'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { type GrpcMethod, type ServerCall, serveGrpc } from '#etcd/given/grpc/grpc-call.ts'
import { Http2Connection } from '#etcd/given/grpc/http2-connection.ts'
import { unary } from '#etcd/given/server/rpc.ts'
import { listenForClients } from '#kit/etcd-api/client-listener.ts'
import { EtcdError } from '#kit/etcd-api/errors.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { GrpcError } from '#kit/http2/grpc-status.ts'

const undos: (() => void)[] = []
afterEach(() => {
  for (const undo of undos.splice(0)) undo()
})

interface Text {
  readonly text: string
}

/** Messages are plain text, and each method is named like what it does. */
const codec = {
  decode: (bytes: Buffer): Text => ({ text: bytes.toString() }),
  encode: ({ text }: Text) => Buffer.from(text),
} as unknown as Pick<GrpcMethod, 'decode' | 'encode'>

const echo = unary((request) => request)
const refuse = unary(() => {
  throw new EtcdError('NOT_FOUND', 'no such lück: 100%')
})

async function serve(methods: Record<string, GrpcMethod['serve']>, keepAliveMs = 60_000) {
  const port = await freePort()
  const connections: Http2Connection[] = []
  const services = {
    methods: new Map(Object.entries(methods).map(([name, serve]) => [`/test.Test/${name}`, { ...codec, serve }])),
    toStatus: (error: unknown) => (error instanceof GrpcError ? error : new GrpcError('UNKNOWN', String(error))),
  }
  const listener = await listenForClients(`http://127.0.0.1:${port}`, undefined, {
    http1: (socket) => socket.destroy(),
    http2(socket) {
      const onRequest = (stream: Parameters<typeof serveGrpc>[0]) => serveGrpc(stream, services)
      connections.push(new Http2Connection(socket, { onRequest, keepAliveMs, keepAliveTimeoutMs: 10 }))
    },
  })
  undos.push(() => listener.close())
  return { port, connections }
}

function client(port: number): ClientHttp2Session {
  const session = connect(`http://127.0.0.1:${port}`)
  session.on('error', () => {})
  undos.push(() => session.destroy())
  return session
}

function framed(message: string | Buffer, flag = 0): Buffer {
  const bytes = Buffer.from(message)
  const prefix = Buffer.from([flag, 0, 0, 0, 0])
  prefix.writeUInt32BE(bytes.length, 1)
  return Buffer.concat([prefix, bytes])
}

interface Answer {
  readonly status: string
  readonly message: string
  readonly text: string
}

function open(session: ClientHttp2Session, path: string, headers: Record<string, string> = {}) {
  const fixed = { ':method': 'POST', ':path': `/test.Test/${path}`, 'content-type': 'application/grpc', te: 'trailers' }
  const stream = session.request({ ...fixed, ...headers })
  stream.on('error', () => {})
  return stream
}

function call(
  session: ClientHttp2Session,
  path: string,
  body: Buffer,
  headers: Record<string, string> = {},
): Promise<Answer> {
  return new Promise((resolve) => {
    const stream = open(session, path, headers)
    const chunks: Buffer[] = []
    const said: Record<string, unknown> = {}
    stream.on('response', (headers) => void Object.assign(said, headers))
    stream.on('trailers', (headers) => void Object.assign(said, headers))
    stream.on('data', (chunk: Buffer) => chunks.push(chunk))
    stream.on('close', () => {
      const text = Buffer.concat(chunks).subarray(5).toString()
      resolve({ status: String(said['grpc-status']), message: decodeURIComponent(`${said['grpc-message']}`), text })
    })
    stream.end(body)
  })
}

describe('calls', () => {
  it('of many clients at a time get their own answers', async () => {
    const { port } = await serve({ echo })
    const session = client(port)
    const texts = Array.from({ length: 200 }, (_, place) => `${place}`.repeat(place * 10))
    const answers = await Promise.all(texts.map((text) => call(session, 'echo', framed(text))))
    expect(answers.map(({ text }) => text)).toEqual(texts)
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set(['0']))
  })

  it('may be as large as two megabytes, and an answer larger than the client allows at a time', async () => {
    const { port } = await serve({ echo })
    const text = 'x'.repeat(2 * 1024 * 1024 - 5)
    expect((await call(client(port), 'echo', framed(text))).text).toHaveLength(text.length)
  })

  it('have headers of any printable character, and longer than a frame', async () => {
    const { port } = await serve({
      headers: (call) => ({
        onEnd() {
          call.write({ text: `${call.headers.get('a')}${call.headers.get('b')?.length}` } as object)
          call.end()
        },
      }),
    })
    const printable = Array.from({ length: 95 }, (_, place) => String.fromCharCode(32 + place)).join('')
    const headers = { a: `.${printable}.`, b: 'x'.repeat(30_000) }
    expect((await call(client(port), 'headers', framed(''), headers)).text).toBe(`.${printable}.30000`)
  })

  it.each([
    ['an error of the handler', 'refuse', framed('x'), {}, '5', 'no such lück: 100%'],
    ['a method that does not exist', 'nothing', framed('x'), {}, '12', 'unknown method nothing for service test.Test'],
    [
      'a message that is too large',
      'echo',
      framed(Buffer.alloc(2_097_153)),
      {},
      '8',
      'grpc: received message larger than max (2097153 vs. 2097152)',
    ],
    [
      'a compressed message',
      'echo',
      framed(gzipSync('x'), 1),
      { 'grpc-encoding': 'gzip' },
      '12',
      'grpc: Decompressor is not installed for grpc-encoding "gzip"',
    ],
    [
      'a message that is compressed in no known way',
      'echo',
      framed('x', 1),
      {},
      '13',
      'grpc: compressed flag set with identity or empty encoding',
    ],
    ['a deadline that has passed', 'silent', framed('x'), { 'grpc-timeout': '1m' }, '4', 'context deadline exceeded'],
  ])('end with a status: %s', async (_, method, body, headers, status, message) => {
    const { port } = await serve({ echo, refuse, silent: () => ({}) })
    expect(await call(client(port), method, body, headers)).toEqual({ status, message, text: '' })
  })

  it('hear of a client that reads too slowly, and when it can receive more', async () => {
    const drained = vi.fn()
    let written = 0
    const { port } = await serve({
      pour: (call) => {
        const pour = () => {
          while (written < 50) {
            written++
            if (!call.write({ text: 'x'.repeat(100_000) } as object)) return
          }
          call.end()
        }
        const onDrain = () => {
          drained()
          pour()
        }
        return { onEnd: pour, onDrain }
      },
    })
    const stream = open(client(port), 'pour').end(framed(''))
    await expect.poll(() => written).toBe(1)
    const received: Buffer[] = []
    stream.on('data', (chunk: Buffer) => received.push(chunk))
    await new Promise((resolve) => stream.on('end', resolve))
    expect(Buffer.concat(received)).toHaveLength(50 * 100_005)
    expect(drained).toHaveBeenCalled()
  })

  it('end when the client cancels, or its connection breaks', async () => {
    const closed: string[] = []
    const { port } = await serve({
      wait: ({ headers }: ServerCall<object>) => ({ onClose: () => void closed.push(headers.get('name')!) }),
    })
    const session = client(port)
    const streams = ['a', 'b'].map((name) => open(session, 'wait', { name }))
    await Promise.all(streams.map((stream) => new Promise((resolve) => stream.once('ready', resolve))))
    streams[0]!.close(8)
    await expect.poll(() => closed).toEqual(['a'])
    session.destroy()
    await expect.poll(() => closed).toEqual(['a', 'b'])
  })
})

describe('connections', () => {
  /** A client that sends bytes, and collects what it gets until the connection ends. */
  async function send(port: number, hex: string): Promise<string> {
    const socket: Socket = connectSocket(port, '127.0.0.1')
    undos.push(() => socket.destroy())
    const received: Buffer[] = []
    socket.on('data', (bytes: Buffer) => received.push(bytes))
    socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')
    socket.write(Buffer.from(hex.replaceAll(' ', ''), 'hex'))
    await new Promise((resolve) => socket.once('close', resolve))
    return Buffer.concat(received).toString('hex')
  }
  it('are told that the server stops', async () => {
    const { port, connections } = await serve({ echo })
    const session = client(port)
    await call(session, 'echo', framed('x'))
    const told = new Promise((resolve) => session.once('goaway', (code, lastStream) => resolve([code, lastStream])))
    for (const connection of connections) connection.close()
    expect(await told).toEqual([0, 1])
  })

  it('end if the client does not answer a ping', async () => {
    const { port } = await serve({}, 10)
    expect(await send(port, '')).toContain('0000080600000000000000000000000000')
  })

  it.each([
    ['a frame is too long', '004001 00 00 00000001', 6],
    ['a ping has a wrong length', '000001 06 00 00000000 00', 6],
    ['padding is longer than the frame', '000001 01 0d 00000001 05', 1],
    ['a stream has an even number', '000001 01 05 00000002 82', 1],
    ['headers are interrupted', '000001 01 00 00000001 82 000008 06 00 00000000 0000000000000000', 1],
    ['headers are malformed', '000001 01 05 00000001 ff', 9],
    ['a window becomes too large', '000004 08 00 00000000 7fffffff', 3],
  ])('end with an error: %s', async (_, frames, code) => {
    const { port } = await serve({})
    expect(await send(port, frames)).toContain(`0000080700${'0'.repeat(16)}0000000${code}`)
  })
})
