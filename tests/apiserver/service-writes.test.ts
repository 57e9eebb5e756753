/** Release of a Service's addresses, for each way to delete it (kubernetes pkg/registry/core/service/storage). */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

const SERVICES = '/api/v1/namespaces/default/services'
const IP = '10.96.7.7'

let server: PlainServer
beforeAll(async () => {
  server = await startPlainServer()
})
afterAll(() => server.stop())

function create(name: string, finalizers: readonly string[] = []) {
  const metadata = { name, finalizers }
  return server.ask(SERVICES, {
    method: 'POST',
    body: { apiVersion: 'v1', kind: 'Service', metadata, spec: { clusterIP: IP, ports: [{ port: 80 }] } },
  })
}

describe('the address of a Service', () => {
  it('is in use while the Service exists', async () => {
    expect((await create('first')).status).toBe(201)
    const refused = await create('second')
    expect(refused.status).toBe(422)
    expect(refused.body.message).toContain('provided IP is already allocated')
  })

  it('is free after the deletion', async () => {
    await server.ask(`${SERVICES}/first`, { method: 'DELETE' })
    expect((await create('third', ['example.com/hold'])).status).toBe(201)
  })

  it('is free after the last finalizer was removed', async () => {
    await server.ask(`${SERVICES}/third`, { method: 'DELETE' })
    expect((await create('fourth')).status).toBe(422)
    const headers = { 'Content-Type': 'application/merge-patch+json' }
    const body = { metadata: { finalizers: null } }
    expect((await server.ask(`${SERVICES}/third`, { method: 'PATCH', headers, body })).status).toBe(200)
    expect((await create('fourth')).status).toBe(201)
  })
})

describe('the node ports of a Service', () => {
  const send = async (method: string, name: string, spec: object) => {
    const headers = { 'Content-Type': method === 'PATCH' ? 'application/apply-patch+yaml' : 'application/json' }
    const body = { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec }
    const answer = await server.ask(`${SERVICES}/${name}?fieldManager=me`, { method, headers, body })
    expect(answer.body.message).toBeUndefined()
    return (answer.body as Service).spec!
  }
  const ports = [{ port: 80 }]

  it.each([
    ['PATCH', 'NodePort'],
    ['PATCH', 'LoadBalancer'],
    ['PUT', 'NodePort'],
  ])('are released when a %s takes out the type %s', async (method, type) => {
    const name = `${method}-${type}`.toLowerCase()
    await send('PATCH', name, { type, ports })
    const spec = await send(method, name, { ports })
    expect(spec.type).toBe('ClusterIP')
    expect(spec.ports).toEqual([{ port: 80, protocol: 'TCP', targetPort: 80 }])
  })

  it('are released when a port is removed at the same time', async () => {
    const http = { name: 'http', port: 80 }
    await send('PATCH', 'two', { type: 'NodePort', ports: [http, { name: 'https', port: 443 }] })
    expect((await send('PATCH', 'two', { ports: [http] })).ports?.[0]?.nodePort).toBeUndefined()
  })

  it('stay when the Service is replaced by its manifest, which names neither them nor the protocol', async () => {
    const before = await send('PATCH', 'replaced', { type: 'NodePort', ports })
    expect((await send('PUT', 'replaced', { type: 'NodePort', ports })).ports).toEqual(before.ports)
  })
})
