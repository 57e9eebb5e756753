import { once } from 'node:events'
import { createServer, type IncomingMessage, type RequestOptions, request } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import { startRelay } from './service-relay.ts'

/** The Service repeats each request, and each message of a WebSocket. */
async function relayToService({ isDown = false } = {}) {
  const service = createServer(async (incoming, response) => {
    response.setHeader('Set-Cookie', ['a=1', 'b=2'])
    response.end(`${incoming.method} ${incoming.url} ${await text(incoming)}`)
  })
  new WebSocketServer({ server: service }).on('connection', (socket) =>
    socket.on('message', (data) => socket.send(data)),
  )
  await once(service.listen(0, '127.0.0.1'), 'listening')
  const counted = { connections: 0 }
  const relay = await startRelay(async () => {
    counted.connections++
    if (isDown) throw new Error('connection refused')
    return connect((service.address() as AddressInfo).port, '127.0.0.1')
  })
  onTestFinished(() => {
    relay.stop()
    service.close()
  })
  async function ask(options: RequestOptions, body?: string) {
    const [response] = (await once(request(relay.url, options).end(body), 'response')) as [IncomingMessage]
    return { status: response.statusCode, cookies: response.headers['set-cookie'], body: await text(response) }
  }
  return { counted, ask, url: relay.url }
}

it('listens on loopback, and gives each request a connection of its own', async () => {
  const { counted, ask, url } = await relayToService()
  expect(new URL(url).hostname).toBe('127.0.0.1')
  const answer = await ask({ method: 'POST', path: '/cart?x=1' }, 'socks')
  expect(answer).toEqual({ status: 200, cookies: ['a=1', 'b=2'], body: 'POST /cart?x=1 socks' })
  await ask({})
  expect(counted.connections).toBe(2)
})

it('tells a browser to load the page again while the Service does not answer', async () => {
  const { url } = await relayToService({ isDown: true })
  expect((await fetch(url)).headers.get('Refresh')).toBe('1')
  expect((await fetch(url, { method: 'POST' })).headers.has('Refresh')).toBe(false)
})

it('passes a failure on without asking again', async () => {
  const { counted, ask } = await relayToService({ isDown: true })
  expect(await ask({})).toMatchObject({ status: 502, body: expect.stringContaining('connection refused') })
  expect(counted.connections).toBe(1)
})

it('passes a WebSocket on', async () => {
  const { url } = await relayToService()
  const socket = new WebSocket(url)
  await once(socket, 'open')
  socket.send('hello')
  expect(String((await once(socket, 'message'))[0])).toBe('hello')
  socket.terminate()
})

it.each([
  { headers: { Host: 'shop.example' } },
  { headers: { Host: 'shop.example', Connection: 'Upgrade', Upgrade: 'websocket' } },
  { path: 'http://shop.example/' },
])('refuses %o', async (options) => {
  const { counted, ask } = await relayToService()
  expect((await ask(options)).status).toBe(403)
  expect(counted.connections).toBe(0)
})
