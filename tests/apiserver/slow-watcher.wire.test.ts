/**
 * Two clients watch the same objects over real connections, and one of them never reads. The complete server runs, with all its buffers.
 *
 * @module-tag own-process
 */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { afterAll, beforeAll, describe, expect, onTestFinished } from 'vitest'
import { labTest } from '#testing/lab-test.ts'
import { collectGarbage } from '../testing/collect-garbage.ts'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const UPDATES = 200
/** Together far more than the sockets between take: these end up in the server, if it keeps what a client does not read. */
const PADDING = 'x'.repeat(100_000)
const MEGABYTE = 1024 * 1024

describe('a watcher that does not read', () => {
  let server: PlainServer
  let silent: Socket

  beforeAll(async () => {
    server = await startPlainServer()
  })
  afterAll(async () => {
    silent?.destroy()
    await server?.stop()
  })

  labTest(
    'does not delay others, and needs no memory',
    {
      scenario: 'Two clients watch the same ConfigMap. One of them never reads, while 20 MB of changes happen.',
      rule: 'The other client gets every change at once. The server keeps only its history, and no copies for the slow client.',
      source: 'apiserver pkg/storage/cacher/cache_watcher.go',
      timeoutMs: 60_000,
    },
    async () => {
      const { body } = await server.ask(CONFIG_MAPS, { method: 'POST', body: { metadata: { name: 'busy' } } })
      const path = `${CONFIG_MAPS}?watch=true&resourceVersion=${body.metadata?.resourceVersion}`
      silent = connect(Number(new URL(server.url).port), '127.0.0.1')
      silent.pause()
      silent.on('error', () => {})
      silent.write(`GET ${path} HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer admin\r\n\r\n`)
      const reading = server.watch(path, UPDATES)
      await collectGarbage()
      const buffersBefore = process.memoryUsage().external

      for (let update = 1; update <= UPDATES; update++) {
        const patch = { method: 'PATCH', headers: { 'Content-Type': 'application/merge-patch+json' } }
        const { status } = await server.ask(`${CONFIG_MAPS}/busy`, {
          ...patch,
          body: { data: { padding: PADDING, update: `${update}` } },
        })
        expect(status).toBe(200)
      }

      const lines = await reading
      const updates = lines.map(({ object }) => (object.data as Record<string, string>).update)
      expect(updates).toEqual(Array.from({ length: UPDATES }, (_, i) => `${i + 1}`))
      await collectGarbage()
      // Texts waiting for a connection would be bytes outside of the heap by then; 20 MB of them, had they been kept.
      expect(process.memoryUsage().external - buffersBefore).toBeLessThan(10 * MEGABYTE)
    },
  )

  labTest(
    'waits with a piece of a large object, and not with a copy for each',
    {
      scenario: 'An object has a megabyte. Forty clients watch it, and none of them reads.',
      rule: 'What waits for a client that does not read is limited. After ten seconds, its watch ends.',
      source:
        'apiserver pkg/storage/cacher/cache_watcher.go (there: an event that does not fit into the buffer ends the watch)',
      timeoutMs: 60_000,
    },
    async () => {
      const data = { padding: 'x'.repeat(MEGABYTE - 10_000) }
      for (const name of ['large-1', 'large-2', 'large-3', 'large-4', 'large-5'])
        expect((await server.ask(CONFIG_MAPS, { method: 'POST', body: { metadata: { name }, data } })).status).toBe(201)
      await collectGarbage()
      const memory = () => process.memoryUsage().arrayBuffers + process.memoryUsage().heapUsed
      const before = memory()
      const watching = Array.from({ length: 40 }, () => {
        const socket = connect(Number(new URL(server.url).port), '127.0.0.1').pause()
        socket.on('error', () => {})
        socket.write(`GET ${CONFIG_MAPS}?watch=true HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer admin\r\n\r\n`)
        return socket
      })
      onTestFinished(() => {
        for (const socket of watching) socket.destroy()
      })
      // Each watch is awaited by itself: on a busy machine, the first one ends before the last one has started.
      await Promise.all(watching.map((socket) => once(socket, 'readable')))
      for (const socket of watching) expect(String(socket.read(12))).toBe('HTTP/1.1 200')
      await collectGarbage()
      expect(memory() - before).toBeLessThan(50 * MEGABYTE)
      const metrics = async () => (await server.ask('/metrics')).text
      await expect.poll(metrics, { interval: 1000 }).toMatch(/^apiserver_longrunning_requests\{.*"configmaps".*\} 0$/m)
    },
  )
})
