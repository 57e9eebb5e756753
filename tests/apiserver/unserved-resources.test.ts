/** Clients get a warning if they write an object that has no controller. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { UNSERVED_RESOURCES } from '#cluster/components/unserved-resources.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const INGRESSES = 'networking.k8s.io/v1/namespaces/default/ingresses'
const ingress = {
  metadata: { name: 'web' },
  spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
}
const WARNING =
  'this cluster has no controller for the kind Ingress, so the object has no effect: see docs/compatibility.md'

describe('a resource that nothing acts on', () => {
  let handler: InMemoryHandler
  beforeAll(async () => {
    handler = await startHandler(createSimEtcdStore(), { unservedResources: ['ingresses.networking.k8s.io'] })
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  })
  afterAll(() => handler.stop())

  it('is stored, and its writers are warned', async () => {
    const created = await handler.send('POST', INGRESSES, ingress)
    expect(created).toMatchObject({ code: 201, warnings: [WARNING] })
    const patched = await handler.send('PATCH', `${INGRESSES}/web`, { metadata: { labels: { a: 'b' } } })
    expect(patched).toMatchObject({ code: 200, warnings: [WARNING] })
  })

  it('is read and deleted without a warning, and so are all others', async () => {
    expect((await handler.send('GET', `${INGRESSES}/web`)).warnings).toEqual([])
    expect((await handler.send('DELETE', `${INGRESSES}/web`)).warnings).toEqual([])
    const other = await handler.send('POST', 'v1/namespaces/default/configmaps', { metadata: { name: 'a' } })
    expect(other).toMatchObject({ code: 201, warnings: [] })
  })
})

it('the cluster names only resources that the API server has', () => {
  const names = kindRows.map(({ resource: { group, plural } }) => (group ? `${plural}.${group}` : plural))
  expect(UNSERVED_RESOURCES.filter((name) => !names.includes(name))).toEqual([])
})
