import { once } from 'node:events'
import { constants, createServer, type Http2Server, type ServerHttp2Session, type ServerHttp2Stream } from 'node:http2'
import { type AddressInfo, connect, createServer as createTcpServer, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { createRandom, type Random } from '#simulators/random.ts'
import { eventually, until } from '#testing/eventually.ts'
import { GrpcChannel, type GrpcChannelOptions } from './grpc-channel.ts'
import { encodeMessage } from './grpc-message.ts'
import { GrpcError } from './grpc-status.ts'

const HEAD = { ':status': 200, 'content-type': 'application/grpc' }
const SOON = () => Date.now() + 60_000

/** A server that does with a call whatever its path says. */
const behaviours: Record<string, (stream: ServerHttp2Stream) => void> = {
  '/echo'(stream) {
    stream.respond(HEAD, { waitForTrailers: true })
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }))
    stream.pipe(stream)
  },
  '/refuse'(stream) {
    stream.respond({ ...HEAD, 'grpc-status': '9', 'grpc-message': 'no%20such l%C3%BCck' }, { endStream: true })
  },
  '/web-page'(stream) {
    stream.respond({ ':status': 404, 'content-type': 'text/html' })
    stream.end('<h1>Not found</h1>')
  },
  '/silence'() {},
  '/drop': (stream) => stream.session?.destroy(),
  '/leave'(stream) {
    stream.session?.goaway()
    behaviours['/echo']!(stream)
  },
}

