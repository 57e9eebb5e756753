/** docs/compatibility.md and the API server's answers agree on each field of a pod. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { schemaTexts } from '#kit/api/schemas/schema-texts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

/** Values that make a difference, for the fields that may have no effect. */
const uses: Readonly<Record<string, unknown>> = {
  hostIPC: true,
  hostUsers: false,
  setHostnameAsFQDN: true,
  resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }],
  resources: { limits: { cpu: '1' } },
  os: { name: 'windows' },
  hostNetwork: true,
  hostPID: true,
  shareProcessNamespace: true,
  hostname: 'web',
  subdomain: 'sub',
  activeDeadlineSeconds: 10,
  dnsPolicy: 'Default',
  enableServiceLinks: false,
  hostAliases: [{ ip: '10.1.2.3', hostnames: ['db'] }],
  securityContext: { runAsUser: 1000, fsGroup: 2000, seccompProfile: { type: 'RuntimeDefault' } },
  readinessGates: [{ conditionType: 'example.com/ready' }],
}

/** The rows of the table, by field. */
const page = readFileSync(`${repositoryRoot}/docs/compatibility.md`, 'utf8')
const [, table = ''] = /^\| field of a pod's `spec` \|.*\n\|.*\n((?:\|.*\n)+)/m.exec(page) ?? []
const rows = table.split('\n').flatMap((row) => {
  const [, fields = '', text = ''] = row.split('|')
  return [...fields.matchAll(/`(\w+)`/g)].map(([, field]) => [field!, text] as const)
})

describe('The fields of a pod', () => {
  let handler: InMemoryHandler
  beforeAll(async () => {
    handler = await startHandler()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  })
  afterAll(() => handler.stop())

  it('are all on the page, each once', () => {
    const schema = JSON.parse(schemaTexts['io.k8s.api.core.v1.PodSpec']!) as { fields: object }
    expect(rows.map(([field]) => field).sort()).toEqual(Object.keys(schema.fields).sort())
  })

  it.each(rows)('%s', async (field, text) => {
    const spec = { containers: [{ name: 'main', image: 'demo:1' }], ...(field in uses && { [field]: uses[field] }) }
    const pod = { metadata: { name: field.toLowerCase() }, spec }
    const { code, warnings } = await handler.send('POST', 'v1/namespaces/default/pods', pod)
    expect({ code, warned: warnings.length > 0 }).toEqual({ code: 201, warned: text.includes('warns') })
  })

  it('have no effect in templates either', async () => {
    const labels = { app: 'web' }
    const securityContext = { seLinuxOptions: { level: 's0' } }
    const containers = [{ name: 'main', image: 'demo:1', securityContext }]
    const template = { metadata: { labels }, spec: { hostIPC: true, containers } }
    const deployment = { metadata: { name: 'web' }, spec: { selector: { matchLabels: labels }, template } }
    const { warnings } = await handler.send('POST', 'apps/v1/namespaces/default/deployments', deployment)
    const warning = (field: string) =>
      `this cluster does not implement spec.template.spec.${field}: see docs/compatibility.md`
    expect(warnings).toEqual([warning('hostIPC'), warning('containers{main}.securityContext.seLinuxOptions')])
  })
})
