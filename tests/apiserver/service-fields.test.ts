/** docs/compatibility.md and the API server's answers agree on each field of a Service. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { schemaTexts } from '#kit/api/schemas/schema-texts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const SERVICES = 'v1/namespaces/default/services'

/** A spec that uses the field. Fields that are not here are in every Service below. */
const uses: Readonly<Record<string, object>> = {
  allocateLoadBalancerNodePorts: { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false },
  clusterIP: { clusterIP: '10.96.7.1' },
  clusterIPs: { clusterIP: '10.96.7.2', clusterIPs: ['10.96.7.2'] },
  externalIPs: { externalIPs: ['192.0.2.9'] },
  externalName: { type: 'ExternalName', externalName: 'db.example.com' },
  externalTrafficPolicy: { type: 'NodePort', externalTrafficPolicy: 'Local' },
  healthCheckNodePort: { type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 32_000 },
  internalTrafficPolicy: { internalTrafficPolicy: 'Local' },
  ipFamilies: { ipFamilies: ['IPv6'] },
  ipFamilyPolicy: { ipFamilyPolicy: 'RequireDualStack' },
  loadBalancerClass: { type: 'LoadBalancer', loadBalancerClass: 'example.com/theirs' },
  loadBalancerIP: { type: 'LoadBalancer', loadBalancerIP: '203.0.113.7' },
  loadBalancerSourceRanges: { type: 'LoadBalancer', loadBalancerSourceRanges: ['198.51.100.0/24'] },
  publishNotReadyAddresses: { publishNotReadyAddresses: true },
  sessionAffinity: { sessionAffinity: 'ClientIP' },
  sessionAffinityConfig: { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } } },
  trafficDistribution: { trafficDistribution: 'PreferClose' },
}

/** The rows of the table, by field. */
const page = readFileSync(`${repositoryRoot}/docs/compatibility.md`, 'utf8')
const [, table = ''] = /^\| field of a Service's `spec` \|.*\n\|.*\n((?:\|.*\n)+)/m.exec(page) ?? []
const rows = table.split('\n').flatMap((row) => {
  const [, fields = '', text = ''] = row.split('|')
  return [...fields.matchAll(/`(\w+)`/g)].map(([, field]) => [field!, text] as const)
})

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler.stop())

it('the page has every field once', () => {
  const schema = JSON.parse(schemaTexts['io.k8s.api.core.v1.ServiceSpec']!) as { fields: object }
  expect(rows.map(([field]) => field).sort()).toEqual(Object.keys(schema.fields).sort())
})

it.each(rows)('%s', async (field, text) => {
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }], ...uses[field] }
  const name = field.toLowerCase()
  const { code, warnings } = await handler.send('POST', SERVICES, { metadata: { name }, spec })
  expect({ refused: code === 422, warned: warnings.some((warning) => warning.includes('does not implement')) }).toEqual(
    {
      refused: text.includes('refused'),
      warned: text.includes('warns'),
    },
  )
})
