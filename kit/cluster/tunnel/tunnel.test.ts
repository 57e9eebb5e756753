/** A mock engine whose connection to the container never ends, as with Rancher Desktop and Podman on Windows. */
import { Duplex } from 'node:stream'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { openTunnel, type Tunnel } from './tunnel.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

async function open(wait: () => Promise<unknown>): Promise<Tunnel> {
  const socket = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() })
  const modem = {
    dial: (_: unknown, done: (error: null, socket: Duplex) => void) => done(null, socket),
    demuxStream() {},
  }
  const container = { modem, wait, start: async () => {}, remove: async () => {} }
  const tunnel = await openTunnel({ modem, createContainer: async () => container } as never, {})
  onTestFinished(() => tunnel.close())
  return tunnel
}

it.each([
  ['has exited', async () => ({ StatusCode: 1 })],
  ['has removed itself', () => Promise.reject({ statusCode: 404 })],
])('a tunnel breaks when its container %s', async (_, wait) => {
  const tunnel = await open(wait)
  await vi.runAllTimersAsync()
  await tunnel.broken
  await expect(tunnel.run(['true'])).rejects.toThrow('its container has ended')
})

it('an order to a container that is stuck fails', async () => {
  const tunnel = await open(() => new Promise(() => {}))
  const failure = expect(tunnel.run(['true'])).rejects.toThrow('its container did not answer within 120 seconds')
  await vi.runAllTimersAsync()
  await failure
})
