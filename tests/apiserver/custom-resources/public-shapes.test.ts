/**
 * Definitions like those in many clusters: of certificates, and of a monitoring system. They are small, but use the same features.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compiledPattern } from '#apiserver/given/extensions/custom-resources/formats.ts'
import { customPrinter } from '#apiserver/given/extensions/custom-resources/rows.ts'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { tableOf } from '#apiserver/given/tables/table.ts'
import { define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const conditions: Schema = {
  type: 'array',
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['type'],
  items: {
    type: 'object',
    required: ['type', 'status'],
    properties: {
      type: { type: 'string' },
      status: { type: 'string', enum: ['True', 'False', 'Unknown'] },
      lastTransitionTime: { type: 'string', format: 'date-time' },
    },
  },
}

const certificate: Schema = {
  type: 'object',
  required: ['issuerRef', 'secretName'],
  properties: {
    secretName: { type: 'string' },
    duration: { type: 'string' },
    dnsNames: { type: 'array', items: { type: 'string' }, 'x-kubernetes-list-type': 'atomic' },
    usages: { type: 'array', items: { type: 'string', enum: ['server auth', 'client auth'] } },
    issuerRef: {
      type: 'object',
      required: ['name'],
      properties: { name: { type: 'string' }, kind: { type: 'string' } },
    },
  },
}

const quantity: Schema = {
  anyOf: [{ type: 'integer' }, { type: 'string' }],
  pattern: '^([0-9]+)(Mi|Gi)?$',
  'x-kubernetes-int-or-string': true,
}
const monitor: Schema = {
  type: 'object',
  properties: {
    replicas: { type: 'integer', format: 'int32' },
    scrapeInterval: { type: 'string', default: '30s', pattern: '^[0-9]+(ms|s|m)$' },
    podMetadata: {
      type: 'object',
      properties: { labels: { type: 'object', additionalProperties: { type: 'string' } } },
    },
    resources: { type: 'object', properties: { requests: { type: 'object', additionalProperties: quantity } } },
    selector: {
      type: 'object',
      'x-kubernetes-map-type': 'atomic',
      properties: { matchLabels: { type: 'object', additionalProperties: { type: 'string' } } },
    },
    containers: { type: 'array', items: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
  },
}

const named = (plural: string, kind: string, spec: Schema, status: Schema) => {
  const schema = { openAPIV3Schema: { type: 'object', required: ['spec'], properties: { spec, status } } }
  const version = { schema: schema as never, subresources: { status: {} } }
  const definition = widgetDefinition(undefined, version, { names: { plural, kind } })
  return { ...definition, metadata: { name: `${plural}.example.com` } }
}

describe('a definition of the shape of', () => {
  let handler: InMemoryHandler
  beforeAll(async () => {
    handler = await startHandler()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
    const status: Schema = { type: 'object', properties: { conditions } }
    await define(handler, named('certificates', 'Certificate', certificate, status))
    await define(handler, named('monitors', 'Monitor', monitor, status))
  })
  afterAll(() => handler.stop())

  it('a certificate has required fields, and conditions with keys', async () => {
    const path = 'example.com/v1/namespaces/default/certificates'
    const refused = await handler.send('POST', path, {
      metadata: { name: 'a' },
      spec: { usages: ['sign'], issuerRef: {} },
    })
    const { causes } = refused.object.details as { causes: { field: string }[] }
    expect(causes.map(({ field }) => field).sort()).toEqual([
      'spec.issuerRef.name',
      'spec.secretName',
      'spec.usages[0]',
    ])
    const spec = { secretName: 's', issuerRef: { name: 'ca' }, dnsNames: ['a.example.com'] }
    expect((await handler.send('POST', path, { metadata: { name: 'a' }, spec })).code).toBe(201)
    const ready = { type: 'Ready', status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z' }
    const written = await handler.send('PATCH', `${path}/a/status`, { status: { conditions: [ready] } })
    expect(written.object).toMatchObject({ status: { conditions: [ready] } })
    const twice = await handler.send('PATCH', `${path}/a/status`, { status: { conditions: [ready, ready] } })
    expect(twice.object.message).toContain('status.conditions[1]: Duplicate value')
  })

  it('a monitor has quantities, defaults and open containers', async () => {
    const path = 'example.com/v1/namespaces/default/monitors'
    const containers = [{ name: 'proxy', resources: { limits: { cpu: 1 } } }]
    const requests = { memory: '400Mi', cpu: 2 }
    const { object } = await handler.send('POST', path, {
      metadata: { name: 'a' },
      spec: { containers, resources: { requests } },
    })
    expect(object.spec).toEqual({ containers, resources: { requests }, scrapeInterval: '30s' })
    const wrong = { resources: { requests: { memory: 'much' } } }
    const refused = await handler.send('POST', path, { metadata: { name: 'b' }, spec: wrong })
    expect(refused.object.message).toContain(`spec.resources.requests.memory in body should match '^([0-9]+)(Mi|Gi)?$'`)
  })

  it('either shows a condition in a column', () => {
    const jsonPath = '.status.conditions[?(@.type=="Ready")].status'
    const printer = customPrinter([{ name: 'Ready', type: 'string', jsonPath }])
    const status = {
      conditions: [
        { type: 'Issuing', status: 'False' },
        { type: 'Ready', status: 'True' },
      ],
    }
    const options = { nowMs: 0, includeObject: 'None', tableVersion: 'v1', printer } as const
    expect(tableOf({ metadata: { name: 'a' }, status }, 'v1', 'X', options).rows[0]?.cells).toEqual(['a', 'True'])
  })
})

it.each([
  ['^(?i)(abort|warn)?$', ['Warn', 'ABORT', ''], ['stop']],
  ['^((?i)jan|feb)x$', ['JANx', 'Febx'], ['janX']],
  ['^(?i:[a-c]+)d$', ['aBCd'], ['abcD']],
  ['^[[:alpha:]]+$', ['Ab'], ['a1']],
])('the pattern %s means what it does in Go', (pattern, matching, others) => {
  expect(matching.filter((text) => !compiledPattern(pattern).test(text))).toEqual([])
  expect(others.filter((text) => compiledPattern(pattern).test(text))).toEqual([])
})

it('matches in a time that grows with the text only', () => {
  expect(compiledPattern('^(a+)+$').test(`${'a'.repeat(10_000)}!`)).toBe(false)
})
