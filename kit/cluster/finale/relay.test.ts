import { get } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { startRelay } from './relay.ts'

async function relayToFailingService() {
  const asked: string[] = []
  const relay = await startRelay(async (path) => {
    asked.push(path)
    return { status: 502, body: 'no answer' }
  })
  onTestFinished(relay.stop)
  const statusOf = (options: object) =>
    new Promise((resolve, reject) => {
      get(relay.url, options, (response) => resolve(response.resume().statusCode)).on('error', reject)
    })
  return { asked, statusOf, url: relay.url }
}

it('listens on loopback, and passes a failure on without asking again', async () => {
  const { asked, statusOf, url } = await relayToFailingService()
  expect(new URL(url).hostname).toBe('127.0.0.1')
  expect(await statusOf({ path: '/who' })).toBe(502)
  expect(asked).toEqual(['/who'])
})

it.each([{ method: 'POST' }, { headers: { Host: 'shop.example' } }, { path: 'http://shop.example/' }])(
  'refuses %o',
  async (options) => {
    const { asked, statusOf } = await relayToFailingService()
    expect(await statusOf(options)).toBe(403)
    expect(asked).toEqual([])
  },
)
