import { once } from 'node:events'
import { createServer, type Http2Server, type ServerHttp2Stream, type Settings } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { afterEach, describe, expect, it } from 'vitest'
import { Http2Connection, type Outcome } from './client-connection.ts'

/** Node's own server is the judge: it ends connections that break the rules. */
describe('an HTTP/2 connection', () => {
  const opened: { connection: Http2Connection; server: Http2Server }[] = []
  afterEach(() => {
    for (const { connection, server } of opened.splice(0)) {
      connection.destroy('the test is over')
      server.close()
    }
  })

  async function connectTo(onStream: (stream: ServerHttp2Stream, body: Buffer) => void, settings: Settings = {}) {
    const server = createServer({ settings })
    server.on('stream', (stream: ServerHttp2Stream) => {
      const chunks: Buffer[] = []
      stream.on('error', () => {})
      stream.on('data', (chunk: Buffer) => chunks.push(chunk))
      stream.on('end', () => onStream(stream, Buffer.concat(chunks)))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const connection = new Http2Connection(url)
    opened.push({ connection, server })
    return (message: Buffer) =>
      new Promise<Outcome & { readonly body: Buffer }>((resolve) => {
        const received: Buffer[] = []
        const onEnd = (outcome: Outcome) => resolve({ ...outcome, body: Buffer.concat(received) })
        const request = connection.open('/', { onData: (bytes) => void received.push(bytes), onEnd })
        connection.write(request, message, true)
      })
  }

  it('keeps to the limits of the server: two requests at a time, ten bytes before it must wait', async () => {
    let running = 0
    let most = 0
    const settings = { maxConcurrentStreams: 2, initialWindowSize: 10 }
    const post = await connectTo((stream, body) => {
      most = Math.max(most, ++running)
      setImmediate(() => {
        running--
        stream.end(body)
      })
    }, settings)
    const messages = Array.from({ length: 8 }, (_, i) => Buffer.alloc(i * 9, i))
    const outcomes = await Promise.all(messages.map(post))
    expect(outcomes.map(({ body }) => body)).toEqual(messages)
    expect(most).toBeLessThanOrEqual(2)
  })

  it('reads header fields with every printable character (RFC 7541, Appendix B)', async () => {
    const printable = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i)).join('')
    // Longer texts have their length in several bytes.
    const text = `a${printable.repeat(4)}z`
    const post = await connectTo((stream) => stream.respond({ 'grpc-message': text }, { endStream: true }))
    const outcome = await post(Buffer.alloc(0))
    expect(outcome.kind === 'answered' && outcome.fields.get('grpc-message')).toBe(text)
  })

  it('says which requests a server that is leaving has not looked at', async () => {
    const post = await connectTo((stream) => {
      if (stream.id !== 1) return
      stream.session?.goaway(0, 1)
      stream.end('last')
    })
    const outcomes = await Promise.all([post(Buffer.alloc(0)), post(Buffer.alloc(100_000))])
    expect(outcomes.map(({ kind }) => kind)).toEqual(['answered', 'refused'])
  })
})
