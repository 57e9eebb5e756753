/** Schemas of custom resources: defaults, pruning of unknown fields, and validation with upstream's messages. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { validateValue } from '#apiserver/given/extensions/custom-resources/validate-value.ts'
import { define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const WIDGETS = 'example.com/v1/namespaces/default/widgets'

const spec: Schema = {
  type: 'object',
  required: ['size'],
  properties: {
    size: { type: 'integer', minimum: 1, maximum: 9 },
    color: { type: 'string', enum: ['red', 'blue'], default: 'red' },
    note: { type: 'string', nullable: true, maxLength: 5 },
    port: { 'x-kubernetes-int-or-string': true },
    any: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, properties: { a: { type: 'object' } } },
    template: { type: 'object', 'x-kubernetes-embedded-resource': true, 'x-kubernetes-preserve-unknown-fields': true },
    tags: { type: 'array', items: { type: 'string' }, 'x-kubernetes-list-type': 'set' },
    labels: { type: 'object', additionalProperties: { type: 'string' } },
    hosts: {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      items: {
        type: 'object',
        required: ['name'],
        properties: { name: { type: 'string' }, weight: { type: 'integer', default: 1 } },
      },
    },
  },
}

describe('a custom resource', () => {
  let handler: InMemoryHandler
  let created = 0
  beforeAll(async () => {
    handler = await startHandler()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
    await define(handler, widgetDefinition(spec, { subresources: { status: {} } }))
  })
  afterAll(() => handler.stop())
  const create = (fields: object) =>
    handler.send('POST', WIDGETS, { metadata: { name: `w${++created}` }, spec: { size: 1, ...fields } })

  it('gets the defaults of its schema, at every depth', async () => {
    const { object } = await create({ hosts: [{ name: 'a' }, { name: 'b', weight: 2 }], note: null, tags: null })
    expect(object.spec).toEqual({
      size: 1,
      color: 'red',
      note: null,
      hosts: [
        { name: 'a', weight: 1 },
        { name: 'b', weight: 2 },
      ],
    })
  })

  it('loses unknown fields, and says so', async () => {
    const { object, warnings } = await create({ colour: 'red', hosts: [{ name: 'a', wait: 1 }], labels: { b: 'c' } })
    expect(object.spec).toMatchObject({ hosts: [{ name: 'a', weight: 1 }], labels: { b: 'c' } })
    expect(object.spec).not.toHaveProperty('colour')
    expect(warnings).toEqual(['unknown field "spec.colour"', 'unknown field "spec.hosts[0].wait"'])
  })

  it('keeps unknown fields where the schema allows it', async () => {
    const any = { a: { b: 1 }, c: { d: [1] } }
    const template = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x', labels: { a: 'b' } }, spec: { x: 1 } }
    const { object } = await create({ any, template })
    expect(object.spec).toMatchObject({ any: { a: {}, c: { d: [1] } }, template })
  })

  it('is refused with everything that is wrong', async () => {
    const wrong = { size: 'big', color: 'green', note: 'too long', port: true, template: { kind: 'a b' } }
    const { code, object } = await create({ ...wrong, hosts: [{ name: 'a' }, { name: 'a' }], tags: ['x', 'x'] })
    expect(code).toBe(422)
    const { causes } = object.details as { causes: { field: string; message: string }[] }
    expect(causes.map(({ field, message }) => `${field}: ${message}`).sort()).toEqual([
      'spec.color: Unsupported value: "green": supported values: "red", "blue"',
      'spec.hosts[1]: Duplicate value: map[string]interface {}{"name":"a"}',
      'spec.note: Too long: may not be more than 5 bytes',
      'spec.port: Invalid value: "boolean": spec.port in body must be of type integer,string: "boolean"',
      'spec.size: Invalid value: "string": spec.size in body must be of type integer: "string"',
      'spec.tags[1]: Duplicate value: "x"',
      'spec.template.apiVersion: Required value: must not be empty',
      expect.stringContaining(
        'spec.template.kind: Invalid value: "a b": may have mixed case, but should otherwise match',
      ),
    ])
  })

  it('may keep what was wrong before the schema became stricter', () => {
    const old = { a: 'x', list: [1] }
    const strict: Schema = {
      type: 'object',
      properties: { a: { type: 'string', minLength: 2 }, b: { type: 'string', minLength: 2 } },
    }
    expect(validateValue({ ...old, b: 'ok' }, strict, old, '')).toEqual([])
    expect(validateValue({ ...old, b: 'y' }, strict, old, '').map(({ field }) => field)).toEqual(['b'])
  })

  it('has a status that only its subresource writes', async () => {
    const { object } = await create({})
    const path = `${WIDGETS}/${object.metadata?.name}`
    await handler.send('PATCH', path, { status: { phase: 'Lost' } })
    const { object: written } = await handler.send('PATCH', `${path}/status`, {
      metadata: { labels: { app: 'web' } },
      spec: { size: 9 },
      status: { phase: 'Ready' },
    })
    expect(written).toMatchObject({ spec: { size: 1 }, status: { phase: 'Ready' }, metadata: { generation: 1 } })
    expect(written.metadata).not.toHaveProperty('labels')
  })
})

it.each<[string, Schema, unknown, string]>([
  ['minimum', { minimum: 2 }, 1, 'x: Invalid value: 1: x in body should be greater than or equal to 2'],
  [
    'exclusive maximum',
    { maximum: 2, exclusiveMaximum: true },
    2,
    'x: Invalid value: 2: x in body should be less than 2',
  ],
  ['multiple', { multipleOf: 5 }, 7, 'x: Invalid value: 7: x in body should be a multiple of 5'],
  ['pattern', { pattern: '^a+$' }, 'b', `x: Invalid value: "b": x in body should match '^a+$'`],
  ['short', { minLength: 2 }, 'b', 'x: Invalid value: "b": x in body should be at least 2 chars long'],
  ['format', { format: 'date-time' }, 'b', 'x: Invalid value: "b": x in body must be of type date-time: "b"'],
  [
    'an address with a zone',
    { format: 'ipv6' },
    'fe80::1%eth0',
    'x: Invalid value: "fe80::1%eth0": x in body must be of type ipv6: "fe80::1%eth0"',
  ],
  ['few items', { minItems: 1 }, [], 'x: Invalid value: 0: x in body should have at least 1 items'],
  ['many items', { maxItems: 1 }, [1, 2], 'x: Too many: 2: must have at most 1 items'],
  ['required', { required: ['y'] }, {}, 'x.y: Required value'],
  ['anyOf', { anyOf: [{ minimum: 2 }] }, 1, '<nil>: Invalid value: "": "x" must validate at least one schema (anyOf)'],
  [
    'oneOf',
    { oneOf: [{ minimum: 1 }, { minimum: 0 }] },
    1,
    '<nil>: Invalid value: "": "x" must validate one and only one schema (oneOf). Found 2 valid alternatives',
  ],
  ['not', { not: { minimum: 1 } }, 1, '<nil>: Invalid value: "": "x" must not validate the schema (not)'],
])('%s', (_name, schema, value, expected) => {
  const [first] = validateValue(value, schema, undefined, 'x')
  expect(`${first?.field}: ${first?.message}`).toBe(expected)
})

it.each([
  { multipleOf: 0.1, valid: [0, 0.3, 0.7, -0.3], invalid: [0.35, 0.300001, 1e-12] },
  { multipleOf: 0.01, valid: [0.07, 19.99], invalid: [19.995] },
  { multipleOf: 2, valid: [4e12], invalid: [4e12 + 1, 2.5] },
])('tolerates only rounding errors in a multiple of $multipleOf', ({ multipleOf, valid, invalid }) => {
  const isValid = (value: number) => validateValue(value, { multipleOf }, undefined, 'x').length === 0
  expect([...valid, ...invalid].filter(isValid)).toEqual(valid)
})

it('says only the first thing that is wrong with a text', () => {
  const schema = { type: 'string', minLength: 2, pattern: '^a' }
  expect(validateValue('b', schema, undefined, 'x').map(({ message }) => message)).toEqual([
    'Invalid value: "b": x in body should be at least 2 chars long',
  ])
})

it('refuses an integer that does not fit into its format', () => {
  const messagesFor = (value: number) =>
    validateValue(value, { type: 'integer', format: 'int32' }, undefined, 'size').map(({ message }) => message)
  expect(messagesFor(2 ** 31 - 1)).toEqual([])
  expect(messagesFor(2 ** 31)).toEqual([
    'Invalid value: "": Checked value must be of type integer with format int32 in size',
  ])
})
