/** Which writes give a pod a new generation. Source: KEP-5067. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const PODS = 'v1/namespaces/default/pods'

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler.stop())

it("a pod's generation counts the changes of its spec and its deletion, but not its binding", async () => {
  const read = async () => (await handler.send('GET', `${PODS}/web`)).object
  const spec = { containers: [{ name: 'main', image: 'web:1' }] }
  await handler.send('POST', PODS, { metadata: { name: 'web', generation: 100 }, spec })
  expect((await read())?.metadata?.generation).toBe(1)

  const binding = { metadata: { name: 'web' }, target: { name: 'node-1' } }
  await handler.send('POST', `${PODS}/web/binding`, binding)
  const bound = await read()
  expect(bound).toMatchObject({ metadata: { generation: 1 }, spec: { nodeName: 'node-1' } })

  const ephemeralContainers = [{ name: 'look', image: 'tools:1' }]
  await handler.send('PUT', `${PODS}/web/ephemeralcontainers`, { ...bound, spec: { ...spec, ephemeralContainers } })
  expect((await read())?.metadata?.generation).toBe(2)

  await handler.send('DELETE', `${PODS}/web`)
  expect((await read())?.metadata?.generation).toBe(3)
})
