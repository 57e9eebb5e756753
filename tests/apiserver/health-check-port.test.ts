/** Allocation of `healthCheckNodePort`, the port for health checks of load balancers. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const SERVICES = 'v1/namespaces/default/services'
const local = { type: 'LoadBalancer', externalTrafficPolicy: 'Local', ports: [{ port: 80 }] }

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler.stop())

const create = (name: string, spec: object) => handler.send('POST', SERVICES, { metadata: { name }, spec })
const patch = (name: string, spec: object) => handler.send('PATCH', `${SERVICES}/${name}`, { spec })
const portOf = ({ object }: { object: object }) => (object as Service).spec?.healthCheckNodePort
const messageOf = ({ object }: { object: object }) => (object as { message?: string }).message

it('is allocated for a load balancer with the policy Local, and for nobody else', async () => {
  expect(portOf(await create('any', local))).toBeGreaterThanOrEqual(30_000)
  expect(portOf(await create('cluster', { ...local, externalTrafficPolicy: 'Cluster' }))).toBeUndefined()
  const refused = await create('node-port', { ...local, type: 'NodePort', healthCheckNodePort: 32_001 })
  expect(messageOf(refused)).toContain(
    "spec.healthCheckNodePort: Invalid value: 32001: may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
  )
})

it('belongs to one Service until the Service does not need it any more', async () => {
  const asked = { ...local, healthCheckNodePort: 32_002 }
  expect(portOf(await create('first', asked))).toBe(32_002)
  expect(await create('second', asked)).toMatchObject({
    code: 500,
    object: {
      message:
        'Internal error occurred: failed to allocate requested HealthCheck NodePort 32002: provided port is already allocated',
    },
  })
  expect(messageOf(await patch('first', { healthCheckNodePort: 32_003 }))).toContain(
    'spec.healthCheckNodePort: Forbidden: field is immutable',
  )
  expect(portOf(await patch('first', { healthCheckNodePort: null }))).toBe(32_002)
  expect(portOf(await patch('first', { externalTrafficPolicy: 'Cluster' }))).toBeUndefined()
  expect(portOf(await create('second', asked))).toBe(32_002)
})
