/** Invalid definitions, which the server refuses with upstream's messages. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { DEFINITIONS, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const SPEC = 'spec.validation.openAPIV3Schema.properties[spec]'

describe('a definition is refused', () => {
  let handler: InMemoryHandler
  beforeAll(async () => {
    handler = await startHandler()
  })
  afterAll(() => handler.stop())

  async function problems(definition: object): Promise<string[]> {
    const { object } = await handler.send('POST', `${DEFINITIONS}?dryRun=All`, definition)
    const { causes = [] } = (object.details ?? {}) as { causes?: { field: string; message: string }[] }
    return causes.map(({ field, message }) => `${field}: ${message}`)
  }

  it.each<[string, Schema, string]>([
    [
      'without a type',
      { properties: {} },
      `${SPEC}.type: Required value: must not be empty for specified object fields`,
    ],
    [
      'with an unknown type',
      { type: 'text' },
      `${SPEC}.type: Unsupported value: "text": supported values: "array", "boolean", "integer", "number", "object", "string"`,
    ],
    ['with a list of nothing', { type: 'array' }, `${SPEC}.items: Required value: must be specified`],
    [
      'with structure in an alternative',
      { type: 'object', anyOf: [{ type: 'string' }] },
      `${SPEC}.anyOf[0].type: Forbidden: must be empty to be structural`,
    ],
    [
      'with fields and entries',
      { type: 'object', properties: { a: { type: 'string' } }, additionalProperties: { type: 'string' } },
      `${SPEC}.additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive`,
    ],
    [
      'with a wrong default',
      { type: 'integer', default: 'x' },
      `${SPEC}.default: Invalid value: "string":  in body must be of type integer: "string"`,
    ],
    [
      'with keys that may be missing',
      {
        type: 'array',
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['name'],
        items: { type: 'object', properties: { name: { type: 'string' } } },
      },
      `${SPEC}.items.properties[name].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property`,
    ],
  ])('%s', async (_title, schema, expected) => {
    expect(await problems(widgetDefinition(schema))).toEqual([expected])
  })

  /** The factors are those of kube-apiserver 1.32. */
  it.each<[string, string, Schema, Schema, string]>([
    ['a pattern for each text', 'self.a.all(x, x.matches("^[a-z]+$"))', { maxLength: 20 }, {}, '2.3x'],
    [
      'a list within itself',
      'self.a.all(x, self.a.exists_one(y, x == y))',
      { maxLength: 63 },
      { maxItems: 1000 },
      '3.0x',
    ],
    ['long texts', 'self.a.all(x, x.contains("gpu"))', {}, {}, 'more than 100x'],
    ['the parts of long texts', 'self.a[0].split(",").all(x, x != "")', {}, {}, '1.321205x'],
    ['sorting long texts', 'self.a.isSorted()', {}, {}, 'more than 100x'],
    ['an optional list', 'self.?a.orValue([]).all(x, x != "")', { maxLength: 1 }, { maxItems: 1 }, 'more than 100x'],
  ])('with a rule that is too expensive: %s', async (_name, rule, item, list, factor) => {
    const a: Schema = { type: 'array', items: { type: 'string', ...item }, ...list }
    const schema = { type: 'object', properties: { a }, 'x-kubernetes-validations': [{ rule }] }
    const [first] = await problems(widgetDefinition(schema))
    expect(first).toContain(
      `${SPEC}.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of ${factor} (try`,
    )
  })

  it('with a rule that is too expensive for as many values as fit into a request, however they are nested', async () => {
    const rule = { rule: 'self.matches("abcdefghijkl")' }
    const lists = (item: Schema): Schema => ({ type: 'array', items: { type: 'array', items: item } })
    const [first] = await problems(
      widgetDefinition(lists({ type: 'string', maxLength: 100, 'x-kubernetes-validations': [rule] })),
    )
    expect(first).toContain('estimated rule cost exceeds budget by factor of 13.0x')
    const duration: Schema = {
      type: 'string',
      'x-kubernetes-validations': [{ rule: 'duration(self) >= duration("1ms")' }],
    }
    expect(await problems(widgetDefinition(lists(lists(duration))))).toEqual([])
  })

  it('but not with a rule about the keys of a small map, as the Gateway API has it', async () => {
    const pattern = '^([a-z0-9]([-a-z0-9]*[a-z0-9])?/)?([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]$'
    const rule = `self.all(key, key.matches(r"""${pattern}""")) && self.all(key, key.split("/")[0].size() < 253)`
    const labels: Schema = { type: 'object', additionalProperties: { type: 'string' }, maxProperties: 16 }
    expect(await problems(widgetDefinition({ ...labels, 'x-kubernetes-validations': [{ rule }] }))).toEqual([])
  })

  const withRule = (schema: Schema, rule: string, messageExpression?: string): Schema => ({
    ...schema,
    'x-kubernetes-validations': [{ rule, ...(messageExpression && { messageExpression }) }],
  })
  const sizes: Schema = {
    type: 'array',
    maxItems: 3,
    items: {
      type: 'object',
      required: ['name'],
      properties: { name: { type: 'string' }, size: withRule({ type: 'integer' }, 'self == oldSelf') },
    },
  }

  it.each<[string, Schema, string]>([
    [
      'that parses any number of long texts',
      { type: 'array', items: withRule({ type: 'string' }, 'isCIDR(self)') },
      'estimated rule cost exceeds budget by factor of more than 100x',
    ],
    [
      'with oldSelf in a list without keys',
      sizes,
      `oldSelf cannot be used on the uncorrelatable portion of the schema within ${SPEC}`,
    ],
    [
      'whose message can have any length',
      withRule({ type: 'integer' }, 'self < 5', "'too many: ' + string(self)"),
      'messageExpression: Forbidden: estimated messageExpression cost exceeds budget',
    ],
    [
      'that the default breaks',
      withRule({ type: 'integer', default: 9 }, 'self < 5'),
      `${SPEC}.default: Invalid value: "integer": failed rule: self < 5`,
    ],
  ])('with a rule %s', async (_title, schema, expected) => {
    expect(await problems(widgetDefinition(schema))).toContainEqual(expect.stringContaining(expected))
  })

  it('but not with oldSelf in a list with keys, or with a default that keeps its rule', async () => {
    const keyed: Schema = { ...sizes, 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] }
    expect(await problems(widgetDefinition(keyed))).toEqual([])
    expect(await problems(widgetDefinition(withRule({ type: 'integer', default: 4 }, 'self < 5')))).toEqual([])
  })

  it.each(['namespace', '__namespace__'])('for the value of self.%s, but not for the name', async (field) => {
    const target = (namespace: string): Schema =>
      withRule(
        { type: 'object', default: { namespace }, properties: { namespace: { type: 'string', maxLength: 63 } } },
        `self.${field} != 'kube-system'`,
      )
    expect(await problems(widgetDefinition(target('shop')))).toEqual([])
    expect(await problems(widgetDefinition(target('kube-system')))).toEqual([expect.stringContaining('failed rule')])
  })

  it('with a wrong name, group or scope', async () => {
    expect(await problems(widgetDefinition(undefined, {}, { group: 'example', scope: 'Everywhere' }))).toEqual([
      'metadata.name: Invalid value: "widgets.example.com": must be spec.names.plural+"."+spec.group',
      'spec.group: Invalid value: "example": should be a domain with at least one dot',
      'spec.scope: Unsupported value: "Everywhere": supported values: "Cluster", "Namespaced"',
    ])
  })

  it('but not with a number or a text', async () => {
    const port: Schema = { 'x-kubernetes-int-or-string': true, anyOf: [{ type: 'integer' }, { type: 'string' }] }
    expect(await problems(widgetDefinition(port))).toEqual([])
  })
})