describe('a gRPC channel', () => {
  const sessions: ServerHttp2Session[] = []
  const streams: ServerHttp2Stream[] = []
  const closed: (() => void)[] = []
  let server: Http2Server
  let channel: GrpcChannel

  const open = (options: Partial<GrpcChannelOptions> = {}) => {
    const made = new GrpcChannel({ address: addressOf(server), name: 'the server', patienceMs: 5_000, ...options })
    closed.push(() => made.close())
    return made
  }
  beforeAll(async () => {
    server = createServer()
    server.on('session', (session) => sessions.push(session))
    server.on('stream', (stream: ServerHttp2Stream, headers) => {
      streams.push(stream)
      stream.on('error', () => {})
      behaviours[String(headers[':path'])]!(stream)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    channel = open()
  })
  afterEach(() => vi.useRealTimers())
  afterAll(() => {
    for (const close of closed) close()
    for (const session of sessions) session.destroy()
    server.close()
  })

  const failureOf = (path: string, deadline = SOON(), on = channel) =>
    on.call(path, Buffer.from('x'), deadline).then(
      () => expect.fail('it was answered'),
      (error: GrpcError) => error,
    )

  /** A call that is a stream, and what has come of it. */
  function converse(path: string) {
    const heard: Buffer[] = []
    let finish = (_error?: GrpcError) => {}
    const ended = new Promise<GrpcError | undefined>((resolve) => {
      finish = resolve
    })
    return {
      heard,
      ended,
      call: channel.open(path, { onMessage: (message) => void heard.push(message), onEnd: finish }),
    }
  }

  describe('with one message there, and one back', () => {
    it('returns the answers of the server, large or empty, with many calls on one connection', async () => {
      const messages = [
        Buffer.alloc(0),
        Buffer.alloc(3_000_000, 7),
        ...Array.from({ length: 50 }, (_, i) => Buffer.from([i])),
      ]
      const answers = await Promise.all(messages.map((message) => channel.call('/echo', message, SOON())))
      expect(answers.every((answer, i) => answer.equals(messages[i]!))).toBe(true)
      expect(sessions).toHaveLength(1)
    })

    it('reports the error text of the server', async () => {
      expect(await failureOf('/refuse')).toMatchObject({ code: 'FAILED_PRECONDITION', message: 'no such lück' })
    })

    it('reports an answer that is not gRPC, or too long', async () => {
      const message = 'the server did not answer with gRPC: HTTP status 404'
      expect(await failureOf('/web-page')).toMatchObject({ code: 'UNIMPLEMENTED', message })
      const small = open({ maxMessageBytes: 0 })
      expect(await failureOf('/echo', SOON(), small)).toMatchObject({ code: 'RESOURCE_EXHAUSTED' })
    })

    it('ends at the deadline, with an unknown outcome', async () => {
      // So that there is a connection: without one, the outcome would be known.
      await channel.call('/echo', Buffer.from('x'), SOON())
      const failure = await failureOf('/silence', Date.now() + 20)
      expect(failure).toMatchObject({ code: 'DEADLINE_EXCEEDED', definite: false })
    })

    it('sets no negative timer for a deadline in the past, because newer versions of Node print a warning', async () => {
      const setTimer = vi.spyOn(globalThis, 'setTimeout')
      const failure = failureOf('/silence', Date.now() - 1_000)
      const delays = setTimer.mock.calls.map(([, delayMs]) => delayMs ?? 0)
      setTimer.mockRestore()
      await failure
      expect(Math.min(...delays)).toBe(0)
    })

    it('reports an unknown outcome if the connection broke, and connects again for the next call', async () => {
      expect(await failureOf('/drop')).toMatchObject({ code: 'UNAVAILABLE', definite: false })
      expect((await channel.call('/echo', Buffer.from('again'), SOON())).toString()).toBe('again')
    })

    it('finishes calls on a connection that the server closes, and sends new ones on another', async () => {
      const before = sessions.length
      expect((await channel.call('/leave', Buffer.from('last'), SOON())).toString()).toBe('last')
      expect((await channel.call('/echo', Buffer.from('first'), SOON())).toString()).toBe('first')
      expect(sessions).toHaveLength(before + 1)
    })

    it('reports that a call which was never sent had no effect', async () => {
      const nobody = open({ address: 'http://127.0.0.1:1' })
      expect(await failureOf('/echo', SOON(), nobody)).toMatchObject({ code: 'UNAVAILABLE', definite: true })
      nobody.close()
      const message = 'No connection established to the server: the client is closed'
      expect(await failureOf('/echo', SOON(), nobody)).toMatchObject({ code: 'UNAVAILABLE', definite: true, message })
    })
  })

  describe('with streams', () => {
    it('carries messages in both directions, of any length, until both sides have ended', async () => {
      const { call, heard, ended } = converse('/echo')
      const messages = [Buffer.from('a'), Buffer.alloc(1_000_000, 'b'), Buffer.alloc(0), Buffer.from('c')]
      call.write(messages[0]!)
      await until(() => heard.length === 1, 'the first message came back')
      for (const message of messages.slice(1, -1)) call.write(message)
      call.end(messages.at(-1)!)
      expect(await ended).toBeUndefined()
      expect(heard.length === messages.length && heard.every((message, i) => message.equals(messages[i]!))).toBe(true)
    })

    it('tells the server that a call was cancelled, and reports nothing more of it', async () => {
      const { call, heard, ended } = converse('/echo')
      call.write(Buffer.from('a'))
      await until(() => heard.length === 1, 'the first message came back')
      const stream = streams.at(-1)!
      const gone = once(stream, 'close')
      call.cancel()
      call.write(Buffer.from('b'))
      expect(await ended).toMatchObject({ code: 'CANCELLED' })
      await gone
      expect(stream.rstCode).toBe(constants.NGHTTP2_CANCEL)
      expect(heard).toHaveLength(1)
    })

    it('ends with the status of a server that does not wait for the last message', async () => {
      const { call, ended } = converse('/refuse')
      call.write(Buffer.from('a'))
      expect(await ended).toMatchObject({ code: 'FAILED_PRECONDITION' })
    })

    it('pings a server that is silent for ten seconds, but only while a call is open', async () => {
      vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval', 'setTimeout', 'clearTimeout'] })
      const quiet = open()
      const answer = quiet.call('/echo', Buffer.from('a'), SOON())
      await answer
      const pinged = vi.fn()
      sessions.at(-1)!.on('ping', pinged)
      const pass = async (ms: number) => {
        vi.advanceTimersByTime(ms)
        // The answer to another ping comes after everything that was sent before.
        await new Promise((resolve) => sessions.at(-1)!.ping(resolve))
      }
      await pass(60_000)
      expect(pinged).not.toHaveBeenCalled()
      quiet.open('/silence', { onMessage() {}, onEnd() {} })
      await pass(9_000)
      expect(pinged).not.toHaveBeenCalled()
      await pass(10_500)
      expect(pinged).toHaveBeenCalledOnce()
    })
  })

  describe('to a server that breaks the rules', () => {
    /** Only connections, without HTTP/2. */
    async function listen(onConnection: (socket: Socket) => void, path?: string) {
      const rude = createTcpServer((socket) => {
        socket.on('error', () => {})
        closed.push(() => socket.destroy())
        onConnection(socket)
      })
      await once(path ? rude.listen(path) : rude.listen(0, '127.0.0.1'), 'listening')
      closed.push(() => rude.close())
      return rude
    }

    it('reports that there was no answer if connections break at once', async () => {
      const rude = await listen((socket) => socket.resetAndDestroy())
      for (let attempt = 0; attempt < 50; attempt++) {
        const refused = open({ address: addressOf(rude) })
        expect(await failureOf('/echo', SOON(), refused)).toMatchObject({ code: 'UNAVAILABLE', definite: true })
      }
    })

    it('gives up one that accepts connections and sends nothing, and reports that the call had no effect', async () => {
      const hung = open({ address: addressOf(await listen(() => {})), patienceMs: 50 })
      expect(await failureOf('/echo', Date.now() + 3_600_000, hung)).toMatchObject({
        code: 'UNAVAILABLE',
        definite: true,
        message: 'No connection established to the server: no answer in time',
      })
    })

    it('gives up one that answers neither calls nor pings, with an unknown outcome', async () => {
      const sockets: Socket[] = []
      const relay = await listen((socket) => {
        const onward = connect((server.address() as AddressInfo).port, '127.0.0.1')
        socket.pipe(onward)
        onward.on('error', () => {}).pipe(socket)
        sockets.push(socket, onward)
      })
      const relayed = open({ address: addressOf(relay), patienceMs: 1_000 })
      await eventually(() => relayed.call('/echo', Buffer.from('x'), SOON()))
      // As if the process had been stopped: connections stand, and nothing is read or written.
      for (const socket of sockets) socket.unpipe().pause()
      expect(await failureOf('/echo', Date.now() + 3_600_000, relayed)).toMatchObject({
        code: 'UNAVAILABLE',
        definite: false,
        message: 'the server did not answer: it has not answered a ping',
      })
      for (const socket of sockets) socket.destroy()
    })

    it('fails only its own calls, whatever the server sends', async () => {
      const random = createRandom(7)
      const settings = Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0])
      const rude = await listen((socket) => {
        socket.write(settings)
        socket.once('data', () => {
          for (let i = 0; i < 20; i++) socket.write(randomFrame(random))
          socket.end()
        })
      })
      for (let attempt = 0; attempt < 60; attempt++) {
        const answer = open({ address: addressOf(rude) }).call('/echo', Buffer.from('x'), SOON())
        await answer.catch((error) => expect(error).toBeInstanceOf(GrpcError))
      }
    })
  })

  it('works over Unix sockets', async () => {
    const path = join(tmpdir(), `grpc-channel-${process.pid}.sock`)
    const local = createServer()
    local.on('stream', (stream: ServerHttp2Stream) => behaviours['/echo']!(stream))
    await once(local.listen(path), 'listening')
    const near = open({ address: `unix://${path}` })
    expect((await near.call('/echo', Buffer.from('near'), SOON())).toString()).toBe('near')
    near.close()
    local.close()
  })
})

function addressOf(server: Server): string {
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** With the number of the first call, or of the connection. */
function randomFrame({ below }: Random): Buffer {
  const content = Buffer.from(Array.from({ length: below(12) }, () => below(256)))
  const head = Buffer.from([0, 0, content.length, below(11), below(64), 0, 0, 0, below(2)])
  return Buffer.concat([head, below(4) === 0 ? encodeMessage(content) : content])
}
