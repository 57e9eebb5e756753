/** An earlier version accepted objects that this one refuses. They can still be changed and deleted. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { validateClusterIps } from '#apiserver/given/validation/service.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const DEPLOYMENTS = 'apps/v1/namespaces/default/deployments'
const labels = { app: 'web' }
const envOf = (names: readonly string[]) => names.map((name) => ({ name, value: 'a' }))
const template = (...names: string[]) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'c', image: 'demo:1', env: envOf(names) }] },
})

let handler: InMemoryHandler
beforeAll(async () => {
  const store = createSimEtcdStore()
  const earlier = await startHandler(store)
  await earlier.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  const spec = { selector: { matchLabels: labels }, template: template('A') }
  const metadata = { name: 'web', finalizers: ['example.com/hold'] }
  const { object } = await earlier.send('POST', DEPLOYMENTS, { metadata, spec })
  earlier.stop()
  const text = JSON.stringify({ ...object, status: { collisionCount: -1 } }).replace('"name":"A"', '"name":"A=b"')
  const key = '/registry/deployments/default/web'
  const { modRevision } = await store.versionOf(key)
  await store.txn({ compare: { key, modRevision }, success: { put: { key, value: text } } })
  handler = await startHandler(store)
})
afterAll(() => handler.stop())

const change = async (patch: object) => (await handler.send('PATCH', `${DEPLOYMENTS}/web`, patch)).code

it('keeps its mistake through other changes, also at another index, but gets no second one', async () => {
  expect(await change({ spec: { replicas: 3 } })).toBe(200)
  expect(await change({ spec: { template: template('FIRST', 'A=b') } })).toBe(200)
  expect(await change({ spec: { template: template('A=b', 'C=d') } })).toBe(422)
  expect(await change({ spec: { template: template('A=b', 'A=b') } })).toBe(422)
})

it('takes a new status despite mistakes in its spec and its status, but no new mistake', async () => {
  const report = async (status: object) => (await handler.send('PATCH', `${DEPLOYMENTS}/web/status`, { status })).code
  expect(await report({ replicas: 1 })).toBe(200)
  expect(await report({ replicas: -1 })).toBe(422)
})

it('can be deleted, and can lose its finalizer', async () => {
  expect((await handler.send('DELETE', `${DEPLOYMENTS}/web`)).code).toBe(200)
  expect(await change({ metadata: { finalizers: null } })).toBe(200)
  expect((await handler.send('GET', `${DEPLOYMENTS}/web`)).code).toBe(404)
})

it('keeps a cluster IP in a form that a new Service may not have', () => {
  const spec = { clusterIP: '::ffff:10.0.0.7', clusterIPs: ['::ffff:10.0.0.7'] }
  expect(validateClusterIps(spec)).toHaveLength(1)
  expect(validateClusterIps(spec, spec)).toEqual([])
})
