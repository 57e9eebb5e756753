/** A path with a namespace is authorized by that namespace's Roles, so it must never lead to a cluster-wide object. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'other' } })
  await handler.send('POST', 'v1/nodes', { metadata: { name: 'node-1' } })
})
afterAll(() => handler.stop())

it.each([
  ['GET', 'nodes'],
  ['GET', 'namespaces/other'],
  ['GET', 'namespaces/default'],
  ['GET', 'nodes/node-1/status'],
  ['DELETE', 'nodes/node-1'],
])('%s of %s below a namespace finds nothing (CVE-2019-11247)', async (method, path) => {
  expect((await handler.send(method, `v1/namespaces/default/${path}`)).code).toBe(404)
  expect((await handler.send('GET', `v1/${path}`)).code).toBe(200)
})
