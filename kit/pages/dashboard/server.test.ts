import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { createInterface } from 'node:readline'
import { expect, it, onTestFinished } from 'vitest'
import type { ClusterView } from './cluster-view.ts'
import { startDashboardServer } from './server.ts'

const CHANGES = 200

it('a page that has not read for a while gets the newest view, and not all that it has missed', async () => {
  let number = 0
  let tell = () => {}
  const server = await startDashboardServer({
    port: 0,
    page: '',
    view: () => ({ number, padding: 'x'.repeat(200_000) }) as unknown as ClusterView,
    onChange(listener) {
      tell = listener
      return () => {}
    },
    answer: async () => ({}),
    journey: () => '',
  })
  onTestFinished(() => server.stop())
  const [response] = (await once(get(server.address.replace('/?', '/changes?')), 'response')) as [IncomingMessage]
  onTestFinished(() => void response.destroy())
  for (; number < CHANGES; tell()) number++
  const received: number[] = []
  for await (const line of createInterface(response)) {
    if (line !== '') received.push(JSON.parse(line.slice('data: '.length)).number)
    if (received.at(-1) === CHANGES) break
  }
  expect(received.length).toBeLessThan(5)
})
